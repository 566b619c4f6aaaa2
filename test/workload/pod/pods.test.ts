import { createHash, scryptSync } from 'crypto';
import { readFileSync } from 'fs';
import { ApiObject, Chart, JsonPatch, Lazy, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload, StatefulWorkloadProps, TerminationMessagePolicy } from '../../../src';
import { usableSizes } from '../../../src/workload/pod/container-sizes';
import { PodInput, podSpec } from '../../../src/workload/pod/pod-template';
import { podSecurity } from '../../../src/workload/pod/security-context';
import { buildAndCollectProblems } from '../../../src/workload/pod/tolerant-container';
import { FREE, inApiSpelling, RENAMED } from '../../../src/workload/values/api-spelling';
import { chart, db, mistakes, pod, refusal, rendered, set, WorkloadUnderTest } from '../../support';

describe('converting a cdk8s-plus pod spec to the field names of the Kubernetes API', () => {
  /** What the functions of cdk8s-plus that are reachable from a pod spec rename, and which maps have free keys. */
  function spelling(): { renamed: Record<string, string>; free: string[] } {
    const source = readFileSync(require.resolve('cdk8s-plus-28').replace(/index\.js$/, 'imports/k8s.js'), 'utf8');
    const functions = new Map(
      [...source.matchAll(/function (toJson_\w+)\(obj\) \{([\s\S]*?)\n\}/g)].map((m) => [m[1], m[2]]),
    );
    const seen = new Set<string>();
    const open = ['toJson_PodSpec'];
    const renamed: Record<string, string> = {};
    const free = new Set<string>();
    while (open.length > 0) {
      const name = open.pop()!;
      const body = functions.get(name);
      if (seen.has(name) || body === undefined) continue;
      seen.add(name);
      for (const line of body.split('\n')) {
        const [, field, property] = /'([^']+)': .*?obj\.(\w+)/.exec(line) ?? [];
        if (field && field !== property) renamed[property] = field;
        if (field && line.includes('Object.entries(obj.')) free.add(field);
      }
      open.push(...(body.match(/toJson_\w+/g) ?? []));
    }
    expect(seen.size).toBeGreaterThan(90);
    return { renamed, free: [...free].sort() };
  }

  test('agrees with the installed cdk8s-plus on which fields are renamed and which maps have user-defined keys', () => {
    expect({ renamed: RENAMED, free: FREE }).toEqual(spelling());
  });

  test('gives the same result as cdk8s-plus for a pod with every kind of volume, probe, hook and resource', () => {
    const chart = new Chart(Testing.app(), 'test');
    const secret = kplus.Secret.fromSecretName(chart, 's', 'secret');
    const config = kplus.ConfigMap.fromConfigMapName(chart, 'c', 'config');
    const volumes = [
      kplus.Volume.fromEmptyDir(chart, 'v1', 'scratch', {
        medium: kplus.EmptyDirMedium.MEMORY,
        sizeLimit: Size.mebibytes(5),
      }),
      kplus.Volume.fromSecret(chart, 'v2', secret, { defaultMode: 256, items: { a: { path: 'b', mode: 1 } } }),
      kplus.Volume.fromConfigMap(chart, 'v3', config, { optional: true }),
      kplus.Volume.fromHostPath(chart, 'v4', 'host', { path: '/x', type: kplus.HostPathVolumeType.DIRECTORY }),
      kplus.Volume.fromAzureDisk(chart, 'v5', 'disk', 'uri', { kind: kplus.AzureDiskPersistentVolumeKind.DEDICATED }),
      kplus.Volume.fromGcePersistentDisk(chart, 'v6', 'pd', { partition: 1 }),
      kplus.Volume.fromAwsElasticBlockStore(chart, 'v7', 'vol-1'),
      kplus.Volume.fromCsi(chart, 'v8', 'driver', { attributes: { hostIp: 'kept', diskUri: 'kept' } }),
      kplus.Volume.fromNfs(chart, 'v9', 'nfs', { server: 's', path: '/p' }),
    ];
    const deployment = new kplus.Deployment(chart, 'd', {
      volumes,
      hostAliases: [{ ip: '198.18.0.1', hostnames: ['a'] }],
      dns: { hostnameAsFQDN: true, nameservers: ['198.18.0.10'], options: [{ name: 'ndots', value: '2' }] },
      dockerRegistryAuth: secret,
      securityContext: { user: 1, sysctls: [{ name: 'a', value: 'b' }] },
    });
    const container = deployment.addContainer({
      image: 'x',
      ports: [{ number: 1, hostPort: 2, hostIp: '127.0.0.1', name: 'p', protocol: kplus.Protocol.UDP }],
      envVariables: {
        A: kplus.EnvValue.fromSecretValue({ secret, key: 'k' }),
        B: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_LABEL, { key: 'x' }),
      },
      envFrom: [kplus.Env.fromConfigMap(config, 'P_')],
      resources: {
        cpu: { request: kplus.Cpu.millis(5) },
        memory: { limit: Size.gibibytes(1) },
        ephemeralStorage: { limit: Size.gibibytes(2) },
      },
      liveness: kplus.Probe.fromHttpGet('/', { port: 1 }),
      readiness: kplus.Probe.fromCommand(['true']),
      startup: kplus.Probe.fromTcpSocket({ port: 1 }),
      lifecycle: {
        preStop: kplus.Handler.fromCommand(['sleep', '1']),
        postStart: kplus.Handler.fromHttpGet('/', { port: 1 }),
      },
      securityContext: {
        capabilities: { add: [kplus.Capability.CHOWN] },
        seccompProfile: { type: kplus.SeccompProfileType.LOCALHOST, localhostProfile: 'x' },
      },
    });
    container.env.addVariable('C', kplus.EnvValue.fromResource(kplus.ResourceFieldPaths.CPU_LIMIT, { divisor: '1' }));
    deployment.scheduling.attract(kplus.Node.labeled(kplus.NodeLabelQuery.in('a', ['b'])), { weight: 3 });
    deployment.scheduling.spread({ topology: kplus.Topology.ZONE });
    deployment.scheduling.tolerate(kplus.Node.tainted(kplus.NodeTaintQuery.any()));
    const spec = deployment._toPodSpec();
    const undefinedFree = (value: any) => JSON.parse(JSON.stringify(value));
    expect(undefinedFree(inApiSpelling(spec))).toEqual(undefinedFree(kplus.k8s.toJson_PodSpec(spec)));
    expect(inApiSpelling(spec).volumes?.find((v) => v.csi)?.csi?.volumeAttributes).toEqual({
      hostIp: 'kept',
      diskUri: 'kept',
    });
  });

  test('leaves a Lazy value unresolved', () => {
    const token = Lazy.any({ produce: () => 'late' });
    expect(inApiSpelling({ env: [{ name: 'A', value: token }] }).env[0].value).toBe(token);
  });
});

describe('restartOnChange()', () => {
  const HASH = 'cdk8s-stateful.dev/config-hash';

  /** The hash on the pods of a set that restarts for what is declared here. */
  function hash(declare: (it: WorkloadUnderTest) => unknown): string {
    const it = db();
    declare(it);
    return set(it.chart).spec.template.metadata.annotations[HASH];
  }

  const config = ({ chart }: WorkloadUnderTest, data: Record<string, string>, name = 'config') =>
    new kplus.ConfigMap(chart, name, { metadata: { name }, data });
  const plain = ({ chart }: WorkloadUnderTest, kind: string, body: object, metadata: object = { name: 'config' }) =>
    new ApiObject(chart, 'plain', { apiVersion: 'v1', kind, metadata, ...body });

  const ONE_AND_TWO = '5936fac3ebd98da59c4939a1b5d1fad1';

  test('adds a hash annotation to the pod template, and changes nothing else', () => {
    const [asked, silent] = [db(), db()];
    asked.workload.restartOnChange(config(asked, { a: '1', b: '2' }));
    config(silent, { a: '1', b: '2' });
    const [with_, without] = [set(asked.chart), set(silent.chart)];
    expect(with_.spec.template.metadata.annotations).toEqual({ [HASH]: ONE_AND_TWO });
    delete with_.spec.template.metadata.annotations;
    expect(with_).toEqual(without);
  });

  test('hashes the rendered data, including data that is added later, patched in, or set on a plain ApiObject', () => {
    expect(
      hash((it) => {
        const later = config(it, { a: '1' });
        it.workload.restartOnChange(later);
        later.addData('b', '2');
      }),
    ).toBe(ONE_AND_TWO);
    expect(
      hash((it) => {
        const patched = config(it, { a: '1' });
        it.workload.restartOnChange(patched);
        ApiObject.of(patched).addJsonPatch(JsonPatch.add('/data/b', '2'));
      }),
    ).toBe(ONE_AND_TWO);
    expect(
      hash((it) =>
        it.workload.restartOnChange(
          plain(it, 'ConfigMap', { data: { b: '2', a: '1' } }, { name: 'other', labels: { x: 'y' } }),
        ),
      ),
    ).toBe(ONE_AND_TWO);
  });

  test('gives a different hash for every change of the data', () => {
    const hashes = [{ a: '1' }, { a: '2' }, { b: '1' }, { a: '1', b: '1' }, {}].map((data) =>
      hash((it) => it.workload.restartOnChange(config(it, data as Record<string, string>))),
    );
    expect(new Set(hashes).size).toBe(5);
    const ofBinaryData = ['MQ==', 'Mg=='].map((a) =>
      hash((it) => it.workload.restartOnChange(plain(it, 'ConfigMap', { binaryData: { a } }))),
    );
    expect(new Set([...hashes, ...ofBinaryData]).size).toBe(7);
  });

  test('derives the hash of a Secret with scrypt, salted with its name, so that each guess is expensive', () => {
    const fast = createHash('sha256').update('[[["key","eA=="]]]').digest('hex').slice(0, 32);
    const slow = scryptSync(fast, '["Secret","prod","config"]', 16, { N: 16384, r: 8, p: 1 }).toString('hex');
    expect(hash((it) => it.workload.restartOnChange(plain(it, 'Secret', { data: { key: 'eA==' } })))).toBe(slow);
  });

  test('gives a Secret the same hash whether its values are in data or in stringData', () => {
    const written = hash((it) =>
      it.workload.restartOnChange(
        new kplus.Secret(it.chart, 'secret', { metadata: { name: 'config' }, stringData: { user: 'root', key: 'x' } }),
      ),
    );
    expect(
      hash((it) => it.workload.restartOnChange(plain(it, 'Secret', { data: { key: 'eA==', user: 'cm9vdA==' } }))),
    ).toBe(written);
    expect(
      hash((it) =>
        it.workload.restartOnChange(
          plain(it, 'Secret', { data: { key: 'eQ==', user: 'cm9vdA==' }, stringData: { key: 'x' } }),
        ),
      ),
    ).toBe(written);
    expect(
      hash((it) => it.workload.restartOnChange(plain(it, 'Secret', { data: { key: 'eQ==', user: 'cm9vdA==' } }))),
    ).not.toBe(written);
  });

  test('ignores the order of the calls, but notices when two objects swap their data', () => {
    const both = (a: string, b: string, turned = false) =>
      hash((it) => {
        const [first, second] = [config(it, { key: a }, 'a'), config(it, { key: b }, 'b')];
        if (turned) it.workload.restartOnChange(second);
        it.workload.restartOnChange(...(turned ? [first, second] : [first, second, first]));
      });
    expect(both('1', '2', true)).toBe(both('1', '2'));
    expect(both('2', '1')).not.toBe(both('1', '2'));
  });

  test('keeps the other annotations of the pod template', () => {
    const it = db({ podMetadata: { annotations: { 'prometheus.io/scrape': 'true' } } });
    it.workload.restartOnChange(config(it, { a: '1', b: '2' }));
    expect(set(it.chart).spec.template.metadata.annotations).toEqual({
      [HASH]: ONE_AND_TWO,
      'prometheus.io/scrape': 'true',
    });
  });

  test.each([
    [
      'a ConfigMap that is only referenced by name',
      ({ chart }: WorkloadUnderTest) => [kplus.ConfigMap.fromConfigMapName(chart, 'theirs', 'theirs')],
      '"theirs" is imported from the cluster, so its data is unknown during the synth and a change would not be detected; pass the construct that creates it; or, if it is created elsewhere, run kubectl rollout restart after each change',
    ],
    [
      'a workload as its argument',
      ({ workload }: WorkloadUnderTest) => [workload],
      'expected a ConfigMap or a Secret, got the StatefulSet "db"; pass a cdk8s-plus ConfigMap or Secret, or an ApiObject of one of these kinds',
    ],
    [
      'undefined as its argument',
      () => [undefined as any],
      'expected a ConfigMap or a Secret, got undefined; pass a cdk8s-plus ConfigMap or Secret, or an ApiObject of one of these kinds',
    ],
    [
      'a call without arguments',
      () => [],
      'no ConfigMap or Secret is passed, so no change would restart the pods; pass them as arguments: restartOnChange(config, secret)',
    ],
  ])('rejects %s', (_, sources, message) => {
    const it = db();
    it.workload.restartOnChange(...sources(it));
    expect(refusal(it.chart).split('\n').slice(1)).toEqual([
      `  [test/db] declaration: StatefulSet prod/db restartOnChange: ${message}`,
    ]);
  });
});

describe('the memory and ephemeral storage of a container', () => {
  const found = (resources: kplus.ContainerResources) => {
    const { workload } = db();
    workload.addContainer({ name: 'two', image: 'example/two:1', resources });
    return mistakes(workload).map(({ path, message }) => [path, message]);
  };
  const MISSING = 'the size is NaN: a number that it is computed from is missing';

  test('each size that is NaN is reported once, with the path of its prop', () => {
    const missing = Size.gibibytes(NaN);
    expect(
      found({
        memory: { request: missing, limit: Size.gibibytes(1) },
        ephemeralStorage: { request: missing, limit: missing },
      }),
    ).toEqual([
      ['addContainer("two").resources.memory.request', MISSING],
      ['addContainer("two").resources.ephemeralStorage.request', MISSING],
      ['addContainer("two").resources.ephemeralStorage.limit', MISSING],
    ]);
  });

  test('a size that cdk8s-plus cannot render in its unit, and a plain number, are rejected', () => {
    expect(found({ memory: { limit: Size.kibibytes(1) }, ephemeralStorage: { limit: Size.mebibytes(500) } })).toEqual([
      [
        'addContainer("two").resources.memory.limit',
        '1Ki is not a whole number of mebibytes, the unit that cdk8s-plus renders',
      ],
      [
        'addContainer("two").resources.ephemeralStorage.limit',
        '500Mi is not a whole number of gibibytes, the unit that cdk8s-plus renders',
      ],
    ]);
    expect(found({ memory: { request: 512 as any } })).toEqual([
      ['addContainer("two").resources.memory.request', 'expected a Size, got 512'],
    ]);
  });

  test('valid sizes are rendered as declared', () => {
    const props = { name: 'two', image: 'example/two:1', resources: { memory: { request: Size.mebibytes(64) } } };
    expect(usableSizes('addContainer', props).usable).toBe(props);
    const { workload, chart } = db();
    workload.addContainer(props);
    expect(pod(chart).containers[1].resources).toEqual({ requests: { memory: '64Mi' } });
  });
});

describe('the pod of a StatefulWorkload', () => {
  test('merges several extendContainer() calls, and a later value overrides an earlier one', () => {
    const { chart, workload, container } = db();
    workload.extendContainer(container, {
      terminationMessagePath: '/a',
      terminationMessagePolicy: TerminationMessagePolicy.FILE,
    });
    workload.extendContainer(container, { terminationMessagePath: '/b' });
    expect(pod(chart).containers[0]).toMatchObject({ terminationMessagePath: '/b', terminationMessagePolicy: 'File' });
  });

  test('has the ports of a sidecar in the headless Service, but not those of an ordinary init container', () => {
    const { chart, workload } = db({ kubernetesVersion: '1.29' });
    workload.addInitContainer({
      name: 'proxy',
      image: 'example/proxy:1',
      restartPolicy: kplus.ContainerRestartPolicy.ALWAYS,
      ports: [{ name: 'admin', number: 9901 }],
    });
    workload.addInitContainer({ name: 'once', image: 'example/once:1', ports: [{ name: 'never', number: 9902 }] });
    expect(rendered(chart)['Service/db'].spec.ports.map((port: any) => port.name)).toEqual(['sql', 'admin']);
  });
});

describe('byOrdinal()', () => {
  const messages = (options: object, props: StatefulWorkloadProps = {}) => {
    const { workload } = db(props);
    workload.byOrdinal(options);
    return workload.findings.filter((f) => f.severity === 'error').map((f) => `${f.path}: ${f.message}`);
  };

  test('rejects a call without any command', () => {
    expect(messages({})).toEqual([
      'byOrdinal: no command is given for ordinal 0, 1, 2: the container would exit at each start',
    ]);
  });

  test('rejects a call that leaves some ordinals without a command', () => {
    expect(messages({ first: ['a'] }, { ordinalsStart: 5 })).toEqual([
      'byOrdinal: no command is given for ordinal 6, 7: the container would exit at each start',
    ]);
    expect(messages({ first: ['a'] }, { replicas: 9 })).toEqual([
      'byOrdinal: no command is given for ordinal 1, 2, 3, …: the container would exit at each start',
    ]);
  });

  test('rejects two commands for the same ordinal', () => {
    expect(messages({ first: ['a'], ordinals: { 0: ['b'] }, others: ['c'] })).toEqual([
      'byOrdinal: an ordinal has two commands: the second one would never run',
    ]);
    expect(messages({ ordinals: { '1': ['a'], '01': ['b'] }, others: ['c'] })).toEqual([
      'byOrdinal: an ordinal has two commands: the second one would never run',
    ]);
  });

  test('accepts either a command for each ordinal, or only the fallback command "others"', () => {
    expect(messages({ first: ['a'], ordinals: { 1: ['b'], 2: ['c'] } })).toEqual([]);
    expect(messages({ others: ['a'] })).toEqual([]);
  });
});

describe('validating the containers and volumes of a workload', () => {
  const empty = (it: ReturnType<typeof db>, name: string, id = name) => kplus.Volume.fromEmptyDir(it.chart, id, name);
  const errors = ({ workload }: { workload: StatefulWorkload }) =>
    workload.findings.filter((f) => f.severity === 'error').map((f) => [f.ruleId, f.path]);

  test('reports a workload without containers as one container-present error, not as a rendering failure', () => {
    const scope = chart();
    new StatefulWorkload(scope, 'empty', {
      replicas: 3,
      headlessService: { appProtocols: { sql: 'tcp' } },
    }).addClientService();
    expect(refusal(scope).split('\n').slice(1)).toEqual([
      '  [test/empty] container-present: StatefulSet prod/empty addContainer: no container is declared: no pod can be created from the template, ' +
        'although before Kubernetes 1.34 the API server accepts the StatefulSet; call addContainer() with an image, or set containers',
    ]);
  });

  test('rejects a volume with the name of a claim template, whether it is mounted or only added', () => {
    const mounted = db();
    mounted.container.mount('/x', empty(mounted, 'data'));
    const added = db();
    added.workload.addVolume(empty(added, 'data'));
    for (const it of [mounted, added]) expect(errors(it)).toEqual([['vct-shadows-volume', 'claim("data")']]);
    expect(mounted.workload.findings[0].message).toBe(
      'the pod also has a volume called "data": the StatefulSet controller replaces it with the PVC, so no container sees the content of that volume',
    );
  });

  test('reports mounted volumes that share a name as one error', () => {
    const it = db();
    ['a', 'b', 'c'].forEach((id) => it.container.mount(`/${id}`, empty(it, 'scratch', id)));
    expect(errors(it)).toEqual([['volume-name-unique', 'volume "scratch"']]);
  });

  test('rejects adding a second volume with the same name, but accepts adding the same volume twice', () => {
    const it = db();
    const first = empty(it, 'scratch', 'a');
    it.workload.addVolume(first);
    it.workload.addVolume(first);
    expect(errors(it)).toEqual([]);
    it.workload.addVolume(empty(it, 'scratch', 'b'));
    expect(errors(it)).toEqual([['volume-name-unique', 'volume "scratch"']]);
    expect(it.workload.volumes).toEqual([first]);
  });

  test('rejects two volumes with the same name in the volumes prop', () => {
    const scope = chart();
    const volumes = ['a', 'b'].map((id) => kplus.Volume.fromEmptyDir(scope, id, 'scratch'));
    expect(errors(db({ volumes }, scope))).toEqual([['volume-name-unique', 'volume "scratch"']]);
  });

  test("rejects mounting another workload's claim, even if this workload has a claim with the same name", () => {
    const scope = chart();
    const [a, b] = [db({}, scope, 'a'), db({}, scope, 'b')];
    const foreign = a.workload.claim('data-2', { storage: Size.gibibytes(1) }).mount(a.container, '/more');
    b.workload.claim('data-2', { storage: Size.gibibytes(1) }).mount(b.container, '/more');
    foreign.mount(b.container, '/foreign');
    expect(errors(b)).toEqual([['declaration', 'claim("data-2").mount']]);
    expect(errors(a)).toEqual([]);
  });

  test('accepts one volume that is mounted at several paths', () => {
    const it = db();
    const volume = empty(it, 'scratch');
    it.container.mount('/a', volume);
    it.container.mount('/b', volume);
    it.workload.addVolume(volume);
    expect(errors(it)).toEqual([]);
  });
});

describe('rendering the pod spec', () => {
  /** A pod with one container as cdk8s-plus renders it: with much that nobody said. */
  function input(change: Partial<PodInput> = {}): PodInput {
    const container = {
      name: 'main',
      image: 'x',
      imagePullPolicy: 'Always',
      startupProbe: { tcpSocket: { port: 80 } },
      securityContext: { readOnlyRootFilesystem: true },
    };
    return {
      json: {
        containers: [container],
        restartPolicy: 'Always',
        dnsPolicy: 'ClusterFirst',
        hostNetwork: false,
        setHostnameAsFQDN: false,
        automountServiceAccountToken: false,
        shareProcessNamespace: false,
        terminationGracePeriodSeconds: 30,
      },
      props: {},
      level: 'none',
      identityEnv: false,
      minor: 28,
      claims: new Set(),
      shadowed: [],
      volumeNames: [],
      containers: [{ json: container, declared: { props: { image: 'x' } }, extras: {}, devices: [] }],
      initContainers: [],
      topologySpreadConstraints: [],
      fields: {},
      ...change,
    };
  }

  /** As it is written: without what has no value. */
  const written = (change: Partial<PodInput> = {}) => JSON.parse(JSON.stringify(podSpec(input(change))));

  test('omits the cdk8s-plus defaults that the user has not set', () => {
    expect(written()).toEqual({ containers: [{ name: 'main', image: 'x' }] });
  });

  test('writes a field that the user has set, even if its value is the API default', () => {
    expect(
      written({
        props: { hostNetwork: false, automountServiceAccountToken: false, shareProcessNamespace: false } as any,
      }),
    ).toMatchObject({
      hostNetwork: false,
      automountServiceAccountToken: false,
      shareProcessNamespace: false,
    });
  });

  test('keeps the cdk8s-plus defaults of a container from attachContainer()', () => {
    const base = input();
    expect(written({ containers: [{ ...base.containers[0], declared: undefined }] }).containers[0]).toMatchObject({
      imagePullPolicy: 'Always',
      securityContext: { readOnlyRootFilesystem: true },
    });
  });

  test("puts POD_NAME and POD_ORDINAL first, keeps the user's own POD_NAME, and omits POD_ORDINAL before Kubernetes 1.28", () => {
    const env = (declared: any[], minor = 28) => {
      const base = input();
      const json = { ...base.containers[0].json, env: declared };
      const [container] = written({
        identityEnv: true,
        minor,
        containers: [{ ...base.containers[0], json }],
      }).containers;
      return container.env.map((e: any) => [e.name, e.value ?? e.valueFrom.fieldRef.fieldPath]);
    };
    expect(env([{ name: 'A', value: '$(POD_NAME)' }])).toEqual([
      ['POD_NAME', 'metadata.name'],
      ['POD_ORDINAL', "metadata.labels['apps.kubernetes.io/pod-index']"],
      ['A', '$(POD_NAME)'],
    ]);
    expect(
      env(
        [
          { name: 'A', value: '1' },
          { name: 'POD_NAME', value: 'mine' },
        ],
        27,
      ),
    ).toEqual([
      ['POD_NAME', 'mine'],
      ['A', '1'],
    ]);
  });

  test('lists volumes in the order of their declaration, and omits those of claim templates', () => {
    const volumes = [{ name: 'brought' }, { name: 'data' }, { name: 'second' }, { name: 'first' }];
    const base = input();
    expect(
      written({
        json: { ...base.json, volumes },
        claims: new Set(['data']),
        volumeNames: ['first', 'second'],
      }).volumes.map((v: any) => v.name),
    ).toEqual(['first', 'second', 'brought']);
    expect(
      written({ json: { ...base.json, volumes: [{ name: 'data' }] }, claims: new Set(['data']) }).volumes,
    ).toBeUndefined();
  });

  test('drops an empty namespaceSelector beside a list of namespaces, because it would match all namespaces', () => {
    const term = (namespaces: string[]) => ({
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [{ namespaces, namespaceSelector: {}, topologyKey: 'x' }],
      },
    });
    const of = (namespaces: string[]) => {
      const { affinity } = written({ json: { ...input().json, affinity: term(namespaces) } });
      return affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0];
    };
    expect(of(['prod'])).toEqual({ namespaces: ['prod'], topologyKey: 'x' });
    expect(of([])).toEqual({ namespaces: [], namespaceSelector: {}, topologyKey: 'x' });
  });

  test('adds no restrictive defaults to a privileged container, and still drops ALL capabilities when one is added', () => {
    const secured = (securityContext: any, json: any) => {
      const base = input();
      return written({
        level: 'restricted',
        containers: [
          {
            ...base.containers[0],
            json: { ...base.containers[0].json, securityContext: json },
            declared: { props: { image: 'x', securityContext } },
          },
        ],
      }).containers[0].securityContext;
    };
    expect(secured({ privileged: true }, { privileged: true })).toEqual({ privileged: true });
    expect(secured({ capabilities: { add: ['NET_ADMIN'] } }, { capabilities: { add: ['NET_ADMIN'] } })).toEqual({
      allowPrivilegeEscalation: false,
      capabilities: { add: ['NET_ADMIN'], drop: ['ALL'] },
    });
  });

  test('writes memory in the largest unit that gives a whole number', () => {
    const base = input();
    const json = {
      ...base.containers[0].json,
      resources: { limits: { memory: '2048Mi', cpu: '1' }, requests: { memory: '100Mi' } },
    };
    expect(written({ containers: [{ ...base.containers[0], json }] }).containers[0].resources).toEqual({
      limits: { memory: '2Gi', cpu: '1' },
      requests: { memory: '100Mi' },
    });
  });

  test('refers to named ports by name in probes and hooks if probePortNames is set', () => {
    const base = input();
    const json = {
      ...base.containers[0].json,
      ports: [{ name: 'http', containerPort: 80 }],
      readinessProbe: { httpGet: { port: 80 } },
      livenessProbe: { tcpSocket: { port: 81 } },
      lifecycle: { preStop: { httpGet: { port: 80 } } },
    };
    expect(
      written({ containers: [{ ...base.containers[0], json, extras: { probePortNames: true } }] }).containers[0],
    ).toMatchObject({
      readinessProbe: { httpGet: { port: 'http' } },
      livenessProbe: { tcpSocket: { port: 81 } },
      lifecycle: { preStop: { httpGet: { port: 'http' } } },
    });
  });

  test('passes through the fields that cdk8s-plus does not support', () => {
    expect(
      written({
        securityContext: podSecurity({ supplementalGroups: [5] }, 'none', false),
        enableServiceLinks: true,
        topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'ScheduleAnyway' }],
        fields: { priorityClassName: 'high' },
        containers: [
          {
            ...input().containers[0],
            extras: { terminationMessagePolicy: 'FallbackToLogsOnError' },
            devices: [{ name: 'raw', devicePath: '/dev/xvda' }],
          },
        ],
      }),
    ).toMatchObject({
      enableServiceLinks: true,
      priorityClassName: 'high',
      securityContext: { supplementalGroups: [5] },
      topologySpreadConstraints: [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'ScheduleAnyway' }],
      containers: [
        {
          terminationMessagePolicy: 'FallbackToLogsOnError',
          volumeDevices: [{ name: 'raw', devicePath: '/dev/xvda' }],
        },
      ],
    });
  });
});

describe('validating the props of a container', () => {
  const errors = (props: object, init = false) => {
    const it = db({ kubernetesVersion: '1.29' });
    const container = init
      ? it.workload.addInitContainer({ image: 'example/two:1', ...props })
      : it.workload.addContainer({ name: 'two', image: 'example/two:1', ...props });
    return {
      ...it,
      container,
      errors: it.workload.findings.filter((f) => f.severity === 'error').map((f) => [f.path, f.message]),
    };
  };

  test('reports each probe of an init container, and still adds the container', () => {
    const probe = kplus.Probe.fromCommand(['true']);
    const it = errors({ name: 'wait', readiness: probe, startup: probe }, true);
    expect(it.errors).toEqual(
      ['readiness', 'startup'].map((kind) => [
        `addInitContainer("wait").${kind}`,
        `an init container cannot have a ${kind} probe, because it runs to completion before the other containers start: the API server rejects the pod`,
      ]),
    );
    expect(refusal(it.chart)).toContain(
      '[test/db] declaration: StatefulSet prod/db addInitContainer("wait").readiness: ',
    );
    expect(it.workload.initContainers).toEqual([it.container]);
  });

  test('accepts probes on a sidecar', () => {
    expect(
      errors({ restartPolicy: kplus.ContainerRestartPolicy.ALWAYS, readiness: kplus.Probe.fromCommand(['true']) }, true)
        .errors,
    ).toEqual([]);
  });

  test('reports each duplicate port name or number, and keeps the first port of each', () => {
    const { UDP } = kplus.Protocol;
    const it = errors({
      portNumber: 80,
      ports: [
        { name: 'dns', number: 53 },
        { name: 'dns', number: 53, protocol: UDP },
        { name: 'web', number: 80 },
        { name: 'a', number: 7 },
        { name: 'b', number: 7 },
        { name: 'c', number: 7, protocol: UDP },
      ],
    });
    expect(it.errors).toEqual([
      ['addContainer("two").ports', 'two ports are called "dns": the API server rejects the pod'],
      ['addContainer("two").ports', 'port 80 (TCP) is declared twice: only one of its names would work'],
      ['addContainer("two").ports', 'port 7 (TCP) is declared twice: only one of its names would work'],
    ]);
    expect(it.container.ports.map((port) => [port.name, port.number])).toEqual([
      [undefined, 80],
      ['dns', 53],
      ['a', 7],
      ['c', 7],
    ]);
  });

  test('rejects a restartPolicy on a container that is not an init container', () => {
    expect(errors({ restartPolicy: kplus.ContainerRestartPolicy.ALWAYS }).errors).toEqual([
      [
        'addContainer("two").restartPolicy',
        'restartPolicy Always is allowed only on an init container: the API server rejects the pod',
      ],
    ]);
  });

  test('reports an unexpected exception from cdk8s-plus with its original message, and still returns a container', () => {
    const { container, problems } = buildAndCollectProblems(
      'addContainer',
      { name: 'x', image: 'example/x:1', args: ['boom'] },
      (props) => {
        if (props.args) throw new Error('Boom');
        return new kplus.Container(props);
      },
    );
    expect(container.name).toBe('x');
    expect(problems).toEqual([
      {
        field: 'addContainer("x")',
        message: 'cdk8s-plus rejects the container: Boom',
        fix: 'correct the error that this message describes',
      },
    ]);
  });

  test('quotes an exception from cdk8s-plus unchanged, even if its text resembles a known mistake with probes', () => {
    let calls = 0;
    const { problems } = buildAndCollectProblems(
      'addContainer',
      { image: 'example/x:1', readiness: kplus.Probe.fromCommand(['true']) },
      (props) => {
        if (calls++ < 1) throw new Error('Init containers must not have a readiness probe');
        return new kplus.Container(props);
      },
    );
    expect(problems).toMatchObject([
      {
        field: 'addContainer',
        message: 'cdk8s-plus rejects the container: Init containers must not have a readiness probe',
      },
    ]);
  });

  test('renders valid ports as declared', () => {
    const { workload, chart } = db();
    workload.addContainer({ name: 'two', image: 'example/two:1', ports: [{ name: 'a', number: 1 }] });
    expect(pod(chart).containers[1].ports).toEqual([{ name: 'a', containerPort: 1 }]);
  });
});
