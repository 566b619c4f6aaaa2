import { deepStrictEqual, match, strictEqual } from 'assert';
import { setTimeout } from 'timers/promises';
import { type Attempt, type AttemptCase, PATIENCE_MILLISECONDS, proveAttempts } from './attempt';
import { Version } from './versions';
import { RECREATE } from '../../../../src/model/objects/disruption/update-order';
import type { Json } from '../../../../src/model/values/json';
import { Part } from '../tally';

const BAD_IMAGE = 'example.org/missing:1';
const GOOD_IMAGE = 'example.org/server:1';
/** No driver serves this class, so a volume keeps its capacity, as it does if its driver refuses the growth. */
const CLASS = 'never-grows';

function claim(storage: string): Json {
  const spec = { accessModes: ['ReadWriteOnce'], storageClassName: CLASS, resources: { requests: { storage } } };
  return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec };
}

async function bindClaim(attempt: Attempt): Promise<void> {
  const { namespace } = attempt;
  const spec = {
    capacity: { storage: '4Gi' },
    accessModes: ['ReadWriteOnce'],
    storageClassName: CLASS,
    claimRef: { namespace, name: 'data' },
    csi: { driver: 'example.org', volumeHandle: namespace },
  };
  await attempt.apply({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: namespace }, spec });
  await attempt.until('the PVC to be bound', 'PersistentVolumeClaim', 'data', ({ status }) => status.phase === 'Bound');
}

/** @param sizes the requests that follow one of 4Gi. `diff` must reject exactly those that the API server rejects. */
function resizes(isBound: boolean, sizes: readonly string[]): (attempt: Attempt) => Promise<void> {
  return async (attempt) => {
    await attempt.apply(claim('4Gi'));
    if (isBound) await bindClaim(attempt);
    for (const size of sizes) {
      const isRejected = (await attempt.diff(claim(size))).changes.some(({ effect }) => effect === 'rejected');
      strictEqual(await attempt.apply(claim(size)), !isRejected, `diff is wrong about the request ${size}`);
    }
  };
}

function statefulSet(image: string, podManagementPolicy: string, type = 'RollingUpdate'): Json {
  const labels = { app: 'db' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'db', image }] } };
  const spec = {
    serviceName: 'db',
    podManagementPolicy,
    updateStrategy: { type },
    selector: { matchLabels: labels },
    template,
  };
  return { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec };
}

const imageOf = (pod: Json): string => pod.spec.containers[0].image;

/** Deploys an image that never starts, and reverts that. Returns what `diff` has said about the revert. */
async function revertBadImage(attempt: Attempt, policy: string, typeOfRevert?: string): Promise<string[]> {
  attempt.cluster.kubelet.startOnlyIf(attempt.namespace, async (pod) => imageOf(pod) !== BAD_IMAGE);
  await attempt.apply(statefulSet(GOOD_IMAGE, policy));
  await whenReady(attempt);
  await attempt.apply(statefulSet(BAD_IMAGE, policy));
  await attempt.until('the bad pod', 'Pod', 'db-0', (pod) => imageOf(pod) === BAD_IMAGE);
  await attempt.until(
    'its status',
    'StatefulSet',
    'db',
    ({ status }) => status.replicas === 1 && !status.readyReplicas,
  );
  const { changes } = await attempt.diff(statefulSet(GOOD_IMAGE, policy, typeOfRevert));
  strictEqual(await attempt.apply(statefulSet(GOOD_IMAGE, policy, typeOfRevert)), true);
  return changes.filter(({ ruleId }) => ruleId === 'diff-update-waits').map(({ message }) => message);
}

function whenReady(attempt: Attempt): Promise<unknown> {
  return attempt.until('the pod to be ready', 'StatefulSet', 'db', ({ status }) => status.readyReplicas === 1);
}

const CASES: readonly AttemptCase[] = [
  ['a request that the volume has not reached is lowered', resizes(true, ['80Gi', '8Gi', '4097Mi', '4Gi', '2Gi'])],
  ['a request that the volume has reached is lowered', resizes(true, ['2Gi'])],
  ['a PVC that is not bound is resized', resizes(false, ['8Gi', '2Gi'])],
  [
    'with OrderedReady, a revert repairs a pod only once that is deleted',
    async (attempt) => {
      match((await revertBadImage(attempt, 'OrderedReady')).join(), /db-0 is not ready.*delete each pod/);
      await setTimeout(PATIENCE_MILLISECONDS);
      strictEqual(imageOf(attempt.cluster.one('Pod', attempt.namespace, 'db-0')), BAD_IMAGE);
      await attempt.kubectl('delete pod db-0 --wait=false');
      await whenReady(attempt);
    },
  ],
  [
    'with Parallel, a revert repairs the pod by itself',
    async (attempt) => {
      deepStrictEqual(await revertBadImage(attempt, 'Parallel'), []);
      await whenReady(attempt);
    },
  ],
  [
    'with OrderedReady, a revert that also switches to Recreate repairs the pod by itself',
    async (attempt) => {
      deepStrictEqual(await revertBadImage(attempt, 'OrderedReady', 'Recreate'), []);
      await whenReady(attempt);
    },
    RECREATE,
  ],
];

/** Tests what `diff` says about the changes that undo a mistake, given the live objects. */
export function proveGoingBack(version: Version): Promise<Part> {
  const storageClass = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: CLASS },
    provisioner: 'example.org',
    allowVolumeExpansion: true,
  };
  const title = { name: 'going back', detail: 'sizes of PVCs, and reverts of an image that never starts' };
  return proveAttempts(title, version, CASES, [storageClass]);
}
