import { writeFileSync } from 'fs';
import { availableParallelism } from 'os';
import { dirname, join } from 'path';
import { SCENARIOS } from '../core';
import { Choice, choose, Chosen } from './choice';
import { ClusterPlace } from './cluster-place';
import { Context } from './context';
import { lacks, whyLeft } from './foreign';
import { Kubectl } from './kubectl';
import { recordScenario, whyNotRecorded, writePages } from './recording';
import { report, Result, Run, summary } from './result';
import { runAll } from './runner';
import { Scenario } from './scenario';
import { bringImages } from './scenario-images';
import { kubernetesBinary } from '../../harness/build/kubernetes-binary';
import { ClusterState } from '../../harness/cluster/cluster-state';
import { GROUP_LABEL } from '../../harness/cluster/nodes';
import { THIS_MACHINE } from '../../harness/cluster/requirements';
import { ApiClient } from '../../harness/control-plane/api-client';
import { imageArchive } from '../../harness/images/archive';
import { SCENARIOS_SECTION } from '../../harness/ledger/ledger';
import { Recorder } from '../../harness/ledger/recorder';
import { idOf } from '../../harness/ledger/stale';
import { logsFolder, pruneLogs } from '../../harness/process/logs';
import { stopOnSignals } from '../../harness/process/on-signal';
import { SuiteOptions, faultScenarios } from '../servers/faults/suite';
import { keepAnswers, keepsNothing, whyNoDnsChange } from '../support/core-dns';
import { freeNodes } from '../support/nodes';

export interface RunOptions extends Choice, SuiteOptions {
  /** The file to which the results are written. */
  readonly json?: string;
  /**
   * How many scenarios run in parallel.
   *
   * @default - one for each group of nodes on our own cluster, and 1 on a user's cluster
   */
  readonly atOnce?: number;
  /**
   * How often to repeat the measurements that have no limit and vary widely.
   *
   * @default 1
   */
  readonly rounds?: number;
  /** Whether the charts of the scenarios get all of `PlatformDefaults`, besides a registry and digests. */
  readonly defaults?: boolean;
}

/** The scenarios from which the options select: the fault suite with `--servers`, and otherwise the ordinary ones. */
export function candidates(options: SuiteOptions): readonly Scenario[] {
  const entries = options.entries?.split(',');
  if (entries === undefined) return options.servers === undefined ? SCENARIOS : faultScenarios(options);
  const scenarios = SCENARIOS.filter(({ name }) => entries.includes(idOf({ section: SCENARIOS_SECTION, name })));
  return scenarios.length > 0 ? scenarios : faultScenarios(options);
}

/** Runs scenarios while CoreDNS caches the cluster's names. That changes the answers for every pod, so no others run. */
async function withDnsCache(ofCluster: Context, run: () => Promise<Result[]>): Promise<Result[]> {
  try {
    await keepAnswers(ofCluster);
    return await run();
  } finally {
    await ofCluster.end();
  }
}

/** How many scenarios run in parallel. Throws if the cluster has too few groups of nodes for `--at-once`. */
function lanes({ atOnce }: RunOptions, scenarios: number, ours?: ClusterState): number {
  const most = ours?.groups.length ?? atOnce ?? 1;
  const wanted = Math.min(atOnce ?? most, scenarios);
  if (wanted > most) {
    throw new Error(
      `--at-once ${atOnce}: this cluster has nodes for ${most}; npm run e2e:up -- --groups ${atOnce} makes one for so many`,
    );
  }
  return wanted;
}

/** The versions of the cluster's components, by name. A user's cluster reports fewer of them. */
async function versionsOf(client: ApiClient, ours: ClusterState | undefined): Promise<Record<string, string>> {
  const { gitVersion } = await client.get('/version');
  const { items } = await client.get('/api/v1/nodes');
  const { kubeletVersion, containerRuntimeVersion, kernelVersion } = items[0].status.nodeInfo;
  return {
    kubernetes: gitVersion,
    kubelet: kubeletVersion,
    runtime: containerRuntimeVersion,
    kernel: kernelVersion,
    ...(ours && { coreDns: ours.versions.coreDns, crun: ours.versions.crun }),
  };
}

/** The requested scenarios that this cluster can run. Throws if the cluster lacks what every scenario needs. */
async function choice(options: RunOptions, client: ApiClient, ours: boolean): Promise<Chosen> {
  const { scenarios, left } = choose(candidates(options), options, ours);
  if (ours) return { scenarios, left };
  const { items: nodes } = await client.get('/api/v1/nodes');
  const problems = lacks(nodes, (await client.get('/apis/storage.k8s.io/v1/storageclasses')).items);
  if (problems.length > 0) {
    throw new Error(
      `the scenarios cannot run on this cluster:\n${problems.map((problem) => `- ${problem}`).join('\n')}`,
    );
  }
  const others = { pods: (await client.get('/api/v1/pods')).items, noDnsChange: await whyNoDnsChange(client) };
  const judged = scenarios.map((scenario) => ({ scenario, why: whyLeft(scenario, nodes, others) }));
  return {
    scenarios: judged.filter(({ why }) => why === undefined).map(({ scenario }) => scenario),
    left: [
      ...left,
      ...judged.flatMap(({ scenario: { name }, why }) => (why === undefined ? [] : [{ scenario: name, why }])),
    ],
  };
}

/**
 * Runs the scenarios that the options select, and prints the results.
 *
 * @param ours our own test cluster; if it is undefined, E2E_KUBECONFIG names the cluster
 */
export async function runScenarios(options: RunOptions, ours?: ClusterState): Promise<Run> {
  if (!ours && !THIS_MACHINE.has('kubectl')) {
    throw new Error('E2E_KUBECONFIG is used with the kubectl of this machine, and there is none');
  }
  const kubectl = new Kubectl(
    ours ? kubernetesBinary('kubectl', ours.version) : 'kubectl',
    ours?.kubeconfig ?? process.env.E2E_KUBECONFIG!,
  );
  const proxy = await kubectl.proxy();
  const client = new ApiClient({ server: proxy.url, ca: '', token: '' });
  const tell = (line: string) => console.log(line);
  pruneLogs();
  const logs = join(logsFolder(), `scenarios-${new Date().toISOString().replace(/\D/g, '').slice(0, 14)}`);
  const start = performance.now();
  let place: ClusterPlace | undefined;
  let asked: Promise<void> | undefined;
  const ofCluster = new Context('kube-system', client, kubectl, tell);
  const abandon = async () => {
    ofCluster.halt();
    await Promise.all([place?.abandon(), ofCluster.end()]);
  };
  stopOnSignals(() => (asked ??= abandon()));
  const recorder = Recorder.forRun(tell, whyNotRecorded(ours, options.defaults));
  try {
    if (ours) await freeNodes(client, dirname(ours.kubeconfig), tell, options.group);
    const { scenarios, left } = await choice(options, client, ours !== undefined);
    const cached = scenarios.filter(({ needsDnsCache }) => needsDnsCache);
    if (cached.length > 0 && options.group !== undefined) {
      throw new Error(
        `${cached[0].name} changes the DNS of all groups; run it without --group and beside no other run`,
      );
    }
    const atOnce = lanes(options, scenarios.length, ours);
    const archives = new Map(
      ours ? scenarios.map((scenario) => [scenario, (scenario.images?.() ?? []).map(imageArchive)]) : [],
    );
    const bring = async (scenario: Scenario, lane: number) => {
      if (ours) await bringImages(archives.get(scenario)!, ours.groups[lane]);
    };
    place = new ClusterPlace(client, kubectl, logs, {
      prepare: bring,
      nodeSelectors: ours?.groups.map(({ name }) => `${GROUP_LABEL}=${name}`),
      rounds: options.rounds,
      recorder,
      defaults: options.defaults ? {} : undefined,
    });
    // On a user's cluster, the scenarios share the nodes, so a scenario that drains one must run alone. If CoreDNS does
    // not cache the cluster's names, a scenario that turns the cache on affects all pods, and must run alone too.
    const dnsIsAll = ours !== undefined && (await keepsNothing(client));
    const everything = ({ alone, changesDns, disturbs }: Scenario) =>
      alone === 'cluster' || (dnsIsAll && changesDns === true) || (!ours && disturbs === true);
    const date = new Date().toISOString();
    const runSome = (some: readonly Scenario[]) =>
      runAll(some, place!, tell, {
        atOnce,
        everything,
        isAsked: () => asked !== undefined,
        until: options.until,
        onResult: recorder && ((result) => recordScenario(recorder, result)),
      });
    const results = await runSome(scenarios.filter((scenario) => !cached.includes(scenario)));
    if (cached.length > 0 && !asked) results.push(...(await withDnsCache(ofCluster, () => runSome(cached))));
    if (asked) {
      await asked;
      throw new Error('the run has been asked to end');
    }
    const run: Run = {
      date,
      versions: await versionsOf(client, ours),
      nodes: ours ? ours.groups[0].containerds.length : (await client.get('/api/v1/nodes')).items.length,
      atOnce,
      machine: { node: process.version, cpus: availableParallelism() },
      seconds: Math.round((performance.now() - start) / 1000),
      left,
      results,
    };
    if (options.json) writeFileSync(options.json, `${JSON.stringify(run, undefined, 2)}\n`);
    for (const { scenario, why } of left) tell(`left out: ${scenario}: ${why}`);
    tell(`\n${report(results)}\n\n${summary(results)}`);
    return run;
  } finally {
    client.close();
    proxy.stop();
    if (recorder) writePages();
  }
}
