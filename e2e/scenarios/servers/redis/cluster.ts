import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { serverImage } from './images';
import { info, parseInfo, redis } from './redis';
import { RedisClusterChart } from '../../../../examples/redis-cluster/main';
import { Image } from '../../../harness/images/image';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { showDrain, showLess, showUpdate } from '../../support/columns';
import { example, startRendered, withReplicas } from '../../support/example';
import { Ledger, Store, wordsIn } from '../../support/ledger';
import { LiveSet } from '../../support/live-set';
import { cordon, uncordon } from '../../support/nodes';
import { followReadme } from '../../support/readme-steps';
import { AWKWARD_PASSWORD, changeSecret, createSecret } from '../../support/secrets';

/** One key for each master: their slots are 3300, 7365 and 15495. */
const KEYS = ['b', 'c', 'a'];
/** The pod in which commands run. It is not on the node that is drained. */
const CLIENT = 'redis-app-1';
// The commands have a timeout, because a name may resolve for a while to an old address that does not answer.
const ADD = 'for key; do timeout 5 redis-cli -c sadd "$key" "$0"; done';
const READ = 'for key; do timeout 5 redis-cli -c smembers "$key"; echo ";"; done';

/** Redis 8 under the name in the example. */
export function clusterImage(): Image {
  return { ...serverImage('redis'), name: 'redis:8.10.2' };
}

export const redisCluster: Scenario = {
  name: 'redis-cluster',
  description:
    'six Redis members form a cluster that redirects to names, promotes a replica, heals when all pods come back with new addresses, keeps the keys of a master that returns empty, changes a password with quotes and a newline, and moves slots to a seventh member and back',
  system: 'Redis Cluster',
  images: () => [clusterImage()],
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await start(context);
    const ledger = new Ledger(context, set, everyShard(context));
    const names = set.identity.pods.map(({ name }) => name);
    const ids = () => Promise.all(names.map((name) => redis(context, name, 'cluster', 'myid')));
    const roles = async (pods: string[]) =>
      (await Promise.all(pods.map((name) => info(context, name, 'replication')))).map(({ role }) => role).sort();
    context.runs('redis', (await info(context, CLIENT, 'server')).redis_version);
    await context.eventually('three replicas', async () =>
      deepStrictEqual(await roles(names), ['master', 'master', 'master', 'slave', 'slave', 'slave']),
    );
    await ledger.replicate('first');
    strictEqual(await redis(context, CLIENT, 'scard', 'a'), `MOVED 15495 ${set.identity.pod(2).fqdn}:6379`);
    match(await context.exec(CLIENT, ['env', '-u', 'REDISCLI_AUTH', 'redis-cli', 'ping']), /^NOAUTH/);
    match(
      await context.exec(CLIENT, ['cat', '/proc/1/status']),
      /^Umask:\s+0077$/m,
      'the entry point, which sets this mask, has not run',
    );
    match(await redis(context, CLIENT, 'acl', 'dryrun', 'default', 'sync'), /no permissions/);
    await returnEmpty(context, set, ledger);
    const first = await ids();

    await context.eventually('a replica of pod 0', async () =>
      match((await info(context, names[0], 'replication')).slave0, /state=online,offset=[1-9]/),
    );
    await showDrain(context, set, (await set.pod(0)).node, {
      away: async () => {
        await ledger.write('drained');
        deepStrictEqual(await roles(names.slice(1)), ['master', 'master', 'master', 'slave', 'slave']);
      },
      back: () => ledger.verify(),
    });
    await ledger.showKill(await set.pod(2));

    // Scale to zero first, so that no old pod can tell a new one the addresses of the others.
    const addresses = (await set.pods()).map(({ address }) => address);
    await set.scale(0);
    await set.whenComplete(120);
    await set.scale(6);
    deepStrictEqual(
      (await set.whenComplete()).filter(({ address }) => addresses.includes(address)),
      [],
    );
    await ledger.replicate('new-addresses');

    await changePassword(context, set, ledger);
    await growAndShrink(context, set, ledger);
    deepStrictEqual(await ids(), first);
  },
};

/** Starts the example with pod 0 alone on its node. Volumes cannot leave their node here, so a node with two members could not be drained. */
async function start(context: Context): Promise<LiveSet> {
  await createSecret(context, 'redis-password', { password: AWKWARD_PASSWORD });
  const rendered = example(context, RedisClusterChart);
  const alone = await LiveSet.apply(context, withReplicas(rendered, 1));
  const node = await context.started('pod 0 to have a node', 120, async () => (await alone.pod(0)).node || undefined);
  await cordon(context, node);
  const set = await startRendered(context, rendered);
  await uncordon(context, node);
  return set;
}

/** The master of the key `a` loses its files and is back at the same address, before its replica has taken over. */
async function returnEmpty(context: Context, set: LiveSet, ledger: Ledger): Promise<void> {
  const { name: empty } = await set.pod(2);
  const [, address] = /^ip=([^,]+),/.exec((await info(context, empty, 'replication')).slave0)!;
  const { name: partner } = (await set.pods()).find((pod) => pod.address === address)!;
  const keys = async () => [
    await redis(context, partner, 'dbsize'),
    (await info(context, partner, 'replication')).master_link_status,
  ];
  await context.eventually('the replica to have the key', async () => deepStrictEqual(await keys(), ['1', 'up']));
  // Otherwise the outcome would depend on how fast the container restarts.
  await redis(context, partner, 'config', 'set', 'cluster-replica-no-failover', 'yes');
  await context.exec(empty, ['sh', '-c', 'rm -r /data/*; redis-cli shutdown nosave now force']).catch(() => undefined);
  await context.eventually('the empty member to refuse a copy', async () =>
    match(await redis(context, empty, 'acl', 'log'), /^psync$/m),
  );
  deepStrictEqual(await keys(), ['1', 'down']);
  await context.eventually('the empty member to be met', async () =>
    match(await redis(context, empty, 'cluster', 'nodes'), new RegExp(`,${partner}\\.`)),
  );
  ok(!(await set.pod(2)).ready, 'a member without slots is ready');

  await followReadme(context, 'redis-cluster', 'empty-member', { EMPTY: empty, PARTNER: partner });
  await redis(context, partner, 'config', 'set', 'cluster-replica-no-failover', 'no');
  await set.whenComplete();
  await ledger.replicate('emptied');
  await context.eventually('the old id to be forgotten', async () =>
    match(await redis(context, CLIENT, 'cluster', 'info'), /^cluster_known_nodes:6\s/m),
  );
}

async function changePassword(context: Context, set: LiveSet, ledger: Ledger): Promise<void> {
  const password = `new ${AWKWARD_PASSWORD}`.trim();
  await changeSecret(context, 'redis-password', { password });
  const change = () => followReadme(context, 'redis-cluster', 'change-password', { NEW: password });
  await showUpdate(context, set, change, () => ledger.replicate('updated'), 1200);
  match(await redis(context, CLIENT, 'auth', AWKWARD_PASSWORD), /^WRONGPASS/);
}

/** Keeps each word on all three masters. */
export function everyShard(context: Context): Store {
  return {
    add: async (word) => match(await context.exec(CLIENT, ['sh', '-c', ADD, word, ...KEYS]), /^([01]\n){3}$/),
    read: async (pod) => {
      const [words, ...others] = (await context.exec(pod, ['sh', '-c', READ, 'read', ...KEYS]))
        .split(';', KEYS.length)
        .map((each) => wordsIn(each).sort());
      deepStrictEqual(others, [words, words]);
      return words;
    },
  };
}

/** Adds and removes a member with the steps of the README. */
export async function growAndShrink(context: Context, set: LiveSet, ledger: Ledger): Promise<void> {
  const masters = async () => parseInfo(await redis(context, CLIENT, 'cluster', 'info')).cluster_size;
  await set.scale(7);
  // Move only a small share of the slots, because they are moved one at a time.
  await followReadme(context, 'redis-cluster', 'add-member', { WEIGHT: '0.02' });
  await set.whenComplete();
  await ledger.replicate('seven');
  strictEqual(await masters(), '4');
  await followReadme(context, 'redis-cluster', 'remove-member');
  await showLess(set, () => ledger.replicate('six'));
  strictEqual(await masters(), '3');
}
