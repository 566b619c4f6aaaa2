import { deepStrictEqual, match, ok, strictEqual } from 'assert';
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ClientFixture, client, secret } from './fixture';
import { MariaDb } from '../../../../src';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { VERSION, mariaDbImage } from '../../servers/mariadb/images';
import { EXAMPLE_PROGRAMS } from '../../servers/mysql/mariadb';
import { podOf } from '../../support/pod';
import { createSecret } from '../../support/secrets';
import { loadBetween, processorTime } from '../idle/processor-time';

const CLIENTS = 90;
const CPU_LIMIT = kplus.Cpu.millis(500);
/** The test ends this script, which keeps the first start on its temporary server, as a long restore does. */
const HOLD_START = 'until [ -e /tmp/go-on ]; do sleep 1; done';
const INIT_SCRIPTS = { '1.sql': "CREATE TABLE words AS SELECT 'kept' AS word;", '2.sh': HOLD_START };

/** Runs the statement that is appended to it, over a new connection. */
const QUERY = 'mariadb --skip-ssl -h"$DB_HOST" -uapp -BN app -e';
const READ = `${QUERY} 'SELECT word FROM words'`;
/** Needs only CPU, and ends after 20 minutes at the latest. */
const WORK = `${QUERY} "SET max_statement_time = 1200; SELECT BENCHMARK(1e12, MD5('x'))"`;
const REFUSAL = /ERROR 2002 .* Can't connect to server/;

function declare(chart: Chart, publishNotReadyAddresses: boolean): MariaDb {
  const db = new MariaDb(chart, 'db', {
    ...secret('db'),
    version: VERSION,
    storage: Size.gibibytes(1),
    resources: { cpu: { request: CPU_LIMIT, limit: CPU_LIMIT } },
    database: { name: 'app', ...secret('app') },
    initScripts: INIT_SCRIPTS,
    publishNotReadyAddresses,
  });
  db.connect(client(chart, 'app', mariaDbImage().name), { variables: { host: 'DB_HOST', password: 'MYSQL_PWD' } });
  return db;
}

async function run(context: Context): Promise<void> {
  const fixture = new ClientFixture(context);
  for (const name of ['db', 'app']) await createSecret(context, `${name}-password`, { password: `${name}-secret` });
  const member = () => context.client.get(context.path('pods/db-0'));
  const isReady = async () => podOf(await member()).ready;

  context.step('while the server is being filled, clients are refused');
  await fixture.apply((chart) => declare(chart, true));
  await fixture.until('the init script', async () => (await fixture.kubectl('logs', 'db-0')).includes('2.sh'));
  match(await fixture.inClient('app', READ), REFUSAL);
  await context.exec('db-0', ['touch', '/tmp/go-on']);
  await fixture.until('the server to be ready', isReady);
  await fixture.whenPrints('app', READ, 'kept');
  const started = await fixture.member();

  context.step(`${CLIENTS} busy clients make the probe fail`);
  const containers = [(await member()).status.containerStatuses[0].containerID.split('//')[1]];
  await fixture.inClient('app', `for n in $(seq ${CLIENTS}); do ${WORK} >/dev/null 2>&1 & done`);
  const timeNow = () => context.onHost(() => processorTime(containers));
  const before = timeNow();
  await fixture.until('the server to be not ready', async () => !(await isReady()));
  const load = loadBetween(before, timeNow());
  const percent = Math.round(load.server + load.helpers);
  context.step(`not ready after ${Math.round(performance.now() / 1000 - before.at)} s, at ${percent} % of a core`);

  context.step('with the option, a new connection reads the data');
  const asked = performance.now();
  strictEqual(await fixture.inClient('app', READ), 'kept');
  context.step(`the answer took ${Math.round((performance.now() - asked) / 1000)} s`);
  ok(!(await isReady()), 'the server has become ready again');

  context.step('without the option, new connections are refused');
  await fixture.apply((chart) => declare(chart, false));
  await fixture.until('a refusal', async () => REFUSAL.test(await fixture.inClient('app', READ)));
  deepStrictEqual(await fixture.member(), started);
}

export const busyMariaDb: Scenario = {
  name: 'busy-mariadb',
  description: `with a CPU limit of 500m and ${CLIENTS} busy clients, a single MariaDB is not ready, and new connections reach it only with \`publishNotReadyAddresses\``,
  system: 'MariaDB',
  images: () => [mariaDbImage()],
  packages: EXAMPLE_PROGRAMS,
  ours: true,
  slow: true,
  // With other scenarios beside it, the server would get less CPU than its limit.
  alone: 'cluster',
  run,
};
