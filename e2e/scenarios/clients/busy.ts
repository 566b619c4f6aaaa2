import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ClientFixture, client, secret } from './fixture';
import { Corrections, MariaDb, Postgres, SqlServerProps, StatefulServer } from '../../../src';
import { Context } from '../context';
import { loadBetween, processorTime } from '../idle/processor-time';
import { VERSION as MARIADB_VERSION, mariaDbImage } from '../mariadb/images';
import { EXAMPLE_PROGRAMS } from '../mysql/mariadb';
import { podOf } from '../pod';
import { MAJOR_VERSIONS, POSTGRES_PACKAGES, serverImage } from '../postgres/images';
import { Scenario } from '../scenario';
import { createSecret } from '../secrets';

const CLIENTS = 90;
const CPU_LIMIT = kplus.Cpu.millis(500);
/** The test ends this script, which keeps the first start on its temporary server, as a long restore does. */
const HOLD_START = 'until [ -e /tmp/go-on ]; do sleep 1; done';
const INIT_SCRIPTS = { '1.sql': "CREATE TABLE words AS SELECT 'kept' AS word;", '2.sh': HOLD_START };

interface BusyServer extends Pick<Scenario, 'system' | 'packages'> {
  readonly image: () => ReturnType<typeof serverImage>;
  readonly declare: (chart: Chart, props: Omit<SqlServerProps, 'version'>) => StatefulServer;
  /** A shell command that runs the statement that is appended to it, over a new connection. */
  readonly query: string;
  /** A statement that needs only CPU, and ends after 20 minutes at the latest. */
  readonly work: string;
  readonly refusal: RegExp;
}

const SERVERS: readonly BusyServer[] = [
  {
    system: 'Postgres',
    image: () => serverImage(MAJOR_VERSIONS[17]),
    packages: POSTGRES_PACKAGES,
    declare: (chart, props) => new Postgres(chart, 'db', { ...props, version: MAJOR_VERSIONS[17] }),
    query: '/usr/lib/postgresql/17/bin/psql -XAtc',
    work: "DO 'BEGIN WHILE clock_timestamp() < now() + make_interval(mins => 20) LOOP END LOOP; END'",
    refusal: /Connection refused/,
  },
  {
    system: 'MariaDB',
    image: mariaDbImage,
    packages: EXAMPLE_PROGRAMS,
    declare: (chart, props) => new MariaDb(chart, 'db', { ...props, version: MARIADB_VERSION }),
    query: 'MYSQL_PWD=$PGPASSWORD mariadb --skip-ssl -h"$PGHOST" -uapp -BN app -e',
    work: "SET max_statement_time = 1200; SELECT BENCHMARK(1e12, MD5('x'))",
    refusal: /ERROR 2002 .* Can't connect to server/,
  },
];

async function run(context: Context, server: BusyServer): Promise<void> {
  const fixture = new ClientFixture(context);
  for (const name of ['db', 'app']) await createSecret(context, `${name}-password`, { password: `${name}-secret` });
  const apply = (publishNotReadyAddresses: boolean) =>
    fixture.apply((chart) => {
      const db = server.declare(chart, {
        ...secret('db'),
        corrections: Corrections.V2,
        replicas: 1,
        storage: Size.gibibytes(1),
        resources: { cpu: { request: CPU_LIMIT, limit: CPU_LIMIT } },
        database: { name: 'app', ...secret('app') },
        initScripts: INIT_SCRIPTS,
        publishNotReadyAddresses,
      });
      const variables = { host: 'PGHOST', user: 'PGUSER', password: 'PGPASSWORD', database: 'PGDATABASE' };
      db.connect(client(chart, 'app', server.image().name), { variables });
      return db;
    });
  const read = `${server.query} 'SELECT word FROM words'`;
  const member = () => context.client.get(context.path('pods/db-0'));
  const isReady = async () => podOf(await member()).ready;

  context.step('while the server is being filled, clients are refused');
  await apply(true);
  await fixture.until('the init script', async () => (await fixture.kubectl('logs', 'db-0')).includes('2.sh'));
  match(await fixture.inClient('app', read), server.refusal);
  await context.exec('db-0', ['touch', '/tmp/go-on']);
  await fixture.until('the server to be ready', isReady);
  await fixture.whenPrints('app', read, 'kept');
  const started = await fixture.member();

  context.step(`${CLIENTS} busy clients make the probe fail`);
  const containers = [(await member()).status.containerStatuses[0].containerID.split('//')[1]];
  await fixture.inClient(
    'app',
    `for n in $(seq ${CLIENTS}); do ${server.query} "${server.work}" >/dev/null 2>&1 & done`,
  );
  const before = processorTime(containers);
  await fixture.until('the server to be not ready', async () => !(await isReady()));
  const load = loadBetween(before, processorTime(containers));
  const percent = Math.round(load.server + load.helpers);
  context.step(`not ready after ${Math.round(performance.now() / 1000 - before.at)} s, at ${percent} % of a core`);

  context.step('with the option, a new connection reads the data');
  const asked = performance.now();
  strictEqual(await fixture.inClient('app', read), 'kept');
  context.step(`the answer took ${Math.round((performance.now() - asked) / 1000)} s`);
  ok(!(await isReady()), 'the server has become ready again');

  context.step('without the option, new connections are refused');
  await apply(false);
  await fixture.until('a refusal', async () => server.refusal.test(await fixture.inClient('app', read)));
  deepStrictEqual(await fixture.member(), started);
}

export const BUSY_SERVERS: readonly Scenario[] = SERVERS.map((server) => ({
  name: `busy-${server.system!.toLowerCase()}`,
  description: `with a CPU limit of 500m and ${CLIENTS} busy clients, a single ${server.system} is not ready, and new connections reach it only with \`publishNotReadyAddresses\``,
  system: server.system,
  images: () => [server.image()],
  packages: server.packages,
  ours: true,
  slow: true,
  run: (context) => run(context, server),
}));
