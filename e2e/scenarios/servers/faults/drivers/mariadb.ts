import { match, rejects, strictEqual } from 'assert';
import { Chart, JsonPatch } from 'cdk8s';
import { withOneMember } from './single';
import { MariaDb } from '../../../../../src';
import type { Library } from '../../../../package/release/released-sources';
import { wordsIn } from '../../../support/ledger';
import { transferImage } from '../../../topics/copying/fixture';
import { VERSION, mariaDbImage } from '../../mariadb/images';
import { mySqlExporterImage } from '../../mysql/mysql';
import { appendZeros, newestFile } from '../disks';
import { TestBedProps, everySecond } from '../driver';
import { crash } from '../faults';
import { Driver, Fault, TestBed } from '../test-bed';

/** The command with which the client pod connects. */
const CLI =
  'MYSQL_PWD=$MYSQL_PASSWORD timeout 10 mariadb -u "$MYSQL_USER" -N --ssl-verify-server-cert --ssl-ca=$MYSQL_CA_FILE';
const TABLES =
  'CREATE TABLE shop.numbers (n INT PRIMARY KEY); CREATE TABLE shop.large (n INT PRIMARY KEY, text CHAR(32))';
/** Small buffers make the server start faster, and starts take most of a run's time. */
const SMALL = { innodb_buffer_pool_size: '32M', innodb_log_file_size: '16M' };

const FILL_LARGE_TABLE = 'REPLACE INTO shop.large SELECT seq, MD5(seq) FROM shop.seq_1_to_250000';

async function ask(testBed: TestBed, statement: string): Promise<string> {
  return (await testBed.context.exec(testBed.podName(), ['mariadb', '-uroot', '-N'], 60, statement)).trim();
}

function declare(chart: Chart, name: string, props: TestBedProps, library: Library): MariaDb {
  const server = new library.MariaDb(chart, name, {
    version: VERSION,
    ...props,
    // The suite asks for more members to get a certificate that still fits after a fault has added some.
    replicas: 1,
    database: { name: 'shop', credentials: props.credentials },
    initScripts: { 'tables.sql': TABLES },
    settings: { ...SMALL, ...props.settings },
  });
  // Make the root file system read-only, as a cluster's policy might require.
  server.workload.statefulSet.addJsonPatch(
    JsonPatch.add('/spec/template/spec/containers/0/securityContext/readOnlyRootFilesystem', true),
  );
  return server;
}

async function refusesStrangers(testBed: TestBed): Promise<void> {
  const answer = (line: string) => testBed.inClient(`${line} 2>&1 || true`);
  for (const user of ['root', 'shop', 'cdk8s_metrics', 'mariadb.sys']) {
    match(await answer(`mariadb -h $MYSQL_HOST -u ${user} --ssl-ca=$MYSQL_CA_FILE -e 'DO 0'`), /Access denied/);
  }
  match(await answer(`${CLI} -h $MYSQL_HOST -e 'SELECT * FROM mysql.global_priv'`), /command denied/);
  const withoutTls = 'MYSQL_PWD=$MYSQL_PASSWORD mariadb -h $MYSQL_HOST -u shop --skip-ssl -e "DO 0"';
  match(await answer(withoutTls), /insecure transport/);
}

const scaleByHand: Fault = {
  name: 'second-pod',
  title: 'the StatefulSet is scaled to 2 in the cluster, and the second pod refuses to start',
  run: async (testBed) => {
    const scale = (replicas: number) =>
      testBed.context.kubectl.run([
        'scale',
        `--namespace=${testBed.context.namespace}`,
        'statefulset/mariadb',
        `--replicas=${replicas}`,
      ]);
    const second = testBed.podName(testBed.ordinals[0] + 1);
    await scale(2);
    await testBed.until('the second pod to refuse', async () =>
      (await testBed.log(second)).includes(`${second} would be a second server`),
    );
    await scale(1);
  },
};

const passwordRules: Fault = {
  name: 'password-rules',
  title: 'the primary restarts with a plugin that validates passwords, whose rules the passwords do not meet',
  run: async (testBed) => {
    await ask(testBed, "INSTALL SONAME 'simple_password_check'");
    await crash(testBed, 'password-rules', [await testBed.leader()]);
    await testBed.verify();
    await rejects(ask(testBed, "CREATE USER weak IDENTIFIED BY 'short'"), /ERROR 1819/);
    await ask(testBed, "UNINSTALL SONAME 'simple_password_check'");
  },
};

const timeLimit: Fault = {
  name: 'time-limit',
  title: 'a backup reads a table for longer than statements may run',
  run: async (testBed) => {
    await ask(testBed, `${FILL_LARGE_TABLE}; SET GLOBAL max_statement_time = 0.02`);
    await rejects(ask(testBed, 'SELECT MAX(SHA2(text, 512)) FROM shop.large'), /ERROR 1969/);
    await testBed.runPage('backup');
    await ask(testBed, 'SET max_statement_time = 0; SET GLOBAL max_statement_time = 0; TRUNCATE shop.large');
  },
};

const pluginSettings: Fault = {
  name: 'plugin-settings',
  title: 'the first start has a plugin in `plugin-load-add`, and settings of that plugin',
  fresh: true,
  run: async (testBed) => {
    const settings = { 'plugin-load-add': 'simple_password_check', 'simple_password_check_minimal_length': '80' };
    await testBed.create({ settings });
    await testBed.verify();
    strictEqual(await ask(testBed, 'SELECT @@simple_password_check_minimal_length'), '80');
  },
};

export const MARIADB_DRIVER: Driver = withOneMember({
  id: 'mariadb',
  title: 'MariaDB',
  page: 'mariadb.md',
  name: 'mariadb',
  images: () => [mariaDbImage(), mySqlExporterImage(), transferImage()],
  hasBackups: true,
  restoresItself: true,
  runsAloneInCopy: true,
  administrator: 'root',
  logsIn: (testBed, user, password) =>
    testBed.inClient(`MYSQL_USER=${user} MYSQL_PASSWORD=${password}; ${CLI} -h "$MYSQL_HOST" -e 'DO 0' ${user}`),
  writer: everySecond(`${CLI} -h "$MYSQL_HOST" -P "$MYSQL_PORT" -e "INSERT INTO shop.numbers VALUES ($n)"`),
  tls: { ports: [3306], protocol: 'mysql' },
  metrics: [/^mysql_up 1$/m, /^mysql_exporter_collector_success\{collector="collect.slave_status"\} 1$/m],
  halfWay: /^Setting up an empty volume/m,
  refusedSettings: { max_conections: '100' },
  skip: {
    scale: 'the class runs only one member (see `second-pod`)',
  },
  faults: [scaleByHand, passwordRules, timeLimit, pluginSettings],
  declare,
  writeMuch: ({ context }) => context.exec('mariadb-0', ['timeout', '15', 'mariadb', '-uroot'], 60, FILL_LARGE_TABLE),
  // InnoDB's log has a fixed size, so the zeros go into the log of Aria, which stores the accounts and grows.
  tearLog: (folder) => appendZeros(newestFile(folder, /^data\/aria_log\.\d+$/)),
  read: async (testBed) => wordsIn(await ask(testBed, 'SELECT n FROM shop.numbers')),
  version: async (testBed) => (await ask(testBed, 'SELECT @@version')).split('-')[0],
  refusesStrangers,
  discardLog: () => Promise.reject(new Error('a single MariaDB keeps no log for replicas')),
});
