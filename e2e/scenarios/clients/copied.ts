import { match, strictEqual } from 'assert';
import { Chart } from 'cdk8s';
import { SERVER_PROPS, Site, URL_PASSWORD, client, secret } from './site';
import { Postgres, RestoreSource } from '../../../src';
import { BUSYBOX } from '../../../src/servers/private/containers';
import { busybox } from '../../images/library';
import { Context } from '../context';
import { LEAP_DAY } from '../leap-day';
import { LiveSet } from '../live-set';
import { POSTGRES_PACKAGES, serverImage } from '../postgres/images';
import { Scenario } from '../scenario';
import { AWKWARD_PASSWORD, createSecret } from '../secrets';

const VERSION = '17.10';
const OLD_SERVER = `CREATE ROLE shop LOGIN SUPERUSER PASSWORD 'old';
CREATE DATABASE shop;
\\connect shop
CREATE TABLE orders (id serial PRIMARY KEY);
INSERT INTO orders DEFAULT VALUES;
`;
const MIGRATION = `ALTER TABLE orders ADD note text; INSERT INTO orders DEFAULT VALUES;
  SELECT max(id), current_setting('is_superuser') FROM orders`;

function declareOld(chart: Chart): Postgres {
  const props = { ...SERVER_PROPS, tls: undefined, version: VERSION, initScripts: { 'shop.sql': OLD_SERVER } };
  return new Postgres(chart, 'old', props);
}

function declareNew(chart: Chart): Postgres {
  const restoreFrom = RestoreSource.fromServer({ host: 'old-primary', ...secret('db') });
  const db = new Postgres(chart, 'db', {
    ...SERVER_PROPS,
    version: VERSION,
    restoreFrom,
    databaseJobs: { schedule: LEAP_DAY },
  });
  db.addDatabase('shop', secret('shop')).connect(client(chart, 'shop', `postgres:${VERSION}`), { url: 'DATABASE_URL' });
  return db;
}

async function run(context: Context): Promise<void> {
  const site = new Site(context);
  await createSecret(context, 'db-password', { password: AWKWARD_PASSWORD });
  await createSecret(context, 'shop-password', { password: URL_PASSWORD });
  await LiveSet.start(
    context,
    context.synth((chart) => declareOld(chart).workload),
  );

  context.step('a client of the old server holds up the copy, and the Job waits');
  await context.exec('old-0', ['sh', '-c', "psql -d shop -c 'SELECT pg_sleep(1800)' > /dev/null 2>&1 &"]);
  await site.apply(declareNew);
  await site.until('the copy to wait', async () =>
    (await site.kubectl('logs', 'deployment/db-restore', '--all-containers')).includes(
      'other clients that could write',
    ),
  );
  match(await site.until('the Job to log', async () => (await site.jobLog()) || false), /^Waiting until [^\n]*\n$/);

  context.step('the client leaves, and the user takes over the copied tables of the administrator');
  const endClient = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
  await context.exec('old-0', ['psql', '-c', endClient]);
  await site.whenJobComplete();
  strictEqual(await site.inClient('shop', `psql -XAtqw "$DATABASE_URL" -c "${MIGRATION}"`), '2|off');
}

export const clientsCopied: Scenario = {
  name: 'clients-copied',
  system: 'Postgres',
  law: 'the Job of addDatabase() waits for a copy from another server, and gives the copied tables of the administrator to a user who is no longer a superuser',
  images: () => [serverImage(VERSION), { ...busybox(), name: BUSYBOX }],
  packages: POSTGRES_PACKAGES,
  slow: true,
  run,
};
