/** A server before its backup, and another server after it has restored that backup. */
export interface RoundTrip {
  /** Facts, such as the rows of a table or the definition of a view. The keys say what each value is. */
  readonly before: ReadonlyMap<string, string>;
  readonly after: ReadonlyMap<string, string>;
  /** How many statements of the file the first server has refused. */
  readonly refused: number;
  /** The lines in which the backup or the restore has warned. */
  readonly warnings: readonly string[];
}

const SHOWN_CHARACTERS = 200;

export function differences({ before, after }: RoundTrip): string[] {
  const keys = new Set([...before.keys(), ...after.keys()]);
  return [...keys]
    .filter((key) => before.get(key) !== after.get(key))
    .map((key) => `${key}${changeOf(before.get(key) ?? '(missing)', after.get(key) ?? '(missing)')}`);
}

/** Shows both values from shortly before their first difference. */
function changeOf(was: string, is: string): string {
  let same = 0;
  while (same < was.length && was[same] === is[same]) same++;
  const start = Math.max(0, same - SHOWN_CHARACTERS / 4);
  const excerpt = (value: string) => JSON.stringify(value.slice(start, start + SHOWN_CHARACTERS));
  return `\n    was: ${excerpt(was)}\n    is:  ${excerpt(is)}`;
}

export function linesMatching(log: string, pattern: RegExp): string[] {
  return log.split('\n').filter((line) => pattern.test(line));
}
