// In `npm test`, which sets ALL_CASES=0 by default, a test with many slow cases runs a sample of them. The sample is the
// same in every run, and SEED=7 takes another. `npx jest FILE` runs all cases, so that it never misses a new one.
// ALL_CASES=rest leaves out the rows of `sampledTest` that the sample has. Such a test must not take a sample itself.
import { createHash } from 'crypto';

export const seed = (): number => Number(process.env.SEED ?? 1);
const runsAllCases = (): boolean => process.env.ALL_CASES !== '0';

/** Returns `count` of the cases, in their order. */
export function sample<T>(cases: readonly T[], count: number): T[] {
  if (runsAllCases()) return [...cases];
  const chosen = drawnIndices(cases.length, count);
  return cases.filter((_, index) => chosen.has(index));
}

function drawnIndices(length: number, count: number): Set<number> {
  const lotOf = (index: number) => createHash('sha256').update(`${seed()} ${length} ${index}`).digest().readUInt32BE();
  const drawn = Array.from({ length }, (_, index) => ({ index, lot: lotOf(index) })).sort((a, b) => a.lot - b.lot);
  return new Set(drawn.slice(0, count).map(({ index }) => index));
}

/** How many of its cases a test generates. The sample is a tenth of them. */
export function sampleSize(all: number): number {
  return runsAllCases() ? all : Math.ceil(all / 10);
}

/** The rows of a table that this run tests. Jest refuses an empty table, so one that the sample covers runs again. */
export function rowsToRun<T>(rows: readonly T[]): T[] {
  const count = Math.max(2, Math.ceil(rows.length / 10));
  if (process.env.ALL_CASES !== 'rest' || rows.length <= count) return sample(rows, count);
  const chosen = drawnIndices(rows.length, count);
  return rows.filter((_, index) => !chosen.has(index));
}

function eachOfSample(table: readonly unknown[]) {
  // Jest spreads the rows only if all are arrays, which may hold for a sample although it does not for the table.
  const isMixed = table.some(Array.isArray) && !table.every(Array.isArray);
  const rows = isMixed ? table.map((row) => [row]) : table;
  return test.each(rowsToRun<unknown>(rows));
}

/** Like `test.each`, but the sample is a tenth of the rows, and at least two. */
export const sampledTest = { each: eachOfSample as jest.Each };

/** Like `test`, but it is not part of the sample. It is for a test that takes seconds because it needs a large input or many cases. */
export function largeTest(name: string, body: jest.ProvidesCallback, timeout?: number): void {
  if (runsAllCases()) test(name, body, timeout);
}

largeTest.each = ((table: readonly unknown[]) => (runsAllCases() ? test.each(table) : () => undefined)) as jest.Each;
