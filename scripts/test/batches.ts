// Jest loads the library anew for each test file, which takes about a second, and V8 then has to optimize it again.
// `npm test` therefore runs the files in batches that load it once.

export interface TestFile {
  /** The path from the root of the repository. */
  readonly path: string;
  readonly text: string;
  /** The text of the file with its stored snapshots, if it has any. */
  readonly snapshots?: string;
}

export interface Batches {
  /** The files that Jest runs as they are. */
  readonly alone: readonly string[];
  readonly together: ReadonlyArray<readonly TestFile[]>;
}

/** A mocked module would reach the other files of a batch. */
const NEEDS_OWN_RUN = /\bjest\.(mock|doMock)\(/;

/** Deals the files out in turn, so that the slow files of one folder end up in different batches. */
export function inBatches(files: readonly TestFile[], count: number): Batches {
  const alone = files.filter(({ text }) => NEEDS_OWN_RUN.test(text)).map(({ path }) => path);
  const others = files.filter(({ path }) => !alone.includes(path));
  const together = Array.from({ length: count }, (_, batch) => others.filter((__, index) => index % count === batch));
  return { alone, together: together.filter((batch) => batch.length > 0) };
}

/**
 * The text of a test file that runs these files. Each gets a `describe` block, which names it in reports and keeps its hooks to itself.
 *
 * @param root the way from the new file to the root of the repository
 */
export function batchText(files: readonly TestFile[], root: string): string {
  const blockOf = ({ path }: TestFile) =>
    `describe(${JSON.stringify(path)}, () => { require(${JSON.stringify(`${root}/${path}`)}); });\n`;
  return files.map(blockOf).join('');
}

/**
 * The snapshot file of a batch, or `undefined` if it needs none. Jest finds a stored snapshot by the running file and
 * by the full name of the test, which in a batch begins with the path of the test's own file.
 */
export function batchSnapshots(files: readonly TestFile[]): string | undefined {
  const renamed = files.flatMap(({ path, snapshots }) => snapshots?.replace(/^exports\[`/gm, `$&${path} `) ?? []);
  return renamed.length > 0 ? renamed.join('') : undefined;
}
