const EVERY = 5000;

/** Prints progress to stderr from time to time, since a run takes minutes. */
export class Progress {
  private done = 0;
  private reported = Date.now();

  public constructor(
    private readonly name: string,
    private readonly total: number,
  ) {
    console.error(`${name}: ${total}`);
  }

  public step(): void {
    this.done++;
    if (Date.now() - this.reported < EVERY) return;
    this.reported = Date.now();
    console.error(`${this.name}: ${this.done} of ${this.total}`);
  }
}
