import { claimsTrackedByLabel } from '../../../src/rules/storage/claims-tracked-by-label';
import { pvcNameCollision } from '../../../src/rules/storage/pvc-name-collision';
import { pvcPreexisting } from '../../../src/rules/storage/pvc-preexisting';
import { pvcWhenDeletedDelete } from '../../../src/rules/storage/pvc-when-deleted-delete';
import { pvcWhenScaledDelete } from '../../../src/rules/storage/pvc-when-scaled-delete';
import { storageClassBindingMode } from '../../../src/rules/storage/storage-class-binding-mode';
import { vctAttributesClassGated } from '../../../src/rules/storage/vct-attributes-class-gated';
import { vctDuplicateName } from '../../../src/rules/storage/vct-duplicate-name';
import { vctLabelsStable } from '../../../src/rules/storage/vct-labels-stable';
import { vctMetadataOwner } from '../../../src/rules/storage/vct-metadata-owner';
import { vctShadowsVolume } from '../../../src/rules/storage/vct-shadows-volume';
import { vctTypeWritten } from '../../../src/rules/storage/vct-type-written';
import { vctUnmounted } from '../../../src/rules/storage/vct-unmounted';
import { volumeFitsClaim } from '../../../src/rules/storage/volume-fits-claim';
import { afterChange, findings, validSet, ValidSet } from '../harness';

describe('claims-tracked-by-label', () => {
  const INSTANCE = 'app.kubernetes.io/instance';

  /** A valid set that also selects by the label of an instance. */
  function labelled(name: string, ignore?: string): ReturnType<typeof validSet> {
    const made = validSet(name);
    for (const labels of [made.set.spec.selector.matchLabels, made.set.spec.template.metadata.labels]) {
      labels[INSTANCE] = name;
    }
    if (ignore) made.set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': ignore };
    return made;
  }

  test('a set whose claims get no label of an instance passes, and one without claims', () => {
    const { objects, set, pod, container } = labelled('web');
    delete set.spec.volumeClaimTemplates;
    pod.volumes = [{ name: 'data', emptyDir: {} }];
    expect(container.volumeMounts).toHaveLength(1);
    expect(findings(claimsTrackedByLabel, [...objects, ...validSet('other').objects])).toEqual([]);
  });

  test('many sets are one finding, which counts them', () => {
    const found = findings(
      claimsTrackedByLabel,
      ['a', 'b', 'c'].flatMap((name) => labelled(name).objects),
    );
    expect(found).toMatchObject([{ name: 'a', path: `spec.selector.matchLabels["${INSTANCE}"]`, severity: 'info' }]);
    expect(found[0].message).toContain('the same applies to 2 more');
  });

  test('what the first set acknowledges is still reported for the next one', () => {
    const ignore = 'claims-tracked-by-label: Argo CD tracks by annotation';
    const objects = [...labelled('a', ignore).objects, ...labelled('b').objects];
    expect(findings(claimsTrackedByLabel, objects)).toMatchObject([{ name: 'b' }]);
    expect(findings(claimsTrackedByLabel, labelled('a', ignore).objects)).toEqual([]);
  });
});

describe('pvc-name-collision', () => {
  const set = (name: string, claims: unknown, more: any = {}) => ({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name, ...(more.namespace && { namespace: more.namespace }) },
    spec: {
      replicas: more.replicas ?? 1,
      ordinals: more.ordinals,
      volumeClaimTemplates: Array.isArray(claims) ? claims.map((claim) => ({ metadata: { name: claim } })) : claims,
    },
  });

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(pvcNameCollision, validSet().objects, minor))).toEqual([]);
  });

  test('fails claim templates of two sets that make the same claim', () => {
    const [finding, ...others] = findings(pvcNameCollision, [set('a-b', ['data']), set('b', ['log', 'data-a'])]);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ name: 'b', path: 'spec.volumeClaimTemplates[1].metadata.name', severity: 'error' });
    expect(finding.message).toContain('both create the PVC data-a-b-0');
  });

  test('the set that it is reported on, which is the later one, can acknowledge it', () => {
    const objects = [set('a-b', ['data']), set('b', ['data-a'])];
    (objects[1].metadata as any).annotations = {
      'cdk8s-stateful.dev/ignore': 'pvc-name-collision: one is scaled to zero first',
    };
    expect(findings(pvcNameCollision, objects)).toEqual([]);
  });

  test('a set whose name ends in a number does not collide with the ordinals of another', () => {
    expect(
      findings(pvcNameCollision, [
        set('a', ['data'], { replicas: 9 }),
        set('a-0', ['data'], { replicas: 9 }),
        set('0', ['data-a'], { namespace: 'other' }),
      ]),
    ).toEqual([]);
  });

  test('fails a set named by a number that a longer claim name completes', () => {
    expect(findings(pvcNameCollision, [set('a-0', ['data']), set('0', ['data-a'])])).toMatchObject([{ name: '0' }]);
  });

  test('other namespaces, ordinals that do not meet, and one set given twice are accepted', () => {
    expect(
      findings(pvcNameCollision, [set('a-b', ['data'], { namespace: 'x' }), set('b', ['data-a'], { namespace: 'y' })]),
    ).toEqual([]);
    expect(
      findings(pvcNameCollision, [
        set('a-b', ['data'], { replicas: 3 }),
        set('b', ['data-a'], { ordinals: { start: 3 } }),
      ]),
    ).toEqual([]);
    expect(findings(pvcNameCollision, [set('a', ['data', 'data']), set('a', ['data'])])).toEqual([]);
  });

  test('fails a set scaled to zero: its first member comes back', () => {
    expect(findings(pvcNameCollision, [set('a-b', ['data'], { replicas: 0 }), set('b', ['data-a'])])).toHaveLength(1);
  });

  test('huge ordinals are not expanded, and junk throws nothing', () => {
    const many = Array.from({ length: 5000 }, (_, i) =>
      set(`s${i}`, ['data'], { replicas: 2147483647, ordinals: { start: 5 } }),
    );
    expect(findings(pvcNameCollision, [...many, set('x', 'data'), set('', [null]), set('y', [{}]), null, 7])).toEqual(
      [],
    );
  });
});

describe('pvc-preexisting', () => {
  const claimOf = (name: string, spec: any = {}, namespace?: string) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, ...(namespace && { namespace }) },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1024Mi' } }, ...spec },
  });

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(pvcPreexisting, validSet().objects, minor))).toEqual([]);
  });

  test('fails a claim of a member that differs from the template, and names the fields', () => {
    const [finding, ...others] = afterChange(pvcPreexisting, ({ objects }) => {
      objects.push(
        claimOf('data-web-1', { storageClassName: 'slow', resources: { requests: { storage: '9Gi' } } }, 'prod'),
      );
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      kind: 'PersistentVolumeClaim',
      name: 'data-web-1',
      severity: 'warning',
      path: 'spec.resources.requests.storage',
    });
    expect(finding.message).toContain('storage, storageClassName of volume claim template "data"');
  });

  test('a claim that agrees, written differently, is accepted', () => {
    expect(
      afterChange(pvcPreexisting, ({ objects }) => {
        objects.push(claimOf('data-web-1', {}, 'prod'));
      }),
    ).toEqual([]);
  });

  test('a claim of another namespace, of an ordinal that is no number or below the first is accepted', () => {
    expect(
      afterChange(pvcPreexisting, ({ set, objects }) => {
        set.spec.ordinals = { start: 5 };
        const spec = { accessModes: ['ReadWriteMany'] };
        objects.push(
          claimOf('data-web-7', spec),
          claimOf('data-web-07', spec, 'prod'),
          claimOf('data-web-x', spec, 'prod'),
          claimOf('data-web-4', spec, 'prod'),
        );
      }),
    ).toEqual([]);
  });

  test('fails the claim of a member that a scale-up would add', () => {
    expect(
      afterChange(pvcPreexisting, ({ objects }) => {
        objects.push(claimOf('data-web-12', { volumeMode: 'Block' }, 'prod'));
      }),
    ).toMatchObject([{ path: 'spec.volumeMode' }]);
  });

  test('the set can acknowledge it, and junk throws nothing', () => {
    expect(
      afterChange(pvcPreexisting, ({ set, objects }) => {
        set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'pvc-preexisting: restored from a snapshot' };
        objects.push(
          claimOf('data-web-0', { accessModes: 7 }, 'prod'),
          { kind: 'PersistentVolumeClaim', metadata: null },
          { kind: 'PersistentVolumeClaim' },
        );
      }),
    ).toEqual([]);
  });
});

describe('pvc-when-deleted-delete', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(pvcWhenDeletedDelete, validSet().objects, minor))).toEqual([]);
  });

  test('fails Delete with a warning', () => {
    expect(
      afterChange(pvcWhenDeletedDelete, ({ set }) => {
        set.spec.persistentVolumeClaimRetentionPolicy = { whenDeleted: 'Delete' };
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted' }]);
  });

  test('Retain, a set without claim templates and a policy that is no object are accepted', () => {
    expect(
      afterChange(pvcWhenDeletedDelete, ({ set }) => {
        set.spec.persistentVolumeClaimRetentionPolicy = { whenDeleted: 'Retain' };
      }),
    ).toEqual([]);
    expect(
      afterChange(pvcWhenDeletedDelete, ({ set }) => {
        set.spec.persistentVolumeClaimRetentionPolicy = { whenDeleted: 'Delete' };
        set.spec.volumeClaimTemplates = {};
      }),
    ).toEqual([]);
    expect(
      afterChange(pvcWhenDeletedDelete, ({ set }) => {
        set.spec.persistentVolumeClaimRetentionPolicy = ['Delete'];
      }),
    ).toEqual([]);
  });
});

describe('pvc-when-scaled-delete', () => {
  const scaled = (whenScaled: string, change: (s: ValidSet) => void = () => undefined) =>
    afterChange(pvcWhenScaledDelete, (s) => {
      s.set.spec.persistentVolumeClaimRetentionPolicy = { whenScaled };
      change(s);
    });
  const autoscaler = (namespace: string) => ({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'web', namespace },
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'web' }, maxReplicas: 5 },
  });

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(pvcWhenScaledDelete, validSet().objects, minor))).toEqual([]);
  });

  test('fails Delete with a warning', () => {
    expect(scaled('Delete')).toMatchObject([
      { severity: 'warning', path: 'spec.persistentVolumeClaimRetentionPolicy.whenScaled' },
    ]);
  });

  test('fails Delete with an error where an autoscaler scales the set', () => {
    expect(
      scaled('Delete', ({ objects }) => {
        objects.push(autoscaler('prod'));
      }),
    ).toMatchObject([{ severity: 'error' }]);
    expect(
      scaled('Delete', ({ objects }) => {
        objects.push(autoscaler('other'));
      }),
    ).toMatchObject([{ severity: 'warning' }]);
  });

  test('Retain and a set without claim templates are accepted', () => {
    expect(scaled('Retain')).toEqual([]);
    expect(
      scaled('Delete', ({ set }) => {
        delete set.spec.volumeClaimTemplates;
      }),
    ).toEqual([]);
  });
});

describe('storage-class-binding-mode', () => {
  const inClass = (volumeBindingMode: unknown, change: (s: ValidSet) => void = () => undefined) =>
    afterChange(storageClassBindingMode, (s) => {
      s.claim.spec.storageClassName = 'fast';
      s.objects.push({
        apiVersion: 'storage.k8s.io/v1',
        kind: 'StorageClass',
        metadata: { name: 'fast' },
        provisioner: 'x',
        volumeBindingMode,
      });
      change(s);
    });

  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(storageClassBindingMode, validSet().objects, minor))).toEqual([]);
  });

  test.each(['Immediate', undefined])(
    'fails a class of the rendering with the binding mode %p when members are spread',
    (mode) => {
      expect(inClass(mode)).toMatchObject([
        { severity: 'warning', kind: 'StatefulSet', path: 'spec.volumeClaimTemplates[0].spec.storageClassName' },
      ]);
    },
  );

  test('fails it with anti-affinity too', () => {
    expect(
      inClass('Immediate', ({ pod }) => {
        delete pod.topologySpreadConstraints;
        pod.affinity = { podAntiAffinity: {} };
      }),
    ).toHaveLength(1);
  });

  test('a class that waits, one outside the rendering and members that are not spread are accepted', () => {
    expect(inClass('WaitForFirstConsumer')).toEqual([]);
    expect(
      inClass('Immediate', ({ claim }) => {
        claim.spec.storageClassName = 'other';
      }),
    ).toEqual([]);
    expect(
      inClass('Immediate', ({ pod }) => {
        delete pod.topologySpreadConstraints;
      }),
    ).toEqual([]);
  });
});

describe('vct-attributes-class-gated', () => {
  const named = (volumeAttributesClassName: any, minor: number) =>
    afterChange(
      vctAttributesClassGated,
      ({ claim }) => {
        claim.spec.volumeAttributesClassName = volumeAttributesClassName;
      },
      minor,
    );

  test('the valid set passes in every version', () => {
    expect([28, 31, 36].flatMap((minor) => findings(vctAttributesClassGated, validSet().objects, minor))).toEqual([]);
  });

  test('fails a class where the API server drops it from the claims', () => {
    const [finding, ...others] = named('gold', 31);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'warning',
      path: 'spec.volumeClaimTemplates[0].spec.volumeAttributesClassName',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'volume claim template "data" has volumeAttributesClassName "gold", but Kubernetes 1.31 silently drops that field from every PVC ' +
        'unless the feature gate VolumeAttributesClass is on: the volumes get only the settings of their StorageClass',
    );
  });

  test('speaks of 1.29 to 1.33: before, the field is unknown and has its own rule; later, it is kept', () => {
    expect([28, 29, 33, 34].map((minor) => named('gold', minor).length)).toEqual([0, 1, 1, 0]);
  });

  test('no class asks for nothing', () => {
    expect([undefined, null, ''].flatMap((name) => named(name, 31))).toEqual([]);
  });
});

describe('vct-duplicate-name', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctDuplicateName, validSet().objects, minor))).toEqual([]);
  });

  test('fails the second claim template of a name', () => {
    expect(
      afterChange(vctDuplicateName, ({ set, claim }) => {
        set.spec.volumeClaimTemplates = [claim, { metadata: { name: 'log' } }, claim];
      }),
    ).toMatchObject([{ severity: 'error', path: 'spec.volumeClaimTemplates[2].metadata.name' }]);
  });

  test('two claim templates without names are no pair', () => {
    expect(
      afterChange(vctDuplicateName, ({ set }) => {
        set.spec.volumeClaimTemplates = [null, { metadata: 'data' }];
      }),
    ).toEqual([]);
  });
});

describe('vct-labels-stable', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctLabelsStable, validSet().objects, minor))).toEqual([]);
  });

  test.each([
    'helm.sh/chart',
    'chart',
    'app.kubernetes.io/version',
    'git-commit',
    'deploy.example.com/build.timestamp',
  ])('fails the label %s, which changes with a release', (key) => {
    expect(
      afterChange(vctLabelsStable, ({ claim }) => {
        claim.metadata.labels = { app: 'web', [key]: '1.2.3' };
      }),
    ).toMatchObject([
      {
        severity: 'warning',
        path: `spec.volumeClaimTemplates[0].metadata.labels${/[^a-z]/.test(key) ? `["${key}"]` : `.${key}`}`,
      },
    ]);
  });

  test('fails such an annotation', () => {
    expect(
      afterChange(vctLabelsStable, ({ claim }) => {
        claim.metadata.annotations = { 'checksum/config': 'x', 'example.com/revision': '7' };
      }),
    ).toMatchObject([{ path: 'spec.volumeClaimTemplates[0].metadata.annotations["example.com/revision"]' }]);
  });

  test('labels that identify are accepted, a word that only contains one of those too', () => {
    expect(
      afterChange(vctLabelsStable, ({ claim }) => {
        claim.metadata.labels = {
          'app.kubernetes.io/name': 'web',
          'release': 'web',
          'heritage': 'Helm',
          'charter': 'x',
          'version.example.com/owner': 'a',
        };
      }),
    ).toEqual([]);
  });

  test('a value without a version is accepted: a chart that leaves it out names nothing that moves', () => {
    expect(
      afterChange(vctLabelsStable, ({ claim }) => {
        claim.metadata.labels = { 'helm.sh/chart': 'redis', 'version': 'v1', 'app.kubernetes.io/version': 'main' };
      }),
    ).toEqual([]);
  });
});

describe('vct-metadata-owner', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctMetadataOwner, validSet().objects, minor))).toEqual([]);
  });

  test('fails an owner, a finalizer and a foreign namespace, which are copied or ignored', () => {
    expect(
      afterChange(vctMetadataOwner, ({ claim }) => {
        Object.assign(claim.metadata, {
          ownerReferences: [{ kind: 'Pod', name: 'x' }],
          finalizers: ['a.b/c'],
          namespace: 'other',
        });
      }).map(({ path, severity }) => `${severity} ${path}`),
    ).toEqual([
      'error spec.volumeClaimTemplates[0].metadata.ownerReferences',
      'error spec.volumeClaimTemplates[0].metadata.finalizers',
      'info spec.volumeClaimTemplates[0].metadata.namespace',
    ]);
  });

  test('the namespace of the set, the finalizer that every claim has and empty lists are accepted', () => {
    expect(
      afterChange(vctMetadataOwner, ({ claim }) => {
        Object.assign(claim.metadata, {
          ownerReferences: [],
          finalizers: ['kubernetes.io/pvc-protection'],
          namespace: 'prod',
        });
      }),
    ).toEqual([]);
  });

  test('a namespace is accepted where the set names none: the apply may say the same', () => {
    expect(
      afterChange(vctMetadataOwner, ({ set, claim }) => {
        delete set.metadata.namespace;
        claim.metadata.namespace = 'prod';
      }),
    ).toEqual([]);
  });
});

describe('vct-shadows-volume', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctShadowsVolume, validSet().objects, minor))).toEqual([]);
  });

  test('fails a volume with the name of a claim template', () => {
    expect(
      afterChange(vctShadowsVolume, ({ pod }) => {
        pod.volumes = [
          { name: 'tmp', emptyDir: {} },
          { name: 'data', emptyDir: {} },
        ];
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.template.spec.volumes[1].name' }]);
  });

  test('a volume without a name is not that of a claim template without a name', () => {
    expect(
      afterChange(vctShadowsVolume, ({ pod, claim }) => {
        pod.volumes = [{ emptyDir: {} }];
        claim.metadata = null;
      }),
    ).toEqual([]);
  });

  test('a claim of the same name is what was meant: an information', () => {
    expect(
      afterChange(vctShadowsVolume, ({ pod }) => {
        pod.volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
      }),
    ).toMatchObject([{ severity: 'info' }]);
  });
});

describe('vct-type-written', () => {
  const untyped = (name: string) => {
    const made = validSet(name);
    delete made.claim.apiVersion;
    delete made.claim.kind;
    return made;
  };

  test('a claim template with both passes, and a set without any', () => {
    expect(findings(vctTypeWritten, validSet().objects)).toEqual([]);
    expect(
      afterChange(vctTypeWritten, ({ set }) => {
        delete set.spec.volumeClaimTemplates;
      }),
    ).toEqual([]);
  });

  test('fails a claim template without apiVersion and kind, and one without one of them', () => {
    expect(findings(vctTypeWritten, untyped('web').objects)).toMatchObject([
      {
        severity: 'info',
        path: 'spec.volumeClaimTemplates[0].apiVersion',
        fix: 'write apiVersion: v1 and kind: PersistentVolumeClaim above its metadata; this is safe on a running StatefulSet',
      },
    ]);
    expect(
      afterChange(vctTypeWritten, ({ claim }) => {
        delete claim.kind;
      }),
    ).toMatchObject([{ path: 'spec.volumeClaimTemplates[0].kind' }]);
  });

  test('many sets are one finding, which names the others', () => {
    const found = findings(
      vctTypeWritten,
      ['a', 'b', 'c'].flatMap((name) => untyped(name).objects),
    );
    expect(found).toMatchObject([{ name: 'a' }]);
    expect(found[0].message).toMatch(/; the same applies to 2 more: StatefulSet "b", StatefulSet "c"$/);
  });

  test('it is a warning where the set says something to Argo CD', () => {
    const { set, objects } = untyped('web');
    set.metadata.annotations = { 'argocd.argoproj.io/sync-wave': '1' };
    expect(findings(vctTypeWritten, objects)).toMatchObject([{ severity: 'warning' }]);
  });
});

describe('vct-unmounted', () => {
  test('the valid set is accepted, in every version', () => {
    expect([28, 34, 36].flatMap((minor) => findings(vctUnmounted, validSet().objects, minor))).toEqual([]);
  });

  test('fails a claim template that no container mounts', () => {
    expect(
      afterChange(vctUnmounted, ({ container }) => {
        container.volumeMounts = [];
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.volumeClaimTemplates[0].metadata.name' }]);
  });

  test('the advice for it keeps what a member has written, and names what a running set refuses', () => {
    expect(
      afterChange(vctUnmounted, ({ container }) => {
        container.volumeMounts = [];
      }).map(({ fix }) => fix),
    ).toEqual([
      'mount data at the data directory in volumeMounts (first copy out any data that running pods have there), or remove the volume claim template before the first apply, because the field is immutable',
    ]);
  });

  test('a device counts as a mount, and so does a mount of an init container', () => {
    expect(
      afterChange(vctUnmounted, ({ container }) => {
        container.volumeMounts = [];
        container.volumeDevices = [{ name: 'data', devicePath: '/dev/x' }];
      }),
    ).toEqual([]);
    expect(
      afterChange(vctUnmounted, ({ pod, container }) => {
        container.volumeMounts = 'data';
        pod.initContainers = [{ name: 'i', volumeMounts: [{ name: 'data', mountPath: '/d' }] }];
      }),
    ).toEqual([]);
  });

  test('without containers and for a claim template without a name it leaves the word to the rules about those', () => {
    expect(
      afterChange(vctUnmounted, ({ pod }) => {
        pod.containers = null;
      }),
    ).toEqual([]);
    expect(
      afterChange(vctUnmounted, ({ claim }) => {
        claim.metadata = {};
      }),
    ).toEqual([]);
  });
});

describe('volume-fits-claim', () => {
  const volume = (spec: any, name = 'disk-0') => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name, labels: { for: name } },
    spec: { capacity: { storage: '10Gi' }, accessModes: ['ReadWriteOnce'], storageClassName: 'manual', ...spec },
  });

  /** What is said of volumes beside a set whose claims ask for 8Gi of class manual. */
  const found = (volumes: any[], claim: any = {}, beside: any[] = []) => {
    const made = validSet();
    Object.assign(made.claim.spec, {
      storageClassName: 'manual',
      resources: { requests: { storage: '8Gi' } },
      ...claim,
    });
    return findings(volumeFitsClaim, [...made.objects, ...volumes, ...beside]);
  };

  test('a volume that is as large as the claim passes, and one of another class', () => {
    expect(
      found([
        volume({ capacity: { storage: '8Gi' } }),
        volume({ capacity: { storage: '1Gi' }, storageClassName: 'other' }, 'disk-1'),
      ]),
    ).toEqual([]);
  });

  test('fails a volume that is smaller than the claim', () => {
    expect(found([volume({ capacity: { storage: '8G' } })])).toMatchObject([
      {
        severity: 'warning',
        kind: 'PersistentVolume',
        name: 'disk-0',
        path: 'spec.capacity.storage',
        fix: 'give the volume a capacity of at least 8Gi, or change the request to match the volume before the first apply',
        message:
          'PersistentVolume "disk-0" has "8G", but volume claim template "data" of StatefulSet "web" requests "8Gi": the two are never bound, and a PVC without a volume stays Pending, as does its pod',
      },
    ]);
  });

  test.each([
    ['without the access mode', { accessModes: ['ReadOnlyMany'] }, 'spec.accessModes'],
    ['of another volume mode', { volumeMode: 'Block' }, 'spec.volumeMode'],
    [
      'that is reserved for a member and too small',
      { capacity: { storage: '5Gi' }, storageClassName: 'local', claimRef: { namespace: 'prod', name: 'data-web-1' } },
      'spec.capacity.storage',
    ],
  ])('fails a volume %s', (_, spec, path) => {
    expect(found([volume(spec)])).toMatchObject([{ path }]);
  });

  test('a volume for another claim passes: one that is smaller, picks it by its labels or has its name in claimRef', () => {
    const small = volume({ capacity: { storage: '5Gi' } });
    const other = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'logs', namespace: 'prod' },
      spec: { storageClassName: 'manual', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '5Gi' } } },
    };
    expect(found([small], {}, [other])).toEqual([]);
    expect(found([small], { selector: { matchLabels: { for: 'disk-9' } } })).toEqual([]);
    expect(found([volume({ ...small.spec, claimRef: { namespace: 'prod', name: 'backup' } })])).toEqual([]);
  });

  test('a small volume beside as many as the members need is for something else', () => {
    const volumes = (count: number) => [
      ...Array.from({ length: count }, (_, i) => volume({}, `disk-${i}`)),
      volume({ capacity: { storage: '1Gi' } }, 'small'),
    ];
    expect([2, 3].map((count) => found(volumes(count)).map(({ name }) => name))).toEqual([['small'], []]);
  });

  test('where a provisioner serves the class nobody waits for the volumes made by hand', () => {
    const provided = (provisioner: string) =>
      found([volume({ capacity: { storage: '5Gi' } })], {}, [
        { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name: 'manual' }, provisioner },
      ]);
    expect([provided('ebs.csi.aws.com').length, provided('kubernetes.io/no-provisioner').length]).toEqual([0, 1]);
  });

  test('among many different claims of one class nobody can tell which one a volume is for', () => {
    const reported = (count: number) =>
      findings(volumeFitsClaim, [
        volume({ capacity: { storage: '1Gi' } }),
        ...Array.from({ length: count }, (_, i) => {
          const made = validSet(`web-${i}x`);
          Object.assign(made.claim.spec, {
            storageClassName: 'manual',
            resources: { requests: { storage: `${i + 2}Gi` } },
          });
          return made.objects;
        }).flat(),
      ]).length;
    expect([reported(2), reported(51)]).toEqual([1, 0]);
  });
});
