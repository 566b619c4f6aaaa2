// A patch decides anew whenever a workload is added or removed. What the app has read or written before stays as it was.
import { isDeepStrictEqual } from 'util';

interface Handout {
  readonly value: unknown;
  /** Returns what the app would get now. */
  readonly read: () => unknown;
  /** The zones that the value covers, if it is the change in one of its formats. */
  readonly zones?: readonly string[];
}

/** The results that a `CoreDnsPatch` has given to the app, by how the app has asked for them. */
export class HandedOut {
  private readonly handouts = new Map<string, Handout>();
  private readonly reported = new Set<string>();

  /** Returns a result. The first one is remembered, because the app may have used it. */
  public give<T>(name: string, read: () => T, zones?: readonly string[]): T {
    const value = read();
    // The app may change the list that it gets.
    if (!this.handouts.has(name)) {
      this.handouts.set(name, { value: Array.isArray(value) ? [...value] : value, read, zones });
    }
    return value;
  }

  /** Forgets a result that the next one replaces, as happens to files. */
  public forget(name: string): void {
    this.handouts.delete(name);
    this.reported.delete(name);
  }

  /** The names of the outdated results that this method has not returned before. */
  public newlyOutdated(): string[] {
    const names = [...this.handouts]
      .filter(([name, each]) => !this.reported.has(name) && isOutdated(each))
      .map(([name]) => name);
    for (const name of names) this.reported.add(name);
    return names;
  }

  /** Leaves out the zones that an outdated result lacks. */
  public covered(zones: readonly string[]): readonly string[] {
    const outdated = [...this.handouts.values()].filter((each) => each.zones !== undefined && isOutdated(each));
    const earlier = outdated.map((each) => new Set(each.zones));
    return zones.filter((zone) => earlier.every((covered) => covered.has(zone)));
  }
}

/** Lists are compared by their content, and a construct by its identity. */
function isOutdated({ value, read }: Handout): boolean {
  return Array.isArray(value) ? !isDeepStrictEqual(value, read()) : value !== read();
}
