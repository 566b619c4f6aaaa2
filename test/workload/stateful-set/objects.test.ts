import { ApiObject, Chart, JsonPatch, Lazy, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import {
  Disruption,
  ExternalTrafficPolicy,
  IpFamily,
  IpFamilyPolicy,
  Members,
  StatefulWorkload,
  StatefulWorkloadProps,
  UnhealthyPodEviction,
} from '../../../src';
import { BudgetInput, budgetSpec } from '../../../src/workload/budget/budget';
import { claimProblems, duplicateClaim, usableOptions } from '../../../src/workload/claims/claim-options';
import { policyPeer } from '../../../src/workload/services/policy-peer';
import { chart, db, refusal, rendered, yaml } from '../../support';

describe('StatefulWorkload.attachContainer()', () => {
  const warnings = (container: kplus.Container) => {
    const { workload } = db();
    workload.attachContainer(container);
    return workload.findings.filter((f) => f.ruleId === 'plus-defaults');
  };

  test('warns that the container has the defaults of cdk8s-plus', () => {
    expect(warnings(new kplus.Container({ name: 'two', image: 'example/two:1', portNumber: 8080 }))).toMatchObject([
      {
        severity: 'warning',
        path: 'attachContainer("two")',
        acknowledgeable: true,
        message:
          'the container has these cdk8s-plus defaults: limits of 1500m CPU and 2048Mi memory, imagePullPolicy Always, a read-only root filesystem, ' +
          'a startup probe on port 8080 that gives up after 30 seconds; with them, a database can be killed at its memory limit, restarted during recovery, or unable to write',
        fix: 'use addContainer() with the same props, which renders only the fields that you set',
      },
    ]);
  });

  test('warns only about the defaults that the user has not overridden', () => {
    const props = {
      name: 'two',
      image: 'example/two:1',
      resources: { memory: { limit: Size.gibibytes(4) } },
      securityContext: { readOnlyRootFilesystem: false },
    };
    expect(warnings(new kplus.Container(props))[0].message).toContain('cdk8s-plus defaults: imagePullPolicy Always; ');
    expect(warnings(new kplus.Container({ ...props, imagePullPolicy: kplus.ImagePullPolicy.IF_NOT_PRESENT }))).toEqual(
      [],
    );
  });

  test('gives no warning about cdk8s-plus defaults once plus-defaults is acknowledged, and addContainer() needs no acknowledgement', () => {
    const { workload } = db();
    expect(workload.findings.filter((f) => f.ruleId === 'plus-defaults')).toEqual([]);
    workload.attachContainer(new kplus.Container({ name: 'two', image: 'example/two:1' }));
    workload.acknowledge('plus-defaults', 'a web front end');
    expect(workload.findings.filter((f) => ['plus-defaults', 'acknowledgement'].includes(f.ruleId))).toEqual([]);
  });
});

describe("the spec of a workload's PodDisruptionBudget", () => {
  const selector = { matchLabels: { app: 'web' } };

  test('defaults to maxUnavailable: 1, and always allows evicting an unhealthy pod', () => {
    expect(budgetSpec({ selector, replicas: 3 })).toEqual({
      maxUnavailable: 1,
      selector,
      unhealthyPodEvictionPolicy: 'AlwaysAllow',
    });
  });

  test.each<[string, Partial<BudgetInput>, string]>([
    ['the default disruption', {}, 'AlwaysAllow'],
    ['a quorum', { members: Members.quorum() }, 'AlwaysAllow'],
    ['allowOutage()', { disruption: Disruption.allowOutage('why') }, 'AlwaysAllow'],
    ['keepAtLeast(0)', { disruption: Disruption.keepAtLeast(0) }, 'AlwaysAllow'],
    ['atMostPercent(10)', { disruption: Disruption.atMostPercent(10) }, 'AlwaysAllow'],
    ['blockDrains()', { disruption: Disruption.blockDrains('why') }, 'IfHealthyBudget'],
    ['keepMajority()', { disruption: Disruption.keepMajority() }, 'IfHealthyBudget'],
    ['an autoscaler', { isAutoscaled: true }, 'IfHealthyBudget'],
    ['its own choice', { unhealthyPodEviction: UnhealthyPodEviction.IF_HEALTHY_BUDGET }, 'IfHealthyBudget'],
  ])('gives a single member with %s (%#) the expected eviction policy', (_, input, policy) => {
    const spec = budgetSpec({ selector, replicas: 1, members: Members.primary(), ...input });
    expect(spec.unhealthyPodEvictionPolicy).toBe(policy);
  });

  test('uses IfHealthyBudget for a quorum, unless unhealthyPodEviction is set', () => {
    const members = Members.quorum();
    expect(budgetSpec({ selector, replicas: 3, members }).unhealthyPodEvictionPolicy).toBe('IfHealthyBudget');
    expect(
      budgetSpec({ selector, replicas: 3, members, unhealthyPodEviction: UnhealthyPodEviction.ALWAYS_ALLOW })
        .unhealthyPodEvictionPolicy,
    ).toBe('AlwaysAllow');
  });

  test('converts a majority or a percentage into a number of pods', () => {
    expect(budgetSpec({ selector, replicas: 5, disruption: Disruption.keepMajority() }).minAvailable).toBe(3);
    expect(budgetSpec({ selector, replicas: 5, disruption: Disruption.atMostPercent(50) }).maxUnavailable).toBe(3);
  });
});

describe('validating the options of a claim', () => {
  const fields = (options: any) => claimProblems('data', options).map(({ field }) => field);

  test('reports both a missing size and dataSource together with dataSourceRef', () => {
    const dataSource = { kind: 'VolumeSnapshot', name: 'a' };
    expect(fields({ dataSource, dataSourceRef: dataSource })).toEqual([
      'claim("data").storage',
      'claim("data").dataSourceRef',
    ]);
  });

  test('rejects a fraction of a kibibyte, and accepts any size that is a whole number of kibibytes', () => {
    expect(fields({ storage: Size.mebibytes(0.3) })).toEqual(['claim("data").storage']);
    for (const storage of [Size.kibibytes(1), Size.gibibytes(0.5), Size.tebibytes(1.5), Size.pebibyte(2)]) {
      expect(fields({ storage })).toEqual([]);
    }
  });

  test('passes valid options on unchanged, and substitutes 1Gi for a missing size so that validation can continue', () => {
    const options = { storage: Size.gibibytes(2), storageClassName: 'fast' };
    expect(usableOptions(options)).toBe(options);
    const usable = usableOptions({ storageClassName: 'fast' } as any);
    expect([usable.storage.toMebibytes(), usable.storageClassName]).toEqual([1024, 'fast']);
  });

  test('reports a second claim with the same name under the rule vct-duplicate-name', () => {
    expect(duplicateClaim('data')).toMatchObject({
      ruleId: 'vct-duplicate-name',
      field: 'claim("data")',
      fix: 'give each volume claim template a unique name',
    });
  });

  test('resolves a Lazy size, and reports a size of NaN as computed from a missing number', () => {
    const storage: any = Lazy.any({ produce: () => Size.gibibytes(2) });
    expect(fields({ storage })).toEqual([]);
    expect(usableOptions({ storage }).storage.toGibibytes()).toBe(2);
    expect(claimProblems('data', { storage: Size.gibibytes(NaN) })).toMatchObject([
      { field: 'claim("data").storage', message: 'the size is NaN: a number that it is computed from is missing' },
    ]);
  });
});

describe('the preventDeletion prop', () => {
  function of(props: StatefulWorkloadProps, namespace?: string) {
    const chart = new Chart(Testing.app(), 'chart', { namespace });
    const workload = new StatefulWorkload(chart, 'redis', { replicas: 3, ...props });
    return {
      chart,
      workload,
      problems: workload.findings
        .filter(({ ruleId }) => ruleId === 'declaration')
        .map(({ path, message, fix }) => `${path}: ${message}; ${fix}`),
    };
  }

  const policies = (objects: any[]) => objects.filter(({ kind }) => kind.startsWith('ValidatingAdmissionPolicy'));

  test('renders a cluster-scoped ValidatingAdmissionPolicy and its binding, which also cover claims that are declared later', () => {
    const { chart, workload } = of({ preventDeletion: true, runAs: 999 }, 'cache');
    workload
      .addContainer({
        image: 'redis:8.2.1',
        ports: [{ name: 'redis', number: 6379 }],
        readiness: kplus.Probe.fromTcpSocket({ port: 6379 }),
      })
      .mount('/data', workload.claim('late', { storage: Size.gibibytes(1) }));
    const [policy, binding] = policies(chart.toJson());
    expect([policy.metadata.namespace, binding.metadata.namespace]).toEqual([undefined, undefined]);
    expect([policy.metadata.name, binding.spec.policyName]).toEqual([
      'redis.cache.deletion-protection',
      'redis.cache.deletion-protection',
    ]);
    expect(policy.spec.matchConditions[0].expression).toContain('^(late)-redis-');
  });

  test('accepts a namespace from the metadata prop instead of the chart', () => {
    expect(of({ preventDeletion: true, metadata: { namespace: 'db' } }).problems).toEqual([]);
  });

  test('renders no policy if it is unset or false', () => {
    const made = (props: StatefulWorkloadProps) => of(props, 'cache').workload.node.children.map(({ node }) => node.id);
    expect(made({})).toEqual(['Service', 'StatefulSet', 'PodDisruptionBudget']);
    expect(made({ preventDeletion: false })).toEqual(['Service', 'StatefulSet', 'PodDisruptionBudget']);
  });

  test('reports both a missing namespace and a Kubernetes version before 1.30 at once', () => {
    expect(of({ preventDeletion: true, kubernetesVersion: '1.29' }).problems).toEqual([
      'preventDeletion: the StatefulSet has no namespace: the policy is cluster-scoped, so it would also protect StatefulSets with the same name in other namespaces; ' +
        'set namespace in the props of the chart, or set metadata.namespace',
      'preventDeletion: Kubernetes 1.29 has no v1 ValidatingAdmissionPolicy, so nothing would protect the StatefulSet; leave preventDeletion out before Kubernetes 1.30',
    ]);
    expect(of({ preventDeletion: true, kubernetesVersion: '1.30' }, 'cache').problems).toEqual([]);
  });
});

describe('exposeViaService() and exposeViaIngress()', () => {
  const LABELS = { 'app.kubernetes.io/instance': 'db', 'app.kubernetes.io/name': 'db' };

  /** The only line of a refusal, after the construct and the rule. */
  function refused(scope: Chart): string {
    const [, line, ...others] = refusal(scope).split('\n');
    expect(others).toEqual([]);
    return line.trim();
  }

  test('the Service is called <set>-client, and has the labels, the selector and the ports of the StatefulSet', () => {
    const it = db();
    const service = it.workload.exposeViaService();
    expect(service).toBeInstanceOf(kplus.Service);
    expect([service.name, service.port, service.node.path]).toEqual(['db-client', 5432, 'test/db/ExposedService']);
    expect(rendered(it.chart)['Service/db-client']).toEqual({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: {
        labels: { ...LABELS, 'app.kubernetes.io/managed-by': 'cdk8s' },
        name: 'db-client',
        namespace: 'prod',
      },
      spec: {
        ports: [{ name: 'sql', port: 5432, protocol: 'TCP', targetPort: 5432 }],
        selector: LABELS,
        type: 'ClusterIP',
      },
    });
  });

  test("the name, the type and the ports can be set as on a cdk8s-plus Deployment, and a port keeps its container port's name", () => {
    const it = db();
    it.workload.exposeViaService({
      name: 'sql',
      serviceType: kplus.ServiceType.LOAD_BALANCER,
      sourceRanges: ['203.0.113.0/24'],
      ports: [{ port: 80, targetPort: 5432 }],
    });
    expect(rendered(it.chart)['Service/sql'].spec).toEqual({
      ports: [{ name: 'sql', port: 80, protocol: 'TCP', targetPort: 5432 }],
      loadBalancerSourceRanges: ['203.0.113.0/24'],
      selector: LABELS,
      type: 'LoadBalancer',
    });
  });

  test("the Service picks up ports and selector labels that are added later, and keeps the user's changes to it", () => {
    const it = db();
    const service = it.workload.exposeViaService();
    service.bind(80, { name: 'web', targetPort: 5432 });
    service.selectLabel('role', 'primary');
    service.metadata.addAnnotation('a', 'b');
    ApiObject.of(service).addJsonPatch(JsonPatch.add('/spec/ipFamilyPolicy', 'PreferDualStack'));
    it.container.addPort({ name: 'metrics', number: 9100 });
    it.workload.select(kplus.LabelSelector.of({ labels: { tier: 'data' } }));
    it.workload.podMetadata.addLabel('tier', 'data');
    const { metadata, spec } = rendered(it.chart)['Service/db-client'];
    expect(metadata.annotations).toEqual({ a: 'b' });
    expect(spec.selector).toEqual({ ...LABELS, role: 'primary', tier: 'data' });
    expect(spec.ipFamilyPolicy).toBe('PreferDualStack');
    expect(spec.ports.map(({ name, port, targetPort }: any) => [name, port, targetPort])).toEqual([
      ['web', 80, 5432],
      ['sql', 5432, 5432],
      ['metrics', 9100, 9100],
    ]);
  });

  test('the Ingress has the namespace and the labels of the StatefulSet, and further paths are added to the same Ingress', () => {
    const it = db({ metadata: { namespace: 'data' } });
    const service = it.workload.exposeViaService({ name: 'web' });
    expect(service.exposeViaIngress('/b', { pathType: kplus.HttpIngressPathType.EXACT })).toBe(
      service.exposeViaIngress('/a'),
    );
    const backend = { service: { name: 'web', port: { number: 5432 } } };
    expect(rendered(it.chart)['Ingress/web']).toEqual({
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { labels: { ...LABELS, 'app.kubernetes.io/managed-by': 'cdk8s' }, name: 'web', namespace: 'data' },
      spec: {
        rules: [
          {
            http: {
              paths: [
                { backend, path: '/a', pathType: 'Prefix' },
                { backend, path: '/b', pathType: 'Exact' },
              ],
            },
          },
        ],
      },
    });
  });

  test('an existing cdk8s-plus Ingress can be passed to exposeViaIngress(), and accepts the exposed Service as a backend', () => {
    const it = db();
    it.container.addPort({ name: 'http', number: 8080 });
    const ingress = new kplus.Ingress(it.chart, 'Ingress', { metadata: { name: 'shared' } });
    expect(it.workload.exposeViaIngress('/', { ports: [{ port: 8080 }], ingress })).toBe(ingress);
    const all = it.workload.exposeViaService({ name: 'all' });
    ingress.addHostRule('db.example.com', '/', kplus.IngressBackend.fromService(all, { port: 8080 }));
    const backends = rendered(it.chart)['Ingress/shared'].spec.rules.map(
      (rule: any) => rule.http.paths[0].backend.service,
    );
    expect(backends).toEqual([
      { name: 'db-client', port: { number: 8080 } },
      { name: 'all', port: { number: 8080 } },
    ]);
  });

  test('the Service and the Ingress do not depend on the construct path', () => {
    const flat = chart();
    db({}, flat).workload.exposeViaIngress('/');
    const nested = chart();
    db({}, new Construct(nested, 'deep') as Chart).workload.exposeViaIngress('/');
    expect(yaml(nested)).toBe(yaml(flat));
  });

  test('the Service is validated together with the StatefulSet', () => {
    const it = db();
    it.workload.exposeViaService().bind(81);
    expect(refused(it.chart)).toMatch(
      /^\[test\/db\] service-multiport-names: Service prod\/db-client spec\.ports\[0\]\.name: /,
    );
  });

  test('the Service may not have the name of the headless Service', () => {
    const it = db();
    it.workload.exposeViaService({ name: 'db' });
    expect(refused(it.chart)).toBe(
      '[test/db] duplicate-object: StatefulSet prod/db exposeViaService("db"): "db" is the name of the headless Service: ' +
        'one Service would overwrite the other, so either the pods lose their DNS names or the clients lose their address; leave the name out, or choose another one',
    );
    const valid = db();
    valid.workload.exposeViaService();
    expect(rendered(valid.chart)['StatefulSet/db'].spec.serviceName).toBe('db');
  });

  test('an Ingress for a Service with several ports is rejected, with advice on choosing one', () => {
    const several = db();
    several.container.addPort({ name: 'metrics', number: 9100 });
    several.workload.exposeViaIngress('/x');
    expect(refused(several.chart)).toBe(
      '[test/db] declaration: StatefulSet prod/db exposeViaIngress("/x"): the Service has the ports 5432 (sql), 9100 (metrics), ' +
        'but an Ingress routes to only one; expose only the HTTP port, for example with exposeViaIngress("/x", { ports: [{ port: 5432 }] }) on the workload',
    );
  });

  test('an Ingress that is declared before any container port is rejected', () => {
    const scope = chart();
    const workload = new StatefulWorkload(scope, 'db', { replicas: 3 });
    workload.exposeViaIngress('/');
    workload.addContainer({
      image: 'example/db:1',
      ports: [{ name: 'http', number: 80 }],
      readiness: kplus.Probe.fromTcpSocket({ port: 80 }),
    });
    expect(refused(scope)).toBe(
      '[test/db] declaration: StatefulSet prod/db exposeViaIngress("/"): no container has declared a port yet, ' +
        'and an Ingress needs a port number; call addContainer() with its ports first, or pass ports: [{ port: 8080 }]',
    );
  });

  test('an Ingress in another namespace than the Service is rejected', () => {
    const it = db();
    const ingress = new kplus.Ingress(it.chart, 'Ingress', { metadata: { name: 'edge', namespace: 'edge' } });
    it.workload.exposeViaIngress('/', { ingress });
    expect(refused(it.chart)).toContain('the Ingress is in namespace "edge" and the Service in "prod"');
  });

  test('a port that no container has and the type ExternalName are each rejected with one error', () => {
    const unknown = db();
    unknown.workload.exposeViaService({ ports: [{ port: 80 }] });
    expect(refused(unknown.chart)).toBe(
      '[test/db] declaration: StatefulSet prod/db exposeViaService("db-client").ports: the Service would have no target: ' +
        'no container has the port 80; set targetPort to one of the container ports, which are 5432 (sql); or add the port to a container',
    );
    const external = db();
    external.workload.exposeViaService({ serviceType: kplus.ServiceType.EXTERNAL_NAME });
    expect(refused(external.chart)).toMatch(
      /^\[test\/db\] service-type-fields: StatefulSet prod\/db exposeViaService\("db-client"\)\.type: a Service of type ExternalName points to an external host/,
    );
  });
});

describe("the ports and the type of a workload's Services", () => {
  const errors = (use: (it: ReturnType<typeof db>) => void, props: object = {}) => {
    const it = db(props);
    use(it);
    return it.workload.findings
      .filter((f) => f.severity === 'error')
      .map(({ ruleId, path, message, fix }) => [ruleId, path, message, fix]);
  };

  test('a client Service with a port name that no container has is rejected', () => {
    expect(errors(({ workload }) => workload.addClientService({ name: 'web', ports: ['sql', 'http'] }))).toEqual([
      [
        'declaration',
        'addClientService("web").ports',
        'the Service would have no target: no container has a port named "http"',
        'use one of the container ports (sql), or add the port to a container',
      ],
    ]);
  });

  test('a NetworkPolicy with a port name that no container has is rejected', () => {
    expect(errors(({ workload }) => workload.addNetworkPolicy({ clientPorts: ['http'] }))).toEqual([
      [
        'declaration',
        'addNetworkPolicy("db").clientPorts',
        'the NetworkPolicy would allow no traffic: no container has a port named "http"',
        'use one of the container ports (sql), or add the port to a container',
      ],
    ]);
  });

  test('a client Service with an empty list of ports is rejected', () => {
    expect(errors(({ workload }) => workload.addClientService({ ports: [] }))).toEqual([
      [
        'service-type-fields',
        'addClientService("db-client").ports',
        'the list is empty: the API server rejects a Service without a port',
        'list some of the container ports (sql), or leave the list out to expose all of them',
      ],
    ]);
  });

  test('a load balancer with an empty list of ports is not advised to expose all ports', () => {
    const options = { type: kplus.ServiceType.LOAD_BALANCER, sourceRanges: ['203.0.113.0/24'], ports: [] };
    const [[, , , fix]] = errors(({ workload }) => workload.addClientService(options));
    expect(fix).toBe('list some of the container ports (sql)');
  });

  test('an appProtocols entry for an unknown port is rejected in headless, client and peer Services', () => {
    const appProtocols = { sql: 'tcp', zz: 'http' };
    expect(
      errors(
        ({ workload }) => {
          workload.addClientService({ appProtocols });
          workload.addPeerServices({ appProtocols });
        },
        { headlessService: { appProtocols } },
      ).map(([, path, message]) => [path, message]),
    ).toEqual(
      ['headlessService', 'addClientService("db-client")', 'addPeerServices'].map((path) => [
        path,
        'appProtocols has an entry for zz, but no container port has that name, so the entry has no effect',
      ]),
    );
  });

  test('a container port may be declared after the Service that names it', () => {
    expect(
      errors(({ workload, container }) => {
        workload.addClientService({ ports: ['late'], appProtocols: { late: 'http' } });
        container.addPort({ name: 'late', number: 8080 });
      }),
    ).toEqual([]);
  });

  test('a client Service of type ExternalName is rejected', () => {
    expect(errors(({ workload }) => workload.addClientService({ type: kplus.ServiceType.EXTERNAL_NAME }))).toEqual([
      [
        'service-type-fields',
        'addClientService.type',
        'a Service of type ExternalName points to an external host instead of pods, and the API server rejects it without a host name',
        'choose CLUSTER_IP, NODE_PORT or LOAD_BALANCER',
      ],
    ]);
  });

  test('a NodePort client Service accepts an externalTrafficPolicy and IP families', () => {
    const { chart, workload } = db();
    workload.addClientService({
      type: kplus.ServiceType.NODE_PORT,
      externalTrafficPolicy: ExternalTrafficPolicy.LOCAL,
      ipFamilies: [IpFamily.IPV6, IpFamily.IPV4],
      ipFamilyPolicy: IpFamilyPolicy.REQUIRE_DUAL_STACK,
    });
    expect(rendered(chart)['Service/db-client'].spec).toEqual({
      type: 'NodePort',
      externalTrafficPolicy: 'Local',
      ipFamilies: ['IPv6', 'IPv4'],
      ipFamilyPolicy: 'RequireDualStack',
      ports: [{ name: 'sql', port: 5432, targetPort: 'sql', protocol: 'TCP' }],
      selector: { 'app.kubernetes.io/name': 'db', 'app.kubernetes.io/instance': 'db' },
    });
  });
});

describe('rendering the peers of a NetworkPolicy', () => {
  const labels = { app: 'web' };

  test('renders an IP range as an ipBlock', () => {
    expect(policyPeer(kplus.NetworkPolicyIpBlock.ipv4(chart(), 'b', '198.18.0.0/15'))).toEqual([
      { ipBlock: { cidr: '198.18.0.0/15' } },
    ]);
  });

  test('renders pods as a podSelector, with one peer for each namespace that is listed by name', () => {
    const scope = chart();
    const namespaces = kplus.Namespaces.select(scope, 'n', { names: ['a', 'b'] });
    expect(policyPeer(kplus.Pods.select(scope, 'here', { labels }))).toEqual([
      { podSelector: { matchLabels: labels } },
    ]);
    expect(policyPeer(kplus.Pods.select(scope, 'there', { labels, namespaces }))).toEqual(
      ['a', 'b'].map((name) => ({
        podSelector: { matchLabels: labels },
        namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
      })),
    );
  });

  test('renders namespaces that are selected by labels as a namespaceSelector', () => {
    const scope = chart();
    const namespaces = kplus.Namespaces.select(scope, 'n', { labels: { team: 'x' } });
    expect(policyPeer(kplus.Pods.select(scope, 'pods', { labels, namespaces }))).toEqual([
      { podSelector: { matchLabels: labels }, namespaceSelector: { matchLabels: { team: 'x' } } },
    ]);
  });
});

describe('the additional Services and NetworkPolicies of a workload', () => {
  test('repeated calls of addClientService() and addNetworkPolicy() give each object its own construct id', () => {
    const { chart, workload, container } = db();
    container.addPort({ name: 'metrics', number: 9100 });
    const services = [
      workload.addClientService(),
      workload.addClientService({ name: 'db-metrics', ports: ['metrics'] }),
    ];
    const policies = [
      workload.addNetworkPolicy(),
      workload.addNetworkPolicy({ name: 'db-metrics', clientPorts: ['metrics'] }),
    ];
    expect([...services, ...policies].map((object) => object.node.id)).toEqual([
      'ClientService',
      'ClientService2',
      'NetworkPolicy',
      'NetworkPolicy2',
    ]);
    expect(rendered(chart)['Service/db-metrics'].spec.ports.map((port: any) => port.port)).toEqual([9100]);
  });

  test('the peer Services are rendered before the StatefulSet', () => {
    const { chart, workload } = db();
    workload.addPeerServices();
    expect(Testing.synth(chart).map(({ kind, metadata }) => `${kind}/${metadata.name}`)).toEqual([
      'Service/db',
      'Service/db-0-peer',
      'Service/db-1-peer',
      'Service/db-2-peer',
      'StatefulSet/db',
      'PodDisruptionBudget/db',
    ]);
  });
});
