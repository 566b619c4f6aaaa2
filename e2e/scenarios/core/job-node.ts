import { deepStrictEqual, strictEqual } from 'assert';
import { ApiObject, type Chart, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Context } from '../runner/context';
import type { Scenario } from '../runner/scenario';
import { DATA, SET, memberSet } from '../support/member-set';

const LIMIT = 240;
const MEMBER = `${SET}-1`;
/** Without their affinity, the scheduler would spread these Jobs over the nodes. */
const READERS = ['a', 'b', 'c'];

/** Like a network disk, and unlike the cluster's local volumes, these do not tie a pod to one node. */
function addMovableVolumes(chart: Chart): void {
  for (const ordinal of [0, 1]) {
    new ApiObject(chart, `Movable${ordinal}`, {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: `job-node-${ordinal}` },
      spec: {
        capacity: { storage: '1Gi' },
        accessModes: ['ReadWriteOnce'],
        storageClassName: 'movable',
        hostPath: { path: '/tmp' },
        claimRef: { namespace: chart.namespace, name: `movable-${SET}-${ordinal}` },
      },
    }).addJsonPatch(JsonPatch.remove('/metadata/namespace'));
  }
}

/** Each of the writers appends its name to a file on the PVC of one member. */
function declare(chart: Chart, replicas: number, jobs: readonly string[]): void {
  addMovableVolumes(chart);
  const workload = memberSet(chart, { replicas });
  const movable = workload.claim('movable', { storage: Size.gibibytes(1), storageClassName: 'movable' });
  workload.containers[0].mount('/movable', movable, { readOnly: true });
  const mountOf = (name: string): kplus.VolumeMount => {
    const claim = kplus.PersistentVolumeClaim.fromClaimName(chart, `Claim-${name}`, `${name}-${MEMBER}`);
    const volume = kplus.Volume.fromPersistentVolumeClaim(chart, `Volume-${name}`, claim);
    return { path: DATA, volume, readOnly: name === 'movable' };
  };
  const [ofReaders, ofWriters] = ['movable', 'data'].map(mountOf);
  for (const job of jobs) {
    const [script, mount] = READERS.includes(job)
      ? [`ls ${DATA}`, ofReaders]
      : [`echo ${job} >> ${DATA}/jobs`, ofWriters];
    workload.addJob(job, { command: ['sh', '-c', script], volumeMounts: [mount] });
  }
}

async function applyAndComplete(context: Context, replicas: number, jobs: readonly string[]): Promise<void> {
  const { objects } = context.synth((chart) => declare(chart, replicas, jobs));
  await context.apply({ objects });
  for (const { metadata } of objects.filter(({ kind }) => kind === 'Job')) {
    await context.until(`the Job ${metadata.name} to complete`, LIMIT, async () => {
      const { status } = await context.client.get(context.path(`batch/v1/jobs/${metadata.name}`));
      return status.succeeded === 1;
    });
  }
}

async function podsOf(context: Context, app: string): Promise<any[]> {
  const { items } = await context.client.get(context.path('pods'));
  return items.filter(({ metadata }: any) => metadata.labels['app.kubernetes.io/name'] === app);
}

async function scale(context: Context, replicas: number, jobs: readonly string[]): Promise<void> {
  await applyAndComplete(context, replicas, jobs);
  await context.until(`${replicas} members to be ready`, LIMIT, async () => {
    const pods = await podsOf(context, SET);
    return pods.length === replicas && pods.every(({ status }) => status.containerStatuses?.[0].ready);
  });
}

export const jobNode: Scenario = {
  name: 'job-node',
  description:
    "a Job of addJob() that mounts a member's PVC runs on that member's node, also runs at zero replicas, and does not run again after scaling",
  ours: true,
  run: async (context) => {
    context.atEnd(() => context.kubectl.shell('kubectl delete pv job-node-0 job-node-1 --wait=false', '.', 30));

    context.step('Jobs beside a running member');
    await scale(context, 2, []);
    await applyAndComplete(context, 2, [...READERS, 'first']);
    const member = await context.client.get(context.path(`pods/${MEMBER}`));
    for (const job of READERS) {
      const [pod] = await podsOf(context, `${SET}-${job}`);
      strictEqual(pod.spec.nodeName, member.spec.nodeName);
    }

    context.step('a Job at zero replicas');
    await scale(context, 0, ['first']);
    await applyAndComplete(context, 0, ['first', 'second']);

    context.step('the members return');
    await scale(context, 2, ['first', 'second']);
    const written = await context.exec(MEMBER, ['cat', `${DATA}/born`, `${DATA}/jobs`]);
    deepStrictEqual(written.trim().split('\n'), [MEMBER, 'first', 'second']);
  },
};
