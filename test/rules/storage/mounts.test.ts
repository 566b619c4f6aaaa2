import { blockModeDevice } from '../../../src/rules/storage/block-mode-device';
import { mountPathNested } from '../../../src/rules/storage/mount-path-nested';
import { mountPathUnique } from '../../../src/rules/storage/mount-path-unique';
import { mountPathUniqueNormalised } from '../../../src/rules/storage/mount-path-unique-normalised';
import { mountRootNotEmpty } from '../../../src/rules/storage/mount-root-not-empty';
import { mountVolumeExists } from '../../../src/rules/storage/mount-volume-exists';
import { projectedSourcesValid } from '../../../src/rules/storage/projected-sources-valid';
import { volumeDeviceValid } from '../../../src/rules/storage/volume-device-valid';
import { volumeNameUnique } from '../../../src/rules/storage/volume-name-unique';
import { DELETE_POD, afterChange, findings, validSet, ValidSet } from '../harness';

describe('block-mode-device', () => {
  test('reports a Block volume claim template that is used in volumeMounts', () => {
    expect(
      afterChange(blockModeDevice, ({ claim }) => {
        claim.spec.volumeMode = 'Block';
      }),
    ).toMatchObject([{ severity: 'error', path: 'spec.template.spec.containers[0].volumeMounts[0].name' }]);
  });

  test('reports a Filesystem volume claim template in volumeDevices, also when volumeMode is left at its default', () => {
    expect(
      afterChange(blockModeDevice, ({ claim, container }) => {
        delete claim.spec.volumeMode;
        container.volumeDevices = [{ name: 'data', devicePath: '/dev/x' }];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].volumeDevices[0].name' }]);
  });

  test('accepts a Block volume claim template in volumeDevices, and ignores devices that are not claim templates', () => {
    expect(
      afterChange(blockModeDevice, ({ claim, container }) => {
        claim.spec.volumeMode = 'Block';
        Object.assign(container, {
          volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }],
          volumeDevices: [{ name: 'data' }, { name: 'other' }, null],
        });
      }),
    ).toEqual([]);
  });
});

describe('mount-path-nested', () => {
  const two = (outer: string, inner: string, names = ['data', 'wal']) =>
    afterChange(mountPathNested, ({ set, claim, container }) => {
      set.spec.volumeClaimTemplates.push({ ...claim, metadata: { name: 'wal' } });
      container.volumeMounts = [
        { name: names[0], mountPath: outer },
        { name: names[1], mountPath: inner },
      ];
    });

  test('reports a PVC that is mounted inside another PVC, whatever the order of the mounts', () => {
    expect(two('/d', '/d/x/wal')).toMatchObject([
      { severity: 'warning', path: 'spec.template.spec.containers[0].volumeMounts[1].mountPath' },
    ]);
    expect(two('/d/wal', '/d/')).toMatchObject([
      { path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath' },
    ]);
  });

  test('accepts PVCs in sibling directories, one PVC mounted twice, and another kind of volume inside a PVC', () => {
    expect(two('/d', '/dd')).toEqual([]);
    expect(two('/d', '/d/x', ['data', 'data'])).toEqual([]);
    expect(two('/d', '/d/x', ['data', 'config'])).toEqual([]);
  });
});

describe('mount-path-unique-normalised', () => {
  test('reports mounts at /d and /d/, which the API server accepts although they are the same directory', () => {
    expect(
      afterChange(
        mountPathUniqueNormalised,
        ({ container }) => {
          container.volumeMounts = [
            { name: 'data', mountPath: '/d' },
            { name: 'log', mountPath: '/d/' },
          ];
        },
        36,
      ),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].volumeMounts[1].mountPath', acknowledgeable: true }]);
  });

  test.each(['//d', '/./d', '/x/../d'])('reports mounts at /d and %s, which are the same directory', (mountPath) => {
    expect(
      afterChange(mountPathUniqueNormalised, ({ container }) => {
        container.volumeMounts = [{ mountPath: '/d' }, { mountPath }];
      }),
    ).toHaveLength(1);
  });

  test('leaves identical paths to mount-path-unique, and accepts /d together with /dd or /d/e', () => {
    expect(
      afterChange(mountPathUniqueNormalised, ({ container }) => {
        container.volumeMounts = ['/d', '/d', '/dd', '/d/e'].map((mountPath) => ({ name: 'data', mountPath }));
      }),
    ).toEqual([]);
  });
});

describe('mount-path-unique', () => {
  test('reports the second of two volume mounts with the same mountPath', () => {
    const change = ({ container }: ValidSet) => {
      container.volumeMounts = [
        { name: 'data', mountPath: '/d' },
        { name: 'log', mountPath: '/l' },
        { name: 'log', mountPath: '/d' },
      ];
    };
    expect(afterChange(mountPathUnique, change)).toMatchObject([
      { path: 'spec.template.spec.containers[0].volumeMounts[2].mountPath', acknowledgeable: true },
    ]);
    expect(afterChange(mountPathUnique, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('accepts the same mountPath in two containers, and ignores mounts without a path', () => {
    expect(
      afterChange(mountPathUnique, ({ pod, container }) => {
        pod.initContainers = [{ ...container, name: 'i' }];
        container.volumeMounts.push({ name: 'a' }, { name: 'b' }, null, 5);
      }),
    ).toEqual([]);
  });
});

describe('mount-root-not-empty', () => {
  const postgres = (image: string, mount: any = {}, env?: any) =>
    afterChange(mountRootNotEmpty, ({ container }) => {
      container.image = image;
      container.env = env;
      Object.assign(container.volumeMounts[0], { mountPath: '/var/lib/postgresql/data', ...mount });
    });

  test.each([
    'postgres',
    'postgres:16',
    'docker.io/library/postgres:17-alpine',
    'registry.example.com:5000/postgis/postgis:16-3.4',
  ])(
    'reports a PVC that is mounted directly at the data directory of %s, where lost+found stops the server',
    (image) => {
      expect(postgres(image)).toMatchObject([
        { severity: 'warning', path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath' },
      ]);
    },
  );

  test('reports a PVC that is mounted directly at the directory that PGDATA names', () => {
    expect(postgres('postgres:18', { mountPath: '/pg/' }, [{ name: 'PGDATA', value: '/pg' }])).toHaveLength(1);
  });

  test('accepts PGDATA below the mount, an image with another data directory, and PGDATA from valueFrom', () => {
    expect(postgres('postgres:16', {}, [{ name: 'PGDATA', value: '/var/lib/postgresql/data/pgdata' }])).toEqual([]);
    expect(postgres('postgres:18')).toEqual([]);
    expect(postgres('example.com/postgres-exporter:1')).toEqual([]);
    expect(postgres('postgres:16', {}, [{ name: 'PGDATA', valueFrom: {} }, null])).toEqual([]);
  });

  test.each([
    [
      'confluentinc/cp-kafka:7.6.1',
      '/var/lib/kafka/data',
      'set the environment variable KAFKA_LOG_DIRS to /var/lib/kafka/data/logs, or mount with subPath: logs; do this only while the volume has no data, because the server would no longer find existing data; for a volume with data, keep the paths, and prepare for new volumes with an init container that removes the empty lost+found with rmdir if it exists',
    ],
    [
      'mysql:8.0.15',
      '/var/lib/mysql',
      'mount with subPath: mysql; do this only while the volume has no data, because the server would no longer find existing data; for a volume with data, keep the paths, and prepare for new volumes with an init container that removes the empty lost+found with rmdir if it exists',
    ],
  ])(
    'reports a PVC that is mounted directly at the data directory of %s, and suggests how to avoid lost+found for that image',
    (image, mountPath, fix) => {
      expect(postgres(image, { mountPath })).toMatchObject([{ fix: fix + DELETE_POD }]);
    },
  );

  test('accepts MySQL 8.4, which tolerates lost+found in its data directory', () => {
    expect(postgres('mysql:8.4', { mountPath: '/var/lib/mysql' })).toEqual([]);
  });
});

describe('mount-volume-exists', () => {
  test('accepts mounts and devices that name a volume or a volume claim template, also in sidecars', () => {
    expect(
      afterChange(mountVolumeExists, ({ pod, container }) => {
        pod.volumes = [{ name: 'tmp', emptyDir: {} }];
        container.volumeDevices = [{ name: 'data', devicePath: '/dev/x' }];
        pod.initContainers = [
          { name: 'i', image: 'i', restartPolicy: 'Always', volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }] },
        ];
      }),
    ).toEqual([]);
  });

  test('reports a mount of a volume that does not exist, which the API server accepts before Kubernetes 1.34', () => {
    const change = ({ container }: ValidSet) => container.volumeMounts.push({ name: 'nope', mountPath: '/x' });
    const [finding, ...others] = afterChange(mountVolumeExists, change);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      path: 'spec.template.spec.containers[0].volumeMounts[1].name',
      acknowledgeable: true,
      fix: 'add a volume claim template or a volume named nope, or correct the name',
    });
    expect(afterChange(mountVolumeExists, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('reports a volume mount without a name in an init container', () => {
    expect(
      afterChange(mountVolumeExists, ({ pod }) => {
        pod.initContainers = [{ name: 'i', volumeMounts: [{ mountPath: '/x' }, null] }];
      }),
    ).toMatchObject([
      { path: 'spec.template.spec.initContainers[0].volumeMounts[0].name' },
      { path: 'spec.template.spec.initContainers[0].volumeMounts[1].name' },
    ]);
  });
});

describe('projected-sources-valid', () => {
  const file = (path: string) => ({ name: 'a', items: [{ key: 'k', path }] });
  const of = (sources: any, minor = 28) =>
    afterChange(
      projectedSourcesValid,
      ({ pod }) => {
        pod.volumes = [{ name: 'all', projected: { sources } }];
      },
      minor,
    );

  test('reports a file path that is written twice, by two sources or by one', () => {
    expect(of([{ configMap: file('x') }, { secret: file('x') }])).toMatchObject([
      { path: 'spec.template.spec.volumes[0].projected.sources[1]', acknowledgeable: true },
    ]);
    expect(of([{ downwardAPI: { items: [{ path: 'x' }, { path: 'x' }] } }], 34)).toMatchObject([
      { acknowledgeable: false },
    ]);
  });

  test('reports one projected source that has both configMap and secret', () => {
    expect(of([{ configMap: file('x'), secret: file('y') }])).toMatchObject([
      { message: expect.stringContaining('has secret and configMap') },
    ]);
  });

  test('accepts sources with different paths, and sources without items', () => {
    expect(
      of([{ configMap: file('x') }, { secret: file('y') }, { secret: { name: 'a' } }, { configMap: { name: 'a' } }]),
    ).toEqual([]);
    expect(
      of([
        { configMap: file('x') },
        { serviceAccountToken: { path: 'token' } },
        { serviceAccountToken: { path: 'other' } },
      ]),
    ).toEqual([]);
  });

  test.each([
    [[{ configMap: file('token') }, { serviceAccountToken: { path: 'token' } }]],
    [[{ serviceAccountToken: { path: 'token' } }, { secret: file('token') }]],
    [[{ serviceAccountToken: { path: 'token' } }, { serviceAccountToken: { path: 'token', audience: 'x' } }]],
  ])('warns that the kubelet overwrites one file with another for the sources %j', (sources) => {
    for (const minor of [28, 36]) {
      expect(of(sources, minor)).toMatchObject([
        {
          severity: 'warning',
          acknowledgeable: true,
          path: 'spec.template.spec.volumes[0].projected.sources[1]',
          message: expect.stringContaining('overwrites the file "token" of source 0'),
        },
      ]);
    }
  });

  test('ignores a volume that a claim template replaces, and sources of the wrong type', () => {
    expect(
      afterChange(projectedSourcesValid, ({ pod }) => {
        pod.volumes = [{ name: 'data', projected: { sources: [{ configMap: {}, secret: {} }] } }];
      }),
    ).toEqual([]);
    expect([of('x'), of([null, 7, { configMap: 'x' }])]).toEqual([[], []]);
  });

  test('does not count clusterTrustBundle as a second source on Kubernetes 1.36, which drops it', () => {
    expect(of([{ serviceAccountToken: { path: 'token' }, clusterTrustBundle: {} }], 36)).toEqual([]);
  });

  test('reports a clusterTrustBundle or podCertificate that repeats a file path or shares an entry with another source, from Kubernetes 1.37 on', () => {
    const labels = { downwardAPI: { items: [{ path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } }] } };
    const count = (sources: any) => [36, 37].map((minor) => of(sources, minor).length);
    expect(count([labels, { clusterTrustBundle: { name: 'x', path: 'labels' } }])).toEqual([0, 1]);
    expect(
      count([labels, { podCertificate: { signerName: 'example.org/x', keyType: 'RSA3072', keyPath: 'labels' } }]),
    ).toEqual([0, 1]);
    expect(count([{ ...labels, clusterTrustBundle: { name: 'x', path: 'ca' } }])).toEqual([0, 1]);
    expect(count([labels, { clusterTrustBundle: { name: 'x', path: 'ca' } }])).toEqual([0, 0]);
  });
});

describe('volume-device-valid', () => {
  const devices = (list: any[], minor = 28) =>
    afterChange(
      volumeDeviceValid,
      ({ container }) => {
        container.volumeDevices = list;
      },
      minor,
    );
  const faults = (list: any[]) =>
    devices(list).map(({ path, message }) => [
      path.replace('spec.template.spec.containers[0].volumeDevices', ''),
      message.split('; ')[0],
    ]);

  test('accepts volumeDevices with distinct names and paths', () => {
    expect(findings(volumeDeviceValid, validSet().objects)).toEqual([]);
    expect(
      devices([
        { name: 'a', devicePath: '/dev/a' },
        { name: 'b', devicePath: '/dev/b..c' },
      ]),
    ).toEqual([]);
  });

  test.each([
    [
      [
        { name: 'a', devicePath: '/dev/a' },
        { name: 'b', devicePath: '/dev/a' },
      ],
      '[1].devicePath',
      'container "web": "/dev/a" is already the path of another device or of a mount',
    ],
    [
      [
        { name: 'a', devicePath: '/dev/a' },
        { name: 'a', devicePath: '/dev/b' },
      ],
      '[1].name',
      'container "web": the volume "a" is already used by another device or by a mount',
    ],
    [
      [{ name: 'a', devicePath: '/usr/share/nginx/html' }],
      '[0].devicePath',
      'container "web": "/usr/share/nginx/html" is already the path of another device or of a mount',
    ],
    [
      [{ name: 'data', devicePath: '/dev/a' }],
      '[0].name',
      'container "web": the volume "data" is already used by another device or by a mount',
    ],
    [
      [{ name: 'a', devicePath: '/dev/../a' }],
      '[0].devicePath',
      'container "web": devicePath "/dev/../a" contains ".."',
    ],
    [[{ name: 'a' }], '[0].devicePath', 'container "web": a device has no devicePath'],
  ])('reports the conflicting or invalid volumeDevices %j', (list, path, message) => {
    expect(faults(list)).toEqual([[path, message]]);
  });

  test('reports a relative devicePath, which the API server accepts but the kubelet does not', () => {
    const [finding, ...others] = devices([{ name: 'a', devicePath: 'dev/a' }], 34);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', acknowledgeable: true, fix: 'write the full path, /dev/a' });
    expect(finding.message).toBe(
      'container "web": devicePath "dev/a" is not absolute; the container cannot be started',
    );
  });

  test('cannot be acknowledged for a missing devicePath from Kubernetes 1.34 on, where the API server rejects it', () => {
    const rejected = (minor: number) => !devices([{ name: 'a' }], minor)[0].acknowledgeable;
    expect([28, 34].map(rejected)).toEqual([false, true]);
  });

  test.each(['containers', 'initContainers'])(
    'reports a device in %s whose volume is neither a PVC nor an ephemeral volume',
    (field) => {
      const device = (volumes: any[], minor = 28) =>
        afterChange(
          volumeDeviceValid,
          ({ pod }) => {
            pod[field] = [{ name: 'raw', volumeDevices: [{ name: 'raw', devicePath: '/dev/a' }] }];
            pod.volumes = volumes;
          },
          minor,
        );
      const block = {
        volumeMode: 'Block',
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Gi' } },
      };
      for (const source of [
        { persistentVolumeClaim: { claimName: 'raw' } },
        { ephemeral: { volumeClaimTemplate: { spec: block } } },
      ]) {
        expect(
          device([
            { name: 'raw', ...source },
            { name: 'other', emptyDir: {} },
          ]),
        ).toEqual([]);
      }
      for (const source of [{ hostPath: { path: '/dev/sdb', type: 'BlockDevice' } }, { emptyDir: {} }, {}]) {
        expect(device([{ name: 'raw', ...source }])).toMatchObject([
          {
            path: `spec.template.spec.${field}[0].volumeDevices[0].name`,
            severity: 'error',
            acknowledgeable: true,
            message:
              'container "raw": the volume "raw" is neither a PVC nor an ephemeral volume, so it cannot be used as a device; the pod cannot be created',
          },
        ]);
        expect(device([{ name: 'raw', ...source }], 34)).toMatchObject([{ acknowledgeable: false }]);
      }
    },
  );

  test('accepts a device whose emptyDir volume is replaced by a volume claim template of the same name', () => {
    expect(
      afterChange(volumeDeviceValid, ({ pod, container, claim }) => {
        claim.spec.volumeMode = 'Block';
        delete container.volumeMounts;
        container.volumeDevices = [{ name: 'data', devicePath: '/dev/a' }];
        pod.volumes = [{ name: 'data', emptyDir: {} }];
      }),
    ).toEqual([]);
  });
});

describe('volume-name-unique', () => {
  test('reports the second of two volumes with the same name', () => {
    const change = ({ pod }: ValidSet) => {
      pod.volumes = [
        { name: 'v', emptyDir: {} },
        { name: 'w', emptyDir: {} },
        { name: 'v', emptyDir: {} },
      ];
    };
    expect(afterChange(volumeNameUnique, change)).toMatchObject([
      { path: 'spec.template.spec.volumes[2].name', acknowledgeable: true },
    ]);
    expect(afterChange(volumeNameUnique, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('ignores duplicates that a volume claim template replaces, and volumes without a valid name', () => {
    expect(
      afterChange(volumeNameUnique, ({ pod }) => {
        pod.volumes = [{ name: 'data' }, { name: 'data' }, {}, null, { name: 1 }, { name: 1 }];
      }),
    ).toEqual([]);
  });
});
