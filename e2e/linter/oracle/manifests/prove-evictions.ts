import { Bench } from './bench';
import { Cluster } from './cluster';
import { evict, makeUnready, settle } from './forms/budgets';
import { isolated } from './isolated';
import { isReady } from './pods';
import { Version } from './versions';
import { allowedDisruptions, desiredHealthy, evictsUnreadyPod } from '../../../../src/model/values/budget-arithmetic';
import { atATime } from '../at-a-time';
import { Part } from '../tally';

const IN_FLIGHT = 4;
const REPLICAS = [1, 2, 3, 5];
/** A missing policy means IfHealthyBudget. */
const POLICIES = ['IfHealthyBudget', 'AlwaysAllow', undefined];
const PERCENTAGES = ['0%', '34%', '50%', '100%'];
const LABELS = { app: 'db' };

interface Budget {
  readonly field: 'minAvailable' | 'maxUnavailable';
  readonly value: number | string;
  readonly policy?: string;
}

/** The outcome of one eviction: nothing if it was as predicted, and otherwise a description. */
type Difference = string | undefined;

/** Both fields with every number from 0 to `replicas` and some percentages, under each policy. */
function budgetsFor(replicas: number): Budget[] {
  const values = [...Array(replicas + 1).keys(), ...PERCENTAGES];
  return (['minAvailable', 'maxUnavailable'] as const).flatMap((field) =>
    values.flatMap((value) => POLICIES.map((policy) => ({ field, value, policy }))),
  );
}

function objectsOf(replicas: number): object[] {
  const selector = { matchLabels: LABELS };
  const template = { metadata: { labels: LABELS }, spec: { containers: [{ name: 'db', image: 'a:1' }] } };
  const spec = { replicas, serviceName: 'db', podManagementPolicy: 'Parallel', selector, template };
  return [
    { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec },
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'db' },
      spec: { minAvailable: 0, selector },
    },
  ];
}

/** Starts a StatefulSet whose first `ready` pods are ready. The others run, but are not ready. */
async function startSet(cluster: Cluster, replicas: number, ready: number): Promise<Bench> {
  const bench = new Bench(cluster, isolated(objectsOf(replicas), `ready-${ready}-of-${replicas}`));
  await bench.prepare();
  await bench.apply(false);
  const runs = () => bench.all('Pod').filter(isReady).length === replicas && bench.one('PodDisruptionBudget', 'db');
  await bench.until(`${replicas} pods and their budget`, runs);
  for (let ordinal = ready; ordinal < replicas; ordinal++) await makeUnready(bench, `db-${ordinal}`);
  return bench;
}

async function useBudget(bench: Bench, { field, value, policy }: Budget): Promise<void> {
  const budget = bench.one('PodDisruptionBudget', 'db')!;
  const spec = { minAvailable: null, maxUnavailable: null, [field]: value, unhealthyPodEvictionPolicy: policy ?? null };
  const { metadata } = await bench.client.patch(await bench.client.pathOf(budget), { spec });
  const isSeen = () => bench.one('PodDisruptionBudget', 'db')!.metadata.generation === metadata.generation;
  await bench.until('the changed budget', isSeen);
  await settle(bench, budget);
}

/** Asks for the eviction of a ready and an unready pod under each budget. A dry run leaves the pods for the next budget. */
async function tryEvictions(cluster: Cluster, replicas: number, ready: number): Promise<Difference[]> {
  const bench = await startSet(cluster, replicas, ready);
  const differences: Difference[] = [];
  for (const budget of budgetsFor(replicas)) {
    await useBudget(bench, budget);
    const desired = desiredHealthy(budget.field, budget.value, replicas)!;
    const compare = async (pod: string, predicted: boolean): Promise<void> => {
      const refusal = await evict(bench, bench.one('Pod', pod)!, true);
      const what = `${JSON.stringify(budget)} with ${ready} of ${replicas} pods ready, ${pod}`;
      differences.push((refusal === undefined) === predicted ? undefined : `${what}: ${refusal ?? 'it is evicted'}`);
    };
    if (ready > 0) await compare('db-0', allowedDisruptions(desired, ready) > 0);
    if (ready < replicas) await compare(`db-${ready}`, evictsUnreadyPod({ desired, ready, policy: budget.policy }));
  }
  return differences;
}

/** Compares the evictions that we predict with the decisions of the API server and the disruption controller. */
export async function proveEvictions(version: Version): Promise<Part> {
  const states = REPLICAS.flatMap((replicas) => [...Array(replicas + 1).keys()].map((ready) => ({ replicas, ready })));
  const cluster = await Cluster.start(version);
  const differences: Difference[] = [];
  try {
    const tryState = async ({ replicas, ready }: (typeof states)[number]): Promise<void> => {
      differences.push(...(await tryEvictions(cluster, replicas, ready)));
    };
    await atATime(states, tryState, IN_FLIGHT);
  } finally {
    await cluster.stop();
  }
  const failures = differences.filter((difference) => difference !== undefined);
  return {
    name: `evictions, Kubernetes ${version}`,
    passed: differences.length - failures.length,
    failed: failures.length,
    detail: `${REPLICAS.join(', ')} replicas, with every number of ready pods`,
    failures,
  };
}
