const PLAIN = /^[\w@%+=:,./-]+$/;

/** Quotes a string as one word for a POSIX shell. */
export function quoted(text: string): string {
  return PLAIN.test(text) ? text : `'${text.split("'").join("'\\''")}'`;
}
