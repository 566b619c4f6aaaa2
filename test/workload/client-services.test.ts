import { ApiObject } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { ClientServiceOptions, StatefulWorkloadProps } from '../../src';
import { db, mistakes, refusal, rendered, ruleIds } from '../support';

describe('certificateNames()', () => {
  test('adds the names of every client Service to those of tlsNames(), which stay as they are', () => {
    const { workload } = db();
    const ofMembers = workload.identity.tlsNames();
    workload.addClientService();
    workload.exposeViaService({ name: 'web' });
    expect(workload.identity.tlsNames()).toEqual(ofMembers);
    expect(workload.certificateNames()).toEqual([
      ...ofMembers,
      ...['db-client', 'db-client.prod', 'db-client.prod.svc', 'db-client.prod.svc.cluster.local'],
      ...['web', 'web.prod', 'web.prod.svc', 'web.prod.svc.cluster.local'],
    ]);
  });

  test('has the names of peer Services that were added after the identity was read', () => {
    const { workload } = db();
    workload.fqdn(0);
    workload.addPeerServices();
    expect(workload.certificateNames()).toContain('db-2-peer.prod.svc.cluster.local');
  });

  test.each([
    ['addClientService', 'the Service "db-client" was added'],
    ['exposeViaService', 'the Service "db-client" was added'],
    ['addPeerServices', 'addPeerServices()'],
  ] as const)('fails the synth if %s() is called after it', (method, later) => {
    const { workload, chart } = db();
    workload.certificateNames();
    workload[method]();
    expect(refusal(chart)).toContain(`certificateNames() was called before ${later}`);
  });
});

describe('a Certificate in the chart', () => {
  test.each([
    ['tlsNames', ['certificate-covers-services']],
    ['certificateNames', []],
  ])('with the result of %s() gets the warnings %j', (method, expected) => {
    const { workload, chart } = db();
    workload.addClientService({ podLabels: { active: 'true' } });
    const dnsNames = method === 'tlsNames' ? workload.identity.tlsNames() : workload.certificateNames();
    const spec = { secretName: 'tls', dnsNames };
    new ApiObject(chart, 'Certificate', { apiVersion: 'cert-manager.io/v1', kind: 'Certificate', spec });
    expect(ruleIds(workload, 'warning')).toEqual(expected);
  });
});

describe('the selector of a client Service', () => {
  const ACTIVE = { active: 'true' };

  function withService(options: ClientServiceOptions, props?: StatefulWorkloadProps) {
    const made = db(props);
    made.workload.addClientService(options);
    return made;
  }

  test('is narrowed by podLabels', () => {
    const { workload, chart } = withService({ podLabels: ACTIVE });
    expect(rendered(chart)['Service/db-client'].spec.selector).toEqual({
      'app.kubernetes.io/name': 'db',
      'app.kubernetes.io/instance': 'db',
      'active': 'true',
    });
    expect(mistakes(workload)).toEqual([]);
  });

  test('cannot get another value for a label of the workload from podLabels', () => {
    expect(refusal(withService({ podLabels: { 'app.kubernetes.io/name': 'other' } }).chart)).toContain(
      'the selector already has another value for app.kubernetes.io/name',
    );
  });

  test.each<[ClientServiceOptions, StatefulWorkloadProps]>([
    [{ selector: ACTIVE }, {}],
    [{ selector: { 'app.kubernetes.io/name': 'db', ...ACTIVE } }, {}],
    [{ selector: { tier: 'data' } }, { podMetadata: { labels: { tier: 'data' } } }],
  ])('gets a warning with %j, which another cluster could match', (options, props) => {
    expect(ruleIds(withService(options, props).workload, 'warning')).toEqual(['client-selector-replaced']);
  });

  test.each<[ClientServiceOptions, StatefulWorkloadProps]>([
    [{ selector: { 'app.kubernetes.io/instance': 'db', ...ACTIVE } }, {}],
    [{ selector: { app: 'pg', ...ACTIVE } }, { selector: { app: 'pg' } }],
    [{ selector: { 'app.kubernetes.io/name': 'db' }, ordinal: 0 }, {}],
    [{ selector: ACTIVE }, { acknowledge: { 'client-selector-replaced': 'it is for both clusters' } }],
  ])('gets no warning with %j and %j', (options, props) => {
    expect(mistakes(withService(options, props).workload)).toEqual([]);
  });
});

describe('clientGroups of addNetworkPolicy()', () => {
  function withGroups(...ports: string[][]) {
    const made = db();
    made.container.addPort({ name: 'admin', number: 8080 });
    const clientGroups = ports.map((each, index) => ({
      clients: [kplus.Pods.select(made.chart, `Group${index}`, { labels: { group: `${index}` } })],
      ports: each,
    }));
    made.workload.addNetworkPolicy({ clientGroups });
    return made.chart;
  }

  test('gives each group its own ports, and a group without ports none', () => {
    expect(rendered(withGroups(['sql'], [], ['admin']))['NetworkPolicy/db'].spec.ingress.slice(1)).toEqual([
      { from: [{ podSelector: { matchLabels: { group: '0' } } }], ports: [{ port: 5432, protocol: 'TCP' }] },
      { from: [{ podSelector: { matchLabels: { group: '2' } } }], ports: [{ port: 8080, protocol: 'TCP' }] },
    ]);
  });

  test('is an error if JavaScript code leaves out ports, and opens every port once that is acknowledged', () => {
    const { workload, chart } = db();
    workload.addNetworkPolicy({ clientGroups: [{ clients: [kplus.Pods.all(chart, 'All')] } as any] });
    expect(mistakes(workload)).toMatchObject([
      { ruleId: 'client-group-ports', severity: 'error', path: 'addNetworkPolicy("db").clientGroups[0]' },
    ]);
    workload.acknowledge('client-group-ports', 'they need all ports');
    expect(rendered(chart)['NetworkPolicy/db'].spec.ingress[1].ports).toEqual([{ port: 5432, protocol: 'TCP' }]);
  });

  test('fails the synth if no container has one of the ports', () => {
    expect(refusal(withGroups(['sql'], ['http']))).toMatch(
      /clientGroups\[1\]\.ports.*no container has a port named "http"/s,
    );
  });
});
