import { Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { rendered, variablesOf } from './support';
import {
  Credentials,
  Disruption,
  ManifestChecker,
  ManifestDiff,
  Metrics,
  Postgres,
  PostgresProps,
  RestoreSource,
  Tls,
} from '../../src';
import { sampledTest } from '../sample';

const REQUIRED = { version: '17.10', storage: Size.gibibytes(5), credentials: Credentials.fromSecretName('admin') };
const SHOP = { name: 'shop', credentials: Credentials.fromSecretName('app') };
const EVERYTHING = {
  database: SHOP,
  initScripts: { 'schema.sql': 'CREATE TABLE t ();' },
  tls: Tls.fromIssuer('ca'),
  metrics: Metrics.podMonitor(),
  backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(20) },
  restoreFrom: RestoreSource.fromClaim('orders-backup'),
};

const postgres = (props: Partial<PostgresProps> = {}) =>
  rendered((chart) => new Postgres(chart, 'orders', { ...REQUIRED, ...props }));

function hazards(before: Partial<PostgresProps>, after: Partial<PostgresProps>): string[] {
  const { changes } = new ManifestDiff().compareYaml(postgres(before).yaml, postgres(after).yaml);
  return changes.filter(({ effect }) => effect === 'hazard').map(({ message }) => message);
}

function clientVariables(props: Partial<PostgresProps>): Record<string, string> {
  const { object } = rendered((chart) => {
    const db = new Postgres(chart, 'orders', { ...REQUIRED, ...props });
    db.connect(new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }));
    return db;
  });
  return variablesOf(object('Deployment').spec.template.spec.containers[0]);
}

sampledTest.each<[string, Partial<PostgresProps>]>([
  ['the defaults', {}],
  ['every option', EVERYTHING],
  ['Postgres 18 from ordinal 5', { ...EVERYTHING, version: '18.6-trixie', workload: { ordinalsStart: 5 } }],
  ['Alpine', { version: '17-alpine' }],
  ['Alpine with its own user', { version: '17.10-alpine', workload: { runAs: 70 } }],
  [
    'one member without a password',
    { replicas: 1, disruption: Disruption.allowOutage('a test'), credentials: Credentials.none('a test') },
  ],
  ['arbitraryUser', { arbitraryUser: true }],
])('neither the synth nor check reports a finding for Postgres with %s', (_, props) => {
  const { server, yaml } = postgres({ version: '17.10-trixie', ...props });
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test.each([{}, { ...EVERYTHING, version: '18.6' }])(
  'the Postgres pod template matches its snapshot with default props and with version 18, a database, TLS, metrics, backups and a restore, since a change would restart every pod (case %#)',
  (props) => {
    expect(postgres(props).object('StatefulSet').spec.template).toMatchSnapshot();
  },
);

test.each([
  ['15.18', '/var/lib/postgresql/data'],
  ['16.14', '/var/lib/postgresql/data'],
  ['17.10', '/var/lib/postgresql/data'],
  ['18.6', '/var/lib/postgresql'],
])('the PVC of Postgres %s is mounted at the path that its image declares as a volume', (version, path) => {
  const [container] = postgres({ version }).pod.containers;
  expect(container.volumeMounts).toContainEqual({ name: 'data', mountPath: path });
  expect(variablesOf(container).PGDATA).toBe(`${path}/pgdata`);
});

test('settings replace the default flags, and "$" in a value is escaped so that the kubelet does not expand it', () => {
  expect(
    postgres({ settings: { hot_standby_feedback: 'off', search_path: '"$(user)", public' } }).pod.containers[0].args,
  ).toEqual(['--hot_standby_feedback=off', '--wal_receiver_timeout=30s', '--search_path="$$(user)", public']);
});

describe('a client that is connected to Postgres', () => {
  const ADDRESS = {
    PGHOST: 'orders-primary',
    PGREADHOST: 'orders-read',
    PGPORT: '5432',
  };

  test("gets the login of the database prop, and verifies the server's host name over TLS", () => {
    expect(clientVariables({ database: { ...SHOP, user: 'clerk' }, tls: Tls.fromIssuer('ca') })).toEqual({
      ...ADDRESS,
      PGDATABASE: 'shop',
      PGUSER: 'clerk',
      PGPASSWORD: 'app/password',
      PGSSLMODE: 'verify-full',
      PGSSLROOTCERT: '/etc/orders-ca/ca.crt',
    });
  });

  test("gets the administrator's login if the database prop is not set", () => {
    expect(clientVariables({})).toEqual({
      ...ADDRESS,
      PGDATABASE: 'postgres',
      PGUSER: 'postgres',
      PGPASSWORD: 'admin/password',
    });
  });
});

test('the metrics exporter gets no password', () => {
  expect(JSON.stringify(postgres(EVERYTHING).pod.containers[1])).not.toContain('secretKeyRef');
});

test('Postgres init scripts are rendered unchanged into a ConfigMap, and editing one restarts no pod', () => {
  const [first, second] = ['SELECT 1;', 'DO $$ BEGIN END $$;\n'].map((text) =>
    postgres({ initScripts: { 'a.sql': text } }),
  );
  expect(second.object('ConfigMap', 'orders-init').data).toEqual({ 'a.sql': 'DO $$ BEGIN END $$;\n' });
  expect(second.pod).toEqual(first.pod);
});

sampledTest.each<[Partial<PostgresProps>, string]>([
  [{ version: '14.18' }, 'cannot run Postgres 14.18'],
  [{ version: 'latest' }, 'not a Postgres version number'],
  [{ settings: { FSYNC: 'off' } }, 'can damage the whole database'],
  [{ settings: { 'data-directory': '/x' } }, 'use underscores instead of dashes'],
  [{ settings: { data_directory: '/x' } }, 'would not find its data'],
  [{ settings: { hba_file: '/x' } }, 'use credentials and tls'],
  [{ settings: { ssl: 'on' } }, 'use tls'],
  [{ settings: { port: '1' } }, 'would not reach the server'],
  [{ settings: { recovery_target_time: 'now' } }, 'this class configures replication'],
  [{ settings: { wal_level: 'minimal' } }, 'standbys cannot replicate'],
  [{ settings: { max_replication_slots: '1' } }, "write max_replication_slots: '6'"],
  [{ replicas: 1, settings: { synchronous_standby_names: 'ANY 1 (*)' } }, 'never complete a commit'],
  [{ replicas: 11 }, "write max_wal_senders: '22'"],
  [{ database: { ...SHOP, name: 'my shop' } }, '"my shop" is not a name'],
  [{ database: { ...SHOP, user: 'x'.repeat(64) } }, 'up to 63 letters'],
  [{ database: { ...SHOP, name: 'template1' } }, 'the name template1 is reserved'],
  [{ database: { ...SHOP, name: 'replication' } }, 'the name replication is reserved'],
  [{ database: { ...SHOP, credentials: Credentials.none('a test') } }, 'could not log in'],
  [{ database: SHOP, credentials: Credentials.none('a test') }, 'protects nothing'],
  [{ initScripts: { 'schema.txt': '' } }, 'would not be run'],
  [{ initScripts: { 'a.sql': Buffer.from('') as any } }, 'expected the content of the script as a string'],
  [{ initScripts: { 'a.sql': 'ä'.repeat(600_000) } }, 'total 1200000 bytes'],
])(
  'Postgres fails the synth with a reason for an unsupported version, an unsafe or reserved setting, too many replicas for its settings, or an invalid database or init script (case %#)',
  (props, reason) => {
    expect(() => postgres(props)).toThrow(reason);
  },
);

describe('diff', () => {
  sampledTest.each<[string, Partial<PostgresProps>, RegExp]>([
    ['a major version upgrade', { version: '18.6' }, /each major version has its own data format/],
    ['a switch to the Alpine image', { version: '17.10-alpine', workload: { runAs: 70 } }, /sort text differently/],
    ['enabling TLS', { tls: Tls.fromIssuer('ca') }, /TLS between members/],
    ['renaming the database', { database: { ...SHOP, name: 'store', user: 'shop' } }, /the database.*empty/],
    ['renaming the user', { database: { ...SHOP, user: 'clerk' } }, /the user.*no privileges/],
  ])('reports %s as a hazard', (_, props, message) => {
    expect(hazards({ database: SHOP }, { database: SHOP, ...props })).toContainEqual(expect.stringMatching(message));
  });

  test('reports that the update gets stuck if the password changes', () => {
    const [before, after] = ['first', 'second'].map(
      (password) =>
        rendered((chart) => {
          const secret = new kplus.Secret(chart, 'secret', { metadata: { name: password }, stringData: { password } });
          return new Postgres(chart, 'orders', { ...REQUIRED, credentials: Credentials.fromSecret(secret) });
        }).yaml,
    );
    expect(new ManifestDiff().compareYaml(before, after).changes.map(({ message }) => message)).toContainEqual(
      expect.stringContaining('the update gets stuck'),
    );
  });

  test('reports a change of the volume size as one that the API server rejects', () => {
    const { changes } = new ManifestDiff().compareYaml(postgres().yaml, postgres({ storage: Size.gibibytes(10) }).yaml);
    expect(changes.map(({ effect }) => effect)).toContain('rejected');
  });

  sampledTest.each<Partial<PostgresProps>>([
    { version: '17.11' },
    { replicas: 5 },
    { settings: { max_connections: '50' } },
    { database: SHOP },
  ])(
    'reports no hazard when Postgres moves to another patch release, is scaled up, changes max_connections or gets a new database (case %#)',
    (props) => {
      expect(hazards({}, props)).toEqual([]);
    },
  );
});

describe('the extra port on which a Postgres standby listens while it has no data', () => {
  const portsOf = (service: any) =>
    service.spec.ports.map(({ name, port, appProtocol }: any) => [name, port, appProtocol]);

  test('is declared in the headless Service, but not in the read Service', () => {
    const { object } = postgres({ workload: { ordinalsStart: 5 } });
    expect(portsOf(object('Service', 'orders'))).toEqual([
      ['postgres', 5432, 'tcp'],
      ['empty-6', 25438, 'tcp'],
      ['empty-7', 25439, 'tcp'],
    ]);
    expect(portsOf(object('Service', 'orders-read'))).toEqual([['postgres', 5432, 'tcp']]);
  });

  test('is listed only once in the headless Service if the user has added the same port number to the container', () => {
    const { object } = rendered((chart) => {
      const db = new Postgres(chart, 'orders', REQUIRED);
      db.container.addPort({ name: 'mine', number: 25433 });
      return db;
    });
    expect(portsOf(object('Service', 'orders')).map(([name]: string[]) => name)).toEqual([
      'postgres',
      'mine',
      'empty-2',
    ]);
  });
});

test('scaling Postgres up restarts no pod', () => {
  expect(postgres({ replicas: 5 }).pod).toEqual(postgres().pod);
});

test('Postgres with TLS, metrics, backups and a client renders a Certificate, a PodMonitor, a CronJob and a NetworkPolicy without any finding', () => {
  const { server, yaml, objects } = rendered((chart) => {
    const secret = kplus.Secret.fromSecretName(chart, 'secret', 'orders-password');
    const db = new Postgres(chart, 'orders', {
      version: '17.10-trixie',
      replicas: 3,
      storage: Size.gibibytes(50),
      credentials: Credentials.fromSecret(secret),
      tls: Tls.fromIssuer('internal-ca'),
      metrics: Metrics.podMonitor({
        scrapers: [kplus.Namespaces.select(chart, 'monitoring', { names: ['monitoring'] })],
      }),
      backup: { schedule: Cron.daily(), verify: Cron.weekly(), keep: 7, storage: Size.gibibytes(100) },
    });
    db.workload.addNetworkPolicy();
    db.connect(new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }));
    return db;
  });
  expect([server.workload.findings, new ManifestChecker().checkYaml(yaml)]).toEqual([[], []]);
  expect(objects.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['Certificate', 'PodMonitor', 'CronJob', 'NetworkPolicy']),
  );
});
