import { Context } from '../runner/context';

/** The output of one run of the command, and the time at which it arrived. */
export interface Attempt {
  /** Milliseconds, on the clock of `performance.now()`. */
  readonly at: number;
  readonly text: string;
}

/** Milliseconds between two attempts. */
const EVERY = 100;
/**
 * How many attempts in a row must succeed. If each goes to one of two DNS servers at random, the chance that all of
 * them miss a given server is one in a million.
 */
const ROW = 20;

/** Repeats a command in a pod. Each output reaches the test a few milliseconds later. */
export class Prober {
  /**
   * Starts the loop, and waits for the first attempt.
   *
   * @param command a shell command; its output is joined into one line that ends with `-`
   */
  public static async start(context: Context, pod: string, command: string): Promise<Prober> {
    const script = `while :; do echo "$(${command} | tr '\\n' ' ')-"; sleep ${EVERY / 1000}; done`;
    const prober = context.onHost(() => new Prober(context, pod, script));
    await context.started(`the first attempt of ${pod}`, 30, () => prober.attempts.length > 0);
    return prober;
  }

  public readonly attempts: Attempt[] = [];
  private readonly command: { stop(): void };

  private constructor(
    private readonly context: Context,
    pod: string,
    script: string,
  ) {
    this.command = context.kubectl.follow(
      ['exec', `--namespace=${context.namespace}`, pod, '--', 'sh', '-c', script],
      (text) => {
        this.attempts.push({ at: performance.now(), text });
      },
    );
    context.atEnd(async () => this.stop());
  }

  /** Waits for the first attempt at or after the time `from` whose output satisfies `wanted`. */
  public first(what: string, seconds: number, wanted: (text: string) => boolean, from = 0): Promise<Attempt> {
    return this.context.until(what, seconds, () => this.attempts.find(({ at, text }) => at >= from && wanted(text)));
  }

  /** Waits for enough successes in a row to have reached every DNS server, and returns the first of those attempts. */
  public settled(what: string, seconds: number, wanted: (text: string) => boolean): Promise<Attempt> {
    return this.context.until(what, seconds, () => {
      const latest = [...this.attempts].reverse();
      const wrong = latest.findIndex(({ text }) => !wanted(text));
      const right = wrong < 0 ? latest.length : wrong;
      return right >= ROW && latest[right - 1];
    });
  }

  public last(wanted: (text: string) => boolean): Attempt | undefined {
    return [...this.attempts].reverse().find(({ text }) => wanted(text));
  }

  public stop(): void {
    this.command.stop();
  }
}
