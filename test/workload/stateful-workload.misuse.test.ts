import { ApiObject, JsonPatch, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import {
  Disruption,
  ExternalTrafficPolicy,
  IdentitySnapshot,
  Members,
  PeerSelection,
  PodDisruptionBudget,
} from '../../src';
import { app, chart, db, pod, refusal, rendered, ruleIds, set, SCALED_ELSEWHERE } from '../support';

const IGNORE = 'cdk8s-stateful.dev/ignore';

describe('using the claims and containers of another workload', () => {
  test("mounting a claim in another workload's container is rejected, because each pod would get an empty directory", () => {
    const scope = chart();
    const [a, b] = [db({}, scope, 'a'), db({}, scope, 'b')];
    a.workload
      .claim('wal', { storage: Size.gibibytes(1) })
      .mount(a.container, '/wal')
      .mount(b.container, '/wal');
    expect(refusal(scope)).toContain(
      '[test/b] declaration: StatefulSet prod/b claim("wal").mount: container "main" mounts the volume claim template "wal" of another workload, test/a: ',
    );
    expect(ruleIds(a.workload)).toEqual([]);
  });

  test("attaching a device to another workload's container, or extending that container, is rejected", () => {
    const scope = chart();
    const [a, b] = [db({}, scope, 'a'), db({}, scope, 'b')];
    a.workload
      .claim('raw', { storage: Size.gibibytes(1), volumeMode: kplus.PersistentVolumeMode.BLOCK })
      .attach(a.container, '/dev/x')
      .attach(b.container, '/dev/x');
    b.workload.extendContainer(a.container, { probePortNames: true });
    expect(ruleIds(a.workload)).toEqual(['declaration']);
    expect(ruleIds(b.workload)).toEqual(['declaration']);
  });

  test('a container from attachContainer() belongs to the workload, and may mount its claims', () => {
    const { chart: scope, workload } = db();
    const attached = new kplus.Container({ name: 'two', image: 'example/two:1' });
    workload.claim('more', { storage: Size.gibibytes(1) }).mount(attached, '/more');
    workload.attachContainer(attached);
    expect(ruleIds(workload)).toEqual([]);
    expect(pod(scope).volumes).toBeUndefined();
  });
});

describe('one mistake gives only one finding', () => {
  /** An info tells of no mistake. */
  const all = (...workloads: Array<ReturnType<typeof db>>) =>
    workloads.flatMap(({ workload }) =>
      workload.findings.filter(({ severity }) => severity !== 'info').map(({ ruleId, message }) => [ruleId, message]),
    );

  test('when a client Service has a misspelt port name', () => {
    const it = db();
    it.workload.addClientService({ ports: ['slq'] });
    expect(all(it)).toEqual([['declaration', 'the Service would have no target: no container has a port named "slq"']]);
  });

  test('when two workloads have the same name, and the finding names both', () => {
    const scope = chart();
    expect(all(db({}, scope), db({ metadata: { name: 'db' } }, scope, 'other'))).toEqual([
      [
        'duplicate-object',
        'test/db and test/other both declare the workload "db": when they are applied, the last one silently overwrites the first',
      ],
    ]);
  });

  test("when only another workload's container mounts a claim, and the finding names that workload", () => {
    const scope = chart();
    const [a, b] = [db({}, scope, 'a'), db({}, scope, 'b')];
    a.workload.claim('wal', { storage: Size.gibibytes(1) }).mount(b.container, '/wal');
    expect(all(a, b)).toEqual([
      [
        'declaration',
        'container "main" mounts the volume claim template "wal" of another workload, test/a: each pod would get an empty directory instead',
      ],
    ]);
  });

  test('when a port number is NaN', () => {
    const it = db();
    it.workload.addContainer({ name: 'two', image: 'example/two:1', ports: [{ name: 'x', number: NaN }] });
    expect(all(it)).toEqual([
      ['container-port-valid', 'containerPort NaN is not a port number in container "two"; the pod cannot be created'],
    ]);
  });
});

describe('autoscaling a StatefulWorkload', () => {
  test('the autoscale range is written as an annotation, and the PodDisruptionBudget is computed from its minimum', () => {
    const { chart: scope, workload } = db({
      replicas: undefined,
      autoscale: { min: 3, max: 5 },
      disruption: Disruption.keepMajority(),
    });
    expect(ruleIds(workload).concat(ruleIds(workload, 'warning'))).toEqual(['autoscaler-budget', 'autoscaler-missing']);
    workload.acknowledge('autoscaler-missing', 'the platform scales it');
    expect(ruleIds(workload).concat(ruleIds(workload, 'warning'))).toEqual(['autoscaler-budget']);
    workload.acknowledge('autoscaler-budget', 'the added pods do not vote');
    expect(set(scope).metadata.annotations['cdk8s-stateful.dev/replicas']).toBe('3-5');
    expect(IdentitySnapshot.complete(scope).text).toContain('minAvailable 2 of 3: a drain may take 1');
  });

  test('a HorizontalPodAutoscaler is rejected if it exceeds the autoscale range, or if replicas is fixed', () => {
    const hpa = (props: object, min: number) => {
      const it = db(props);
      new ApiObject(it.chart, 'hpa', {
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: 'db' },
        spec: {
          minReplicas: min,
          maxReplicas: 9,
          scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' },
        },
      });
      return ruleIds(it.workload);
    };
    expect(hpa({}, 3)).toEqual(['hpa-owns-replicas']);
    expect(hpa({ replicas: undefined, autoscale: { min: 3, max: 5 } }, 3)).toEqual(['hpa-owns-replicas']);
  });

  test('an autoscaler is rejected if a PodDisruptionBudget or certificate names were computed from a fixed number of replicas', () => {
    const scaled = (use: (w: ReturnType<typeof db>) => void, props: object = {}) => {
      const it = db({ replicas: undefined, acknowledge: SCALED_ELSEWHERE, ...props });
      use(it);
      it.workload.markHasAutoscaler();
      return ruleIds(it.workload);
    };
    expect(scaled(({ workload }) => workload.identity.tlsNames())).toEqual(['autoscaler-derived']);
    expect(scaled(() => undefined, { disruption: Disruption.atMostPercent(50) })).toContain('autoscaler-derived');
    expect(scaled(() => undefined)).toEqual([]);
  });
});

describe('the annotation that lists acknowledged findings', () => {
  test('keeps both hand-written lines and those from acknowledge(), whichever is set first', () => {
    const { chart: scope, workload } = db({
      replicas: 0,
      metadata: { annotations: { [IGNORE]: 'replicas-zero: parked' } },
    });
    workload.acknowledge('stateful-without-storage', 'ok');
    expect(set(scope).metadata.annotations[IGNORE]).toBe('replicas-zero: parked\nstateful-without-storage: ok');
    const later = db({ replicas: 1, disruption: Disruption.allowOutage('a cache') });
    later.workload.metadata.addAnnotation(IGNORE, 'replicas-zero: never');
    expect(ruleIds(later.workload, 'warning')).toEqual([]);
    expect(set(later.chart).metadata.annotations[IGNORE].split('\n')[0]).toBe('replicas-zero: never');
  });
});

describe('the environment variables of a container', () => {
  test("the user's own POD_NAME is moved before the variables that refer to it", () => {
    const { chart: scope, workload } = db();
    workload.addContainer({
      name: 'two',
      image: 'example/two:1',
      envVariables: {
        URL: kplus.EnvValue.fromValue(workload.self('http://{fqdn}')),
        POD_NAME: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAME),
      },
    });
    expect(pod(scope).containers[1].env.map((e: any) => e.name)).toEqual(['POD_ORDINAL', 'POD_NAME', 'URL']);
  });
});

describe('security', () => {
  test('adding a capability still drops all the others', () => {
    const { chart: scope, workload } = db();
    workload.addContainer({
      name: 'two',
      image: 'example/two:1',
      securityContext: { capabilities: { add: [kplus.Capability.NET_BIND_SERVICE] } },
    });
    expect(pod(scope).containers[1].securityContext.capabilities).toEqual({ add: ['NET_BIND_SERVICE'], drop: ['ALL'] });
  });

  test('with isolate: true, the pods can still reach each other and DNS', () => {
    const { chart: scope } = db({ isolate: true });
    const policies = Testing.synth(scope).filter((o) => o.kind === 'NetworkPolicy');
    expect(policies.map((p) => p.metadata.name)).toEqual(['db']);
    const firstPorts = policies[0].spec.egress.map(({ ports }: any) => ports?.[0].port);
    expect(firstPorts).toEqual([undefined, 53, 5353, 8053]);
  });
});

describe('peer lists and commands by ordinal', () => {
  test('PeerSelection.bootstrap() is rejected for five replicas unless bootstrapSize is set', () => {
    const { workload } = db({ replicas: 5 });
    workload.addPodFile('/etc/peers', workload.peers('{name}', { members: PeerSelection.bootstrap() }));
    expect(ruleIds(workload)).toEqual(['bootstrap-range-unstated']);
  });

  test('PeerSelection.only() may name any ordinal up to the autoscaling maximum', () => {
    const { workload } = db({ replicas: undefined, autoscale: { min: 2, max: 4 } });
    expect(workload.peers('{name}', { members: PeerSelection.only(3) })).toBe('db-3');
  });

  test('byOrdinal() rejects ordinals that do not exist and empty commands', () => {
    const { workload } = db();
    workload.byOrdinal({ ordinals: { 99: ['a'], x: ['b'] }, others: [] });
    expect(workload.findings.filter((f) => f.ruleId === 'declaration').map((f) => f.message)).toEqual([
      'the StatefulSet has no pod with ordinal 99, so that command would never run',
      'the StatefulSet has no pod with ordinal NaN, so that command would never run',
      'a command is empty: the container would run its args',
    ]);
  });
});

describe('Services', () => {
  test('a client Service is rejected if no container declares a port', () => {
    const scope = chart();
    const { workload } = db({}, scope);
    const bare = new (workload.constructor as any)(scope, 'bare', { replicas: 3 });
    bare.addContainer({ image: 'example/x:1' });
    bare.addClientService();
    expect(refusal(scope)).toContain(
      'no container declares a port, and the API server rejects a client Service without one',
    );
  });

  test('an externalTrafficPolicy on a ClusterIP Service, and an appProtocol for an unknown port, are rejected', () => {
    const { workload } = db({ headlessService: { appProtocols: { zz: 'http' } } });
    workload.addClientService({ externalTrafficPolicy: ExternalTrafficPolicy.LOCAL });
    expect(workload.findings.filter((f) => f.severity === 'error').map((f) => [f.ruleId, f.path])).toEqual([
      ['service-type-fields', 'addClientService'],
      ['declaration', 'headlessService'],
    ]);
  });

  test('several client Services and NetworkPolicies can be added, and a duplicate name is reported', () => {
    const { workload, chart: scope } = db();
    for (let i = 0; i < 3; i++) workload.addClientService();
    workload.addNetworkPolicy();
    workload.addNetworkPolicy({ name: 'more' });
    expect(refusal(scope)).toContain('duplicate-object: Service prod/db-client');
  });
});

describe('patches and versions', () => {
  test('a JSON patch that cannot be applied fails the synth with its operation and path', () => {
    const { chart: scope, workload } = db();
    workload.statefulSet.addJsonPatch(JsonPatch.replace('/spec/nope/x', 1));
    expect(refusal(scope)).toContain(
      'the JSON patch {"op":"replace","path":"/spec/nope/x","value":1} cannot be applied',
    );
  });

  test('the unsupported Kubernetes version 1.26 is rejected', () => {
    expect(ruleIds(db({ kubernetesVersion: '1.26' }).workload)).toEqual(['target']);
  });
});

describe('an overlapping PodDisruptionBudget in the same chart', () => {
  const budget = (scope: ReturnType<typeof chart>) =>
    new ApiObject(scope, 'pdb', {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'mine' },
      spec: { minAvailable: 1, selector: { matchLabels: { 'app.kubernetes.io/name': 'db' } } },
    });

  test('is reported even if it is added after the findings were first read', () => {
    const { chart: scope, workload } = db();
    expect(ruleIds(workload)).toEqual([]);
    budget(scope);
    expect(ruleIds(workload)).toContain('pdb-overlap');
    expect(refusal(scope)).toContain('pdb-overlap');
  });

  test('is reported if it is added between two synths, and no longer once it is fixed', () => {
    const { chart: scope } = db();
    Testing.synth(scope);
    const mine = budget(scope);
    expect(refusal(scope)).toContain('pdb-overlap');
    mine.addJsonPatch(JsonPatch.replace('/spec/selector/matchLabels', { other: 'x' }));
    expect(app(scope).synthYaml()).toContain('name: mine');
  });
});

test('a PodDisruptionBudget for other pods in the chart causes no error for the workload', () => {
  const { chart: scope, workload } = db();
  new kplus.Deployment(scope, 'web', {
    podMetadata: { labels: { app: 'web' } },
    containers: [{ image: 'example/web:1' }],
  });
  new ApiObject(scope, 'pdb', {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    spec: { minAvailable: 1, selector: { matchLabels: { app: 'web' } } },
  });
  expect(ruleIds(workload)).toEqual([]);
  expect(Testing.synth(scope)).toHaveLength(5);
});

test('a standalone PodDisruptionBudget is named after its construct id', () => {
  const scope = chart();
  new PodDisruptionBudget(scope, 'web', { replicas: 3, selector: { app: 'web' }, members: Members.quorum() });
  expect(Object.keys(rendered(scope))).toEqual(['PodDisruptionBudget/web']);
});

test.each<[string, unknown]>([
  ['updatePolicy', 'OnDelete'],
  ['updatePolicy', { type: 'OnDelete' }],
  ['minReady', 10],
  ['terminationGracePeriod', '30s'],
  ['spread', 'zones'],
])('%s: %j, which JavaScript lets through, is an error that names the prop', (path, value) => {
  const { findings } = db({ [path]: value }).workload;
  expect(findings.filter(({ severity }) => severity === 'error')).toMatchObject([
    { path, message: expect.stringContaining('has the wrong type') },
  ]);
});
