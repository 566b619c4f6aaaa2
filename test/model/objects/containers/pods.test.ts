import { namedPort } from '../../../../src/model/objects/containers/container-ports';
import { hasProbe, probesOf } from '../../../../src/model/objects/containers/probes';
import { ObjectSet } from '../../../../src/model/objects/object-set';
import { referencesOf } from '../../../../src/model/objects/references';
import { resourcesValid } from '../../../../src/rules/pod/resources-valid';
import { entrypointWaits, initWaits, probeWaits } from '../../../../src/rules/readers/init-wait';
import { peerDependency } from '../../../../src/rules/readers/needs-members';
import { POD_RESOURCES } from '../../../../src/rules/readers/pod-resources';
import {
  antiAffinityTerms,
  isSelector,
  spreadConstraints,
  spreadsItself,
} from '../../../../src/rules/readers/spread-terms';
import { afterChange, validSet } from '../../../rules/harness';
import { largeTest, sampledTest } from '../../../sample';

describe('detecting a pod that waits for a later pod under OrderedReady', () => {
  function waits(script: string, change: (s: any) => void = () => undefined) {
    const s = validSet();
    s.pod.initContainers = [{ name: 'wait', command: ['sh', '-c', script] }];
    change(s);
    return initWaits(new ObjectSet(s.objects).sets[0]).map(({ pod }) => pod);
  }

  test('finds an init container that waits for a higher ordinal', () => {
    expect([waits('until nslookup web-2.web; do sleep 1; done'), waits('wait-for web-1:80')]).toEqual([
      ['web-2'],
      ['web-1'],
    ]);
  });

  test('ignores a wait for pod 0, for the pod itself or for another StatefulSet, in a sidecar, or under the Parallel policy', () => {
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
  ])('finds a wait in a loop over all ordinals: %s', (script) => {
    expect(waits(script)).toHaveLength(1);
  });

  test('ignores a loop that waits only for pod 0 or for the pods of another StatefulSet', () => {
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

  test('finds a start script that loops until a higher ordinal answers, but only if the container has a readiness probe', () => {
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

  test('finds a readiness or startup probe that contacts a higher ordinal, but ignores a liveness probe', () => {
    const s = validSet();
    const exec = { exec: { command: ['sh', '-c', 'curl web-2.web'] } };
    s.container.readinessProbe = s.container.livenessProbe = s.container.startupProbe = exec;
    expect(probeWaits(new ObjectSet(s.objects).sets[0]).map(({ pod, path }) => [pod, path.at(-3)])).toEqual([
      ['web-2', 'readinessProbe'],
      ['web-2', 'startupProbe'],
    ]);
  });

  test('marks an until loop as certain to block, and a wait-for command as uncertain', () => {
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

  sampledTest.each([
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
  ])('finishes on a one-megabyte script that repeats %s', (part) => {
    const script = `wait web-1 ${part.repeat(Math.ceil(1e6 / part.length))} web-1`;
    expect(waits(script).length + command(script).length).toBeLessThanOrEqual(2);
  });

  largeTest('finishes on a loop over 250,000 numbers whose variable is used 25,000 times', () => {
    expect(waits(`for v in ${'0 '.repeat(250000)}; do ${'nslookup web-$v.web; '.repeat(25000)} done`)).toEqual([]);
  });
});

describe('detecting a server whose probe cannot pass without the other members', () => {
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
    [
      'the /readyz probe of etcd waits for the other members',
      { ...etcd, ...http('/readyz') },
      ['etcd', 'readinessProbe'],
    ],
    [
      'a probe that runs "etcdctl endpoint health" waits for the other members',
      { ...etcd, ...command('etcdctl', 'endpoint', 'health') },
      ['etcd', 'readinessProbe'],
    ],
    [
      'a serializable health probe of etcd does not wait for the other members',
      { ...etcd, ...http('/health?serializable=true') },
      ['etcd', undefined],
    ],
    [
      'a probe of the client port of Kafka waits for the other members',
      { ...kafka, readinessProbe: { tcpSocket: { port: 'broker' } } },
      ['kafka', 'readinessProbe'],
    ],
    [
      'a probe of the controller port of Kafka does not wait for the other members',
      { ...kafka, readinessProbe: { tcpSocket: { port: 9093 } } },
      ['kafka', undefined],
    ],
    [
      'a probe that asks ZooKeeper for its mode waits for the other members',
      {
        image: 'zookeeper:3.9',
        env: [{ name: 'ZOO_SERVERS', value: 'server.1=web-0.web:2888:3888 server.2=web-1.web:2888:3888' }],
        ...command('sh', '-c', 'echo srvr | nc localhost 2181 | grep Mode'),
      },
      ['zookeeper', 'readinessProbe'],
    ],
    [
      'the /healthz probe of NATS with JetStream waits for the other members',
      { ...nats, args: [...nats.args, '--jetstream'], ...http('/healthz') },
      ['nats', 'readinessProbe'],
    ],
    ['NATS without JetStream does not depend on the other members', { ...nats, ...http('/healthz') }, undefined],
    [
      'a probe that asks Consul for its leader waits for the other members',
      {
        image: 'hashicorp/consul:1.21',
        args: ['agent', '-bootstrap-expect=3'],
        ...command('curl', 'http://127.0.0.1:8500/v1/status/leader'),
      },
      ['consul', 'readinessProbe'],
    ],
    [
      'Consul with -bootstrap-expect=1 does not depend on other members',
      { image: 'hashicorp/consul:1.21', args: ['agent', '-bootstrap-expect=1'] },
      undefined,
    ],
  ])('%s', (_, container, expected) => {
    expect(known(container)).toEqual(expected);
  });

  test('no dependency is found for a server without a peer list, a single replica or an unknown image', () => {
    expect([
      known({ ...etcd, args: [] }),
      known(etcd, ({ set }) => {
        set.spec.replicas = 1;
      }),
      known({ ...etcd, image: 'example/etcd-like' }),
    ]).toEqual([undefined, undefined, undefined]);
  });
});

describe('validating pod-level resources', () => {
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

  test('accepts pod resources that cover those of the containers', () => {
    expect(
      of({ requests: { cpu: '1' }, limits: { cpu: '2' } }, { requests: { cpu: '1' }, limits: { cpu: '2' } }),
    ).toEqual([]);
  });

  test('rejects resource claims, a negative amount and a request above the limit', () => {
    expect(of({ claims: [] })).toMatchObject([{ path: `${AT}.claims` }]);
    expect(of({ limits: { cpu: '-1' } })).toMatchObject([{ path: `${AT}.limits.cpu` }]);
    expect(of({ requests: { cpu: '2' }, limits: { cpu: '1' } })).toMatchObject([{ path: `${AT}.requests.cpu` }]);
  });

  test('rejects containers and sidecars that together request more than the pod', () => {
    expect(
      of({ requests: { cpu: '1' } }, { requests: { cpu: '600m' } }, { initContainers: [sidecar('500m')] }),
    ).toMatchObject([{ path: `${AT}.requests.cpu`, acknowledgeable: false }]);
    expect(
      of({ requests: { cpu: '1' } }, { requests: { cpu: '500m' } }, { initContainers: [sidecar('500m')] }),
    ).toEqual([]);
  });

  test('rejects an init container that, with the sidecars started before it, requests more than the pod', () => {
    const plain = { name: 'i', resources: { requests: { cpu: '600m' } } };
    expect(of({ requests: { cpu: '1' } }, {}, { initContainers: [sidecar('500m'), plain] })).toMatchObject([
      { path: `${AT}.requests.cpu` },
    ]);
    expect(of({ requests: { cpu: '1' } }, {}, { initContainers: [plain, sidecar('500m')] })).toEqual([]);
  });

  test("reports a finding that can be acknowledged if a container's request, which defaults to its limit, exceeds the pod's request", () => {
    expect(of({ requests: { cpu: '1' } }, { limits: { cpu: '2' } })).toMatchObject([
      { path: `${AT}.requests.cpu`, acknowledgeable: true },
    ]);
  });

  test("rejects a container limit above the pod's limit, and hugepages whose sum exceeds it", () => {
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

  test("reports containers that request more than the pod's limit if the pod has no request of its own", () => {
    expect(of({ limits: { cpu: '500m' } }, { requests: { cpu: '2' } })).toMatchObject([
      { path: `${AT}.limits.cpu`, acknowledgeable: true },
    ]);
    expect(of({ limits: { cpu: '2' } }, { requests: { cpu: '2' } })).toEqual([]);
  });
});

describe('reading the probes and ports of a container', () => {
  function set(change: (s: ReturnType<typeof validSet>) => void = () => undefined) {
    const s = validSet();
    change(s);
    return new ObjectSet(s.objects).sets[0];
  }

  test('lists each probe with its kind and path, and treats a null probe as absent', () => {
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

  test('resolves a named targetPort to a port of a main or sidecar container with the same protocol', () => {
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

describe('finding the objects that a StatefulSet refers to', () => {
  function references(pod: any, container: any = {}) {
    const s = validSet();
    Object.assign(s.pod, pod);
    Object.assign(s.container, container);
    return referencesOf(new ObjectSet(s.objects).sets[0]).map(({ kind, name, keys }) => [kind, name, ...keys]);
  }

  test('lists the ServiceAccount and the sources of volumes and environment variables', () => {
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

  test('skips optional references and malformed fields', () => {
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

  test('lists the PriorityClass, the RuntimeClass and the StorageClass of a claim template', () => {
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

  test('skips a volume with the name of a claim template, because the controller replaces it', () => {
    expect(references({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'x' } }] })).toEqual([]);
  });
});

describe('reading how the pods of a StatefulSet are spread', () => {
  function set(pod: any) {
    const s = validSet();
    Object.assign(s.pod, pod);
    return new ObjectSet(s.objects).sets[0];
  }

  test('lists topology spread constraints, and required and preferred anti-affinity terms with their paths', () => {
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

  test("treats an anti-affinity term as spreading the StatefulSet's own pods if its selector matches them, ignoring labels that the controller adds", () => {
    const own = (labelSelector: any) => spreadsItself(set({}), { term: { labelSelector }, path: [], required: false });
    expect([
      own({ matchLabels: { app: 'web' } }),
      own({ matchLabels: { 'app': 'web', 'controller-revision-hash': 'x' } }),
      own({ matchLabels: { app: 'db' } }),
      own(undefined),
    ]).toEqual([true, true, false, false]);
  });

  test('accepts only an object as a label selector', () => {
    expect([{}, null, [], 'x', undefined].map(isSelector)).toEqual([true, false, false, false, false]);
  });
});
