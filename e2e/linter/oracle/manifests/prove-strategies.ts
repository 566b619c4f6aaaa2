// The part `changes` compares only the sequence of deletions. Here the kubelet holds the pods, to show which stop together.
import { deepStrictEqual, ok, strictEqual } from 'assert';
import { setTimeout } from 'timers/promises';
import { type Attempt, type AttemptCase, PATIENCE_MILLISECONDS, proveAttempts } from './attempt';
import { isReady } from './pods';
import { type Version, minorOf } from './versions';
import { RECREATE } from '../../../../src/model/objects/disruption/update-order';
import type { Json } from '../../../../src/model/values/json';
import { Part } from '../tally';

const [OLD, NEW] = ['example.org/server:1', 'example.org/server:2'];
const LABELS = { app: 'db' };
const REPLICAS = 6;
const ORDINALS = Array.from({ length: REPLICAS }, (_, ordinal) => ordinal);
const RECREATING = { type: 'Recreate' };
const NO_EVICTIONS = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'db' },
  spec: { maxUnavailable: 0, selector: { matchLabels: LABELS } },
};

const rolling = (rollingUpdate: object) => ({ type: 'RollingUpdate', rollingUpdate });

function statefulSet(image: string, podManagementPolicy: string, updateStrategy: object): Json {
  const template = { metadata: { labels: LABELS }, spec: { containers: [{ name: 'db', image }] } };
  const selector = { matchLabels: LABELS };
  const spec = { replicas: REPLICAS, serviceName: 'db', podManagementPolicy, updateStrategy, selector, template };
  return { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec };
}

const podOf = ({ cluster, namespace }: Attempt, ordinal: number): Json =>
  cluster.one('Pod', namespace, `db-${ordinal}`);
const isStopping = (pod: Json): boolean => pod?.metadata.deletionTimestamp !== undefined;
const isNew = (pod: Json): boolean => pod?.spec.containers[0].image === NEW;

/** The ordinals of the pods that pass a test, once the controller has had time to do more than it should. */
async function settledPods(attempt: Attempt, passes: (pod: Json) => boolean): Promise<number[]> {
  await attempt.until('the controller', 'StatefulSet', 'db', isObserved);
  await setTimeout(PATIENCE_MILLISECONDS);
  return ORDINALS.filter((ordinal) => passes(podOf(attempt, ordinal)));
}

function isObserved({ metadata, status }: Json): boolean {
  return status.observedGeneration === metadata.generation;
}

/** Applies a StatefulSet, and waits until so many of its pods are updated and all are ready. */
async function run(attempt: Attempt, set: Json, updated = REPLICAS): Promise<void> {
  ok(await attempt.apply(set));
  const image = set.spec.template.spec.containers[0].image;
  await attempt.until('the pods', 'StatefulSet', 'db', (live) => {
    const isCurrent = isObserved(live) && live.spec.template.spec.containers[0].image === image;
    return isCurrent && live.status.updatedReplicas === updated && live.status.readyReplicas === REPLICAS;
  });
}

/** Applies a change while no pod can end, and compares the pods that stop with the first batch that `diff` predicts. */
async function stopAsPredicted(attempt: Attempt, next: Json): Promise<number[]> {
  const [{ restarts, mayRestart }] = (await attempt.diff(next)).forecasts;
  const predicted = (mayRestart ?? restarts).split(', ')[0].split('+').map(Number).sort();
  for (const ordinal of ORDINALS) attempt.cluster.kubelet.keep(attempt.namespace, `db-${ordinal}`);
  ok(await attempt.apply(next));
  await attempt.until('the first pod to stop', 'Pod', `db-${predicted.at(-1)}`, isStopping);
  deepStrictEqual(await settledPods(attempt, isStopping), predicted);
  return predicted;
}

async function recreates(attempt: Attempt, policy: string, startingFirst: readonly number[]): Promise<void> {
  const { kubelet } = attempt.cluster;
  ok(await attempt.apply(NO_EVICTIONS));
  await run(attempt, statefulSet(OLD, policy, RECREATING));
  deepStrictEqual(await stopAsPredicted(attempt, statefulSet(NEW, policy, RECREATING)), ORDINALS);

  let mayStart = false;
  kubelet.startOnlyIf(attempt.namespace, async () => mayStart);
  for (const ordinal of ORDINALS.slice(0, -1)) await kubelet.release(attempt.namespace, `db-${ordinal}`);
  deepStrictEqual(await settledPods(attempt, isNew), [], 'a new pod exists beside an old one');
  await kubelet.release(attempt.namespace, `db-${REPLICAS - 1}`);
  await attempt.until('the first new pod', 'Pod', 'db-0', isNew);
  deepStrictEqual(await settledPods(attempt, isNew), startingFirst);
  mayStart = true;
  await run(attempt, statefulSet(NEW, policy, RECREATING));
}

async function switchesToRecreate(attempt: Attempt): Promise<void> {
  await run(attempt, statefulSet(OLD, 'OrderedReady', rolling({ partition: 3 })));
  await run(attempt, statefulSet(NEW, 'OrderedReady', rolling({ partition: 3 })), 3);
  deepStrictEqual(await stopAsPredicted(attempt, statefulSet(NEW, 'OrderedReady', RECREATING)), [0, 1, 2]);
}

async function countsPercentage(attempt: Attempt, policy: string): Promise<void> {
  const strategy = rolling({ partition: 2, maxUnavailable: '50%' });
  await run(attempt, statefulSet(OLD, policy, strategy));
  await stopAsPredicted(attempt, statefulSet(NEW, policy, strategy));
}

/** @param pausesIn whether the guide on updates says that this version waits for a pod below the partition */
async function meetsUnreadyPod(attempt: Attempt, policy: string, pausesIn: (minor: number) => boolean): Promise<void> {
  const { cluster, namespace } = attempt;
  await run(attempt, statefulSet(OLD, policy, rolling({ partition: 5 })));
  await attempt.until('its address', 'Pod', 'db-0', () => cluster.kubelet.address(namespace, 'db-0') !== undefined);
  await cluster.kubelet.setReady(namespace, 'db-0', false);
  await attempt.until('the unready pod', 'StatefulSet', 'db', ({ status }) => status.readyReplicas === REPLICAS - 1);
  ok(await attempt.apply(statefulSet(NEW, policy, rolling({ partition: 5 }))));
  if (pausesIn(minorOf(cluster.version))) {
    deepStrictEqual(await settledPods(attempt, (pod) => isNew(pod) || isStopping(pod)), []);
    await cluster.kubelet.setReady(namespace, 'db-0', true);
    await attempt.until('the update to go on', 'Pod', 'db-5', isNew);
  } else {
    await attempt.until('the update', 'Pod', 'db-5', isNew);
    strictEqual(isReady(podOf(attempt, 0)), false);
  }
}

const CASES: readonly AttemptCase[] = [
  [
    'Recreate stops all pods despite a budget, and OrderedReady then starts one at a time',
    (attempt) => recreates(attempt, 'OrderedReady', [0]),
    RECREATE,
  ],
  [
    'Recreate stops all pods despite a budget, and Parallel then starts them together',
    (attempt) => recreates(attempt, 'Parallel', ORDINALS),
    RECREATE,
  ],
  ['the switch to Recreate stops the pods that a partition has held back, together', switchesToRecreate, RECREATE],
  ['a percentage with a partition and OrderedReady', (attempt) => countsPercentage(attempt, 'OrderedReady')],
  ['a percentage with a partition and Parallel', (attempt) => countsPercentage(attempt, 'Parallel')],
  [
    'with OrderedReady, an unready pod below the partition pauses an update',
    (attempt) => meetsUnreadyPod(attempt, 'OrderedReady', () => true),
  ],
  [
    'with Parallel, an unready pod below the partition pauses an update only on 1.37',
    (attempt) => meetsUnreadyPod(attempt, 'Parallel', (minor) => minor === 37),
  ],
];

/** Tests which pods the controller stops and starts together, with `Recreate` and with a partition. */
export function proveStrategies(version: Version): Promise<Part> {
  return proveAttempts({ name: 'strategies', detail: 'the pods that stop and start together' }, version, CASES);
}
