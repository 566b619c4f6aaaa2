/** The result of an operation that may fail: either a value or the reason for the failure. */
export type Attempt<T> =
  { readonly value: T; readonly problem?: undefined } | { readonly value?: undefined; readonly problem: string };

/** The message for ELOOP. Unlike a dangling link, a loop of links cannot have pointed to a directory. */
export const CIRCLE = 'its symbolic links form a loop';

/** Readable messages for system error codes. */
const WORDS: ReadonlyMap<string | undefined, string> = new Map([
  ['ENOENT', 'there is no such file or directory'],
  ['EISDIR', 'expected a file, got a directory'],
  ['ELOOP', CIRCLE],
]);

/** Runs a file operation and returns any error as a message. Checking first is not enough, as files can change. */
export function attempt<T>(produce: () => T, access: 'read' | 'written' = 'read'): Attempt<T> {
  try {
    return { value: produce() };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EACCES') return { problem: `it cannot be ${access}: permission denied` };
    return { problem: WORDS.get(code) ?? message };
  }
}
