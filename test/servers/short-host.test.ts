import { ApiObject, App, Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ServerName, declaredPostgres, renderedServer } from './every-class';
import { rendered, variablesOf } from './support';
import { ConnectOptions, Credentials, Postgres, Redis, Tls } from '../../src';

const SHORT = { shortHost: true };
const deployment = (chart: Chart, namespace?: string) =>
  new kplus.Deployment(chart, 'app', { metadata: { namespace }, containers: [{ image: 'app:1' }] });
const variablesOfClient = (client: any) => variablesOf(client.spec.template.spec.containers[0]);

function connected(name: ServerName, props: object, options: ConnectOptions) {
  const { object } = renderedServer(name, props, (server, chart) => server.connect(deployment(chart), options));
  return variablesOfClient(object('Deployment'));
}

describe('the host names that connect() chooses', () => {
  const FULL = 'db-primary.prod.svc.cluster.local';
  const hostOf = (client: (chart: Chart) => unknown, props: object = {}, options: ConnectOptions = {}) => {
    const { object } = renderedServer('Postgres', props, (server, chart) => server.connect(client(chart), options));
    return variablesOfClient(object('Deployment')).PGHOST;
  };
  const plusClient = (props: kplus.DeploymentProps) => (chart: Chart) =>
    new kplus.Deployment(chart, 'app', { containers: [{ image: 'app:1' }], ...props });
  const objectClient = (pod: object) => (chart: Chart) =>
    new ApiObject(chart, 'app', {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      spec: {
        selector: { matchLabels: { app: 'app' } },
        template: {
          metadata: { labels: { app: 'app' } },
          spec: { containers: [{ name: 'app', image: 'app:1' }], ...pod },
        },
      },
    });

  test.each<ServerName>(['Postgres', 'MySql', 'MariaDb', 'Redis', 'Valkey', 'Etcd', 'Nats', 'ZooKeeper', 'Prometheus'])(
    'have no namespace for a client beside %s',
    (name) => expect(JSON.stringify(connected(name, {}, {}))).toMatch(/^(?!.*prod).*db-(primary|client)/),
  );

  test.each<[string, ServerName, object]>([
    ['Kafka', 'Kafka', {}],
    ['Sentinel', 'Redis', { sentinel: {} }],
    ['Memcached', 'Memcached', {}],
  ])('stay full for %s', (_, name, props) => {
    expect(JSON.stringify(connected(name, props, {}))).toContain('.prod.svc.cluster.local');
  });

  const COPY = { credentials: Credentials.fromSecretName('copy') };
  const OWN_DNS = { policy: kplus.DnsPolicy.NONE, nameservers: ['192.0.2.53'] };
  test.each<[string, string, ...Parameters<typeof hostOf>]>([
    ['a certificate of cert-manager', 'db-primary', deployment, { tls: Tls.fromIssuer('ca') }, {}],
    ['an ApiObject', 'db-primary', objectClient({}), {}, {}],
    [
      'hostNetwork and the DNS policy for it',
      'db-primary',
      objectClient({ hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet' }),
      {},
      {},
    ],
    ['shortHost: false', FULL, deployment, {}, { shortHost: false }],
    ["the user's own certificate", FULL, deployment, { tls: Tls.fromSecretName('certificate') }, {}],
    ['a copied Secret', FULL, deployment, {}, COPY],
    ['another namespace', FULL, (chart) => deployment(chart, 'web'), { credentials: Credentials.none('a test') }, {}],
    ['the DNS policy None', FULL, plusClient({ dns: OWN_DNS }), {}, {}],
    ['the DNS policy Default', FULL, objectClient({ dnsPolicy: 'Default' }), {}, {}],
    ['hostNetwork', FULL, plusClient({ hostNetwork: true }), {}, {}],
  ])('with %s are like %s', (_, expected, client, props, options) => {
    expect(hostOf(client, props, options)).toBe(expected);
  });

  test('stay full if only the server has a namespace', () => {
    const app = new App();
    const client = deployment(new Chart(app, 'client'));
    declaredPostgres(new Chart(app, 'server', { namespace: 'prod' })).connect(client);
    expect(client.containers[0].env.variables.PGHOST.value).toBe(FULL);
  });
});

describe('the shortHost option of connect()', () => {
  test.each<[ServerName, object]>([
    ['Postgres', { PGHOST: 'db-primary' }],
    ['MySql', { MYSQL_HOST: 'db-primary', MYSQL_READ_HOST: 'db-read' }],
    ['MariaDb', { MYSQL_HOST: 'db-primary' }],
    ['Redis', { REDIS_HOST: 'db-primary', REDIS_READ_HOST: 'db-read' }],
    ['Etcd', { ETCDCTL_ENDPOINTS: 'http://db-client:2379' }],
    ['Nats', { NATS_URL: 'nats://db-client:4222' }],
    ['ZooKeeper', { ZOOKEEPER_CONNECT: 'db-client:2181' }],
    ['Prometheus', { PROMETHEUS_URL: 'http://db-client:9090' }],
    ['Memcached', { MEMCACHED_SERVERS: 'db-0.db:11211,db-1.db:11211,db-2.db:11211' }],
  ])('leaves the namespace out of every variable of %s', (name, expected) => {
    const variables = connected(name, {}, SHORT);
    expect(variables).toMatchObject(expected);
    expect(JSON.stringify(variables)).not.toContain('prod');
  });

  test('shortens the URLs, and the variables that the application names', () => {
    const variables = { host: 'H', url: 'URL', jdbcUrl: 'JDBC' };
    expect(connected('Postgres', {}, { ...SHORT, variables })).toEqual({
      H: 'db-primary',
      JDBC: 'jdbc:postgresql://db-primary:5432/postgres',
      URL: 'postgresql://postgres:$(URL_PASSWORD)@db-primary:5432/postgres?sslmode=disable',
      URL_PASSWORD: 'password/password',
    });
  });

  test('works for an added database and for a cache', () => {
    const { object } = renderedServer('Postgres', {}, (server, chart) => {
      const app = deployment(chart);
      const credentials = Credentials.fromSecretName('shop');
      (server as Postgres).addDatabase('shop', { credentials }).connect(app, SHORT);
      Redis.cache(chart, 'cache', { version: '8.8.2', memory: Size.mebibytes(256), credentials }).connect(app, SHORT);
    });
    expect(variablesOfClient(object('Deployment'))).toMatchObject({
      PGHOST: 'db-primary',
      PGUSER: 'shop',
      REDIS_HOST: 'cache-primary',
    });
  });

  test('uses names that the certificate of the server has', () => {
    const { server } = rendered((chart) => declaredPostgres(chart, { tls: Tls.fromSecretName('certificate') }));
    expect(server.tlsNames()).toEqual(expect.arrayContaining(['db-primary', 'db-read']));
  });

  test('works if neither the client nor the server has a namespace', () => {
    const chart = new Chart(new App(), 'chart');
    declaredPostgres(chart, { replicas: 1 }).connect(deployment(chart), SHORT);
    const client = chart.toJson().find(({ kind }) => kind === 'Deployment');
    expect(variablesOfClient(client).PGHOST).toBe('db-primary');
  });

  test('is an error for a client in another namespace', () => {
    const options = { ...SHORT, credentials: Credentials.fromSecretName('copy') };
    expect(() =>
      renderedServer('Postgres', {}, (server, chart) => server.connect(deployment(chart, 'web'), options)),
    ).toThrow(
      'shortHost works only within one namespace, but the client is in the namespace web and the server is in prod',
    );
  });

  test.each<[string, ServerName, object]>([
    ['Kafka', 'Kafka', {}],
    ['Sentinel', 'Redis', { sentinel: {} }],
  ])('is an error with %s, which gives full names to its clients', (who, name, props) => {
    expect(() => connected(name, props, SHORT)).toThrow(
      `because ${who} gives its clients the full names of the members`,
    );
  });
});
