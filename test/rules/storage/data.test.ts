import { dataOffClaim } from '../../../src/rules/storage/data-off-claim';
import { dataPathEphemeral } from '../../../src/rules/storage/data-path-ephemeral';
import { fsGroupSet } from '../../../src/rules/storage/fs-group-set';
import { sharedClaimInTemplate } from '../../../src/rules/storage/shared-claim-in-template';
import { statefulWithoutStorage } from '../../../src/rules/storage/stateful-without-storage';
import { DELETE_POD, afterChange, findings, validSet, ValidSet, UNPROVEN } from '../harness';

describe('data-off-claim', () => {
  const COPY =
    '; if the StatefulSet is already running, copy the data out first, because this change replaces the pods and deletes what they wrote';
  const MOVED =
    '; move the mount only while the volume has no data that you need, because its files then appear in another directory';

  /** What is said of an image with the claim mounted at a path. */
  const found = (image: string, mountPath: string, container: any = {}) =>
    afterChange(dataOffClaim, (s) => {
      Object.assign(s.container, { image, ...container });
      s.container.volumeMounts = [{ name: 'data', mountPath }, ...(container.volumeMounts ?? [])];
    });

  test('accepts a PVC that holds the data directory, whether it is mounted at that directory or above it', () => {
    expect(findings(dataOffClaim, validSet().objects)).toEqual([]);
    expect([
      found('postgres:17', '/var/lib/postgresql/data'),
      found('postgres:18', '/var/lib/postgresql/'),
      found('elasticsearch:9.2.0', '/usr/share/elasticsearch'),
      found('postgres:17', '/var/lib/postgresql', { env: [{ name: 'PGDATA', value: '/var/lib/postgresql/pgdata' }] }),
      found('mysql:8.4', '/var/lib/mysql', { args: ['--max-connections=9'] }),
      found('zookeeper:3.9', '/data', { volumeMounts: [{ name: 'data', mountPath: '/datalog', subPath: 'log' }] }),
      found('zookeeper:3.9', '/data', { env: [{ name: 'ZOO_DATA_LOG_DIR', value: '/data' }] }),
    ]).toEqual(Array(7).fill([]));
  });

  test('reports a PVC that is mounted above a VOLUME of the image, which hides the PVC from the data directory', () => {
    expect(found('postgres:17', '/var/lib/postgresql')).toMatchObject([
      {
        severity: 'error',
        path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath',
        message:
          'volume "data" is mounted at /var/lib/postgresql, but image "postgres:17" stores its data in /var/lib/postgresql/data, on the volume that the image ' +
          'declares at /var/lib/postgresql/data; containerd creates a new volume there for each container, so all data is lost when the container restarts',
        fix: `write mountPath: /var/lib/postgresql/data, and set the environment variable PGDATA to /var/lib/postgresql/data/pgdata${COPY}${MOVED}`,
      },
    ]);
    expect(
      [
        found('mongo:8.0', '/data'),
        found('confluentinc/cp-kafka:8.4.0', '/var/lib/kafka'),
        found('hashicorp/consul:1.21', '/consul'),
      ]
        .flat()
        .map(({ severity, fix }) => [severity, fix]),
    ).toEqual([
      ['error', `write mountPath: /data/db${COPY}${MOVED}`],
      ['error', `write mountPath: /var/lib/kafka/data, with subPath: logs${COPY}${MOVED}`],
      ['error', `write mountPath: /consul/data${COPY}${MOVED}`],
    ]);
  });

  test('reports a PVC for Postgres 18 that is mounted at the data directory of older versions', () => {
    expect(found('postgres:18', '/var/lib/postgresql/data')).toMatchObject([
      {
        severity: 'error',
        message: expect.stringContaining(
          '; the server does not start if a volume is mounted where older versions stored their data',
        ),
        fix:
          'write mountPath: /var/lib/postgresql; do this only while the volume has no data, because the data of an older version must be upgraded or copied first' +
          DELETE_POD,
      },
    ]);
    expect(
      found('postgres:18', '/var/lib/postgresql/data', {
        env: [{ name: 'PGDATA', value: '/var/lib/postgresql/data/pg' }],
      }),
    ).toEqual([]);
  });

  test('warns of a PVC that is mounted away from the data directory, whether that is the default or configured', () => {
    expect(
      [
        found('mysql:8.4', '/data'),
        found('apache/kafka:4.1.0', '/var/lib/kafka/data'),
        found('quay.io/coreos/etcd:v3.6.5', '/var/lib/etcd', { command: ['etcd', '--data-dir=/etcd-data'] }),
      ]
        .flat()
        .map(({ severity, fix }) => [severity, fix]),
    ).toEqual([
      ['warning', `write mountPath: /var/lib/mysql${COPY}${MOVED}`],
      ['warning', `set the environment variable KAFKA_LOG_DIRS to /var/lib/kafka/data/logs${COPY}`],
      ['warning', `write mountPath: /etcd-data${COPY}${MOVED}`],
    ]);
  });

  test('reports ZooKeeper with a PVC for its data but not for its transaction log', () => {
    expect(found('zookeeper:3.9', '/data')).toMatchObject([
      {
        message:
          'volume "data" is mounted at /data, but image "zookeeper:3.9" stores its transaction log in /datalog; that directory is not on a PVC, so its contents are lost when the container restarts',
        fix: `set the environment variable ZOO_DATA_LOG_DIR to /data, or mount a PVC at /datalog as well${COPY}`,
      },
    ]);
  });

  test.each([
    ['a custom start command', { command: ['mysqld_safe'] }],
    ['a configuration file in its arguments', { args: ['--defaults-file=/etc/own.cnf'] }],
    [
      'a volume that may hold configuration files',
      { volumeMounts: [{ name: 'conf', mountPath: '/etc/mysql/conf.d' }] },
    ],
    ['another volume at its data directory', { volumeMounts: [{ name: 'disk', mountPath: '/var/lib/mysql' }] }],
    ['a data directory that comes from an unknown variable', { args: ['--datadir=$(DIR)'] }],
  ])('ignores a server with %s, and a server that mounts no PVC', (_, container) => {
    expect(found('mysql:8.4', '/data', container)).toEqual([]);
    expect(
      afterChange(dataOffClaim, (s) => {
        s.container.image = 'mysql:8.4';
        s.container.volumeMounts = [];
      }),
    ).toEqual([]);
  });
});

describe('data-path-ephemeral', () => {
  const at = (mountPath: string, volume: any, change: (s: ValidSet) => void = () => undefined) =>
    afterChange(dataPathEphemeral, (s) => {
      delete s.set.spec.volumeClaimTemplates;
      s.pod.volumes = [{ name: 'data', ...volume }];
      s.container.volumeMounts[0].mountPath = mountPath;
      change(s);
    });

  test.each([
    ['/claim/pg', 0],
    ['/elsewhere', 1],
    ['/var/lib/postgresql/data/pg', 1],
  ])(
    'reports an emptyDir at the default Postgres data directory unless PGDATA points into a PVC (PGDATA: %s, findings: %i)',
    (value, count) => {
      const found = afterChange(dataPathEphemeral, (s) => {
        s.pod.volumes = [{ name: 'scratch', emptyDir: {} }];
        s.container.image = 'postgres:16.2';
        s.container.env = [{ name: 'PGDATA', value }];
        s.container.volumeMounts = [
          { name: 'data', mountPath: '/claim' },
          { name: 'scratch', mountPath: '/var/lib/postgresql/data' },
        ];
      });
      expect(found).toHaveLength(count);
    },
  );

  test.each([
    ['/var/lib/postgresql/data', 'postgres:17'],
    ['/data/db/', 'percona/percona-server-mongodb:7.0'],
    ['/bitnami/redis', 'bitnamilegacy/redis:7'],
    ['/bitnami/redis/data', 'bitnamilegacy/redis:7'],
  ])('reports an emptyDir at %s, where the image %s stores its data', (mountPath, image) => {
    expect(
      at(mountPath, { emptyDir: {} }, ({ container }) => {
        container.image = image;
      }),
    ).toMatchObject([{ severity: 'error', path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath' }]);
  });

  test('reports a hostPath or ephemeral volume at a data directory, and also checks sidecars', () => {
    expect(at('/var/lib/mysql', { hostPath: { path: '/x' } })[0].message).toContain('stays on the node');
    expect(at('/var/lib/mysql', { ephemeral: {} })[0].message).toContain('its PVC is deleted together with the pod');
    expect(
      at('/tmp', { emptyDir: {} }, ({ pod }) => {
        pod.initContainers = [
          { name: 's', restartPolicy: 'Always', volumeMounts: [{ name: 'data', mountPath: '/var/lib/etcd' }] },
        ];
      }),
    ).toHaveLength(1);
  });

  test('only warns when the path looks like a data directory but the image is not known to use it', () => {
    const [finding, ...others] = at('/var/lib/mysql', { emptyDir: {} });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'warning' });
    expect(finding.message).toContain(
      '/var/lib/mysql, where a server usually keeps its data, is on emptyDir volume "data"',
    );
  });

  test('says in its fix to copy the data out and recreate the StatefulSet, because volumeClaimTemplates is immutable', () => {
    expect(at('/var/lib/mysql', { emptyDir: {} }).map(({ fix }) => fix)).toEqual([
      'declare data in volumeClaimTemplates instead of volumes. volumeClaimTemplates is immutable, so ' +
        'if the StatefulSet is already running, copy the data out first, then delete the StatefulSet and create it again',
    ]);
  });

  test('ignores directories that hold no server data, PVC volumes, ordinary init containers and a volume that a claim template replaces', () => {
    expect(at('/data', { emptyDir: {} })).toEqual([]);
    expect(at('/var/lib/mysql/tmp', { emptyDir: {} })).toEqual([]);
    expect(at('/var/lib/mysql', { persistentVolumeClaim: { claimName: 'x' } })).toEqual([]);
    expect(
      at('/tmp', { emptyDir: {} }, ({ pod }) => {
        pod.initContainers = [{ name: 'i', volumeMounts: [{ name: 'data', mountPath: '/var/lib/etcd' }] }];
      }),
    ).toEqual([]);
    expect(
      at('/var/lib/mysql', { emptyDir: {} }, ({ set, claim }) => {
        set.spec.volumeClaimTemplates = [claim];
      }),
    ).toEqual([]);
  });

  test('gives a warning, not an error, for data on an emptyDir if the StatefulSet has a volume claim template for another directory', () => {
    expect(
      at('/var/lib/mysql', { emptyDir: {} }, ({ set, claim, container }) => {
        set.spec.volumeClaimTemplates = [{ ...claim, metadata: { name: 'backup' } }];
        container.image = 'mysql:8.4.3';
        container.volumeMounts.push({ name: 'backup', mountPath: '/backup' });
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath' }]);
  });

  test('says in its fix how to check that Argo CD will keep existing PVCs when the StatefulSet is deleted and recreated', () => {
    const [{ fix }] = at('/var/lib/mysql', { emptyDir: {} }, ({ set, claim }) => {
      set.spec.volumeClaimTemplates = [{ ...claim, metadata: { name: 'backup' } }];
    });
    expect(fix).toContain('kubectl -n argocd get configmap argocd-cm');
  });
});

describe('fs-group-set', () => {
  test('reports a non-root pod that writes to a PVC without fsGroup', () => {
    expect(
      afterChange(fsGroupSet, ({ pod }) => {
        delete pod.securityContext.fsGroup;
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.template.spec.securityContext.fsGroup' }]);
  });

  test('reports a missing fsGroup when only the container, and not the pod, sets a non-root user', () => {
    expect(
      afterChange(fsGroupSet, ({ pod, container }) => {
        delete pod.securityContext;
        container.securityContext = { runAsUser: 999 };
      }),
    ).toHaveLength(1);
  });

  test('accepts a missing fsGroup if a root init container mounts the PVC, because it can change the owner', () => {
    expect(
      afterChange(fsGroupSet, ({ pod, container }) => {
        delete pod.securityContext.fsGroup;
        pod.initContainers = [{ ...container, name: 'chown', securityContext: { runAsUser: 0 } }];
      }),
    ).toEqual([]);
  });

  test('accepts a missing fsGroup for root, a read-only mount, a Block volume and a pod without PVCs', () => {
    for (const change of [
      ({ pod }: ValidSet) => {
        pod.securityContext = { runAsUser: 0, runAsNonRoot: true };
      },
      ({ pod, container }: ValidSet) => {
        delete pod.securityContext.fsGroup;
        container.volumeMounts[0].readOnly = true;
      },
      ({ pod, claim }: ValidSet) => {
        delete pod.securityContext.fsGroup;
        claim.spec.volumeMode = 'Block';
      },
      ({ pod, set }: ValidSet) => {
        delete pod.securityContext.fsGroup;
        set.spec.volumeClaimTemplates = [];
      },
    ]) {
      expect(afterChange(fsGroupSet, change)).toEqual([]);
    }
  });
});

describe('shared-claim-in-template', () => {
  const shared = (more: any = {}, change: (s: ValidSet) => void = () => undefined) =>
    afterChange(sharedClaimInTemplate, (s) => {
      s.pod.volumes = [{ name: 'share', persistentVolumeClaim: { claimName: 'one', ...more } }];
      s.container.volumeMounts.push({ name: 'share', mountPath: '/share' });
      change(s);
    });
  const inRendering =
    (accessModes: string[]) =>
    ({ objects }: ValidSet) => {
      objects.push({
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'one', namespace: 'prod' },
        spec: { accessModes },
      });
    };

  const withDirectory = (fieldPath: string, accessModes?: string[]) =>
    shared({}, (s) => {
      s.container.env = [{ name: 'OWN', valueFrom: { fieldRef: { fieldPath } } }];
      s.container.volumeMounts.at(-1).subPathExpr = '$(UNKNOWN)/$(OWN)';
      if (accessModes) inRendering(accessModes)(s);
    });

  test.each(['metadata.name', 'metadata.uid', "metadata.labels['apps.kubernetes.io/pod-index']"])(
    'accepts a ReadWriteMany PVC on which %s gives each pod its own directory',
    (fieldPath) => expect(withDirectory(fieldPath, ['ReadWriteMany'])).toEqual([]),
  );

  test('reports a subPathExpr that is the same in all pods', () => {
    expect(withDirectory('metadata.namespace', ['ReadWriteMany'])).toMatchObject([
      { message: expect.stringContaining('they all write to the same directory') },
    ]);
  });

  test.each([
    [['ReadWriteOnce'], 'error'],
    [undefined, 'warning'],
  ])('reports only the access modes %j if each pod has its own directory', (modes, severity) => {
    expect(withDirectory('metadata.name', modes)).toMatchObject([
      {
        severity,
        message: 'all 3 pods mount the same PVC "one"; unless it is ReadWriteMany, pods on other nodes never start',
      },
    ]);
  });

  test('reports one PVC in the pod template that three replicas would share', () => {
    expect(shared()).toMatchObject([{ ...UNPROVEN, path: 'spec.template.spec.volumes[0].persistentVolumeClaim' }]);
    expect(shared({}, inRendering(['ReadWriteOnce']))).toMatchObject([{ severity: 'error' }]);
  });

  test('only warns if the shared PVC is mounted read-only, and gives an info if it is ReadWriteMany beside a claim template', () => {
    expect(shared({ readOnly: true })).toMatchObject([{ severity: 'warning' }]);
    expect(
      shared({}, ({ container }) => {
        container.volumeMounts[1].readOnly = true;
      }),
    ).toMatchObject([{ severity: 'warning' }]);
    expect(shared({}, inRendering(['ReadWriteMany']))).toMatchObject([{ severity: 'info' }]);
  });

  test('accepts a read-only ReadOnlyMany PVC, a single replica, and a volume that a claim template replaces', () => {
    expect(shared({ readOnly: true }, inRendering(['ReadOnlyMany']))).toEqual([]);
    expect(
      shared({}, ({ set }) => {
        set.spec.replicas = 1;
      }),
    ).toEqual([]);
    expect(
      shared({}, ({ pod }) => {
        pod.volumes[0].name = 'data';
      }),
    ).toEqual([]);
  });

  test('reports a shared PVC when an autoscaler can add replicas', () => {
    expect(
      shared({}, ({ set, objects }) => {
        delete set.spec.replicas;
        objects.push({
          kind: 'HorizontalPodAutoscaler',
          metadata: { name: 'web', namespace: 'prod' },
          spec: { maxReplicas: 4, scaleTargetRef: { kind: 'StatefulSet', name: 'web' } },
        });
      }),
    ).toMatchObject([{ ...UNPROVEN, message: expect.stringContaining('all 4 pods mount') }]);
  });

  const beside =
    (term: any) =>
    ({ pod }: ValidSet) => {
      pod.affinity = {
        podAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [
            { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } }, ...term },
          ],
        },
      };
    };
  const ONE_DIRECTORY = {
    severity: 'warning',
    message: 'all 3 pods mount the same PVC "one"; they all write to the same directory',
  };
  const OTHER_NODES = { ...UNPROVEN, message: expect.stringContaining('pods on other nodes never start') };

  test.each<[string, (s: ValidSet) => void]>([
    ['a required pod affinity', beside({})],
    ['a required pod affinity that lists their namespace', beside({ namespaces: ['x', 'prod'] })],
    [
      'nodeName',
      ({ pod }) => {
        pod.nodeName = 'a';
      },
    ],
    [
      'a nodeSelector on the host name',
      ({ pod }) => {
        pod.nodeSelector = { 'kubernetes.io/hostname': 'a' };
      },
    ],
  ])('only warns of a shared directory when %s keeps all pods on one node', (_, change) => {
    expect(shared({}, change)).toMatchObject([ONE_DIRECTORY]);
    expect(shared({ readOnly: true }, change)).toEqual([]);
  });

  test.each([
    { topologyKey: 'topology.kubernetes.io/zone' },
    { labelSelector: { matchLabels: { app: 'other' } } },
    { labelSelector: null },
    { namespaces: ['x'] },
    { namespaceSelector: { matchLabels: { a: 'b' } } },
    { mismatchLabelKeys: ['app'] },
  ])(
    'reports a shared PVC as an error without proof when a pod affinity with %j does not keep all pods on one node',
    (term) => {
      expect(shared({}, beside(term))).toMatchObject([OTHER_NODES]);
    },
  );

  test('reports a shared PVC as an error without proof when the affinity that keeps all pods on one node is preferred, not required', () => {
    expect(
      shared({}, ({ pod }) => {
        const podAffinityTerm = {
          topologyKey: 'kubernetes.io/hostname',
          labelSelector: { matchLabels: { app: 'web' } },
        };
        pod.affinity = {
          podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] },
        };
      }),
    ).toMatchObject([OTHER_NODES]);
  });

  test('reports a shared ReadWriteOncePod PVC as an error even if all pods are on one node', () => {
    expect(
      shared({}, (s) => {
        beside({})(s);
        inRendering(['ReadWriteOncePod'])(s);
      }),
    ).toMatchObject([
      {
        severity: 'error',
        message:
          'all 3 pods mount the same PVC "one"; it is ReadWriteOncePod, so one pod starts and the others never do',
      },
    ]);
  });
});

describe('stateful-without-storage', () => {
  test('reports a StatefulSet without persistent storage as info', () => {
    expect(
      afterChange(statefulWithoutStorage, ({ set, pod }) => {
        set.spec.volumeClaimTemplates = [];
        pod.volumes = [{ name: 'tmp', emptyDir: {} }, { name: 'conf', configMap: { name: 'c' } }, null];
      }),
    ).toMatchObject([{ severity: 'info', path: 'spec.volumeClaimTemplates' }]);
  });

  test('accepts a PVC, NFS or hostPath volume instead of a volume claim template', () => {
    for (const volume of [{ persistentVolumeClaim: { claimName: 'x' } }, { nfs: {} }, { hostPath: { path: '/x' } }]) {
      expect(
        afterChange(statefulWithoutStorage, ({ set, pod }) => {
          delete set.spec.volumeClaimTemplates;
          pod.volumes = [{ name: 'v', ...volume }];
        }),
      ).toEqual([]);
    }
  });

  test('leaves a data directory on an emptyDir to data-path-ephemeral', () => {
    expect(
      afterChange(statefulWithoutStorage, ({ set, pod, container }) => {
        delete set.spec.volumeClaimTemplates;
        pod.volumes = [{ name: 'data', emptyDir: {} }];
        container.volumeMounts[0].mountPath = '/data/db';
      }),
    ).toEqual([]);
  });

  describe('Redis replication', () => {
    const script = (directive: string) => `[ "$POD_NAME" = web-0 ] || echo "${directive}" >> /conf/redis.conf`;

    const withoutClaims = (change: (container: any) => void, volumes: any[] = [{ name: 'data', emptyDir: {} }]) =>
      afterChange(statefulWithoutStorage, ({ set, pod, container }) => {
        delete set.spec.volumeClaimTemplates;
        pod.volumes = volumes;
        change(container);
      });

    test('reports an error if Redis replicates from one of its pods without volume claim templates, because a master that restarts empty wipes its replicas', () => {
      expect(
        withoutClaims((container) => {
          container.command = ['redis-server', '--replicaof', 'web-0.web.prod.svc.cluster.local', '6379'];
        }),
      ).toMatchObject([
        {
          severity: 'error',
          acknowledgeable: true,
          path: 'spec.volumeClaimTemplates',
          message:
            'there are no volumeClaimTemplates, and the replicas copy all their data from web-0.web.prod.svc.cluster.local: a master that is replaced starts empty, and ' +
            'every replica then drops its own data to match it',
          fix: 'add a volume claim template for the data directory; if the StatefulSet already exists, the API server rejects this change, so copy the data out first, then delete the StatefulSet and create it again; acknowledge this only if you can afford to lose all data at once',
        },
      ]);
    });

    test.each([
      'replicaof web-0.web 6379',
      'slaveof web-0.web.prod 6379',
      'replicaof web-0-peer.prod.svc.cluster.local 6379',
    ])(
      'reports missing storage as an error when a start script sets up replication by writing "%s" to the configuration',
      (directive) => {
        expect(
          withoutClaims((container) => {
            container.args = [script(directive)];
          }).map(({ severity }) => severity),
        ).toEqual(['error']);
      },
    );

    test('reports missing storage as an error even if the data directory is on an emptyDir', () => {
      expect(
        withoutClaims((container) => {
          container.volumeMounts[0].mountPath = '/data/db';
          container.args = [script('replicaof web-0.web 6379')];
        }).map(({ severity }) => severity),
      ).toEqual(['error']);
    });

    test.each([
      'replicaof redis.example.com 6379',
      'replicaof other-0.other 6379',
      'wait-for-slaveofx web-0.web',
      'web-0.web',
    ])(
      'reports missing storage only as info if the argument is "%s", which sets up no replication within the StatefulSet',
      (text) => {
        expect(
          withoutClaims((container) => {
            container.args = [text];
          }).map(({ severity }) => severity),
        ).toEqual(['info']);
      },
    );

    test('accepts a volume claim template, or another volume that outlives the pod', () => {
      const copies = (container: any) => {
        container.args = [script('replicaof web-0.web 6379')];
      };
      expect(afterChange(statefulWithoutStorage, ({ container }) => copies(container))).toEqual([]);
      expect(withoutClaims(copies, [{ name: 'data', nfs: { server: 'nfs', path: '/redis' } }])).toEqual([]);
    });
  });
});
