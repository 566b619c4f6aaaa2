import { ObjectSet } from '../../../../src/model/objects/object-set';
import { beginsEmpty, isForLocalCluster } from '../../../../src/model/objects/purpose/purpose';
import { dataPlaces } from '../../../../src/model/objects/servers/data-place';
import { claimOwners } from '../../../../src/model/objects/storage/claim-names';
import { keepsData } from '../../../../src/model/objects/storage/keeps-data';
import {
  claimNames,
  claimsByName,
  devicesOf,
  mountsOf,
  normalPath,
  onWindows,
  usedVolumes,
} from '../../../../src/model/objects/storage/mounts';
import { storageClassOf } from '../../../../src/model/objects/storage/storage-class';
import { volatileData } from '../../../../src/model/paths/volatile-data';
import { validSet, ValidSet } from '../../../rules/harness';

describe('working out which StatefulSet owns a PVC name', () => {
  const named = (name: string, claim: string, spec: any = {}) => {
    const { set } = validSet();
    set.metadata.name = name;
    set.spec.volumeClaimTemplates[0].metadata.name = claim;
    Object.assign(set.spec, spec);
    return set;
  };
  const owners = (...sets: any[]) =>
    [...claimOwners(new ObjectSet(sets))].map(([key, found]) => [
      key,
      ...found.map(({ set, claim, first, last }) => `${claim} of ${set.name}, ${first} to ${last}`),
    ]);

  test('two StatefulSets whose PVC names collide are both listed as owners', () => {
    expect(owners(named('b', 'data-a'), named('a-b', 'data'))).toEqual([
      ['prod/data-a-b', 'data-a of b, 0 to 2', 'data of a-b, 0 to 2'],
    ]);
  });

  test('a StatefulSet that is scaled to zero still owns the PVC of its first ordinal', () => {
    expect(owners(named('a', 'data', { replicas: 0, ordinals: { start: 4 } }))).toEqual([
      ['prod/data-a', 'data of a, 4 to 4'],
    ]);
  });

  test('a StatefulSet or a claim template without a name owns no PVC', () => {
    expect(owners(named('', 'data'), named('a', ''))).toEqual([]);
  });
});

describe('the data directory of a server', () => {
  function directory(container: object): string | undefined {
    const { pod, objects } = validSet();
    pod.containers = [container];
    const [set] = new ObjectSet(objects).sets;
    return dataPlaces(set, set.containers[0])[0]?.directory;
  }

  test('is the default of its image, unless an environment variable or a flag sets another one', () => {
    expect([
      directory({ image: 'mysql:8.4' }),
      directory({ image: 'postgres:17', env: [{ name: 'PGDATA', value: '/pg' }] }),
      directory({ image: 'mysql:8.4', args: ['--datadir=/sql'] }),
      directory({ image: 'mongo:8.0', command: ['mongod', '--dbpath', '/db'] }),
      directory({ image: 'mysql:8.4', command: ['sh', '-c', 'exec mysqld --datadir=/sql'] }),
      directory({ image: 'quay.io/coreos/etcd:v3.6.5' }),
    ]).toEqual(['/var/lib/mysql', '/pg', '/sql', '/db', '/sql', '/var/lib/etcd']);
  });

  test('is unknown if it comes from a reference or a branch of a script, or if the image has no known default', () => {
    expect([
      directory({ image: 'postgres:17', env: [{ name: 'PGDATA', valueFrom: {} }] }),
      directory({ image: 'postgres:17', env: [{ name: 'PGDATA', value: '$(ROOT)/pg' }] }),
      directory({ image: 'mysql:8.4', command: ['sh', '-c', 'if true; then mysqld --datadir=/sql; fi'] }),
      directory({ image: 'quay.io/coreos/etcd:v3.4.0' }),
      directory({ image: 'example/api' }),
      directory({}),
    ]).toEqual(Array(6).fill(undefined));
  });
});

describe('a container of a StatefulSet', () => {
  /** Whether the first container of the valid set keeps data after a change. */
  function keeps(change: (s: ReturnType<typeof validSet>) => void = () => undefined): boolean {
    const s = validSet();
    change(s);
    const [set] = new ObjectSet(s.objects).sets;
    return keepsData(set, set.containers[0]);
  }

  test('counts as storing persistent data if it uses a claim template as a volume mount or as a block device', () => {
    expect(keeps()).toBe(true);
    expect(
      keeps(({ container }) => {
        container.volumeMounts = [];
        container.volumeDevices = [{ name: 'data', devicePath: '/dev/data' }];
      }),
    ).toBe(true);
  });

  test('does not count as storing persistent data if none of its mounts comes from a claim template', () => {
    expect(
      keeps(({ container }) => {
        container.volumeMounts[0].name = 'scratch';
      }),
    ).toBe(false);
    expect(
      keeps(({ set }) => {
        set.spec.volumeClaimTemplates = [];
      }),
    ).toBe(false);
  });
});

describe('reading the volume mounts of a StatefulSet', () => {
  function set(change: (s: ReturnType<typeof validSet>) => void = () => undefined) {
    const s = validSet();
    change(s);
    return new ObjectSet(s.objects).sets[0];
  }

  test('lists the mounts and devices of a container with their names and field paths', () => {
    const {
      containers: [holder],
    } = set(({ container }) => {
      container.volumeDevices = [{ name: 'raw', devicePath: '/dev/a' }];
    });
    expect(mountsOf(holder).map(({ name, at, path }) => [name, at, path.slice(-2).join()])).toEqual([
      ['data', '/usr/share/nginx/html', 'volumeMounts,0'],
    ]);
    expect(devicesOf(holder).map(({ name, path }) => [name, path.slice(-2).join()])).toEqual([
      ['raw', 'volumeDevices,0'],
    ]);
  });

  test('counts a volume as used if any container has it as a mount or a device', () => {
    expect(
      [
        ...usedVolumes(
          set(({ pod, container }) => {
            container.volumeDevices = [{ name: 'raw' }];
            pod.initContainers = [{ name: 'i', volumeMounts: [{ name: 'x' }] }];
          }),
        ),
      ].sort(),
    ).toEqual(['data', 'raw', 'x']);
  });

  test('uses the last of several claim templates with the same name', () => {
    const twice = set(({ set: object, claim }) =>
      object.spec.volumeClaimTemplates.push({ ...claim, spec: { volumeMode: 'Block' } }, {}),
    );
    expect([...claimNames(twice)]).toEqual(['data']);
    expect(claimsByName(twice).get('data')?.spec.volumeMode).toBe('Block');
  });

  test.each([
    ['/a/', '/a'],
    ['//a//b', '/a/b'],
    ['/a/./b/../c', '/a/c'],
    ['/..', '/'],
    ['a', '/a'],
  ])('normalizes the mount path %s to %s', (path, normal) => {
    expect(normalPath(path)).toBe(normal);
  });

  test('recognizes Windows pods by os.name or by the node selector kubernetes.io/os', () => {
    expect(
      [
        set(),
        set(({ pod }) => {
          pod.os = { name: 'windows' };
        }),
        set(({ pod }) => {
          pod.nodeSelector = { 'kubernetes.io/os': 'windows' };
        }),
      ].map(onWindows),
    ).toEqual([false, true, true]);
  });
});

describe('recognizing StatefulSets that need no protection from disruptions', () => {
  const after = (change: (s: ValidSet) => void) => {
    const s = validSet();
    change(s);
    return new ObjectSet(s.objects).sets[0];
  };

  test('imagePullPolicy: Never and the minikube StorageClass indicate a single-machine cluster, but local-path does not', () => {
    const ofClass = (provisioner: string) =>
      isForLocalCluster(
        after(({ objects, claim }) => {
          claim.spec.storageClassName = 'fast';
          objects.push({
            apiVersion: 'storage.k8s.io/v1',
            kind: 'StorageClass',
            metadata: { name: 'fast' },
            provisioner,
          });
        }),
      );
    expect([
      ofClass('k8s.io/minikube-hostpath'),
      ofClass('rancher.io/local-path'),
      isForLocalCluster(after(() => undefined)),
    ]).toEqual([true, false, false]);
    const pulled = (imagePullPolicy: string) =>
      isForLocalCluster(
        after(({ container }) => {
          container.imagePullPolicy = imagePullPolicy;
        }),
      );
    expect([pulled('Never'), pulled('IfNotPresent')]).toEqual([true, false]);
  });

  test('Memcached without a PVC counts as a cache that starts empty, but Memcached with a PVC and Redis do not', () => {
    const empty = (image: string, claims?: []) =>
      beginsEmpty(
        after(({ set, container }) => {
          container.image = image;
          set.spec.volumeClaimTemplates = claims ?? set.spec.volumeClaimTemplates;
        }),
      );
    expect([empty('memcached:1.6', []), empty('memcached:1.6'), empty('redis:8.2', [])]).toEqual([true, false, false]);
  });
});

describe('the storage class of a volume', () => {
  test('comes from the beta annotation in preference to storageClassName', () => {
    const annotations = { 'volume.beta.kubernetes.io/storage-class': 'old' };
    expect(storageClassOf({ metadata: { annotations }, spec: { storageClassName: 'fast' } })).toBe('old');
    expect(storageClassOf({ metadata: {}, spec: { storageClassName: 'fast' } })).toBe('fast');
  });

  test('is the empty string if storageClassName is empty, and undefined if it is omitted', () => {
    expect(storageClassOf({ spec: { storageClassName: '' } })).toBe('');
    expect(storageClassOf({ spec: {} })).toBeUndefined();
    expect(storageClassOf(null)).toBeUndefined();
  });
});

describe('detecting a data directory on a volume that does not persist', () => {
  function volatile(mountPath: string, source: any, claims = false, more: (s: any) => void = () => undefined) {
    const s = validSet();
    if (!claims) delete s.set.spec.volumeClaimTemplates;
    s.pod.volumes = [{ name: 'data', ...source }];
    s.container.volumeMounts = [{ name: 'data', mountPath }];
    more(s);
    return volatileData(new ObjectSet(s.objects).sets[0]).map(({ directory, source: kind }) => [directory, kind]);
  }

  test.each(['/var/lib/postgresql/data', '/var/lib/mysql/', '/bitnami/redis/data', '/bitnami/kafka'])(
    'finds %s on an emptyDir',
    (path) => {
      expect(volatile(path, { emptyDir: {} })).toEqual([[path.replace(/\/$/, ''), 'emptyDir']]);
    },
  );

  test('finds a data directory on a hostPath or an ephemeral volume', () => {
    expect([
      volatile('/var/lib/etcd', { hostPath: { path: '/x' } }),
      volatile('/var/lib/etcd', { ephemeral: {} }),
    ]).toEqual([[['/var/lib/etcd', 'hostPath']], [['/var/lib/etcd', 'ephemeral']]]);
  });

  test('ignores other paths, ConfigMap volumes, and a volume that a claim template replaces', () => {
    expect([
      volatile('/cache', { emptyDir: {} }),
      volatile('/var/lib/mysql', { configMap: {} }),
      volatile('/var/lib/mysql', { emptyDir: {} }, true),
    ]).toEqual([[], [], []]);
  });

  test('finds a data directory on an emptyDir if a PVC is mounted at an unrelated path, but not if a PVC is mounted below the directory', () => {
    const beside = (path: string) =>
      volatile('/var/lib/mysql', { emptyDir: {} }, true, ({ pod, container, claim }) => {
        claim.metadata.name = 'store';
        container.volumeMounts.push({ name: 'store', mountPath: path });
        pod.volumes[0].name = 'data';
      });
    expect([beside('/backup'), beside('/var/lib/mysql/data')]).toEqual([[['/var/lib/mysql', 'emptyDir']], []]);
  });

  test('treats a volume without a source as an emptyDir', () => {
    expect([volatile('/var/lib/mysql', {}), volatile('/var/lib/mysql', { emptyDir: null })]).toEqual([
      [['/var/lib/mysql', 'emptyDir']],
      [['/var/lib/mysql', 'emptyDir']],
    ]);
  });

  const certain = (mountPath: string, container: any) => {
    const s = validSet();
    delete s.set.spec.volumeClaimTemplates;
    s.pod.volumes = [{ name: 'data', emptyDir: {} }];
    Object.assign(s.container, { ports: [], ...container, volumeMounts: [{ name: 'data', mountPath }] });
    return volatileData(new ObjectSet(s.objects).sets[0]).map((found) => found.certain);
  };

  test('is certain only if the image, the command or the port identifies the server, and not from the path alone', () => {
    expect([
      certain('/var/lib/mysql', { image: 'registry.example/mariadb:11' }),
      certain('/var/lib/mysql', { image: 'own/db:1', command: ['/usr/sbin/mysqld'] }),
      certain('/var/lib/postgresql/data', { image: 'own/accounts:1', ports: [{ containerPort: 5432 }] }),
      certain('/var/lib/mysql', { image: 'own/accounts:1' }),
      certain('/var/lib/mysql', { image: 'own/app:1', args: ['--db=mysql://db'] }),
      certain('/var/lib/mysql', { image: 'own/mysql-backup:1' }),
      certain('/var/lib/postgresql/data', {
        image: 'postgres:17',
        command: ['sh', '-c', 'while true; do pg_dump -h db > /backup/x; sleep 3600; done'],
      }),
    ]).toEqual([[true], [true], [true], [false], [false], [false], [false]]);
  });

  test.each([
    [
      'a MongoDB router',
      '/data/db',
      {
        image: 'percona/percona-server-mongodb:7.0',
        command: ['/opt/percona/ps-entry.sh'],
        args: ['mongos', '--port=27017'],
      },
    ],
    [
      'a MongoDB router that a shell starts',
      '/data/db',
      { image: 'mongo:7', command: ['sh', '-c', 'exec mongos --configdb cfg/c-0.c'] },
    ],
    ['a proxy', '/var/lib/mysql', { image: 'percona/haproxy:2.8' }],
    ['a monitoring agent', '/var/lib/mysql', { image: 'percona/pmm-client:3' }],
    ['an exporter', '/var/lib/mysql', { image: 'prom/mysqld-exporter:v0.15' }],
    [
      'a coordinating-only Elasticsearch node',
      '/usr/share/elasticsearch/data',
      { image: 'elasticsearch:8.15.0', env: [{ name: 'node.roles', value: '[ ]' }] },
    ],
    [
      'a coordinating-only Elasticsearch node in the Bitnami image',
      '/bitnami/elasticsearch/data',
      {
        image: 'bitnamilegacy/elasticsearch:8.18.0',
        env: [
          { name: 'ELASTICSEARCH_IS_DEDICATED_NODE', value: 'yes' },
          { name: 'ELASTICSEARCH_NODE_ROLES', value: '' },
        ],
      },
    ],
  ])('ignores %s, which stores no data', (_, mountPath, container) => {
    expect(certain(mountPath, container)).toEqual([]);
  });

  test('finds an Elasticsearch node that has a data or master role, or that has the default roles', () => {
    const node = (...env: any[]) => certain('/usr/share/elasticsearch/data', { image: 'elasticsearch:8.15.0', env });
    expect([
      node({ name: 'node.roles', value: 'ingest,data_hot' }),
      node({ name: 'node.roles', value: 'master' }),
      node(),
      node({ name: 'ELASTICSEARCH_NODE_ROLES', value: '' }),
    ]).toEqual([[true], [true], [true], [true]]);
  });

  test('ignores a data directory that is mounted read-only', () => {
    expect(
      volatile('/var/lib/mysql', { emptyDir: {} }, false, ({ container }) => {
        container.volumeMounts[0].readOnly = true;
      }),
    ).toEqual([]);
  });

  test('accepts a hostPath only for a single replica that is pinned to one node', () => {
    const pinned = (pod: any, replicas = 1) =>
      volatile('/var/lib/mysql', { hostPath: { path: '/x' } }, false, (s) => {
        s.set.spec.replicas = replicas;
        Object.assign(s.pod, pod);
      }).length;
    const affinity = (values: string[]) => ({
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values }] }],
        },
      },
    });
    const nodeSelector = { 'kubernetes.io/hostname': 'node-1' };
    expect([
      pinned({ nodeSelector }),
      pinned({ affinity: affinity(['node-1']) }),
      pinned({ nodeName: 'node-1' }),
    ]).toEqual([0, 0, 0]);
    expect([
      pinned({ nodeSelector }, 3),
      pinned({ affinity: affinity(['node-1', 'node-2']) }),
      pinned({ nodeSelector: { zone: 'a' } }),
      pinned({}),
    ]).toEqual([1, 1, 1, 1]);
  });

  test.each([
    ['a client program', '/var/lib/postgresql/data', { image: 'postgres:16', command: ['pg_basebackup', '-D', '/x'] }],
    [
      'a shell loop that runs psql',
      '/var/lib/postgresql/data',
      { image: 'postgres:16', command: ['sh', '-c', 'while sleep 60; do psql -h db; done'] },
    ],
    ['an idle command', '/var/lib/postgresql/data', { image: 'postgres:16', command: ['tail', '-f', '/dev/null'] }],
    [
      'a proxy in the image of the server',
      '/var/lib/etcd',
      { image: 'etcd:3.6', command: ['etcd', 'grpc-proxy', 'start'] },
    ],
    ['a log reader', '/var/lib/mysql', { image: 'busybox', command: ['tail', '-F', '/var/lib/mysql/slow.log'] }],
    ['an operator', '/var/lib/mysql', { image: 'mysql/mysql-operator:9' }],
    ['a web UI', '/var/lib/kafka', { image: 'provectuslabs/kafka-ui:1' }],
    ['a stateless program in a Bitnami image', '/bitnami/nginx', { image: 'bitnami/nginx:1' }],
  ])('is uncertain if the container runs %s', (_, mountPath, container) => {
    expect(certain(mountPath, container)).toEqual([false]);
  });

  test('is uncertain about an Elasticsearch node whose roles may be set in a mounted file', () => {
    const s = validSet();
    delete s.set.spec.volumeClaimTemplates;
    s.pod.volumes = [
      { name: 'data', emptyDir: {} },
      { name: 'config', configMap: { name: 'es' } },
    ];
    Object.assign(s.container, {
      image: 'elasticsearch:8.14.0',
      volumeMounts: [
        { name: 'data', mountPath: '/usr/share/elasticsearch/data' },
        { name: 'config', mountPath: '/usr/share/elasticsearch/config/elasticsearch.yml' },
      ],
    });
    expect(volatileData(new ObjectSet(s.objects).sets[0]).map((found) => found.certain)).toEqual([false]);
  });
});
