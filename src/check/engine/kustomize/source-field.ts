import { type FieldPath, type Json, isSame } from '../../../model/values/json';

/**
 * The path in the source of a field of a built object; undefined if the build has changed the field. Kustomize does not
 * say which patch has done that, and the line in the source would show another value.
 */
export function fieldInSource(built: Json, written: Json, path: FieldPath): FieldPath | undefined {
  const inSource: Array<string | number> = [];
  let [value, writtenValue] = [built, written];
  for (const part of path) {
    // Both lack the field, so its nearest parent is the right place.
    if (value === undefined && writtenValue === undefined) return inSource;
    const key = typeof part === 'number' ? indexInSource(value, writtenValue, part) : part;
    if (key === undefined || (value === undefined) !== (writtenValue === undefined)) return undefined;
    inSource.push(key);
    [value, writtenValue] = [value?.[part], writtenValue?.[key]];
  }
  return path.length === 0 || isSame(value, writtenValue) ? inSource : undefined;
}

/** A patch may insert, remove and reorder the items of a list. */
function indexInSource(items: Json, writtenItems: Json, index: number): number | undefined {
  if (!Array.isArray(items) || !Array.isArray(writtenItems)) return undefined;
  const item = items[index];
  if (isSame(item, writtenItems[index])) return index;
  const equal = writtenItems.findIndex((each) => isSame(each, item));
  if (equal >= 0) return equal;
  const name = nameOfItem(item);
  if (name === undefined) return items.length === writtenItems.length ? index : undefined;
  const namesakes = writtenItems.flatMap((each, i) => (nameOfItem(each) === name ? i : []));
  return namesakes.length === 1 ? namesakes[0] : undefined;
}

function nameOfItem(item: Json): unknown {
  return item?.name ?? item?.metadata?.name;
}
