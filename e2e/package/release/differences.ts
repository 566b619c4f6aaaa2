/** A field that two renderings of one program do not have in common. */
export interface Difference {
  /** The kind and the name of the object, and the path in it: `Service/db spec.ports[redis].port`. */
  readonly place: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** A change since the last release that the changelog announces. `compat` fails for any other, and for an entry that matches nothing. */
export interface IntendedDifference {
  /** What users gain. */
  readonly reason: string;
  readonly place: RegExp;
  /** A further condition, for a place that can also change by mistake. */
  readonly holds?: (difference: Difference) => boolean;
}

const isContainer = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** The fields of a map, or the entries of a list. Entries are keyed by their names if possible, so that a new one does not shift the others. */
function childrenOf(value: object): Map<string, unknown> {
  if (!Array.isArray(value)) return new Map(Object.entries(value).map(([key, field]) => [`.${key}`, field]));
  const names = new Set(value.map((entry) => entry?.name));
  const hasNames = names.size === value.length && !names.has(undefined);
  return new Map(value.map((entry, index) => [`[${hasNames ? entry.name : index}]`, entry]));
}

function differencesAt(place: string, before: unknown, after: unknown): Difference[] {
  if (!isContainer(before) || !isContainer(after)) return before === after ? [] : [{ place, before, after }];
  return childDifferences(place, childrenOf(before), childrenOf(after));
}

function childDifferences(place: string, before: Map<string, unknown>, after: Map<string, unknown>): Difference[] {
  const keys = [...new Set([...before.keys(), ...after.keys()])];
  const ofValues = keys.flatMap((key) => differencesAt(place + key, before.get(key), after.get(key)));
  const oldOrder = [...before.keys()].filter((key) => after.has(key));
  const newOrder = [...after.keys()].filter((key) => before.has(key));
  if (oldOrder.join() === newOrder.join()) return ofValues;
  return [...ofValues, { place: `${place} (order)`, before: oldOrder, after: newOrder }];
}

/** Every field that differs, and every change of the order of objects, fields or entries. */
export function differencesBetween(before: readonly any[], after: readonly any[]): Difference[] {
  const byTitle = (objects: readonly any[]): Map<string, unknown> =>
    new Map(objects.map((object) => [`${object.kind}/${object.metadata?.name} `, object]));
  const found = childDifferences('', byTitle(before), byTitle(after));
  return found.map((difference) => ({ ...difference, place: difference.place.replace(' .', ' ').trim() }));
}
