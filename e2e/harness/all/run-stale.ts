// `npm run test:all -- --stale`: lists or runs the slow tests that have not passed with this version.
import { Command, InvalidArgumentError, Option } from 'commander';
import { runPart, succeeds } from './run-parts';
import { PARTS, scenarioRunner } from '../../../projenrc/test-parts';
import { whyNotRecorded } from '../../scenarios/runner/recording';
import { CLUSTER_VERSIONS } from '../build/programs';
import { runningCluster } from '../cluster/cluster-state';
import { CANNOT_RUN } from '../ledger/cannot-run';
import { Checkout } from '../ledger/checkout';
import { allSlowTests } from '../ledger/slow-tests';
import { AT_ONCE, Demand, TimedTest, clockSeconds, idOf, nextBatch, staleTests, sum } from '../ledger/stale';
import { durationOf } from '../tables/last-run';

interface Options {
  readonly minutes?: number;
  readonly since?: string;
  readonly check?: boolean;
}

function minutesIn(text: string): number {
  if (!(Number(text) > 0)) throw new InvalidArgumentError('write a number above 0');
  return Number(text);
}

function optionsOf(args: readonly string[]): Options {
  return new Command('npm run test:all --')
    .description('Lists the parts, scenarios and faults that have not passed with this version.')
    .requiredOption('--stale', 'without --minutes, this only says what is left and how long that will take')
    .option('--minutes <number>', 'run them, the oldest first, and begin none after this time', minutesIn)
    .option('--since <commit>', 'also count the runs before this commit as stale')
    .addOption(new Option('--check', 'run nothing, and fail if a test is stale').conflicts('minutes'))
    .parse(args, { from: 'user' })
    .opts();
}

/** Returns the exit code. */
export async function runStale(args: readonly string[]): Promise<number> {
  const { minutes, since, check } = optionsOf(args);
  const checkout = new Checkout();
  const commits = since === undefined ? undefined : checkout.commitsSince(since);
  const demand: Demand = { release: checkout.release, commits, cannotRun: CANNOT_RUN };
  if (minutes !== undefined) return runFor(minutes, demand, checkout);
  const stale = staleTests(allSlowTests(), demand);
  for (const test of stale) console.log(`${idOf(test)}: ${whyStale(test)}`);
  printWhatIsLeft(stale, demand);
  return check && stale.length > 0 ? 1 : 0;
}

async function runFor(minutes: number, demand: Demand, checkout: Checkout): Promise<number> {
  if (checkout.hasChanges || process.env.E2E_RECORD === '0') {
    throw new Error('the results would not be recorded; commit the changes of this checkout, and unset E2E_RECORD');
  }
  const cluster = process.env.E2E_KUBECONFIG ? undefined : (runningCluster() ?? { version: CLUSTER_VERSIONS[0] });
  const reason = whyNotRecorded(cluster);
  if (reason !== undefined) throw new Error(`a run of the scenarios would not be recorded, because ${reason}`);
  const end = new Date(Date.now() + minutes * 60_000);
  const tried = new Set<string>();
  let hasFailed = false;
  for (;;) {
    const untried = staleTests(allSlowTests(), demand).filter((test) => !tried.has(idOf(test)));
    const batch = nextBatch(untried, (end.getTime() - Date.now()) / 1000);
    if (batch.length === 0) break;
    for (const test of batch) tried.add(idOf(test));
    if (!(await passes(batch, end))) hasFailed = true;
  }
  const left = staleTests(allSlowTests(), demand);
  console.log(tried.size === 0 && left.length > 0 ? '\nNo stale test fits into that time.' : '');
  for (const test of left.filter((each) => tried.has(idOf(each)))) console.log(`${idOf(test)}: ${whyStale(test)}`);
  printWhatIsLeft(left, demand);
  return hasFailed ? 1 : 0;
}

async function passes(batch: readonly TimedTest[], end: Date): Promise<boolean> {
  const [{ kind, name }] = batch;
  if (kind === 'part') return (await runPart(PARTS.find((part) => part.name === name)!)).passed;
  const entries = batch.map(idOf).join();
  const atOnce = Math.min(AT_ONCE[kind], runningCluster()?.groups.length ?? Infinity);
  return succeeds(scenarioRunner('--entries', entries, '--at-once', `${atOnce}`, '--until', end.toISOString()));
}

function whyStale({ last, hasPassed }: TimedTest): string {
  if (last === undefined) return 'has never run';
  const day = last.date.slice(0, 10);
  if (!last.passed && !hasPassed) return `failed on ${day}`;
  return hasPassed ? `last ran on ${day}, with ${last.release ?? 'an earlier version'}` : `has changed since ${day}`;
}

function printWhatIsLeft(stale: readonly TimedTest[], { release }: Demand): void {
  if (stale.length === 0) return console.log(`Every slow test has passed with ${release}, or says why it cannot run.`);
  console.log();
  for (const [kind, tests] of Map.groupBy(stale, (test) => test.kind)) {
    const minutes = Math.round(sum(tests.map(({ seconds }) => seconds)) / 60);
    const unknown = tests.filter(({ last }) => last === undefined).length;
    const estimate = unknown === 0 ? '' : `, with an estimate for ${unknown} that have never run`;
    console.log(`Stale ${kind}s: ${tests.length}, which add up to ${minutes} minutes${estimate}.`);
  }
  console.log(`That will take about ${durationOf(clockSeconds(stale))} on two cores. Add --minutes N to run them.`);
}
