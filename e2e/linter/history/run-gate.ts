// The second half of the part `history`: the verdicts of `diff` on labelled commits of GitOps repositories.
import { deepStrictEqual, ok } from 'assert';
import { parseArgs } from 'util';
import { type Verdict, replay } from './gate';
import { GITOPS_REPOSITORIES, type MergedCommit, SAMPLES } from './merged-commits';
import { LATER_STOPS } from './stops';
import { shared, slowTest } from '../../harness/slow-test';
import { putKustomizeOnPath } from '../kustomize/commands';

const MOST_FALSE_STOPS = 2;

/** The regretted commits that must be stopped, with the hazard that names what broke. */
const STOPPED_FOR: Readonly<Record<string, string>> = {
  'c874e36b': 'diff-data-format',
  'bfb4a0db': 'diff-data-format',
  '889e1c47': 'diff-program-missing',
};
/** The regretted commits that must be listed for review, with the end of the field that broke something. */
const LISTED_FOR: Readonly<Record<string, string>> = { cabb44cd: 'runAsUser', f696656b: 'spec.selector' };

const allVerdicts = shared(async (): Promise<Verdict[]> => {
  const { verbose = false } = parseArgs({ options: { verbose: { type: 'boolean' } } }).values;
  putKustomizeOnPath();
  const all: Verdict[] = [];
  for (const repository of GITOPS_REPOSITORIES) {
    const verdicts = await replay(repository, verbose);
    for (const each of verdicts.filter((verdict) => verbose || lacksLabel(verdict))) console.log(described(each));
    all.push(...verdicts);
  }
  for (const sample of SAMPLES) console.log(summaryOf(sample, all));
  return all;
});

function idOf({ commit }: MergedCommit): string {
  return commit.slice(0, 8);
}

/** Undefined if the commit has no label for a stop. */
function isRightToStop(verdict: Verdict): boolean | undefined {
  const { label } = verdict;
  const hasPassed = [undefined, 'passed', 'listed for review'].includes(label);
  return hasPassed ? LATER_STOPS[idOf(verdict)]?.isRight : label === 'right';
}

function lacksLabel(verdict: Verdict): boolean {
  return verdict.isStopped && isRightToStop(verdict) === undefined;
}

function described(verdict: Verdict): string {
  const { sample, repository, path, isStopped, label = 'no label', text = '' } = verdict;
  const title = `${isStopped ? 'stopped' : 'passed'}: ${sample} ${repository} ${idOf(verdict)} ${path} (${label})`;
  return [title, ...text.trimEnd().split('\n')].join('\n    ');
}

function summaryOf(sample: MergedCommit['sample'], all: readonly Verdict[]): string {
  const verdicts = all.filter((each) => each.sample === sample);
  const count = (what: string, applies: (verdict: Verdict) => unknown) => `${verdicts.filter(applies).length} ${what}`;
  const ofStops = {
    everyday: [count('of them rightly', (each) => each.isStopped && isRightToStop(each))],
    targeted: [count('of them rightly', (each) => each.isStopped && isRightToStop(each))],
    regretted: [],
    repair: [count('of them pass if accepted', ({ passesIfAccepted }) => passesIfAccepted)],
  };
  const counts = [
    count('stopped', ({ isStopped }) => isStopped),
    ...ofStops[sample],
    count('with entries to review', ({ toReview }) => toReview.length > 0),
    count('passed with entries to review', ({ isStopped, toReview }) => !isStopped && toReview.length > 0),
  ];
  return `${sample}: ${verdicts.length} commits; ${counts.join('; ')}`;
}

async function verdictsOf(sample: MergedCommit['sample']): Promise<Verdict[]> {
  return (await allVerdicts()).filter((each) => each.sample === sample);
}

slowTest('every merged commit that diff stops has a label', async () => {
  const unlabelled = (await allVerdicts()).filter(lacksLabel).map(idOf);
  deepStrictEqual(unlabelled, [], 'read each stop that has no label, and add it to e2e/linter/history/stops.ts');
});

slowTest(`diff stops at most ${MOST_FALSE_STOPS} everyday commits needlessly or wrongly`, async () => {
  const falseStops = (await verdictsOf('everyday')).filter((each) => each.isStopped && !isRightToStop(each));
  ok(falseStops.length <= MOST_FALSE_STOPS, falseStops.map(described).join('\n'));
});

slowTest('diff still stops the everyday and the regretted commits that it was right to stop', async () => {
  const rightStops = [...(await verdictsOf('everyday')), ...(await verdictsOf('regretted'))].filter(
    ({ label }) => label === 'right' || label === 'stopped with the right reason',
  );
  deepStrictEqual(rightStops.length, 16);
  deepStrictEqual(rightStops.filter(({ isStopped }) => !isStopped).map(idOf), []);
});

slowTest('diff names the cause of the regretted commits whose manifests show it', async () => {
  const byId = new Map((await verdictsOf('regretted')).map((each) => [idOf(each), each]));
  for (const [id, hazard] of Object.entries(STOPPED_FOR)) {
    const isNamed = byId.get(id)!.stops.some(({ ruleId }) => ruleId === hazard);
    ok(isNamed, `${id} is not stopped for ${hazard}`);
  }
  for (const [id, end] of Object.entries(LISTED_FOR)) {
    const isListed = byId.get(id)!.toReview.some(({ field }) => field.endsWith(end));
    ok(isListed, `${id} does not list ${end} for review`);
  }
});

slowTest('the four repairs that undo a rejected change pass once their rejections are accepted', async () => {
  const undoing = (await verdictsOf('repair')).filter(({ label }) => label === 'wrong');
  const outcomes = undoing.map(({ passesIfAccepted }) => passesIfAccepted);
  deepStrictEqual(outcomes, [true, true, true, true]);
});
