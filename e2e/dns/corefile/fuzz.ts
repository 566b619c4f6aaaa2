import * as fc from 'fast-check';
import { Progress } from '../../linter/oracle/progress';
import { shown } from '../../linter/oracle/shown';
import { Part, Tally } from '../../linter/oracle/tally';

export interface Fuzz<Input> {
  readonly name: string;
  readonly inputs: fc.Arbitrary<Input>;
  /** Inputs that are checked first, regardless of the seed. */
  readonly examples?: readonly Input[];
  /** The situations that the inputs must cover at least once. Otherwise a passing run would prove nothing. */
  readonly meets: readonly string[];
  /**
   * Checks one input, and records in the tally which situations it covered. Returns the problem, or undefined if there
   * is none.
   */
  check(input: Input, tally: Tally): Promise<string | undefined>;
}

export interface FuzzOptions {
  readonly count: number;
  readonly seed: number;
}

/** Checks random inputs until one fails, and then shrinks that input. */
export async function fuzz<Input>(
  { name, inputs, examples = [], meets, check }: Fuzz<Input>,
  { count, seed }: FuzzOptions,
): Promise<Part> {
  const total = Math.max(count, examples.length);
  const progress = new Progress(name, total);
  const tally = new Tally();
  const property = fc.property(inputs, async (input) => {
    const wrong = await check(input, tally);
    progress.step();
    if (wrong !== undefined) throw new Error(wrong);
  });
  const details = Promise.withResolvers<fc.RunDetails<[Input]>>();
  await fc.assert(property, {
    seed,
    numRuns: total,
    examples: examples.map((each) => [each]),
    // The default plugins would throw for a failure, which is reported below instead.
    noDefaultPlugins: true,
    plugins: [() => ({ onAllRunsComplete: details.resolve })],
  });
  const { failed, numRuns, counterexample, counterexamplePath, errorInstance } = await details.promise;
  const failures = meets
    .filter((what) => !failed && tally.of(what) === 0)
    .map((what) => `nothing was ${what}, so nothing is proved`);
  if (failed) {
    const reason = errorInstance instanceof Error ? errorInstance.message : 'no reason';
    failures.push(`${reason}\n  smallest: ${shown(counterexample?.[0])}\n  seed ${seed}, path ${counterexamplePath}`);
  }
  return {
    name,
    passed: failed ? numRuns - 1 : numRuns,
    failed: failures.length,
    detail: `${tally}; seed ${seed}`,
    failures,
  };
}
