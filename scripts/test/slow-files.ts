import type { TestFile } from './batches';

/**
 * The test files and folders that the sample of `npm test` leaves out. They test the harness of e2e/, or start
 * programs such as compilers, npm and Git. Every other value of ALL_CASES runs them.
 */
export const SLOW_FILES: readonly string[] = [
  'test/chunks.test.ts',
  'test/cli/git/git-revision.test.ts',
  'test/cli/process/process.test.ts',
  'test/docs/guides.test.ts',
  'test/docs/package.test.ts',
  'test/docs/severities.test.ts',
  'test/docs/snippets.test.ts',
  'test/e2e/',
  'test/packing.test.ts',
  'test/servers/dump-check.test.ts',
  'test/workload/stages/on-terminal.test.ts',
];

/**
 * The files of the sample that take longest, in that order. They are dealt out to the batches first, so that they
 * cannot all land in one batch by chance while the other cores wait.
 */
export const LONGEST_IN_SAMPLE: readonly string[] = [
  'test/dry-run.test.ts',
  'test/rules/storage/misplaced-paths.test.ts',
  'test/diff/server-classes/own-parts.test.ts',
  'test/servers/diff-versions.test.ts',
  'test/docs/pages.test.ts',
  'test/model/secrets/hide-values.test.ts',
  'test/adopt/command.test.ts',
  'test/servers/copying.test.ts',
  'test/cli/images/command.test.ts',
  'test/servers/diff.test.ts',
  'test/rules/identity/moved-servers.test.ts',
  'test/rules/index.test.ts',
  'test/servers/connect.test.ts',
];

/** Moves the longest files to the front. */
export function longestFirst(files: readonly TestFile[]): TestFile[] {
  const longest = LONGEST_IN_SAMPLE.flatMap((path) => files.filter((file) => file.path === path));
  return [...longest, ...files.filter((file) => !longest.includes(file))];
}

function isSlow(path: string): boolean {
  return SLOW_FILES.some((slow) => path.startsWith(slow));
}

/**
 * Whether a run with this value of ALL_CASES includes a test file.
 *
 * @param takesSample whether the file uses test/sample.ts; if not, the sample has run it completely or not at all
 */
export function isIncluded(allCases: string, path: string, takesSample: boolean): boolean {
  if (allCases === '0') return !isSlow(path);
  return allCases !== 'rest' || takesSample || isSlow(path);
}
