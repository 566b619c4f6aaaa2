import { deepStrictEqual, match, strictEqual } from 'assert';
import { REDIS_PACKAGES, info, parseInfo, redis, redisImage } from './redis';
import { RedisClusterChart } from '../../../examples/redis-cluster/main';
import { showDrain, showLess } from '../columns';
import { Context } from '../context';
import { example, startRendered, withReplicas } from '../example';
import { Ledger, Store, wordsIn } from '../ledger';
import { LiveSet } from '../live-set';
import { cordon, uncordon } from '../nodes';
import { Scenario } from '../scenario';
import { createSecret } from '../secrets';

/** One key for each master: their slots are 3300, 7365 and 15495. */
const KEYS = ['b', 'c', 'a'];
/** Where commands run: it is not on the node that is drained. */
const CLIENT = 'redis-app-1';
// With a time limit: a name may lead to an old address for a while, where nothing answers.
const ADD = 'for key; do timeout 5 redis-cli -c sadd "$key" "$0"; done';
const READ = 'for key; do timeout 5 redis-cli -c smembers "$key"; echo ";"; done';
const LOCAL = '127.0.0.1:6379';

export const redisCluster: Scenario = {
  name: 'redis-cluster',
  law: 'six Redis members form a cluster that redirects to names, promotes a replica, heals when all pods come back with new addresses, and moves slots to a seventh member and back',
  system: 'Redis Cluster',
  images: () => [redisImage()],
  packages: REDIS_PACKAGES,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await start(context);
    const ledger = new Ledger(context, set, everyShard(context));
    const names = set.identity.pods.map(({ name }) => name);
    const ids = () => Promise.all(names.map((name) => redis(context, name, 'cluster', 'myid')));
    const roles = async (pods: string[]) => (await Promise.all(pods.map((name) => info(context, name, 'replication')))).map(({ role }) => role).sort();
    context.runs('redis', (await info(context, CLIENT, 'server')).redis_version);
    await context.eventually('three replicas', async () => deepStrictEqual(await roles(names), ['master', 'master', 'master', 'slave', 'slave', 'slave']));
    await ledger.replicate('first');
    strictEqual(await redis(context, CLIENT, 'scard', 'a'), `MOVED 15495 ${set.identity.pod(2).fqdn}:6379`);
    match(await context.exec(CLIENT, ['env', '-u', 'REDISCLI_AUTH', 'redis-cli', 'ping']), /^NOAUTH/);
    context.shows('members see each other');
    const first = await ids();

    await context.eventually('a replica of pod 0', async () => match((await info(context, names[0], 'replication')).slave0, /state=online,offset=[1-9]/));
    await showDrain(context, set, (await set.pod(0)).node, {
      away: async () => {
        await ledger.write('drained');
        deepStrictEqual(await roles(names.slice(1)), ['master', 'master', 'master', 'slave', 'slave']);
      },
      back: () => ledger.verify(),
    });
    await ledger.showKill(await set.pod(2));

    // By way of zero, so that no old pod can tell a new one where the others are.
    const addresses = (await set.pods()).map(({ address }) => address);
    await set.scale(0);
    await set.whenComplete(120);
    await set.scale(6);
    deepStrictEqual((await set.whenComplete()).filter(({ address }) => addresses.includes(address)), []);
    await ledger.replicate('new-addresses');

    await ledger.showUpdate();
    await growAndShrink(context, set, ledger);
    deepStrictEqual(await ids(), first);
  },
};

/** Starts the example with pod 0 alone on its node. Volumes cannot leave their node here, so a node with two members could not be drained. */
async function start(context: Context): Promise<LiveSet> {
  await createSecret(context, 'redis-password', { password: 'open-sesame' });
  const rendered = example(context, RedisClusterChart);
  const alone = await LiveSet.apply(context, withReplicas(rendered, 1));
  const node = await context.started('pod 0 to have a node', 120, async () => (await alone.pod(0)).node || undefined);
  await cordon(context, node);
  const set = await startRendered(context, rendered);
  await uncordon(context, node);
  return set;
}

/** Keeps each word on all three masters. */
export function everyShard(context: Context): Store {
  return {
    add: async (word) => match(await context.exec(CLIENT, ['sh', '-c', ADD, word, ...KEYS]), /^([01]\n){3}$/),
    read: async (pod) => {
      const [words, ...others] = (await context.exec(pod, ['sh', '-c', READ, 'read', ...KEYS])).split(';', KEYS.length).map((each) => wordsIn(each).sort());
      deepStrictEqual(others, [words, words]);
      return words;
    },
  };
}

/** The steps of the README. */
export async function growAndShrink(context: Context, set: LiveSet, ledger: Ledger): Promise<void> {
  const manage = (...args: string[]) => context.exec(CLIENT, ['redis-cli', '--cluster', ...args], 300);
  const agreed = () => context.eventually('all members to agree about the slots', () => manage('check', LOCAL));
  const masters = async () => parseInfo(await redis(context, CLIENT, 'cluster', 'info')).cluster_size;
  await set.scale(7);
  await context.eventually('the seventh member to be added', () => manage('add-node', `redis-app-6.${set.identity.serviceFqdn}:6379`, `${set.identity.pod(1).fqdn}:6379`));
  await set.whenComplete();
  const id = await redis(context, 'redis-app-6', 'cluster', 'myid');
  await agreed();
  // A small share: each slot is moved by itself.
  await manage('rebalance', LOCAL, '--cluster-use-empty-masters', '--cluster-weight', `${id}=0.02`);
  await ledger.replicate('seven');
  strictEqual(await masters(), '4');
  await agreed();
  await manage('rebalance', LOCAL, '--cluster-weight', `${id}=0`);
  await agreed();
  await manage('del-node', LOCAL, id);
  await showLess(context, set, () => ledger.replicate('six'));
  strictEqual(await masters(), '3');
}
