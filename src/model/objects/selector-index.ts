import { list, map } from '../values/json';
import { type Labels, pairs, selects, type Selector } from '../values/selector';

/**
 * What pods must have for a selector to match: of each of these lists, one entry. An entry is a label as `key=value`, or the key
 * alone. `NotIn` and `DoesNotExist` ask for nothing that could be looked up.
 */
function needsOf(selector: unknown): string[][] {
  const { matchLabels, matchExpressions } = map(selector);
  const needs = pairs(matchLabels).map((pair) => [pair]);
  for (const { key, operator, values } of list(matchExpressions).map(map)) {
    if (operator === 'In') needs.push([...new Set(list(values).map((value) => `${String(key)}=${String(value)}`))]);
    if (operator === 'Exists') needs.push([String(key)]);
  }
  return needs;
}

/** What a selector may be looked up by that matches these labels; the empty entry stands for one that needs nothing. */
function entriesOf(labels: Labels): string[] {
  return ['', ...pairs(labels), ...Object.keys(labels)];
}

/** Things with labels, found by a selector without a walk over all of them. */
export class LabelIndex<T> {
  private readonly found = new Map<string, T[]>();

  /** @param scopesOf - where a thing is looked for, such as its namespace. */
  constructor(
    items: Iterable<T>,
    private readonly labelsOf: (item: T) => Labels,
    scopesOf: (item: T) => readonly string[],
  ) {
    for (const item of items) {
      const entries = entriesOf(labelsOf(item));
      for (const scope of scopesOf(item)) for (const entry of entries) push(this.found, `${scope}/${entry}`, item);
    }
  }

  public selectedBy(scope: string, selector: Selector | null | undefined): readonly T[] {
    return this.candidates(scope, selector).filter((item) => selects(selector, this.labelsOf(item)));
  }

  /** The shortest list that holds every match: many share one label, few share them all. */
  public candidates(scope: string, selector: unknown): readonly T[] {
    let best: ReadonlyArray<readonly T[]> = [this.found.get(`${scope}/`) ?? []];
    for (const need of needsOf(selector)) {
      const found = need.map((entry) => this.found.get(`${scope}/${entry}`) ?? []);
      if (size(found) < size(best)) best = found;
    }
    return best.length === 1 ? best[0] : best.flat();
  }
}

/** Things with a selector, found by the labels that it matches. */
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
      // All may ask for `app: x`, few for every label.
      const rarest = needs[i].reduce<string[] | undefined>(
        (best, need) => (best !== undefined && popularity(best) <= popularity(need) ? best : need),
        undefined,
      );
      for (const key of rarest ?? [`${scopeOf(item)}/`]) push(this.found, key, item);
    });
  }

  /** Those whose selector may match; the caller asks the selector itself. */
  public candidates(scope: string, labels: Labels): T[] {
    const items: T[] = [];
    for (const entry of entriesOf(labels)) this.found.get(`${scope}/${entry}`)?.forEach((item) => items.push(item));
    return items;
  }
}

function size(lists: ReadonlyArray<readonly unknown[]>): number {
  return lists.reduce((sum, found) => sum + found.length, 0);
}

/** Adds to the list under a key. */
export function push<T>(index: Map<string, T[]>, key: string, value: T): void {
  const found = index.get(key);
  if (found) found.push(value);
  else index.set(key, [value]);
}
