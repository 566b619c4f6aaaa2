import { match, strictEqual } from 'assert';
import * as kplus from 'cdk8s-plus-28';
import { SMALL_SERVER, CopyFixture, credentials, transferImage } from './fixture';
import { AS_APPLICATION, OLD_VERSION, READ_SHOP, SHOP, psql, startOldPostgres } from './old-postgres';
import { Credentials, Postgres, PostgresProps, RestoreSource, SourceServerOptions } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { MAJOR_VERSIONS, POSTGRES_PACKAGES, serverImage } from '../../servers/postgres/images';
import { createSecret } from '../../support/secrets';

const VERSION = MAJOR_VERSIONS[17];
const SUPERUSERS = "SELECT string_agg(rolname, ',') FROM pg_roles WHERE rolsuper";
/** The next transaction id, which grows with every transaction that writes. */
const NEXT_TRANSACTION = 'SELECT pg_snapshot_xmax(pg_current_snapshot())';
const MIGRATION = [
  "INSERT INTO orders (note) VALUES ('new')",
  'ALTER TABLE stock.items ADD weight int',
  "ALTER TYPE stock.state ADD VALUE 'sent'",
  'CREATE TABLE invoices ()',
];
const COMMON = {
  system: 'Postgres',
  images: () => [serverImage(OLD_VERSION), serverImage(VERSION), transferImage()],
  packages: POSTGRES_PACKAGES,
  slow: true,
};

function mergeServer(fixture: CopyFixture, what: string, props: Partial<PostgresProps>): Promise<Postgres> {
  const database = { name: 'shop', user: 'app', credentials };
  return fixture.merge(
    what,
    (chart) => new Postgres(chart, 'db', { ...SMALL_SERVER, version: VERSION, database, ...props }),
  );
}

/** Asserts that the application has its data, can change rows and schema, and is no superuser. */
async function expectShop(fixture: CopyFixture): Promise<void> {
  await fixture.whenReady('db');
  strictEqual(await psql(fixture, 'db-0', [READ_SHOP, SUPERUSERS, ...MIGRATION], AS_APPLICATION), `${SHOP}\npostgres`);
}

function fromOld(options: Partial<SourceServerOptions> = {}): RestoreSource {
  return RestoreSource.fromServer({ host: 'old', user: 'app', credentials, ...options });
}

export const copyPostgres: Scenario = {
  ...COMMON,
  name: 'copy-postgres',
  description:
    'Postgres 17 copies a hand-written Postgres 15 once its clients are gone, begins again after an interruption or a write, leaves the source unchanged, and copies to a second disk only when told to',
  run: async (context) => {
    const fixture = await CopyFixture.open(context);
    await startOldPostgres(fixture);
    await waitForClients(fixture);
    await interruptAndWrite(fixture);
    await expectShop(fixture);
    strictEqual(await psql(fixture, 'db-0', 'SELECT count(*) FROM late', AS_APPLICATION), '2');
    strictEqual(
      await psql(
        fixture,
        'db-0',
        'SELECT current_user',
        'PGHOST=127.0.0.1 PGUSER=clerk PGPASSWORD=clerk PGDATABASE=shop',
      ),
      'clerk',
    );
    await loseTheDisk(fixture);
  },
};

async function waitForClients(fixture: CopyFixture): Promise<void> {
  // One client could write. The other only reads, and stays for the whole scenario.
  const idle = 'psql -c "SELECT pg_sleep(3600)" > /dev/null 2>&1 &';
  await fixture.shell('old-0', `PGAPPNAME=shop ${idle} PGUSER=clerk PGPASSWORD=clerk ${idle}`);
  await mergeServer(fixture, 'the new server', { restoreFrom: fromOld() });
  await fixture.whenWaiting(
    'db-0',
    'fetch-backup',
    /could write.*\nuser app in the database shop, from \S+, application shop\n/,
  );

  await mergeServer(fixture, 'restoreFrom is removed too early', {});
  await fixture.whenWaiting('db-0', 'postgres', /its restore has not finished/);
  await fixture.until(
    'the receipt to be pruned',
    async () => (await fixture.get('persistentvolumeclaims')).items.length === 1,
  );
}

/** A prepared transaction has no session that would block the copy, but its lock pauses the dump halfway. */
async function interruptAndWrite(fixture: CopyFixture): Promise<void> {
  await psql(fixture, 'old-0', [
    'CREATE TABLE late AS SELECT 1 AS n',
    "BEGIN; LOCK orders; PREPARE TRANSACTION 'lock'",
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'shop'",
  ]);
  await mergeServer(fixture, 'restoreFrom is back', { restoreFrom: fromOld() });
  const blocked = "FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
  const whenDumping = (count: string) =>
    fixture.until(
      'the dump to wait for the lock',
      async () => (await psql(fixture, 'old-0', `SELECT count(*) ${blocked}`)) === count,
    );
  await whenDumping('1');
  await fixture.deletePod(await fixture.restorePod());
  // The session of the first dump only notices that its client has gone once it gets the lock, so there are two
  // sessions now.
  await whenDumping('2');
  await psql(fixture, 'old-0', ['INSERT INTO late VALUES (2)', "ROLLBACK PREPARED 'lock'"]);
  const before = await psql(fixture, 'old-0', NEXT_TRANSACTION);
  await fixture.whenReady('db');
  match(await fixture.log(await fixture.restorePod(), 'copy'), /Copying old[^]*a moment ago[^]*Copying old/);
  strictEqual(await psql(fixture, 'old-0', NEXT_TRANSACTION), before, 'the copy has written to the source');
}

/** The second copy logs in as a read-only user, and proceeds although a client that could write is connected. */
async function loseTheDisk(fixture: CopyFixture): Promise<void> {
  await fixture.deletePod(await fixture.restorePod());
  await fixture.loseDisks('db-0');
  await fixture.whenWaiting('db-0', 'fetch-backup', /already had data[^]*set restoreAttempt: 2/);

  await psql(fixture, 'old-0', [
    'REVOKE pg_read_all_data FROM copier',
    'GRANT USAGE ON SCHEMA stock TO copier',
    'GRANT SELECT ON ALL TABLES IN SCHEMA public, stock TO copier',
    'GRANT SELECT ON ALL SEQUENCES IN SCHEMA public, stock TO copier',
  ]);
  await fixture.shell('old-0', 'psql -c "SELECT pg_sleep(3600)" > /dev/null 2>&1 &');
  await createSecret(fixture.context, 'copier', { password: 'copier' });
  const login = { user: 'copier', credentials: Credentials.fromSecretName('copier') };
  const restoreFrom = fromOld({ ...login, databases: ['shop'], allowWriters: true });
  await mergeServer(fixture, 'a second attempt', { restoreFrom, restoreAttempt: 2 });
  await expectShop(fixture);
  match(await fixture.log('db-0', 'postgres'), /no password that this server accepts.*clerk/);

  await mergeServer(fixture, 'restoreFrom is removed', {});
  await fixture.whenReady('db');
  strictEqual(await psql(fixture, 'db-0', 'SELECT count(*) FROM orders', AS_APPLICATION), '501');
}

/** Converts line endings to CRLF, as `kubectl exec -t` does. */
const THROUGH_TERMINAL = "sed 's/$/\\r/'";
/** Commands that write a dump to their standard output, and the user of `database` that then gets it. */
const DUMPS = [
  // The options of Bitnami's backup job.
  ['pg_dumpall --clean --if-exists --load-via-partition-root --quote-all-identifiers', 'app'],
  ['pg_dump --clean | gzip', 'other'],
  ['pg_dump --format=custom', 'app'],
  ['pg_dump --no-owner --no-privileges', 'app'],
  // The dump mentions the user, who must still get the tables.
  ["{ pg_dump --no-owner --no-privileges; echo 'GRANT ALL ON SCHEMA public TO app;'; }", 'app'],
  [`pg_dumpall | ${THROUGH_TERMINAL}`, 'app'],
];

function dumpOfOld(command: string): RestoreSource {
  const { fromValue } = kplus.EnvValue;
  return RestoreSource.fromContainer({
    image: `postgres:${OLD_VERSION}`,
    command: ['sh', '-c', `${command} > "$BACKUP_FILE"`],
    envVariables: {
      PGHOST: fromValue('old'),
      PGUSER: fromValue('app'),
      PGDATABASE: fromValue('shop'),
      PGPASSWORD: credentials.password!,
    },
  });
}

export const postgresDumps: Scenario = {
  ...COMMON,
  name: 'postgres-dumps',
  description:
    'Postgres rejects a truncated dump, loads those of pg_dumpall and pg_dump in their usual forms, and gives the data to an application that is not a superuser',
  run: async (context) => {
    const fixture = await CopyFixture.open(context);
    await startOldPostgres(fixture);
    await mergeServer(fixture, 'a dump that is cut off', {
      restoreFrom: dumpOfOld(`pg_dump | head -n 400 | ${THROUGH_TERMINAL}`),
    });
    await fixture.whenWaiting('db-0', 'postgres', /The dump is cut off/);
    for (const [index, [command, user]] of DUMPS.entries()) {
      if (index > 0) {
        await fixture.loseDisks('db-0');
        await fixture.whenWaiting('db-0', 'fetch-backup', new RegExp(`set restoreAttempt: ${index + 1}`));
      }
      const database = { name: 'shop', user, credentials };
      await mergeServer(fixture, command, { database, restoreFrom: dumpOfOld(command), restoreAttempt: index + 1 });
      await expectShop(fixture);
    }
  },
};
