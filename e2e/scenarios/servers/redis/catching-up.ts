import { deepStrictEqual, strictEqual } from 'assert';
import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { REDIS_PACKAGES, redis, redisImage } from './redis';
import { Members, StatefulWorkload } from '../../../../src';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { startClient } from '../../support/client-pod';
import { LiveSet } from '../../support/live-set';
import { Pod } from '../../support/pod';
import { Prober } from '../../support/prober';
import { restart, whenUpdated } from '../../support/rollout';

const HAS_CAUGHT_UP = "redis-cli info replication | grep -Eq '^(role:master|master_link_status:up)'";
const OFTEN = { periodSeconds: Duration.seconds(2), timeoutSeconds: Duration.seconds(10) };
/** The primary waits this long before it sends a copy, which stands in for a large data set. */
const SECONDS_FOR_COPY = 20;

interface Options {
  /** Whether the pods have the startup probe of the guide on updates. */
  readonly waits: boolean;
  readonly switches?: Record<string, string>;
}

function declare(chart: Chart, name: string, { waits, switches }: Options): StatefulWorkload {
  const workload = new StatefulWorkload(chart, name, { replicas: 3, runAs: 999, members: Members.primary() });
  const check = ['sh', '-c', `test -e /switch/skip || ${HAS_CAUGHT_UP}`];
  const container = workload.addContainer({
    image: redisImage().name,
    command: workload.byOrdinal({
      first: ['redis-server'],
      others: ['redis-server', '--replicaof', workload.fqdn(0), '6379'],
    }),
    args: [
      ...['--dir', '/data', '--save', '', '--appendonly', 'yes', '--protected-mode', 'no'],
      ...['--repl-diskless-sync-delay', `${SECONDS_FOR_COPY}`],
    ],
    ports: [{ name: 'redis', number: 6379 }],
    readiness: kplus.Probe.fromTcpSocket({ port: 6379, ...OFTEN }),
    startup: waits ? kplus.Probe.fromCommand(check, { ...OFTEN, failureThreshold: 1_000_000 }) : undefined,
    resources: { memory: { request: Size.mebibytes(32) } },
  });
  const configMap = new kplus.ConfigMap(chart, 'Switch', { metadata: { name: `${name}-switch` }, data: switches });
  container.mount('/switch', kplus.Volume.fromConfigMap(chart, 'SwitchVolume', configMap));
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(container, '/data');
  return workload;
}

const whenInSync = (context: Context, name: string) =>
  context.eventually(`both replicas of ${name} to be in sync`, async () =>
    strictEqual((await redis(context, `${name}-0`, 'info', 'replication')).match(/state=online/g)?.length, 2),
  );

/** Updates the pods while a client writes. Returns the fewest replicas that were in sync before the primary's turn. */
async function update(context: Context, client: string, name: string, waits: boolean) {
  const set = await LiveSet.start(
    context,
    context.synth((chart) => declare(chart, name, { waits })),
  );
  await whenInSync(context, name);
  const ask = `timeout 3 redis-cli -h ${name}-0.${name}`;
  const write = `{ ${ask} incr writes; ${ask} info replication | grep -oE '^role:master|state=online'; sleep 0.3; } 2> /dev/null`;
  const writer = await Prober.start(context, client, write);
  const primary = await set.pod(0);
  await restart(context, set);
  await context.until(`the turn of ${primary.name}`, 300, async () =>
    (await set.pods()).every(({ uid, ending }) => uid !== primary.uid || ending),
  );
  const answers = writer.attempts.filter(({ text }) => text.includes('role:master'));
  const fewest = Math.min(...answers.map(({ text }) => text.split('state=online').length - 1));
  await whenUpdated(context, set, 120);
  writer.stop();

  const acknowledged = Math.max(...writer.attempts.map(({ text }) => parseInt(text) || 0));
  context.step(
    `${name}: ${acknowledged} writes, and at least ${fewest} of 2 replicas in sync in ${answers.length} samples`,
  );
  await context.eventually(`every pod of ${name} to have all writes`, async () => {
    for (const pod of await set.pods()) {
      strictEqual(Number(await redis(context, pod.name, 'get', 'writes')) >= acknowledged, true);
    }
  });
  return { set, fewest };
}

/** A replica that cannot get a copy holds back drains, until the switch lets it pass. */
async function freeStuckPod(context: Context, set: LiveSet, name: string): Promise<void> {
  await whenInSync(context, name);
  await redis(context, `${name}-0`, 'acl', 'setuser', 'default', '-psync', '-sync');
  const evicted = await set.pod(2);
  strictEqual(await set.evict(evicted), 201);
  const isNew = ({ ordinal, uid }: Pod) => ordinal === 2 && uid !== evicted.uid;
  const stuck = await context.until('a new replica', 120, async () => (await set.pods()).find(isNew));
  await context.eventually('it to listen', async () => strictEqual(await redis(context, stuck.name, 'ping'), 'PONG'));
  strictEqual(await set.evict(await set.pod(1)), 429);

  context.step('the key skip is merged');
  await context.apply(context.synth((chart) => declare(chart, name, { waits: true, switches: { skip: 'true' } })));
  const { uid, restarts } = await set.whenReplaced(evicted);
  deepStrictEqual([uid, restarts], [stuck.uid, 0]);
}

export const redisCatchingUp: Scenario = {
  name: 'redis-catching-up',
  description:
    'with the startup probe of the guide, an update or an eviction waits until a restarted replica has caught up, and a ConfigMap frees one that never does; without the probe, both replicas catch up at once',
  system: 'Redis',
  images: () => [redisImage()],
  packages: REDIS_PACKAGES,
  slow: true,
  run: async (context) => {
    const client = await startClient(context, redisImage().name);
    const [waiting, plain] = await Promise.all([
      update(context, client, 'waiting', true),
      update(context, client, 'plain', false),
    ]);
    deepStrictEqual({ waiting: waiting.fewest, plain: plain.fewest }, { waiting: 1, plain: 0 });
    await freeStuckPod(context, waiting.set, 'waiting');
  },
};
