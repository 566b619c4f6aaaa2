import { constants } from 'os';
import { ENDING_SIGNALS } from '../process/child-programs';

/** Keeps Ctrl-C from ending the process, so that a rehearsal can delete its namespaces first. */
export class Interruption {
  private readonly first = new AbortController();
  private readonly second = new AbortController();
  private received?: NodeJS.Signals;

  constructor() {
    for (const signal of ENDING_SIGNALS) process.on(signal, this.listener);
  }

  /** Ends the steps. */
  get ofSteps(): AbortSignal {
    return this.first.signal;
  }

  /** Ends the wait for the clean-up. */
  get ofCleanUp(): AbortSignal {
    return this.second.signal;
  }

  /** The exit code that a shell reports for the signal, if there was one. */
  get exitCode(): number | undefined {
    return this.received && 128 + constants.signals[this.received];
  }

  end(): void {
    for (const signal of ENDING_SIGNALS) process.off(signal, this.listener);
  }

  private readonly listener = (signal: NodeJS.Signals): void => {
    (this.received ? this.second : this.first).abort();
    this.received ??= signal;
  };
}
