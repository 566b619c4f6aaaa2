const PLAIN = /^[\w@%+=:,./-]+$/;

/** A text as one word of a POSIX shell. */
export function quoted(text: string): string {
  return PLAIN.test(text) ? text : `'${text.split("'").join("'\\''")}'`;
}
