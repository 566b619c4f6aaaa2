import { readFileSync } from 'fs';
import { join } from 'path';
import { Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { renderedServer, warningsOf } from './every-class';
import { variablesOf } from './support';
import {
  Credentials,
  ManifestChecker,
  ManifestDiff,
  MariaDb,
  MariaDbProps,
  Metrics,
  RestoreSource,
  Tls,
} from '../../src';
import { sampledTest } from '../sample';

const mariadb = (props: Partial<MariaDbProps> = {}) => renderedServer('MariaDb', props);
const DATABASE = { name: 'shop', credentials: Credentials.fromSecretName('shop-password') };
const EVERYTHING = {
  database: DATABASE,
  initScripts: { '01.sql': 'CREATE TABLE orders (id INT PRIMARY KEY);' },
  tls: Tls.fromIssuer('ca'),
  metrics: Metrics.podMonitor(),
  backup: { schedule: Cron.daily(), storage: Size.gibibytes(20), verify: Cron.weekly() },
  restoreFrom: RestoreSource.fromServer({ host: 'old', credentials: Credentials.fromSecretName('old') }),
};

sampledTest.each<[string, Partial<MariaDbProps>]>([
  ['the defaults', {}],
  ['every option', EVERYTHING],
  ['version 11.4', { version: '11.4' }],
  ['arbitraryUser', { arbitraryUser: true }],
])('neither the synth nor check reports a finding for MariaDB with %s', (_, props) => {
  const { server, yaml } = mariadb(props);
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test.each([{}, EVERYTHING])(
  'the MariaDB pod template matches its snapshot with default props and with a database, TLS, metrics, backups and a restore, since a change would restart the server (case %#)',
  (props) => {
    expect(mariadb(props).object('StatefulSet').spec.template).toMatchSnapshot();
  },
);

test('a MariaDB server has one pod', () => {
  expect(mariadb().object('StatefulSet').spec.replicas).toBe(1);
});

test.each([0, 3])('MariaDB refuses %i replicas, and the error links to an example with replication', (replicas) => {
  expect(() => mariadb({ replicas })).toThrow(
    new RegExp(
      `does not replicate, but replicas is ${replicas}[^]*the example that \\S+/mariadb.md#replicas describes`,
    ),
  );
});

test.each<[Partial<MariaDbProps>, string]>([
  [{ version: '10.11.19' }, 'this class cannot run MariaDB 10.11.19: it supports 11.4.x, 11.8.x'],
  [{ version: '11.6' }, 'this class cannot run MariaDB 11.6'],
  [
    { database: { ...DATABASE, user: 'root' } },
    'the name root is reserved by the server; choose another name; a new user gets all privileges on the database, even on a copied one',
  ],
  [{ database: { ...DATABASE, user: 'x'.repeat(81) } }, 'use up to 80'],
])(
  'MariaDB fails the synth with a reason for an unsupported version, or for a user name that is reserved or too long (case %#)',
  (props, message) => {
    expect(() => mariadb(props)).toThrow(message);
  },
);

test('a version that is newer than the tested ones gets a warning, not an error', () => {
  expect(warningsOf('MariaDb', { version: '12.3.2' })).toEqual([
    expect.stringContaining('has not been tested with 12.3'),
  ]);
});

test.each<[Partial<MariaDbProps>, string]>([
  [{ version: '11.8.8-ubi9' }, 'version: the image with the tag 11.8.8-ubi9 has its socket in /run/mariadb'],
  [{ version: '11.8', image: 'mariadb:11.8-ubi' }, 'image: the image with the tag 11.8-ubi has its socket'],
])(
  'MariaDB with the Red Hat UBI image in %j gets a warning about the path of its socket only if metrics are enabled',
  (props, message) => {
    expect(warningsOf('MariaDb', { ...props, metrics: Metrics.podMonitor() })).toEqual([
      expect.stringContaining(message),
    ]);
    expect(warningsOf('MariaDb', props)).toEqual([]);
  },
);

test.each(['datadir', 'aria_log_dir_path', 'skip-networking', 'init_file', 'skip_ssl', 'read_only', 'wsrep_on'])(
  'MariaDB refuses the setting %s',
  (name) => {
    expect(() => mariadb({ settings: { [name]: 'ON' } })).toThrow(`${name} cannot be set here`);
  },
);

test.each(['log_bin', 'server_id', 'performance_schema', 'sync_binlog'])(
  'the setting %s is passed to the server as a flag',
  (name) => {
    expect(mariadb({ settings: { [name]: '7' } }).pod.containers[0].args).toContain(`--${name.replace(/_/g, '-')}=7`);
  },
);

test('a client of an added database gets its login in both a mysql:// URL and a JDBC URL', () => {
  const { object } = renderedServer('MariaDb', { tls: Tls.fromIssuer('ca') }, (server, chart) => {
    const client = new kplus.Deployment(chart, 'crm', { containers: [{ image: 'crm:1' }] });
    (server as MariaDb)
      .addDatabase('crm', { credentials: Credentials.fromSecretName('crm') })
      .connect(client, { variables: { password: 'PASS', url: 'URL', jdbcUrl: 'JDBC' } });
  });
  expect(variablesOf(object('Deployment').spec.template.spec.containers[0])).toEqual({
    PASS: 'crm/password',
    URL: 'mysql://crm:$(PASS)@db-primary:3306/crm',
    JDBC: 'jdbc:mariadb://db-primary:3306/crm?sslMode=verify-full&serverSslCert=/etc/db-ca/ca.crt',
  });
});

describe('diff', () => {
  const hazards = (from: Partial<MariaDbProps>, to: Partial<MariaDbProps>) =>
    new ManifestDiff()
      .compareYaml(mariadb(from).yaml, mariadb(to).yaml)
      .changes.filter(({ effect }) => effect === 'hazard')
      .map(({ message }) => message);

  test.each<[Partial<MariaDbProps>, Partial<MariaDbProps>]>([
    [{ version: '11.4.12' }, { version: '11.8.8' }],
    [{}, { credentials: Credentials.fromSecretName('other') }],
    [{}, { tls: Tls.fromIssuer('ca') }],
  ])(
    'reports no hazard when MariaDB is upgraded from 11.4 to 11.8, uses another password Secret or enables TLS (case %#)',
    (from, to) => {
      expect(hazards(from, to)).toEqual([]);
    },
  );

  sampledTest.each<[string, Partial<MariaDbProps>, Partial<MariaDbProps>]>([
    ['11.4', { version: '11.8.8' }, { version: '11.4.12' }],
    ['newer than the versions', { version: '11.8.8' }, { version: '12.3.2' }],
    ['a new, empty database', { database: DATABASE }, { database: { ...DATABASE, name: 'store' } }],
    ['innodb_page_size', {}, { settings: { innodb_page_size: '32k' } }],
  ])('a risky change of version, database or settings is a hazard whose message contains "%s"', (words, from, to) => {
    expect(hazards(from, to)).toEqual([expect.stringContaining(words)]);
  });

  test('replacing a MySql by a MariaDb of the same name is a hazard', () => {
    const { changes } = new ManifestDiff().compareYaml(renderedServer('MySql', { replicas: 1 }).yaml, mariadb().yaml);
    expect(changes.filter(({ effect }) => effect === 'hazard').map(({ message }) => message)).toContainEqual(
      expect.stringContaining('cannot open data written by MySQL'),
    );
  });
});

describe('the scripts', () => {
  const namesIn = (path: string) =>
    [...readFileSync(join(__dirname, '../../assets', path), 'utf8').matchAll(/^(\w+)(?:=|\(\))/gm)].map(
      ([, name]) => name,
    );

  test.each([
    ['grant-tables.sh', ['set_rights_sql', 'BORROWER']],
    ['source-server.sh', []],
  ])(
    "MariaDB's %s defines every function and variable of MySQL's script of that name, apart from its internal helpers",
    (file, helpers) => {
      const defined = namesIn(`mariadb/${file}`);
      expect(namesIn(`mysql/${file}`).filter((name) => !defined.includes(name))).toEqual(helpers);
    },
  );

  test.each(['MySql', 'MariaDb'] as const)(
    'the ConfigMap of %s contains every file that its scripts source',
    (name) => {
      const files: Record<string, string> = renderedServer(name, EVERYTHING).object('ConfigMap', 'db-scripts').data;
      const read = Object.values(files).flatMap((text) => [...text.matchAll(/^\. \/scripts\/(\S+)$/gm)]);
      expect(read.map(([, file]) => file).filter((file) => !(file in files))).toEqual([]);
    },
  );
});
