import { ApiObject, Chart, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { type ServerName, constructedServer } from './every-class';
import {
  Bucket,
  BucketCredentials,
  ConnectionDetails,
  Credentials,
  PlatformDefaults,
  Postgres,
  RestoreSource,
  type StatefulServer,
  Tls,
  WhenEmpty,
} from '../../src';

type Afterwards = (server: StatefulServer, chart: Chart) => unknown;
type Declaration = [name: ServerName, props: object, afterwards?: Afterwards];

const credentials = Credentials.fromSecretName('other');
const DIGEST = `sha256:${'a'.repeat(64)}`;
const SCHEDULES = { schedule: Cron.daily(), verify: Cron.weekly() };
const IDENTITY = BucketCredentials.fromServiceAccountName('backups');
const WITH_IDENTITY = {
  ...SCHEDULES,
  bucket: Bucket.s3({ name: 'backups', region: 'eu-west-1', credentials: IDENTITY }),
};
const TIMESCALE = { image: 'timescale/timescaledb:2.21.0-pg17', version: '17' };
const copyOf = (...databases: string[]) => RestoreSource.fromServer({ host: 'old', credentials, databases });
const client = (chart: Chart) => new kplus.Deployment(chart, 'app', { containers: [{ image: 'app:1' }] });

function declare(...[name, props, afterwards]: Declaration) {
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'prod' });
  const server = constructedServer(chart, name, props);
  afterwards?.(server, chart);
  return { chart, server };
}

function severitiesOf(id: string, ...declaration: Declaration): string[] {
  const { findings } = declare(...declaration).server.workload;
  return findings.filter(({ ruleId }) => ruleId === id).map(({ severity }) => severity);
}

function besideAddedDatabase(use: Afterwards): Declaration {
  const afterwards: Afterwards = (server, chart) => {
    (server as Postgres).addDatabase('shop', { credentials });
    use(server, chart);
  };
  return ['Postgres', {}, afterwards];
}

describe.each<[string, string, Declaration]>([
  ['an etcd with an open peer port', 'server-peer-port-open', ['Etcd', {}]],
  ['a Postgres tag that moves by itself', 'server-image-distribution', ['Postgres', { version: '17' }]],
  ['such a tag in image', 'server-image-distribution', ['Postgres', { version: '17', image: 'postgres:17' }]],
  ...['mirror.gcr.io/library/postgres', 'public.ecr.aws/docker/library/postgres:17'].map(
    (image): [string, string, Declaration] => [
      `such a tag in the mirror ${image}`,
      'server-image-distribution',
      ['Postgres', { version: '17', image }],
    ],
  ),
  [
    'a backup of TimescaleDB',
    'server-image-limited',
    ['Postgres', { ...TIMESCALE, backup: { ...SCHEDULES, storage: Size.gibibytes(1) } }],
  ],
  ...(['Postgres', 'MySql', 'MariaDb', 'Redis', 'Valkey'] as const).map((name): [string, string, Declaration] => [
    `a cloud identity without whenEmpty for ${name}`,
    'server-starts-empty',
    [name, { backup: WITH_IDENTITY }],
  ]),
  ...[undefined, true, false].map((shortHost): [string, string, Declaration] => [
    `a client of the server beside an added database, with shortHost: ${shortHost},`,
    'server-client-administrator',
    besideAddedDatabase((server, chart) => server.connect(client(chart), { shortHost })),
  ]),
  [
    'the connection details of the server beside an added database',
    'server-client-administrator',
    besideAddedDatabase((server) => ConnectionDetails.of(server)),
  ],
  [
    'a client of the server after a copy of other databases',
    'server-client-administrator',
    ['Postgres', { restoreFrom: copyOf('shop') }, (server, chart) => server.connect(client(chart))],
  ],
  [
    'a declared database that is not copied',
    'server-copy-database',
    ['Postgres', { restoreFrom: copyOf('shop'), database: { name: 'app', credentials } }],
  ],
])('%s', (_, id, declaration) => {
  test('fails the synth with an error that says how to accept it', () => {
    const { chart } = declare(...declaration);
    expect(() => Testing.synth(chart)).toThrow(`or accept it: workload: { acknowledge: { '${id}': '<why>' } }`);
  });

  test('passes the synth once it is acknowledged', () => {
    const [name, props, afterwards] = declaration;
    const { chart } = declare(name, { ...props, workload: { acknowledge: { [id]: 'a test' } } }, afterwards);
    expect(() => Testing.synth(chart)).not.toThrow();
  });
});

describe('the peer port of etcd', () => {
  const policy =
    (spec: object, namespace = 'prod'): Afterwards =>
    (_, chart) =>
      new ApiObject(chart, 'policy', {
        apiVersion: 'networking.k8s.io/v1',
        kind: 'NetworkPolicy',
        metadata: { namespace },
        spec: { podSelector: {}, ...spec },
      });
  const verdictOf = (props: object, afterwards?: Afterwards) =>
    severitiesOf('server-peer-port-open', 'Etcd', props, afterwards);

  test.each<[string, object, Afterwards | undefined]>([
    ['tls', { tls: Tls.fromIssuer('ca') }, undefined],
    ['no password to get around', { credentials: Credentials.none('a test') }, undefined],
    ['addNetworkPolicy()', {}, (server) => server.workload.addNetworkPolicy()],
    ['restrictNetwork()', {}, (server) => server.restrictNetwork()],
    ['isolate', { workload: { isolate: true } }, undefined],
    ['a policy for the namespace', {}, policy({ ingress: [{ from: [{ podSelector: {} }] }] })],
    ['a policy that opens only the client port', {}, policy({ ingress: [{ ports: [{ port: 2379 }] }] })],
  ])('is no error with %s', (_, props, afterwards) => {
    expect(verdictOf(props, afterwards)).toEqual([]);
  });

  test.each<[string, Afterwards]>([
    ['is only about egress', policy({ policyTypes: ['Egress'] })],
    ['is in another namespace', policy({}, 'staging')],
    ['selects other pods', policy({ podSelector: { matchLabels: { app: 'web' } } })],
    ['admits everyone', policy({ ingress: [{}] })],
    ['admits all namespaces', policy({ ingress: [{ from: [{ namespaceSelector: {} }], ports: [{ port: 'peer' }] }] })],
  ])('is an error with a policy that %s', (_, afterwards) => {
    expect(verdictOf({}, afterwards)).toEqual(['error']);
  });

  test('gets advice about the clients, about a running cluster, and about a policy outside the app', () => {
    expect(() => Testing.synth(declare('Etcd', {}).chart)).toThrow(
      /addNetworkPolicy\({ clients }\), whose clients must list every client.*cannot be turned on in place.*a policy outside this app/,
    );
  });

  const everyone = (chart: Chart) => [kplus.Namespaces.all(chart, 'all')];

  test('stays closed to the listed clients if the user follows that advice', () => {
    const { chart } = declare('Etcd', {}, ({ workload }, scope) =>
      workload.addNetworkPolicy({ clients: everyone(scope) }),
    );
    const { spec } = Testing.synth(chart).find(({ kind }) => kind === 'NetworkPolicy');
    expect(spec.ingress.slice(1)).toEqual([
      {
        from: [{ namespaceSelector: {}, podSelector: {} }],
        ports: [2379, 2381].map((port) => ({ port, protocol: 'TCP' })),
      },
    ]);
  });

  test.each<[string, Afterwards]>([
    ['db', ({ workload }, chart) => workload.addNetworkPolicy({ clients: everyone(chart), clientPorts: ['peer'] })],
    [
      'open',
      (server, chart) => {
        const clients = everyone(chart);
        server.restrictNetwork({ clients });
        server.workload.addNetworkPolicy({ name: 'open', clients, clientPorts: ['peer'] });
      },
    ],
  ])('gets advice to narrow the policy %s if that one opens it', (name, afterwards) => {
    expect(() => Testing.synth(declare('Etcd', {}, afterwards).chart)).toThrow(
      `the NetworkPolicy ${name} admits every pod to the port, so remove that rule, or those clients from addNetworkPolicy() or restrictNetwork(); then call`,
    );
  });
});

describe('a Postgres tag without a distribution', () => {
  test.each([
    ['has a minor version', { version: '17.10' }],
    ['has a digest in version', { version: `17@${DIGEST}` }],
    ['has a digest in image', { version: '17', image: `postgres:17@${DIGEST}` }],
  ])('is only a warning if it %s', (_, props) => {
    expect(severitiesOf('server-image-distribution', 'Postgres', props)).toEqual(['warning']);
  });

  test.each(['example.com/postgres:17', 'example.com/team/postgres:17'])(
    'is no finding in %s, which may be a build of the user',
    (image) => {
      expect(severitiesOf('server-image-distribution', 'Postgres', { version: '17', image })).toEqual([]);
    },
  );

  test.each(['latest', 'trixie', 'prod'])('is no finding in a mirror with the tag %s, which has no version', (tag) => {
    const image = `mirror.gcr.io/library/postgres:${tag}`;
    expect(severitiesOf('server-image-distribution', 'Postgres', { version: '17-trixie', image })).toEqual([]);
  });

  test('is only a warning if the platform pins it', () => {
    const chart = new Chart(Testing.app(), 'chart', { namespace: 'prod' });
    PlatformDefaults.of(chart).add({ imageDigests: { 'docker.io/library/postgres:17': DIGEST } });
    const { findings } = constructedServer(chart, 'Postgres', { version: '17' }).workload;
    expect(findings).toMatchObject([{ ruleId: 'server-image-distribution', severity: 'warning' }]);
  });
});

describe('a cloud identity', () => {
  test.each([
    ['startEmpty()', WhenEmpty.startEmpty(), undefined],
    ['waitForChoice()', WhenEmpty.waitForChoice(), 'backups'],
    ['restoreNewest()', WhenEmpty.restoreNewest(), 'backups'],
  ])('with %s passes the synth, and reaches the members only if they need it', (_, whenEmpty, account) => {
    const objects = Testing.synth(declare('Postgres', { backup: { ...WITH_IDENTITY, whenEmpty } }).chart);
    expect(objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.serviceAccountName).toBe(account);
  });

  test('needs no whenEmpty for etcd, which cannot restore itself', () => {
    expect(severitiesOf('server-starts-empty', 'Etcd', { backup: { ...WITH_IDENTITY, verify: undefined } })).toEqual(
      [],
    );
  });
});
