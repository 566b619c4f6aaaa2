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

  test('accepts a StatefulSet that does not select by app.kubernetes.io/instance, or has no volume claim templates', () => {
    const { objects, set, pod, container } = labelled('web');
    delete set.spec.volumeClaimTemplates;
    pod.volumes = [{ name: 'data', emptyDir: {} }];
    expect(container.volumeMounts).toHaveLength(1);
    expect(findings(claimsTrackedByLabel, [...objects, ...validSet('other').objects])).toEqual([]);
  });

  test('reports the label in a volume claim template, which the controller copies too', () => {
    const { objects, set } = validSet();
    set.spec.volumeClaimTemplates[0].metadata.labels = { [INSTANCE]: 'shop' };
    expect(findings(claimsTrackedByLabel, objects)).toMatchObject([
      {
        path: 'spec.volumeClaimTemplates[0].metadata.labels["app.kubernetes.io/instance"]',
        fix: expect.stringContaining('leave this label out of its volume claim templates'),
      },
    ]);
  });

  test.each<[string, (set: any) => object]>([
    ['spec.selector.matchLabels', (set) => set.spec.selector.matchLabels],
    ['spec.volumeClaimTemplates[0].metadata.labels', (set) => (set.spec.volumeClaimTemplates[0].metadata.labels = {})],
  ])('reports argocd.argoproj.io/instance in %s', (path, labelsOf) => {
    const { objects, set } = validSet();
    for (const labels of [labelsOf(set), set.spec.template.metadata.labels]) {
      Object.assign(labels, { 'argocd.argoproj.io/instance': 'shop' });
    }
    expect(findings(claimsTrackedByLabel, objects)).toMatchObject([
      {
        path: `${path}["argocd.argoproj.io/instance"]`,
        message: expect.stringContaining('if Argo CD tracks resources by this label'),
        fix: expect.not.stringContaining('untracked'),
      },
    ]);
  });

  test('combines all StatefulSets that select by app.kubernetes.io/instance in one finding that counts them', () => {
    const found = findings(
      claimsTrackedByLabel,
      ['a', 'b', 'c'].flatMap((name) => labelled(name).objects),
    );
    expect(found).toMatchObject([{ name: 'a', path: `spec.selector.matchLabels["${INSTANCE}"]`, severity: 'info' }]);
    expect(found[0].message).toContain('the same applies to 2 more');
  });

  test('reports the second of two StatefulSets that select by app.kubernetes.io/instance if only the first acknowledges the finding', () => {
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

  test('reports two StatefulSets whose volume claim templates produce the same PVC name', () => {
    const [finding, ...others] = findings(pvcNameCollision, [set('a-b', ['data']), set('b', ['log', 'data-a'])]);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({ name: 'b', path: 'spec.volumeClaimTemplates[1].metadata.name', severity: 'error' });
    expect(finding.message).toContain('both create the PVC data-a-b-0');
  });

  test('can be acknowledged on the later of the two StatefulSets', () => {
    const objects = [set('a-b', ['data']), set('b', ['data-a'])];
    (objects[1].metadata as any).annotations = {
      'cdk8s-stateful.dev/ignore': 'pvc-name-collision: one is scaled to zero first',
    };
    expect(findings(pvcNameCollision, objects)).toEqual([]);
  });

  test('does not confuse a StatefulSet whose name ends in a number with an ordinal of another', () => {
    expect(
      findings(pvcNameCollision, [
        set('a', ['data'], { replicas: 9 }),
        set('a-0', ['data'], { replicas: 9 }),
        set('0', ['data-a'], { namespace: 'other' }),
      ]),
    ).toEqual([]);
  });

  test('reports a collision between the StatefulSets "a-0" and "0", whose PVCs are both named data-a-0-0', () => {
    expect(findings(pvcNameCollision, [set('a-0', ['data']), set('0', ['data-a'])])).toMatchObject([{ name: '0' }]);
  });

  test('accepts different namespaces, ordinal ranges that do not overlap, and one StatefulSet that is defined twice', () => {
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

  test('reports a collision with a StatefulSet that is scaled to zero, because it may be scaled up again', () => {
    expect(findings(pvcNameCollision, [set('a-b', ['data'], { replicas: 0 }), set('b', ['data-a'])])).toHaveLength(1);
  });

  test('handles huge replica counts without listing every ordinal, and does not throw on malformed objects', () => {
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

  test("reports a pod's PVC in the manifests that differs from the volume claim template, and names the fields", () => {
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

  test('accepts a PVC that requests 1024Mi where the volume claim template requests 1Gi', () => {
    expect(
      afterChange(pvcPreexisting, ({ objects }) => {
        objects.push(claimOf('data-web-1', {}, 'prod'));
      }),
    ).toEqual([]);
  });

  test('ignores a PVC in another namespace, or whose name does not end in an ordinal of the StatefulSet', () => {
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

  test('reports a PVC that differs from the volume claim template even if only a later scale-up would add its pod', () => {
    expect(
      afterChange(pvcPreexisting, ({ objects }) => {
        objects.push(claimOf('data-web-12', { volumeMode: 'Block' }, 'prod'));
      }),
    ).toMatchObject([{ path: 'spec.volumeMode' }]);
  });

  test('can be acknowledged on the StatefulSet, and does not throw on malformed PVCs', () => {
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
  test('warns of whenDeleted: Delete', () => {
    expect(
      afterChange(pvcWhenDeletedDelete, ({ set }) => {
        set.spec.persistentVolumeClaimRetentionPolicy = { whenDeleted: 'Delete' };
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted' }]);
  });

  test('accepts whenDeleted: Retain, and ignores a StatefulSet without volume claim templates and a malformed policy', () => {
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

  test('warns of whenScaled: Delete', () => {
    expect(scaled('Delete')).toMatchObject([
      { severity: 'warning', path: 'spec.persistentVolumeClaimRetentionPolicy.whenScaled' },
    ]);
  });

  test('reports whenScaled: Delete as an error if an autoscaler scales the StatefulSet', () => {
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

  test('accepts whenScaled: Retain, and a StatefulSet without volume claim templates', () => {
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

  test.each(['Immediate', undefined])(
    'reports a StorageClass whose volumeBindingMode is %p when the pods have topology spread constraints',
    (mode) => {
      expect(inClass(mode)).toMatchObject([
        { severity: 'warning', kind: 'StatefulSet', path: 'spec.volumeClaimTemplates[0].spec.storageClassName' },
      ]);
    },
  );

  test('reports a StorageClass with Immediate binding when the pods have anti-affinity', () => {
    expect(
      inClass('Immediate', ({ pod }) => {
        delete pod.topologySpreadConstraints;
        pod.affinity = { podAntiAffinity: {} };
      }),
    ).toHaveLength(1);
  });

  test('accepts WaitForFirstConsumer, a StorageClass that is not in the manifests, and pods that are not spread', () => {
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

  test('reports volumeAttributesClassName on a Kubernetes version that drops it from PVCs', () => {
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

  test('reports volumeAttributesClassName only on Kubernetes 1.29 to 1.33, which know the field but drop it', () => {
    expect([28, 29, 33, 34].map((minor) => named('gold', minor).length)).toEqual([0, 1, 1, 0]);
  });

  test('accepts a volumeAttributesClassName that is unset or empty', () => {
    expect([undefined, null, ''].flatMap((name) => named(name, 31))).toEqual([]);
  });
});

describe('vct-duplicate-name', () => {
  test('reports the second of two volume claim templates with the same name', () => {
    expect(
      afterChange(vctDuplicateName, ({ set, claim }) => {
        set.spec.volumeClaimTemplates = [claim, { metadata: { name: 'log' } }, claim];
      }),
    ).toMatchObject([{ severity: 'error', path: 'spec.volumeClaimTemplates[2].metadata.name' }]);
  });

  test('does not treat two volume claim templates without a name as duplicates', () => {
    expect(
      afterChange(vctDuplicateName, ({ set }) => {
        set.spec.volumeClaimTemplates = [null, { metadata: 'data' }];
      }),
    ).toEqual([]);
  });
});

describe('vct-labels-stable', () => {
  test.each([
    'helm.sh/chart',
    'chart',
    'app.kubernetes.io/version',
    'git-commit',
    'deploy.example.com/build.timestamp',
  ])('reports the label %s on a volume claim template, because its value changes with each release', (key) => {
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

  test('reports a revision annotation on a volume claim template', () => {
    expect(
      afterChange(vctLabelsStable, ({ claim }) => {
        claim.metadata.annotations = { 'checksum/config': 'x', 'example.com/revision': '7' };
      }),
    ).toMatchObject([{ path: 'spec.volumeClaimTemplates[0].metadata.annotations["example.com/revision"]' }]);
  });

  test('accepts labels that only identify the application, and keys that merely contain a word such as "chart"', () => {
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

  test('accepts a chart or version label whose value is not a release number', () => {
    expect(
      afterChange(vctLabelsStable, ({ claim }) => {
        claim.metadata.labels = { 'helm.sh/chart': 'redis', 'version': 'v1', 'app.kubernetes.io/version': 'main' };
      }),
    ).toEqual([]);
  });
});

describe('vct-metadata-owner', () => {
  test('reports ownerReferences, finalizers and a different namespace on a volume claim template', () => {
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
      'warning spec.volumeClaimTemplates[0].metadata.finalizers',
      'info spec.volumeClaimTemplates[0].metadata.namespace',
    ]);
  });

  test("accepts the StatefulSet's own namespace, the pvc-protection finalizer and empty ownerReferences", () => {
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

  test('accepts a namespace on the volume claim template if the StatefulSet has none', () => {
    expect(
      afterChange(vctMetadataOwner, ({ set, claim }) => {
        delete set.metadata.namespace;
        claim.metadata.namespace = 'prod';
      }),
    ).toEqual([]);
  });
});

describe('vct-shadows-volume', () => {
  test('reports a pod volume that has the same name as a volume claim template', () => {
    expect(
      afterChange(vctShadowsVolume, ({ pod }) => {
        pod.volumes = [
          { name: 'tmp', emptyDir: {} },
          { name: 'data', emptyDir: {} },
        ];
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.template.spec.volumes[1].name' }]);
  });

  test('does not match an unnamed volume with an unnamed volume claim template', () => {
    expect(
      afterChange(vctShadowsVolume, ({ pod, claim }) => {
        pod.volumes = [{ emptyDir: {} }];
        claim.metadata = null;
      }),
    ).toEqual([]);
  });

  test('reports only info if the pod volume that the claim template "data" replaces has claimName: data', () => {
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

  test('accepts a volume claim template with apiVersion and kind, and a StatefulSet without any templates', () => {
    expect(findings(vctTypeWritten, validSet().objects)).toEqual([]);
    expect(
      afterChange(vctTypeWritten, ({ set }) => {
        delete set.spec.volumeClaimTemplates;
      }),
    ).toEqual([]);
  });

  test('reports a volume claim template that lacks apiVersion, kind or both', () => {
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

  test('combines all StatefulSets whose claim templates lack apiVersion and kind in one finding that names them', () => {
    const found = findings(
      vctTypeWritten,
      ['a', 'b', 'c'].flatMap((name) => untyped(name).objects),
    );
    expect(found).toMatchObject([{ name: 'a' }]);
    expect(found[0].message).toMatch(/; the same applies to 2 more: StatefulSet "b", StatefulSet "c"$/);
  });

  test('reports a claim template without apiVersion and kind as a warning if the StatefulSet has an Argo CD annotation', () => {
    const { set, objects } = untyped('web');
    set.metadata.annotations = { 'argocd.argoproj.io/sync-wave': '1' };
    expect(findings(vctTypeWritten, objects)).toMatchObject([{ severity: 'warning' }]);
  });
});

describe('vct-unmounted', () => {
  test('reports a volume claim template that no container mounts', () => {
    expect(
      afterChange(vctUnmounted, ({ container }) => {
        container.volumeMounts = [];
      }),
    ).toMatchObject([{ severity: 'warning', path: 'spec.volumeClaimTemplates[0].metadata.name' }]);
  });

  test('says in its fix to copy existing data out first, and that volume claim templates are immutable', () => {
    expect(
      afterChange(vctUnmounted, ({ container }) => {
        container.volumeMounts = [];
      }).map(({ fix }) => fix),
    ).toEqual([
      'mount data at the data directory in volumeMounts (first copy out any data that running pods have there), or remove the volume claim template before the first apply, because the field is immutable',
    ]);
  });

  test('accepts a volume claim template that is used as a block device or mounted by an init container', () => {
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

  test('leaves a pod without containers and an unnamed volume claim template to other rules', () => {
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

  test('accepts a PersistentVolume that is as large as the request, and ignores one of another StorageClass', () => {
    expect(
      found([
        volume({ capacity: { storage: '8Gi' } }),
        volume({ capacity: { storage: '1Gi' }, storageClassName: 'other' }, 'disk-1'),
      ]),
    ).toEqual([]);
  });

  test('reports a PersistentVolume that is smaller than the volume claim template requests', () => {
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
    ['that lacks the requested access mode', { accessModes: ['ReadOnlyMany'] }, 'spec.accessModes'],
    ['with a different volumeMode', { volumeMode: 'Block' }, 'spec.volumeMode'],
    [
      "that is reserved for a pod's PVC but is too small",
      { capacity: { storage: '5Gi' }, storageClassName: 'local', claimRef: { namespace: 'prod', name: 'data-web-1' } },
      'spec.capacity.storage',
    ],
  ])('reports a PersistentVolume %s', (_, spec, path) => {
    expect(found([volume(spec)])).toMatchObject([{ path }]);
  });

  test('ignores a PersistentVolume that fits another PVC, is not selected by the template or is reserved for another claim', () => {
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

  test('ignores a small PersistentVolume if there are enough suitable ones for all replicas', () => {
    const volumes = (count: number) => [
      ...Array.from({ length: count }, (_, i) => volume({}, `disk-${i}`)),
      volume({ capacity: { storage: '1Gi' } }, 'small'),
    ];
    expect([2, 3].map((count) => found(volumes(count)).map(({ name }) => name))).toEqual([['small'], []]);
  });

  test('ignores a PersistentVolume that is too small if its StorageClass has a dynamic provisioner', () => {
    const provided = (provisioner: string) =>
      found([volume({ capacity: { storage: '5Gi' } })], {}, [
        { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name: 'manual' }, provisioner },
      ]);
    expect([provided('ebs.csi.aws.com').length, provided('kubernetes.io/no-provisioner').length]).toEqual([0, 1]);
  });

  test('stays silent when a StorageClass has too many different claims to tell which one a PersistentVolume is for', () => {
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
