/** Thrown when a wait times out. */
export class WaitedTooLong extends Error {}

/** Thrown by a probe to abort `waitFor`, because the condition can no longer be met. */
export class Ended extends Error {}

export function pause(milliseconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}

/**
 * Polls `probe` until it returns a value other than undefined or false.
 *
 * @param what names the condition in the error
 * @param seconds the timeout; with 0, the probe runs once
 * @param every milliseconds between attempts
 * @throws WaitedTooLong with the probe's last error, or Ended as soon as the probe throws it
 */
export async function waitFor<T>(
  what: string,
  seconds: number,
  probe: () => Promise<T | undefined | false> | T | undefined | false,
  every = 50,
): Promise<T> {
  const end = performance.now() + seconds * 1000;
  let last = '';
  for (;;) {
    try {
      const answer = await probe();
      if (answer !== undefined && answer !== false) return answer;
      last = '';
    } catch (error) {
      if (error instanceof Ended) throw error;
      last = `; last answer: ${(error as Error).message}`;
    }
    if (performance.now() >= end) throw new WaitedTooLong(`waited ${seconds} s for ${what}${last}`);
    await pause(every);
  }
}

/**
 * Calls `start`, and retries once if it fails, since the machine may have been too busy.
 *
 * @param tell called with the reason for the retry
 * @throws the error of the second attempt
 */
export function twice<T>(start: () => Promise<T>, tell: (line: string) => void): Promise<T> {
  return start().catch((error: Error) => {
    tell(`once more: ${error.message}`);
    return start();
  });
}

/**
 * Awaits a promise with a timeout.
 *
 * @param what names the awaited event in the error
 * @throws WaitedTooLong
 */
export function within<T>(seconds: number, what: string, wait: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const late = setTimeout(() => reject(new WaitedTooLong(`waited ${seconds} s for ${what}`)), seconds * 1000);
    wait.finally(() => clearTimeout(late)).then(resolve, reject);
  });
}
