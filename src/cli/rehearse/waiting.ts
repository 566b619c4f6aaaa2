/** Waits for that long, or until the signal is aborted. */
export function pause(seconds: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, Math.max(0, seconds * 1000));
    signal?.addEventListener('abort', end);
  });
}

/** Waits for the work, but no longer than that. Returns whether it has ended. */
export async function endsWithin(seconds: number, work: Promise<unknown>): Promise<boolean> {
  const waiting = new AbortController();
  try {
    return await Promise.race([work.then(() => true), pause(seconds, waiting.signal).then(() => false)]);
  } finally {
    waiting.abort();
  }
}
