import {
  vctAccessModes,
  vctAccessModeValue,
  vctDataSource,
  vctNameLabel,
  vctRwopExclusive,
  vctStorageClassName,
  vctStorageRequest,
  vctVolumeMode,
} from '../../../src/rules/constraints/claim-template';
import { vctMetadataLabelsValid } from '../../../src/rules/constraints/labels';
import { pvcRetentionValues } from '../../../src/rules/constraints/stateful-set';
import {
  mountOptionsValid,
  mountPathAbsolute,
  mountSubpathRelative,
  volumeValid,
} from '../../../src/rules/constraints/volumes';
import { afterChange, findings, validSet, ValidSet } from '../harness';

describe('mount-options-valid', () => {
  const AT = 'spec.template.spec.containers[0].volumeMounts[0]';
  const of = (mount: any, minor = 28, securityContext: any = {}) =>
    afterChange(
      mountOptionsValid,
      ({ container }) => {
        Object.assign(container.volumeMounts[0], mount);
        container.securityContext = securityContext;
      },
      minor,
    );

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(mountOptionsValid, validSet().objects, minor))).toEqual([]);
  });

  test('fails Bidirectional of a container that is not privileged', () => {
    expect(of({ mountPropagation: 'Bidirectional' })).toMatchObject([
      { path: `${AT}.mountPropagation`, acknowledgeable: true },
    ]);
    expect(of({ mountPropagation: 'Bidirectional' }, 34)).toMatchObject([{ acknowledgeable: false }]);
    expect(of({ mountPropagation: 'Bidirectional' }, 28, { privileged: true })).toEqual([]);
    expect(of({ mountPropagation: 'HostToContainer' })).toEqual([]);
  });

  test('fails recursiveReadOnly of a mount that is not read-only, or propagates, from 1.31 on', () => {
    expect(of({ recursiveReadOnly: 'Enabled' }, 31)).toMatchObject([{ path: `${AT}.recursiveReadOnly` }]);
    expect(
      of({ recursiveReadOnly: 'IfPossible', readOnly: true, mountPropagation: 'HostToContainer' }, 36),
    ).toMatchObject([{ path: `${AT}.recursiveReadOnly` }]);
    expect(of({ recursiveReadOnly: 'Enabled' }, 30)).toEqual([]);
    expect([
      of({ recursiveReadOnly: 'Enabled', readOnly: true, mountPropagation: 'None' }, 36),
      of({ recursiveReadOnly: 'Disabled' }, 36),
    ]).toEqual([[], []]);
  });
});

describe('mount-path-absolute', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(mountPathAbsolute, validSet().objects, minor))).toEqual([]);
  });

  test.each(['data', './d', 'C:\\data'])('fails the path %s, which every version accepts', (mountPath) => {
    expect(
      afterChange(
        mountPathAbsolute,
        ({ container }) => {
          container.volumeMounts[0].mountPath = mountPath;
        },
        36,
      ),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath', acknowledgeable: true }]);
  });

  test('fails a mount without a path, which 1.34 and later reject', () => {
    const change = ({ container }: ValidSet) => {
      delete container.volumeMounts[0].mountPath;
    };
    expect(afterChange(mountPathAbsolute, change)).toMatchObject([
      { message: 'a mount of container "web" has no mountPath; the pod cannot be created', acknowledgeable: true },
    ]);
    expect(afterChange(mountPathAbsolute, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test.each([
    [
      'data',
      'the kubelet adds a leading "/" and ignores the working directory of the server, so the data may not end up on the volume',
    ],
    [undefined, 'the pod cannot be created'],
  ])('of the path %s it says what becomes of it', (mountPath, outcome) => {
    const [{ message }] = afterChange(mountPathAbsolute, ({ container }) => {
      container.volumeMounts[0].mountPath = mountPath;
    });
    expect(message.split('; ')[1]).toBe(outcome);
  });

  test('a colon is a letter like others', () => {
    expect(
      afterChange(mountPathAbsolute, ({ container }) => {
        container.volumeMounts[0].mountPath = '/a:b';
      }),
    ).toEqual([]);
  });

  test('a drive letter is accepted on Windows nodes', () => {
    expect(
      afterChange(mountPathAbsolute, ({ pod, container }) => {
        pod.os = { name: 'windows' };
        container.volumeMounts[0].mountPath = 'C:\\data';
      }),
    ).toEqual([]);
  });
});

describe('mount-subpath-relative', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(mountSubpathRelative, validSet().objects, minor))).toEqual([]);
  });

  test.each(['/x', '../x', 'a/../b', '..'])('fails the subPath %s', (subPath) => {
    const change = ({ container }: ValidSet) => {
      container.volumeMounts[0].subPath = subPath;
    };
    expect(afterChange(mountSubpathRelative, change)).toMatchObject([
      { path: 'spec.template.spec.containers[0].volumeMounts[0].subPath', acknowledgeable: true },
    ]);
    expect(afterChange(mountSubpathRelative, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('fails a variable in subPath, which every version takes literally', () => {
    expect(
      afterChange(
        mountSubpathRelative,
        ({ container }) => {
          container.volumeMounts[0].subPath = 'd/$(POD_NAME)';
        },
        36,
      ),
    ).toMatchObject([{ fix: 'write subPathExpr: d/$(POD_NAME)', acknowledgeable: true }]);
  });

  test('a variable in subPathExpr and names that contain dots are accepted', () => {
    expect(
      afterChange(mountSubpathRelative, ({ container }) => {
        container.volumeMounts = [{ subPathExpr: '$(POD_NAME)' }, { subPath: 'a..b/...' }, { subPath: 5 }];
      }),
    ).toEqual([]);
  });

  test('fails a subPath beside a subPathExpr', () => {
    expect(
      afterChange(mountSubpathRelative, ({ container }) => {
        Object.assign(container.volumeMounts[0], { subPath: 'a', subPathExpr: '$(POD_NAME)' });
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].volumeMounts[0].subPathExpr', severity: 'error' }]);
  });
});

describe('pvc-retention-values', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(pvcRetentionValues, validSet().objects, minor))).toEqual([]);
  });

  test('fails delete in lower case, which every version rejects', () => {
    expect(
      afterChange(pvcRetentionValues, ({ set }) => {
        set.spec.persistentVolumeClaimRetentionPolicy = { whenDeleted: 'delete', whenScaled: 'Keep' };
      }),
    ).toMatchObject([
      {
        path: 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted',
        fix: 'write whenDeleted: Delete',
        acknowledgeable: false,
      },
      {
        path: 'spec.persistentVolumeClaimRetentionPolicy.whenScaled',
        fix: 'write whenScaled: Retain',
        acknowledgeable: false,
      },
    ]);
  });

  test('both values, an empty one and a policy that is no object are accepted', () => {
    for (const policy of [
      { whenDeleted: 'Delete', whenScaled: 'Retain' },
      { whenDeleted: '', whenScaled: null },
      'Retain',
      null,
    ]) {
      expect(
        afterChange(pvcRetentionValues, ({ set }) => {
          set.spec.persistentVolumeClaimRetentionPolicy = policy;
        }),
      ).toEqual([]);
    }
  });
});

describe('vct-access-mode-value', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctAccessModeValue, validSet().objects, minor))).toEqual([]);
  });

  test('fails RWO and says what it stands for', () => {
    expect(
      afterChange(vctAccessModeValue, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteOnce', 'RWO'];
      }),
    ).toMatchObject([{ path: 'spec.volumeClaimTemplates[0].spec.accessModes[1]', fix: 'write ReadWriteOnce' }]);
  });

  test('fails a mode that exists nowhere and the name of an object method', () => {
    expect(
      afterChange(vctAccessModeValue, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteTwice', 'toString'];
      }).map(({ fix }) => fix),
    ).toEqual(Array(2).fill('write one of ReadWriteOnce, ReadOnlyMany, ReadWriteMany, ReadWriteOncePod'));
  });

  test('each of the four modes is accepted', () => {
    expect(
      afterChange(vctAccessModeValue, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteOnce', 'ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOncePod'];
      }),
    ).toEqual([]);
  });
});

describe('vct-access-modes', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctAccessModes, validSet().objects, minor))).toEqual([]);
  });

  test.each([undefined, null, []])('fails %p for access modes', (modes) => {
    const change = ({ claim }: ValidSet) => {
      claim.spec.accessModes = modes;
    };
    expect(afterChange(vctAccessModes, change)).toMatchObject([
      {
        path: 'spec.volumeClaimTemplates[0].spec.accessModes',
        fix: 'write accessModes: [ReadWriteOnce]',
        acknowledgeable: true,
      },
    ]);
    expect(afterChange(vctAccessModes, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('a set without claim templates is accepted', () => {
    expect(
      afterChange(vctAccessModes, ({ set }) => {
        set.spec.volumeClaimTemplates = null;
      }),
    ).toEqual([]);
  });
});

describe('vct-data-source', () => {
  const from = (dataSource: any, minor = 28, more: any = {}) =>
    afterChange(
      vctDataSource,
      ({ claim }) => {
        Object.assign(claim.spec, { dataSource, ...more });
      },
      minor,
    );

  test('the valid set passes, and so do a claim, a VolumeSnapshot and what dataSourceRef says', () => {
    expect(findings(vctDataSource, validSet().objects)).toEqual([]);
    expect(from({ kind: 'PersistentVolumeClaim', name: 'old' })).toEqual([]);
    expect(from({ kind: 'VolumeSnapshot', name: 'monday', apiGroup: 'snapshot.storage.k8s.io' })).toEqual([]);
    expect(
      from({ kind: 'Populator', name: 'x', apiGroup: 'example.com' }, 28, {
        dataSourceRef: { kind: 'Populator', name: 'x', apiGroup: 'example.com' },
      }),
    ).toEqual([]);
  });

  test('fails a kind that is dropped without warning', () => {
    const [finding, ...others] = from({ kind: 'Bad', name: '' });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'vct-data-source',
      severity: 'error',
      path: 'spec.volumeClaimTemplates[0].spec.dataSource',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'volume claim template "data" has the dataSource {"kind":"Bad","name":""}, which is neither a PersistentVolumeClaim nor a VolumeSnapshot; ' +
        'it is silently dropped, and the pod starts with an empty volume',
    );
  });

  test('fails a VolumeSnapshot without its group, and says which', () => {
    expect(from({ kind: 'VolumeSnapshot', name: 'x' })).toMatchObject([
      { fix: 'write apiGroup: snapshot.storage.k8s.io' },
    ]);
  });

  test('fails a claim without a name', () => {
    expect(from({ kind: 'PersistentVolumeClaim', name: '' })).toMatchObject([
      { path: 'spec.volumeClaimTemplates[0].spec.dataSource.name', fix: 'name the object to copy' },
    ]);
  });

  test('the API server rejects the set itself from 1.34 on, but not what it merely drops', () => {
    const rejected = (dataSource: any, minor: number) => !from(dataSource, minor)[0].acknowledgeable;
    expect([28, 34].map((minor) => rejected({ kind: 'Bad', name: 'x' }, minor))).toEqual([false, true]);
    expect([28, 34].map((minor) => rejected({ kind: 'Bad', name: 'x', apiGroup: 'example.com' }, minor))).toEqual([
      false,
      false,
    ]);
    expect([28, 34].map((minor) => rejected({ kind: 'Bad', name: 'x', apiGroup: 'a/b' }, minor))).toEqual([
      false,
      true,
    ]);
  });
});

describe('vct-metadata-labels-valid', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctMetadataLabelsValid, validSet().objects, minor))).toEqual([]);
  });

  test('fails a label value with a blank, which even 1.36 accepts', () => {
    expect(
      afterChange(
        vctMetadataLabelsValid,
        ({ claim }) => {
          claim.metadata.labels = { a: 'b c', b: 'fine' };
        },
        36,
      ),
    ).toMatchObject([
      { severity: 'error', path: 'spec.volumeClaimTemplates[0].metadata.labels.a', acknowledgeable: true },
    ]);
  });

  test('fails an annotation key with two slashes and a value that is a number', () => {
    expect(
      afterChange(vctMetadataLabelsValid, ({ claim }) => {
        claim.metadata.annotations = { 'a/b/c': 'x', 'size': 5 };
      }).map(({ path }) => path),
    ).toEqual([
      'spec.volumeClaimTemplates[0].metadata.annotations["a/b/c"]',
      'spec.volumeClaimTemplates[0].metadata.annotations.size',
    ]);
  });

  test('an annotation may hold any text and a label none', () => {
    expect(
      afterChange(vctMetadataLabelsValid, ({ claim }) => {
        Object.assign(claim.metadata, { labels: { a: '' }, annotations: { 'Example.com/Note': 'b c, d!' } });
      }),
    ).toEqual([]);
  });

  test('fails annotations that no claim can have, since they are too long together', () => {
    const of = (length: number) =>
      afterChange(
        vctMetadataLabelsValid,
        ({ claim }) => {
          claim.metadata.annotations = { a: 'x'.repeat(length) };
        },
        36,
      );
    expect(of(262143)).toEqual([]);
    expect(of(262144)).toMatchObject([
      {
        path: 'spec.volumeClaimTemplates[0].metadata.annotations',
        acknowledgeable: true,
        fix: expect.stringContaining('within 262144 bytes'),
      },
    ]);
  });
});

describe('vct-name-label', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctNameLabel, validSet().objects, minor))).toEqual([]);
  });

  test('a name of 63 characters is accepted', () => {
    expect(
      afterChange(vctNameLabel, ({ claim }) => {
        claim.metadata.name = 'd'.repeat(63);
      }),
    ).toEqual([]);
  });

  test.each(['Data', 'da.ta', 'd'.repeat(64), 'data-', '', undefined])('fails the name %p', (name) => {
    const change = ({ claim }: ValidSet) => {
      claim.metadata.name = name;
    };
    expect(afterChange(vctNameLabel, change)).toMatchObject([
      { path: 'spec.volumeClaimTemplates[0].metadata.name', acknowledgeable: true },
    ]);
    expect(afterChange(vctNameLabel, change, 36)).toMatchObject([{ acknowledgeable: false }]);
  });
});

describe('vct-rwop-exclusive', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctRwopExclusive, validSet().objects, minor))).toEqual([]);
  });

  test('fails ReadWriteOncePod beside another mode', () => {
    expect(
      afterChange(vctRwopExclusive, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteOnce', 'ReadWriteOncePod'];
      }),
    ).toMatchObject([{ path: 'spec.volumeClaimTemplates[0].spec.accessModes', acknowledgeable: true }]);
  });

  test('ReadWriteOncePod alone is accepted, and beside no real mode it leaves the word to the rule about values', () => {
    expect(
      afterChange(vctRwopExclusive, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteOncePod'];
      }),
    ).toEqual([]);
    expect(
      afterChange(vctRwopExclusive, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteOncePod', 'RWO', null];
      }),
    ).toEqual([]);
  });
});

describe('vct-storage-class-name', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctStorageClassName, validSet().objects, minor))).toEqual([]);
  });

  test('a class that is named right, and none at all, are accepted', () => {
    expect(
      afterChange(vctStorageClassName, ({ claim }) => {
        claim.spec.storageClassName = 'fast.ssd-2';
      }),
    ).toEqual([]);
    expect(
      afterChange(vctStorageClassName, ({ claim }) => {
        claim.spec.storageClassName = null;
      }),
    ).toEqual([]);
  });

  test('fails a class that no class can be named', () => {
    const change = ({ claim }: ValidSet) => {
      claim.spec.storageClassName = 'Fast_SSD';
    };
    expect(afterChange(vctStorageClassName, change)).toMatchObject([
      { severity: 'error', acknowledgeable: true, path: 'spec.volumeClaimTemplates[0].spec.storageClassName' },
    ]);
    expect(afterChange(vctStorageClassName, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('fails "" with a warning, which every version accepts', () => {
    expect(
      afterChange(
        vctStorageClassName,
        ({ claim }) => {
          claim.spec.storageClassName = '';
        },
        36,
      ),
    ).toMatchObject([{ severity: 'warning', acknowledgeable: true }]);
  });

  test('"" beside volumes made by hand, or with a selector for them, is accepted', () => {
    expect(
      afterChange(vctStorageClassName, ({ claim, objects }) => {
        claim.spec.storageClassName = '';
        objects.push({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'disk' }, spec: {} });
      }),
    ).toEqual([]);
    expect(
      afterChange(vctStorageClassName, ({ claim }) => {
        claim.spec.storageClassName = '';
        claim.spec.selector = { matchLabels: { disk: 'fast' } };
      }),
    ).toEqual([]);
  });
});

describe('vct-storage-request', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctStorageRequest, validSet().objects, minor))).toEqual([]);
  });

  test.each(['1Gi', '0.5Ti', '1e9', 1073741824, ' 5G '])('a request of %p is accepted', (storage) => {
    expect(
      afterChange(vctStorageRequest, ({ claim }) => {
        claim.spec.resources.requests.storage = storage;
      }),
    ).toEqual([]);
  });

  test.each(['0', '-1Gi', 0, null])('fails a request of %p, from 1.34 on at the apply', (storage) => {
    const change = ({ claim }: ValidSet) => {
      claim.spec.resources.requests.storage = storage;
    };
    expect(afterChange(vctStorageRequest, change)).toMatchObject([
      { path: 'spec.volumeClaimTemplates[0].spec.resources.requests.storage', acknowledgeable: true },
    ]);
    expect(afterChange(vctStorageRequest, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test.each(['10GB', '10gi', 'ten', '', true])('fails a request of %p, which no version can read', (storage) => {
    const change = ({ claim }: ValidSet) => {
      claim.spec.resources.requests.storage = storage;
    };
    expect(afterChange(vctStorageRequest, change)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('fails a claim template without resources', () => {
    const [finding] = afterChange(vctStorageRequest, ({ claim }) => {
      delete claim.spec.resources;
    });
    expect(finding.message).toContain('requests no storage');
  });

  test.each([
    ['10Ki', 'error', 'which is 10 KiB: that is too small for a file system'],
    ['1000m', 'error', 'which is 1 byte: that is too small for a file system'],
    [10, 'error', 'which is 10 bytes: that is too small for a file system'],
    ['500Ki', 'warning', 'which is 500 KiB: that leaves almost no room for data'],
  ])('fails a request of %p, whose unit slipped, and which every server takes', (storage, severity, message) => {
    const [finding, ...others] = afterChange(
      vctStorageRequest,
      ({ claim }) => {
        claim.spec.resources.requests.storage = storage;
      },
      36,
    );
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ severity, acknowledgeable: true });
    expect(finding.message).toContain(message);
  });

  test.each(['1Mi', '10M', '10Mi'])('a small volume of %p is accepted', (storage) => {
    expect(
      afterChange(vctStorageRequest, ({ claim }) => {
        claim.spec.resources.requests.storage = storage;
      }),
    ).toEqual([]);
  });
});

describe('vct-volume-mode', () => {
  const mode = (volumeMode: unknown, minor = 28) =>
    afterChange(
      vctVolumeMode,
      ({ claim }) => {
        claim.spec.volumeMode = volumeMode;
      },
      minor,
    );

  test('Filesystem, Block and nothing pass', () => {
    expect(findings(vctVolumeMode, validSet().objects)).toEqual([]);
    expect([mode('Block'), mode(undefined), mode(null)]).toEqual([[], [], []]);
  });

  test('fails any other mode', () => {
    const [finding, ...others] = mode('FileSystem');
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'vct-volume-mode',
      severity: 'error',
      path: 'spec.volumeClaimTemplates[0].spec.volumeMode',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'volumeMode of volume claim template "data" is "FileSystem"; its PVCs are rejected and no pod starts',
    );
    expect(mode('block', 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('a claim template without a spec does not throw', () => {
    expect(
      afterChange(vctVolumeMode, ({ claim }) => {
        delete claim.spec;
      }),
    ).toEqual([]);
  });
});

describe('volume-valid', () => {
  const volume = (given: any, minor = 28) =>
    afterChange(
      volumeValid,
      ({ pod }) => {
        pod.volumes = [given];
      },
      minor,
    );

  test('a pod without volumes passes, and so do volumes with one source each', () => {
    expect(findings(volumeValid, validSet().objects)).toEqual([]);
    for (const source of [
      { emptyDir: {} },
      { configMap: { name: 'x' } },
      { secret: { secretName: 'x' } },
      { hostPath: { path: '/x' } },
      { persistentVolumeClaim: { claimName: 'x' }, emptyDir: null },
      { projected: { sources: [{ secret: { name: 'x' } }, { downwardAPI: {} }] } },
    ]) {
      expect(volume({ name: 'v', ...source })).toEqual([]);
    }
  });

  test('fails a volume with two sources', () => {
    const [finding, ...others] = volume({ name: 'v', emptyDir: {}, configMap: { name: 'x' } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ruleId: 'volume-valid',
      severity: 'error',
      path: 'spec.template.spec.volumes[0].configMap',
      acknowledgeable: true,
    });
    expect(finding.message).toBe('volume "v" has the sources emptyDir and configMap; the pod cannot be created');
    expect(volume({ name: 'v', emptyDir: {}, configMap: { name: 'x' } }, 34)).toMatchObject([
      { acknowledgeable: false },
    ]);
  });

  test.each([
    [{ name: 'V_1', emptyDir: {} }, 'name'],
    [{ emptyDir: {} }, 'name'],
    [{ name: 'v', secret: { name: 'x' } }, 'secret.secretName'],
    [{ name: 'v', configMap: {} }, 'configMap.name'],
    [{ name: 'v', persistentVolumeClaim: {} }, 'persistentVolumeClaim.claimName'],
    [{ name: 'v', nfs: { server: 'x' } }, 'nfs.path'],
    [{ name: 'v', projected: { sources: [{ configMap: {} }] } }, 'projected.sources[0].configMap.name'],
  ])('fails %j', (given, field) => {
    expect(volume(given)).toMatchObject([{ severity: 'error', path: `spec.template.spec.volumes[0].${field}` }]);
  });

  test('fails with a warning a volume without a source, which is an emptyDir', () => {
    expect(volume({ name: 'v' })).toMatchObject([
      { severity: 'warning', path: 'spec.template.spec.volumes[0]', acknowledgeable: true },
    ]);
    expect(volume({ name: 'v', emptyDir: null }, 34)).toMatchObject([{ severity: 'warning', acknowledgeable: true }]);
  });

  test('a volume that a claim template replaces is none', () => {
    expect(volume({ name: 'data' })).toEqual([]);
  });

  test('junk in the place of a source does not throw', () => {
    for (const given of [
      5,
      null,
      'x',
      [],
      { name: 5 },
      { name: 'v', projected: 5 },
      { name: 'v', projected: { sources: [null, { secret: 5 }] } },
    ]) {
      expect(() => volume(given)).not.toThrow();
    }
  });

  test('fails an image without a reference where images are volumes, of which only pods are refused', () => {
    expect(volume({ name: 'v', image: {} }, 36)).toMatchObject([
      { severity: 'error', path: 'spec.template.spec.volumes[0].image.reference', acknowledgeable: true },
    ]);
    expect(volume({ name: 'v', image: { reference: 'a:1' } }, 36)).toEqual([]);
    expect(volume({ name: 'v', image: { reference: 'a:1' } }, 34)).toMatchObject([{ severity: 'warning' }]);
  });

  test('fails a claim that is made for an ephemeral volume of a pod of the set', () => {
    const claim = (claimName: string) =>
      afterChange(volumeValid, ({ pod }) => {
        pod.volumes = [
          { name: 'scratch', ephemeral: { volumeClaimTemplate: { spec: {} } } },
          { name: 'v', persistentVolumeClaim: { claimName } },
        ];
      });
    expect(claim('web-2-scratch')).toMatchObject([
      { path: 'spec.template.spec.volumes[1].persistentVolumeClaim.claimName', acknowledgeable: true },
    ]);
    expect(['web-3-scratch', 'web-02-scratch', 'web-scratch', 'db-0-scratch'].flatMap(claim)).toEqual([]);
  });

  test('an image without a reference is refused with the whole set from 1.37 on', () => {
    expect([36, 37].map((minor) => volume({ name: 'v', image: {} }, minor)[0].acknowledgeable)).toEqual([true, false]);
  });
});
