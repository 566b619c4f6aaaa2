import { deepStrictEqual, match, strictEqual } from 'assert';
import { writeFileSync } from 'fs';
import { setTimeout } from 'timers/promises';
import { Cluster } from './cluster';
import { ensureNamespace } from './ensure';
import { Version } from './versions';
import type { Change } from '../../../../src/diff/engine/change';
import { compare } from '../../../../src/diff/pipeline/compare';
import type { Json } from '../../../../src/model/values/json';
import { waitFor } from '../../../harness/process/wait';
import { Shell } from '../../procedures/shell';
import { Part } from '../tally';

/** The timeout in seconds. */
const LIMIT = 120;
/** Nothing announces that the controller leaves a pod alone, so the test watches it for this long. */
const PATIENCE_MILLISECONDS = 5_000;
const BAD_IMAGE = 'example.org/missing:1';
const GOOD_IMAGE = 'example.org/server:1';
/** No driver serves this class, so a volume keeps its capacity, as it does if its driver refuses the growth. */
const CLASS = 'never-grows';

/** A namespace in which manifests are compared with the live objects, and applied with kubectl. */
class Attempt {
  private readonly shell: Shell;

  public constructor(
    public readonly cluster: Cluster,
    public readonly namespace: string,
  ) {
    this.shell = new Shell(cluster.plane, cluster.plane.folder.file(namespace));
  }

  /** Returns whether the API server has accepted the object. */
  public async apply(object: Json): Promise<boolean> {
    writeFileSync(`${this.shell.folder}/object.json`, JSON.stringify(object));
    return (await this.kubectl('apply -f object.json')).code === 0;
  }

  public async diff(object: Json): Promise<readonly Change[]> {
    const { items } = JSON.parse((await this.kubectl('get statefulsets,pvc -o json')).stdout);
    return compare(items, [object], { minor: Number(this.cluster.version.split('.')[1]) }).changes;
  }

  public kubectl(command: string): ReturnType<Shell['run']> {
    return this.shell.run(`kubectl -n ${this.namespace} ${command}`);
  }

  public until(what: string, kind: string, name: string, check: (object: Json) => boolean): Promise<unknown> {
    return waitFor(what, LIMIT, async () => {
      const object = this.cluster.one(kind, this.namespace, name);
      return object !== undefined && check(object);
    });
  }
}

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
      const isRejected = (await attempt.diff(claim(size))).some(({ effect }) => effect === 'rejected');
      strictEqual(await attempt.apply(claim(size)), !isRejected, `diff is wrong about the request ${size}`);
    }
  };
}

function statefulSet(image: string, podManagementPolicy: string): Json {
  const labels = { app: 'db' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'db', image }] } };
  const spec = { serviceName: 'db', podManagementPolicy, selector: { matchLabels: labels }, template };
  return { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec };
}

const imageOf = (pod: Json): string => pod.spec.containers[0].image;

/** Deploys an image that never starts, and reverts that. Returns what `diff` has said about the revert. */
async function revertBadImage(attempt: Attempt, policy: string): Promise<string[]> {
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
  const changes = await attempt.diff(statefulSet(GOOD_IMAGE, policy));
  await attempt.apply(statefulSet(GOOD_IMAGE, policy));
  return changes.filter(({ ruleId }) => ruleId === 'diff-update-waits').map(({ message }) => message);
}

function whenReady(attempt: Attempt): Promise<unknown> {
  return attempt.until('the pod to be ready', 'StatefulSet', 'db', ({ status }) => status.readyReplicas === 1);
}

const CASES: ReadonlyArray<readonly [description: string, run: (attempt: Attempt) => Promise<void>]> = [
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
];

/** Tests what `diff` says about the changes that undo a mistake, given the live objects. */
export async function proveGoingBack(version: Version): Promise<Part> {
  const cluster = await Cluster.start(version);
  const failures: string[] = [];
  try {
    await cluster.plane.client.create({
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: CLASS },
      provisioner: 'example.org',
      allowVolumeExpansion: true,
    } as Json);
    for (const [index, [description, run]] of CASES.entries()) {
      const namespace = `going-back-${index}`;
      await ensureNamespace(cluster.plane.client, namespace);
      await run(new Attempt(cluster, namespace)).catch((error: Error) =>
        failures.push(`${description}: ${error.message}`),
      );
    }
  } finally {
    await cluster.stop();
  }
  return {
    name: `going back, Kubernetes ${version}`,
    passed: CASES.length - failures.length,
    failed: failures.length,
    detail: 'sizes of PVCs, and reverts of an image that never starts',
    failures,
  };
}
