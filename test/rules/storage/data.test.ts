import { dataOffClaim } from '../../../src/rules/storage/data-off-claim';
import { dataPathEphemeral } from '../../../src/rules/storage/data-path-ephemeral';
import { fsGroupSet } from '../../../src/rules/storage/fs-group-set';
import { sharedClaimInTemplate } from '../../../src/rules/storage/shared-claim-in-template';
import { statefulWithoutStorage } from '../../../src/rules/storage/stateful-without-storage';
import { afterChange, findings, validSet, ValidSet } from '../harness';

describe('data-off-claim', () => {
  const COPY =
    '; if the StatefulSet is already running, copy the data out first, because this change replaces the pods and deletes what they wrote';

  /** What is said of an image with the claim mounted at a path. */
  const found = (image: string, mountPath: string, container: any = {}) =>
    afterChange(dataOffClaim, (s) => {
      Object.assign(s.container, { image, ...container });
      s.container.volumeMounts = [{ name: 'data', mountPath }, ...(container.volumeMounts ?? [])];
    });

  test('the valid set passes, and a claim at the data directory, above it without a volume between, or below', () => {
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

  test('fails a claim above the volume of the image, which hides it', () => {
    expect(found('postgres:17', '/var/lib/postgresql')).toMatchObject([
      {
        severity: 'error',
        path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath',
        message:
          'volume "data" is mounted at /var/lib/postgresql, but image "postgres:17" stores its data in /var/lib/postgresql/data, on the volume that the image ' +
          'declares at /var/lib/postgresql/data; containerd creates a new volume there for each container, so all data is lost when the container restarts',
        fix: `write mountPath: /var/lib/postgresql/data, with subPath: pgdata${COPY}`,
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
      ['error', `write mountPath: /data/db${COPY}`],
      ['error', `write mountPath: /var/lib/kafka/data, with subPath: logs${COPY}`],
      ['error', `write mountPath: /consul/data${COPY}`],
    ]);
  });

  test('fails a claim where older versions had their data', () => {
    expect(found('postgres:18', '/var/lib/postgresql/data')).toMatchObject([
      {
        severity: 'error',
        message: expect.stringContaining(
          '; the server does not start if a volume is mounted where older versions stored their data',
        ),
        fix: 'write mountPath: /var/lib/postgresql',
      },
    ]);
    expect(
      found('postgres:18', '/var/lib/postgresql/data', {
        env: [{ name: 'PGDATA', value: '/var/lib/postgresql/data/pg' }],
      }),
    ).toEqual([]);
  });

  test('fails a claim beside the data, also that of a directory that a setting names', () => {
    expect(
      [
        found('mysql:8.4', '/data'),
        found('apache/kafka:4.1.0', '/var/lib/kafka/data'),
        found('quay.io/coreos/etcd:v3.6.5', '/var/lib/etcd', { command: ['etcd', '--data-dir=/etcd-data'] }),
      ]
        .flat()
        .map(({ severity, fix }) => [severity, fix]),
    ).toEqual([
      ['warning', `write mountPath: /var/lib/mysql${COPY}`],
      ['warning', `set the environment variable KAFKA_LOG_DIRS to /var/lib/kafka/data/logs${COPY}`],
      ['warning', `write mountPath: /etcd-data${COPY}`],
    ]);
  });

  test('fails a claim for one of two directories that are needed', () => {
    expect(found('zookeeper:3.9', '/data')).toMatchObject([
      {
        message:
          'volume "data" is mounted at /data, but image "zookeeper:3.9" stores its transaction log in /datalog; that directory is not on a PVC, so its contents are lost when the container restarts',
        fix: `set the environment variable ZOO_DATA_LOG_DIR to /data, or mount a PVC at /datalog as well${COPY}`,
      },
    ]);
  });

  test.each([
    ['a start of its own', { command: ['mysqld_safe'] }],
    ['a file of settings among its arguments', { args: ['--defaults-file=/etc/own.cnf'] }],
    ['a volume that may hold settings', { volumeMounts: [{ name: 'conf', mountPath: '/etc/mysql/conf.d' }] }],
    ['another volume for the data', { volumeMounts: [{ name: 'disk', mountPath: '/var/lib/mysql' }] }],
    ['a place from elsewhere', { args: ['--datadir=$(DIR)'] }],
  ])('%s may put the data elsewhere, and a server without a claim has rules of its own', (_, container) => {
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
  ])('with PGDATA at %s, an emptyDir on the usual directory gives %i findings', (value, count) => {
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
  });

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(dataPathEphemeral, validSet().objects, minor))).toEqual([]);
  });

  test.each([
    ['/var/lib/postgresql/data', 'postgres:17'],
    ['/data/db/', 'percona/percona-server-mongodb:7.0'],
    ['/bitnami/redis', 'bitnamilegacy/redis:7'],
    ['/bitnami/redis/data', 'bitnamilegacy/redis:7'],
  ])('fails an emptyDir at %s of %s', (mountPath, image) => {
    expect(
      at(mountPath, { emptyDir: {} }, ({ container }) => {
        container.image = image;
      }),
    ).toMatchObject([{ severity: 'error', path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath' }]);
  });

  test('fails a hostPath and an ephemeral volume there, in a sidecar too', () => {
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

  test('fails with a warning where the path alone tells that there is data', () => {
    const [finding, ...others] = at('/var/lib/mysql', { emptyDir: {} });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'warning' });
    expect(finding.message).toContain(
      '/var/lib/mysql, where a server usually keeps its data, is on emptyDir volume "data"',
    );
  });

  test('a set that runs cannot be given a claim template, and its data is gone with its pods: the advice says both', () => {
    expect(at('/var/lib/mysql', { emptyDir: {} }).map(({ fix }) => fix)).toEqual([
      'declare data in volumeClaimTemplates instead of volumes. That field is immutable, so ' +
        'if the StatefulSet is already running, copy the data out first, then delete the StatefulSet and create it again',
    ]);
  });

  test('other directories, other volumes, plain init containers and a volume that a claim template replaces are accepted', () => {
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

  test('fails with a warning beside a claim template for something else', () => {
    expect(
      at('/var/lib/mysql', { emptyDir: {} }, ({ set, claim, container }) => {
        set.spec.volumeClaimTemplates = [{ ...claim, metadata: { name: 'backup' } }];
        container.image = 'mysql:8.4.3';
        container.volumeMounts.push({ name: 'backup', mountPath: '/backup' });
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath' }]);
  });

  test('the advice to delete a set that has other claims says how to check that Argo CD will keep them', () => {
    const [{ fix }] = at('/var/lib/mysql', { emptyDir: {} }, ({ set, claim }) => {
      set.spec.volumeClaimTemplates = [{ ...claim, metadata: { name: 'backup' } }];
    });
    expect(fix).toContain('kubectl -n argocd get configmap argocd-cm');
  });
});

describe('fs-group-set', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(fsGroupSet, validSet().objects, minor))).toEqual([]);
  });

  test('fails a non-root pod that writes to a claim without fsGroup', () => {
    expect(
      afterChange(fsGroupSet, ({ pod }) => {
        delete pod.securityContext.fsGroup;
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.template.spec.securityContext.fsGroup' }]);
  });

  test('fails a single non-root container beside root ones', () => {
    expect(
      afterChange(fsGroupSet, ({ pod, container }) => {
        delete pod.securityContext;
        container.securityContext = { runAsUser: 999 };
      }),
    ).toHaveLength(1);
  });

  test('a root init container that mounts the claim can hand it over', () => {
    expect(
      afterChange(fsGroupSet, ({ pod, container }) => {
        delete pod.securityContext.fsGroup;
        pod.initContainers = [{ ...container, name: 'chown', securityContext: { runAsUser: 0 } }];
      }),
    ).toEqual([]);
  });

  test('root, a claim that is only read, a Block claim and a pod without claims are accepted', () => {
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

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(sharedClaimInTemplate, validSet().objects, minor))).toEqual([]);
  });

  test('fails one claim for three members', () => {
    expect(shared()).toMatchObject([
      { severity: 'error', path: 'spec.template.spec.volumes[0].persistentVolumeClaim' },
    ]);
    expect(shared({}, inRendering(['ReadWriteOnce']))).toMatchObject([{ severity: 'error' }]);
  });

  test('fails it with a warning where it is only read, or ReadWriteMany', () => {
    expect(shared({ readOnly: true })).toMatchObject([{ severity: 'warning' }]);
    expect(
      shared({}, ({ container }) => {
        container.volumeMounts[1].readOnly = true;
      }),
    ).toMatchObject([{ severity: 'warning' }]);
    expect(shared({}, inRendering(['ReadWriteMany']))).toMatchObject([{ severity: 'warning' }]);
  });

  test('a claim for many nodes that is only read, a single member, and a volume that a claim template replaces are accepted', () => {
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

  test('fails a single member that an autoscaler multiplies', () => {
    expect(
      shared({}, ({ set, objects }) => {
        delete set.spec.replicas;
        objects.push({
          kind: 'HorizontalPodAutoscaler',
          metadata: { name: 'web', namespace: 'prod' },
          spec: { maxReplicas: 4, scaleTargetRef: { kind: 'StatefulSet', name: 'web' } },
        });
      }),
    ).toMatchObject([{ severity: 'error', message: expect.stringContaining('all 4 pods mount') }]);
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
  const OTHER_NODES = { severity: 'error', message: expect.stringContaining('pods on other nodes never start') };

  test.each<[string, (s: ValidSet) => void]>([
    ['a required affinity to their own', beside({})],
    ['one with their namespace', beside({ namespaces: ['x', 'prod'] })],
    [
      'the name of a node',
      ({ pod }) => {
        pod.nodeName = 'a';
      },
    ],
    [
      'the label of a node',
      ({ pod }) => {
        pod.nodeSelector = { 'kubernetes.io/hostname': 'a' };
      },
    ],
  ])('members that %s keeps on one node all start, and write to one directory', (_, change) => {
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
  ])('fails members that an affinity with %j does not keep on one node', (term) => {
    expect(shared({}, beside(term))).toMatchObject([OTHER_NODES]);
  });

  test('fails members that are only preferred to be on one node', () => {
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

  test('fails a claim for one pod on one node too', () => {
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
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(statefulWithoutStorage, validSet().objects, minor))).toEqual([]);
  });

  test('fails a set without claim templates, as a hint', () => {
    expect(
      afterChange(statefulWithoutStorage, ({ set, pod }) => {
        set.spec.volumeClaimTemplates = [];
        pod.volumes = [{ name: 'tmp', emptyDir: {} }, { name: 'conf', configMap: { name: 'c' } }, null];
      }),
    ).toMatchObject([{ severity: 'info', path: 'spec.volumeClaimTemplates' }]);
  });

  test('a claim, or any volume that outlives the pod, is accepted', () => {
    for (const volume of [{ persistentVolumeClaim: { claimName: 'x' } }, { nfs: {} }, { hostPath: { path: '/x' } }]) {
      expect(
        afterChange(statefulWithoutStorage, ({ set, pod }) => {
          delete set.spec.volumeClaimTemplates;
          pod.volumes = [{ name: 'v', ...volume }];
        }),
      ).toEqual([]);
    }
  });

  test('a data directory on an emptyDir is for the rule about that', () => {
    expect(
      afterChange(statefulWithoutStorage, ({ set, pod, container }) => {
        delete set.spec.volumeClaimTemplates;
        pod.volumes = [{ name: 'data', emptyDir: {} }];
        container.volumeMounts[0].mountPath = '/data/db';
      }),
    ).toEqual([]);
  });

  describe('members that copy everything from one of them', () => {
    const script = (directive: string) => `[ "$POD_NAME" = web-0 ] || echo "${directive}" >> /conf/redis.conf`;

    const withoutClaims = (change: (container: any) => void, volumes: any[] = [{ name: 'data', emptyDir: {} }]) =>
      afterChange(statefulWithoutStorage, ({ set, pod, container }) => {
        delete set.spec.volumeClaimTemplates;
        pod.volumes = volumes;
        change(container);
      });

    test('fail without claims: a master that restarts empty empties them', () => {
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
          fix: 'add a volume claim template for the data directory; acknowledge this only if you can afford to lose all data at once',
        },
      ]);
    });

    test.each([
      'replicaof web-0.web 6379',
      'slaveof web-0.web.prod 6379',
      'replicaof web-0-peer.prod.svc.cluster.local 6379',
    ])('fail by a script that writes %s', (directive) => {
      expect(
        withoutClaims((container) => {
          container.args = [script(directive)];
        }).map(({ severity }) => severity),
      ).toEqual(['error']);
    });

    test('fail with a data directory on an emptyDir too', () => {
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
    ])('are no more than a hint where it says %s', (text) => {
      expect(
        withoutClaims((container) => {
          container.args = [text];
        }).map(({ severity }) => severity),
      ).toEqual(['info']);
    });

    test('are accepted with a claim, or with a volume that outlives the pod', () => {
      const copies = (container: any) => {
        container.args = [script('replicaof web-0.web 6379')];
      };
      expect(afterChange(statefulWithoutStorage, ({ container }) => copies(container))).toEqual([]);
      expect(withoutClaims(copies, [{ name: 'data', nfs: { server: 'nfs', path: '/redis' } }])).toEqual([]);
    });
  });
});
