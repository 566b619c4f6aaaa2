import { filledIn } from '../../src/diff/engine/filled-in';
import { isLive, withAllocated, withKept } from '../../src/diff/engine/kept';
import { amountOf, written } from '../../src/diff/engine/quantity';

describe('filled in', () => {
  const rendered = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', labels: { app: 'db' } },
    spec: {
      serviceName: 'db',
      selector: { matchLabels: { app: 'db' } },
      template: {
        metadata: { labels: { app: 'db' } },
        spec: {
          serviceAccountName: 'db',
          containers: [
            {
              name: 'db',
              image: 'db:1',
              ports: [{ containerPort: 80 }],
              env: [
                { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
                { name: 'EMPTY', value: '' },
              ],
              resources: { requests: { cpu: 1, memory: '1024Mi' } },
              readinessProbe: { httpGet: { port: 80 } },
            },
          ],
          volumes: [{ name: 'config', configMap: { name: 'db' } }, { name: 'scratch' }],
        },
      },
      volumeClaimTemplates: [
        {
          metadata: { name: 'data' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1024Mi' } } },
        },
      ],
    },
  };

  /** As kube-apiserver stores and kubectl prints it. */
  const printed = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: {
      annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{}\n' },
      creationTimestamp: '2026-01-01T00:00:00Z',
      generation: 1,
      labels: { app: 'db' },
      name: 'db',
      namespace: 'default',
      resourceVersion: '7',
      uid: 'u',
    },
    spec: {
      persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' },
      podManagementPolicy: 'OrderedReady',
      replicas: 1,
      revisionHistoryLimit: 10,
      selector: { matchLabels: { app: 'db' } },
      serviceName: 'db',
      template: {
        metadata: { creationTimestamp: null, labels: { app: 'db' } },
        spec: {
          containers: [
            {
              env: [
                { name: 'POD', valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.name' } } },
                { name: 'EMPTY' },
              ],
              image: 'db:1',
              imagePullPolicy: 'IfNotPresent',
              name: 'db',
              ports: [{ containerPort: 80, protocol: 'TCP' }],
              readinessProbe: {
                failureThreshold: 3,
                httpGet: { path: '/', port: 80, scheme: 'HTTP' },
                periodSeconds: 10,
                successThreshold: 1,
                timeoutSeconds: 1,
              },
              resources: { requests: { cpu: '1', memory: '1Gi' } },
              terminationMessagePath: '/dev/termination-log',
              terminationMessagePolicy: 'File',
            },
          ],
          dnsPolicy: 'ClusterFirst',
          restartPolicy: 'Always',
          schedulerName: 'default-scheduler',
          securityContext: {},
          serviceAccount: 'db',
          serviceAccountName: 'db',
          terminationGracePeriodSeconds: 30,
          volumes: [
            { configMap: { defaultMode: 420, name: 'db' }, name: 'config' },
            { emptyDir: {}, name: 'scratch' },
          ],
        },
      },
      updateStrategy: { rollingUpdate: { partition: 0 }, type: 'RollingUpdate' },
      volumeClaimTemplates: [
        {
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          metadata: { creationTimestamp: null, name: 'data' },
          spec: {
            accessModes: ['ReadWriteOnce'],
            resources: { requests: { storage: '1Gi' } },
            volumeMode: 'Filesystem',
          },
          status: { phase: 'Pending' },
        },
      ],
    },
    status: { replicas: 1, currentRevision: 'db-1' },
  };

  test('a rendered set is the same as what kubectl get -o yaml prints of it', () => {
    expect(filledIn(printed)).toEqual(filledIn(rendered));
  });

  test('what is given stays as it is', () => {
    const before = JSON.stringify(rendered);
    filledIn(rendered);
    expect(JSON.stringify(rendered)).toBe(before);
  });

  const pod = (spec: object) =>
    filledIn({ ...rendered, spec: { ...rendered.spec, template: { spec } } }).spec.template.spec;

  test('an image without a tag, or with latest, is pulled always (v1.37.3 defaults.go, SetDefaults_Container)', () => {
    const policies = ['db', 'db:latest', 'db:1', 'db@sha256:00', 'registry:5000/db'].map(
      (image) => pod({ containers: [{ name: 'db', image }] }).containers[0].imagePullPolicy,
    );
    expect(policies).toEqual(['Always', 'Always', 'IfNotPresent', 'IfNotPresent', 'Always']);
  });

  test('false is nothing where Go has no pointer, and is said where it has one', () => {
    expect(pod({ hostNetwork: false })).toEqual(pod({}));
    expect(pod({ enableServiceLinks: false })).not.toEqual(pod({}));
  });

  test('an empty struct is nothing for resources, and something for the security of a container: the revision differs', () => {
    expect(pod({ containers: [{ name: 'a', resources: {} }] })).toEqual(pod({ containers: [{ name: 'a' }] }));
    expect(pod({ containers: [{ name: 'a', securityContext: {} }] })).not.toEqual(pod({ containers: [{ name: 'a' }] }));
  });

  test('an empty storage class is another one than none', () => {
    const claim = (spec: object) =>
      filledIn({ ...rendered, spec: { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }] } });
    expect(claim({ storageClassName: '' })).not.toEqual(claim({}));
  });

  test('a Service gets its type, its policies and the target of its ports', () => {
    expect(
      filledIn({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'db' },
        spec: { clusterIP: 'None', ports: [{ port: 80 }] },
      }).spec,
    ).toEqual({
      type: 'ClusterIP',
      sessionAffinity: 'None',
      internalTrafficPolicy: 'Cluster',
      clusterIP: 'None',
      ports: [{ port: 80, targetPort: 80, protocol: 'TCP' }],
    });
  });

  test('an object of a kind that is not known, or that is no object, is compared as it stands', () => {
    expect(
      filledIn({ apiVersion: 'example.com/v1', kind: 'Database', metadata: { name: 'db' }, spec: { a: '', b: null } })
        .spec,
    ).toEqual({ a: '' });
    for (const odd of [
      null,
      undefined,
      1,
      [],
      { kind: 'StatefulSet', apiVersion: 'apps/v1', spec: [] },
      {
        kind: 'StatefulSet',
        apiVersion: 'apps/v1',
        spec: { template: 1, volumeClaimTemplates: [null, 1], updateStrategy: 'x' },
      },
    ]) {
      expect(() => filledIn(odd)).not.toThrow();
    }
  });

  test('null is what Go reads it as: an empty string in a map or a list of texts, an empty struct in a list of them (a run of 1.37.3)', () => {
    expect(filledIn({ apiVersion: 'v1', kind: 'Service', spec: { selector: { app: null } } }).spec.selector).toEqual({
      app: '',
    });
    expect(
      filledIn({
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        spec: { template: { spec: { imagePullSecrets: [null] } } },
      }).spec.template.spec.imagePullSecrets,
    ).toEqual([{}]);
  });

  test('an image that is no reference has no tag, so the server never asks for it always (a run of 1.37.3)', () => {
    const policy = (image: string) =>
      filledIn({
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        spec: { template: { spec: { containers: [{ name: 'a', image }] } } },
      }).spec.template.spec.containers[0].imagePullPolicy;
    expect(
      [
        'db',
        'quay.io:443/a/b-c:latest',
        'registry.example.org/pause:3.9',
        `db@sha256:${'a'.repeat(64)}`,
        'example.org/pause:3.9/',
        'DB',
      ].map(policy),
    ).toEqual(['Always', 'Always', 'IfNotPresent', 'IfNotPresent', 'IfNotPresent', 'IfNotPresent']);
  });

  test('a sidecar is an ordinary init container to 1.28, which drops what makes it one (a run of 1.28.15)', () => {
    const made = (minor: number) =>
      filledIn(
        {
          apiVersion: 'apps/v1',
          kind: 'StatefulSet',
          spec: { template: { spec: { initContainers: [{ name: 'a', image: 'a:1', restartPolicy: 'Always' }] } } },
        },
        minor,
      ).spec.template.spec.initContainers[0].restartPolicy;
    expect([made(28), made(29)]).toEqual([undefined, 'Always']);
  });

  test('what a pod template must say and does not is stored as 0, or as an empty string: nobody looks at it before the pods (a run of 1.28.15)', () => {
    const spec = (written: object) =>
      (filledIn({ ...rendered, spec: { ...rendered.spec, template: { spec: written } } }) as any).spec.template.spec;
    const empty = { maxSkew: 0, topologyKey: '', whenUnsatisfiable: '' };
    expect(spec({ topologySpreadConstraints: [{}] })).toEqual(spec({ topologySpreadConstraints: [empty] }));
    const preferred = (items: unknown[]) => ({
      affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: items } },
    });
    expect(spec(preferred([null]))).toEqual(spec(preferred([{ weight: 0, preference: {} }])));
    expect(spec({ containers: [{ startupProbe: { httpGet: {} } }] })).toEqual(
      spec({ containers: [{ startupProbe: { httpGet: { port: 0 } } }] }),
    );
  });

  describe('an empty value and an absent one', () => {
    const stored = (spec: object) =>
      filledIn({ apiVersion: 'apps/v1', kind: 'StatefulSet', spec: { template: { spec } } }).spec.template.spec;

    test.each<[string, (value?: 0) => object]>([
      [
        'the partition of a disk',
        (partition) => ({ volumes: [{ gcePersistentDisk: { partition } }, { awsElasticBlockStore: { partition } }] }),
      ],
      ['the LUN of iSCSI', (lun) => ({ volumes: [{ iscsi: { lun } }] })],
      [
        'a port',
        (port) => ({ containers: [{ ports: [{ containerPort: port }], readinessProbe: { grpc: { port } } }] }),
      ],
      ['the seconds of a sleep', (seconds) => ({ containers: [{ lifecycle: { preStop: { sleep: { seconds } } } }] })],
    ])('are the same for %s', (_, spec) => {
      expect(stored(spec(0))).toEqual(stored(spec()));
    });

    test.each<[string, (value?: '') => object]>([
      ['the file system of an Azure disk', (fsType) => ({ volumes: [{ azureDisk: { fsType } }] })],
      ['the file system of a CSI volume', (fsType) => ({ volumes: [{ csi: { fsType } }] })],
      ['the port of a probe', (port) => ({ containers: [{ readinessProbe: { tcpSocket: { port } } }] })],
      ['the value of a DNS option', (value) => ({ dnsConfig: { options: [{ name: 'edns0', value }] } })],
    ])('differ for %s, so pods restart', (_, spec) => {
      expect(stored(spec(''))).not.toEqual(stored(spec()));
    });
  });

  test('an image whose path is longer than 255 characters, or that is an image id or empty, is no reference', () => {
    const policy = (image: string) =>
      filledIn({
        apiVersion: 'apps/v1',
        kind: 'StatefulSet',
        spec: { template: { spec: { containers: [{ image }] } } },
      }).spec.template.spec.containers[0].imagePullPolicy;
    expect(['a'.repeat(200), 'a'.repeat(259), 'a'.repeat(64), ''].map(policy)).toEqual([
      'Always',
      'IfNotPresent',
      'IfNotPresent',
      'IfNotPresent',
    ]);
  });

  test('templates of pods and claims get their defaults even without a spec', () => {
    const stored = (template: object) =>
      filledIn({ apiVersion: 'apps/v1', kind: 'StatefulSet', spec: { template, volumeClaimTemplates: [template] } });
    expect(stored({})).toEqual(stored({ spec: {} }));
  });
});

describe('what the server fills in beyond defaults', () => {
  const snapshot = { apiGroup: 'snapshot.storage.k8s.io', kind: 'VolumeSnapshot', name: 'monday' };
  const claim = (spec: object) => filledIn({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', spec }).spec;

  test.each(['dataSource', 'dataSourceRef'])('a PVC with only %s gets both fields', (field) => {
    expect(claim({ [field]: snapshot })).toEqual({
      dataSource: snapshot,
      dataSourceRef: snapshot,
      volumeMode: 'Filesystem',
    });
  });

  test('a source in another namespace stays in dataSourceRef alone', () => {
    expect(claim({ dataSourceRef: { ...snapshot, namespace: 'backups' } }).dataSource).toBeUndefined();
  });

  test('a request of null is 0', () => {
    const containers = [{ resources: { requests: { cpu: null } } }];
    const { spec } = filledIn({
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      spec: { template: { spec: { containers } } },
    });
    expect(spec.template.spec.containers[0].resources.requests).toEqual({ cpu: '0' });
  });
});

describe('kept', () => {
  const LAST = 'kubectl.kubernetes.io/last-applied-configuration';
  const live = (applied: object | undefined, spec: object) => ({
    metadata: { name: 'db', uid: 'u', annotations: applied && { [LAST]: JSON.stringify(applied) } },
    spec,
  });

  test('an object with a uid comes from a server', () => {
    expect([isLive({ metadata: { uid: 'u' } }), isLive({ metadata: { name: 'db' } }), isLive(null)]).toEqual([
      true,
      false,
      false,
    ]);
  });

  test('what an autoscaler has written stays, since no apply has ever held it', () => {
    const scaled = live({ spec: { minReadySeconds: 1 } }, { replicas: 5, minReadySeconds: 1 });
    expect(withKept(scaled, { spec: { minReadySeconds: 2 } }).spec).toEqual({ replicas: 5, minReadySeconds: 2 });
  });

  test('what the last apply held and the new one does not is gone', () => {
    expect(withKept(live({ spec: { replicas: 5 } }, { replicas: 5 }), { spec: {} }).spec).toEqual({});
  });

  test('the mark of kubectl rollout restart stays in the template', () => {
    const restarted = { 'kubectl.kubernetes.io/restartedAt': 'now' };
    const kept = withKept(live(undefined, { template: { metadata: { annotations: restarted } } }), {
      metadata: { name: 'db' },
      spec: { template: { spec: {} } },
    });
    expect(kept.spec.template.metadata.annotations).toEqual(restarted);
  });

  test('of two renderings nothing is kept', () => {
    const now = { metadata: { name: 'db' }, spec: {} };
    expect(withKept({ metadata: { name: 'db' }, spec: { replicas: 3 } }, now)).toBe(now);
  });

  test('a Service keeps its address and its node ports where none are declared (v1.37.3 storage.go, patchAllocatedValues)', () => {
    const old = {
      spec: {
        type: 'NodePort',
        clusterIP: '10.0.0.1',
        ipFamilies: ['IPv4'],
        ports: [{ name: 'a', port: 80, nodePort: 30001 }],
      },
    };
    expect(withAllocated(old, { spec: { type: 'NodePort', ports: [{ name: 'a', port: 81 }] } }).spec).toEqual({
      type: 'NodePort',
      clusterIP: '10.0.0.1',
      ipFamilies: ['IPv4'],
      ports: [{ name: 'a', port: 81, nodePort: 30001 }],
    });
    expect(
      withAllocated({ spec: { type: 'ClusterIP', clusterIP: 'None' } }, { spec: { type: 'ClusterIP' } }).spec.clusterIP,
    ).toBe('None');
  });
});

describe('quantity', () => {
  test.each([
    ['1024Mi', '1Gi'],
    ['1.5Gi', '1536Mi'],
    ['0.5Ki', '512'],
    ['1Gi', '1Gi'],
    ['1000m', '1'],
    ['0.5', '500m'],
    [2, '2'],
    ['1000k', '1M'],
    ['0', '0'],
    ['1e3', '1e3'],
    ['100n', '1m'],
  ])('the API server writes the quantity %s back as %s', (given, expected) => {
    expect(written(given)).toBe(expected);
  });

  test('bytes in digits stay digits, since the server keeps decimal and binary units apart: the revision of a pod template differs', () => {
    expect(written('1073741824')).toBe('1073741824');
    expect(written('1Gi')).toBe('1Gi');
  });

  test('claims are compared by what a quantity amounts to', () => {
    expect(amountOf('1Gi')).toBe(amountOf('1073741824'));
    expect(amountOf('1Gi')).toBe(amountOf('1024Mi'));
    expect(amountOf('1Gi')).not.toBe(amountOf('1G'));
  });

  test('what is no quantity stays as it is written', () => {
    for (const value of ['much', '', '.', null, undefined, { a: 1 }, '1Qi']) {
      expect(written(value)).toBe(value);
      expect(amountOf(value)).toBe(value);
    }
  });
});
