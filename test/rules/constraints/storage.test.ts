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

const IF_IT_EXISTS =
  'if the StatefulSet already exists, the API server rejects this change, so delete it and create it again';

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

  test('reports mountPropagation: Bidirectional in a container that is not privileged', () => {
    expect(of({ mountPropagation: 'Bidirectional' })).toMatchObject([
      { path: `${AT}.mountPropagation`, acknowledgeable: true },
    ]);
    expect(of({ mountPropagation: 'Bidirectional' }, 34)).toMatchObject([{ acknowledgeable: false }]);
    expect(of({ mountPropagation: 'Bidirectional' }, 28, { privileged: true })).toEqual([]);
    expect(of({ mountPropagation: 'HostToContainer' })).toEqual([]);
  });

  test('reports recursiveReadOnly on a mount that is writable or has mount propagation, from Kubernetes 1.31 on', () => {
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
  test.each(['data', './d', 'C:\\data'])(
    'reports the mountPath %s, which is not absolute although the API server accepts it',
    (mountPath) => {
      expect(
        afterChange(
          mountPathAbsolute,
          ({ container }) => {
            container.volumeMounts[0].mountPath = mountPath;
          },
          36,
        ),
      ).toMatchObject([{ path: 'spec.template.spec.containers[0].volumeMounts[0].mountPath', acknowledgeable: true }]);
    },
  );

  test('reports a volume mount without mountPath, which the API server rejects from Kubernetes 1.34 on', () => {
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
  ])(
    'says in its message what goes wrong for the pod when mountPath has the invalid value %s',
    (mountPath, outcome) => {
      const [{ message }] = afterChange(mountPathAbsolute, ({ container }) => {
        container.volumeMounts[0].mountPath = mountPath;
      });
      expect(message.split('; ')[1]).toBe(outcome);
    },
  );

  test('accepts a colon in a mountPath', () => {
    expect(
      afterChange(mountPathAbsolute, ({ container }) => {
        container.volumeMounts[0].mountPath = '/a:b';
      }),
    ).toEqual([]);
  });

  test('accepts a mountPath with a drive letter in a Windows pod', () => {
    expect(
      afterChange(mountPathAbsolute, ({ pod, container }) => {
        pod.os = { name: 'windows' };
        container.volumeMounts[0].mountPath = 'C:\\data';
      }),
    ).toEqual([]);
  });
});

describe('mount-subpath-relative', () => {
  test.each(['/x', '../x', 'a/../b', '..'])('reports the subPath %s, which is absolute or contains ".."', (subPath) => {
    const change = ({ container }: ValidSet) => {
      container.volumeMounts[0].subPath = subPath;
    };
    expect(afterChange(mountSubpathRelative, change)).toMatchObject([
      { path: 'spec.template.spec.containers[0].volumeMounts[0].subPath', acknowledgeable: true },
    ]);
    expect(afterChange(mountSubpathRelative, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('reports a $(VARIABLE) in subPath, which is not expanded, and suggests subPathExpr', () => {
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

  test('accepts a variable in subPathExpr, and file names that contain dots', () => {
    expect(
      afterChange(mountSubpathRelative, ({ container }) => {
        container.volumeMounts = [{ subPathExpr: '$(POD_NAME)' }, { subPath: 'a..b/...' }, { subPath: 5 }];
      }),
    ).toEqual([]);
  });

  test('reports a volume mount with both subPath and subPathExpr', () => {
    expect(
      afterChange(mountSubpathRelative, ({ container }) => {
        Object.assign(container.volumeMounts[0], { subPath: 'a', subPathExpr: '$(POD_NAME)' });
      }),
    ).toMatchObject([{ path: 'spec.template.spec.containers[0].volumeMounts[0].subPathExpr', severity: 'error' }]);
  });
});

describe('pvc-retention-values', () => {
  test('reports retention policy values other than Retain and Delete, such as "delete" in lower case', () => {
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

  test('accepts Retain, Delete and empty values, and ignores a retention policy that is not an object', () => {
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
  test('reports the abbreviation RWO and suggests ReadWriteOnce', () => {
    expect(
      afterChange(vctAccessModeValue, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteOnce', 'RWO'];
      }),
    ).toMatchObject([
      { path: 'spec.volumeClaimTemplates[0].spec.accessModes[1]', fix: `write ReadWriteOnce; ${IF_IT_EXISTS}` },
    ]);
  });

  test('reports an unknown access mode, even one named like the JavaScript method toString, and lists the valid modes', () => {
    expect(
      afterChange(vctAccessModeValue, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteTwice', 'toString'];
      }).map(({ fix }) => fix),
    ).toEqual(
      Array(2).fill(`write one of ReadWriteOnce, ReadOnlyMany, ReadWriteMany, ReadWriteOncePod; ${IF_IT_EXISTS}`),
    );
  });

  test('accepts each of the four access modes', () => {
    expect(
      afterChange(vctAccessModeValue, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteOnce', 'ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOncePod'];
      }),
    ).toEqual([]);
  });
});

describe('vct-access-modes', () => {
  test.each([undefined, null, []])('reports a volume claim template whose accessModes is %p', (modes) => {
    const change = ({ claim }: ValidSet) => {
      claim.spec.accessModes = modes;
    };
    expect(afterChange(vctAccessModes, change)).toMatchObject([
      {
        path: 'spec.volumeClaimTemplates[0].spec.accessModes',
        fix: `write accessModes: [ReadWriteOnce]; ${IF_IT_EXISTS}`,
        acknowledgeable: true,
      },
    ]);
    expect(afterChange(vctAccessModes, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('accepts a StatefulSet without volume claim templates', () => {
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

  test('accepts a dataSource that is a PVC or a VolumeSnapshot, or that matches dataSourceRef', () => {
    expect(findings(vctDataSource, validSet().objects)).toEqual([]);
    expect(from({ kind: 'PersistentVolumeClaim', name: 'old' })).toEqual([]);
    expect(from({ kind: 'VolumeSnapshot', name: 'monday', apiGroup: 'snapshot.storage.k8s.io' })).toEqual([]);
    expect(
      from({ kind: 'Populator', name: 'x', apiGroup: 'example.com' }, 28, {
        dataSourceRef: { kind: 'Populator', name: 'x', apiGroup: 'example.com' },
      }),
    ).toEqual([]);
  });

  test('reports a dataSource of an unknown kind, which Kubernetes silently drops', () => {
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

  test('reports a VolumeSnapshot dataSource without apiGroup, and suggests the group', () => {
    expect(from({ kind: 'VolumeSnapshot', name: 'x' })).toMatchObject([
      { fix: `write apiGroup: snapshot.storage.k8s.io; ${IF_IT_EXISTS}` },
    ]);
  });

  test('reports a PVC dataSource without a name', () => {
    expect(from({ kind: 'PersistentVolumeClaim', name: '' })).toMatchObject([
      { path: 'spec.volumeClaimTemplates[0].spec.dataSource.name', fix: `name the object to copy; ${IF_IT_EXISTS}` },
    ]);
  });

  test('does not let the user acknowledge a dataSource that the API server rejects from Kubernetes 1.34 on, unlike one that it only drops', () => {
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
  test('reports a label value with a space on a volume claim template, which the API server does not validate', () => {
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

  test('reports an annotation key with two slashes and a value that is a number', () => {
    expect(
      afterChange(vctMetadataLabelsValid, ({ claim }) => {
        claim.metadata.annotations = { 'a/b/c': 'x', 'size': 5 };
      }).map(({ path }) => path),
    ).toEqual([
      'spec.volumeClaimTemplates[0].metadata.annotations["a/b/c"]',
      'spec.volumeClaimTemplates[0].metadata.annotations.size',
    ]);
  });

  test('accepts any string as an annotation value, and an empty label value', () => {
    expect(
      afterChange(vctMetadataLabelsValid, ({ claim }) => {
        Object.assign(claim.metadata, { labels: { a: '' }, annotations: { 'Example.com/Note': 'b c, d!' } });
      }),
    ).toEqual([]);
  });

  test('reports annotations that together exceed the size limit of a PVC', () => {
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
  test('a name of 63 characters is accepted', () => {
    expect(
      afterChange(vctNameLabel, ({ claim }) => {
        claim.metadata.name = 'd'.repeat(63);
      }),
    ).toEqual([]);
  });

  test.each(['Data', 'da.ta', 'd'.repeat(64), 'data-', '', undefined])(
    'reports the invalid volume claim template name %p',
    (name) => {
      const change = ({ claim }: ValidSet) => {
        claim.metadata.name = name;
      };
      expect(afterChange(vctNameLabel, change)).toMatchObject([
        { path: 'spec.volumeClaimTemplates[0].metadata.name', acknowledgeable: true },
      ]);
      expect(afterChange(vctNameLabel, change, 36)).toMatchObject([{ acknowledgeable: false }]);
    },
  );
});

describe('vct-rwop-exclusive', () => {
  test('reports ReadWriteOncePod together with another access mode', () => {
    expect(
      afterChange(vctRwopExclusive, ({ claim }) => {
        claim.spec.accessModes = ['ReadWriteOnce', 'ReadWriteOncePod'];
      }),
    ).toMatchObject([{ path: 'spec.volumeClaimTemplates[0].spec.accessModes', acknowledgeable: true }]);
  });

  test('accepts ReadWriteOncePod alone, and leaves invalid modes next to it to vct-access-mode-value', () => {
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
  test('accepts a storageClassName that is valid or null', () => {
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

  test('reports a storageClassName that is not a valid object name', () => {
    const change = ({ claim }: ValidSet) => {
      claim.spec.storageClassName = 'Fast_SSD';
    };
    expect(afterChange(vctStorageClassName, change)).toMatchObject([
      { severity: 'error', acknowledgeable: true, path: 'spec.volumeClaimTemplates[0].spec.storageClassName' },
    ]);
    expect(afterChange(vctStorageClassName, change, 34)).toMatchObject([{ acknowledgeable: false }]);
  });

  test('warns of an empty storageClassName, which the API server accepts', () => {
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

  test('accepts an empty storageClassName if the manifests have a PersistentVolume or the claim has a selector', () => {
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
  test.each(['1Gi', '0.5Ti', '1e9', 1073741824, ' 5G '])('accepts a storage request of %p', (storage) => {
    expect(
      afterChange(vctStorageRequest, ({ claim }) => {
        claim.spec.resources.requests.storage = storage;
      }),
    ).toEqual([]);
  });

  test.each(['0', '-1Gi', 0, null])(
    'reports a storage request of %p, which the API server rejects from Kubernetes 1.34 on',
    (storage) => {
      const change = ({ claim }: ValidSet) => {
        claim.spec.resources.requests.storage = storage;
      };
      expect(afterChange(vctStorageRequest, change)).toMatchObject([
        { path: 'spec.volumeClaimTemplates[0].spec.resources.requests.storage', acknowledgeable: true },
      ]);
      expect(afterChange(vctStorageRequest, change, 34)).toMatchObject([{ acknowledgeable: false }]);
    },
  );

  test.each(['10GB', '10gi', 'ten', '', true])(
    'reports a storage request of %p, which is not a valid quantity',
    (storage) => {
      const change = ({ claim }: ValidSet) => {
        claim.spec.resources.requests.storage = storage;
      };
      expect(afterChange(vctStorageRequest, change)).toMatchObject([{ acknowledgeable: false }]);
    },
  );

  test('reports a volume claim template without a storage request', () => {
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
  ])(
    'reports a storage request of %p, which is valid but so small that the unit must be wrong',
    (storage, severity, message) => {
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
    },
  );

  test.each(['1Mi', '10M', '10Mi'])('accepts a small storage request of %p', (storage) => {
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

  test('accepts a volumeMode that is Filesystem, Block or unset', () => {
    expect(findings(vctVolumeMode, validSet().objects)).toEqual([]);
    expect([mode('Block'), mode(undefined), mode(null)]).toEqual([[], [], []]);
  });

  test('reports a volumeMode other than Filesystem or Block', () => {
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

  test('does not throw for a volume claim template without a spec', () => {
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

  test('accepts a pod without volumes, and volumes with one source each', () => {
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

  test('reports a volume with two sources', () => {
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
  ])('reports the missing or invalid field in the volume %j', (given, field) => {
    expect(volume(given)).toMatchObject([{ severity: 'error', path: `spec.template.spec.volumes[0].${field}` }]);
  });

  test('warns of a volume without a source, which becomes an emptyDir', () => {
    expect(volume({ name: 'v' })).toMatchObject([
      { severity: 'warning', path: 'spec.template.spec.volumes[0]', acknowledgeable: true },
    ]);
    expect(volume({ name: 'v', emptyDir: null }, 34)).toMatchObject([{ severity: 'warning', acknowledgeable: true }]);
  });

  test('ignores a volume that is replaced by a volume claim template of the same name', () => {
    expect(volume({ name: 'data' })).toEqual([]);
  });

  test('does not throw for a volume or volume source of the wrong type', () => {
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

  test('reports an image volume without a reference, and warns of any image volume on Kubernetes 1.34', () => {
    expect(volume({ name: 'v', image: {} }, 36)).toMatchObject([
      { severity: 'error', path: 'spec.template.spec.volumes[0].image.reference', acknowledgeable: true },
    ]);
    expect(volume({ name: 'v', image: { reference: 'a:1' } }, 36)).toEqual([]);
    expect(volume({ name: 'v', image: { reference: 'a:1' } }, 34)).toMatchObject([{ severity: 'warning' }]);
  });

  test("reports a claimName that refers to the PVC of one of the StatefulSet's own ephemeral volumes", () => {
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

  test('does not let the user acknowledge an image volume without a reference from Kubernetes 1.37 on, which rejects the StatefulSet', () => {
    expect([36, 37].map((minor) => volume({ name: 'v', image: {} }, minor)[0].acknowledgeable)).toEqual([true, false]);
  });
});
