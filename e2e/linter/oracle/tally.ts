/** The result of one part of a run. */
export interface Part {
  readonly name: string;
  readonly passed: number;
  readonly failed: number;
  /** A description of what the numbers cover. */
  readonly detail: string;
  /** A readable message for each failure. */
  readonly failures: readonly string[];
}

/** A count by name. */
export class Tally {
  private readonly counts = new Map<string, number>();

  public add(name: string): void {
    this.counts.set(name, this.of(name) + 1);
  }

  public of(name: string): number {
    return this.counts.get(name) ?? 0;
  }

  public toString(): string {
    return [...this.counts].map(([name, count]) => `${count} ${name}`).join(', ');
  }
}
