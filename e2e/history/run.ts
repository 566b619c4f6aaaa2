import assert from 'assert';
import { existsSync, mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join, resolve } from 'path';
import { parseArgs } from 'util';
import { type RealChange, changesOfCharts, changesOfManifests, git } from './changes';
import { CHART_REPOSITORY, MANIFEST_REPOSITORIES, type Repository } from './repositories';
import { STOPS } from './stops';
import { type Change, type NotJudged, needsManualSteps } from '../../src/changes/change';
import { runDiff } from '../../src/cli/run-diff';

const CLONES = process.env.CDK8S_STATEFUL_HISTORY ?? resolve(__dirname, '../../../shared/history');
const MOST_FALSE_STOPS = 0.02;
const FEWEST_CHANGES = 200;

const OUTCOMES = [
  'nothing to review',
  'only an image to review',
  'more to review',
  'stopped rightly',
  'stopped falsely',
  'stopped, no label',
  'input error',
] as const;
type Outcome = (typeof OUTCOMES)[number];

interface Result {
  readonly outcome: Outcome;
  readonly details: readonly string[];
}

async function compare({ id, prepare }: RealChange): Promise<Result> {
  const args = prepare();
  let report = '';
  try {
    await runDiff({ ...args, format: 'json' }, (text) => (report += text));
  } catch (error) {
    return { outcome: 'input error', details: [(error as Error).message] };
  }
  const { changes, notJudged }: { changes: Change[]; notJudged: NotJudged[] } = JSON.parse(report);
  const stops = changes.filter(needsManualSteps).map(({ ruleId, name, message }) => `${ruleId} ${name}: ${message}`);
  if (stops.length > 0) {
    const label = STOPS[id];
    const outcome = label === undefined ? 'stopped, no label' : label.isRight ? 'stopped rightly' : 'stopped falsely';
    return { outcome, details: stops };
  }
  const details = notJudged.map(({ name, field, message }) => `${name}: ${field}: ${message}`);
  if (details.length === 0) return { outcome: 'nothing to review', details };
  const isAboutImages = notJudged.every(({ field }) => field.endsWith(', image'));
  return { outcome: isAboutImages ? 'only an image to review' : 'more to review', details };
}

/** Compares the changes of a repository in a clone of its own, which shares the objects and has no files yet. */
async function compareAll(
  repository: Repository,
  changesOf: () => RealChange[],
  isVerbose: boolean,
): Promise<Outcome[]> {
  const source = join(CLONES, repository.name.split('/')[1]);
  assert(
    existsSync(source),
    `${source} is missing; clone https://github.com/${repository.name} there, or set CDK8S_STATEFUL_HISTORY`,
  );
  const clone = mkdtempSync(join(tmpdir(), 'history-'));
  const outcomes: Outcome[] = [];
  try {
    git('clone', '--quiet', '--shared', '--no-checkout', source, clone);
    process.chdir(clone);
    for (const change of changesOf()) {
      const { outcome, details } = await compare(change);
      outcomes.push(outcome);
      const isExpected = outcome !== 'stopped, no label' && outcome !== 'input error';
      if (!isExpected || (isVerbose && details.length > 0)) {
        console.log([`${outcome}: ${change.id}`, ...details].join('\n    '));
      }
    }
  } finally {
    process.chdir(__dirname);
    rmSync(clone, { recursive: true, force: true });
  }
  return outcomes;
}

function summaryOf(title: string, outcomes: readonly Outcome[]): string {
  const counts = OUTCOMES.map((outcome) => `${outcomes.filter((each) => each === outcome).length} ${outcome}`);
  return `${title}: ${outcomes.length} changes; ${counts.join('; ')}`;
}

async function main(): Promise<void> {
  const { verbose = false } = parseArgs({ options: { verbose: { type: 'boolean' } } }).values;
  const runs: Array<[Repository, () => RealChange[]]> = [
    ...MANIFEST_REPOSITORIES.map((each): [Repository, () => RealChange[]] => [each, () => changesOfManifests(each)]),
    [CHART_REPOSITORY, () => changesOfCharts(CHART_REPOSITORY)],
  ];
  const all: Outcome[] = [];
  for (const [repository, changesOf] of runs) {
    const outcomes = await compareAll(repository, changesOf, verbose);
    console.log(summaryOf(repository.name, outcomes));
    all.push(...outcomes);
  }
  console.log(summaryOf('total', all));

  const count = (outcome: Outcome): number => all.filter((each) => each === outcome).length;
  assert(all.length >= FEWEST_CHANGES, `fewer than ${FEWEST_CHANGES} changes were compared`);
  assert(count('input error') === 0, 'some changes ended in an input error');
  assert(count('stopped, no label') === 0, 'read each stop that has no label, and add it to e2e/history/stops.ts');
  assert(
    count('stopped falsely') <= MOST_FALSE_STOPS * all.length,
    'more than 2 % of the changes were stopped falsely',
  );
}

main().catch((error) => {
  console.error(error.message);
  process.exit(1);
});
