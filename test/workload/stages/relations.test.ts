import { ApiObject, App, Chart, Cron, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ClusterContext, Members, PeerSelection, PodDefaults, StatefulWorkload } from '../../../src';
import { RenderedApp } from '../../../src/workload/stages/rendered-app';
import { app, chart, db, mistakes, pod, refusal, ruleIds } from '../../support';

describe('the same StatefulSet declared twice', () => {
  const inCharts = (namespaces: Array<string | undefined>, props: any[] = []) => {
    const app: App = Testing.app();
    return namespaces.map((namespace, i) => db(props[i] ?? {}, new Chart(app, `chart-${i}`, { namespace })).workload);
  };

  const duplicates = (workloads: ReturnType<typeof inCharts>) =>
    workloads.map(({ findings }) => findings.filter(({ ruleId }) => ruleId === 'duplicate-object'));

  test('gets a warning at the second declaration if it is in two charts with the same namespace', () => {
    const [first, second] = duplicates(inCharts(['prod', 'prod']));
    expect(first).toEqual([]);
    expect(second).toMatchObject([
      {
        severity: 'warning',
        kind: 'StatefulSet',
        name: 'db',
        path: 'metadata.name',
        acknowledgeable: true,
        constructPath: 'chart-1/db',
      },
    ]);
    expect(second[0].message).toBe(
      'the charts "chart-0" and "chart-1" both declare StatefulSet "db" in namespace "prod": ' +
        'if both are applied to one cluster, the second silently overwrites the first',
    );
  });

  test('gets no warning if either declaration acknowledges duplicate-object', () => {
    const acknowledge = { 'duplicate-object': 'eu and us are two clusters' };
    expect(duplicates(inCharts(['prod', 'prod'], [{ acknowledge }]))).toEqual([[], []]);
    expect(duplicates(inCharts(['prod', 'prod'], [{}, { acknowledge }]))).toEqual([[], []]);
  });

  test('gets no warning if the namespaces differ or are unset, or if the cluster domains differ', () => {
    expect(duplicates(inCharts(['prod', 'stage']))).toEqual([[], []]);
    expect(duplicates(inCharts([undefined, undefined]))).toEqual([[], []]);
    expect(duplicates(inCharts(['prod', 'prod'], [{}, { clusterDomain: 'k8s.example.org' }]))).toEqual([[], []]);
  });

  test('gets a warning if the contexts of both charts name the same cluster, but not if they name different clusters', () => {
    const app: App = Testing.app();
    const workloads = ['eu', 'us', 'us'].map((cluster, i) => {
      const chart = new Chart(app, `chart-${i}`, { namespace: 'prod' });
      chart.node.setContext(ClusterContext.CLUSTER, cluster);
      return db({}, chart).workload;
    });
    expect(duplicates(workloads).map((found) => found.map(({ message }) => message.slice(0, 34)))).toEqual([
      [],
      [],
      ['the charts "chart-1" and "chart-2"'],
    ]);
  });

  test('gets one error if both declarations are in the same chart', () => {
    const chart = new Chart(Testing.app(), 'chart', { namespace: 'prod' });
    const [first, second] = ['a', 'b'].map((id) => db({ metadata: { name: 'db' } }, chart, id).workload);
    expect(
      duplicates([first, second]).map((found) => found.map(({ kind, severity }) => `${severity} ${kind}`)),
    ).toEqual([[], ['error StatefulSet']]);
  });
});

describe("mounting a workload's claim in another construct", () => {
  const containers = [{ name: 'tool', image: 'example/tool:1' }];
  const PODS: ReadonlyArray<readonly [string, (scope: Chart) => kplus.AbstractPod]> = [
    ['Deployment', (scope) => new kplus.Deployment(scope, 'other', { containers })],
    [
      'StatefulSet',
      (scope) =>
        new kplus.StatefulSet(scope, 'other', {
          containers,
          service: new kplus.Service(scope, 'S', { ports: [{ port: 80 }] }),
        }),
    ],
    ['DaemonSet', (scope) => new kplus.DaemonSet(scope, 'other', { containers })],
    ['Job', (scope) => new kplus.Job(scope, 'other', { containers })],
    ['CronJob', (scope) => new kplus.CronJob(scope, 'other', { containers, schedule: Cron.daily() })],
    ['Pod', (scope) => new kplus.Pod(scope, 'other', { containers })],
  ];

  test.each(PODS)('is rejected for a cdk8s-plus %s, whose pods would get an empty directory', (_, make) => {
    const { chart: scope, workload, container } = db();
    workload
      .claim('wal', { storage: Size.gibibytes(1) })
      .mount(container, '/wal')
      .mount(make(scope).containers[0], '/wal');
    expect(refusal(scope).split('\n').slice(1)).toEqual([
      '  [test/db] declaration: StatefulSet prod/db claim("wal").mount: container "tool" of test/other mounts the volume claim template "wal" of another workload, test/db: ' +
        'each pod would get an empty directory instead; mount it in a container of test/db; to use the volume of one member, refer to its PVC by name: wal-db-<ordinal>',
    ]);
  });

  test('gives one finding if only a Deployment in another chart mounts the claim', () => {
    const { chart: scope, workload } = db();
    const deployment = new kplus.Deployment(new Chart(app(scope), 'second'), 'other', { containers });
    deployment.containers[0].mount('/wal', workload.claim('wal', { storage: Size.gibibytes(1) }));
    expect(mistakes(workload).map(({ ruleId, path }) => [ruleId, path])).toEqual([
      ['declaration', 'claim("wal").mount'],
    ]);
  });

  test('is not reported for a Deployment that mounts its own volume with the same name', () => {
    const scope = chart();
    const { workload, container } = db({}, scope);
    container.mount('/more', workload.claim('more', { storage: Size.gibibytes(1) }));
    workload.claim('spare', { storage: Size.gibibytes(1) }).asVolume();
    new kplus.Deployment(scope, 'other', { containers }).containers[0].mount(
      '/more',
      kplus.Volume.fromEmptyDir(scope, 'more', 'more'),
    );
    expect(ruleIds(workload)).toEqual(['vct-unmounted']);
  });
});

describe('using the identity of a workload', () => {
  const errors = (use: (workload: StatefulWorkload) => void, props: object = {}) => {
    const it = db(props);
    use(it.workload);
    return it.workload.findings
      .filter((f) => f.severity === 'error')
      .map(({ ruleId, path, message }) => [ruleId, path, message]);
  };

  describe('without pod defaults', () => {
    const env = (use: (workload: StatefulWorkload) => void) => {
      const scope = chart();
      const workload = new StatefulWorkload(scope, 'db', {
        replicas: 3,
        podDefaults: PodDefaults.none(),
        selector: { app: 'db' },
        members: Members.quorum(),
      });
      workload.addContainer({ image: 'example/db:1' });
      use(workload);
      return pod(scope).containers[0].env?.map((variable: any) => variable.name);
    };

    test.each<[string, (workload: StatefulWorkload) => unknown]>([
      ['identity.peers()', ({ identity }) => identity.peers('{fqdn}')],
      ['identity.peersJson()', ({ identity }) => identity.peersJson('{name}')],
      ['workload.peers()', (workload) => workload.peers('{name}')],
      ['identity.tlsNames()', ({ identity }) => identity.tlsNames()],
      ['workload.fqdn()', (workload) => workload.fqdn(0)],
      ['identity.pods', ({ identity }) => identity.pods],
    ])('%s does not add POD_NAME and POD_ORDINAL to the containers', (_, use) => {
      expect(env(use)).toBeUndefined();
    });

    test.each<[string, (workload: StatefulWorkload) => unknown]>([
      ['self()', (workload) => workload.self('{name}')],
      ['selfShell()', ({ identity }) => identity.selfShell('{ordinal}')],
      ['byOrdinal()', (workload) => workload.byOrdinal({ others: ['a'] })],
    ])('%s adds POD_NAME and POD_ORDINAL to the containers', (_, use) => {
      expect(env(use)).toEqual(['POD_NAME', 'POD_ORDINAL']);
    });
  });

  describe('with invalid arguments', () => {
    const missing = (what: string) =>
      `StatefulSet db has no pod with ordinal ${what}: it has ordinals 0 to 2, so the name never resolves`;

    test('an ordinal that the StatefulSet does not have is reported with the call that used it', () => {
      expect(
        errors((workload) => {
          workload.fqdn(7);
          workload.identity.pod(-1);
          workload.addClientService({ ordinal: 9 });
          workload.peers('{name}', { members: PeerSelection.only(3) });
        }),
      ).toEqual([
        ['ordinal-unknown', 'fqdn(7)', missing('7')],
        ['ordinal-unknown', 'identity.pod(-1)', missing('-1')],
        ['ordinal-unknown', 'addClientService("db-client").ordinal', missing('9')],
        ['ordinal-unknown', 'peers', missing('3')],
      ]);
    });

    test('the DNS name of a pod that does not exist is reported once, even if a container uses it', () => {
      const { workload, container } = db();
      container.env.addVariable('MASTER', kplus.EnvValue.fromValue(workload.fqdn(7)));
      workload.addPeerServices();
      container.env.addVariable('PEER', kplus.EnvValue.fromValue(workload.peerFqdn(7)));
      expect(workload.findings.filter((f) => f.severity === 'error').map((f) => [f.ruleId, f.path])).toEqual([
        ['ordinal-unknown', 'fqdn(7)'],
        ['ordinal-unknown', 'peerFqdn(7)'],
      ]);
    });

    test('peer Services whose names are never used get a warning, which can be acknowledged', () => {
      const found = (use: (workload: StatefulWorkload) => void) => {
        const { workload } = db();
        workload.addPeerServices();
        use(workload);
        return workload.findings
          .filter(({ ruleId }) => ruleId === 'peer-services-unused')
          .map(({ severity, path, message }) => `${severity} ${path}: ${message}`);
      };
      expect(found(() => {})).toEqual([
        'warning addPeerServices: nothing uses the names of the peer Services, so the members still find each other by pod DNS names, whose addresses change',
      ]);
      expect(found((workload) => workload.peers('{fqdn}'))).toHaveLength(1);
      for (const use of [
        (workload: StatefulWorkload) => workload.peers('{peer}'),
        (workload: StatefulWorkload) => workload.self('{peerFqdn}'),
        (workload: StatefulWorkload) => workload.peerFqdn(0),
        (workload: StatefulWorkload) => workload.identity.pod(1).peerName,
        (workload: StatefulWorkload) =>
          workload.acknowledge('peer-services-unused', 'named in the ConfigMap of the operator'),
      ]) {
        expect(found(use)).toEqual([]);
      }
    });

    test('an unknown placeholder is reported once for each method that was given it', () => {
      const known =
        '{name}, {fqdn}, {host}, {ordinal}, {service}, {serviceFqdn}, {namespace}, {id}, {uuid}, {peer}, {peerFqdn}';
      const message = `template "{nmae}": {nmae} is not a placeholder (known: ${known})`;
      expect(
        errors((workload) => {
          workload.self('{nmae}');
          workload.identity.selfShell('{nmae}');
          workload.identity.peersJson('{nmae}');
          workload.identity.pod(0).format('{nmae}');
          workload.peers('{nmae}');
          workload.peers('{nmae}');
        }),
      ).toEqual(
        ['self', 'selfShell', 'peersJson', 'format', 'peers'].map((field) => ['peer-template', field, message]),
      );
    });

    test('self(), fqdn() and peers() return a string instead of throwing, so that the synth can report all errors together', () => {
      const { workload } = db();
      expect([
        workload.self('{nmae}'),
        workload.fqdn(7),
        workload.peers('{name}{x}', { members: PeerSelection.first() }),
      ]).toEqual(['{nmae}', 'db-7.db.prod.svc.cluster.local', 'db-0{x}']);
    });

    test('an empty selection, an empty template and a peer list of zero replicas are rejected', () => {
      const some = (members: PeerSelection) => (workload: StatefulWorkload) => workload.peers('{name}', { members });
      for (const use of [
        some(PeerSelection.first(0)),
        some(PeerSelection.first(-1)),
        some(PeerSelection.only()),
        (workload: StatefulWorkload) => workload.peers(''),
      ]) {
        expect(errors(use).map(([ruleId, path]) => [ruleId, path])).toEqual([['peer-template', 'peers']]);
      }
      expect(errors(some(PeerSelection.others(9))).map(([ruleId]) => ruleId)).toEqual(['ordinal-unknown']);
      expect(errors((workload) => workload.peers('{name}'), { replicas: 0 })).toEqual([
        ['peer-list-empty', 'peers', 'StatefulSet db has no pods, so the peer list would be empty'],
      ]);
    });
  });

  describe('SRV names', () => {
    test('are rejected for a port name that no container has, or with the wrong protocol', () => {
      expect(
        errors(({ identity }) => {
          identity.srv('nope');
          identity.srv('nope');
          identity.srv('sql', 'UDP');
        }),
      ).toEqual([
        [
          'declaration',
          'identity.srv("nope")',
          'no container has a TCP port named "nope": the headless Service has no such SRV record, and the name never resolves',
        ],
        [
          'declaration',
          'identity.srv("sql")',
          'no container has a UDP port named "sql": the headless Service has no such SRV record, and the name never resolves',
        ],
      ]);
    });

    test('may be asked for before the port is declared', () => {
      const scope = chart();
      const workload = new StatefulWorkload(scope, 'db', { replicas: 3 });
      expect(workload.identity.srv('sql')).toBe('_sql._tcp.db.prod.svc.cluster.local');
      workload.addContainer({
        image: 'example/db:1',
        ports: [
          { name: 'sql', number: 5432, protocol: kplus.Protocol.TCP },
          { number: 53, protocol: kplus.Protocol.UDP },
        ],
      });
      workload.identity.srv('udp-53', 'udp');
      expect(workload.findings.filter((f) => f.severity === 'error')).toEqual([]);
    });
  });

  test('all mistakes are reported in one error, each with the construct path', () => {
    const { chart: scope, workload } = db();
    workload.fqdn(7);
    workload.peers('');
    workload.identity.srv('nope');
    workload.byOrdinal({});
    expect(
      refusal(scope)
        .split('\n')
        .slice(1)
        .map((line) => /^ {2}\[test\/db\] ([a-z-]+): StatefulSet prod\/db (\S+): /.exec(line)!.slice(1)),
    ).toEqual([
      ['ordinal-unknown', 'fqdn(7)'],
      ['peer-template', 'peers'],
      ['declaration', 'byOrdinal'],
      ['declaration', 'identity.srv("nope")'],
    ]);
  });
});

describe('validating a workload against the other objects of its chart', () => {
  const LABELS = { 'app.kubernetes.io/name': 'db', 'app.kubernetes.io/instance': 'db' };
  const containers = [{ image: 'example/web:1' }];

  /** Selects the pods of the workload `db`, as a workload of cdk8s-plus. */
  const selecting = { select: false, podMetadata: { labels: LABELS } };

  function raw(scope: Chart, kind: string, name: string, labels: any = LABELS): void {
    const template = { metadata: { labels }, spec: { containers: [{ name: 'x', image: 'x' }] } };
    new ApiObject(scope, `raw-${kind}`, {
      apiVersion: 'apps/v1',
      kind,
      metadata: { name },
      spec: { selector: { matchLabels: labels }, template },
    });
  }

  function budget(scope: Chart, name: string): void {
    new ApiObject(scope, 'budget', {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'api' } } },
    });
  }

  test('rejects a selector that overlaps with that of a cdk8s-plus Deployment', () => {
    const { chart: scope, workload } = db();
    new kplus.Deployment(scope, 'web', { ...selecting, containers }).select(kplus.LabelSelector.of({ labels: LABELS }));
    expect(ruleIds(workload)).toEqual(['workload-selector-overlap']);
  });

  test.each(['Deployment', 'DaemonSet', 'ReplicaSet'])(
    'rejects a selector that overlaps with that of a %s declared as an ApiObject',
    (kind) => {
      const { chart: scope, workload } = db();
      raw(scope, kind, 'other');
      expect(ruleIds(workload)).toContain('workload-selector-overlap');
    },
  );

  test('rejects another StatefulSet with the same name, and names both constructs', () => {
    const { chart: scope, workload } = db();
    raw(scope, 'StatefulSet', 'db', { app: 'other' });
    expect(
      workload.findings.filter(({ severity }) => severity === 'error').map(({ ruleId, message }) => [ruleId, message]),
    ).toEqual([
      [
        'duplicate-object',
        'StatefulSet "db" is defined 2 times in namespace "prod"; an apply silently overwrites the first with the last ' +
          '(declared by test/db/StatefulSet and test/raw-StatefulSet)',
      ],
    ]);
  });

  test('rejects another PodDisruptionBudget with the same name, whatever it selects', () => {
    const { chart: scope, workload } = db();
    budget(scope, 'db');
    expect(ruleIds(workload)).toContain('duplicate-object');
  });

  test.each(['Secret', 'ConfigMap'])(
    'reports an environment variable that reads a %s key whose value is undefined, unless the object is declared without any data',
    (kind) => {
      const said = (data?: any) => {
        const { chart: scope, workload, container } = db();
        const metadata = { name: 'login' };
        container.env.addVariable(
          'PASSWORD',
          kind === 'Secret'
            ? kplus.EnvValue.fromSecretValue({
                secret: new kplus.Secret(scope, kind, { metadata, stringData: data }),
                key: 'password',
              })
            : kplus.EnvValue.fromConfigMap(new kplus.ConfigMap(scope, kind, { metadata, data }), 'password'),
        );
        return workload.findings
          .filter(({ severity }) => severity !== 'info')
          .map(({ ruleId, message }) => `${ruleId}: ${message}`);
      };
      expect(said({ password: undefined })).toEqual([
        `referenced-objects-exist: ${kind} "login" has no key "password"; the pods cannot start`,
      ]);
      expect([said(), said({ password: 'x' })]).toEqual([[], []]);
    },
  );

  test('reports a mounted ConfigMap with an undefined value, because the pods would start without that file', () => {
    const { chart: scope, workload, container } = db();
    const data: any = { 'redis.conf': undefined, 'users.acl': 'user default on' };
    const config = new kplus.ConfigMap(scope, 'config', { metadata: { name: 'config' }, data });
    container.mount('/etc/redis', kplus.Volume.fromConfigMap(scope, 'files', config));
    expect(mistakes(workload).map(({ message }) => message)).toEqual([
      'ConfigMap "config" was given no value for "redis.conf"; the pods start without it',
    ]);
  });

  test('reports nothing for workloads and PodDisruptionBudgets with other labels', () => {
    const { chart: scope, workload } = db();
    new kplus.Deployment(scope, 'web', { spread: true, containers });
    new kplus.CronJob(scope, 'backup', { schedule: { expressionString: '0 0 * * *' } as any, containers });
    new kplus.Job(scope, 'migrate', { containers });
    new kplus.Pod(scope, 'shell', { containers });
    raw(scope, 'Deployment', 'api', { app: 'api' });
    budget(scope, 'api');
    expect(workload.findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
  });

  test('reads the whole manifest of every object', () => {
    const scope = chart();
    new kplus.Deployment(scope, 'web', { replicas: 2, ...selecting, spread: true, containers });
    new kplus.CronJob(scope, 'cron', {
      schedule: { expressionString: '0 0 * * *' } as any,
      podMetadata: { labels: { a: 'b' } },
      containers,
    });
    new kplus.ConfigMap(scope, 'settings', { metadata: { name: 'settings' }, data: { a: '1' } });
    new kplus.Secret(scope, 'keys', { metadata: { name: 'keys' }, stringData: { b: '2' } });
    const found = new RenderedApp(scope.node.root).inChart(scope);
    expect(found.map(({ origin }) => origin.node.path)).toEqual([
      'test/web/Resource',
      'test/cron/Resource',
      'test/settings/Resource',
      'test/keys/Resource',
    ]);
    expect(found[0].json.spec).toMatchObject({
      replicas: 2,
      template: { metadata: { labels: LABELS }, spec: { containers } },
    });
    expect(found[1].json.spec.jobTemplate.spec.template.metadata.labels).toMatchObject({ a: 'b' });
    expect(found.slice(2).map(({ json }) => [json.kind, json.metadata.name, json.data ?? json.stringData])).toEqual([
      ['ConfigMap', 'settings', { a: '1' }],
      ['Secret', 'keys', { b: '2' }],
    ]);
  });

  test('does not change what the other objects render', () => {
    const build = (looks: number) => {
      const scope = chart();
      const web = new kplus.Deployment(scope, 'web', {
        spread: true,
        containers: [{ image: 'example/web:1', ports: [{ number: 80 }] }],
      });
      web.exposeViaService();
      new kplus.HorizontalPodAutoscaler(scope, 'hpa', { target: web, maxReplicas: 3 });
      new kplus.NetworkPolicy(scope, 'policy', { selector: web });
      new kplus.ServiceAccount(scope, 'account', {});
      new kplus.Pod(scope, 'shell', { containers });
      for (let i = 0; i < looks; i++) new RenderedApp(scope.node.root).inChart(scope);
      return Testing.synth(scope);
    };
    expect(build(3)).toEqual(build(0));
  });

  test('skips nested charts and objects that cannot be rendered', () => {
    const scope = chart();
    new kplus.ConfigMap(new Chart(scope, 'inner'), 'settings');
    new ApiObject(scope, 'broken', {
      apiVersion: 'v1',
      kind: 'Service',
      spec: {
        x: {
          resolve: () => {
            throw new Error('no');
          },
        },
      },
    } as any);
    new ApiObject(scope, 'custom', { apiVersion: 'example.com/v1', kind: 'Thing' });
    expect(new RenderedApp(scope.node.root).inChart(scope).map(({ json }) => json.kind)).toEqual(['Thing']);
  });
});

describe('the error that a workload with the autoscale prop has no autoscaler', () => {
  const errorsAfter = (use: (it: ReturnType<typeof db>) => void) => {
    const it = db({ replicas: undefined, autoscale: { min: 3, max: 5 } });
    use(it);
    return it.workload.findings.filter((f) => f.severity === 'error').map((f) => [f.ruleId, f.message]);
  };
  const plain =
    (name: string, kind = 'StatefulSet', metadata: object = {}) =>
    ({ chart }: ReturnType<typeof db>) =>
      new ApiObject(chart, 'hpa', {
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata,
        spec: { minReplicas: 3, maxReplicas: 5, scaleTargetRef: { apiVersion: 'apps/v1', kind, name } },
      });
  const missing = [
    [
      'autoscaler-missing',
      '3 to 5 replicas are declared, but no HorizontalPodAutoscaler or ScaledObject in the app targets the StatefulSet: ' +
        'spec.replicas is omitted, so the StatefulSet starts with 1 replica and stays at 1',
    ],
  ];

  test('is given if the chart has no HorizontalPodAutoscaler', () => {
    expect(errorsAfter(() => undefined)).toEqual(missing);
  });

  test('is given if the HorizontalPodAutoscaler targets another name, kind or namespace', () => {
    expect(errorsAfter(plain('other'))).toEqual(missing);
    expect(errorsAfter(plain('db', 'Deployment'))).toEqual(missing);
    expect(errorsAfter(plain('db', 'StatefulSet', { namespace: 'stage' }))).toEqual(missing);
  });

  test('is not given with a matching HorizontalPodAutoscaler, or if it is acknowledged', () => {
    expect(errorsAfter(plain('db'))).toEqual([]);
    expect(errorsAfter(({ workload }) => workload.acknowledge('autoscaler-missing', 'KEDA scales it'))).toEqual([]);
    expect(
      errorsAfter(({ workload, container }) => {
        expect(container.resources).toEqual({});
        new kplus.HorizontalPodAutoscaler(workload, 'hpa', {
          target: workload,
          minReplicas: 3,
          maxReplicas: 5,
          metrics: [kplus.Metric.resourceCpu(kplus.MetricTarget.averageUtilization(70))],
        });
      }).filter(([id]) => id === 'autoscaler-missing'),
    ).toEqual([]);
  });

  test('is not given for a fixed number of replicas', () => {
    expect(db().workload.findings.filter((f) => f.ruleId === 'autoscaler-missing')).toEqual([]);
  });
});
