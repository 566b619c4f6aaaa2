import { Chart } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ServerName, renderedServer, warningsOf } from './every-class';
import { Metrics, StatefulServer } from '../../src';
import { advisedLine } from '../../src/workload/stages/report';

const monitoring = (chart: Chart) => kplus.Namespaces.select(chart, 'monitoring', { names: ['monitoring'] });
const close = (server: StatefulServer) => server.workload.addNetworkPolicy();
const ISOLATED = { workload: { isolate: true } };

describe("the warning that a server's NetworkPolicy blocks the scraping of its metrics", () => {
  const metrics = Metrics.podMonitor();

  test.each<[ServerName, number]>([
    ['Redis', 9121],
    ['Postgres', 9187],
    ['MySql', 9104],
    ['Etcd', 2381],
    ['Kafka', 9404],
    ['ZooKeeper', 7000],
  ])('is given for %s, and names the metrics port %i', (name, port) => {
    expect(warningsOf(name, { metrics }, close)).toEqual([
      `server-metrics-blocked: metrics: the server's NetworkPolicy allows no scraper to reach port ${port}, so Prometheus cannot read the metrics; ` +
        "list the pods or the namespace of Prometheus, as in Metrics.podMonitor({ scrapers: [kplus.Namespaces.select(this, 'monitoring', { names: ['monitoring'] })] })",
    ]);
  });

  test('is given with isolate: true, and its advice names the Metrics method that the user called', () => {
    expect(warningsOf('Redis', { metrics: Metrics.annotations(), ...ISOLATED })).toEqual([
      expect.stringContaining('as in Metrics.annotations({ scrapers'),
    ]);
  });

  test('is given if the policy allows only clients of connect(), or clients on a port other than the metrics port', () => {
    const warnings = warningsOf('Redis', { metrics }, (server, chart) => {
      server.connect(new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }));
      server.workload.addNetworkPolicy({ clients: [monitoring(chart)], clientPorts: ['redis'] });
    });
    expect(warnings).toEqual([expect.stringContaining('server-metrics-blocked')]);
  });

  test('is not given if the scrapers option is set, or if the server has no policy or no metrics', () => {
    const scraped = (chart: Chart) => ({ metrics: Metrics.podMonitor({ scrapers: [monitoring(chart)] }) });
    expect(warningsOf('Redis', scraped, close)).toEqual([]);
    expect(warningsOf('Redis', { metrics })).toEqual([]);
    expect(warningsOf('Etcd', {}, close)).toEqual([]);
  });

  test.each([undefined, ['metrics']])(
    'is not given if a second policy allows the scraper with clientPorts %j',
    (ports) => {
      const warnings = warningsOf('Redis', { metrics, ...ISOLATED }, ({ workload }, chart) =>
        workload.addNetworkPolicy({ name: 'scrape', clients: [monitoring(chart)], clientPorts: ports }),
      );
      expect(warnings).toEqual([]);
    },
  );

  test('can be acknowledged', () => {
    const acknowledge = { 'server-metrics-blocked': 'a policy of the namespace admits Prometheus' };
    expect(warningsOf('Redis', { metrics, workload: { acknowledge } }, close)).toEqual([]);
  });
});

test('the warning that restrictNetwork() admits no client names that method and connect()', () => {
  const { findings } = renderedServer('Redis', {}, (server) => server.restrictNetwork()).server.workload;
  const finding = findings.find(({ ruleId }) => ruleId === 'network-policy-admits-clients')!;
  expect(advisedLine(finding, 'server class')).toContain(
    'in your code: connect() for each client, or clients of restrictNetwork() if you call it',
  );
});

describe('a server whose egress is restricted', () => {
  const scrape = (target: string) => ({ scrape_configs: [{ job_name: 'a', static_configs: [{ targets: [target] }] }] });

  test.each<object>([
    scrape('shop:8080'),
    { scrape_configs: [{ job_name: 'pods', kubernetes_sd_configs: [{ role: 'pod' }] }] },
    { scrape_config_files: ['/etc/jobs/*.yml'] },
    { alerting: { alertmanagers: [{ static_configs: [{ targets: ['alertmanager:9093'] }] }] } },
    { remote_write: [{ url: 'http://mimir/api/v1/push' }] },
  ])('Prometheus warns that it cannot reach the targets in the configuration %j', (config) => {
    expect(warningsOf('Prometheus', { config, ...ISOLATED })).toEqual([
      'server-egress-blocked: config: the pods need the targets of config, but their NetworkPolicy only lets them connect to each other and to DNS, ' +
        'so Prometheus reaches none of them; list the targets of config in workload.addNetworkPolicy({ restrictEgress: true, upstreams: [...] }), ' +
        'which also replaces isolate',
    ]);
  });

  test('Prometheus gets no warning if it scrapes only its own replicas and localhost', () => {
    expect(warningsOf('Prometheus', ISOLATED)).toEqual([]);
    expect(warningsOf('Prometheus', { config: scrape('localhost:9100'), ...ISOLATED })).toEqual([]);
  });

  test('Prometheus gets no warning about unreachable targets once its NetworkPolicy lists upstreams or leaves egress open', () => {
    const config = scrape('shop:8080');
    const withUpstream = ({ workload }: StatefulServer, chart: Chart) =>
      workload.addNetworkPolicy({ restrictEgress: true, upstreams: [monitoring(chart)] });
    expect(warningsOf('Prometheus', { config }, withUpstream)).toEqual([]);
    expect(warningsOf('Prometheus', { config }, close)).toEqual([]);
  });

  test('Kafka with rackFromZone warns that it cannot reach the API server', () => {
    expect(warningsOf('Kafka', { rackFromZone: true, ...ISOLATED })).toEqual([
      expect.stringContaining('server-egress-blocked: rackFromZone: the pods need the API server, but'),
    ]);
    expect(warningsOf('Kafka', ISOLATED)).toEqual([]);
  });
});

describe('a client that names the Service of Postgres without connect()', () => {
  const warningsWith = (admitsReports: boolean, address = (host: string) => host) =>
    renderedServer('Postgres', {}, (server, chart) => {
      const deployment = (name: string, envVariables = {}) =>
        new kplus.Deployment(chart, name, { metadata: { name }, containers: [{ image: 'shop:1', envVariables }] });
      server.connect(deployment('shop'));
      const reports = deployment('reports', { PGHOST: kplus.EnvValue.fromValue(address(server.endpoint.hostname)) });
      server.workload.addNetworkPolicy({ clients: admitsReports ? [reports] : [] });
    })
      .server.workload.findings.filter(({ ruleId }) => ruleId === 'network-policy-admits-clients')
      .map(({ severity, message }) => `${severity}: ${message}`);

  test('gets a warning if addNetworkPolicy() leaves it out', () => {
    expect(warningsWith(false)).toEqual([
      expect.stringMatching(/^warning: no NetworkPolicy lets Deployment "reports" connect/),
    ]);
  });

  test.each(['NAME://other/0', 'postgres://NAME:pw@other/shop', 'postgres://other/NAME'])(
    'gets none if the name is not the host of the URL %s',
    (url) => {
      expect(warningsWith(false, (host) => url.replace('NAME', host.split('.')[0]))).toEqual([]);
    },
  );

  test('gets none once it is among the clients', () => {
    expect(warningsWith(true)).toEqual([]);
  });
});
