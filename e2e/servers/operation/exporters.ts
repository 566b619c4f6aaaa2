import { doesNotMatch, match, ok, strictEqual } from 'assert';
import { once } from 'events';
import { copyFileSync, readFileSync } from 'fs';
import { createServer } from 'net';
import { Chart, Cron, Size } from 'cdk8s';
import type { Case } from './case';
import { addCertificate } from './certificates';
import { IMAGES, SINGLE } from './images';
import { type LocalImage, Member, addressOf } from './member';
import { sql, stop } from './postgres-members';
import { Credentials, MariaDb, Metrics, MySql, Postgres, PostgresProps, Redis, Tls } from '../../../src';
import { type GoProgram, goBinary } from '../../harness/build/go-binary';
import { MYSQLD_EXPORTER, POSTGRES_EXPORTER, REDIS_EXPORTER } from '../../harness/build/programs';
import { render } from '../../harness/pod/rendered';
import { succeeded } from '../../harness/process/execute';
import { freePort } from '../../harness/process/ports';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

const WITH_METRICS = { ...SINGLE, metrics: Metrics.annotations() };
const SOCKET_FOLDERS = ['/var/run/postgresql', '/var/run/mysqld', '/run/redis'];

/** The container `metrics` of a member. Like a real container, it sees only the sockets that it mounts. */
class Exporter {
  public static async start(pod: Member, program: GoProgram): Promise<Exporter> {
    const container = pod.container('metrics');
    const mounted = container.volumeMounts?.map(({ mountPath }) => mountPath) ?? [];
    const hiding = SOCKET_FOLDERS.filter((folder) => !mounted.includes(folder))
      .map((folder) => `mount -t tmpfs none ${folder}; `)
      .join('');
    const address = `127.0.0.1:${await freePort()}`;
    const command = ['unshare', '--map-root-user', '--mount', 'sh', '-ec', `${hiding}exec "$@"`, 'sh'];
    // Each member has its own address on the one loopback interface, and LocalPod does not change the path in a URL.
    const env = container.env?.map((entry) => ({
      ...entry,
      value: entry.value?.replace('127.0.0.1', addressOf(pod.ordinal)).replace('unix://', `unix://${pod.file('')}`),
    }));
    pod.startContainer({
      ...container,
      env,
      command: [...command, goBinary(program), `--web.listen-address=${address}`],
    });
    return new Exporter(address);
  }

  private constructor(private readonly address: string) {}

  /** The body of the answer. */
  public async get(path: string, target?: string): Promise<string> {
    const query = target === undefined ? '' : `?${new URLSearchParams({ target })}`;
    return (await fetch(`http://${this.address}${path}${query}`)).text();
  }

  public async untilUp(): Promise<void> {
    const isUp = async () => /^(pg|mysql|redis)_up 1$/m.test(await this.get('/metrics'));
    await waitFor('the exporter to reach its server', 90, isUp, 500);
  }
}

function withExporter(image: LocalImage, program: GoProgram): LocalImage {
  const install = () => {
    goBinary(program);
    return image.install();
  };
  return { ...image, install };
}

function postgresMembers(run: Run, props: Partial<PostgresProps> = {}): Member[] {
  const all = { ...WITH_METRICS, version: '17.10-trixie', ...props };
  const objects = render((chart) => new Postgres(chart, 'db', all));
  return Array.from({ length: all.replicas }, (_, ordinal) => new Member(run, IMAGES.postgres, objects, ordinal));
}

/** Starts new pods, and waits until each exporter reaches its server. */
async function startPods(pods: readonly Member[], program = POSTGRES_EXPORTER): Promise<Exporter[]> {
  const exporters = [];
  for (const pod of pods) {
    await pod.runInitContainer('metrics-password');
    pod.startServer();
    exporters.push(await Exporter.start(pod, program));
  }
  for (const pod of pods) await pod.untilReady();
  for (const exporter of exporters) await exporter.untilUp();
  return exporters;
}

const CERTIFIED = ['db-primary', 'db-0.db', 'db-1.db'].map((name) => `${name}.prod.svc.cluster.local`);

/** Returns what a server of the test receives while `act` runs. That server asks for a password as Postgres does. */
async function receivedByMock(act: (address: string) => Promise<unknown>): Promise<string> {
  const passwordRequest = Buffer.from([0x52, 0, 0, 0, 8, 0, 0, 0, 3]);
  let received = '';
  const mock = createServer((socket) => {
    socket.on('error', () => undefined).on('data', (bytes) => (received += bytes.toString('latin1')));
    socket.once('data', () => socket.end(passwordRequest));
  });
  const port = await freePort();
  await once(mock.listen(port, '127.0.0.1'), 'listening');
  await act(`127.0.0.1:${port}`).finally(() => mock.close());
  return received;
}

async function givesNoSession(run: Run, hasTls: boolean): Promise<void> {
  const pods = postgresMembers(run, { replicas: 2, tls: hasTls ? Tls.fromSecretName('db-tls') : undefined });
  if (hasTls) addCertificate(run, pods, CERTIFIED);
  const exporters = await startPods(pods);
  for (const [ordinal, exporter] of exporters.entries()) {
    const socket = { host: pods[ordinal].file('var/run/postgresql'), sslmode: 'disable' };
    const network = { host: addressOf(ordinal), sslmode: hasTls ? 'require' : 'disable' };
    // The exporter garbles a target in the form "host=… user=…", which then fails whatever access it has.
    const probe = (login: Record<string, string>) =>
      exporter.get('/probe', `postgresql:///postgres?${new URLSearchParams(login)}`);
    for (const target of [socket, network]) {
      for (const user of ['postgres', 'postgres_exporter']) match(await probe({ ...target, user }), /^pg_up 0$/m);
    }
    const withPassword = { ...network, user: 'postgres_exporter', password: metricsPassword(pods[ordinal]) };
    match(await probe(withPassword), /^pg_up 1$/m);
  }
}

async function keepsItsPassword(run: Run): Promise<void> {
  const [pod] = postgresMembers(run);
  const [exporter] = await startPods([pod]);
  const received = await receivedByMock((address) =>
    exporter.get('/probe', `postgresql://postgres_exporter@${address}/postgres?sslmode=disable`),
  );
  match(received, /postgres_exporter/);
  ok(!received.includes(metricsPassword(pod)), 'the exporter has sent its password');
}

function metricsPassword(pod: Member): string {
  return readFileSync(pod.file('run/metrics/password'), 'utf8').trim();
}

async function followsChangedPassword(run: Run): Promise<void> {
  const [pod] = postgresMembers(run);
  const [exporter] = await startPods([pod]);
  const oldPassword = metricsPassword(pod);
  succeeded(await pod.exec(['/scripts/change-password.sh', 'postgres'], {}, 'new password'));
  await exporter.untilUp();

  // The kubelet reads the Secret again when it restarts only the server's container.
  pod.variables.POSTGRES_PASSWORD = 'new password';
  await stop(pod);
  pod.startServer();
  await pod.untilReady();
  await exporter.untilUp();

  await stop(pod);
  await startPods([pod]);
  const login = ['psql', '--no-password', `--host=${addressOf(0)}`, '--username=postgres_exporter', 'postgres'];
  const { output } = await pod.exec(login, { variables: { PGPASSWORD: oldPassword } });
  match(output, /password authentication failed/);
}

async function worksAfterRestore(run: Run): Promise<void> {
  const [pod] = postgresMembers(run, {
    backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) },
  });
  await startPods([pod]);
  await sql(pod, "CREATE TABLE words AS SELECT 'ours' AS word");
  succeeded(await pod.runBackup());
  await stop(pod);

  pod.loseDisk('/var/lib/postgresql/data');
  copyFileSync(pod.file('notes/backup'), pod.file('var/lib/postgresql/data/restore.sql.gz'));
  pod.variables.POSTGRES_PASSWORD = 'the password of another server';
  await startPods([pod]);
  strictEqual(await sql(pod, 'TABLE words'), 'ours');
}

async function staysItsOwnUser(run: Run, image: LocalImage, declare: (chart: Chart) => unknown): Promise<void> {
  const pod = new Member(run, image, render(declare));
  const [exporter] = await startPods([pod], MYSQLD_EXPORTER);
  const socket = pod.file('var/run/mysqld/mysqld.sock');
  // This is the account of /metrics, and it gives the same metrics.
  match(await exporter.get('/probe', `unix://${socket}`), /^mysql_up 1$/m);
  for (const target of [`root@unix(${socket})`, `unix://root@${socket}`, `root@${addressOf(0)}:3306`]) {
    doesNotMatch(await exporter.get('/probe', target), /^mysql_up 1$/m);
  }
  doesNotMatch(JSON.stringify(pod.container('metrics')), /secretKeyRef/);
}

async function connectsNowhereElse(run: Run): Promise<void> {
  const objects = render((chart) => new Redis(chart, 'db', { ...WITH_METRICS, version: '8.8.0' }));
  const [exporter] = await startPods([new Member(run, IMAGES.redis, objects)], REDIS_EXPORTER);
  for (const path of ['/scrape', '/discover-cluster-nodes', '/metrics']) {
    strictEqual(await receivedByMock((address) => exporter.get(path, `redis://${address}`)), '');
  }
}

const POSTGRES_CASES: Readonly<Record<string, Case['test']>> = {
  'of a primary and its standby give nobody a session': (run) => givesNoSession(run, false),
  'give nobody a session with TLS either': (run) => givesNoSession(run, true),
  'do not send their password to another server': keepsItsPassword,
  'work without credentials': async (run) => {
    await startPods(postgresMembers(run, { replicas: 2, credentials: Credentials.none('a test') }));
  },
  "work throughout a change of the administrator's password, which also changes theirs": followsChangedPassword,
  'work after a restore from a server with another password': worksAfterRestore,
};

export const EXPORTER_CASES: readonly Case[] = [
  ...Object.entries(POSTGRES_CASES).map(([behaviour, test]) => ({
    title: `Postgres: the exporters ${behaviour}`,
    image: withExporter(IMAGES.postgres, POSTGRES_EXPORTER),
    test,
  })),
  {
    title: 'MySQL: the exporters have no password, and log in only as their own user',
    image: withExporter(IMAGES.mysql, MYSQLD_EXPORTER),
    test: (run) =>
      staysItsOwnUser(run, IMAGES.mysql, (chart) => new MySql(chart, 'db', { ...WITH_METRICS, version: '8.4.10' })),
  },
  {
    title: 'MariaDB: the exporters have no password, and log in only as their own user',
    image: withExporter(IMAGES.mariadb, MYSQLD_EXPORTER),
    test: (run) =>
      staysItsOwnUser(run, IMAGES.mariadb, (chart) => new MariaDb(chart, 'db', { ...WITH_METRICS, version: '11.8' })),
  },
  {
    title: 'Redis: the exporters connect to no server that a caller names',
    image: withExporter(IMAGES.redis, REDIS_EXPORTER),
    test: connectsNowhereElse,
  },
];
