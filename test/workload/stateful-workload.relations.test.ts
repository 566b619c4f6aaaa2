import { Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { TO_OTHER_DNS_PODS } from './dns-egress';
import { Disruption, ExternalTrafficPolicy, Members, StatefulWorkload } from '../../src';
import { SCALED_ELSEWHERE, chart, db, pod, refusal, rendered, ruleIds, set } from '../support';

describe('the PodDisruptionBudget of a StatefulWorkload', () => {
  const spec = (props: object) => rendered(db(props).chart)['PodDisruptionBudget/db']?.spec;

  test.each([
    ['allows one eviction at a time by default', {}, { maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' }],
    [
      'uses IfHealthyBudget for a quorum',
      { members: Members.quorum() },
      { maxUnavailable: 1, unhealthyPodEvictionPolicy: 'IfHealthyBudget' },
    ],
    [
      'keeps three of five pods with keepMajority()',
      { replicas: 5, disruption: Disruption.keepMajority() },
      { minAvailable: 3, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
    ],
    [
      'rounds keepAtLeastPercent() up to whole pods',
      { replicas: 5, disruption: Disruption.keepAtLeastPercent(50) },
      { minAvailable: 3, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
    ],
    [
      'rounds atMostPercent() up to whole pods',
      { replicas: 5, disruption: Disruption.atMostPercent(21) },
      { maxUnavailable: 2, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
    ],
    [
      'sets maxUnavailable with atMost()',
      { replicas: 5, disruption: Disruption.atMost(2) },
      { maxUnavailable: 2, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
    ],
    [
      'sets minAvailable with keepAtLeast()',
      { replicas: 5, disruption: Disruption.keepAtLeast(4) },
      { minAvailable: 4, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
    ],
    [
      'keeps all pods with blockDrains()',
      { disruption: Disruption.blockDrains('moved by hand') },
      { minAvailable: 3, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
    ],
  ])('%s', (_, props, expected) => {
    expect(spec(props)).toEqual({
      ...expected,
      selector: { matchLabels: { 'app.kubernetes.io/name': 'db', 'app.kubernetes.io/instance': 'db' } },
    });
  });

  test('is left out with Disruption.none(), whose reason acknowledges the rule pdb-present', () => {
    const { chart: scope, workload } = db({ disruption: Disruption.none('an operator owns the budget') });
    expect(spec({ disruption: Disruption.none('x') })).toBeUndefined();
    expect(workload.budget).toBeUndefined();
    expect(set(scope).metadata.annotations['cdk8s-stateful.dev/ignore']).toBe(
      'pdb-present: an operator owns the budget',
    );
    expect(ruleIds(workload, 'warning')).toEqual([]);
  });

  test.each([
    ['replicas is set to 1', { replicas: 1 }],
    ['replicas defaults to 1', { replicas: undefined }],
    ['replicas is 1 with atMost(1)', { replicas: 1, disruption: Disruption.atMost(1) }],
    ['the autoscaling minimum is 1', { replicas: undefined, autoscale: { min: 1, max: 3 } }],
  ])('does not ask what a drain should do if %s', (_, props) => {
    expect(db(props).workload.findings.map(({ ruleId }) => ruleId)).not.toContain('pdb-single-replica');
  });

  test.each([
    ['allowOutage()', { disruption: Disruption.allowOutage('a cache') }],
    ['blockDrains()', { disruption: Disruption.blockDrains('moved by hand') }],
    ['Disruption.none()', { disruption: Disruption.none('the platform has one') }],
    ['the acknowledge prop', { acknowledge: { 'pdb-single-replica': 'a cache' } }],
    [
      'a hand-written ignore annotation',
      { metadata: { annotations: { 'cdk8s-stateful.dev/ignore': 'pdb-single-replica: a cache' } } },
    ],
  ])('causes no warning or error for one replica with %s', (_, props) => {
    const { workload } = db({ replicas: 1, ...props });
    expect(ruleIds(workload).concat(ruleIds(workload, 'warning'))).toEqual([]);
  });

  test('gets only the error pdb-never-evictable for one replica with keepAtLeast(1)', () => {
    expect(ruleIds(db({ replicas: 1, disruption: Disruption.keepAtLeast(1) }).workload)).toEqual([
      'pdb-never-evictable',
    ]);
  });

  test('causes no error for the default of one replica if the workload has an autoscaler', () => {
    const { workload } = db({ replicas: undefined, acknowledge: SCALED_ELSEWHERE });
    workload.markHasAutoscaler();
    expect(ruleIds(workload)).toEqual([]);
  });

  test('is rejected for a quorum of two unless allowOutage() is used', () => {
    expect(ruleIds(db({ replicas: 2, members: Members.quorum() }).workload)).toEqual(['pdb-quorum']);
    expect(
      ruleIds(
        db({ replicas: 2, members: Members.quorum(), disruption: Disruption.allowOutage('a test cluster') }).workload,
      ),
    ).toEqual([]);
  });

  test('is rejected if it lets a drain evict the majority of a quorum', () => {
    expect(ruleIds(db({ members: Members.quorum(), disruption: Disruption.atMost(2) }).workload)).toEqual([
      'pdb-quorum',
    ]);
  });

  test('is rejected if it blocks every drain without blockDrains()', () => {
    expect(ruleIds(db({ disruption: Disruption.keepAtLeast(3) }).workload)).toEqual(['pdb-never-evictable']);
  });
});

describe('Services for clients and network policies', () => {
  test('a client Service publishes only ready pods, and targets ports by name', () => {
    const { chart: scope, workload } = db({ members: Members.quorum({ bootstrapTogether: true }) });
    workload.addClientService({
      type: kplus.ServiceType.LOAD_BALANCER,
      sourceRanges: ['203.0.113.0/24'],
      sticky: true,
      externalTrafficPolicy: ExternalTrafficPolicy.LOCAL,
      annotations: { a: 'b' },
    });
    const service = rendered(scope)['Service/db-client'];
    expect(service.metadata.annotations).toEqual({ a: 'b' });
    expect(service.spec).toEqual({
      type: 'LoadBalancer',
      loadBalancerSourceRanges: ['203.0.113.0/24'],
      sessionAffinity: 'ClientIP',
      externalTrafficPolicy: ExternalTrafficPolicy.LOCAL,
      selector: { 'app.kubernetes.io/name': 'db', 'app.kubernetes.io/instance': 'db' },
      ports: [{ name: 'sql', port: 5432, targetPort: 'sql', protocol: 'TCP' }],
    });
    expect(ruleIds(workload)).toEqual([]);
  });

  test('a workload can have several client Services, including one for a single ordinal', () => {
    const { chart: scope, workload } = db();
    workload.addClientService();
    workload.addClientService({ name: 'db-primary', ordinal: 0 });
    expect(rendered(scope)['Service/db-primary'].spec.selector).toEqual({
      'app.kubernetes.io/name': 'db',
      'app.kubernetes.io/instance': 'db',
      'statefulset.kubernetes.io/pod-name': 'db-0',
    });
    expect(workload.findings.filter((f) => f.severity !== 'info')).toEqual([]);
  });

  test('an unnamed container port gets a generated name, and is targeted by number', () => {
    const scope = chart();
    const workload = new StatefulWorkload(scope, 'db', { replicas: 3 });
    workload.addContainer({
      image: 'example/db:1',
      portNumber: 5432,
      readiness: kplus.Probe.fromTcpSocket({ port: 5432 }),
    });
    workload.addClientService();
    expect(rendered(scope)['Service/db-client'].spec.ports).toEqual([
      { name: 'tcp-5432', port: 5432, targetPort: 5432, protocol: 'TCP' },
    ]);
  });

  test('a client Service with a port that no container has is rejected', () => {
    const { chart: scope, workload } = db();
    workload.addClientService({ ports: ['http'] });
    expect(refusal(scope)).toContain('no container has a port named "http"; use one of the container ports (sql)');
  });

  test('a NetworkPolicy allows the pods to reach each other and DNS, and allows the listed clients', () => {
    const { chart: scope, workload } = db();
    const client = new kplus.Deployment(scope, 'web', {
      metadata: { namespace: 'front' },
      containers: [{ image: 'example/web:1' }],
    });
    workload.addNetworkPolicy({
      clients: [client, kplus.NetworkPolicyIpBlock.ipv4(scope, 'b', '198.18.0.0/15')],
      restrictEgress: true,
    });
    expect(rendered(scope)['NetworkPolicy/db'].spec).toEqual({
      podSelector: { matchLabels: { 'app.kubernetes.io/name': 'db', 'app.kubernetes.io/instance': 'db' } },
      policyTypes: ['Ingress', 'Egress'],
      ingress: [
        {
          from: [
            { podSelector: { matchLabels: { 'app.kubernetes.io/name': 'db', 'app.kubernetes.io/instance': 'db' } } },
          ],
        },
        {
          from: [
            {
              podSelector: { matchLabels: { 'cdk8s.io/metadata.addr': expect.any(String) } },
              namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'front' } },
            },
            { ipBlock: { cidr: '198.18.0.0/15' } },
          ],
          ports: [{ port: 5432, protocol: 'TCP' }],
        },
      ],
      egress: [
        {
          to: [
            { podSelector: { matchLabels: { 'app.kubernetes.io/name': 'db', 'app.kubernetes.io/instance': 'db' } } },
          ],
        },
        {
          ports: [
            { port: 53, protocol: 'UDP' },
            { port: 53, protocol: 'TCP' },
          ],
        },
        ...TO_OTHER_DNS_PODS,
      ],
    });
  });

  test("the connections, isolation and scheduling APIs of cdk8s-plus select the pods by the workload's own labels", () => {
    const own = { 'app.kubernetes.io/name': 'db', 'app.kubernetes.io/instance': 'db' };
    const { chart: scope, workload } = db({ isolate: true, metadata: { namespace: 'prod' } });
    const other = new kplus.Deployment(scope, 'web', {
      metadata: { namespace: 'prod' },
      containers: [{ image: 'example/web:1', portNumber: 80 }],
    });
    workload.connections.allowFrom(other);
    workload.scheduling.spread({ weight: 1 });
    other.scheduling.separate(workload);
    const policies = Testing.synth(scope).filter((o) => o.kind === 'NetworkPolicy');
    expect(
      policies.filter(
        (p) =>
          JSON.stringify(p.spec.podSelector.matchLabels) ===
          JSON.stringify({ 'app.kubernetes.io/instance': 'db', 'app.kubernetes.io/name': 'db' }),
      ),
    ).toHaveLength(2);
    expect(
      pod(scope).affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].podAffinityTerm
        .labelSelector.matchLabels,
    ).toEqual(own);
  });
});

test('a StatefulWorkload can be used by cdk8s-plus as a pod selector and as a scaling target', () => {
  const { workload } = db();
  expect(workload.toPodSelectorConfig().namespaces).toEqual({ names: ['prod'] });
  expect(workload.toScalingTarget()).toEqual({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    name: 'db',
    replicas: 3,
    containers: workload.containers,
  });
});

describe('autoscaling', () => {
  const hpa = (workload: StatefulWorkload) =>
    new kplus.HorizontalPodAutoscaler(workload, 'hpa', {
      target: workload,
      minReplicas: 3,
      maxReplicas: 6,
      metrics: [kplus.Metric.resourceCpu(kplus.MetricTarget.averageUtilization(70))],
    });
  const scalable = (props: object) => {
    const scope = chart();
    const workload = new StatefulWorkload(scope, 'shard', props);
    workload.addContainer({
      image: 'example/shard:1',
      resources: { cpu: { request: kplus.Cpu.units(1) } },
      readiness: kplus.Probe.fromCommand(['true']),
    });
    return { scope, workload };
  };

  test('with an autoscale range, replicas is omitted, peers() lists the minimum, and pod names are valid up to the maximum', () => {
    const { scope, workload } = scalable({ autoscale: { min: 3, max: 6 } });
    hpa(workload);
    expect(set(scope, 'shard').spec.replicas).toBeUndefined();
    expect(workload.peers('{name}')).toBe('shard-0,shard-1,shard-2');
    expect(workload.fqdn(5)).toBe('shard-5.shard.prod.svc.cluster.local');
    expect(ruleIds(workload)).toEqual([]);
  });

  test('an autoscaler is accepted without a range if nothing is computed from the number of replicas', () => {
    const { scope, workload } = scalable({});
    hpa(workload);
    expect(Testing.synth(scope).map((o) => o.kind)).toContain('HorizontalPodAutoscaler');
  });

  test('an autoscaler is rejected if a peer list is computed from a fixed number of replicas', () => {
    const { scope, workload } = scalable({});
    workload.peers('{name}');
    hpa(workload);
    expect(refusal(scope)).toContain('autoscaler-derived');
  });

  test('autoscale is rejected together with replicas, or if its minimum exceeds its maximum', () => {
    expect(ruleIds(scalable({ replicas: 3, autoscale: { min: 3, max: 6 } }).workload)).toEqual([
      'replicas-or-autoscale',
    ]);
    expect(ruleIds(scalable({ autoscale: { min: 4, max: 3 } }).workload)).toEqual(['replicas-or-autoscale']);
  });
});
