import { match, strictEqual } from 'assert';
import { Chart, Size } from 'cdk8s';
import type { Case } from './case';
import { IMAGES, SINGLE } from './images';
import { LocalImage, Member } from './member';
import { MariaDb, MySql, Postgres, Redis, RedisEngine } from '../../../src';
import { render } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';
import type { RunningProcess } from '../../harness/process/processes';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

interface Server {
  readonly name: string;
  readonly image: LocalImage;
  readonly declare: (chart: Chart) => unknown;
  /** A shell command for a client that stays connected as the administrator. */
  readonly idleClient: string;
  /** A shell command that fails if the server has no free connection. */
  readonly shortClient: string;
  /** A shell command after which the server answers, but is not ready. */
  readonly spoil?: string;
}

/** More than any of the servers below accepts. */
const IDLE_CLIENTS = 14;
/** Redis' client reports a refused connection in several ways, depending on the timing. */
const PROBES = 20;

function mysqlClients(client: string) {
  return {
    idleClient: `${client} -uroot -e 'SELECT SLEEP(600)'`,
    shortClient: `${client} -uroot -e 'SELECT 1'`,
    spoil: `${client} -uroot -e 'SET GLOBAL read_only = ON'`,
  };
}

const REDIS_CLIENTS = {
  idleClient: '$ENGINE-cli -e -s /run/redis/redis.sock subscribe nothing',
  shortClient: '$ENGINE-cli -e -h db-primary.prod.svc.cluster.local ping',
};
const REDIS = { ...SINGLE, version: '8.8.0', settings: { maxclients: '8' } };
const FOLLOW_NOBODY = '$ENGINE-cli -e -s /run/redis/redis.sock replicaof 127.0.0.1 1';

const SERVERS: readonly Server[] = [
  {
    name: 'Postgres',
    image: IMAGES.postgres,
    declare: (chart) =>
      new Postgres(chart, 'db', { ...SINGLE, version: '17.10-trixie', settings: { max_connections: '8' } }),
    idleClient: "psql -c 'SELECT pg_sleep(600)'",
    shortClient: "psql -c 'SELECT 1'",
  },
  ...['max-connections', 'max-user-connections'].map((limit) => ({
    name: `MySQL with ${limit}`,
    image: IMAGES.mysql,
    declare: (chart: Chart) => new MySql(chart, 'db', { ...SINGLE, version: '8.4.10', settings: { [limit]: '10' } }),
    ...mysqlClients('mysql'),
  })),
  {
    name: 'MariaDB',
    image: IMAGES.mariadb,
    declare: (chart) => new MariaDb(chart, 'db', { ...SINGLE, version: '11.8', settings: { 'max-connections': '10' } }),
    ...mysqlClients('mariadb'),
  },
  {
    name: 'Redis',
    image: IMAGES.redis,
    declare: (chart) => new Redis(chart, 'db', REDIS),
    ...REDIS_CLIENTS,
    spoil: FOLLOW_NOBODY,
  },
  {
    name: 'Valkey',
    image: IMAGES.valkey,
    declare: (chart) => new Redis(chart, 'db', { ...REDIS, engine: RedisEngine.VALKEY, version: '9.1.0' }),
    ...REDIS_CLIENTS,
    spoil: FOLLOW_NOBODY,
  },
  {
    name: 'Redis as a cache',
    image: IMAGES.redis,
    declare: (chart) => {
      const { version, settings, credentials } = REDIS;
      return Redis.cache(chart, 'db', { version, settings, credentials, memory: Size.mebibytes(128) });
    },
    ...REDIS_CLIENTS,
  },
];

/** Takes every connection, and takes it again when a script has given one back. Stop the result to free them. */
async function exhaust(pod: Member, { idleClient, shortClient }: Server): Promise<RunningProcess> {
  const script = `for _ in $(seq ${IDLE_CLIENTS}); do while :; do ${idleClient}; sleep 1; done & done; wait`;
  const clients = pod.spawn('clients', ['sh', '-c', script]);
  let refusals = 0;
  const isFull = async () => (refusals = (await pod.exec(['sh', '-c', shortClient])).ok ? 0 : refusals + 1) === 5;
  await waitFor('the connections to run out', 60, isFull, 500);
  return clients;
}

async function untilAnswering(pod: Member, { shortClient }: Server): Promise<void> {
  const answers = async () => succeeded(await pod.exec(['sh', '-c', shortClient])) !== undefined;
  await waitFor('the server to answer', 300, answers, 500);
}

async function restart(pod: Member, clients: RunningProcess): Promise<void> {
  await clients.stop();
  await pod.kill();
  pod.start();
}

async function assertNotReady(pod: Member): Promise<void> {
  const { ok, output } = await pod.probe();
  strictEqual(ok, false);
  match(output, /The server has no free connection/);
}

async function repeatsLastVerdict(run: Run, server: Server): Promise<void> {
  const pod = new Member(run, server.image, render(server.declare));
  pod.start();
  await pod.untilReady();
  let clients = await exhaust(pod, server);
  for (let count = 0; count < PROBES; count++) succeeded(await pod.probe());

  // The verdict from before a restart does not count.
  await restart(pod, clients);
  await untilAnswering(pod, server);
  clients = await exhaust(pod, server);
  await assertNotReady(pod);

  await restart(pod, clients);
  await pod.untilReady();
  if (server.spoil) {
    succeeded(await pod.exec(['sh', '-c', server.spoil]));
    strictEqual((await pod.probe()).ok, false);
    await exhaust(pod, server);
    await assertNotReady(pod);
  } else {
    await pod.kill();
    strictEqual((await pod.probe()).ok, false);
  }
}

export const CONNECTION_CASES: readonly Case[] = SERVERS.map((server) => ({
  title: `${server.name}: without a free connection, the probe repeats its last verdict since the server started`,
  image: server.image,
  test: (run) => repeatsLastVerdict(run, server),
}));
