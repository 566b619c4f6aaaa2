import { ok, strictEqual } from 'assert';
import { Chart, Size } from 'cdk8s';
import { VERSIONS, exporterImage, serverImage } from './images';
import { parseInfo } from './redis';
import { Credentials, Metrics, Redis, RedisCacheProps, RedisEngine, Tls } from '../../../../src';
import { PrivateFolder } from '../../../harness/process/private-folder';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { LiveSet } from '../../support/live-set';
import { whenScraped } from '../../support/metrics';
import { nodeNames } from '../../support/nodes';
import { AWKWARD_PASSWORD, changeSecret, createSecret } from '../../support/secrets';
import { Authority } from '../faults/authority';
import { everySecond } from '../faults/driver';
import { handshake } from '../faults/renewal';
import { Writer } from '../faults/writer';

const MIB = 2 ** 20;
const LIMIT_IN_MIB = 256;
const SECONDS = 240;
/**
 * Values of each size use different pages of the allocator, and each round alone writes more than the cache can hold.
 * Once few keys are left in a large hash table, Redis 8 refuses some of the writes, as its page says. The share varies
 * by chance. With Redis' own `maxmemory-samples`, it refuses 40% or more of the third round and 60% or more of the last.
 */
const ROUNDS = [
  { bytes: 100, count: 1_000_000, mayRefuse: 0 },
  { bytes: 1000, count: 200_000, mayRefuse: 0 },
  { bytes: 10_000, count: 20_000, mayRefuse: 0.1 },
  { bytes: 500_000, count: 600, mayRefuse: 0.4 },
];

/** The redis-cli command for the client pod, in which the variables of each cache have their own prefix. */
const cli = (prefix: string) =>
  `REDISCLI_AUTH="$${prefix}PASSWORD" redis-cli -e \${${prefix}CA_FILE:+--tls --cacert $${prefix}CA_FILE} -h $${prefix}HOST -p $${prefix}PORT`;
const CLI = cli('REDIS_');

export const redisCache: Scenario = {
  name: 'redis-cache',
  description:
    'a cache evicts keys and stays within its memory limit under a load that kills one without maxmemory, is empty after a crash, and works with TLS and metrics',
  system: 'Redis',
  images: () => [serverImage('redis'), serverImage('valkey'), exporterImage()],
  ours: true,
  slow: true,
  run: async (context) => {
    const folder = new PrivateFolder();
    context.atEnd(async () => folder.remove());
    const authority = context.onHost(() => new Authority(folder));
    const [node] = await nodeNames(context);
    const writer = new Writer(context, serverImage('redis').name, everySecond(`${CLI} set last $n`), node);
    const { declared, objects } = context.synth((chart) => declare(chart, writer));
    await createSecret(context, 'password', { password: AWKWARD_PASSWORD });
    await createSecret(context, 'tls', authority.issue(declared.secure.tlsNames()));
    await context.apply({ objects });
    const [cache, control, secure] = await Promise.all(
      [declared.cache, declared.control, declared.secure].map(({ workload }) =>
        LiveSet.start(context, { declared: workload, objects: [] }),
      ),
    );
    await writer.whenWriting(SECONDS);
    const client = (line: string) => context.exec(writer.pod, ['sh', '-c', line], SECONDS);

    strictEqual(await client(`${cli('SECURE_')} set key value`), 'OK\n');
    await whenScraped(context, 'secure-0', 9121, /^redis_up 1$/m);
    const renewed = authority.issue(declared.secure.tlsNames());
    await changeSecret(context, 'tls', renewed);

    ok((await client('redis-cli -h $REDIS_HOST ping')).startsWith('NOAUTH'), 'the cache asks for no password');
    await overfill(context, cache, client);
    await overfillControl(context, control, client);
    await crash(context, cache, client);
    await context.until(
      'the renewed certificate to be served',
      SECONDS,
      async () => (await handshake(await secure.pod(0), 6379)).includes(renewed['tls.crt']),
      2000,
    );
    strictEqual(await client(`${cli('SECURE_')} get key`), 'value\n');
  },
};

type Client = (line: string) => Promise<string>;

function declare(chart: Chart, writer: Writer) {
  const client = writer.declare(chart);
  const cache = (name: string, prefix: string, props: Partial<RedisCacheProps> = {}) => {
    const server = Redis.cache(chart, name, {
      version: VERSIONS.redis,
      memory: Size.mebibytes(LIMIT_IN_MIB),
      credentials: Credentials.fromSecretName('password'),
      ...props,
    });
    server.connect(client, { prefix });
    return server;
  };
  return {
    cache: cache('cache', 'REDIS_'),
    control: cache('control', 'CONTROL_', { settings: { maxmemory: '0' } }),
    secure: cache('secure', 'SECURE_', {
      engine: RedisEngine.VALKEY,
      version: VERSIONS.valkey,
      memory: Size.mebibytes(64),
      tls: Tls.fromSecretName('tls'),
      metrics: Metrics.annotations(),
    }),
  };
}

/** A line of shell that stores values of one size, and prints how many the server has refused. */
function fill(prefix: string, { bytes, count }: (typeof ROUNDS)[number]): string {
  const program = `BEGIN {
    for (value = "x"; length(value) < ${bytes}; ) value = value value
    value = substr(value, 1, ${bytes})
    for (n = 0; n < ${count}; n++) printf "*3\\r\\n$3\\r\\nSET\\r\\n$14\\r\\n%06d:%07d\\r\\n$${bytes}\\r\\n%s\\r\\n", ${bytes}, n, value
  }`;
  return `awk '${program}' | ${cli(prefix)} --pipe 2> /dev/null || true`;
}

async function overfill(context: Context, cache: LiveSet, client: Client): Promise<void> {
  const inCache = (...command: string[]) => context.exec('cache-0', command);
  strictEqual(Number(await inCache('cat', '/sys/fs/cgroup/memory/memory.limit_in_bytes')), LIMIT_IN_MIB * MIB);
  for (const round of ROUNDS) {
    const [, refused, replies] = /errors: (\d+), replies: (\d+)/.exec(await client(fill('REDIS_', round))) ?? [];
    context.step(`values of ${round.bytes} bytes: ${refused} of ${replies} refused`);
    strictEqual(Number(replies), round.count);
    ok(Number(refused) <= round.mayRefuse * round.count, 'the cache has refused too many writes');
  }
  await context.eventually('a large value to be stored', () => client(`${CLI} setrange large 500000 x`));
  // Request a single response of 500 MB.
  await client(`${CLI} mget $(yes large | head -n 1000) > /dev/null 2>&1 || true`);

  const stats = parseInfo(await client(`${CLI} info stats`));
  const peak = Number(/^VmHWM:\s*(\d+) kB/m.exec(await inCache('cat', '/proc/1/status'))![1]) / 1024;
  context.step(`${stats.evicted_keys} keys evicted; the server has used at most ${Math.ceil(peak)} MiB`);
  strictEqual((await cache.pod(0)).restarts, 0);
  ok(Number(stats.evicted_keys) > 1_000_000, 'the cache was not full');
  strictEqual(stats.client_output_buffer_limit_disconnections, '1');
  ok(peak < LIMIT_IN_MIB, `the server has used ${peak} MiB`);
}

/** Shows that the limit is enforced, and that the load exceeds it. */
async function overfillControl(context: Context, control: LiveSet, client: Client): Promise<void> {
  await client(fill('CONTROL_', ROUNDS.at(-1)!));
  await context.until(
    'the cache without maxmemory to be killed',
    SECONDS,
    async () => (await control.pod(0)).restarts > 0,
  );
  const { status } = await context.client.get(context.path('pods/control-0'));
  strictEqual(status.containerStatuses[0].lastState.terminated.reason, 'OOMKilled');
}

async function crash(context: Context, cache: LiveSet, client: Client): Promise<void> {
  await client(`${CLI} flushall && ${CLI} set old value && ${CLI} save && ${CLI} shutdown nosave`);
  await context.until('the cache to restart', SECONDS, async () => (await cache.pod(0)).restarts > 0);
  await context.eventually('the cache to be empty', async () => strictEqual(await client(`${CLI} exists old`), '0\n'));
}
