/** Identifies a case by its subject and by what is done to it. */
export interface Named {
  /** The name of the case, for `--only`. */
  readonly name: string;
  readonly subject: string;
  readonly what: string;
}

/** One line of the table. */
export interface Result extends Named {
  /** What was seen at the end: `claims kept, pods kept`. */
  readonly seen: string;
  readonly passed: boolean;
  /** Why the case failed. */
  readonly why?: string;
}

/** All cases under one tool. */
export interface ToolRun {
  /** The name of the tool, with its version. */
  readonly tool: string;
  readonly kubernetes: string;
  readonly seconds: number;
  readonly results: readonly Result[];
}

/** @param wrong each difference from the expected outcome */
export function result({ name, subject, what }: Named, seen: string, wrong: readonly string[]): Result {
  return { name, subject, what, seen, passed: wrong.length === 0, ...(wrong.length > 0 && { why: wrong.join('; ') }) };
}

/** The result of a case that ended with an error. */
export function failed(named: Named, error: Error): Result {
  return result(named, '-', [error.message]);
}

const HEAD = ['', 'what happens to it', 'seen', 'verdict'];

/** The results as an aligned table, with the reason below each failed row. */
export function table(results: readonly Result[]): string {
  const rows = results.map(({ subject, what, seen, passed }) => [subject, what, seen, passed ? 'passed' : 'FAILED']);
  const widths = HEAD.map((title, at) => Math.max(title.length, ...rows.map((row) => row[at].length)));
  const line = (cells: readonly string[]) =>
    cells
      .map((cell, at) => cell.padEnd(widths[at]))
      .join('  ')
      .trimEnd();
  return [
    line(HEAD),
    ...rows.flatMap((row, at) => [line(row), ...(results[at].why ? [`    ${results[at].why}`] : [])]),
  ].join('\n');
}

/** The line that counts the passed and failed cases. */
export function summary(results: readonly Result[]): string {
  const passed = results.filter((each) => each.passed).length;
  return `${passed} passed, ${results.length - passed} failed`;
}
