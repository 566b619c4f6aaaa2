import { Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Cluster } from './cluster';
import { ensureNamespace } from './ensure';
import { Version } from './versions';
import { StatefulWorkload } from '../../../../src';
import { PROTECTION_MINOR } from '../../../../src/workload/renderers/deletion-protection';
import { ApiError } from '../../../harness/control-plane/api-error';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { waitFor } from '../../../harness/process/wait';
import { withoutWarnings } from '../../../package/release/released-renderings';
import { Part } from '../tally';

/** The timeout in seconds. */
const LIMIT = 120;
const NAMESPACE = 'kept';
const OTHER = 'others';
const ALLOW = { metadata: { annotations: { 'cdk8s-stateful.dev/allow-deletion': 'true' } } };
const MESSAGES = {
  set: 'StatefulSet store is protected from deletion',
  claim: (ordinal: number) => `pod store-${ordinal} keeps its data in this claim`,
};

/** A StatefulSet with three pods that have one PVC each. */
function objects(namespace: string, deletionProtection: boolean): KubernetesObject[] {
  const chart = new Chart(Testing.app(), namespace, { namespace });
  const workload = new StatefulWorkload(chart, 'store', { replicas: 3, runAs: 1000, deletionProtection });
  workload
    .addContainer({
      name: 'store',
      image: 'registry.k8s.io/pause:3.9',
      ports: [{ name: 'http', number: 80 }],
      readiness: kplus.Probe.fromTcpSocket({ port: 80 }),
    })
    .mount('/data', workload.claim('data', { storage: Size.gibibytes(1) }));
  return withoutWarnings(() => chart.toJson());
}

/** Tests what the deprecated `deletionProtection` refuses and what it still allows. The steps run in sequence on one StatefulSet. */
export async function proveDeprecatedProtection(version: Version): Promise<Part> {
  const name = `deletionProtection, Kubernetes ${version}`;
  if (Number(version.split('.')[1]) < PROTECTION_MINOR) {
    return { name, passed: 0, failed: 0, detail: 'not there yet', failures: [] };
  }
  const cluster = await Cluster.start(version);
  try {
    const { client } = cluster.plane;
    const [sets, claims] = [
      `/apis/apps/v1/namespaces/${NAMESPACE}/statefulsets`,
      `/api/v1/namespaces/${NAMESPACE}/persistentvolumeclaims`,
    ];
    const claim = (ordinal: number) => `${claims}/data-store-${ordinal}`;
    const refused = async (path: string, reported: string, options = {}) => {
      const answer = await client.delete(path, options).then(
        () => 'it is deleted',
        (error: Error) => (error instanceof ApiError && error.code === 403 ? error.message : `${error}`),
      );
      if (!answer.includes(reported)) throw new Error(`${path}: ${answer}, and not "${reported}"`);
    };
    const settled = (replicas: number) =>
      waitFor(`${replicas} pods that are ready`, LIMIT, () => {
        const set = cluster.one('StatefulSet', NAMESPACE, 'store');
        return (
          set?.status?.observedGeneration === set?.metadata.generation &&
          set?.status?.readyReplicas === replicas &&
          set.status.updatedReplicas === replicas
        );
      });
    for (const [namespace, isProtected] of [
      [NAMESPACE, true],
      [OTHER, false],
    ] as const) {
      await ensureNamespace(client, namespace);
      for (const object of objects(namespace, isProtected)) await client.create(object);
    }
    await settled(3);

    const steps: ReadonlyArray<readonly [description: string, run: () => Promise<unknown>]> = [
      [
        'the set is not deleted',
        () =>
          waitFor('the policy to hold', LIMIT, () =>
            refused(`${sets}/store`, MESSAGES.set, { dryRun: ['All'] }).then(() => true),
          ),
      ],
      [
        'the set is not deleted without its pods',
        () => refused(`${sets}/store`, MESSAGES.set, { propagationPolicy: 'Orphan' }),
      ],
      ['the set is not deleted among all sets', () => refused(sets, MESSAGES.set)],
      ['its namespace is not deleted', () => refused(`/api/v1/namespaces/${NAMESPACE}`, MESSAGES.set)],
      ['the claim of a pod is not deleted', () => refused(claim(1), MESSAGES.claim(1))],
      ['the claim of a pod is not deleted among all claims', () => refused(claims, 'keeps its data in this claim')],
      [
        'a pod is evicted, and comes back',
        async () => {
          const uid = cluster.one('Pod', NAMESPACE, 'store-2')!.metadata.uid;
          await client.post(`/api/v1/namespaces/${NAMESPACE}/pods/store-2/eviction`, {
            apiVersion: 'policy/v1',
            kind: 'Eviction',
            metadata: { name: 'store-2', namespace: NAMESPACE },
          });
          await waitFor(
            'another pod',
            LIMIT,
            () => ![undefined, uid].includes(cluster.one('Pod', NAMESPACE, 'store-2')?.metadata.uid),
          );
          await settled(3);
        },
      ],
      [
        'a new template reaches every pod',
        async () => {
          await client.patch(`${sets}/store`, { spec: { template: { metadata: { annotations: { a: 'b' } } } } });
          await settled(3);
        },
      ],
      [
        'a set is scaled down, and the claim of the pod that went is deleted',
        async () => {
          await client.patch(`${sets}/store`, { spec: { replicas: 2 } });
          await settled(2);
          await waitFor('the claim to be free', LIMIT, () => client.delete(claim(2)).then(() => true));
          await refused(claim(1), MESSAGES.claim(1));
        },
      ],
      [
        'a set that deletes the claims of pods that go still does',
        async () => {
          await client.patch(`${sets}/store`, {
            spec: { replicas: 3, persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } },
          });
          await settled(3);
          await client.patch(`${sets}/store`, { spec: { replicas: 2 } });
          await waitFor('the claim to go', LIMIT, () =>
            client.get(claim(2)).then(
              () => false,
              (error) => error instanceof ApiError && error.code === 404,
            ),
          );
        },
      ],
      [
        'an annotated claim is deleted',
        async () => {
          await client.patch(claim(1), ALLOW);
          await client.delete(claim(1));
        },
      ],
      [
        'a set of the same name in another namespace is deleted with its claims',
        async () => {
          await client.delete(`/apis/apps/v1/namespaces/${OTHER}/statefulsets/store`);
          await client.delete(`/api/v1/namespaces/${OTHER}/persistentvolumeclaims/data-store-0`);
          await client.delete(`/api/v1/namespaces/${OTHER}`);
        },
      ],
      [
        'an annotated set is deleted, and its claims after it',
        async () => {
          await client.patch(`${sets}/store`, ALLOW);
          await client.delete(`${sets}/store`);
          await waitFor('the claim to be free', LIMIT, () => client.delete(claim(0)).then(() => true));
          await client.delete(`/api/v1/namespaces/${NAMESPACE}`);
        },
      ],
    ];
    const failures: string[] = [];
    for (const [description, run] of steps) {
      await run().catch((error: Error) => failures.push(`${description}: ${error.message}`));
    }
    return {
      name,
      passed: steps.length - failures.length,
      failed: failures.length,
      detail: 'what a protected set refuses, and allows',
      failures,
    };
  } finally {
    await cluster.stop();
  }
}
