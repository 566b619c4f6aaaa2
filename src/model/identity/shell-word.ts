const SAFE = /^[A-Za-z0-9_@%+=:,./-]+$/;

/** Quotes a string as one word for a POSIX shell. */
export function shellWord(text: string): string {
  return SAFE.test(text) ? text : `'${text.replace(/'/g, "'\\''")}'`;
}
