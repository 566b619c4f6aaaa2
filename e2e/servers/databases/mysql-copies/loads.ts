import { doesNotMatch, match, ok, strictEqual } from 'assert';
import { appendFileSync, copyFileSync, mkdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { Cron, Size } from 'cdk8s';
import { Flavor, MARIADB, MYSQL } from './flavor';
import { HOST, NewServer, OldServer, passwordOf } from './servers';
import { RestoreSource, SqlServerProps } from '../../../../src';
import { Run } from '../../../harness/process/run';
import { secret } from '../local-server';

type Props = Partial<SqlServerProps>;
type Test = (run: Run, flavor: Flavor) => Promise<void>;

const BACKUP = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) };

/** The sequence `z_shared.numbers` comes after its table in a dump. The procedure has lines that look like statements of a dump. */
const SEQUENCES = `
  CREATE DATABASE shop; CREATE DATABASE z_shared CHARACTER SET latin1;
  CREATE SEQUENCE shop.ids NOCACHE; CREATE SEQUENCE z_shared.numbers START WITH 500 NOCACHE;
  CREATE TABLE shop.orders (id INT PRIMARY KEY DEFAULT nextval(shop.ids));
  CREATE TABLE shop.invoices (id INT PRIMARY KEY DEFAULT nextval(z_shared.numbers));
  INSERT INTO shop.orders VALUES (), (); INSERT INTO shop.invoices VALUES ();
  DELIMITER //
  CREATE PROCEDURE shop.add_year() BEGIN
CREATE SEQUENCE \`of_year\`;
  END //`;

async function declared(run: Run, flavor: Flavor, props: Props = {}): Promise<NewServer> {
  return (await NewServer.create(run, flavor)).declare({ props: { backup: BACKUP, ...props } });
}

async function started(run: Run, flavor: Flavor, props: Props = {}): Promise<NewServer> {
  const server = await declared(run, flavor, props);
  await server.start();
  return server;
}

function fromServer({ port }: OldServer): Props {
  return { restoreFrom: RestoreSource.fromServer({ host: HOST, port, ...secret('root') }) };
}

async function expectSequences(server: NewServer): Promise<void> {
  await server.start();
  const found =
    await server.asRoot(`INSERT INTO shop.orders VALUES (); INSERT INTO shop.invoices VALUES (); CALL shop.add_year();
    SELECT GROUP_CONCAT(id ORDER BY id) FROM shop.orders; SELECT GROUP_CONCAT(id ORDER BY id) FROM shop.invoices;
    SELECT default_character_set_name FROM information_schema.schemata WHERE schema_name = 'z_shared';
    SELECT routine_definition LIKE '%REPLACE%' FROM information_schema.routines WHERE routine_name = 'add_year'`);
  strictEqual(found, '1,2,3\n500,501\nlatin1\n0');
  await server.stop();
}

const sequencesOfBackup: Test = async (run, flavor) => {
  const server = await started(run, flavor);
  await server.asRoot(SEQUENCES);
  const restored = await declared(run, flavor);
  await server.runContainer('backup.sh', { BACKUP_FILE: restored.restoreFile });
  await expectSequences(restored);
};

const sequencesUnderLocks: Test = async (run, flavor) => {
  const old = await OldServer.start(run, flavor);
  await old.asRoot(SEQUENCES);
  const copy = await declared(run, flavor, fromServer(old));
  await copy.askSource('dump', copy.restoreFile);
  await expectSequences(copy);

  // This is the format of the backups that version 0.5.0 wrote.
  const restored = await declared(run, flavor);
  await old.dump(restored.restoreFile, [
    '--all-databases',
    '--routines',
    '--events',
    '--hex-blob',
    '--single-transaction',
    '--dump-history',
  ]);
  appendFileSync(restored.restoreFile, '-- cdk8s-stateful backup\n');
  await expectSequences(restored);
};

const emptyPeriods: Test = async (run, flavor) => {
  const server = await started(run, flavor);
  await server.asRoot(`CREATE DATABASE shop; USE shop; SET time_zone = '+00:00', timestamp = 1700000000;
    CREATE TABLE prices (id INT PRIMARY KEY) WITH SYSTEM VERSIONING;
    INSERT INTO prices VALUES (1), (2); DELETE FROM prices WHERE id = 1;
    CREATE TABLE stamps AS SELECT 1 AS id, NOW(6) AS created, NOW(6) AS updated`);
  const restored = await declared(run, flavor);
  await server.runContainer('backup.sh', { BACKUP_FILE: restored.restoreFile });
  await restored.start();
  const found = await restored.asRoot(`SET time_zone = '+00:00'; SELECT created = updated FROM shop.stamps;
    SELECT id, row_start FROM shop.prices FOR SYSTEM_TIME ALL ORDER BY id`);
  strictEqual(found, '1\n1\t2023-11-14 22:13:19.999999\n2\t2023-11-14 22:13:20.000000');
  match(restored.log, /now begin one microsecond earlier/);
};

const floatColumns: Test = async (run, flavor) => {
  const old = await OldServer.start(run, flavor);
  await old.asRoot(`CREATE DATABASE maps; CREATE TABLE maps.places (rounded FLOAT, fixed FLOAT(10, 6), exact DOUBLE);
    INSERT INTO maps.places VALUES (52.520008, 52.520008, 52.520008); CREATE VIEW maps.seen AS SELECT rounded FROM maps.places`);
  const copy = await declared(run, flavor, fromServer(old));
  await copy.askSource('dump', copy.restoreFile);
  await copy.start();
  strictEqual(
    await copy.asRoot('SELECT rounded + 0e0, fixed, exact FROM maps.places'),
    '52.5200080871582\t52.520008\t52.520008',
  );
};

const federatedTables: Test = async (run, flavor) => {
  const settings: Props['settings'] = flavor === MYSQL ? { federated: 'ON' } : { 'plugin-load-add': 'ha_federatedx' };
  const live = await started(run, flavor, { settings });
  await live.asRoot(`CREATE DATABASE remote; CREATE TABLE remote.prices (price INT); INSERT INTO remote.prices VALUES (7);
    CREATE USER link IDENTIFIED BY 'secret'; GRANT ALL ON remote.* TO link; CREATE DATABASE shop;
    CREATE TABLE shop.prices (price INT) ENGINE = FEDERATED CONNECTION = 'mysql://link:secret@${HOST}:${live.port}/remote/prices';
    CREATE VIEW shop.offers AS SELECT price FROM shop.prices`);
  const [trial, besideLive, alone] = await Promise.all([1, 2, 3].map(() => declared(run, flavor, { settings })));
  await live.runContainer('backup.sh', { BACKUP_FILE: trial.restoreFile });
  for (const { restoreFile } of [besideLive, alone]) copyFileSync(trial.restoreFile, restoreFile);

  const connections = async () => Number((await live.asRoot("SHOW GLOBAL STATUS LIKE 'Connections'")).split('\t')[1]);
  const before = await connections();
  match(await trial.tryRestore(), /A server has started from[^]*Tables in the database shop: 2/);
  strictEqual(await connections(), before + 1, 'Only this test may have connected to the live server.');

  await besideLive.start();
  strictEqual(await besideLive.asRoot('SELECT * FROM shop.offers'), '7');
  await besideLive.stop();
  await live.stop();
  await alone.start();
  strictEqual(await alone.asRoot('SELECT * FROM remote.prices'), '7');
  ok(
    !(await alone.as('root', 'INSERT INTO shop.prices VALUES (8)')).ok,
    'The table has accepted a row that its server lacks.',
  );
  match(await alone.asRoot('SHOW CREATE TABLE shop.prices'), /CONNECTION='mysql:\/\/link/);
  if (flavor === MARIADB) match(alone.log, /the table shop.prices has the engine MRG_MyISAM instead of FEDERATED/);
  doesNotMatch(alone.log, /link:secret/);

  // The guide gives these steps for when the remote server is back.
  await live.start();
  const [, definition] = (await alone.asRoot('SHOW CREATE TABLE shop.prices')).replace(/\\n/g, ' ').split('\t');
  await alone.asRoot(`USE shop; DROP TABLE prices; ${definition.replace('MRG_MyISAM', 'FEDERATED')}`);
  strictEqual(await alone.asRoot('SELECT * FROM shop.offers'), '7');
};

const enginesOfPlugins: Test = async (run, flavor) => {
  const server = await started(run, flavor, { settings: { 'plugin-load-add': 'ha_blackhole' } });
  await server.asRoot(`INSTALL SONAME 'ha_archive'; CREATE DATABASE logs;
    CREATE TABLE logs.old (n INT) ENGINE = ARCHIVE; INSERT INTO logs.old VALUES (1); CREATE TABLE logs.\`it's \`\`void\` (n INT) ENGINE = BLACKHOLE`);
  const restored = await declared(run, flavor);
  await server.runContainer('backup.sh', { BACKUP_FILE: restored.restoreFile });
  await restored.start();
  const engine = "SELECT engine FROM information_schema.tables WHERE table_name = 'old'";
  strictEqual(await restored.asRoot(`${engine}; SELECT * FROM logs.old`), 'ARCHIVE\n1');
  match(restored.log, /the table logs.it's `void has the engine InnoDB instead of BLACKHOLE/);
  doesNotMatch(restored.log, /the table logs.old/);
};

const logOfRollback: Test = async (run, flavor) => {
  const server = await started(run, flavor);
  const folder = join(server.folder, 'var/lib/mysql/rollback');
  mkdirSync(folder);
  await server.runContainer('backup.sh', { BACKUP_FILE: join(folder, 'restore.sql') });
  await server.stop();
  const log = await server.exec('setup.sh', [], '', { LOAD_INTO: folder });
  match(log, /Creating a second data directory for the rollback/);
  doesNotMatch(log, /Setting up an empty/);
};

const passwordsInLogs: Test = async (run, flavor) => {
  const server = await NewServer.create(run, flavor);
  const [audit, general] = ['/var/run/mysqld/audit.log', '/var/run/mysqld/general.log'];
  const settings = {
    'plugin-load-add': 'server_audit',
    'server_audit_logging': 'ON',
    'server_audit_file_path': audit,
    'general_log': 'ON',
    'general_log_file': general,
  };
  const database = { name: 'shop', ...secret('shop') };
  server.declare({ props: { settings, database }, calls: (db) => db.addDatabase('crm', secret('crm')) });
  await server.start();
  await server.runContainer('databases.sh');
  const changed = "password of Zoë's \\ 100%\n";
  await server.exec('change-password.sh', ['shop'], changed);
  for (const [user, password] of [
    ['crm', passwordOf('crm')],
    ['shop', passwordOf('shop')],
    ['shop', changed],
  ]) {
    ok((await server.as(user, 'DO 0', password)).ok, `${user} cannot log in with "${password}".`);
  }
  for (const file of [audit, general]) {
    const log = readFileSync(join(server.folder, file), 'utf8');
    match(log, /UPDATE mysql.global_priv/);
    ok(!/password of |\$HOME/.test(log), `${file} shows a password.`);
  }
};

function caseOf(flavor: Flavor, title: string, test: Test): [string, () => Promise<void>] {
  const runTest = async () => {
    const run = new Run();
    try {
      await test(run, flavor);
    } finally {
      await run.stop();
    }
  };
  return [`${flavor.title}, ${title}`, runTest];
}

/** Dumps that are hard to load, and what the logs say about them. */
export const LOAD_CASES = [
  caseOf(MARIADB, 'a backup loads whose columns take their defaults from sequences', sequencesOfBackup),
  caseOf(
    MARIADB,
    'a copy and an earlier backup load although they lock tables that use sequences',
    sequencesUnderLocks,
  ),
  caseOf(
    MARIADB,
    'a restore keeps an engine that was installed, and names a table whose engine is missing',
    enginesOfPlugins,
  ),
  caseOf(MARIADB, 'a backup loads whose history has a row with an empty period', emptyPeriods),
  caseOf(MARIADB, 'no log of the server shows a password', passwordsInLogs),
  ...[MARIADB, MYSQL].flatMap((flavor) => [
    caseOf(flavor, 'a copy keeps the exact values of FLOAT columns', floatColumns),
    caseOf(
      flavor,
      'a trial reaches no federated server, and a real restore works with and without it',
      federatedTables,
    ),
    caseOf(flavor, 'a rollback does not say that the volume is empty', logOfRollback),
  ]),
];
