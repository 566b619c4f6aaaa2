import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { parse } from 'yaml';
import { storedWorkload } from './software-0.14.0';
import { rendered, variablesOf, withOpenPort } from './support';
import { Disruption, ManifestChecker, ManifestDiff, Prometheus, PrometheusProps } from '../../src';

const USUAL = { version: '3.13.2', storage: Size.gibibytes(20) };
const prometheus = (props: Partial<PrometheusProps> = {}) =>
  rendered((chart) => withOpenPort(new Prometheus(chart, 'prometheus', { ...USUAL, ...props })));
const configOf = (props: Partial<PrometheusProps>, file = 'prometheus.yml') =>
  parse(prometheus(props).object('ConfigMap').data[file]);
const hazards = (old: { yaml: string }, now: { yaml: string }) =>
  new ManifestDiff()
    .compareYaml(old.yaml, now.yaml)
    .changes.filter(({ effect }) => effect === 'hazard' || effect === 'rejected')
    .map(({ message }) => message);
const SHOP = { job_name: 'shop', static_configs: [{ targets: ['shop:8080'] }] };
const EVERYTHING = {
  replicas: 2,
  retention: Duration.days(30),
  config: {
    global: { scrape_interval: '30s', external_labels: { cluster: 'eu' } },
    scrape_configs: [SHOP],
    rule_files: ['/more/*.yml'],
  },
  ruleGroups: [{ name: 'shop', rules: [{ alert: 'Down', expr: 'up == 0' }] }],
};

test.each<[string, Partial<PrometheusProps>]>([
  ['the defaults', {}],
  ['every option', EVERYTHING],
  ['one replica', { replicas: 1, disruption: Disruption.allowOutage('a test') }],
  ['arbitraryUser', { arbitraryUser: true }],
])('neither the synth nor check reports a finding for Prometheus with %s', (_, props) => {
  const { server, yaml } = prometheus({ ...props });
  expect(server.workload.findings).toEqual([]);
  expect(new ManifestChecker().checkYaml(yaml)).toEqual([]);
});

test('only the readiness probe waits for the replay of the write-ahead log', () => {
  const [container] = prometheus().pod.containers;
  const paths = ['startupProbe', 'livenessProbe', 'readinessProbe'].map((probe) => container[probe].httpGet.path);
  expect(paths).toEqual(['/-/healthy', '/-/healthy', '/-/ready']);
});

test('the pod template matches its snapshot, and does not depend on the storage size, the configuration or the retention', () => {
  expect(prometheus().object('StatefulSet').spec.template).toMatchSnapshot();
  expect(prometheus({ ...EVERYTHING, storage: Size.gibibytes(50) }).pod).toEqual(prometheus().pod);
});

test("the user's Prometheus configuration is merged with the one that the class generates", () => {
  expect(configOf(EVERYTHING)).toEqual({
    global: { scrape_interval: '30s', external_labels: { cluster: 'eu', prometheus_replica: '$POD_NAME' } },
    alerting: { alert_relabel_configs: [{ action: 'labeldrop', regex: 'prometheus_replica' }] },
    rule_files: ['/etc/prometheus/rules.yml', '/more/*.yml'],
    scrape_configs: [
      { job_name: 'prometheus', dns_sd_configs: [{ names: ['_web._tcp.prometheus.prod.svc.cluster.local'] }] },
      SHOP,
    ],
    storage: { tsdb: { retention: { time: '2592000s', size: '16384MB' } } },
  });
  expect(configOf(EVERYTHING, 'rules.yml')).toEqual({ groups: EVERYTHING.ruleGroups });
});

test("the user's scrape job named prometheus and the user's retention size replace the generated ones", () => {
  const own = { ...SHOP, job_name: 'prometheus' };
  const config = configOf({ config: { scrape_configs: [own], storage: { tsdb: { retention: { size: '1GB' } } } } });
  expect([config.scrape_configs, config.storage.tsdb.retention]).toEqual([[own], { time: '15d', size: '1GB' }]);
});

test('a boolean setting becomes a flag without a value, and $(...) in other values is escaped', () => {
  const settings = { 'config.auto-reload': 'false', 'web.enable-admin-api': 'true', 'web.page-title': '$(POD_NAME)' };
  expect(prometheus({ settings }).pod.containers[0].args.slice(-3)).toEqual([
    '--no-config.auto-reload',
    '--web.enable-admin-api',
    '--web.page-title=$$(POD_NAME)',
  ]);
});

test.each([
  'config.file',
  'storage.tsdb.retention.time',
  'storage.tsdb.retention.size',
  'storage.tsdb.path',
  'agent',
  'web.listen-address',
  'web.route-prefix',
  'web.config.file',
])('Prometheus refuses %s in its settings prop', (name) => {
  expect(() => prometheus({ settings: { [name]: 'x' } })).toThrow(`${name} cannot be set here`);
});

test.each<[Partial<PrometheusProps>, string]>([
  [
    { retention: Duration.days(1), config: { storage: { tsdb: { retention: { time: '1y' } } } } },
    'leave one of them out',
  ],
  [{ config: 'scrape_configs: []' as any }, 'config: expected an object'],
  [{ config: { scrapeConfigs: [SHOP] } }, 'write scrape_configs,'],
  [{ config: { scrape_configs: SHOP } }, 'config.scrape_configs: expected a list'],
  [{ config: { rule_files: '/more/*.yml' } }, 'config.rule_files: expected a list'],
  [{ ruleGroups: { groups: [] } as any }, 'ruleGroups: expected a list'],
  [{ version: '2.55.1' }, 'cannot run Prometheus 2.55.1'],
])(
  'Prometheus fails the synth with a reason for a retention that is set twice, a malformed config or ruleGroups prop, or an old version (case %#)',
  (props, message) => {
    expect(() => prometheus(props)).toThrow(message);
  },
);

test('connect() gives a client the URL of Prometheus', () => {
  const { object } = rendered((chart) => {
    withOpenPort(new Prometheus(chart, 'prometheus', USUAL)).connect(
      new kplus.Deployment(chart, 'shop', { containers: [{ image: 'shop:1' }] }),
    );
  });
  expect(variablesOf(object('Deployment').spec.template.spec.containers[0])).toEqual({
    PROMETHEUS_URL: 'http://prometheus-client:9090',
  });
});

test('diff reports a downgrade and a change of the volume size, but no hazard when the class replaces the StatefulSet of the former software prop', () => {
  expect(hazards(prometheus(), prometheus({ image: 'example.com/prometheus/prometheus:v2.54.0' }))).toEqual([
    expect.stringContaining('cannot read the newer data'),
  ]);
  expect(hazards(prometheus(), prometheus({ storage: Size.gibibytes(50) }))).toHaveLength(1);
  expect(hazards(storedWorkload('prometheus'), prometheus())).toEqual([]);
});
