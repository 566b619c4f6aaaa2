import { GENERATED } from './added-labels';
import { POD_INDEX_LABEL, POD_NAME_LABEL } from '../identity/labels';
import { append } from '../values/collections';
import { type Json, list, map } from '../values/json';
import { type Labels, selects, type Selector } from '../values/selector';

const ORDINAL = new RegExp(`-(\\d+|${GENERATED})$`);

/** The index key of a label. All pods of a StatefulSet share their keys, so these leave out the ordinal. */
function entryOf(key: unknown, value: unknown): string {
  if (key === POD_INDEX_LABEL) return `${key}=`;
  return `${String(key)}=${key === POD_NAME_LABEL ? String(value).replace(ORDINAL, '') : String(value)}`;
}

/**
 * A selector's requirements as index keys (`key=value` or `key`). A matching pod has one entry from each list. `NotIn`
 * and `DoesNotExist` are skipped because they cannot be looked up in an index.
 */
function needsOf(selector: unknown): string[][] {
  const { matchLabels, matchExpressions } = map(selector);
  const needs = Object.entries(map(matchLabels)).map(([key, value]) => [entryOf(key, value)]);
  for (const { key, operator, values } of list(matchExpressions).map(map)) {
    if (operator === 'In') needs.push([...new Set(list(values).map((value) => entryOf(key, value)))]);
    if (operator === 'Exists') needs.push([String(key)]);
  }
  return needs;
}

/** The index keys for these labels. The empty key is for selectors that require no label. */
function entriesOf(labels: Labels): string[] {
  const keys = Object.keys(labels);
  return ['', ...keys.map((key) => entryOf(key, labels[key])), ...keys];
}

/** An index of labelled items, to find the matches of a selector without scanning all items. */
export class LabelIndex<T> {
  private readonly found = new Map<string, T[]>();
  private readonly selected = new Map<string, readonly T[]>();

  /** @param scopesOf - the scopes in which an item can be found, such as its namespace. */
  constructor(
    items: Iterable<T>,
    labelsOf: (item: T) => Labels,
    scopesOf: (item: T) => readonly string[],
    private readonly matches = (selector: Selector | null | undefined, item: T) => selects(selector, labelsOf(item)),
  ) {
    for (const item of items) {
      const entries = entriesOf(labelsOf(item));
      for (const scope of scopesOf(item)) for (const entry of entries) append(this.found, `${scope}/${entry}`, item);
    }
  }

  /** Equal selectors get the same list, so that many objects with one selector do not take quadratic time. */
  public selectedBy(scope: string, selector: Selector | null | undefined): readonly T[] {
    const key = `${scope}/${JSON.stringify(selector)}`;
    const items =
      this.selected.get(key) ?? this.candidates(scope, selector).filter((item) => this.matches(selector, item));
    this.selected.set(key, items);
    return items;
  }

  /** A superset of the selector's matches: the items that meet its most selective requirement. */
  public candidates(scope: string, selector: unknown): readonly T[] {
    let best: ReadonlyArray<readonly T[]> = [this.found.get(`${scope}/`) ?? []];
    for (const need of needsOf(selector)) {
      const found = need.map((entry) => this.found.get(`${scope}/${entry}`) ?? []);
      if (size(found) < size(best)) best = found;
    }
    return best.length === 1 ? best[0] : best.flat();
  }
}

/** An index of items that have a selector, to find those that may select given labels. */
export class SelectorIndex<T> {
  private readonly found = new Map<string, T[]>();

  constructor(items: readonly T[], selectorOf: (item: T) => unknown, scopeOf: (item: T) => string) {
    const asked = new Map<string, number>();
    const needs = items.map((item) =>
      needsOf(selectorOf(item)).map((need) => need.map((entry) => `${scopeOf(item)}/${entry}`)),
    );
    for (const ofThing of needs) {
      for (const need of ofThing) for (const key of need) asked.set(key, (asked.get(key) ?? 0) + 1);
    }
    const popularity = (need: readonly string[]) => need.reduce((sum, key) => sum + asked.get(key)!, 0);
    items.forEach((item, i) => {
      // Index each selector by its rarest requirement, since all selectors may share one such as `app: x`.
      const rarest = needs[i].reduce<string[] | undefined>(
        (best, need) => (best !== undefined && popularity(best) <= popularity(need) ? best : need),
        undefined,
      );
      for (const key of rarest ?? [`${scopeOf(item)}/`]) append(this.found, key, item);
    });
  }

  /** The items whose selector may match the labels. The caller must still evaluate each selector. */
  public candidates(scope: string, labels: Labels): T[] {
    const items: T[] = [];
    for (const entry of entriesOf(labels)) this.found.get(`${scope}/${entry}`)?.forEach((item) => items.push(item));
    return items;
  }
}

/** Like `SelectorIndex`, but it evaluates a selector only once however many objects have it. */
export class SharedSelectors {
  private readonly groups: SelectorIndex<readonly Json[]>;

  constructor(
    objects: readonly Json[],
    private readonly selectorOf: (object: Json) => Json,
    scopeOf: (object: Json) => string,
  ) {
    const groups = Map.groupBy(objects, (object) => `${scopeOf(object)}/${JSON.stringify(selectorOf(object))}`);
    this.groups = new SelectorIndex<readonly Json[]>(
      [...groups.values()],
      ([first]) => selectorOf(first),
      ([first]) => scopeOf(first),
    );
  }

  public matching(scope: string, labels: Labels, matches: (selector: Json) => boolean): readonly Json[] {
    const groups = this.groups.candidates(scope, labels).filter(([first]) => matches(this.selectorOf(first)));
    return groups.length === 1 ? groups[0] : groups.flat();
  }
}

function size(lists: ReadonlyArray<readonly unknown[]>): number {
  return lists.reduce((sum, found) => sum + found.length, 0);
}
