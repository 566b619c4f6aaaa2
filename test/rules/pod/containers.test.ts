import { envNameUnique } from '../../../src/rules/pod/env-name-unique';
import { hostPortUnique } from '../../../src/rules/pod/host-port-unique';
import { memoryRequestPresent } from '../../../src/rules/pod/memory-request-present';
import { priorityFromClass } from '../../../src/rules/pod/priority-from-class';
import { referencedObjectsExist } from '../../../src/rules/pod/referenced-objects-exist';
import { resourcesValid } from '../../../src/rules/pod/resources-valid';
import { serviceLinksMisread } from '../../../src/rules/pod/service-links-misread';
import { templateAnnotationsValid } from '../../../src/rules/pod/template-annotations-valid';
import { judge } from '../../../src/rules/runner/run';
import { DELETE_POD, afterChange, findings, validSet, ValidSet } from '../harness';

const POD = 'spec.template.spec';

describe('env-name-unique', () => {
  const found = (...env: any[]) =>
    afterChange(envNameUnique, ({ container }) => {
      container.env = env;
    });

  test('accepts variables with different names, and a repeated variable that refers to its earlier value', () => {
    expect(found({ name: 'A', value: '1' }, { name: 'B', value: '1' }, null)).toEqual([]);
    expect(found({ name: 'OPTS', value: '-Xmx1g' }, { name: 'OPTS', value: '$(OPTS) -Xms1g' })).toEqual([]);
  });

  test('reports a variable that is defined twice, and says whether the values differ', () => {
    const [finding, ...others] = found({ name: 'A', value: '1' }, { name: 'B', value: '1' }, { name: 'A', value: '2' });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'warning',
      path: 'spec.template.spec.containers[0].env[2].name',
      fix: 'remove env[0], whose value is not used; if the StatefulSet already exists, make this change with kubectl replace, because kubectl apply removes both until the next apply',
    });
    expect(finding.message).toContain('has A twice with different values: the last one wins');
    expect(found({ name: 'A', value: '1' }, { name: 'A', value: '1' })[0].message).toContain(
      'has A twice: the last one wins',
    );
  });

  test('reports a variable that is defined once with value and again with valueFrom', () => {
    expect(
      found({ name: 'A', value: '1' }, { name: 'A', valueFrom: { secretKeyRef: { name: 's', key: 'a' } } }),
    ).toHaveLength(1);
  });

  test('accepts the same variable name in two containers', () => {
    expect(
      afterChange(envNameUnique, ({ pod, container }) => {
        container.env = [{ name: 'A', value: '1' }];
        pod.containers.push({ ...container, name: 'other' });
      }),
    ).toEqual([]);
  });
});

describe('host-port-unique', () => {
  const two =
    (one: any[], other: any[], hostNetwork = false) =>
    ({ pod, container }: ValidSet) => {
      container.ports = one;
      pod.containers.push({ name: 'exporter', ports: other });
      pod.hostNetwork = hostNetwork;
    };

  test('reports a hostPort that is used twice, in one container or in two', () => {
    expect(
      afterChange(
        hostPortUnique,
        two([{ containerPort: 80, hostPort: 80 }], [{ containerPort: 81, hostPort: 80, protocol: 'TCP' }]),
      ),
    ).toMatchObject([{ path: `${POD}.containers[1].ports[0].hostPort`, acknowledgeable: true }]);
    expect(
      afterChange(
        hostPortUnique,
        two(
          [
            { containerPort: 80, hostPort: 80 },
            { containerPort: 81, hostPort: 80 },
          ],
          [],
        ),
        34,
      ),
    ).toMatchObject([{ path: `${POD}.containers[0].ports[1].hostPort`, acknowledgeable: false }]);
  });

  test('accepts the same hostPort with a different protocol or hostIP', () => {
    expect(
      afterChange(
        hostPortUnique,
        two(
          [{ containerPort: 80, hostPort: 80 }],
          [
            { containerPort: 80, hostPort: 80, protocol: 'UDP' },
            { containerPort: 80, hostPort: 80, hostIP: '127.0.0.1' },
          ],
        ),
      ),
    ).toEqual([]);
  });

  test('reports two containers with the same containerPort under hostNetwork, which the API server rejects only when the pod is created', () => {
    expect(afterChange(hostPortUnique, two([{ containerPort: 80 }], [{ containerPort: 80 }], true), 36)).toMatchObject([
      { path: `${POD}.containers[1].ports[0].containerPort`, acknowledgeable: true },
    ]);
    expect(afterChange(hostPortUnique, two([{ containerPort: 80 }], [{ containerPort: 80 }]))).toEqual([]);
  });

  test('reports a hostPort that one init container uses twice, but not one that it shares with another container', () => {
    const init = (ports: any[]) =>
      afterChange(hostPortUnique, ({ pod, container }) => {
        container.ports = [{ containerPort: 80, hostPort: 80 }];
        pod.initContainers = [
          { name: 'i', ports },
          { name: 's', restartPolicy: 'Always', ports: [{ containerPort: 80, hostPort: 80 }] },
        ];
      });
    expect(init([{ containerPort: 80, hostPort: 80 }])).toEqual([]);
    expect(
      init([
        { containerPort: 80, hostPort: 81 },
        { containerPort: 81, hostPort: 81 },
      ]),
    ).toMatchObject([{ path: `${POD}.initContainers[0].ports[1].hostPort` }]);
  });
});

describe('memory-request-present', () => {
  const found = (
    change: (s: ReturnType<typeof validSet>) => void = () => undefined,
    { minor = 28, beside = [] as any[] } = {},
  ) => {
    const made = validSet();
    made.container.image = 'postgres:17';
    change(made);
    return findings(memoryRequestPresent, [...made.objects, ...beside], minor);
  };

  test('reports a database container without a memory request as info', () => {
    expect(found()).toMatchObject([
      {
        severity: 'info',
        path: 'spec.template.spec.containers[0].resources.requests.memory',
        message: expect.stringContaining('stores data and has no memory request'),
      },
    ]);
    expect(
      found(({ container }) => {
        container.resources = { requests: { cpu: '1' } };
      }),
    ).toHaveLength(1);
  });

  test.each([
    ['a memory request', { requests: { memory: '1Gi' } }],
    ['only a memory limit, which the request defaults to', { limits: { memory: '1Gi' } }],
  ])('accepts a database container with %s', (_, resources) => {
    expect(
      found(({ container }) => {
        container.resources = resources;
      }),
    ).toEqual([]);
  });

  test('accepts a pod-level memory request on Kubernetes versions that support it', () => {
    const ofPod = (minor: number) =>
      found(
        ({ pod }) => {
          pod.resources = { requests: { memory: '1Gi' } };
        },
        { minor },
      );
    expect([ofPod(28).length, ofPod(34).length]).toEqual([1, 0]);
  });

  test('accepts a missing memory request if a VerticalPodAutoscaler or a LimitRange in the same namespace supplies one', () => {
    const range = (namespace: string) => ({
      apiVersion: 'v1',
      kind: 'LimitRange',
      metadata: { name: 'all', namespace },
      spec: { limits: [{ type: 'Container', defaultRequest: { memory: '1Gi' } }] },
    });
    const vertical = {
      apiVersion: 'autoscaling.k8s.io/v1',
      kind: 'VerticalPodAutoscaler',
      metadata: { name: 'web', namespace: 'prod' },
      spec: { targetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'web' } },
    };
    expect(
      [range('prod'), vertical, range('stage')].map((object) => found(undefined, { beside: [object] }).length),
    ).toEqual([0, 0, 1]);
  });

  test('ignores web servers, database exporters, and a database without volume mounts', () => {
    expect(
      ['nginx:1.27', 'prometheuscommunity/postgres-exporter:v0.16.0', 'percona/pmm-client:3'].flatMap((image) =>
        found(({ container }) => {
          container.image = image;
        }),
      ),
    ).toEqual([]);
    expect(
      found(({ container }) => {
        delete container.volumeMounts;
      }),
    ).toEqual([]);
  });
});

describe('priority-from-class', () => {
  const priorityClass = (fields: any) => ({
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name: 'high' },
    ...fields,
  });
  const of = (pod: any, ...more: any[]) =>
    afterChange(
      priorityFromClass,
      (s) => {
        Object.assign(s.pod, pod);
        s.objects.push(...more);
      },
      36,
    ).map(({ path }) => path);

  test('reports a non-default priority or preemptionPolicy in a pod without a PriorityClass', () => {
    expect(of({ priority: 1000 })).toEqual([`${POD}.priority`]);
    expect(of({ preemptionPolicy: 'Never' })).toEqual([`${POD}.preemptionPolicy`]);
    expect(of({ priority: 0, preemptionPolicy: 'PreemptLowerPriority' })).toEqual([]);
    expect(
      afterChange(
        priorityFromClass,
        ({ pod }) => {
          pod.priority = 1;
        },
        36,
      ),
    ).toMatchObject([{ acknowledgeable: true }]);
  });

  test('reports a priority that differs from that of a built-in PriorityClass or one in the manifests', () => {
    expect(of({ priorityClassName: 'system-node-critical', priority: 1 })).toEqual([`${POD}.priority`]);
    expect(of({ priorityClassName: 'system-node-critical', priority: 2000001000 })).toEqual([]);
    expect(
      of(
        { priorityClassName: 'high', priority: 5, preemptionPolicy: 'Never' },
        priorityClass({ value: 7, preemptionPolicy: 'Never' }),
      ),
    ).toEqual([`${POD}.priority`]);
    expect(of({ priority: 7 }, priorityClass({ value: 7, globalDefault: true }))).toEqual([]);
  });

  test('accepts any priority if the PriorityClass is not in the manifests', () => {
    expect(of({ priorityClassName: 'high', priority: 5 })).toEqual([]);
  });

  test('only warns of a priority without a class, because the cluster may have a default class, unless the manifests are declared to be complete', () => {
    const severities = (closedWorld: boolean, pod: any, ...more: any[]) => {
      const { objects, pod: own } = validSet();
      Object.assign(own, pod);
      return judge([...objects, ...more], [priorityFromClass], {
        minor: 36,
        clusterDomain: 'cluster.local',
        closedWorld,
      }).map(({ finding: { severity } }) => severity);
    };
    expect([severities(false, { priority: 1000 }), severities(true, { priority: 1000 })]).toEqual([
      ['warning'],
      ['error'],
    ]);
    expect(severities(false, { preemptionPolicy: 'Never' })).toEqual(['warning']);
    expect(severities(false, { priority: 1000 }, priorityClass({ value: 7, globalDefault: true }))).toEqual(['error']);
    expect(severities(false, { priority: 1000, priorityClassName: 'high' }, priorityClass({ value: 7 }))).toEqual([
      'error',
    ]);
  });
});

describe('referenced-objects-exist', () => {
  const object = (kind: string, name: string, data?: any, namespace: string | undefined = 'prod') => ({
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace },
    data,
  });
  const env = (key: string, extra: any = {}) => ({
    env: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'settings', key, ...extra } } }],
  });
  const given = (container: any, objects: any[], pod: any = {}) =>
    afterChange(referencedObjectsExist, (s) => {
      Object.assign(s.container, container);
      Object.assign(s.pod, pod);
      s.objects.push(...objects);
    });

  test('accepts a reference to a ConfigMap key that is in the manifests', () => {
    expect(findings(referencedObjectsExist, validSet().objects)).toEqual([]);
    expect(given(env('a'), [object('ConfigMap', 'settings', { a: '1' })])).toEqual([]);
  });

  test('reports a reference to a key that the ConfigMap does not have', () => {
    const [finding, ...others] = given(env('b'), [object('ConfigMap', 'settings', { a: '1' })]);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'referenced-objects-exist',
      severity: 'warning',
      kind: 'StatefulSet',
      path: 'spec.template.spec.containers[0].env[0].valueFrom.configMapKeyRef.name',
      acknowledgeable: true,
    });
    expect(finding.message).toBe('ConfigMap "settings" has no key "b"; the pods cannot start');
  });

  test('accepts a missing key if it is optional, or if the ConfigMap is empty and may be filled later', () => {
    expect(given(env('b', { optional: true }), [object('ConfigMap', 'settings', { a: '1' })])).toEqual([]);
    expect(given(env('b'), [object('ConfigMap', 'settings')])).toEqual([]);
  });

  test('reports a volume item whose key the Secret does not have', () => {
    const volumes = [{ name: 'v', secret: { secretName: 'keys', items: [{ key: 'tls.crt' }, { key: 'tls.key' }] } }];
    expect(given({}, [{ ...object('Secret', 'keys'), stringData: { 'tls.crt': 'x' } }], { volumes })).toMatchObject([
      {
        message: 'Secret "keys" has no key "tls.key"; the pods cannot start',
        path: 'spec.template.spec.volumes[0].secret.secretName',
      },
    ]);
  });

  test('reports a ServiceAccount that exists only in another namespace', () => {
    expect(
      given({}, [object('ServiceAccount', 'web', undefined, 'stage')], { serviceAccountName: 'web' }),
    ).toMatchObject([
      {
        message:
          'ServiceAccount "web" is in namespace "stage", not in "prod"; unless something else creates it there, no pod can be created',
        path: 'spec.template.spec.serviceAccountName',
      },
    ]);
    expect(
      given({}, [object('ServiceAccount', 'web', undefined, 'stage'), object('ServiceAccount', 'web')], {
        serviceAccountName: 'web',
      }),
    ).toEqual([]);
  });

  test('counts a Secret without a namespace as existing in the namespace of the StatefulSet', () => {
    expect(
      given({ envFrom: [{ secretRef: { name: 'keys' } }] }, [
        { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'keys' } },
      ]),
    ).toEqual([]);
  });

  test('reports a missing key only once when two variables refer to it', () => {
    const twice = { env: [...env('b').env, { ...env('b').env[0], name: 'B' }] };
    expect(given(twice, [object('ConfigMap', 'settings', { a: '1' })])).toHaveLength(1);
  });

  const severities = (change: (s: ValidSet) => void) => {
    const s = validSet();
    change(s);
    return [false, true].map((closedWorld) =>
      judge(s.objects, [referencedObjectsExist], { minor: 28, clusterDomain: 'cluster.local', closedWorld }).map(
        ({ finding }) => `${finding.severity} ${finding.message}`,
      ),
    );
  };

  test.each([
    [
      'ConfigMap',
      (s: ValidSet) => {
        s.container.envFrom = [{ configMapRef: { name: 'x' } }];
      },
      'the pods cannot start',
    ],
    [
      'Secret',
      (s: ValidSet) => {
        s.container.envFrom = [{ secretRef: { name: 'x' } }];
      },
      'the pods cannot start',
    ],
    [
      'ServiceAccount',
      (s: ValidSet) => {
        s.pod.serviceAccountName = 'x';
      },
      'no pod can be created',
    ],
    [
      'PersistentVolumeClaim',
      (s: ValidSet) => {
        s.pod.volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'x' } }];
      },
      'the pods cannot start',
    ],
    [
      'StorageClass',
      (s: ValidSet) => {
        s.claim.spec.storageClassName = 'x';
      },
      'the PVCs stay Pending, and so do the pods',
    ],
    [
      'PriorityClass',
      (s: ValidSet) => {
        s.pod.priorityClassName = 'x';
      },
      'no pod can be created',
    ],
    [
      'RuntimeClass',
      (s: ValidSet) => {
        s.pod.runtimeClassName = 'x';
      },
      'no pod can be created',
    ],
  ])(
    'reports a missing %s as info, and as an error if the manifests are declared to be complete',
    (kind, change, outcome) => {
      expect(severities(change)).toEqual([
        [`info ${kind} "x" is not in the manifests; unless it is in the cluster already, ${outcome}`],
        [`error ${kind} "x" is not in the manifests; ${outcome}`],
      ]);
    },
  );

  test('reports a missing object for a StatefulSet managed by cdk8s only if the manifests are declared to be complete', () => {
    expect(
      severities((s) => {
        s.set.metadata.labels = { 'app.kubernetes.io/managed-by': 'cdk8s' };
        s.pod.serviceAccountName = 'x';
      }).map((found) => found.length),
    ).toEqual([0, 1]);
  });

  test('reports the same missing key separately for each of two ConfigMaps', () => {
    const objects = ['a', 'b'].map((name) => object('ConfigMap', name, { x: '1' }));
    const volumes = ['a', 'b'].map((name) => ({ name, configMap: { name, items: [{ key: 'y', path: 'y' }] } }));
    expect(given({}, objects, { volumes })).toHaveLength(2);
  });

  test('lists all missing objects in one finding, but reports each one if the manifests are declared to be complete', () => {
    const found = (closedWorld: boolean) => {
      const objects = ['db', 'web', 'queue'].flatMap((name) => {
        const made = validSet(name);
        made.container.envFrom = [{ secretRef: { name: 'login' } }, { configMapRef: { name: `${name}-settings` } }];
        return made.objects;
      });
      return judge(objects, [referencedObjectsExist], { minor: 28, clusterDomain: 'cluster.local', closedWorld }).map(
        ({ finding }) => `${finding.severity} ${finding.name}: ${finding.message}`,
      );
    };
    expect(found(false)).toEqual([
      'info db: Secret "login" is not in the manifests; unless it is in the cluster already, the pods cannot start; ' +
        'the same applies to 3 more: ConfigMap "db-settings", ConfigMap "web-settings", ConfigMap "queue-settings"',
    ]);
    expect(found(true)).toHaveLength(6);
  });

  test.each([
    ['web-settigns', 'web-settings'],
    ['websettings', 'web-settings'],
    ['web.settings', 'web-settings'],
    ['postgres-credentails', 'postgres-credentials'],
  ])('warns that the missing ConfigMap %s may be a typo for the unused %s', (name, other) => {
    expect(given({ envFrom: [{ configMapRef: { name } }] }, [object('ConfigMap', other, { a: '1' })])).toMatchObject([
      {
        severity: 'warning',
        message: `ConfigMap "${name}" is not in the manifests, but "${other}" is, and no StatefulSet refers to that; the pods cannot start`,
        fix: `write ${other}, if that is what you meant` + DELETE_POD,
      },
    ]);
  });

  test.each([
    ['tls-a', ['tls-b']],
    ['web-dev', ['web-dr']],
    ['shard1', ['shard2']],
    ['web', ['api']],
    ['acme-login', ['acne-login', 'acre-login', 'ache-login', 'acmes-login']],
  ])('does not take the missing ConfigMap %s for a typo of %j', (name, others) => {
    expect(
      given(
        { envFrom: [{ configMapRef: { name } }] },
        others.map((other) => object('ConfigMap', other, { a: '1' })),
      ),
    ).toMatchObject([{ severity: 'info' }]);
  });

  test('does not suggest a similarly named ConfigMap that the StatefulSet already uses', () => {
    const envFrom = [{ configMapRef: { name: 'web-setting' } }, { configMapRef: { name: 'web-settings' } }];
    expect(given({ envFrom }, [object('ConfigMap', 'web-settings', { a: '1' })])).toMatchObject([{ severity: 'info' }]);
  });

  test('leaves a reference with an invalid object name to other rules', () => {
    expect(given({}, [], { serviceAccountName: 'Bad_Name' })).toEqual([]);
  });
});

describe('resources-valid', () => {
  const container = (resources: any, minor = 28) =>
    afterChange(
      resourcesValid,
      ({ container: own }) => {
        own.resources = resources;
      },
      minor,
    );

  test('reports a "storage" limit on a container, and suggests ephemeral-storage', () => {
    expect(container({ limits: { storage: '1Gi' } })).toMatchObject([
      {
        path: `${POD}.containers[0].resources.limits.storage`,
        acknowledgeable: true,
        fix: expect.stringContaining('ephemeral-storage'),
      },
    ]);
    expect(container({ limits: { 'ephemeral-storage': '1Gi' } })).toEqual([]);
  });

  test('reports a GPU request without a limit, and a fractional GPU limit', () => {
    expect(container({ requests: { 'nvidia.com/gpu': 1 } }, 34)).toMatchObject([
      { path: `${POD}.containers[0].resources.requests["nvidia.com/gpu"]`, acknowledgeable: false },
    ]);
    expect(container({ limits: { 'nvidia.com/gpu': '500m' } })).toMatchObject([
      { path: `${POD}.containers[0].resources.limits["nvidia.com/gpu"]` },
    ]);
  });

  test('reports invalid resources in an init container', () => {
    expect(
      afterChange(resourcesValid, ({ pod }) => {
        pod.initContainers = [{ name: 'i', resources: { limits: { 'hugepages-2Mi': '2Mi' } } }];
      }),
    ).toMatchObject([{ path: `${POD}.initContainers[0].resources` }]);
  });

  test('reports overhead without a runtimeClassName, which the API server rejects only when the pod is created', () => {
    const overhead = (fields: any) => afterChange(resourcesValid, ({ pod }) => Object.assign(pod, fields), 36);
    expect(overhead({ overhead: { cpu: '10m' } })).toMatchObject([{ path: `${POD}.overhead`, acknowledgeable: true }]);
    expect(overhead({ overhead: { cpu: '10m' }, runtimeClassName: 'kata' })).toEqual([]);
    expect(overhead({ overhead: {} })).toEqual([]);
  });

  test('checks pod-level resources only from Kubernetes 1.34 on, because earlier versions drop them', () => {
    const pod = (minor: number) =>
      afterChange(
        resourcesValid,
        (s) => {
          s.pod.resources = { requests: { storage: '1Gi' } };
        },
        minor,
      );
    expect(pod(33)).toEqual([]);
    expect(pod(34)).toMatchObject([{ path: `${POD}.resources.requests.storage`, acknowledgeable: false }]);
  });

  test('ignores resources of the wrong type', () => {
    expect([true, 'x', [], { requests: 'x', limits: [] }].flatMap((resources) => container(resources))).toEqual([]);
  });

  test('reports overhead that is negative or differs from that of the RuntimeClass in the manifests', () => {
    const overhead = (podFixed: any, cpu = '10m') =>
      afterChange(
        resourcesValid,
        ({ pod, objects }) => {
          Object.assign(pod, { overhead: { cpu }, runtimeClassName: 'kata' });
          objects.push({
            apiVersion: 'node.k8s.io/v1',
            kind: 'RuntimeClass',
            metadata: { name: 'kata' },
            handler: 'kata',
            overhead: { podFixed },
          });
        },
        36,
      ).map(({ path }) => path);
    expect(overhead({ cpu: '0.01' })).toEqual([]);
    expect(overhead({ cpu: '20m' })).toEqual([`${POD}.overhead`]);
    expect(overhead({ cpu: '-1' }, '-1')).toEqual([`${POD}.overhead.cpu`]);
  });
});

describe('service-links-misread', () => {
  /** What is said of an image beside a Service for clients. */
  const found = (
    image: string,
    name: string,
    { spec = {}, namespace = 'prod', container = {}, pod = {} }: any = {},
  ) => {
    const s = validSet();
    Object.assign(s.container, { image, ...container });
    Object.assign(s.pod, pod);
    const service = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace },
      spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec },
    };
    return findings(serviceLinksMisread, [...s.objects, service]);
  };

  test('reports a Service whose injected environment variables the image misreads as its own settings', () => {
    expect(found('neo4j:5.26', 'neo4j')).toMatchObject([
      {
        severity: 'error',
        name: 'web',
        path: 'spec.template.spec.enableServiceLinks',
        message:
          'Service "neo4j" gives each container in the namespace the environment variable NEO4J_PORT, ' +
          'which image "neo4j:5.26" misreads as one of its settings; it writes the variable to its configuration as an ' +
          'unknown setting, and does not start',
        fix: 'write enableServiceLinks: false' + DELETE_POD,
      },
    ]);
  });

  test.each([
    ['confluentinc/cp-kafka:7.6.1', 'kafka', 'error'],
    ['apache/kafka:4.1.0', 'kafka-jmx', 'error'],
    ['rabbitmq:4.2', 'rabbitmq-node', 'error'],
    ['neo4j:2025.11', 'neo4j-lb', 'error'],
    ['mysql:8.4', 'mysql-tcp', 'error'],
    ['cockroachdb/cockroach:v25.2.0', 'cockroach', 'warning'],
  ])('reports that %s misreads the environment variables of a Service named %s', (image, name, severity) => {
    expect(found(image, name)).toMatchObject([{ severity }]);
  });

  test.each([
    ['a Service whose name collides with no setting', 'rabbitmq:4.2', 'rabbitmq', {}],
    ['an older Neo4j, which only warns of unknown settings', 'neo4j:4.4', 'neo4j', {}],
    ['a pod with enableServiceLinks: false', 'neo4j:5.26', 'neo4j', { pod: { enableServiceLinks: false } }],
    ['a headless Service', 'neo4j:5.26', 'neo4j', { spec: { clusterIP: 'None' } }],
    ['an ExternalName Service', 'neo4j:5.26', 'neo4j', { spec: { type: 'ExternalName' } }],
    ['a Service in another namespace', 'neo4j:5.26', 'neo4j', { namespace: 'stage' }],
    [
      'a container that sets the colliding variable itself',
      'confluentinc/cp-kafka:7.6.1',
      'kafka',
      { container: { env: [{ name: 'KAFKA_PORT', value: '' }] } },
    ],
    [
      'a start command that unsets the colliding variable',
      'confluentinc/cp-kafka:7.6.1',
      'kafka',
      { container: { command: ['sh', '-c', 'unset KAFKA_PORT; exec /etc/confluent/docker/run'] } },
    ],
    ['a Service named mariadb-master if MARIADB_MASTER_HOST is not set', 'mariadb:11.8', 'mariadb-master', {}],
  ])('does not report %s', (_, image, name, more) => {
    expect(found(image, name, more)).toEqual([]);
  });

  test('reports a Service named mariadb-master if a MariaDB container sets MARIADB_MASTER_HOST', () => {
    expect(
      found('mariadb:11.8', 'mariadb-master', {
        container: { env: [{ name: 'MARIADB_MASTER_HOST', value: 'db-0.db' }] },
      }),
    ).toHaveLength(1);
  });
});

describe('template-annotations-valid', () => {
  const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io/web';
  const SECCOMP = 'seccomp.security.alpha.kubernetes.io/pod';
  const of = (annotations: any, minor = 28, change: (s: ValidSet) => void = () => {}) =>
    afterChange(
      templateAnnotationsValid,
      (s) => {
        s.set.spec.template.metadata.annotations = annotations;
        change(s);
      },
      minor,
    );

  test('reports an AppArmor annotation for a nonexistent container, or with an invalid profile', () => {
    expect(of({ 'container.apparmor.security.beta.kubernetes.io/db': 'unconfined' })).toMatchObject([
      {
        path: 'spec.template.metadata.annotations["container.apparmor.security.beta.kubernetes.io/db"]',
        acknowledgeable: false,
      },
    ]);
    expect(of({ [APP_ARMOR]: 'strict' })).toMatchObject([{ acknowledgeable: false }]);
    expect(
      ['', 'runtime/default', 'unconfined', 'localhost/strict'].flatMap((value) => of({ [APP_ARMOR]: value })),
    ).toEqual([]);
  });

  test('accepts an AppArmor annotation for an init container', () => {
    expect(
      of({ 'container.apparmor.security.beta.kubernetes.io/i': 'unconfined' }, 28, ({ pod }) => {
        pod.initContainers = [{ name: 'i' }];
      }),
    ).toEqual([]);
  });

  test('reports a pod-deletion-cost annotation that is not a plain 32-bit integer', () => {
    const cost = (value: string) => of({ 'controller.kubernetes.io/pod-deletion-cost': value });
    expect(['high', '1.5', '2147483648', '007'].map((value) => cost(value).length)).toEqual([1, 1, 1, 1]);
    expect(['', '+5', '+0', '00', '-2147483649', '0x1'].map((value) => cost(value).length)).toEqual([1, 1, 1, 1, 1, 1]);
    expect(['0', '-5', '100', '-0', '-007', '-2147483648', '2147483647'].flatMap(cost)).toEqual([]);
  });

  test('reports a seccomp or AppArmor annotation that contradicts the securityContext', () => {
    expect([33, 34].flatMap((minor) => of({ [SECCOMP]: 'localhost/x' }, minor))).toMatchObject([
      { acknowledgeable: true },
      { acknowledgeable: false },
    ]);
    expect(of({ [SECCOMP]: 'docker/default' })).toEqual([]);
    expect(of({ [SECCOMP]: 'strict' })).toMatchObject([{ acknowledgeable: false }]);
    const field = ({ container }: ValidSet) => {
      container.securityContext.appArmorProfile = { type: 'Localhost', localhostProfile: 'a' };
    };
    expect([
      of({ [APP_ARMOR]: 'localhost/b' }, 30, field).length,
      of({ [APP_ARMOR]: 'localhost/a' }, 30, field).length,
      of({ [APP_ARMOR]: 'localhost/b' }, 28, field).length,
    ]).toEqual([1, 0, 0]);
  });

  test('reports a seccomp annotation with an invalid profile, or with a localhost path that leaves the profile directory', () => {
    const ofContainer = 'container.seccomp.security.alpha.kubernetes.io/';
    const refused: Array<[string, string]> = [
      [`${ofContainer}zz`, 'foo'],
      [`${ofContainer}web`, ''],
      [`${ofContainer}web`, 'localhost/../x'],
      [SECCOMP, 'localhost/../x'],
      [SECCOMP, 'localhost//x'],
      [SECCOMP, 'localhost/a/../b'],
    ];
    expect(refused.map(([key, value]) => of({ [key]: value }).map(({ acknowledgeable }) => acknowledgeable))).toEqual(
      refused.map(() => [false]),
    );
    expect([
      of({ [`${ofContainer}zz`]: 'runtime/default' }),
      of({ [SECCOMP]: 'localhost/' }, 28, ({ pod }) => {
        delete pod.securityContext.seccompProfile;
      }),
    ]).toEqual([[], []]);
  });

  test('reports the mirror pod annotation on a pod template without nodeName', () => {
    expect(of({ 'kubernetes.io/config.mirror': 'x' })).toMatchObject([{ acknowledgeable: false }]);
    expect(
      of({ 'kubernetes.io/config.mirror': 'x' }, 28, ({ pod }) => {
        pod.nodeName = 'n';
      }),
    ).toEqual([]);
  });

  test.each([
    ['x', 1],
    ['{}', 1],
    ['[{"operator":"x","key":"a"}]', 1],
    ['[{"key":"a b"}]', 1],
    ['[5]', 1],
    ['', 0],
    ['[]', 0],
    ['[{"key":"a","operator":"Exists","effect":"NoSchedule"}]', 0],
  ])(
    "reports the scheduler's tolerations annotation only if it is invalid (value: %j, findings: %d)",
    (value, count) => {
      expect(of({ 'scheduler.alpha.kubernetes.io/tolerations': value })).toHaveLength(count);
    },
  );

  test('ignores annotations that Kubernetes does not interpret, and values of the wrong type', () => {
    expect([of({ 'example.org/a': 'b' }), of({ [SECCOMP]: 5 }), of('x')]).toEqual([[], [], []]);
  });
});
