import { blockModeDevice } from '../../../src/rules/storage/block-mode-device';
import { mountPathNested } from '../../../src/rules/storage/mount-path-nested';
import { mountPathUnique } from '../../../src/rules/storage/mount-path-unique';
import { mountPathUniqueNormalised } from '../../../src/rules/storage/mount-path-unique-normalised';
import { mountRootNotEmpty } from '../../../src/rules/storage/mount-root-not-empty';
import { mountVolumeExists } from '../../../src/rules/storage/mount-volume-exists';
import { projectedSourcesValid } from '../../../src/rules/storage/projected-sources-valid';
import { volumeDeviceValid } from '../../../src/rules/storage/volume-device-valid';
import { volumeNameUnique } from '../../../src/rules/storage/volume-name-unique';
import { afterChange, findings, validSet, ValidSet } from '../harness';

describe('block-mode-device', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(blockModeDevice, validSet().objects, minor))).toEqual([]);
  });

  test('fails a Block claim in volumeMounts', () => {
    expect(
      afterChange(blockModeDevice, ({ claim }) => {
        claim.spec.volumeMode = 'Block';
      }),
    ).toMatchObject([{ severity: 'error', path: 'spec.template.spec.containers[0].volumeMounts[0].name' }]);
  });

  test('fails a Filesystem claim in volumeDevices, also where the mode is not written', () => {
    expect(
      afterChange(blockModeDevice, ({ claim, container }) => {
        delete claim.spec.volumeMode;
        container.volumeDevices = [{ name: 'data', devicePath: '/dev/x' }];
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].volumeDevices[0].name' }]);
  });

  test('a Block claim in volumeDevices and a device that is no claim template are accepted', () => {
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

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(mountPathNested, validSet().objects, minor))).toEqual([]);
  });

  test('fails a claim mounted inside another, in whatever order', () => {
    expect(two('/d', '/d/x/wal')).toMatchObject([
      { severity: 'warning', path: 'spec.template.spec.containers[0].volumeMounts[1].mountPath' },
    ]);
    expect(two('/d/wal', '/d/')).toMatchObject([
      { path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath' },
    ]);
  });

  test('claims side by side, one claim twice and a volume inside a claim are accepted', () => {
    expect(two('/d', '/dd')).toEqual([]);
    expect(two('/d', '/d/x', ['data', 'data'])).toEqual([]);
    expect(two('/d', '/d/x', ['data', 'config'])).toEqual([]);
  });
});

describe('mount-path-unique-normalised', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(mountPathUniqueNormalised, validSet().objects, minor))).toEqual([]);
  });

  test('fails /d next to /d/, which every version accepts', () => {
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

  test.each(['//d', '/./d', '/x/../d'])('fails /d next to %s', (mountPath) => {
    expect(
      afterChange(mountPathUniqueNormalised, ({ container }) => {
        container.volumeMounts = [{ mountPath: '/d' }, { mountPath }];
      }),
    ).toHaveLength(1);
  });

  test('two equal texts are for the rule about those, and /d next to /dd or /d/e is accepted', () => {
    expect(
      afterChange(mountPathUniqueNormalised, ({ container }) => {
        container.volumeMounts = ['/d', '/d', '/dd', '/d/e'].map((mountPath) => ({ name: 'data', mountPath }));
      }),
    ).toEqual([]);
  });
});

describe('mount-path-unique', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(mountPathUnique, validSet().objects, minor))).toEqual([]);
  });

  test('fails the second mount at a path', () => {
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

  test('one path in two containers is accepted, and mounts without paths are no pair', () => {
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

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(mountRootNotEmpty, validSet().objects, minor))).toEqual([]);
  });

  test.each([
    'postgres',
    'postgres:16',
    'docker.io/library/postgres:17-alpine',
    'registry.example.com:5000/postgis/postgis:16-3.4',
  ])('fails a claim mounted at PGDATA of %s', (image) => {
    expect(postgres(image)).toMatchObject([
      { severity: 'warning', path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath' },
    ]);
  });

  test('fails a claim mounted at the PGDATA that a variable gives', () => {
    expect(postgres('postgres:18', { mountPath: '/pg/' }, [{ name: 'PGDATA', value: '/pg' }])).toHaveLength(1);
  });

  test('a directory below the mount, a subPath, another server and a variable from elsewhere are accepted', () => {
    expect(postgres('postgres:16', {}, [{ name: 'PGDATA', value: '/var/lib/postgresql/data/pgdata' }])).toEqual([]);
    expect(postgres('postgres:16', { subPath: 'pg' })).toEqual([]);
    expect(postgres('postgres:18')).toEqual([]);
    expect(postgres('example.com/postgres-exporter:1')).toEqual([]);
    expect(postgres('postgres:16', {}, [{ name: 'PGDATA', valueFrom: {} }, null])).toEqual([]);
  });

  test.each([
    [
      'confluentinc/cp-kafka:7.6.1',
      '/var/lib/kafka/data',
      'set the environment variable KAFKA_LOG_DIRS to /var/lib/kafka/data/logs, or mount with subPath: logs; do this only while the volume has no data, because the server would no longer find existing data',
    ],
    [
      'mysql:8.0.15',
      '/var/lib/mysql',
      'mount with subPath: mysql; do this only while the volume has no data, because the server would no longer find existing data',
    ],
  ])('other servers refuse lost+found as well: %s', (image, mountPath, fix) => {
    expect(postgres(image, { mountPath })).toMatchObject([{ fix }]);
  });

  test('a server that starts beside lost+found passes', () => {
    expect(postgres('mysql:8.4', { mountPath: '/var/lib/mysql' })).toEqual([]);
  });
});

describe('mount-volume-exists', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(mountVolumeExists, validSet().objects, minor))).toEqual([]);
  });

  test('a mount of a claim template, a volume or a device of either is accepted, in init containers and sidecars too', () => {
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

  test('fails a mount of a volume that does not exist, which servers before 1.34 accept', () => {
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

  test('fails a mount in an init container that names nothing', () => {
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

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(projectedSourcesValid, validSet().objects, minor))).toEqual([]);
  });

  test('fails two sources that write one file, and one that writes it twice', () => {
    expect(of([{ configMap: file('x') }, { secret: file('x') }])).toMatchObject([
      { path: 'spec.template.spec.volumes[0].projected.sources[1]', acknowledgeable: true },
    ]);
    expect(of([{ downwardAPI: { items: [{ path: 'x' }, { path: 'x' }] } }], 34)).toMatchObject([
      { acknowledgeable: false },
    ]);
  });

  test('fails an entry with two kinds of source', () => {
    expect(of([{ configMap: file('x'), secret: file('y') }])).toMatchObject([
      { message: expect.stringContaining('has secret and configMap') },
    ]);
  });

  test('other paths and whole objects are accepted', () => {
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
  ])('fails %j with a warning: the kubelet writes the second over the first', (sources) => {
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

  test('a volume that a claim takes the place of, and junk, are accepted', () => {
    expect(
      afterChange(projectedSourcesValid, ({ pod }) => {
        pod.volumes = [{ name: 'data', projected: { sources: [{ configMap: {}, secret: {} }] } }];
      }),
    ).toEqual([]);
    expect([of('x'), of([null, 7, { configMap: 'x' }])]).toEqual([[], []]);
  });

  test('a kind of source that the server drops is none', () => {
    expect(of([{ serviceAccountToken: { path: 'token' }, clusterTrustBundle: {} }], 36)).toEqual([]);
  });

  test('from 1.37 on bundles and certificates are sources like others', () => {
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

  test('the valid set passes, and so do devices with names and paths of their own', () => {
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
  ])('fails %j', (list, path, message) => {
    expect(faults(list)).toEqual([[path, message]]);
  });

  test('fails a relative path, which the API server takes and the kubelet does not', () => {
    const [finding, ...others] = devices([{ name: 'a', devicePath: 'dev/a' }], 34);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity: 'error', acknowledgeable: true, fix: 'write the full path, /dev/a' });
    expect(finding.message).toBe(
      'container "web": devicePath "dev/a" is not absolute; the container cannot be started',
    );
  });

  test('the API server rejects the others from 1.34 on', () => {
    const rejected = (minor: number) => !devices([{ name: 'a' }], minor)[0].acknowledgeable;
    expect([28, 34].map(rejected)).toEqual([false, true]);
  });

  test.each(['containers', 'initContainers'])('fails a device of a volume that is no claim in %s', (field) => {
    const device = (volumes: any[], minor = 28) =>
      afterChange(
        volumeDeviceValid,
        ({ pod }) => {
          pod[field] = [{ name: 'raw', volumeDevices: [{ name: 'raw', devicePath: '/dev/a' }] }];
          pod.volumes = volumes;
        },
        minor,
      );
    const block = { volumeMode: 'Block', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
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
  });

  test('a claim template takes the place of the volume that has its name', () => {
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
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(volumeNameUnique, validSet().objects, minor))).toEqual([]);
  });

  test('fails the second volume of a name', () => {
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

  test('volumes that a claim template replaces, and volumes without names, are no pair', () => {
    expect(
      afterChange(volumeNameUnique, ({ pod }) => {
        pod.volumes = [{ name: 'data' }, { name: 'data' }, {}, null, { name: 1 }, { name: 1 }];
      }),
    ).toEqual([]);
  });
});
