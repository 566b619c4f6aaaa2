/** Compares our Corefile parser and editor with the real CoreDNS. */
import { Command, InvalidArgumentError } from 'commander';
import { adviceTrials, advised, exampleTexts, withoutTexts } from './advised-texts';
import { compareEdits, compareReadings } from './differential';
import { knownDirectives } from './known-directives';
import { proveMonitoredBlock } from './monitored-block';
import { patchedTexts } from './patched-texts';
import { provePluginBehaviour } from './plugin-behaviour';
import { RealParser } from './real-parser';
import { provePages } from './rule-pages';
import { proveVariants } from './rule-variants';
import { proveSearchedNames } from './searched-names';
import { proveStartProblems } from './start-problems';
import { startAll } from './starts';
import { Trial, caseTrials, onlyNew, patchTrials } from './trials';
import { goBinary } from '../../harness/build/go-binary';
import { CoreDnsVersion, coreDns, coreDnsVersions } from '../../harness/build/programs';
import { Run } from '../../harness/process/run';
import { comparisonTest } from '../../linter/oracle/comparison-test';
import { Part } from '../../linter/oracle/tally';

const CURRENT = '1.15.0';
const DEFAULT_COUNT = 20_000;

function positive(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('a whole number from 1 is needed');
  return Number(text);
}

function realParser(run: Run): RealParser {
  return new RealParser(run, goBinary({ module: 'e2e/dns/corefile/caddyfile', package: '.' }));
}

function ofVersions(trials: readonly Trial[], versions: readonly CoreDnsVersion[]): Trial[] {
  return trials.filter(({ version }) => versions.includes(version));
}

/**
 * Starts CoreDNS with the Corefiles that the advisor generates, and with the other patches that the editor supports.
 */
async function startTexts(run: Run, versions: readonly CoreDnsVersion[]): Promise<Part[]> {
  const all = advised();
  const advice = onlyNew(adviceTrials([...exampleTexts(), ...all.flatMap(({ texts }) => texts)]));
  const started = await startAll('advised texts', ofVersions(advice, versions), run);
  const forgotten = withoutTexts(all);
  return [
    {
      ...started,
      failed: started.failed + forgotten.length,
      failures: [...forgotten, ...started.failures],
      detail: `${started.detail}; ${all.length} platforms`,
    },
    await startAll('other patched texts', ofVersions(onlyNew(patchTrials(patchedTexts()), advice), versions), run),
  ];
}

const { count, seed, oldVersions } = new Command('test:all corefile')
  .option('--old-versions', 'also start older versions of CoreDNS')
  .option('--count <number>', 'how many texts, and how many edits', positive, DEFAULT_COUNT)
  .option('--seed <number>', 'what the texts are made from', positive, 1 + (Date.now() % 1e9))
  .parse()
  .opts<{ count: number; seed: number; oldVersions?: boolean }>();
const chosenVersions = coreDnsVersions(oldVersions);
for (const version of chosenVersions) goBinary(coreDns(version));

comparisonTest('texts read alike', (run) =>
  compareReadings(realParser(run), knownDirectives(goBinary(coreDns(CURRENT))), { count, seed }),
);
comparisonTest('edits read back', (run) => compareEdits(realParser(run), { count, seed }));
comparisonTest('cases', (run) => startAll('cases', ofVersions(caseTrials(), chosenVersions), run));
comparisonTest('advised texts', (run) => startTexts(run, chosenVersions));
comparisonTest('problems at the start', (run) => proveStartProblems(run));
comparisonTest('behaviour of plugins', (run) => provePluginBehaviour(run));
comparisonTest('names that are searched', (run) => proveSearchedNames(run, chosenVersions));
comparisonTest('monitoring of a server block', (run) => proveMonitoredBlock(run, chosenVersions));
comparisonTest('pages of rules', (run) => provePages(run));
comparisonTest('rules and starts', (run) => proveVariants(run));
