import { namedPort } from '../../../src/model/objects/container-ports';
import { entrypointWaits, initWaits, probeWaits } from '../../../src/model/objects/init-wait';
import { peerDependency } from '../../../src/model/objects/needs-members';
import { ObjectSet } from '../../../src/model/objects/object-set';
import { POD_RESOURCES } from '../../../src/model/objects/pod-resources';
import { hasProbe, probesOf } from '../../../src/model/objects/probes';
import { referencesOf } from '../../../src/model/objects/references';
import {
  antiAffinityTerms,
  isSelector,
  spreadConstraints,
  spreadsItself,
} from '../../../src/model/objects/spread-terms';
import { resourcesValid } from '../../../src/rules/pod/resources-valid';
import { afterChange, validSet } from '../../rules/harness';

describe('init wait', () => {
  function waits(script: string, change: (s: any) => void = () => undefined) {
    const s = validSet();
    s.pod.initContainers = [{ name: 'wait', command: ['sh', '-c', script] }];
    change(s);
    return initWaits(new ObjectSet(s.objects).sets[0]).map(({ pod }) => pod);
  }

  test('an init container that waits for a higher ordinal is found', () => {
    expect([waits('until nslookup web-2.web; do sleep 1; done'), waits('wait-for web-1:80')]).toEqual([
      ['web-2'],
      ['web-1'],
    ]);
  });

  test('to wait for the first, for oneself, in parallel or in a sidecar is no deadlock', () => {
    expect([
      waits('until nslookup web-0.web; do sleep 1; done'),
      waits('nslookup web-1 || echo $HOSTNAME'),
      waits('echo web-2'),
      waits('nslookup db-2'),
      waits('nslookup web-2', ({ set }) => {
        set.spec.podManagementPolicy = 'Parallel';
      }),
      waits('nslookup web-2', ({ pod }) => {
        pod.initContainers[0].restartPolicy = 'Always';
      }),
    ]).toEqual([[], [], [], [], [], []]);
  });

  test.each([
    'for i in 0 1 2; do until nslookup web-$i.web; do sleep 1; done; done',
    'for n in $(seq 0 2); do wait-for web-${n}:80; done',
    'for n in {0..2}; do nc -z web-$n 80; done',
  ])('a loop that counts the members is found: %s', (script) => {
    expect(waits(script)).toHaveLength(1);
  });

  test('a loop over the first member, or over others, is none', () => {
    expect([
      waits('for i in 0; do nslookup web-$i; done'),
      waits('for i in 1 2; do nslookup db-$i; done'),
      waits('for i in 1 2; do nslookup web-0; sleep $i; done'),
    ]).toEqual([[], [], []]);
  });

  const command = (script: string, change: (s: any) => void = () => undefined) => {
    const s = validSet();
    s.container.command = ['sh', '-c', script];
    change(s);
    return entrypointWaits(new ObjectSet(s.objects).sets[0]).map(({ pod }) => pod);
  };

  test('a start script that loops until a higher ordinal answers is found where a probe tells readiness', () => {
    const loop = 'until nslookup web-1.web; do sleep 1; done; exec server';
    expect([
      command(loop),
      command(loop, ({ container }) => {
        delete container.readinessProbe;
      }),
      command('exec server --peer web-1.web'),
      command('nslookup web-1.web; exec server'),
    ]).toEqual([['web-1'], [], [], []]);
  });

  test('a readiness or startup probe that asks a higher ordinal is found, and a liveness probe is not', () => {
    const s = validSet();
    const exec = { exec: { command: ['sh', '-c', 'curl web-2.web'] } };
    s.container.readinessProbe = s.container.livenessProbe = s.container.startupProbe = exec;
    expect(probeWaits(new ObjectSet(s.objects).sets[0]).map(({ pod, path }) => [pod, path.at(-3)])).toEqual([
      ['web-2', 'readinessProbe'],
      ['web-2', 'startupProbe'],
    ]);
  });

  test('whether a wait is certain is reported', () => {
    const s = validSet();
    const certain = (script: string) => {
      s.pod.initContainers = [{ name: 'wait', command: ['sh', '-c', script] }];
      return initWaits(new ObjectSet(s.objects).sets[0]).map((wait) => wait.certain);
    };
    expect([certain('until nslookup web-1.web; do sleep 1; done'), certain('wait-for web-1.web:80')]).toEqual([
      [true],
      [false],
    ]);
  });

  test.each([
    'until ',
    'for i in 1 ',
    'until nslookup web-1; do :; done; ',
    'for v in 1 2; do web-$vx; done; ',
    '$(seq 0 ',
    '"',
    'nslookup web-$v ',
    'for v in 0; do web-$v; done; ',
    'for v in 0 0 0 0 0 0 0 0 0; do x',
    'x && ',
    'if a; then ',
  ])('a script of a megabyte of %s is judged at all', (part) => {
    const script = `wait web-1 ${part.repeat(Math.ceil(1e6 / part.length))} web-1`;
    expect(waits(script).length + command(script).length).toBeLessThanOrEqual(2);
  });

  test('a loop over half a megabyte of numbers is read once, however often its variable is used', () => {
    expect(waits(`for v in ${'0 '.repeat(250000)}; do ${'nslookup web-$v.web; '.repeat(25000)} done`)).toEqual([]);
  });
});

describe('needs members', () => {
  /** The server and the probe that waits for the others. */
  const known = (container: any, change: (s: ReturnType<typeof validSet>) => void = () => undefined) => {
    const s = validSet();
    Object.assign(s.container, container);
    change(s);
    const found = peerDependency(new ObjectSet(s.objects).sets[0]);
    return found && [found.software.id, found.probe];
  };
  const http = (path: string) => ({ readinessProbe: { httpGet: { path, port: 80 } } });
  const command = (...words: string[]) => ({ readinessProbe: { exec: { command: words } } });
  const etcd = {
    image: 'quay.io/coreos/etcd:v3.6.5',
    args: ['--initial-cluster=web-0=http://web-0.web:2380,web-1=http://web-1.web:2380'],
  };
  const kafka = {
    image: 'apache/kafka:4.1.0',
    ports: [{ name: 'broker', containerPort: 9092 }],
    env: [{ name: 'KAFKA_CONTROLLER_QUORUM_VOTERS', value: '0@web-0.web:9093,1@web-1.web:9093' }],
  };
  const nats = { image: 'nats:2.12', args: ['--routes=nats://web-0.web:6222,nats://web-1.web:6222'] };

  test.each([
    ['etcd whether it serves', { ...etcd, ...http('/readyz') }, ['etcd', 'readinessProbe']],
    ['etcd by its client', { ...etcd, ...command('etcdctl', 'endpoint', 'health') }, ['etcd', 'readinessProbe']],
    ['etcd for what it has on disk', { ...etcd, ...http('/health?serializable=true') }, ['etcd', undefined]],
    [
      'Kafka for the port of clients',
      { ...kafka, readinessProbe: { tcpSocket: { port: 'broker' } } },
      ['kafka', 'readinessProbe'],
    ],
    [
      'Kafka for the port of controllers',
      { ...kafka, readinessProbe: { tcpSocket: { port: 9093 } } },
      ['kafka', undefined],
    ],
    [
      'ZooKeeper for its mode',
      {
        image: 'zookeeper:3.9',
        env: [{ name: 'ZOO_SERVERS', value: 'server.1=web-0.web:2888:3888 server.2=web-1.web:2888:3888' }],
        ...command('sh', '-c', 'echo srvr | nc localhost 2181 | grep Mode'),
      },
      ['zookeeper', 'readinessProbe'],
    ],
    [
      'NATS with streams',
      { ...nats, args: [...nats.args, '--jetstream'], ...http('/healthz') },
      ['nats', 'readinessProbe'],
    ],
    ['NATS without streams', { ...nats, ...http('/healthz') }, undefined],
    [
      'Consul for a leader',
      {
        image: 'hashicorp/consul:1.21',
        args: ['agent', '-bootstrap-expect=3'],
        ...command('curl', 'http://127.0.0.1:8500/v1/status/leader'),
      },
      ['consul', 'readinessProbe'],
    ],
    ['Consul that is alone', { image: 'hashicorp/consul:1.21', args: ['agent', '-bootstrap-expect=1'] }, undefined],
  ])('a probe that asks %s is distinguished from others', (_, container, expected) => {
    expect(known(container)).toEqual(expected);
  });

  test('a server that names no others needs none, and neither does a single one or an unknown one', () => {
    expect([
      known({ ...etcd, args: [] }),
      known(etcd, ({ set }) => {
        set.spec.replicas = 1;
      }),
      known({ ...etcd, image: 'example/etcd-like' }),
    ]).toEqual([undefined, undefined, undefined]);
  });
});

describe('pod resources', () => {
  const AT = 'spec.template.spec.resources';
  const of = (resources: any, container: any = {}, more: any = {}) =>
    afterChange(
      resourcesValid,
      (s) => {
        s.container.resources = container;
        Object.assign(s.pod, { resources }, more);
      },
      POD_RESOURCES,
    );
  const sidecar = (cpu: string) => ({ name: 's', restartPolicy: 'Always', resources: { requests: { cpu } } });

  test('a pod that covers its containers is accepted', () => {
    expect(
      of({ requests: { cpu: '1' }, limits: { cpu: '2' } }, { requests: { cpu: '1' }, limits: { cpu: '2' } }),
    ).toEqual([]);
  });

  test('fails claims, a negative amount and a request above the limit', () => {
    expect(of({ claims: [] })).toMatchObject([{ path: `${AT}.claims` }]);
    expect(of({ limits: { cpu: '-1' } })).toMatchObject([{ path: `${AT}.limits.cpu` }]);
    expect(of({ requests: { cpu: '2' }, limits: { cpu: '1' } })).toMatchObject([{ path: `${AT}.requests.cpu` }]);
  });

  test('fails containers that request more together, sidecars among them', () => {
    expect(
      of({ requests: { cpu: '1' } }, { requests: { cpu: '600m' } }, { initContainers: [sidecar('500m')] }),
    ).toMatchObject([{ path: `${AT}.requests.cpu`, acknowledgeable: false }]);
    expect(
      of({ requests: { cpu: '1' } }, { requests: { cpu: '500m' } }, { initContainers: [sidecar('500m')] }),
    ).toEqual([]);
  });

  test('fails an init container that requests more beside the sidecars before it', () => {
    const plain = { name: 'i', resources: { requests: { cpu: '600m' } } };
    expect(of({ requests: { cpu: '1' } }, {}, { initContainers: [sidecar('500m'), plain] })).toMatchObject([
      { path: `${AT}.requests.cpu` },
    ]);
    expect(of({ requests: { cpu: '1' } }, {}, { initContainers: [plain, sidecar('500m')] })).toEqual([]);
  });

  test('a limit that becomes a request when the pod is made is refused of the pod alone', () => {
    expect(of({ requests: { cpu: '1' } }, { limits: { cpu: '2' } })).toMatchObject([
      { path: `${AT}.requests.cpu`, acknowledgeable: true },
    ]);
  });

  test('fails a container with a limit above that of the pod, and more pages together', () => {
    expect(
      of(
        { limits: { memory: '1Gi' }, requests: { memory: '1Gi' } },
        { limits: { memory: '2Gi' }, requests: { memory: '1Gi' } },
      ),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].resources.limits.memory', acknowledgeable: false }]);
    const pages = { limits: { 'memory': '1Gi', 'hugepages-2Mi': '4Mi' } };
    const other = { name: 'o', resources: { limits: { 'memory': '1Gi', 'hugepages-2Mi': '2Mi' } } };
    expect(
      of({ limits: { 'memory': '2Gi', 'hugepages-2Mi': '4Mi' } }, pages, {
        initContainers: [{ ...other, restartPolicy: 'Always' }],
      }),
    ).toContainEqual(expect.objectContaining({ path: `${AT}.limits["hugepages-2Mi"]`, acknowledgeable: false }));
  });

  test('without a request the pod has that of its containers, which must be within its limit', () => {
    expect(of({ limits: { cpu: '500m' } }, { requests: { cpu: '2' } })).toMatchObject([
      { path: `${AT}.limits.cpu`, acknowledgeable: true },
    ]);
    expect(of({ limits: { cpu: '2' } }, { requests: { cpu: '2' } })).toEqual([]);
  });
});

describe('probes', () => {
  function set(change: (s: ReturnType<typeof validSet>) => void = () => undefined) {
    const s = validSet();
    change(s);
    return new ObjectSet(s.objects).sets[0];
  }

  test('probes are found with their kind and place, and null is none', () => {
    const {
      containers: [holder],
    } = set(({ container }) => {
      container.livenessProbe = null;
      container.startupProbe = { exec: {} };
    });
    expect(probesOf(holder).map(({ kind, path }) => [kind, path[path.length - 1]])).toEqual([
      ['startupProbe', 'startupProbe'],
      ['readinessProbe', 'readinessProbe'],
    ]);
    expect(hasProbe(holder, 'livenessProbe')).toBe(false);
  });

  test('a named target port means a port of a container that keeps running, of the same protocol', () => {
    const found = (port: any, change?: (s: any) => void) => namedPort(set(change), port)?.containerPort;
    expect([
      found({ targetPort: 'http' }),
      found({ targetPort: 'http', protocol: 'UDP' }),
      found({ targetPort: 'x' }),
    ]).toEqual([80, undefined, undefined]);
    const init =
      (restartPolicy?: string) =>
      ({ pod }: any) => {
        pod.initContainers = [{ name: 'i', restartPolicy, ports: [{ name: 'side', containerPort: 9 }] }];
      };
    expect([found({ targetPort: 'side' }, init('Always')), found({ targetPort: 'side' }, init())]).toEqual([
      9,
      undefined,
    ]);
  });
});

describe('references', () => {
  function references(pod: any, container: any = {}) {
    const s = validSet();
    Object.assign(s.pod, pod);
    Object.assign(s.container, container);
    return referencesOf(new ObjectSet(s.objects).sets[0]).map(({ kind, name, keys }) => [kind, name, ...keys]);
  }

  test('a pod refers to its account, its volumes and what its variables come from', () => {
    expect(
      references(
        {
          serviceAccountName: 'web',
          volumes: [
            { name: 'a', configMap: { name: 'settings', items: [{ key: 'x' }, { key: 'y' }] } },
            { name: 'b', secret: { secretName: 'keys' } },
            { name: 'c', persistentVolumeClaim: { claimName: 'shared' } },
            {
              name: 'd',
              projected: {
                sources: [
                  { configMap: { name: 'more' } },
                  { secret: { name: 'other', items: [{ key: 'z' }] } },
                  { downwardAPI: {} },
                ],
              },
            },
            { name: 'e', emptyDir: {} },
          ],
        },
        {
          env: [
            { name: 'A', value: '1' },
            { name: 'B', valueFrom: { configMapKeyRef: { name: 'settings', key: 'b' } } },
            { name: 'C', valueFrom: { secretKeyRef: { name: 'keys', key: 'c' } } },
          ],
          envFrom: [{ configMapRef: { name: 'all' } }, { secretRef: { name: 'every' } }],
        },
      ),
    ).toEqual([
      ['ServiceAccount', 'web'],
      ['ConfigMap', 'settings', 'x', 'y'],
      ['Secret', 'keys'],
      ['PersistentVolumeClaim', 'shared'],
      ['ConfigMap', 'more'],
      ['Secret', 'other', 'z'],
      ['ConfigMap', 'settings', 'b'],
      ['Secret', 'keys', 'c'],
      ['ConfigMap', 'all'],
      ['Secret', 'every'],
    ]);
  });

  test('what is optional is not needed, and junk refers to nothing', () => {
    expect(
      references(
        {
          serviceAccountName: 5,
          volumes: [{ name: 'a', configMap: { name: 'x', optional: true } }, null, { secret: { secretName: [] } }],
        },
        {
          env: [null, { valueFrom: { secretKeyRef: { name: 'x', key: 'y', optional: true } } }],
          envFrom: 'x',
        },
      ),
    ).toEqual([]);
  });

  test('a pod refers to the classes of its node and its priority, and a claim template to that of its storage', () => {
    expect(references({ priorityClassName: 'high', runtimeClassName: 'gvisor', serviceAccount: 'old' })).toEqual([
      ['ServiceAccount', 'old'],
      ['PriorityClass', 'high'],
      ['RuntimeClass', 'gvisor'],
    ]);
    const s = validSet();
    s.claim.spec.storageClassName = 'fast';
    expect(referencesOf(new ObjectSet(s.objects).sets[0])).toMatchObject([
      { kind: 'StorageClass', name: 'fast', path: ['spec', 'volumeClaimTemplates', 0, 'spec', 'storageClassName'] },
    ]);
  });

  test('a volume with the name of a claim template refers to nothing: the controller replaces it', () => {
    expect(references({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'x' } }] })).toEqual([]);
  });
});

describe('spread terms', () => {
  function set(pod: any) {
    const s = validSet();
    Object.assign(s.pod, pod);
    return new ObjectSet(s.objects).sets[0];
  }

  test('constraints and terms of either kind are found with their place', () => {
    const it = set({
      affinity: {
        podAntiAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'a' }],
          preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, podAffinityTerm: { topologyKey: 'b' } }],
        },
      },
    });
    expect(spreadConstraints(it).map(({ term, required }) => [term.topologyKey, required])).toEqual([
      ['kubernetes.io/hostname', false],
    ]);
    expect(
      antiAffinityTerms(it).map(({ term, required, path }) => [term.topologyKey, required, path[path.length - 1]]),
    ).toEqual([
      ['a', true, 0],
      ['b', false, 'podAffinityTerm'],
    ]);
  });

  test('a term is about the set itself where its selector matches the pods, labels of the controller left aside', () => {
    const own = (labelSelector: any) => spreadsItself(set({}), { term: { labelSelector }, path: [], required: false });
    expect([
      own({ matchLabels: { app: 'web' } }),
      own({ matchLabels: { 'app': 'web', 'controller-revision-hash': 'x' } }),
      own({ matchLabels: { app: 'db' } }),
      own(undefined),
    ]).toEqual([true, true, false, false]);
  });

  test('a selector is an object', () => {
    expect([{}, null, [], 'x', undefined].map(isSelector)).toEqual([true, false, false, false, false]);
  });
});
