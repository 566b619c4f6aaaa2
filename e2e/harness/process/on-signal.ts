import { constants } from 'os';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Turns termination signals into a normal exit, so that the exit handlers stop the child processes. */
export function exitOnSignals(): void {
  for (const signal of SIGNALS) {
    process.once(signal, () => {
      console.error(`${signal}: stopping`);
      process.exit(128 + constants.signals[signal]);
    });
  }
}

/** On a termination signal, awaits `stop` and then exits. A second signal exits immediately. */
export function stopOnSignals(stop: () => Promise<void>): void {
  let asked = false;
  for (const signal of SIGNALS) {
    process.on(signal, () => {
      const exit = () => process.exit(128 + constants.signals[signal]);
      if (asked) exit();
      asked = true;
      console.error(`${signal}: stopping`);
      stop().then(exit, (error) => {
        console.error(`error: ${error.message}`);
        exit();
      });
    });
  }
}
