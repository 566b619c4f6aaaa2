// Does what the README of an example says after its first pod has lost its disk.
import { match } from 'assert';
import { EtcdChart } from '../../../../examples/etcd/main';
import { Context } from '../../runner/context';
import { info } from '../../servers/redis/redis';
import { example } from '../../support/example';
import { followReadme } from '../../support/readme-steps';

export async function copyRedisReplica(context: Context): Promise<void> {
  const offsetOf = async (pod: string) => Number((await info(context, pod, 'replication')).slave_repl_offset);
  const [first, second] = ['test-redis-pod-1', 'test-redis-pod-2'];
  const replica = (await offsetOf(first)) >= (await offsetOf(second)) ? first : second;
  await followReadme(context, 'redis-replication', 'empty-master', { REPLICA: replica });
}

export async function followRedisPartner(context: Context): Promise<void> {
  const partner = await context.until('one member to be alone in its shard', 120, async () => {
    const alone: string[] = [];
    for (const pod of [1, 2, 3, 4, 5].map((ordinal) => `redis-app-${ordinal}`)) {
      const { connected_slaves: replicas, master_link_status: link } = await info(context, pod, 'replication');
      if (replicas === '0' && link !== 'up') alone.push(pod);
    }
    return alone.length === 1 ? alone[0] : undefined;
  });
  await followReadme(context, 'redis-cluster', 'empty-member', { PARTNER: partner });
}

export async function replaceEtcdMember(context: Context): Promise<void> {
  await followReadme(context, 'etcd', 'remove-member');
  await context.apply(example(context, EtcdChart, { bootstrapped: true }));
  match(await followReadme(context, 'etcd', 'add-member', { EMPTY: 'etcd-2' }), /^Nothing was deleted/);
  await followReadme(context, 'etcd', 'add-member');
  await context.apply(example(context, EtcdChart, { bootstrapped: false }));
}

export async function replaceGarageNode(context: Context): Promise<void> {
  await followReadme(context, 'garage', 'empty-node');
}
