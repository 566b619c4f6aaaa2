import { App, Chart, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { TO_OTHER_DNS_PODS } from './dns-egress';
import {
  ClusterContext,
  Disruption,
  ExternalTrafficPolicy,
  IpFamily,
  IpFamilyPolicy,
  Members,
  PeerSelection,
  PodDefaults,
  Spread,
  StatefulIdentity,
  UnhealthyPodEviction,
  UpdatePolicy,
  WhenUnsatisfiable,
} from '../../src';
import { SCALED_ELSEWHERE, db, pod, refusal, rendered, ruleIds, set } from '../support';

describe('the Kubernetes version and cluster domain of a workload', () => {
  function inContext(context: Record<string, unknown>) {
    const app = Testing.app();
    for (const [key, value] of Object.entries(context)) app.node.setContext(key, value);
    return new Chart(app as App, 'test', { namespace: 'prod' });
  }

  test('can be set once for all workloads in the context of the app', () => {
    const scope = inContext({
      [ClusterContext.KUBERNETES_VERSION]: 'v1.27.3',
      [ClusterContext.CLUSTER_DOMAIN]: 'k8s.example.org.',
    });
    const { workload } = db({}, scope);
    expect(workload.fqdn(0)).toBe('db-0.db.prod.svc.k8s.example.org');
    expect(pod(scope).containers[0].env.map((e: any) => e.name)).toEqual(['POD_NAME']);
  });

  test("come from the workload's own props in preference to the context", () => {
    const scope = inContext({ [ClusterContext.CLUSTER_DOMAIN]: 'k8s.example.org' });
    expect(db({ clusterDomain: 'other.example.org' }, scope).workload.identity.serviceFqdn).toBe(
      'db.prod.svc.other.example.org',
    );
  });

  test('determine whether a Service name that starts with a digit is rejected', () => {
    const digit = (kubernetesVersion: string) => ruleIds(db({ kubernetesVersion }, undefined, '0db').workload);
    expect([digit('1.28'), digit('1.36')]).toEqual([['service-name-dns1035'], []]);
  });

  test('are both reported if they are invalid', () => {
    const message = refusal(db({ kubernetesVersion: '28', clusterDomain: 'a b' }).chart);
    expect(message).toContain('target: StatefulSet prod/db kubernetesVersion: "28" is not valid');
    expect(message).toContain('target: StatefulSet prod/db clusterDomain: "a b" is not valid');
  });
});

describe('the disruption settings of a workload', () => {
  const budget = (disruption: Disruption | undefined, replicas = 5, more: any = {}) => {
    const { minAvailable, maxUnavailable } =
      rendered(db({ replicas, disruption, ...more }).chart)['PodDisruptionBudget/db']?.spec ?? {};
    return { minAvailable, maxUnavailable };
  };

  test.each([
    ['the default of one pod at a time', undefined, { maxUnavailable: 1 }],
    ['oneAtATime()', Disruption.oneAtATime(), { maxUnavailable: 1 }],
    ['keepMajority()', Disruption.keepMajority(), { minAvailable: 3 }],
    ['keepAtLeast()', Disruption.keepAtLeast(4), { minAvailable: 4 }],
    ['keepAtLeastPercent(), rounded up', Disruption.keepAtLeastPercent(50), { minAvailable: 3 }],
    ['atMost()', Disruption.atMost(2), { maxUnavailable: 2 }],
    ['atMostPercent(), rounded up', Disruption.atMostPercent(30), { maxUnavailable: 2 }],
    ['allowOutage()', Disruption.allowOutage('a cache'), { maxUnavailable: 1 }],
    ['blockDrains()', Disruption.blockDrains('by hand'), { minAvailable: 5 }],
  ])('the PodDisruptionBudget is rendered in whole pods for %s', (_, disruption, spec) => {
    expect(budget(disruption)).toEqual({ minAvailable: undefined, maxUnavailable: undefined, ...spec });
  });

  test('keepMajority() sets minAvailable to the smallest number above half of the replicas', () => {
    expect([3, 4, 5, 7].map((replicas) => budget(Disruption.keepMajority(), replicas).minAvailable)).toEqual([
      2, 3, 3, 4,
    ]);
  });

  test('Disruption.none() renders no PodDisruptionBudget, and acknowledges that with the given reason', () => {
    const { chart, workload } = db({ disruption: Disruption.none('the operator has one') });
    expect(Object.keys(rendered(chart))).toEqual(['Service/db', 'StatefulSet/db']);
    expect(rendered(chart)['StatefulSet/db'].metadata.annotations).toEqual({
      'cdk8s-stateful.dev/ignore': 'pdb-present: the operator has one',
    });
    expect(ruleIds(workload, 'warning')).toEqual([]);
  });

  test('a budget that blocks all drains is rejected, unless blockDrains() gives a reason', () => {
    expect(ruleIds(db({ disruption: Disruption.keepAtLeast(3) }).workload)).toEqual(['pdb-never-evictable']);
    expect(ruleIds(db({ disruption: Disruption.blockDrains('by hand, on Mondays') }).workload)).toEqual([]);
  });

  test('a quorum of two is rejected, unless allowOutage() gives a reason', () => {
    const members = Members.quorum();
    expect(ruleIds(db({ replicas: 2, members }).workload)).toContain('pdb-quorum');
    expect(
      ruleIds(db({ replicas: 2, members, disruption: Disruption.allowOutage('a test bed') }).workload),
    ).not.toContain('pdb-quorum');
  });

  test('unhealthyPodEviction is rendered as unhealthyPodEvictionPolicy', () => {
    const policy = (unhealthyPodEviction: UnhealthyPodEviction) =>
      rendered(db({ unhealthyPodEviction }).chart)['PodDisruptionBudget/db'].spec.unhealthyPodEvictionPolicy;
    expect([policy(UnhealthyPodEviction.ALWAYS_ALLOW), policy(UnhealthyPodEviction.IF_HEALTHY_BUDGET)]).toEqual([
      'AlwaysAllow',
      'IfHealthyBudget',
    ]);
  });
});

describe('the members prop', () => {
  const MEMBERS = 'cdk8s-stateful.dev/members';
  const BOOTSTRAP = 'cdk8s-stateful.dev/bootstrap';

  function of(members?: Members, replicas = 3) {
    const { chart, workload } = db({ members, replicas });
    const objects = rendered(chart);
    const { metadata, spec } = objects['StatefulSet/db'];
    return {
      workload,
      annotations: metadata.annotations,
      template: spec.template.metadata.annotations,
      policy: spec.podManagementPolicy,
      published: objects['Service/db'].spec.publishNotReadyAddresses,
      eviction: objects['PodDisruptionBudget/db'].spec.unhealthyPodEvictionPolicy,
    };
  }

  test('defaults to independent members, with no annotation, OrderedReady and AlwaysAllow', () => {
    for (const members of [undefined, Members.independent()]) {
      expect(of(members)).toMatchObject({
        annotations: undefined,
        policy: 'OrderedReady',
        published: undefined,
        eviction: 'AlwaysAllow',
      });
    }
  });

  test('with Members.quorum(), annotates the StatefulSet but not its pods, and uses IfHealthyBudget', () => {
    expect(of(Members.quorum())).toMatchObject({
      annotations: { [MEMBERS]: 'quorum' },
      template: undefined,
      policy: 'OrderedReady',
      eviction: 'IfHealthyBudget',
    });
  });

  test('with Members.primary(), uses OrderedReady, publishNotReadyAddresses and IfHealthyBudget', () => {
    expect(of(Members.primary())).toMatchObject({
      annotations: undefined,
      policy: 'OrderedReady',
      published: true,
      eviction: 'IfHealthyBudget',
    });
  });

  test('with bootstrapTogether, uses Parallel and publishNotReadyAddresses', () => {
    expect(of(Members.independent({ bootstrapTogether: true }))).toMatchObject({
      annotations: { [BOOTSTRAP]: 'together, 3' },
      policy: 'Parallel',
      published: true,
    });
  });

  test('acknowledges the warning about Parallel automatically for a quorum that bootstraps together', () => {
    const { annotations, workload } = of(Members.quorum({ bootstrapTogether: true }));
    expect(annotations['cdk8s-stateful.dev/ignore']).toBe(
      'parallel-update-drops-quorum: the members bootstrap together, which needs Parallel',
    );
    expect(ruleIds(workload, 'warning')).toEqual([]);
  });

  test('records bootstrapSize in an annotation, even after the StatefulSet is scaled up', () => {
    expect(of(Members.independent({ bootstrapTogether: true, bootstrapSize: 3 }), 5).annotations).toEqual({
      [BOOTSTRAP]: 'together, 3',
    });
  });

  test('exposes its options as readable properties', () => {
    const members = Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 });
    expect([members.decidesByMajority, members.bootstrapTogether, members.bootstrapSize]).toEqual([true, true, 3]);
    const plain = Members.independent();
    expect([plain.decidesByMajority, plain.bootstrapTogether, plain.bootstrapSize]).toEqual([false, false, undefined]);
  });
});

describe('the peer list of a workload', () => {
  const list = (members?: PeerSelection, props: any = {}) =>
    db({ replicas: 5, ...props }).workload.identity.peers('{ordinal}', { members });

  test('has every member, or the selected ones, in ascending order', () => {
    expect(list()).toBe('0,1,2,3,4');
    expect(list(PeerSelection.all())).toBe('0,1,2,3,4');
    expect(list(PeerSelection.first())).toBe('0');
    expect(list(PeerSelection.first(2))).toBe('0,1');
    expect(list(PeerSelection.others(2))).toBe('0,1,3,4');
    expect(list(PeerSelection.only(3, 1, 3))).toBe('1,3');
  });

  test('applies a selection to the actual ordinals if they do not start at 0', () => {
    expect(list(PeerSelection.first(2), { ordinalsStart: 5 })).toBe('5,6');
    expect(list(PeerSelection.others(5), { ordinalsStart: 5 })).toBe('6,7,8,9');
  });

  test('has only the initial members if they bootstrap together, unless PeerSelection.all() is used', () => {
    const members = Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 });
    expect(list(undefined, { members })).toBe('0,1,2');
    expect(list(PeerSelection.bootstrap(), { members })).toBe('0,1,2');
    expect(list(PeerSelection.all(), { members })).toBe('0,1,2,3,4');
  });

  test('has only the minimum number of members if the workload is autoscaled', () => {
    expect(list(undefined, { replicas: undefined, autoscale: { min: 2, max: 9 } })).toBe('0,1');
  });

  test('has the separator only between members', () => {
    const { identity } = db().workload;
    expect(identity.peers('{host}', { separator: ' ' })).toBe('db-0.db db-1.db db-2.db');
    expect(identity.peers('{name}', { separator: '' })).toBe('db-0db-1db-2');
    expect(identity.peers('{name}', { separator: ',', members: PeerSelection.first() })).toBe('db-0');
  });

  test('with an unknown ordinal fails the synth, while a standalone StatefulIdentity throws at once', () => {
    const { workload, chart: scope } = db({ replicas: 5 });
    workload.identity.peers('{ordinal}', { members: PeerSelection.only(5) });
    expect(refusal(scope)).toContain('[test/db] ordinal-unknown: ');
    const alone = new StatefulIdentity({ setName: 'db', serviceName: 'db', replicas: 5 });
    expect(() => alone.peers('{ordinal}', { members: PeerSelection.only(5) })).toThrow(/ordinal 5/);
  });
});

describe('pod defaults', () => {
  const of = (podDefaults?: PodDefaults, more: any = {}) => pod(db({ podDefaults, ...more }).chart);

  test('the recommended defaults meet the restricted Pod Security level, and set POD_NAME and POD_ORDINAL', () => {
    const spec = of();
    expect(spec.securityContext).toEqual({
      runAsNonRoot: true,
      runAsUser: 1000,
      runAsGroup: 1000,
      fsGroup: 1000,
      fsGroupChangePolicy: 'OnRootMismatch',
      seccompProfile: { type: 'RuntimeDefault' },
    });
    expect(spec.containers[0].securityContext).toEqual({
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
    });
    expect([spec.automountServiceAccountToken, spec.enableServiceLinks]).toEqual([false, false]);
    expect(spec.containers[0].env.map((e: any) => [e.name, e.valueFrom.fieldRef.fieldPath])).toEqual([
      ['POD_NAME', 'metadata.name'],
      ['POD_ORDINAL', "metadata.labels['apps.kubernetes.io/pod-index']"],
    ]);
  });

  test('only POD_NAME is set on a Kubernetes version without the pod-index label', () => {
    expect(of(undefined, { kubernetesVersion: '1.27' }).containers[0].env.map((e: any) => e.name)).toEqual([
      'POD_NAME',
    ]);
  });

  test('there is no default limit, pull policy, read-only root or startup probe', () => {
    const [container] = of().containers;
    expect(
      ['resources', 'imagePullPolicy', 'startupProbe', 'livenessProbe'].filter((field) => field in container),
    ).toEqual([]);
    expect('readOnlyRootFilesystem' in container.securityContext).toBe(false);
  });

  test('fsGroup is set even without runAs, so that volumes are writable', () => {
    expect(of(undefined, { runAs: undefined }).securityContext).toEqual({
      runAsNonRoot: true,
      fsGroup: 1000,
      fsGroupChangePolicy: 'OnRootMismatch',
      seccompProfile: { type: 'RuntimeDefault' },
    });
  });

  test('with PodDefaults.none(), the pod template has only what the user declared', () => {
    const { chart } = db({ podDefaults: PodDefaults.none(), runAs: undefined, selector: { app: 'x' } });
    const { template } = set(chart).spec;
    expect(template.metadata).toEqual({ labels: { app: 'x' } });
    expect(template.spec).toEqual({
      containers: [
        {
          image: 'example/db:1',
          name: 'main',
          ports: [{ containerPort: 5432, name: 'sql' }],
          volumeMounts: [{ mountPath: '/data', name: 'data' }],
          readinessProbe: { failureThreshold: 3, tcpSocket: { port: 5432 } },
        },
      ],
    });
  });

  test('a default is overridden by the prop for the same field', () => {
    const spec = of(undefined, {
      enableServiceLinks: true,
      automountServiceAccountToken: true,
      securityContext: { ensureNonRoot: false, fsGroup: 5 },
    });
    expect([spec.enableServiceLinks, spec.automountServiceAccountToken]).toEqual([true, true]);
    expect([spec.securityContext.runAsNonRoot, spec.securityContext.fsGroup]).toEqual([false, 5]);
  });
});

describe('service options', () => {
  test('the headless Service accepts a name, IP families, appProtocols, annotations and publishNotReadyAddresses', () => {
    const { chart } = db({
      headlessService: {
        name: 'db-headless',
        publishNotReadyAddresses: true,
        appProtocols: { sql: 'example.com/sql' },
        ipFamilies: [IpFamily.IPV6, IpFamily.IPV4],
        ipFamilyPolicy: IpFamilyPolicy.PREFER_DUAL_STACK,
        annotations: { a: 'b' },
      },
    });
    const service = rendered(chart)['Service/db-headless'];
    expect(service.metadata.annotations).toEqual({ a: 'b' });
    expect(service.spec).toEqual({
      clusterIP: 'None',
      ipFamilies: ['IPv6', 'IPv4'],
      ipFamilyPolicy: 'PreferDualStack',
      ports: [{ appProtocol: 'example.com/sql', name: 'sql', port: 5432, protocol: 'TCP', targetPort: 5432 }],
      publishNotReadyAddresses: true,
      selector: { 'app.kubernetes.io/instance': 'db', 'app.kubernetes.io/name': 'db' },
      type: 'ClusterIP',
    });
    expect(rendered(chart)['StatefulSet/db'].spec.serviceName).toBe('db-headless');
  });

  test('the IpFamily and IpFamilyPolicy enums have the values of the Kubernetes API', () => {
    expect([Object.values(IpFamily), Object.values(IpFamilyPolicy)]).toEqual([
      ['IPv4', 'IPv6'],
      ['SingleStack', 'PreferDualStack', 'RequireDualStack'],
    ]);
  });

  test('a client Service accepts a type, ports, session affinity, a load balancer class, a traffic policy, appProtocols and annotations', () => {
    const { chart, workload, container } = db();
    container.addPort({ name: 'metrics', number: 9100 });
    workload.addClientService({
      name: 'db-read',
      type: kplus.ServiceType.LOAD_BALANCER,
      sourceRanges: ['203.0.113.0/24'],
      ports: ['sql'],
      sticky: true,
      loadBalancerClass: 'example.com/internal',
      externalTrafficPolicy: ExternalTrafficPolicy.LOCAL,
      appProtocols: { sql: 'example.com/sql' },
      annotations: { a: 'b' },
    });
    const { metadata, spec } = rendered(chart)['Service/db-read'];
    expect(metadata.annotations).toEqual({ a: 'b' });
    expect(spec).toEqual({
      externalTrafficPolicy: ExternalTrafficPolicy.LOCAL,
      loadBalancerClass: 'example.com/internal',
      loadBalancerSourceRanges: ['203.0.113.0/24'],
      ports: [{ appProtocol: 'example.com/sql', name: 'sql', port: 5432, protocol: 'TCP', targetPort: 'sql' }],
      selector: { 'app.kubernetes.io/instance': 'db', 'app.kubernetes.io/name': 'db' },
      sessionAffinity: 'ClientIP',
      type: 'LoadBalancer',
    });
  });

  test('a client Service without options is called <set>-client, has every port, and publishes only ready pods', () => {
    const { chart, workload } = db();
    workload.addClientService();
    expect(rendered(chart)['Service/db-client'].spec).toEqual({
      ports: [{ name: 'sql', port: 5432, protocol: 'TCP', targetPort: 'sql' }],
      selector: { 'app.kubernetes.io/instance': 'db', 'app.kubernetes.io/name': 'db' },
      type: 'ClusterIP',
    });
  });

  test('a client Service for one ordinal also selects by the pod-name label', () => {
    const { chart, workload } = db();
    workload.addClientService({ name: 'db-primary', ordinal: 0 });
    expect(rendered(chart)['Service/db-primary'].spec.selector['statefulset.kubernetes.io/pod-name']).toBe('db-0');
  });

  test('a NetworkPolicy allows ingress from the pods and the listed clients, and egress to the pods and DNS', () => {
    const { chart, workload } = db();
    const client = kplus.Pods.select(chart, 'clients', { labels: { app: 'web' } });
    workload.addNetworkPolicy({ name: 'db-closed', clients: [client], clientPorts: ['sql'], restrictEgress: true });
    const members = {
      podSelector: { matchLabels: { 'app.kubernetes.io/instance': 'db', 'app.kubernetes.io/name': 'db' } },
    };
    expect(rendered(chart)['NetworkPolicy/db-closed'].spec).toEqual({
      ...members,
      policyTypes: ['Ingress', 'Egress'],
      ingress: [
        { from: [members] },
        { from: [{ podSelector: { matchLabels: { app: 'web' } } }], ports: [{ port: 5432, protocol: 'TCP' }] },
      ],
      egress: [
        { to: [members] },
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
});

describe('the spread prop', () => {
  const constraints = (spread?: Spread, more: any = {}) =>
    pod(db({ spread, ...more }).chart).topologySpreadConstraints?.map(
      ({ labelSelector: _, ...constraint }: any) => constraint,
    );
  const HOST = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway' };
  const ZONE = { maxSkew: 1, topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'ScheduleAnyway' };

  test('defaults to ScheduleAnyway over hosts and zones, except for a single replica or with PodDefaults.none()', () => {
    expect(constraints()).toEqual([HOST, ZONE]);
    expect(constraints(Spread.soft())).toEqual([HOST, ZONE]);
    expect(constraints(undefined, { replicas: 1, disruption: Disruption.allowOutage('a test') })).toBeUndefined();
    expect(constraints(undefined, { podDefaults: PodDefaults.none() })).toBeUndefined();
    expect(
      constraints(undefined, {
        replicas: undefined,
        autoscale: { min: 1, max: 3 },
        acknowledge: SCALED_ELSEWHERE,
        disruption: Disruption.allowOutage('a test'),
      }),
    ).toEqual([HOST, ZONE]);
  });

  test('uses DoNotSchedule for hosts and ScheduleAnyway for zones with Spread.perHost()', () => {
    expect(constraints(Spread.perHost())).toEqual([{ ...HOST, whenUnsatisfiable: 'DoNotSchedule' }, ZONE]);
  });

  test('replaces the default constraints with Spread.of(), and removes them with Spread.none()', () => {
    expect(
      constraints(
        Spread.of({
          topologyKey: 'rack',
          maxSkew: 2,
          whenUnsatisfiable: WhenUnsatisfiable.DO_NOT_SCHEDULE,
          minDomains: 3,
        }),
      ),
    ).toEqual([{ maxSkew: 2, minDomains: 3, topologyKey: 'rack', whenUnsatisfiable: 'DoNotSchedule' }]);
    expect(constraints(Spread.none())).toBeUndefined();
  });

  test('uses the selector of the StatefulSet in each constraint, even a custom selector', () => {
    const { chart } = db({ selector: { app: 'x' } });
    expect(pod(chart).topologySpreadConstraints.map((c: any) => c.labelSelector)).toEqual([
      { matchLabels: { app: 'x' } },
      { matchLabels: { app: 'x' } },
    ]);
  });
});

describe('the updatePolicy prop', () => {
  const strategy = (updatePolicy?: UpdatePolicy, more: any = {}) =>
    set(db({ updatePolicy, ...more }).chart).spec.updateStrategy;

  test('defaults to a RollingUpdate of all pods', () => {
    expect(strategy()).toEqual({ type: 'RollingUpdate' });
    expect(strategy(UpdatePolicy.rolling())).toEqual({ type: 'RollingUpdate' });
  });

  test('renders fromOrdinal as a partition relative to the start ordinal', () => {
    expect(strategy(UpdatePolicy.rolling({ fromOrdinal: 2 }))).toEqual({
      type: 'RollingUpdate',
      rollingUpdate: { partition: 2 },
    });
    expect(strategy(UpdatePolicy.rolling({ fromOrdinal: 6 }), { ordinalsStart: 5 })).toEqual({
      type: 'RollingUpdate',
      rollingUpdate: { partition: 1 },
    });
    expect(strategy(UpdatePolicy.rolling({ fromOrdinal: 0 }))).toEqual({
      type: 'RollingUpdate',
      rollingUpdate: { partition: 0 },
    });
  });

  test('warns about a fromOrdinal above the last ordinal, and rejects one below the first', () => {
    expect(ruleIds(db({ updatePolicy: UpdatePolicy.rolling({ fromOrdinal: 3 }) }).workload, 'warning')).toEqual([
      'partition-below-replicas',
    ]);
    expect(ruleIds(db({ ordinalsStart: 5, updatePolicy: UpdatePolicy.rolling({ fromOrdinal: 4 }) }).workload)).toEqual([
      'update-strategy-valid',
    ]);
  });

  test('renders maxUnavailable without a warning on a Kubernetes version that supports it', () => {
    const props = { updatePolicy: UpdatePolicy.rolling({ maxUnavailable: 2 }), kubernetesVersion: '1.37' };
    expect(strategy(props.updatePolicy, props)).toEqual({
      type: 'RollingUpdate',
      rollingUpdate: { maxUnavailable: 2 },
    });
    expect(ruleIds(db(props).workload, 'warning')).toEqual([]);
  });

  test('renders OnDelete without any parameters', () => {
    expect(strategy(UpdatePolicy.onDelete())).toEqual({ type: 'OnDelete' });
  });
});
