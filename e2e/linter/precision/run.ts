// The part `precision`: how many errors and warnings of `check` are worth a change, on apps that their owners run.
import { ok } from 'assert';
import { readFileSync } from 'fs';
import { parseArgs } from 'util';
import { type Reported, compare, failuresOf } from './counting';
import { type RenderedApp, renderedApps } from './rendered-apps';
import { reportOf } from './report';
import { SAMPLES, type Sample, type Severity, repositoriesOf } from './repositories';
import type { Finding } from '../../../src';
import { runCheck } from '../../../src/cli/check/run-check';
import { type AppliedFixes, unannouncedRisks } from '../../../test/check/applied-fixes';
import { slowTest } from '../../harness/slow-test';

/** The samples that may guide work on the rules. The other one shows whether that work holds for other apps. */
const OPEN_SAMPLES: readonly Sample[] = SAMPLES.filter((sample) => sample !== 'set-aside');

interface Checked {
  readonly findings: readonly Reported[];
  readonly statefulSets: number;
  readonly fixes: AppliedFixes;
}

async function check({ repository, name, file }: RenderedApp): Promise<Checked> {
  let output = '';
  await runCheck({ paths: [file], format: 'json', minSeverity: 'warning' }, (text) => (output += text));
  const report: { findings: Finding[]; summary: { statefulSets: number } } = JSON.parse(output);
  const findings = report.findings.map((finding): Reported => ({
    repository: repository.name,
    app: name,
    rule: finding.ruleId,
    object: `${finding.kind}/${finding.name}`,
    severity: finding.severity as Severity,
    path: finding.path,
    message: finding.message,
    fix: finding.fix,
  }));
  return { findings, statefulSets: report.summary.statefulSets, fixes: unannouncedRisks(readFileSync(file, 'utf8')) };
}

/** Prints one report for the samples together, and returns the reasons to fail. */
async function measure(samples: readonly Sample[], isVerbose: boolean): Promise<string[]> {
  const title = samples.join(', ');
  const repositories = repositoriesOf(samples);
  if (repositories.length === 0) return [`${title}: there are no repositories`];

  const apps: Checked[] = [];
  for (const app of renderedApps(repositories)) apps.push(await check(app));
  const findings = apps.flatMap((app) => app.findings);
  const labels = repositories.flatMap((each) => each.labels.map((label) => ({ ...label, repository: each.name })));
  const comparison = compare(findings, labels);

  const statefulSets = apps.reduce((sum, app) => sum + app.statefulSets, 0);
  const organizations = repositories.filter(({ owner }) => owner === 'organization').length;
  const origin = `${repositories.length} repositories (${organizations} of organizations)`;
  console.log(`# ${title}: ${origin}, ${apps.length} apps, ${statefulSets} StatefulSets\n`);
  console.log(reportOf(comparison, isVerbose));
  const risks = apps.flatMap(({ fixes }) => fixes.risks);
  const applied = apps.reduce((sum, { fixes }) => sum + fixes.applied, 0);
  console.log(`Of ${applied} suggested edits, diff stops ${risks.length} whose fix does not say so.\n`);
  return [...failuresOf(comparison), ...risks].map((failure) => `${title}: ${failure}`);
}

function parseSamples(list: string): readonly Sample[] {
  if (list === 'all') return SAMPLES;
  return list.split(',').map((name) => {
    const sample = SAMPLES.find((known) => known === name);
    if (!sample) throw new Error(`there is no sample "${name}"; write --samples all, or some of ${SAMPLES.join(',')}`);
    return sample;
  });
}

function declareTests(): void {
  const options = { samples: { type: 'string' }, verbose: { type: 'boolean' } } as const;
  const { samples = OPEN_SAMPLES.join(','), verbose = false } = parseArgs({ options }).values;
  const chosen = parseSamples(samples);
  const open = chosen.filter((sample) => OPEN_SAMPLES.includes(sample));
  const setAside = chosen.filter((sample) => !OPEN_SAMPLES.includes(sample));
  for (const group of [open, setAside].filter(({ length }) => length > 0)) {
    slowTest(`the findings agree with their labels, and their fixes are safe: ${group.join(', ')}`, async () => {
      const failures = await measure(group, verbose);
      ok(failures.length === 0, failures.join('\n'));
    });
  }
}

declareTests();
