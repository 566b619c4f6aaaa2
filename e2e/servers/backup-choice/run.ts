/**
 * Generates sequences of backups, losses, rollbacks and merges, runs them with the real scripts and rclone against a
 * store on loopback, and compares each step with a model.
 *
 *   --count N      the number of sequences
 *   --seed N       another seed gives other sequences
 *   --steps A,B    takes only these kinds of steps
 *   --at-once N    runs this many sequences at the same time
 *   --release V    uses the scripts of a released version
 *   --replay JSON  runs one sequence that a failure has printed
 */
import { after, describe } from 'node:test';
import { parseArgs } from 'util';
import * as fc from 'fast-check';
import { Machine } from './machine';
import { REGRESSIONS } from './regressions';
import { Action, STEP_KINDS, Sequence, Step, sequences } from './steps';
import { World } from './world';
import * as current from '../../../src';
import { slowTest } from '../../harness/slow-test';
import { releasedLibrary } from '../../package/release/released-sources';
import { Store } from '../buckets/store';

type Test = readonly [name: string, sequence: Sequence];

const { values: options } = parseArgs({
  options: {
    'count': { type: 'string', default: '500' },
    'seed': { type: 'string', default: '1' },
    'steps': { type: 'string', default: STEP_KINDS.join() },
    'at-once': { type: 'string', default: '2' },
    'release': { type: 'string' },
    'replay': { type: 'string' },
  },
});
const library = options.release ? releasedLibrary(options.release) : current;
const counts = new Map<string, number>();

function count(what: string): void {
  counts.set(what, (counts.get(what) ?? 0) + 1);
}

async function chosenTests(): Promise<Test[]> {
  if (options.replay) return [['the given sequence', JSON.parse(options.replay)]];
  const kinds = options.steps.split(',') as Action['kind'][];
  const seed = Number(options.seed);
  const generated = await fc.sample(fc.noBias(sequences(kinds)), { numRuns: Number(options.count), seed });
  const named = generated.map((sequence, index): Test => [`sequence ${index + 1} of the seed ${seed}`, sequence]);
  return [...Object.entries(REGRESSIONS), ...named];
}

/** Shrinking would run hundreds of slow sequences, so a failure prints the steps up to the one that has failed instead. */
async function runTest(machine: Machine, sequence: Sequence): Promise<void> {
  const store = await Store.start({ objectLock: sequence.objectLock });
  const world = new World(library, machine, store, sequence, count);
  const steps: Step[] = [];
  try {
    for (const step of sequence.steps) {
      steps.push(step);
      await world.take(step);
      count('steps');
    }
  } catch (error) {
    const replay = `Repeat it with --replay '${JSON.stringify({ ...sequence, steps })}'`;
    throw new Error([(error as Error).message, 'The bucket has:', ...world.files, replay].join('\n'));
  } finally {
    await machine.reset();
    store.stop();
  }
}

void describe('a server restores what the model expects', { concurrency: Number(options['at-once']) }, async () => {
  const idleMachines: Machine[] = [];
  after(() => {
    for (const machine of idleMachines) machine.remove();
    console.log(Array.from(counts, ([what, times]) => `${times} ${what}`).join(', '));
  });

  for (const [name, sequence] of await chosenTests()) {
    slowTest(name, async () => {
      const machine = idleMachines.pop() ?? new Machine();
      await runTest(machine, sequence).finally(() => idleMachines.push(machine));
    });
  }
});
