import { strictEqual } from 'assert';
import { info, redis, REDIS_PACKAGES, redisImage } from './redis';
import { RedisReplicationChart } from '../../../../examples/redis-replication/main';
import { Endpoints } from '../../../dns/delays/endpoints';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { dnsPatchFor, keepAnswers, patchCoreDns } from '../../support/core-dns';
import { example, startRendered } from '../../support/example';
import { LiveSet } from '../../support/live-set';
import { isDenied, whenForgotten } from '../../support/lookup';
import { cordon, nodeNames, uncordon } from '../../support/nodes';
import { Prober } from '../../support/prober';
import { followReadme } from '../../support/readme-steps';

/**
 * How many times the patched Corefile is measured. A round without the patch takes a minute, so this count does not
 * apply to it.
 */
const ROUNDS = 3;
/** The timeout in seconds. It is longer than a replica needs to give up on an address that no longer exists. */
const LIMIT = 150;
/** With the patched Corefile, a replica must reconnect to the master's new address within this many seconds. */
const PROMISED = 5;
/**
 * Without the patch, reconnecting takes at least this many seconds. That is the 30 s of a cached negative answer, less
 * the time in which the master starts.
 */
const KEPT = 10;
const MASTER = 'test-redis-pod-0';

export const redisReconnect: Scenario = {
  name: 'redis-reconnect',
  description:
    'replicas follow a replaced master within five seconds where CoreDNS is patched, but need more than ten without the patch if its name was looked up in the meantime',
  system: 'Redis replication',
  images: () => [redisImage()],
  packages: REDIS_PACKAGES,
  disturbs: true,
  alone: 'core-dns',
  changesDns: true,
  slow: true,
  run: async (context) => {
    await keepAnswers(context);
    await followReadme(context, 'redis-replication', 'secret');
    const rendered = example(context, RedisReplicationChart);
    const set = await startRendered(context, rendered);
    const endpoints = await context.onHost(() => Endpoints.start(context.client));
    context.atEnd(async () => endpoints.stop());
    context.runs('redis', (await info(context, MASTER, 'server')).redis_version);
    await redis(context, MASTER, 'set', 'k', 'v');
    for (let round = 1; round <= context.rounds; round++) {
      // Wait for cached answers to expire, or the DNS servers would refresh the name at different times.
      await whenForgotten(context, MASTER);
      const seconds = await masterReplaced(context, set, endpoints, `Corefile of kubeadm up to 1.31, round ${round}`);
      strictEqual(seconds > KEPT, true, `replicas followed after ${seconds} s: there is nothing to cure here`);
    }

    await patchCoreDns(context, await dnsPatchFor(context, 'test-redis-service'));
    for (let round = 1; round <= ROUNDS; round++) {
      await masterReplaced(context, set, endpoints, `patched, round ${round}`, PROMISED);
    }
  },
};

/**
 * Deletes the master, and lets it come back only after every DNS server has given a negative answer for its name.
 *
 * @returns the seconds from when the master has an address until every replica has reconnected
 */
async function masterReplaced(
  context: Context,
  set: LiveSet,
  endpoints: Endpoints,
  round: string,
  most?: number,
): Promise<number> {
  const before = await set.pod(0);
  const replicas = await Promise.all(
    [1, 2].map((ordinal) =>
      Prober.start(context, `test-redis-pod-${ordinal}`, 'redis-cli info replication | grep master_link_status'),
    ),
  );
  await whileNoNodeTakesPods(context, async () => {
    await set.remove(before);
    await isDenied(context, 'test-redis-pod-1', set.identity.pod(0).fqdn);
  });
  const after = await set.whenReplaced(before, LIMIT);
  const published = await endpoints.when(after.address);
  const back = await Promise.all(
    replicas.map(async (replica, at) => {
      const { at: down } = await replica.first(`replica ${at + 1} to lose its master`, LIMIT, (text) =>
        text.includes(':down'),
      );
      return {
        down,
        up: (
          await replica.first(`replica ${at + 1} to have its master again`, LIMIT, (text) => text.includes(':up'), down)
        ).at,
      };
    }),
  );
  for (const each of replicas) each.stop();
  const seconds = Math.max(0, ...back.map(({ up }) => up - published)) / 1000;
  context.measure(`until both replicas follow the new address, ${round}`, seconds, most);
  context.measure(`without a master in all, ${round}`, Math.max(...back.map(({ down, up }) => up - down)) / 1000);
  strictEqual(await redis(context, MASTER, 'get', 'k'), 'v', 'the master has come back without its data');
  return seconds;
}

/** Runs a step while all nodes are cordoned, so that no pod of the StatefulSet can start before it has finished. */
async function whileNoNodeTakesPods(context: Context, step: () => Promise<void>): Promise<void> {
  const nodes = await nodeNames(context);
  for (const node of nodes) await cordon(context, node);
  await step();
  for (const node of nodes) await uncordon(context, node);
}
