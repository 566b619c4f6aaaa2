import '../../harness/build/own-sources';
import { Command, InvalidArgumentError, Option } from 'commander';
import { choose } from './choice';
import { INSIDE, ourCluster } from './our-cluster';
import { exitCode, exitWith } from './result';
import { RunOptions, candidates, runScenarios } from './run-scenarios';
import { makeImages, writeImages } from './scenario-images';
import { ClusterVersion } from '../../harness/build/programs';
import { Cluster } from '../../harness/cluster/cluster';
import { ClusterState, runningCluster } from '../../harness/cluster/cluster-state';
import { kubernetesOption, versionOf } from '../../harness/cluster/cluster-version';
import { entering } from '../../harness/cluster/entering';
import { GROUPS } from '../../harness/cluster/nodes';
import { prepare } from '../../harness/cluster/prepare';
import { RunInside, thisCommand } from '../../harness/process/inside';
import { stopOnSignals } from '../../harness/process/on-signal';

// Runs the scenarios on the cluster of E2E_KUBECONFIG if that is set, or else on the cluster of `npm run e2e:up`.
// Without either, it starts a temporary cluster.

/** The timeout for the whole run in seconds, about three times what all faults take. Each wait also has its own timeout. */
const LIMIT = 43_200;

/** Runs this command again inside the cluster's network namespace. */
function runInside(state: ClusterState): RunInside {
  return new RunInside(entering(state, thisCommand()), {
    env: { [INSIDE]: JSON.stringify(state) },
    what: 'the scenarios',
    limit: LIMIT,
  });
}

/** Stops the run when the cluster has exited, because every scenario would otherwise wait for its timeouts. */
async function clusterGone(inside: RunInside): Promise<number> {
  // The cluster also exits after a complete run, which is not an error.
  if (inside.hasEnded) return inside.ended;
  console.error('error: the cluster has ended in the middle of the run');
  await inside.stop();
  return 1;
}

function withChosenGroup(state: ClusterState): ClusterState {
  if (options.group === undefined) return state;
  if (options.group > state.groups.length) {
    throw new Error(`--group ${options.group}: this cluster has ${state.groups.length} groups`);
  }
  return { ...state, groups: [state.groups[options.group - 1]] };
}

async function runOnOurs(): Promise<number> {
  const there = runningCluster();
  const { scenarios } = choose(candidates(options), options, true);
  const version = versionOf(options.kubernetes, there);
  if (!there) prepare(version);
  makeImages(scenarios);
  if (options.prepare) return 0;
  if (there) {
    const inside = runInside(withChosenGroup(there));
    stopOnSignals(() => inside.stop());
    return inside.ended;
  }
  console.log('starting a cluster');
  const cluster = await Cluster.start(version, Math.min(options.atOnce ?? GROUPS, scenarios.length), (line) =>
    console.log(line),
  );
  const { state } = cluster;
  console.log(`ready after ${state.seconds} s`);
  const inside = runInside(state);
  stopOnSignals(() => inside.stop().finally(() => cluster.stop()));
  try {
    const status = await Promise.race([inside.ended, cluster.ended.then(() => clusterGone(inside))]);
    if (status !== 0) console.error(`all logs of the cluster: ${cluster.keepLogs()}`);
    return status;
  } finally {
    await cluster.stop();
  }
}

/** Parses a count on the command line. */
function count(text: string): number {
  if (!/^[1-9]$/.test(text)) throw new InvalidArgumentError('write a number from 1 to 9');
  return Number(text);
}

function time(text: string): Date {
  if (Number.isNaN(Date.parse(text))) throw new InvalidArgumentError('write a time such as 2027-01-31T18:00Z');
  return new Date(text);
}

interface Options extends RunOptions {
  readonly images?: string;
  readonly prepare?: boolean;
  readonly kubernetes?: ClusterVersion;
}

const options: Options = new Command('test:e2e')
  .description('Runs the scenarios on a whole Kubernetes with real pods.')
  .option('--only <words>', 'run the scenarios that have one of these words in their names, with commas between them')
  .option('--all', 'run every scenario, also those that disturb others of a foreign cluster')
  .option('--systems', 'run those that run a real system, the slow ones too')
  .option('--servers <ids>', 'run the fault suite for these servers instead, with commas between them, or for all')
  .option('--faults <names>', 'with --servers: only these faults, in this order')
  .addOption(
    new Option('--entries <ids>', 'run these scenarios or these faults, named as test:all --stale prints them')
      .implies({ all: true })
      .conflicts(['only', 'servers', 'faults']),
  )
  .option('--until <time>', 'begin no scenario and no fault after this time, in ISO 8601', time)
  .option(
    '--group <number>',
    'use only this group of nodes, so that several runs can share the cluster of e2e:up',
    count,
  )
  .option('--defaults', 'turn on PlatformDefaults, with a read-only root and small limits')
  .option('--json <file>', 'write the results there, with versions')
  .option('--at-once <number>', 'run so many beside each other, each on three nodes of its own', count)
  .option('--rounds <number>', 'measure times that differ much so often', count)
  .option('--images <folder>', 'run nothing: write archives of the images there, for the nodes of another cluster')
  .option('--prepare', 'run nothing: install and build the cluster and the images of these scenarios')
  .addOption(kubernetesOption())
  .parse()
  .opts();

async function runHere(ours?: ClusterState): Promise<number> {
  const { results } = await runScenarios(options, ours);
  // The preparation may have used up the time, which is no failure.
  return options.until !== undefined && results.length === 0 ? 0 : exitCode(results);
}

async function main(): Promise<number> {
  if (options.images !== undefined) {
    console.log(writeImages(choose(candidates(options), options, true).scenarios, options.images));
    return 0;
  }
  const inside = ourCluster();
  if (process.env.E2E_KUBECONFIG && options.kubernetes) {
    throw new Error('the cluster of E2E_KUBECONFIG has the version that it has: leave out --kubernetes');
  }
  if (inside) return runHere(inside);
  return process.env.E2E_KUBECONFIG ? runHere() : runOnOurs();
}

exitWith(main());
