import { autoscalerTargetExists } from '../../../src/rules/identity/autoscaler-target-exists';
import { hpaOwnsReplicas } from '../../../src/rules/identity/hpa-owns-replicas';
import { memberSettingShared } from '../../../src/rules/identity/member-setting-shared';
import { ordinalsInt32 } from '../../../src/rules/identity/ordinals-int32';
import { replicasExplicit } from '../../../src/rules/identity/replicas-explicit';
import { replicasZero } from '../../../src/rules/identity/replicas-zero';
import { afterChange, findings, markAsDeclared, validSet } from '../harness';

describe('autoscaler-target-exists', () => {
  const found = (
    scaleTargetRef: any,
    { apiVersion = 'autoscaling/v2', kind = 'HorizontalPodAutoscaler', namespace = 'prod', beside = [] as any[] } = {},
  ) =>
    findings(autoscalerTargetExists, [
      ...validSet().objects,
      ...beside,
      { apiVersion, kind, metadata: { name: 'scaler', namespace }, spec: { scaleTargetRef } },
    ]);
  const TARGET = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'web' };

  test('accepts an autoscaler for the StatefulSet, and one for a Deployment that is defined elsewhere', () => {
    expect([TARGET, { ...TARGET, kind: 'Deployment', name: 'api' }].flatMap((target) => found(target))).toEqual([]);
  });

  test('reports an autoscaler whose target StatefulSet does not exist, and does not point it at one with another name', () => {
    expect(found({ ...TARGET, name: 'website' })).toMatchObject([
      {
        severity: 'warning',
        kind: 'HorizontalPodAutoscaler',
        name: 'scaler',
        path: 'spec.scaleTargetRef.name',
        fix: 'write the name of the StatefulSet, or add it to the manifests',
        message:
          'StatefulSet "website" is not in the manifests; the autoscaler never changes the number or the size of its pods',
      },
    ]);
  });

  test('reports an autoscaler that targets a Deployment with the name of the StatefulSet, unless that Deployment exists', () => {
    const deployment = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web', namespace: 'prod' },
      spec: {},
    };
    expect(found({ ...TARGET, kind: 'Deployment' })).toMatchObject([
      { path: 'spec.scaleTargetRef.kind', fix: 'write kind: StatefulSet, if that is what you meant' },
    ]);
    expect(found({ ...TARGET, kind: 'Deployment' }, { beside: [deployment] })).toEqual([]);
  });

  test('reports a scaleTargetRef without apiVersion', () => {
    expect(found({ kind: 'StatefulSet', name: 'web' })).toMatchObject([
      { path: 'spec.scaleTargetRef.apiVersion', fix: 'write apiVersion: apps/v1' },
    ]);
  });

  test('reports an autoscaler in a different namespace from its StatefulSet', () => {
    expect(found(TARGET, { namespace: 'stage' })).toMatchObject([{ fix: 'write namespace: prod for the autoscaler' }]);
  });

  test('reports a KEDA ScaledObject that omits the kind of its target, which defaults to Deployment', () => {
    const keda = { apiVersion: 'keda.sh/v1alpha1', kind: 'ScaledObject' };
    expect(found({ name: 'web' }, keda)).toMatchObject([{ kind: 'ScaledObject', path: 'spec.scaleTargetRef.kind' }]);
    expect(found({ name: 'web', kind: 'StatefulSet' }, keda)).toEqual([]);
  });
});

describe('hpa-owns-replicas', () => {
  const scaled = (change: (set: any) => void, spec: object = {}) =>
    afterChange(hpaOwnsReplicas, ({ objects, set }) => {
      objects.push({
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: 'web', namespace: 'prod' },
        spec: { minReplicas: 3, maxReplicas: 5, scaleTargetRef: { kind: 'StatefulSet', name: 'web' }, ...spec },
      });
      delete set.spec.replicas;
      change(set);
    });

  test('accepts a StatefulSet that has no autoscaler, or has one and does not set replicas', () => {
    expect(afterChange(hpaOwnsReplicas, () => undefined)).toEqual([]);
    expect(scaled(() => undefined)).toEqual([]);
    expect(
      scaled((set) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/replicas': '3-5' };
      }),
    ).toEqual([]);
    expect(
      scaled(
        (set) => {
          set.metadata.annotations = 7;
        },
        { minReplicas: 'x' },
      ),
    ).toEqual([]);
  });

  test('warns when a StatefulSet sets replicas although a HorizontalPodAutoscaler scales it', () => {
    expect(
      scaled((set) => {
        set.spec.replicas = 3;
      }).map((f) => f.severity),
    ).toEqual(['warning']);
    expect(
      scaled((set) => {
        set.spec.replicas = 3;
      }).map((f) => f.message),
    ).toEqual([
      'replicas is 3, and HorizontalPodAutoscaler "web" also changes it: every apply of this manifest resets it, which stops or starts pods',
    ]);
  });

  test("reports an error for an autoscaled StatefulSet that sets replicas, if it is a quorum or this library's constructs generated it", () => {
    const severity = (metadata: object) =>
      scaled((set) => {
        set.spec.replicas = 3;
        markAsDeclared(set);
        Object.assign(set.metadata, { labels: {} }, metadata);
      }).map((f) => f.severity);
    expect(severity({ annotations: { 'cdk8s-stateful.dev/members': 'quorum' } })).toEqual(['error']);
    expect(severity({ labels: { 'app.kubernetes.io/managed-by': 'cdk8s' } })).toEqual(['error']);
    expect(severity({ labels: { 'app.kubernetes.io/managed-by': 'Helm' } })).toEqual(['warning']);
  });

  test("reports an autoscaler whose range exceeds the one in the StatefulSet's annotation cdk8s-stateful.dev/replicas", () => {
    const found = scaled((set) => {
      set.metadata.annotations = { 'cdk8s-stateful.dev/replicas': '3-4' };
    });
    expect(found.map((f) => f.severity)).toEqual(['error']);
    expect(found.map((f) => f.fix)).toEqual([
      'declare autoscale: { min: 3, max: 5 }, or keep the autoscaler within the range',
    ]);
  });

  test('reports an autoscaler for a quorum, unless the StatefulSet is annotated with a replica range', () => {
    const quorum = { 'cdk8s-stateful.dev/members': 'quorum' };
    expect(
      scaled((set) => {
        set.metadata.annotations = quorum;
      }).map((f) => f.severity),
    ).toEqual(['error']);
    expect(
      scaled((set) => {
        set.metadata.annotations = { ...quorum, 'cdk8s-stateful.dev/replicas': '3-5' };
      }),
    ).toEqual([]);
  });
});

describe('member-setting-shared', () => {
  const POD_NAME = { name: 'POD_NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } };
  const POD_IP = { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } };

  /** What is said of an image with these variables, and more of its container. */
  const found = (image: string, env: Record<string, string>, more: any = {}, replicas = 3) =>
    afterChange(memberSettingShared, ({ set, container }) => {
      set.spec.replicas = replicas;
      Object.assign(container, {
        image,
        env: [POD_NAME, POD_IP, ...Object.entries(env).map(([name, value]) => ({ name, value }))],
        ...more,
      });
    });
  const ADVERTISED = 'KAFKA_ADVERTISED_LISTENERS';
  const SERVERS = {
    ZOO_SERVERS: 'server.1=web-0.web:2888:3888 server.2=web-1.web:2888:3888 server.3=web-2.web:2888:3888',
  };
  const CLUSTER =
    '--initial-cluster=web-0=http://web-0.web:2380,web-1=http://web-1.web:2380,web-2=http://web-2.web:2380';

  test('reports Kafka brokers that all advertise the same address', () => {
    expect(found('confluentinc/cp-kafka:7.6.1', { [ADVERTISED]: 'PLAINTEXT://kafka:9092' })).toMatchObject([
      {
        severity: 'error',
        path: 'spec.template.spec.containers[0].env[2].value',
        message:
          'KAFKA_ADVERTISED_LISTENERS of container "web" is "PLAINTEXT://kafka:9092" for each of the 3 members; ' +
          'with ZooKeeper, the second broker is rejected and exits, and without it, clients that need a specific ' +
          'broker reach an arbitrary one',
        fix: 'put $(POD_NAME). in front of the name of the headless Service, and set POD_NAME from the field metadata.name',
      },
    ]);
  });

  test.each([
    ['the pod name in their advertised address', { [ADVERTISED]: 'PLAINTEXT://$(POD_NAME).web:9092' }],
    ['an advertised address without a host, which defaults to the pod name', { [ADVERTISED]: 'PLAINTEXT://:9092' }],
    ['a broker ID of -1, which is generated automatically', { KAFKA_BROKER_ID: '-1' }],
  ])('accepts Kafka brokers with %s', (_, env) => {
    expect(found('apache/kafka:4.1.0', env)).toEqual([]);
  });

  test('accepts a fixed KAFKA_NODE_ID for a single replica, for an unknown image, or if the start command overrides it', () => {
    expect(found('apache/kafka:4.1.0', { KAFKA_NODE_ID: '1' })).toHaveLength(1);
    expect([
      found('apache/kafka:4.1.0', { KAFKA_NODE_ID: '1' }, {}, 1),
      found('example/kafka-like', { KAFKA_NODE_ID: '1' }),
      found(
        'apache/kafka:4.1.0',
        { KAFKA_NODE_ID: '1' },
        { command: ['sh', '-c', 'KAFKA_NODE_ID=${HOSTNAME##*-} exec /etc/kafka/docker/run'] },
      ),
    ]).toEqual([[], [], []]);
    expect(findings(memberSettingShared, validSet().objects)).toEqual([]);
  });

  test('reports ZooKeeper members that share one ZOO_MY_ID, whether it is set or left at its default', () => {
    expect(found('zookeeper:3.9', { ...SERVERS, ZOO_MY_ID: '1' })).toMatchObject([
      { message: expect.stringContaining('ZOO_MY_ID of container "web" is "1" for each of the 3 members') },
    ]);
    expect(found('zookeeper:3.9', SERVERS)).toMatchObject([
      {
        path: 'spec.template.spec.containers[0].env',
        message:
          'container "web" has no ZOO_MY_ID, which makes it 1 for each of the 3 members; they all claim the first entry in the server list, so no quorum forms',
      },
    ]);
    expect([found('zookeeper:3.9', SERVERS, { command: ['/start.sh'] }), found('zookeeper:3.9', {})]).toEqual([[], []]);
  });

  test('reports etcd members that share one --name or one advertised peer URL', () => {
    const etcd = (...args: string[]) =>
      found('quay.io/coreos/etcd:v3.6.5', {}, { command: ['etcd'], args }).map(({ path, message }) => [
        path.split('.').at(-1),
        message.split(' of ')[0],
      ]);
    expect(
      [
        etcd(CLUSTER, '--name=web'),
        etcd(CLUSTER, '--name', 'web'),
        etcd(CLUSTER, '--initial-advertise-peer-urls=http://web:2380'),
      ].flat(),
    ).toEqual([
      ['args[1]', '--name'],
      ['args[2]', '--name'],
      ['args[1]', '--initial-advertise-peer-urls'],
    ]);
    expect([etcd(CLUSTER, '--name=$(POD_NAME)'), etcd('--name=web')]).toEqual([[], []]);
  });

  test('reports a RabbitMQ node name that contains the pod IP, because the data is stored under that name', () => {
    const node = (value: string, more: any = {}) =>
      found('rabbitmq:4.2', { RABBITMQ_NODENAME: value }, more).map(({ severity, message }) => [severity, message]);
    expect(node('rabbit@$(POD_IP)')).toEqual([
      [
        'warning',
        'RABBITMQ_NODENAME of container "web" contains the IP address of the pod, which changes whenever the pod is ' +
          'replaced; RabbitMQ stores its data under this name, so the new pod starts empty and is unknown to the other ' +
          'members',
      ],
    ]);
    expect([node('rabbit@$(POD_IP)', { volumeMounts: [] }), node('rabbit@$(POD_NAME).web')]).toEqual([[], []]);
  });
});

describe('ordinals-int32', () => {
  const from = (start: unknown, replicas: number) =>
    afterChange(ordinalsInt32, ({ set }) => {
      set.spec.ordinals = { start };
      set.spec.replicas = replicas;
    });

  test('accepts ordinals up to 2147483647', () => {
    expect(findings(ordinalsInt32, validSet().objects)).toEqual([]);
    expect(from(2147483645, 3)).toEqual([]);
    expect(from(2147483647, 1)).toEqual([]);
  });

  test('reports ordinals above 2147483647, which the API server accepts but the controller cannot handle', () => {
    const [finding, ...others] = from(2147483646, 3);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'ordinals-int32',
      severity: 'error',
      path: 'spec.ordinals.start',
      acknowledgeable: true,
    });
    expect(finding.message).toContain(
      'ordinals.start 2147483646 with 3 replicas ends at 2147483648; the highest possible ordinal is 2147483647',
    );
    expect(finding.fix).toBe('set ordinals.start to 2147483645 or less');
  });

  test('ignores an ordinals.start that is a string, but reports a huge number even with zero replicas', () => {
    expect(from('9999999999', 3)).toEqual([]);
    expect(from(1e300, 0)).toHaveLength(1);
  });
});

describe('replicas-explicit', () => {
  test('accepts a StatefulSet that sets replicas, even to zero', () => {
    expect(findings(replicasExplicit, validSet().objects)).toEqual([]);
    expect(
      afterChange(replicasExplicit, ({ set }) => {
        set.spec.replicas = 0;
      }),
    ).toEqual([]);
  });

  test('reports a StatefulSet without replicas as info', () => {
    const [finding, ...others] = afterChange(replicasExplicit, ({ set }) => {
      delete set.spec.replicas;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'replicas-explicit',
      severity: 'info',
      path: 'spec.replicas',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('spec.replicas is not set; the first apply starts 1 pod');
  });

  const autoscaled = (name: string, namespace?: string) =>
    afterChange(replicasExplicit, ({ set, objects }) => {
      delete set.spec.replicas;
      objects.push({
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: 'x', namespace },
        spec: { scaleTargetRef: { kind: 'StatefulSet', name } },
      });
    });

  test('accepts a StatefulSet without replicas if an autoscaler scales it', () => {
    expect(autoscaled('web', 'prod')).toEqual([]);
  });

  test('still reports missing replicas if the autoscaler is for another StatefulSet or namespace', () => {
    expect(autoscaled('other', 'prod')).toHaveLength(1);
    expect(autoscaled('web')).toHaveLength(1);
  });
});

describe('replicas-zero', () => {
  test('accepts replicas that are positive or unset', () => {
    expect(afterChange(replicasZero, () => undefined)).toEqual([]);
    expect(
      afterChange(replicasZero, ({ set }) => {
        delete set.spec.replicas;
      }),
    ).toEqual([]);
  });

  test('reports replicas: 0 as info, because it is usually intentional', () => {
    expect(
      afterChange(replicasZero, ({ set }) => {
        set.spec.replicas = 0;
      }),
    ).toEqual([
      expect.objectContaining({
        severity: 'info',
        path: 'spec.replicas',
        message: 'replicas is 0, so no pod runs and no DNS name resolves; existing PVCs are kept',
      }),
    ]);
  });

  test("warns of replicas: 0 if this library's constructs generated the StatefulSet", () => {
    expect(
      afterChange(replicasZero, ({ set }) => {
        set.spec.replicas = 0;
        markAsDeclared(set);
      }),
    ).toMatchObject([{ severity: 'warning' }]);
  });
});
