import { FieldPath, Json, formatPath, isMap, map, text } from '../../rules/values/json';
import type { Change } from '../change';
import type { ChangePlace } from '../comparison';

/** A changed field in the words of a reviewer. */
export interface FieldName {
  /** With names in place of indices: `container db, variable PGDATA`, `spec.ports[sql].port`. */
  readonly name: string;
  /** The image of a container, or a whole container with its image. */
  readonly isImage: boolean;
  /** The labels or annotations that change, if the field is about these. */
  readonly metadataKeys?: readonly string[];
}

const CONTAINERS = new Map<unknown, string>([
  ['containers', 'container'],
  ['initContainers', 'init container'],
]);

export function fieldName({ object, path }: ChangePlace, { from, to }: Pick<Change, 'from' | 'to'>): FieldName {
  const { names, value } = follow(object, path);
  // The path of an item that is gone ends at its list.
  const gone = to === null && typeof path.at(-1) === 'string' && Array.isArray(value) ? nameOfItem(from) : undefined;
  const [steps, named] =
    gone === undefined
      ? [path, names]
      : [
          [...path, 0],
          [...names, gone],
        ];
  const container = steps[1] === 'template' && steps.length > 4 ? CONTAINERS.get(steps[3]) : undefined;
  if (container === undefined) {
    return { name: withItemNames(steps, named), isImage: false, metadataKeys: metadataKeys(path, from ?? to) };
  }
  const inner = withinContainer(steps.slice(5), named.slice(5));
  return {
    name: [`${container} ${named[4] ?? steps[4]}`, ...inner].join(', '),
    isImage: steps.length === 5 || steps[5] === 'image',
  };
}

export function nameOfItem(item: Json): string | undefined {
  return isMap(item) ? text(item.name ?? item.metadata?.name) || undefined : undefined;
}

type Names = ReadonlyArray<string | undefined>;

/** The value at a path, and for each step to a list item the name of that item. */
function follow(object: Json, path: FieldPath): { readonly names: Names; readonly value: Json } {
  let value = object;
  const names = path.map((step) => {
    value = value?.[step];
    return typeof step === 'number' ? nameOfItem(value) : undefined;
  });
  return { names, value };
}

function withinContainer(steps: FieldPath, names: Names): string[] {
  if (steps.length === 0) return [];
  if (steps[0] !== 'env' || names[1] === undefined) return [withItemNames(steps, names)];
  const variable = `variable ${names[1]}`;
  return steps.length === 2 || steps[2] === 'value' ? [variable] : [variable, formatPath(steps.slice(2))];
}

function withItemNames(steps: FieldPath, names: Names): string {
  return steps
    .map((step, i) => {
      const part = names[i] === undefined ? formatPath([step]) : `[${names[i]}]`;
      return i === 0 || part.startsWith('[') ? part : `.${part}`;
    })
    .join('');
}

function metadataKeys(path: FieldPath, value: Json): string[] | undefined {
  if (!path.includes('metadata')) return undefined;
  const [group, key] = path.slice(path.indexOf('metadata') + 1);
  if (group !== 'labels' && group !== 'annotations') return undefined;
  return key === undefined ? Object.keys(map(value)) : [String(key)];
}
