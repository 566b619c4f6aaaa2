import { Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { type ServerName, constructedServer, errorsOf, renderedServer } from './every-class';
import { rendered, variablesOf } from './support';
import {
  type ConnectOptions,
  ConnectionDetails,
  Credentials,
  type Postgres,
  RestoreSource,
  type StatefulServer,
  Tls,
} from '../../src';

const tls = Tls.fromSecretName('db-tls');
const database = { name: 'shop', credentials: Credentials.fromSecretName('shop') };
const client = (chart: Chart, id = 'app') =>
  new kplus.Deployment(chart, id, { metadata: { name: id }, containers: [{ image: 'app:1' }] });
const variablesOfClient = (deployment: any) => variablesOf(deployment.spec.template.spec.containers[0]);
const idsOf = (errors: string[]) => errors.map((error) => error.split(':').slice(0, 2).join(':'));

describe.each<[string, (server: StatefulServer, clients: kplus.Pods[]) => unknown]>([
  ['addNetworkPolicy()', ({ workload }, clients) => workload.addNetworkPolicy({ clients })],
  ['restrictNetwork()', (server, clients) => server.restrictNetwork({ clients })],
])('the listed clients of %s', (_, addPolicy) => {
  test.each<[ServerName, number[]]>([
    ['Etcd', [2379, 2381, 7777]],
    ['Kafka', [7777, 9092]],
    ['ZooKeeper', [2181, 7777]],
    ['Nats', [4222, 7777]],
    ['Postgres', [5432, 7777]],
  ])("reach only the ports for clients and metrics of %s, and those of the user's containers", (name, expected) => {
    const { object } = renderedServer(name, {}, (server, chart) => {
      server.workload.addContainer({ name: 'own', image: 'own:1', ports: [{ name: 'own', number: 7777 }] });
      addPolicy(server, [kplus.Pods.select(chart, 'clients', { labels: { role: 'client' } })]);
    });
    const rule = object('NetworkPolicy').spec.ingress.find(({ from }: any) => from?.[0].podSelector?.matchLabels?.role);
    expect(rule.ports.map(({ port }: any) => port).sort()).toEqual(expected);
  });
});

describe.each<ServerName>(['Prometheus', 'Memcached'])('%s, which has no password,', (name) => {
  test('fails the synth without a NetworkPolicy', () => {
    expect(() => rendered((chart) => constructedServer(chart, name, {}))).toThrow(
      /server-port-open: .* has no password, so every pod in the cluster can use it/,
    );
  });

  test('passes with one', () => {
    const { object } = rendered((chart) => constructedServer(chart, name, {}).workload.addNetworkPolicy());
    expect(object('NetworkPolicy').metadata.name).toBe('db');
  });
});

test.each([
  ['example.com/dockerhub/postgres:17', ['server-image-distribution: image']],
  ['example.com/team/postgres:17', []],
])('the tag of %s is judged only if its folder is a mirror of Docker Hub', (image, expected) => {
  expect(idsOf(errorsOf('Postgres', { version: '17', image }))).toEqual(expected);
});

describe('asAdministrator', () => {
  const addDatabase = (server: StatefulServer) => (server as Postgres).addDatabase('crm', database);

  test('leaves the error for the other clients', () => {
    const errors = errorsOf('Postgres', {}, (server, chart) => {
      addDatabase(server);
      server.connect(client(chart, 'pgadmin'), { asAdministrator: true });
      ConnectionDetails.of(server, { asAdministrator: true });
      server.connect(client(chart));
    });
    expect(idsOf(errors)).toEqual(['server-client-administrator: connect(app)']);
  });

  test.each<[ServerName, string]>([
    ['Postgres', 'postgres'],
    ['MySql', 'root'],
    ['MariaDb', 'root'],
  ])('gives the login of the administrator of %s, although the server has the prop database', (name, USER) => {
    const options = { asAdministrator: true, variables: { user: 'USER', password: 'PASSWORD' } };
    const { object } = renderedServer(name, { database }, (server, chart) => server.connect(client(chart), options));
    expect(variablesOfClient(object('Deployment'))).toEqual({ USER, PASSWORD: 'password/password' });
  });

  test('is refused for an added database', () => {
    const errors = errorsOf('Postgres', {}, (server, chart) =>
      addDatabase(server).connect(client(chart), { asAdministrator: true }),
    );
    expect(errors).toEqual([expect.stringContaining('asAdministrator does not apply to an added database or user')]);
  });
});

describe('the JDBC URL of MySQL with TLS', () => {
  const variables = { jdbcUrl: 'JDBC' };
  const connecting = (options: ConnectOptions) => (server: StatefulServer, chart: Chart) =>
    server.connect(client(chart), options);

  test('verifies the server if the JVM has the CA', () => {
    const { object } = renderedServer('MySql', { tls, database }, connecting({ variables, jvmTrustsCa: true }));
    expect(variablesOfClient(object('Deployment')).JDBC).toBe(
      'jdbc:mysql://db-primary.prod.svc.cluster.local:3306/shop?sslMode=VERIFY_IDENTITY',
    );
  });

  test.each<[string, (server: StatefulServer, chart: Chart) => unknown, string[]]>([
    ['is set by connect()', connecting({ variables }), ['server-client-unverified: connect(app)']],
    ['is not set by connect()', connecting({}), []],
    [
      'is read from ConnectionDetails',
      (server) => ConnectionDetails.of(server).jdbcUrl,
      ['server-client-unverified: ConnectionDetails.of()'],
    ],
    ['is not read from ConnectionDetails', (server) => ConnectionDetails.of(server).url, []],
    ['is read for a JVM with the CA', (server) => ConnectionDetails.of(server, { jvmTrustsCa: true }).jdbcUrl, []],
  ])('fails the synth only if it is unverified and in use, here if it %s', (_, use, expected) => {
    expect(idsOf(errorsOf('MySql', { tls, database }, use))).toEqual(expected);
  });
});

test.each<[ServerName, object]>([
  ['Postgres', {}],
  ['MySql', {}],
  ['MariaDb', {}],
  ['Redis', {}],
  ['Redis', { sentinel: {} }],
  ['Etcd', {}],
])('%s with %j verifies the pod of restoreFrom against a name that its certificate must have anyway', (name, props) => {
  const usual = { ...props, tls, backup: { schedule: Cron.daily(), storage: Size.gibibytes(1) } };
  const { pod } = renderedServer(name, { ...usual, restoreFrom: RestoreSource.fromClaim('old') });
  const { TLS_NAME } = variablesOf(pod.initContainers.find((container: any) => container.name === 'fetch-backup'));
  expect(renderedServer(name, usual).server.tlsNames()).toContain(TLS_NAME);
});
