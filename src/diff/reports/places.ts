import type { EntryOwner } from './entry';
import type { ReportRow } from './rows';
import { append, groupBy } from '../../model/values/collections';

/** Where a change is made. */
export interface Place {
  readonly object: EntryOwner;
  /** The container or the volume of the object's pod; empty if the change is in neither. */
  readonly item: string;
  /** What is particular to this place, such as the name of an image. */
  readonly detail: string;
}

/** A row, split into the change and its place, so that the same change can be recognized in other places. */
export interface PlacedRow {
  readonly row: ReportRow;
  /** The name of the field, without the object and the container. */
  readonly field: string;
  readonly values: string;
  readonly place: Place;
}

/** The parts with which the name of a field may begin, as in `CronJob db-backup, container dump, resources`. */
const OBJECT = /^([A-Z]\w+) ([^\s,]+), /;
const CONTAINER = /^(?:init )?container ([^\s,]+), /;
const VOLUME = /^volumes\[([^\]]+)\]/;

export function placed(row: ReportRow, owner: EntryOwner): PlacedRow {
  const [objectPart = '', kind = owner.kind, name = owner.name] = OBJECT.exec(row.field) ?? [];
  const inObject = row.field.slice(objectPart.length);
  const [containerPart = '', container] = CONTAINER.exec(inObject) ?? [];
  const field = inObject.slice(containerPart.length);
  const item = container ?? VOLUME.exec(field)?.[1] ?? '';
  return {
    row,
    field: row.general?.field ?? field.replace(VOLUME, 'volumes[…]'),
    values: row.general?.values ?? row.values,
    place: { object: { kind, namespace: owner.namespace, name }, item, detail: row.general?.detail ?? '' },
  };
}

/**
 * Names each object once, with its containers or volumes in parentheses: `db (postgres, exporter)`, `CronJob db-backup
 * (dump)`, `db-verify (fetch)`. StatefulSets come first, and only the first object of every other kind has its kind.
 */
export function namesOfPlaces(places: readonly Place[], withNamespaces: boolean): string[] {
  const byKind = new Map<string, Place[]>([['StatefulSet', []]]);
  for (const place of places) append(byKind, place.object.kind, place);
  return [...byKind].flatMap(([kind, ofKind]) => {
    const byName = groupBy(ofKind, ({ object }) => shortNameOf(object, withNamespaces));
    const names = [...byName].map(([name, inObject]) => name + itemsOf(inObject));
    if (kind === 'StatefulSet') return names;
    const [first, ...others] = names;
    return [`${others.length === 0 ? kind : pluralOf(kind)} ${first}`, ...others];
  });
}

/** Whether the names of these objects need their namespaces to be told apart. */
export function hasSeveralNamespaces(parts: ReadonlyArray<{ readonly owner: EntryOwner }>): boolean {
  return parts.some(({ owner }) => owner.namespace !== parts[0].owner.namespace);
}

export function shortNameOf({ namespace, name }: EntryOwner, withNamespace: boolean): string {
  return withNamespace && namespace ? `${namespace}/${name}` : name;
}

function itemsOf(places: readonly Place[]): string {
  const byDetail = new Map<string, string[]>();
  for (const { item, detail } of places) append(byDetail, detail, item);
  const groups = [...byDetail].map(([detail, items]) => {
    const names = [...new Set(items)].filter(Boolean).join(', ');
    return [names, detail].filter(Boolean).join(': ');
  });
  const text = groups.filter(Boolean).join('; ');
  return text === '' ? '' : ` (${text})`;
}

function pluralOf(kind: string): string {
  if (kind.endsWith('s')) return `${kind}es`;
  return kind.endsWith('cy') ? `${kind.slice(0, -1)}ies` : `${kind}s`;
}
