import { Scenario } from './scenario';

/**
 * Scenarios that queue for the cluster's DNS start first, then slow ones, so that none of them runs alone at the end.
 */
const rank = ({ alone, slow }: Scenario) => (alone === 'core-dns' ? 1 : slow ? 2 : 3);

/** Decides which scenario may start next, given the running scenarios. */
export class Schedule {
  private waiting: readonly Scenario[];
  private readonly running = new Set<Scenario>();
  private wake: (() => void)[] = [];

  /**
   * @param everything whether a scenario needs the whole cluster; such scenarios run first, one at a time
   */
  public constructor(
    scenarios: readonly Scenario[],
    private readonly everything = ({ alone }: Scenario) => alone === 'cluster',
  ) {
    const place = (scenario: Scenario) => (everything(scenario) ? 0 : rank(scenario));
    this.waiting = [...scenarios].sort((one, other) => place(one) - place(other));
  }

  /** Waits until a scenario may start, and returns it, or undefined if none is left. Call `ended()` afterwards. */
  public async next(): Promise<Scenario | undefined> {
    while (this.waiting.length > 0) {
      const found = this.startable();
      if (found) {
        this.waiting = this.waiting.filter((each) => each !== found);
        this.running.add(found);
        this.tellAll();
        return found;
      }
      await new Promise<void>((resolve) => this.wake.push(resolve));
    }
    return undefined;
  }

  public ended(scenario: Scenario): void {
    this.running.delete(scenario);
    this.tellAll();
  }

  private startable(): Scenario | undefined {
    const running = [...this.running];
    if (running.some(this.everything)) return undefined;
    // A scenario that needs the whole cluster might never start if later scenarios could overtake it.
    if (this.everything(this.waiting[0])) return running.length === 0 ? this.waiting[0] : undefined;
    const dnsIsTaken = running.some(({ alone }) => alone === 'core-dns');
    return this.waiting.find(({ alone }) => alone !== 'core-dns' || !dnsIsTaken);
  }

  private tellAll(): void {
    const sleeping = this.wake;
    this.wake = [];
    for (const resolve of sleeping) resolve();
  }
}
