import { Chart, Size, Testing, Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import * as fc from 'fast-check';
import {
  ExternalTrafficPolicy,
  IpFamily,
  IpFamilyPolicy,
  Spread,
  StatefulWorkload,
  StatefulWorkloadProps,
  TerminationMessagePolicy,
  UpdatePolicy,
} from '../../src';
import { sampleSize } from '../sample';
import { chart, db, refusal, ruleIds } from '../support';
import { build, Declaration, declarations, render, madeValid } from './arbitraries/declaration';

describe('for any valid generated StatefulWorkload', () => {
  const renderings = new Map<string, ReturnType<typeof render>>();
  /** Every invariant is tested with the same declarations, which are rendered once. */
  function once(d: ReturnType<typeof madeValid>): ReturnType<typeof render> {
    const key = JSON.stringify(d);
    return renderings.get(key) ?? renderings.set(key, render(d)).get(key)!;
  }

  const invariant = (check: (rendered: ReturnType<typeof render>, d: ReturnType<typeof madeValid>) => void) => () =>
    fc.assert(
      fc.property(declarations.map(madeValid), (d) => check(once(d), d)),
      { numRuns: sampleSize(60) },
    );

  test(
    'there is no error, and no warning other than those that its options imply',
    invariant(({ workload }) => {
      const chosen = ['min-ready-seconds-parallel', 'quorum-size'];
      expect(workload.findings.filter((f) => f.severity !== 'info' && !chosen.includes(f.ruleId))).toEqual([]);
    }),
  );

  test(
    'serviceName names the headless Service, which is in the same namespace',
    invariant(({ service, set }) => {
      expect(set.spec.serviceName).toBe(service.metadata.name);
      expect(set.metadata.namespace).toBe(service.metadata.namespace);
      expect(service.spec.clusterIP).toBe('None');
    }),
  );

  test(
    'the selectors of the StatefulSet, the Service and the PodDisruptionBudget match the pod labels',
    invariant(({ service, set, budget }) => {
      const { labels } = set.spec.template.metadata;
      for (const selector of [set.spec.selector.matchLabels, service.spec.selector, budget.spec.selector.matchLabels]) {
        expect(Object.keys(selector).length).toBeGreaterThan(0);
        expect(labels).toMatchObject(selector);
        expect(Object.values(selector)).toContain(set.metadata.name);
      }
    }),
  );

  test(
    'the PodDisruptionBudget allows at least one eviction, and keeps the majority of a quorum',
    invariant(({ budget, set }, d) => {
      const { minAvailable, maxUnavailable } = budget.spec;
      const allowed = minAvailable === undefined ? maxUnavailable : d.replicas - minAvailable;
      expect([minAvailable, maxUnavailable].filter((v) => v !== undefined)).toEqual([expect.any(Number)]);
      expect(allowed).toBeGreaterThanOrEqual(1);
      if (d.quorum) expect(d.replicas - allowed).toBeGreaterThan(d.replicas / 2);
      expect(set.spec.replicas).toBe(d.replicas);
    }),
  );

  test(
    'PVCs are called <claim>-<set>-<ordinal>, and every claim template is mounted',
    invariant(({ workload, set }, d) => {
      expect(workload.identity.pods.map((pod) => pod.claims)).toEqual(
        Array.from({ length: d.replicas }, (_, i) => d.claims.map((claim) => `${claim}-${d.name}-${d.start + i}`)),
      );
      const mounts = set.spec.template.spec.containers
        .flatMap((c: any) => c.volumeMounts ?? [])
        .map((m: any) => m.name);
      expect((set.spec.volumeClaimTemplates ?? []).map((c: any) => c.metadata.name)).toEqual([...d.claims]);
      expect([...mounts].sort()).toEqual([...d.claims].sort());
      expect(set.spec.template.spec.volumes).toBeUndefined();
    }),
  );

  test(
    'labels have at most 63 characters, names at most 253, and the revision label still fits',
    invariant(({ workload, set }, d) => {
      const labels = Object.values(set.spec.template.metadata.labels) as string[];
      expect(Math.max(...labels.map((l) => l.length))).toBeLessThanOrEqual(63);
      expect(`${d.name}-${'9'.repeat(10)}`.length).toBeLessThanOrEqual(63);
      for (const pod of workload.identity.pods) {
        expect(pod.name.length).toBeLessThanOrEqual(63);
        expect(Math.max(pod.fqdn.length, ...pod.claims.map((c) => c.length))).toBeLessThanOrEqual(253);
        expect(pod.fqdn.split('.').every((part) => part.length <= 63)).toBe(true);
      }
    }),
  );

  test(
    'the headless Service has every container port once, with a name and the same port and targetPort',
    invariant(({ service }, d) => {
      const ports = service.spec.ports ?? [];
      expect(ports.map((p: any) => p.port).sort()).toEqual([...d.ports].sort());
      expect(ports.every((p: any) => p.port === p.targetPort && p.name)).toBe(true);
    }),
  );

  test(
    'peers() lists every initial member with its full DNS name, starting at the first ordinal',
    invariant(({ set }, d) => {
      const known = Array.from(
        { length: d.replicas },
        (_, i) => `${d.name}-${d.start + i}=${d.name}-${d.start + i}.${d.name}.${d.namespace}.svc.${d.domain}`,
      );
      expect(set.spec.template.spec.containers.map((c: any) => c.args[0])).toEqual(
        Array(d.containers).fill(known.join(',')),
      );
    }),
  );

  test(
    "self() builds the pod's own DNS name from the POD_NAME variable",
    invariant(({ set }, d) => {
      expect(set.spec.template.spec.containers.map((c: any) => c.args[1])).toEqual(
        Array(d.containers).fill(`$(POD_NAME).${d.name}.${d.namespace}.svc.${d.domain}`),
      );
    }),
  );

  test(
    'Parallel and publishNotReadyAddresses are set if and only if the members bootstrap together',
    invariant(({ service, set }, d) => {
      expect([set.spec.podManagementPolicy, service.spec.publishNotReadyAddresses]).toEqual(
        d.together ? ['Parallel', true] : ['OrderedReady', undefined],
      );
    }),
  );

  test(
    'the rolling update partition is the first ordinal to update, counted from the start ordinal',
    invariant(({ set }, d) => {
      const partition = set.spec.updateStrategy.rollingUpdate.partition;
      expect(partition).toBe(Math.min(d.from, d.replicas - 1));
    }),
  );

  test('two synths give the same bytes', async () => {
    await fc.assert(
      fc.property(declarations.map(madeValid), (d) => {
        const chart = new Chart(Testing.app(), 'test');
        build(chart, d);
        expect(Yaml.stringify(...Testing.synth(chart))).toBe(Yaml.stringify(...Testing.synth(chart)));
      }),
      { numRuns: sampleSize(30) },
    );
  });

  test('the manifests do not depend on the construct path', async () => {
    const paths = fc.array(fc.stringMatching(/^[a-z]{1,8}$/), { maxLength: 4 });
    await fc.assert(
      fc.property(declarations.map(madeValid), paths, fc.stringMatching(/^[a-z]{1,8}$/), (d, path, chartId) => {
        const at = (id: string, ids: string[]) => {
          const chart = new Chart(Testing.app(), id);
          build(
            ids.reduce<Construct>((scope, name) => new Construct(scope, name), chart),
            d,
          );
          return Yaml.stringify(...Testing.synth(chart));
        };
        expect(at(chartId, path)).toBe(at('test', []));
      }),
      { numRuns: sampleSize(40) },
    );
  });
});

describe('for any valid generated StatefulWorkload with peer Services', () => {
  const POD_NAME = 'statefulset.kubernetes.io/pod-name';

  /** A declaration with peer Services; a Service with an address needs a port. */
  const withPeers = declarations.map(madeValid).map((d) => ({ ...d, ports: d.ports.length > 0 ? d.ports : [80] }));

  function render(d: Declaration) {
    const chart = new Chart(Testing.app(), 'test');
    const workload = build(chart, d);
    const services = workload.addPeerServices();
    const objects = Testing.synth(chart);
    const names = new Set(services.map((service) => service.name));
    return {
      workload,
      objects,
      set: objects.find((o) => o.kind === 'StatefulSet'),
      peers: objects.filter((o) => o.kind === 'Service' && names.has(o.metadata.name)),
    };
  }

  const renderings = new Map<string, ReturnType<typeof render>>();
  /** Every invariant is tested with the same declarations, which are rendered once. */
  function once(d: Declaration): ReturnType<typeof render> {
    const key = JSON.stringify(d);
    return renderings.get(key) ?? renderings.set(key, render(d)).get(key)!;
  }

  const invariant = (check: (rendered: ReturnType<typeof render>, d: Declaration) => void) => () =>
    fc.assert(
      fc.property(withPeers, (d) => check(once(d), d)),
      { numRuns: sampleSize(50) },
    );

  test(
    'there is no error, and no warning other than those that its options imply',
    invariant(({ workload }) => {
      const chosen = ['min-ready-seconds-parallel', 'quorum-size', 'peer-services-unused'];
      expect(workload.findings.filter((f) => f.severity !== 'info' && !chosen.includes(f.ruleId))).toEqual([]);
    }),
  );

  test(
    'each pod has one Service, which selects it by its pod name and its labels',
    invariant(({ workload, set, peers }, d) => {
      expect(peers.map((service) => service.spec.selector[POD_NAME])).toEqual(
        Array.from({ length: d.replicas }, (_, i) => `${d.name}-${d.start + i}`),
      );
      expect(peers.map((service) => service.metadata.name)).toEqual(workload.identity.pods.map((pod) => pod.peerName));
      for (const { spec } of peers) {
        const { [POD_NAME]: _, ...others } = spec.selector;
        expect(set.spec.template.metadata.labels).toMatchObject(others);
      }
    }),
  );

  test(
    'the Service names are unique DNS labels that start with a letter, with DNS names directly below the namespace',
    invariant(({ workload, objects, peers }, d) => {
      const services = objects.filter((o) => o.kind === 'Service').map((o) => o.metadata.name);
      expect(new Set(services).size).toBe(d.replicas + 1);
      for (const service of peers) expect(service.metadata.name).toMatch(/^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$/);
      expect(workload.identity.pods.map((pod) => pod.peerFqdn)).toEqual(
        peers.map((service) => `${service.metadata.name}.${d.namespace}.svc.${d.domain}`),
      );
    }),
  );

  test(
    'each Service has a cluster IP, publishes pods that are not ready, and has the same port and targetPort',
    invariant(({ peers }, d) => {
      for (const { spec } of peers) {
        expect([spec.type, spec.clusterIP, spec.publishNotReadyAddresses]).toEqual(['ClusterIP', undefined, true]);
        expect(spec.ports.map((port: any) => port.port).sort()).toEqual([...d.ports].sort());
        expect(spec.ports.every((port: any) => port.port === port.targetPort)).toBe(true);
      }
    }),
  );

  test('scaling up adds one Service for each new pod, and leaves the existing Services unchanged', async () => {
    await fc.assert(
      fc.property(withPeers, fc.integer({ min: 1, max: 5 }), (d, more) => {
        const [small, large] = [d, { ...d, replicas: d.replicas + more }].map((of) =>
          render(of).peers.map((service) => Yaml.stringify(service)),
        );
        expect(large.slice(0, small.length)).toEqual(small);
        expect(large.length - small.length).toBe(more);
      }),
      { numRuns: sampleSize(30) },
    );
  });

  test(
    'every Service is rendered before the StatefulSet',
    invariant(({ objects, peers }) => {
      const at = objects.findIndex((o) => o.kind === 'StatefulSet');
      for (const service of peers) expect(objects.indexOf(service)).toBeLessThan(at);
    }),
  );
});

describe('a StatefulWorkload with props that Kubernetes would not accept', () => {
  /** Props that a pod or the API server refuses, and the rule that says so before anything is written. */
  const REFUSED: ReadonlyArray<readonly [what: string, props: StatefulWorkloadProps, rule: string]> = [
    ['a negative user id', { runAs: -1 }, 'pod-security-ids'],
    ['a negative fsGroup', { securityContext: { fsGroup: -1 } }, 'pod-security-ids'],
    ['a negative supplemental group', { supplementalGroups: [-5] }, 'pod-security-ids'],
    ['an invalid label in nodeSelector', { nodeSelector: { 'bad key!': 'x y' } }, 'template-pod-valid'],
    ['an invalid priorityClassName', { priorityClassName: 'Bad Name' }, 'template-pod-valid'],
    ['an invalid runtimeClassName', { runtimeClassName: 'A_B' }, 'template-pod-valid'],
    ['a spread with an empty topologyKey', { spread: Spread.of({ topologyKey: '' }) }, 'spread-valid'],
    ['a spread with a maxSkew of 0', { spread: Spread.of({ topologyKey: 'zone', maxSkew: 0 }) }, 'spread-valid'],
    [
      'two spreads with the same topologyKey',
      { spread: Spread.of({ topologyKey: 'zone' }, { topologyKey: 'zone', maxSkew: 2 }) },
      'spread-valid',
    ],
    [
      'minDomains in a spread that is not DoNotSchedule',
      { spread: Spread.of({ topologyKey: 'zone', minDomains: 2 }) },
      'spread-valid',
    ],
    [
      'the same IP family twice',
      { headlessService: { ipFamilies: [IpFamily.IPV4, IpFamily.IPV4] } },
      'service-ip-families',
    ],
    [
      'two IP families with SingleStack',
      { headlessService: { ipFamilies: [IpFamily.IPV4, IpFamily.IPV6], ipFamilyPolicy: IpFamilyPolicy.SINGLE_STACK } },
      'service-ip-families',
    ],
    [
      'a rolling update with a maxUnavailable of 0',
      { updatePolicy: UpdatePolicy.rolling({ maxUnavailable: 0 }) },
      'max-unavailable-valid',
    ],
    [
      'a version label in the selector',
      {
        selector: {
          'app.kubernetes.io/name': 'db',
          'app.kubernetes.io/instance': 'db',
          'app.kubernetes.io/version': '1.2',
        },
      },
      'selector-labels-stable',
    ],
    ['an invalid namespace name', { metadata: { namespace: 'Bad_NS' } }, 'object-name-valid'],
  ];

  test.each(REFUSED)('fails the synth for %s', (_, props, rule) => {
    const { chart: scope, workload } = db(props);
    expect([...new Set(ruleIds(workload))]).toEqual([rule]);
    expect(refusal(scope)).toContain(`[test/db] ${rule}: `);
  });

  test('gets a warning for an invalid schedulerName', () => {
    expect(ruleIds(db({ schedulerName: 'Bad Name!' }).workload, 'warning')).toEqual(['template-pod-valid']);
  });

  const AFTER: ReadonlyArray<
    readonly [what: string, change: (w: StatefulWorkload, c: kplus.Container) => void, rule: string]
  > = [
    [
      'a client Service of type ExternalName',
      (w) => w.addClientService({ type: kplus.ServiceType.EXTERNAL_NAME }),
      'service-type-fields',
    ],
    [
      'an externalTrafficPolicy in lower case',
      (w) =>
        w.addClientService({
          type: kplus.ServiceType.NODE_PORT,
          externalTrafficPolicy: 'local' as ExternalTrafficPolicy,
        }),
      'service-type-fields',
    ],
    ['an invalid NetworkPolicy name', (w) => w.addNetworkPolicy({ name: 'Bad_Name' }), 'object-name-valid'],
    [
      'a dataSource that the API server would drop',
      (w, c) => w.claim('old', { storage: Size.gibibytes(1), dataSource: { kind: 'Bad', name: '' } }).mount(c, '/old'),
      'vct-data-source',
    ],
    [
      'two volume devices at the same path',
      (w, c) =>
        ['a', 'b'].forEach((name) =>
          w
            .claim(name, { storage: Size.gibibytes(1), volumeMode: kplus.PersistentVolumeMode.BLOCK })
            .attach(c, '/dev/xvda'),
        ),
      'volume-device-valid',
    ],
    [
      'a volume device at a relative path',
      (w, c) =>
        w
          .claim('a', { storage: Size.gibibytes(1), volumeMode: kplus.PersistentVolumeMode.BLOCK })
          .attach(c, 'dev/xvda'),
      'volume-device-valid',
    ],
    [
      'an unknown terminationMessagePolicy',
      (w, c) => w.extendContainer(c, { terminationMessagePolicy: 'file' as TerminationMessagePolicy }),
      'template-pod-valid',
    ],
  ];

  test.each(AFTER)('fails the synth for %s', (_, change, rule) => {
    const { chart: scope, workload, container } = db();
    change(workload, container);
    expect([...new Set(ruleIds(workload))]).toEqual([rule]);
    expect(refusal(scope)).toContain(`[test/db] ${rule}: `);
  });

  test('gets a warning for a key that the referenced ConfigMap in the chart does not have', () => {
    const { chart: scope, workload, container } = db({}, chart());
    const settings = new kplus.ConfigMap(scope, 'settings', { metadata: { name: 'settings' }, data: { a: '1' } });
    container.env.addVariable('B', kplus.EnvValue.fromConfigMap(settings, 'b'));
    expect(ruleIds(workload, 'warning')).toEqual(['referenced-objects-exist']);
  });
});
