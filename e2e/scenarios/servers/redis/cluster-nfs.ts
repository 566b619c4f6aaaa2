import { deepStrictEqual, match, notStrictEqual, strictEqual } from 'assert';
import { clusterImage, everyShard, growAndShrink } from './cluster';
import { info, redis } from './redis';
import { RedisClusterNfsChart } from '../../../../examples/redis-cluster-nfs/main';
import { signalContainersOf } from '../../../harness/cluster/node/ctr';
import { Context } from '../../runner/context';
import { containerdOf } from '../../runner/our-cluster';
import { Scenario } from '../../runner/scenario';
import { showDrain } from '../../support/columns';
import { example, startExample } from '../../support/example';
import { Ledger, wordsIn } from '../../support/ledger';
import { LiveSet } from '../../support/live-set';
import { EXPORT, SERVER, nfsKernel } from '../../support/nfs/guest';
import { NFS_PACKAGES, onServer, startNfs } from '../../support/nfs/server';
import { AWKWARD_PASSWORD, createSecret } from '../../support/secrets';

export const redisClusterNfs: Scenario = {
  name: 'redis-nfs',
  description:
    'each member of a Redis Cluster keeps its id and keys in its own directory of an NFS server, moves to another node with them, and has them after SIGKILL of all members',
  system: 'Redis Cluster on NFS',
  images: () => [clusterImage()],
  packages: NFS_PACKAGES,
  prepare: nfsKernel,
  disturbs: true,
  ours: true,
  slow: true,
  run: async (context) => {
    await context.onHost(() => startNfs(context, 999));
    const onNfs = (line: string) => context.onHost(() => onServer(line));
    await onNfs(
      `cd ${EXPORT}; for n in 0 1 2 3 4 5 6; do mkdir -p redis/redis-app-$n; chown 999:999 redis/redis-app-$n; done`,
    );
    const volumes = example(context, RedisClusterNfsChart, { server: SERVER, replicas: 7 }).objects.filter(
      ({ kind }) => kind === 'PersistentVolume',
    );
    context.atEnd(() =>
      release(
        context,
        volumes.map(({ metadata }) => metadata.name),
      ),
    );
    await createSecret(context, 'redis-password', { password: AWKWARD_PASSWORD });
    const set = await startExample(context, RedisClusterNfsChart, { server: SERVER });
    const ledger = new Ledger(context, set, everyShard(context));
    const ids = () => Promise.all(set.identity.pods.map(({ name }) => redis(context, name, 'cluster', 'myid')));
    context.runs('redis', (await info(context, 'redis-app-0', 'server')).redis_version);
    context.runs('nfsd', (await onNfs('uname -r')).trim());
    await ledger.replicate('first');

    const first = await ids();
    const mounts = await onNfs('cat /proc/mounts');
    for (const { name } of set.identity.pods) {
      match(mounts, new RegExp(`:/redis/${name} \\S+ nfs4 \\S*vers=4\\.2,\\S*hard,`));
    }
    deepStrictEqual(wordsIn(await onNfs(`grep -h myself ${EXPORT}/redis/*/nodes.conf | cut -d' ' -f1`)), first);
    strictEqual(await onNfs(`stat -c %a ${EXPORT}/redis/redis-app-0`), '755\n', 'fsGroup was applied');

    // All members are ready again while the node is still cordoned.
    const away = () => set.whenComplete().then(() => ledger.replicate('drained'));
    await showDrain(context, set, (await set.pod(0)).node, { away, back: () => ledger.verify() });
    await ledger.showKill(await set.pod(2));
    await killAll(context, set);
    await ledger.replicate('killed');
    await ledger.showUpdate();
    await context.apply({ objects: volumes.slice(6) });
    await growAndShrink(context, set, ledger);
    deepStrictEqual(await ids(), first);
  },
};

/** Kills all members at once. The keys are then in no member's memory, so they can only come from the NFS server. */
async function killAll(context: Context, set: LiveSet): Promise<void> {
  const pods = await set.whenComplete();
  const runId = async (pod: string) => (await info(context, pod, 'server')).run_id;
  const before = await Promise.all(pods.map(({ name }) => runId(name)));
  await Promise.all(
    pods.map(({ node, uid }) => context.onHost(() => signalContainersOf(containerdOf(node), uid, 'SIGKILL'))),
  );
  for (const { name, ordinal } of pods) {
    await context.eventually(`${name} to run again`, async () => notStrictEqual(await runId(name), before[ordinal]));
  }
}

/**
 * The pods must be deleted while the NFS server still answers, and deleting the namespace does not remove the
 * PersistentVolumes.
 */
async function release({ kubectl, namespace }: Context, volumes: readonly string[]): Promise<void> {
  await kubectl.run(['delete', `--namespace=${namespace}`, 'statefulsets,pods', '--all'], 180);
  await kubectl.run(['delete', 'persistentvolumes', ...volumes, '--ignore-not-found', '--wait=false']);
}
