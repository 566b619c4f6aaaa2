const SAFE = /^[A-Za-z0-9_@%+=:,./-]+$/;

/** Quotes a string as one word for a POSIX shell. The result is rendered into pods, so it must not change. */
export function shellWord(text: string): string {
  return SAFE.test(text) ? text : `'${text.replace(/'/g, "'\\''")}'`;
}

/** Quotes a path as one argument of a command, which must not take it for an option. */
export function shellPath(path: string): string {
  return shellWord(path.startsWith('-') ? `./${path}` : path);
}
