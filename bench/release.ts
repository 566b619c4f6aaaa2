// Compares the CPU time of a synth with that of the last release. See bench/README.md.
import { join } from 'path';
import { parseArgs } from 'util';
import { Cell, LOADING, SMALL_APP } from './cells';
import { RELEASED, prepareChildren, prepareReleasedChildren, run } from './children';
import { median } from './median';
import { positive } from './options';
import { releasedBuild } from './released-build';
import { RELEASES } from '../e2e/package/release/releases';

/** A smaller difference may be noise. */
const NOTICEABLE = 1.1;

interface Comparison {
  readonly title: string;
  readonly variant: string;
  readonly cell: Cell;
}

function comparisons(count: number): Comparison[] {
  return [
    { title: 'loading', variant: 'require-ours', cell: LOADING },
    { title: 'App, N=1', variant: 'ours', cell: SMALL_APP },
    { title: `App, N=${count}, one chart`, variant: 'ours', cell: { layout: 'one', count } },
    { title: `FastApp, N=${count}, 10 workloads a chart`, variant: 'fast', cell: { layout: 'ten', count } },
  ];
}

/** The two versions take turns in going first, and the ratio is computed within each pair. */
function ratiosOf({ variant, cell }: Comparison, pairs: number): number[] {
  const ofRelease = (): number => run(join(RELEASED, variant), cell).cpu;
  return Array.from({ length: pairs }, (_, pair) => {
    const before = pair % 2 === 0 ? ofRelease() : undefined;
    const { cpu } = run(variant, cell);
    return cpu / (before ?? ofRelease());
  });
}

function main(): void {
  const { values } = parseArgs({
    options: {
      release: { type: 'string', default: RELEASES.at(-1)! },
      n: { type: 'string', default: '1000' },
      rounds: { type: 'string', default: '5' },
    },
  });
  const [count, rounds] = [positive('--n', values.n), positive('--rounds', values.rounds)];
  prepareChildren();
  prepareReleasedChildren(join(releasedBuild(values.release), 'lib'));

  for (const comparison of comparisons(count)) {
    // The time of a short process varies more.
    const ratios = ratiosOf(comparison, comparison.cell.count <= 1 ? 3 * rounds : rounds);
    const [ratio, least, most] = [median(ratios), Math.min(...ratios), Math.max(...ratios)];
    const range = `${least.toFixed(2)} to ${most.toFixed(2)}, ${ratios.length} pairs`;
    const remark = ratio > NOTICEABLE ? ', which is SLOWER' : '';
    console.log(`${comparison.title}: ${ratio.toFixed(2)} times the CPU of ${values.release} (${range})${remark}`);
  }
}

try {
  main();
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}
