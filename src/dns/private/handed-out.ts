// A patch decides anew whenever a workload is added or removed. What the app has read before cannot be corrected.

interface Handout {
  readonly value: unknown;
  /** Returns what the app would get now. */
  readonly read: () => unknown;
}

/** The results that a `CoreDnsPatch` has given to the app, by the names of their properties. */
export class HandedOut {
  private readonly handouts = new Map<string, Handout>();

  /** Returns a result. The first one is remembered, because the app may have used it. */
  public give<T>(name: string, read: () => T): T {
    const value = read();
    if (!this.handouts.has(name)) this.handouts.set(name, { value, read });
    return value;
  }

  /** The names of the results that would be different now. */
  public outdated(): string[] {
    return [...this.handouts].filter(([, { value, read }]) => value !== read()).map(([name]) => name);
  }
}
