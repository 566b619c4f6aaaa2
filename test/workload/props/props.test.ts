import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ClusterContext, Disruption, Members, StatefulWorkloadProps, UpdatePolicy } from '../../../src';
import { describeArgument } from '../../../src/io/describe-argument';
import { entriesWithoutValue } from '../../../src/workload/props/entries-without-value';
import { settings } from '../../../src/workload/stages/cluster-settings';
import { SCALED_ELSEWHERE, chart, db, mistakes, ruleIds, set } from '../../support';

describe('the props of a StatefulWorkload', () => {
  const IGNORE = 'cdk8s-stateful.dev/ignore';

  test('the members prop is recorded in annotations of the StatefulSet, not of its pods', () => {
    const { metadata, spec } = set(db({ members: Members.quorum({ bootstrapTogether: true }) }).chart);
    expect(metadata.annotations).toEqual({
      'cdk8s-stateful.dev/bootstrap': 'together, 3',
      'cdk8s-stateful.dev/ignore': 'parallel-update-drops-quorum: the members bootstrap together, which needs Parallel',
      'cdk8s-stateful.dev/members': 'quorum',
    });
    expect(spec.template.metadata.annotations).toBeUndefined();
  });

  test('the autoscale prop is recorded in an annotation, and replicas is omitted', () => {
    const { metadata, spec } = set(
      db({ replicas: undefined, autoscale: { min: 2, max: 5 }, acknowledge: SCALED_ELSEWHERE }).chart,
    );
    expect([metadata.annotations['cdk8s-stateful.dev/replicas'], spec.replicas]).toEqual(['2-5', undefined]);
  });

  test('each acknowledged rule gets one line in the ignore annotation with its latest reason, and hand-written lines for other rules are kept', () => {
    const { chart: scope, workload } = db({
      metadata: { annotations: { [IGNORE]: 'by-hand: kept\nreplicas-zero: old' } },
      acknowledge: { 'replicas-zero': 'first' },
    });
    workload.acknowledge('pdb-overlap', 'two\n words');
    workload.acknowledge('replicas-zero', 'second');
    expect(set(scope).metadata.annotations[IGNORE].split('\n').sort()).toEqual([
      'by-hand: kept',
      'pdb-overlap: two words',
      'replicas-zero: second',
    ]);
  });

  test('an acknowledgement of an unknown rule, or without a reason, is rejected', () => {
    expect(ruleIds(db({ acknowledge: { 'no-such-rule': 'x' } }).workload)).toEqual(['acknowledgement']);
    expect(ruleIds(db({ acknowledge: { 'replicas-zero': ' ' } }).workload)).toEqual(['acknowledgement']);
  });

  test('autoscale is rejected together with replicas, or if it is not a valid range', () => {
    expect(ruleIds(db({ replicas: 3, autoscale: { min: 1, max: 3 } }).workload)).toContain('replicas-or-autoscale');
    expect(
      [
        { min: -1, max: 3 },
        { min: 3, max: 2 },
      ].map((autoscale) => ruleIds(db({ replicas: undefined, autoscale }).workload).includes('replicas-or-autoscale')),
    ).toEqual([true, true]);
  });

  test('a bootstrapSize that is zero, fractional or larger than replicas is rejected', () => {
    const size = (bootstrapSize: number) =>
      ruleIds(db({ members: Members.quorum({ bootstrapTogether: true, bootstrapSize }) }).workload);
    expect([size(0), size(1.5), size(4)]).toEqual([['bootstrap-size'], ['bootstrap-size'], ['bootstrap-size']]);
    expect(size(3)).toEqual([]);
  });

  test('a peer list for five members that bootstrap together is rejected unless bootstrapSize is set or the finding is acknowledged', () => {
    const members = (bootstrapSize?: number) => Members.quorum({ bootstrapTogether: true, bootstrapSize });
    const listed = (props: any) => {
      const { workload } = db({ replicas: 5, ...props });
      workload.addPodFile('/etc/peers', workload.peers('{fqdn}'));
      return ruleIds(workload);
    };
    expect(listed({ members: members() })).toEqual(['bootstrap-range-unstated']);
    expect(listed({ members: members(5) })).toEqual([]);
    // One member can only have started as one.
    expect(listed({ members: members(), replicas: 1, disruption: Disruption.allowOutage('a test') })).toEqual([]);
    expect(listed({ members: members(), acknowledge: { 'bootstrap-range-unstated': 'a new set' } })).toEqual([]);
  });

  test('an autoscaler is rejected if a peer list was computed from a fixed number of replicas', () => {
    const scope = chart();
    const { workload } = db({}, scope);
    workload.peers('{fqdn}');
    new kplus.HorizontalPodAutoscaler(scope, 'hpa', { target: workload, maxReplicas: 5 });
    expect(ruleIds(workload)).toContain('autoscaler-derived');
  });

  test('an unknown placeholder and a duplicate claim name are both reported', () => {
    const { workload } = db();
    workload.peers('{nmae}');
    workload.claim('data', { storage: { toKibibytes: () => 1 } as any });
    expect(ruleIds(workload)).toEqual(expect.arrayContaining(['peer-template', 'vct-duplicate-name']));
  });
});

describe('describing a wrong argument in an error message', () => {
  const circular: any = { kind: 'X' };
  circular.self = circular;

  test.each<[unknown, string]>([
    [undefined, 'undefined'],
    [null, 'null'],
    [3, '3'],
    [3n, '3'],
    [Symbol('x'), 'Symbol(x)'],
    ['x', '"x"'],
    [{ a: [1] }, '{"a":[1]}'],
    [[1], '[1]'],
    [Object.create(null), '{}'],
    [Promise.resolve(), 'a Promise'],
    [Buffer.from('x'), 'a Buffer'],
    [() => 1, 'the function'],
    [circular, 'an object that cannot be written as JSON'],
    [{ a: 10n }, 'an object that cannot be written as JSON'],
    [new Chart(new App(), 'test'), 'the Chart "test"'],
    ['x'.repeat(99), `"${'x'.repeat(76)}…`],
  ])(
    'gives a short, readable text for a value of any type, such as a symbol, a Promise, a circular object or a long string (case %#)',
    (value, text) => {
      expect(describeArgument(value)).toBe(text);
    },
  );
});

describe('map entries without a value', () => {
  const none: any = undefined;
  const paths = ({ workload }: ReturnType<typeof db>) => mistakes(workload).map(({ ruleId, path }) => [ruleId, path]);

  test('an undefined or null value is reported with its key, and an empty string is accepted', () => {
    expect(entriesWithoutValue('labels', { a: none, b: null, c: '', d: 'x' }).map(({ field }) => field)).toEqual([
      'labels["a"]',
      'labels["b"]',
    ]);
    expect(entriesWithoutValue('labels', undefined)).toEqual([]);
  });

  test('an undefined label, annotation or nodeSelector value is reported once, even if it goes on several objects', () => {
    expect(
      paths(
        db({
          metadata: { labels: { team: none } },
          nodeSelector: { disk: none },
          podMetadata: { annotations: { note: none } },
        }),
      ),
    ).toEqual([
      ['entry-without-value', 'nodeSelector["disk"]'],
      ['entry-without-value', 'podMetadata.annotations["note"]'],
      ['entry-without-value', 'metadata.labels["team"]'],
    ]);
  });

  test('an environment variable whose value is undefined is rejected unless the finding is acknowledged', () => {
    const it = db();
    it.container.env.addVariable('TOKEN', kplus.EnvValue.fromValue(none));
    it.container.env.addVariable('NODE', kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.NODE_NAME));
    it.container.env.addVariable('EMPTY', kplus.EnvValue.fromValue(''));
    expect(paths(it)).toEqual([['entry-without-value', 'envVariables["TOKEN"]']]);
    it.workload.acknowledge('entry-without-value', 'the server takes an empty token for none');
    expect(paths(it)).toEqual([]);
  });

  test('an undefined entry in envVariables, and an undefined label of a claim, are rejected', () => {
    const it = db();
    it.workload.addContainer({ name: 'two', image: 'example/two:1', envVariables: { X: none } });
    expect(paths(it)).toEqual([['entry-without-value', 'envVariables["X"]']]);
    const claimed = db();
    claimed.workload
      .claim('wal', { storage: Size.gibibytes(1), labels: { team: none } })
      .mount(claimed.container, '/wal');
    expect(paths(claimed)).toEqual([['entry-without-value', 'claim("wal").labels["team"]']]);
  });
});

describe('pod labels and the selector', () => {
  test('a pod label that contradicts the selector gives one error, not one for each object that selects the pods', () => {
    const { workload } = db({ podMetadata: { labels: { 'app.kubernetes.io/name': 'x', 'tier': 'db' } } });
    expect(
      workload.findings
        .filter((f) => f.severity === 'error')
        .map(({ ruleId, path, message, fix }) => [ruleId, path, message, fix]),
    ).toEqual([
      [
        'selector-matches-template',
        'podMetadata.labels["app.kubernetes.io/name"]',
        'the pod label would be "x", but the selector requires "db": the API server rejects the StatefulSet, and its Service and PodDisruptionBudget select no pods',
        'leave the label out here, or set it in selector or app',
      ],
    ]);
  });

  test('a contradicting pod label that is added after the declaration is reported at spec.selector', () => {
    const { workload } = db();
    workload.podMetadata.addLabel('app.kubernetes.io/name', 'x');
    expect(workload.findings.filter((f) => f.severity === 'error').map((f) => f.path)).toContain('spec.selector');
  });

  test('pod labels that repeat or extend the selector are accepted', () => {
    expect(
      db({ podMetadata: { labels: { 'app.kubernetes.io/name': 'db', 'tier': 'db' } } }).workload.findings.filter(
        (f) => f.severity === 'error',
      ),
    ).toEqual([]);
  });
});

describe('validating replicas, ordinals and durations', () => {
  const found = (props: StatefulWorkloadProps) =>
    db(props)
      .workload.findings.filter((f) => f.severity !== 'info')
      .map(({ severity, ruleId, path, message, fix }) => [severity, ruleId, path, message, fix]);

  const rolling = (fromOrdinal: number) => ({ updatePolicy: UpdatePolicy.rolling({ fromOrdinal }) });

  test('rejects a fromOrdinal below the first ordinal, in an error that names updatePolicy.fromOrdinal and its valid range', () => {
    expect(found({ ordinalsStart: 5, ...rolling(2) })).toEqual([
      [
        'error',
        'update-strategy-valid',
        'updatePolicy.fromOrdinal',
        'fromOrdinal is 2, but the lowest ordinal is 5: the partition would be -3, and the API server rejects the StatefulSet',
        'write an ordinal from 5 to 7, or leave it out to update every pod',
      ],
    ]);
  });

  test.each([
    [{}, 7, 0, 2],
    [{ ordinalsStart: 10 }, 22, 10, 12],
  ])('gives one warning for a fromOrdinal above the last ordinal, with the props %j', (props, from, first, last) => {
    expect(found({ ...props, ...rolling(from) })).toEqual([
      [
        'warning',
        'partition-below-replicas',
        'updatePolicy.fromOrdinal',
        `fromOrdinal is ${from}, but the highest ordinal is ${last}: no pod is ever updated, and a deleted pod is recreated from the old revision`,
        `write an ordinal from ${first} to ${last}, or acknowledge that updates are held back`,
      ],
    ]);
  });

  test('accepts a fromOrdinal within the ordinals or the autoscale range, and a higher one if it is acknowledged', () => {
    expect(found({ ...rolling(7), acknowledge: { 'partition-below-replicas': 'frozen' } })).toEqual([]);
    expect(found({ ordinalsStart: 5, ...rolling(7) })).toEqual([]);
    expect(
      found({
        replicas: undefined,
        autoscale: { min: 2, max: 4 },
        ...rolling(3),
        acknowledge: { 'autoscaler-missing': 'x' },
      }),
    ).toEqual([]);
  });

  test.each([
    [1.5, 2.5],
    [1, 2.5],
    [-1, 3],
    [0, 0],
    [NaN, 3],
    [4, 3],
    [1, Infinity],
  ])('rejects the autoscale range from %d to %d with one error', (min, max) => {
    expect(found({ replicas: undefined, autoscale: { min, max } })).toEqual([
      [
        'error',
        'replicas-or-autoscale',
        'autoscale',
        `{ min: ${min}, max: ${max} } is not a valid range of replicas`,
        'write integers, with min at least 0, and max at least 1 and at least min',
      ],
    ]);
  });

  test.each([-1, 2.5, NaN])(
    'rejects %d replicas with one error, even if other values are computed from them',
    (replicas) => {
      const { workload } = db({ replicas, members: Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }) });
      workload.peers('{name}');
      expect(workload.findings.filter((f) => f.severity !== 'info').map((f) => [f.ruleId, f.path])).toEqual([
        [replicas === -1 ? 'ordinals-nonnegative' : 'integer-fields', 'spec.replicas'],
      ]);
    },
  );

  test('rejects durations that are not whole seconds, suggests the next whole second, and renders valid ones', () => {
    expect(found({ minReady: Duration.millis(1500), terminationGracePeriod: Duration.millis(500) })).toEqual([
      [
        'error',
        'declaration',
        'minReady',
        '1.5 seconds is not a whole number: the API server accepts only an integer for minReadySeconds',
        'write Duration.seconds(2)',
      ],
      [
        'error',
        'declaration',
        'terminationGracePeriod',
        '0.5 seconds is not a whole number: the API server accepts only an integer for terminationGracePeriodSeconds',
        'write Duration.seconds(1)',
      ],
    ]);
    const { spec } = set(db({ minReady: Duration.minutes(1), terminationGracePeriod: Duration.millis(2000) }).chart);
    expect([spec.minReadySeconds, spec.template.spec.terminationGracePeriodSeconds]).toEqual([60, 2]);
  });
});

describe('the target Kubernetes version and cluster domain', () => {
  function scope(context: Record<string, unknown> = {}): Chart {
    const chart = new Chart(Testing.app(), 'test');
    Object.entries(context).forEach(([key, value]) => chart.node.setContext(key, value));
    return chart;
  }

  test('the defaults are all supported versions and cluster.local', () => {
    expect(settings(scope(), undefined, undefined)).toEqual({
      target: { minor: 38, older: [35, 36, 37], clusterDomain: 'cluster.local' },
      problems: [],
    });
  });

  test.each([
    ['1.27', 27],
    ['v1.31', 31],
    ['1.28.15', 28],
    ['1.33.1-gke.100', 33],
    ['v1.30.2+k3s1', 30],
  ])('the version %s is read as 1.%d', (version, minor) => {
    expect(settings(scope(), version, undefined)).toMatchObject({ target: { minor }, problems: [] });
  });

  test.each(['1.26', '2.0', 'latest', '', '1', '1.28.x', 'v1.1000'])(
    'the version %j is rejected, and validation continues with the default versions',
    (version) => {
      const { target, problems } = settings(scope(), version, undefined);
      expect(target).toMatchObject({ minor: 38, older: [35, 36, 37] });
      expect(problems).toMatchObject([
        { field: 'kubernetesVersion', message: expect.stringContaining(`${JSON.stringify(version)} is not valid`) },
      ]);
    },
  );

  test('leading and trailing dots are removed from a cluster domain', () => {
    expect(settings(scope(), undefined, '.k8s.example.org.').target.clusterDomain).toBe('k8s.example.org');
  });

  test.each(['', 'Cluster.Local', 'a..b', 'a_b', '-a', 'undefined', 'k8s.undefined', 'null'])(
    'the cluster domain %j is rejected',
    (domain) => {
      expect(settings(scope(), undefined, domain).problems).toMatchObject([
        { field: 'clusterDomain', message: expect.stringContaining(`${JSON.stringify(domain)} is not valid`) },
      ]);
    },
  );

  test('props take precedence over the context of the app', () => {
    const context = scope({
      [ClusterContext.KUBERNETES_VERSION]: '1.33',
      [ClusterContext.CLUSTER_DOMAIN]: 'k8s.example.org',
    });
    expect(settings(context, undefined, undefined).target).toEqual({ minor: 33, clusterDomain: 'k8s.example.org' });
    expect(settings(context, '1.30', 'other.example').target).toEqual({ minor: 30, clusterDomain: 'other.example' });
  });

  test('resolving the same version twice returns one shared object, so that workloads can be grouped by their target', () => {
    expect(settings(scope(), '1.30', undefined).target).toBe(settings(scope(), '1.30', undefined).target);
    expect(settings(scope(), '1.30', undefined).target).not.toBe(settings(scope(), '1.31', undefined).target);
  });

  test('the cluster domain "undefined" is reported once, and not again for the DNS names that contain it', () => {
    const { workload, container } = db({ clusterDomain: `${undefined}` });
    container.env.addVariable('PEERS', kplus.EnvValue.fromValue(workload.peers('{fqdn}')));
    expect(mistakes(workload).map(({ ruleId, path }) => [ruleId, path])).toEqual([['target', 'clusterDomain']]);
  });
});

describe('the port of a probe or hook', () => {
  const asked = (props: Partial<kplus.ContainerProps>) => {
    const { workload } = db();
    workload.addContainer({ name: 'two', image: 'example/two:1', ...props });
    return mistakes(workload).map(({ ruleId, severity, path }) => [ruleId, severity, path]);
  };

  test('an omitted port, which cdk8s-plus turns into 80, is rejected if the container declares only other ports', () => {
    expect(
      asked({
        ports: [{ number: 9000 }],
        readiness: kplus.Probe.fromTcpSocket(),
        lifecycle: { preStop: kplus.Handler.fromHttpGet('/stop') },
      }),
    ).toEqual([
      ['probe-port-exists', 'error', 'addContainer("two").readiness'],
      ['probe-port-exists', 'error', 'addContainer("two").lifecycle.preStop'],
    ]);
  });

  test('an omitted port gets a warning if the container declares no ports', () => {
    expect(asked({ readiness: kplus.Probe.fromHttpGet('/') })).toEqual([
      ['probe-port-exists', 'warning', 'addContainer("two").readiness'],
    ]);
  });

  test.each<[string, Partial<kplus.ContainerProps>]>([
    [
      'the probes and hooks name the port 1',
      {
        ports: [{ number: 1 }],
        readiness: kplus.Probe.fromTcpSocket({ port: 1 }),
        lifecycle: { preStop: kplus.Handler.fromHttpGet('/stop', { port: 1 }) },
      },
    ],
    ['the container sets portNumber', { portNumber: 9000, readiness: kplus.Probe.fromTcpSocket() }],
    ['the container declares port 80', { ports: [{ number: 80 }], readiness: kplus.Probe.fromHttpGet('/') }],
    ['the probe sets its port', { ports: [{ number: 9000 }], readiness: kplus.Probe.fromTcpSocket({ port: 9000 }) }],
    ['the probe is a command', { ports: [{ number: 9000 }], readiness: kplus.Probe.fromCommand(['true']) }],
  ])('a probe is accepted if %s', (_, props) => {
    expect(asked(props)).toEqual([]);
  });

  test.each([undefined, NaN])(
    'a container port of %s is reported once, and not again for a probe without a port',
    (number: any) => {
      expect(
        asked({ ports: [{ name: 'x', number }], readiness: kplus.Probe.fromTcpSocket({ port: undefined }) }),
      ).toEqual([['container-port-valid', 'error', 'spec.template.spec.containers[1].ports[0].containerPort']]);
    },
  );
});
