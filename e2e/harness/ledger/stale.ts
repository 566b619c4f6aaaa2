// Decides which slow tests have to run again, and in what order.
import type { Entry } from './ledger';

export type Kind = 'part' | 'scenario' | 'fault';

/** A part, a scenario, or a fault with one server. */
export interface SlowTest {
  readonly kind: Kind;
  readonly section: string;
  readonly name: string;
  readonly last?: Entry;
  /** Whether the last run had the expected result. For a fault, it must also have had the current hash. */
  readonly hasPassed: boolean;
}

/** A test, and how long it will probably take. */
export interface TimedTest extends SlowTest {
  readonly seconds: number;
}

export interface Demand {
  readonly release: string;
  /** The commits whose runs count. By default, all do. */
  readonly commits?: ReadonlySet<string>;
  /** The reason for each test that is not demanded, by its id. */
  readonly cannotRun: Readonly<Record<string, string>>;
}

/** How many tests of each kind run at the same time on two cores. */
export const AT_ONCE: Readonly<Record<Kind, number>> = { part: 1, scenario: 4, fault: 3 };
/** The estimate while no test of a kind has run. */
const UNKNOWN_SECONDS = 180;

export function idOf({ section, name }: Pick<SlowTest, 'section' | 'name'>): string {
  return `${section}/${name}`;
}

/** The tests that have not passed as demanded. Those that have never run come first, and then the oldest. */
export function staleTests(tests: readonly SlowTest[], demand: Demand): TimedTest[] {
  const averages = averageSeconds(tests);
  return tests
    .filter((test) => isStale(test, demand))
    .toSorted((one, other) => (one.last?.date ?? '').localeCompare(other.last?.date ?? ''))
    .map((test) => ({ ...test, seconds: test.last?.seconds ?? averages.get(test.kind) ?? UNKNOWN_SECONDS }));
}

function isStale(test: SlowTest, { release, commits, cannotRun }: Demand): boolean {
  if (idOf(test) in cannotRun) return false;
  const isRecent = commits?.has(test.last?.commit ?? '') ?? true;
  return !(test.hasPassed && test.last?.release === release && isRecent);
}

function averageSeconds(tests: readonly SlowTest[]): Map<Kind, number> {
  const haveRun = tests.filter(({ last }) => last !== undefined);
  const byKind = Map.groupBy(haveRun, ({ kind }) => kind);
  return new Map([...byKind].map(([kind, some]) => [kind, sum(some.map(({ last }) => last!.seconds)) / some.length]));
}

/** How long these tests take by the clock. */
export function clockSeconds(tests: readonly TimedTest[]): number {
  return sum(tests.map(({ kind, seconds }) => seconds / AT_ONCE[kind]));
}

/**
 * The tests to start together: the oldest that fits into the time, and those of its kind that follow it and fit too.
 * A part runs alone.
 */
export function nextBatch(stale: readonly TimedTest[], secondsLeft: number): TimedTest[] {
  const [first, ...others] = stale.filter(({ seconds }) => seconds <= secondsLeft);
  if (first === undefined) return [];
  const batch = [first];
  if (first.kind === 'part') return batch;
  for (const test of others) {
    if (test.kind !== first.kind) break;
    if (fits([...batch, test], test, secondsLeft)) batch.push(test);
  }
  return batch;
}

function fits(batch: readonly TimedTest[], added: TimedTest, secondsLeft: number): boolean {
  // The faults of one server run one after the other.
  const inTurn = added.kind === 'fault' ? batch.filter(({ section }) => section === added.section) : [added];
  return clockSeconds(batch) <= secondsLeft && sum(inTurn.map(({ seconds }) => seconds)) <= secondsLeft;
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
