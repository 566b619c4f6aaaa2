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
import { exitOnSignals } from '../../harness/process/on-signal';
import { Run } from '../../harness/process/run';
import { summary, table } from '../../linter/oracle/table';
import { Part } from '../../linter/oracle/tally';

const CURRENT = '1.15.0';
const DEFAULT_COUNT = 20_000;

function positive(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('a whole number from 1 is needed');
  return Number(text);
}

/** Runs a part, and reports it as failed if it throws, so that the other parts still run. */
async function attempt(name: string, part: () => Promise<Part | readonly Part[]>): Promise<Part[]> {
  try {
    return [await part()].flat();
  } catch (error) {
    return [{ name, passed: 0, failed: 1, detail: 'not run to its end', failures: [(error as Error).message] }];
  }
}

async function compare(run: Run, count: number, seed: number): Promise<Part[]> {
  const known = knownDirectives(goBinary(coreDns(CURRENT)));
  const parser = new RealParser(run, goBinary({ module: 'e2e/dns/corefile/caddyfile', package: '.' }));
  return [
    ...(await attempt('texts read alike', () => compareReadings(parser, known, { count, seed }))),
    ...(await attempt('edits read back', () => compareEdits(parser, { count, seed }))),
  ];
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

async function start(run: Run, versions: readonly CoreDnsVersion[]): Promise<Part[]> {
  return [
    ...(await attempt('cases', () => startAll('cases', ofVersions(caseTrials(), versions), run))),
    ...(await attempt('advised texts', () => startTexts(run, versions))),
    ...(await attempt('problems at the start', () => proveStartProblems(run))),
    ...(await attempt('behaviour of plugins', () => provePluginBehaviour(run))),
    ...(await attempt('names that are searched', () => proveSearchedNames(run, versions))),
    ...(await attempt('monitoring of a server block', () => proveMonitoredBlock(run, versions))),
    ...(await attempt('pages of rules', () => provePages(run))),
    ...(await attempt('rules and starts', () => proveVariants(run))),
  ];
}

async function partsOf(count: number, seed: number, versions: readonly CoreDnsVersion[]): Promise<Part[]> {
  const run = new Run();
  try {
    for (const version of versions) goBinary(coreDns(version));
    return [...(await compare(run, count, seed)), ...(await start(run, versions))];
  } catch (error) {
    return [
      { name: 'building', passed: 0, failed: 1, detail: 'nothing was run', failures: [(error as Error).message] },
    ];
  } finally {
    await run.stop();
  }
}

async function main(): Promise<void> {
  const { count, seed, oldVersions } = new Command('test:all corefile')
    .option('--old-versions', 'also start older versions of CoreDNS')
    .option('--count <number>', 'how many texts, and how many edits', positive, DEFAULT_COUNT)
    .option('--seed <number>', 'what the texts are made from', positive, 1 + (Date.now() % 1e9))
    .parse()
    .opts<{ count: number; seed: number; oldVersions?: boolean }>();
  const parts = await partsOf(count, seed, coreDnsVersions(oldVersions));
  for (const { name, failures } of parts) for (const failure of failures) console.log(`${name}: ${failure}\n`);
  console.log(`${table(parts)}\n\n${summary(parts)}`);
  process.exitCode = parts.every(({ failed }) => failed === 0) ? 0 : 1;
}

exitOnSignals();
void main();
