import { ApiObject, App, Chart, JsonPatch, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Credentials, ManifestChecker, Redis, StatefulWorkload } from '../../../src';
import { chart, db, refusal, rendered, ruleIds, yaml } from '../../support';

const type = kplus.ServiceType.LOAD_BALANCER;
const PUBLIC = ['service-public'];
const BETA = 'service.beta.kubernetes.io';

type Expose = (workload: StatefulWorkload, sourceRanges?: string[]) => unknown;

function ofUser(scope: Chart, selector: object, loadBalancerSourceRanges?: string[]): ApiObject {
  const spec = { type, selector, ports: [{ port: 5432 }], loadBalancerSourceRanges };
  return new ApiObject(scope, 'mine', { apiVersion: 'v1', kind: 'Service', metadata: { name: 'mine' }, spec });
}

const selecting =
  (labels: (workload: StatefulWorkload) => object): Expose =>
  (workload, ranges) =>
    ofUser(Chart.of(workload), labels(workload), ranges);

describe.each<[string, Expose]>([
  ['addClientService()', (workload, sourceRanges) => workload.addClientService({ type, sourceRanges })],
  [
    'addClientService() for a leader',
    (workload, sourceRanges) => workload.addClientService({ type, sourceRanges, podLabels: { role: 'leader' } }),
  ],
  ['exposeViaService()', (workload, sourceRanges) => workload.exposeViaService({ serviceType: type, sourceRanges })],
  [
    'exposeViaIngress()',
    (workload, sourceRanges) => workload.exposeViaIngress('/', { serviceType: type, sourceRanges }),
  ],
  [
    'addExternalServices()',
    (workload, sourceRanges) => workload.addExternalServices({ host: '{name}.example.com', port: 'sql', sourceRanges }),
  ],
  [
    'a JSON patch',
    (workload, ranges) =>
      workload
        .addClientService()
        .addJsonPatch(
          JsonPatch.add('/spec/type', type),
          ...(ranges ? [JsonPatch.add('/spec/loadBalancerSourceRanges', ranges)] : []),
        ),
  ],
  [
    'cdk8s-plus',
    (workload, loadBalancerSourceRanges) =>
      new kplus.Service(Chart.of(workload), 'mine', {
        type,
        selector: workload,
        ports: [{ port: 5432 }],
        loadBalancerSourceRanges,
      }),
  ],
  [
    'another chart',
    (workload, ranges) =>
      ofUser(new Chart(App.of(workload), 'edge', { namespace: 'prod' }), workload.matchLabels, ranges),
  ],
  ['the user for one pod', selecting(() => ({ 'statefulset.kubernetes.io/pod-name': 'db-2' }))],
  ['the user for a leader', selecting(({ matchLabels }) => ({ ...matchLabels, role: 'leader' }))],
])('a LoadBalancer of %s', (_, expose) => {
  test('gets one error without source ranges', () => {
    const { workload } = db();
    expose(workload);
    expect(ruleIds(workload)).toEqual(PUBLIC);
  });

  test.each([[['203.0.113.0/24']], [['0.0.0.0/0', '::/0']]])('renders the source ranges %j', (ranges) => {
    const { workload } = db();
    expose(workload, ranges);
    const objects = App.of(workload).charts.flatMap((each) => each.toJson());
    expect(objects.find(({ spec }) => spec?.type === type).spec.loadBalancerSourceRanges).toEqual(ranges);
  });
});

describe('a LoadBalancer', () => {
  test('fails the synth of a Redis, and the error says what to write', () => {
    const scope = chart();
    new Redis(scope, 'cache', {
      version: '8.10.2',
      replicas: 1,
      storage: Size.gibibytes(1),
      credentials: Credentials.none('it is a cache'),
    }).workload.addClientService({ name: 'outside', type });
    expect(refusal(scope)).toContain(
      'service-public: StatefulSet prod/cache sourceRanges: nothing says who may connect to the LoadBalancer outside, so most clouds open the port 6379 to the internet; ' +
        "list the addresses of the clients in sourceRanges, or in loadBalancerSourceRanges of a Service of your own; for a public website, write ['0.0.0.0/0'], and add '::/0' if it has IPv6",
    );
  });

  test.each<[string, string, string[]]>([
    [`${BETA}/aws-load-balancer-scheme`, 'internal', []],
    [`${BETA}/aws-load-balancer-scheme`, 'internet-facing', PUBLIC],
    [`${BETA}/aws-load-balancer-internal`, 'true', []],
    [`${BETA}/aws-load-balancer-internal`, 'false', PUBLIC],
    ['networking.gke.io/load-balancer-type', 'Internal', []],
    ['networking.gke.io/load-balancer-type', 'External', PUBLIC],
    [`${BETA}/azure-load-balancer-internal`, 'true', []],
    [`${BETA}/azure-load-balancer-internal-subnet`, 'private', PUBLIC],
    [`${BETA}/load-balancer-source-ranges`, '10.0.0.0/8', []],
    ['example.com/internal', 'true', PUBLIC],
  ])('with the annotation %s: %s has the errors %j', (key, value, expected) => {
    const { workload } = db();
    workload.addClientService({ type, annotations: { [key]: value } });
    expect(ruleIds(workload)).toEqual(expected);
  });

  test('with an empty list of ranges counts as open', () => {
    const { workload } = db();
    workload.addClientService({ type, sourceRanges: [] });
    expect(ruleIds(workload)).toEqual(PUBLIC);
  });

  test.each<[string, Parameters<StatefulWorkload['addClientService']>[0]]>([
    ['a range that is no CIDR range', { type, sourceRanges: ['203.0.113.7'] }],
    ['ranges on a Service of another type', { sourceRanges: ['203.0.113.0/24'] }],
  ])('is refused with the name of the option for %s', (_, options) => {
    const { workload, chart: scope } = db();
    workload.addClientService(options);
    expect(refusal(scope)).toMatch(/loadBalancerSourceRanges.*in your code: sourceRanges/);
  });

  test.each<[string, (workload: StatefulWorkload) => unknown]>([
    ['selects other pods', selecting(() => ({ app: 'web' }))],
    [
      'is in another namespace',
      (workload) => ofUser(new Chart(App.of(workload), 'edge', { namespace: 'test' }), workload.matchLabels),
    ],
    ['is only a NodePort', (workload) => workload.addClientService({ type: kplus.ServiceType.NODE_PORT })],
  ])('is no error if it %s', (_, declare) => {
    const { workload } = db();
    declare(workload);
    expect(ruleIds(workload)).toEqual([]);
  });

  test('can be acknowledged, and check then reports nothing about it, with or without that annotation', () => {
    const { workload, chart: scope } = db({ acknowledge: { 'service-public': 'MetalLB has only private addresses' } });
    workload.addClientService({ type });
    expect(rendered(scope)['Service/db-client'].spec.type).toBe('LoadBalancer');
    const idsIn = (text: string): string[] => new ManifestChecker().checkYaml(text).map(({ ruleId }) => ruleId);
    const others = idsIn(yaml(db().chart));
    expect(idsIn(yaml(scope))).toEqual(others);
    expect(idsIn(yaml(scope).replace('cdk8s-stateful.dev/ignore', 'note'))).toEqual(others);
  });
});
