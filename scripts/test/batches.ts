// Jest loads the library anew for each test file, which takes about a second, and V8 then has to optimize it again.
// `npm test` therefore runs the files in batches that load it once.

export interface TestFile {
  /** The path from the root of the repository. */
  readonly path: string;
  readonly text: string;
}

export interface Batches {
  /** The files that Jest runs as they are. */
  readonly alone: readonly string[];
  readonly together: ReadonlyArray<readonly string[]>;
}

/** Jest finds a stored snapshot by the name of the running file, and a mocked module would reach the other files of a batch. */
const NEEDS_OWN_RUN = /\.toMatchSnapshot\(|\bjest\.(mock|doMock)\(/;

/** Deals the files out in turn, so that the slow files of one folder end up in different batches. */
export function inBatches(files: readonly TestFile[], count: number): Batches {
  const alone = files.filter(({ text }) => NEEDS_OWN_RUN.test(text)).map(({ path }) => path);
  const others = files.map(({ path }) => path).filter((path) => !alone.includes(path));
  const together = Array.from({ length: count }, (_, batch) => others.filter((__, index) => index % count === batch));
  return { alone, together: together.filter((batch) => batch.length > 0) };
}

/**
 * The text of a test file that runs these files. Each gets a `describe` block, which names it in reports and keeps its hooks to itself.
 *
 * @param root the way from the new file to the root of the repository
 */
export function batchText(paths: readonly string[], root: string): string {
  const blockOf = (path: string) =>
    `describe(${JSON.stringify(path)}, () => { require(${JSON.stringify(`${root}/${path}`)}); });\n`;
  return paths.map(blockOf).join('');
}
