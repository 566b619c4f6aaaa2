import { rejects, strictEqual } from 'assert';
import { Duration } from 'cdk8s';
import type { Case } from './case';
import { IMAGES } from './images';
import { Member, addressOf } from './member';
import { ask, askSentinel, namedPrimary, redisMembers, startAll } from './redis-members';
import { RedisEngine } from '../../../src';
import { succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';
import { pause, waitFor } from '../../harness/process/wait';

const ENGINES = {
  Redis: { engine: RedisEngine.REDIS, version: '8.8.0' },
  Valkey: { engine: RedisEngine.VALKEY, version: '9.1.0' },
};
/** Long enough that the Sentinels do not give up on a frozen replica, or on a primary on a busy machine. */
const SENTINEL = { downAfter: Duration.seconds(20) };
/** How long a replica is kept behind after the hook has begun. */
const MILLISECONDS_BEHIND = 3000;

/** Waits until the Sentinel of a member lists its replicas with these priorities, in any order. */
async function whenPriorities(pod: Member, expected: string): Promise<void> {
  const hasThem = async () => {
    const replicas = await askSentinel(pod, 'replicas', 'db');
    const priorities = [...replicas.matchAll(/^slave-priority\n(\d+)$/gm)].map(([, priority]) => priority);
    return priorities.sort().join() === expected;
  };
  await waitFor(`the Sentinel of ${pod.name} to see the priorities ${expected}`, 90, hasThem, 500);
}

/** Starts three members. The last one cannot be promoted yet, like a replica that a rolling update has just restarted. */
async function startMembers(run: Run, server: typeof ENGINES.Redis): Promise<Member[]> {
  const pods = redisMembers(run, { ...server, replicas: 3, sentinel: SENTINEL });
  await startAll(pods);
  // A Sentinel assumes 100 for a replica that it has not asked yet, so only another value shows that it has asked.
  await ask(pods[1], 'config', 'set', 'replica-priority', '50');
  await ask(pods[2], 'config', 'set', 'replica-priority', '0');
  for (const pod of pods) await whenPriorities(pod, '0,50');
  return pods;
}

async function allowPromotion(replica: Member, primary: Member): Promise<void> {
  await ask(replica, 'config', 'set', 'replica-priority', '50');
  await whenPriorities(primary, '50,50');
}

async function breakLink(replica: Member): Promise<void> {
  await ask(replica, 'config', 'set', 'masterauth', 'wrong');
  await ask(replica, 'client', 'kill', 'type', 'master');
}

async function assertHandedOver(primary: Member, successor: Member): Promise<void> {
  strictEqual(await namedPrimary(primary), successor.name);
  strictEqual(await ask(successor, 'get', 'last'), 'confirmed');
}

async function followsEarlierPrimary([primary, replica]: Member[]): Promise<void> {
  await ask(replica, 'replicaof', addressOf(3), '6379');
  await ask(primary, 'set', 'last', 'confirmed');
  const hook = primary.preStop();
  await pause(MILLISECONDS_BEHIND);
  if ((await ask(replica, 'role')).startsWith('slave')) {
    await ask(replica, 'replicaof', 'db-0-peer.prod.svc.cluster.local', '6379');
  }
  succeeded(await hook);
  await assertHandedOver(primary, replica);
}

async function lags([primary, replica]: Member[]): Promise<void> {
  const pid = Number(/^process_id:(\d+)/m.exec(await ask(replica, 'info', 'server'))![1]);
  process.kill(pid, 'SIGSTOP');
  // The buffers of the connection cannot hold this value, so the next write stays on the primary.
  await ask(primary, 'eval', "redis.call('set', 'filler', string.rep(string.rep('x', 1000), 20000))", '0');
  await ask(primary, 'set', 'last', 'confirmed');
  const hook = primary.preStop();
  await pause(MILLISECONDS_BEHIND);
  process.kill(pid, 'SIGCONT');
  succeeded(await hook);
  await assertHandedOver(primary, replica);
}

async function neverCatchesUp([primary, broken, healthy]: Member[]): Promise<void> {
  await breakLink(broken);
  await ask(primary, 'set', 'last', 'confirmed');
  succeeded(await primary.preStop());
  strictEqual(await namedPrimary(primary), 'db-0');

  await allowPromotion(healthy, primary);
  await primary.kill();
  await waitFor('a failover', 180, async () => (await namedPrimary(healthy)) !== primary.name, 500);
  strictEqual(await namedPrimary(healthy), 'db-2');
  strictEqual(await ask(healthy, 'get', 'last'), 'confirmed');
}

async function isDown([primary, stopped, healthy]: Member[]): Promise<void> {
  await allowPromotion(healthy, primary);
  await stopped.kill();
  await ask(primary, 'set', 'last', 'confirmed');
  succeeded(await primary.preStop());
  await assertHandedOver(primary, healthy);
}

async function cannotBePromoted([primary, healthy, broken]: Member[]): Promise<void> {
  await breakLink(broken);
  await ask(primary, 'set', 'last', 'confirmed');
  succeeded(await primary.preStop());
  await assertHandedOver(primary, healthy);
}

async function lostLinkLongAgo([primary, broken, healthy]: Member[]): Promise<void> {
  await breakLink(broken);
  await allowPromotion(healthy, primary);
  // A Sentinel does not promote a replica whose link has been down for ten times as long.
  await askSentinel(primary, 'set', 'db', 'down-after-milliseconds', '3000');
  const isLongAgo = async () => {
    const replicas = await askSentinel(primary, 'replicas', 'db');
    return [...replicas.matchAll(/^master-link-down-time\n(\d+)$/gm)].some(([, time]) => Number(time) > 30_000);
  };
  await waitFor('the link to be down for 30 seconds', 90, isLongAgo, 1000);
  await ask(primary, 'set', 'last', 'confirmed');
  succeeded(await primary.preStop());
  await assertHandedOver(primary, healthy);
}

async function hasNoLagLimit([primary]: Member[]): Promise<void> {
  await ask(primary, 'config', 'set', 'min-replicas-max-lag', '0');
  succeeded(await primary.preStop());
  await rejects(ask(primary, 'set', 'late', '1'), /NOREPLICAS|READONLY/);
}

const BEHAVIORS = {
  'waits for a replica that still follows an earlier primary': followsEarlierPrimary,
  'waits for a replica that lags': lags,
  'leaves the failover to the Sentinels if a replica never catches up': neverCatchesUp,
  'does not wait for a replica that is down': isDown,
  'does not wait for a replica that cannot be promoted': cannotBePromoted,
  'does not wait for a replica that lost its link long ago': lostLinkLongAgo,
  'refuses writes even if min-replicas-max-lag is 0': hasNoLagLimit,
};

export const HAND_OVER_CASES: readonly Case[] = Object.entries(ENGINES).flatMap(([name, server]) =>
  Object.entries(BEHAVIORS).map(([behavior, test]) => ({
    title: `${name}: a stopping primary ${behavior}`,
    image: IMAGES[server.engine],
    test: async (run: Run) => test(await startMembers(run, server)),
  })),
);
