// In `npm test`, which sets ALL_CASES=0 by default, a test with many slow cases runs a sample of them. The sample is the
// same in every run, and SEED=7 takes another. `npx jest FILE` runs all cases, so that it never misses a new one.
import { createHash } from 'crypto';

export const seed = (): number => Number(process.env.SEED ?? 1);
const runsAllCases = (): boolean => process.env.ALL_CASES !== '0';

/** Returns `count` of the cases, in their order. */
export function sample<T>(cases: readonly T[], count: number): T[] {
  if (runsAllCases()) return [...cases];
  const lotOf = (index: number) =>
    createHash('sha256').update(`${seed()} ${cases.length} ${index}`).digest().readUInt32BE();
  const drawn = cases.map((_, index) => ({ index, lot: lotOf(index) })).sort((a, b) => a.lot - b.lot);
  const chosen = new Set(drawn.slice(0, count).map(({ index }) => index));
  return cases.filter((_, index) => chosen.has(index));
}

/** How many of its cases a test generates. The sample is a tenth of them. */
export function sampleSize(all: number): number {
  return runsAllCases() ? all : Math.ceil(all / 10);
}

function eachOfSample(table: readonly unknown[]) {
  // Jest spreads the rows only if all are arrays, which may hold for a sample although it does not for the table.
  const isMixed = table.some(Array.isArray) && !table.every(Array.isArray);
  const rows = isMixed ? table.map((row) => [row]) : table;
  return test.each(sample<unknown>(rows, Math.max(2, sampleSize(rows.length))));
}

/** Like `test.each`, but the sample is a tenth of the rows, and at least two. */
export const sampledTest = { each: eachOfSample as jest.Each };
