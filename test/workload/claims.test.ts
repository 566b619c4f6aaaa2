import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { StatefulWorkload } from '../../src';
import { chart, db, pod, refusal, ruleIds, set } from '../support';

describe('StatefulWorkload.claim()', () => {
  function workload() {
    const scope = chart();
    const db2 = new StatefulWorkload(scope, 'db', { replicas: 3, runAs: 1 });
    const main = db2.addContainer({ image: 'example/db:1', readiness: kplus.Probe.fromCommand(['true']) });
    return { scope, workload: db2, main };
  }

  test('renders a volume claim template with the size, class, access modes, metadata, volume selector and data source', () => {
    const { scope, workload: w, main } = workload();
    w.claim('data', {
      storage: Size.mebibytes(1536),
      storageClassName: 'fast',
      accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE_POD],
      labels: { tier: 'hot' },
      annotations: { backup: 'yes' },
      volumeLabels: { rack: 'a' },
      dataSource: { kind: 'VolumeSnapshot', name: 'yesterday', apiGroup: 'snapshot.storage.k8s.io' },
    }).mount(main, '/data');
    expect(set(scope).spec.volumeClaimTemplates).toEqual([
      {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: {
          name: 'data',
          labels: { tier: 'hot' },
          annotations: {
            'backup': 'yes',
            'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
            'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
          },
        },
        spec: {
          accessModes: ['ReadWriteOncePod'],
          storageClassName: 'fast',
          volumeMode: 'Filesystem',
          resources: { requests: { storage: '1536Mi' } },
          selector: { matchLabels: { rack: 'a' } },
          dataSource: { kind: 'VolumeSnapshot', name: 'yesterday', apiGroup: 'snapshot.storage.k8s.io' },
        },
      },
    ]);
  });

  test('renders volumeAttributesClassName, with a warning on Kubernetes versions that do not support it by default', () => {
    const warned = (kubernetesVersion: string) => {
      const it = db({ kubernetesVersion });
      it.workload
        .claim('fast', { storage: Size.gibibytes(1), volumeAttributesClassName: 'gold' })
        .mount(it.container, '/fast');
      expect(set(it.chart).spec.volumeClaimTemplates[1].spec.volumeAttributesClassName).toBe('gold');
      return ruleIds(it.workload, 'warning');
    };
    expect(['1.28', '1.33', '1.34'].map(warned)).toEqual([['unknown-field'], ['vct-attributes-class-gated'], []]);
  });

  test('returns a claim that container.mount() accepts, and adds no pod volume for it', () => {
    const { scope, workload: w, main } = workload();
    const data = w.claim('data', { storage: Size.gibibytes(1) });
    main.mount('/data', data);
    expect(data.asVolume().name).toBe('data');
    expect([pod(scope).containers[0].volumeMounts, pod(scope).volumes]).toEqual([
      [{ name: 'data', mountPath: '/data' }],
      undefined,
    ]);
  });

  test('returns a claim that can be mounted in a container and an init container with different options', () => {
    const { scope, workload: w, main } = workload();
    const init = w.addInitContainer({ image: 'example/init:1' });
    w.claim('data', { storage: Size.gibibytes(1) })
      .mount(main, '/data', { subPath: 'db' })
      .mount(init, '/data', { readOnly: true });
    const spec = pod(scope);
    expect(spec.containers[0].volumeMounts).toEqual([{ name: 'data', mountPath: '/data', subPath: 'db' }]);
    expect(spec.initContainers[0].volumeMounts).toEqual([{ name: 'data', mountPath: '/data', readOnly: true }]);
    expect(spec.volumes).toBeUndefined();
  });

  test('keeps the order of the mounts when a claim is mounted between other volumes', () => {
    const { scope, workload: w, main } = workload();
    main.mount('/a', kplus.Volume.fromEmptyDir(scope, 'a', 'a'));
    main.mount('/data', w.claim('data', { storage: Size.gibibytes(1) }));
    main.mount('/b', kplus.Volume.fromEmptyDir(scope, 'b', 'b'));
    const spec = pod(scope);
    expect(spec.containers[0].volumeMounts.map((m: any) => m.name)).toEqual(['a', 'data', 'b']);
    expect(spec.volumes.map((v: any) => v.name)).toEqual(['a', 'b']);
  });

  test('renders several claim templates in the order of their declaration', () => {
    const { scope, workload: w, main } = workload();
    for (const name of ['log', 'data']) w.claim(name, { storage: Size.gibibytes(1) }).mount(main, `/${name}`);
    expect(set(scope).spec.volumeClaimTemplates.map((c: any) => c.metadata.name)).toEqual(['log', 'data']);
    expect(w.identity.pod(2).claims).toEqual(['log-db-2', 'data-db-2']);
  });

  test('attaches a claim in Block mode as a volume device', () => {
    const { scope, workload: w, main } = workload();
    w.claim('raw', { storage: Size.gibibytes(1), volumeMode: kplus.PersistentVolumeMode.BLOCK }).attach(
      main,
      '/dev/xvda',
    );
    expect(pod(scope).containers[0].volumeDevices).toEqual([{ name: 'raw', devicePath: '/dev/xvda' }]);
    expect(ruleIds(w)).toEqual([]);
  });

  test('rejects a claim in Block mode that is mounted as a file system', () => {
    const { workload: w, main } = workload();
    w.claim('raw', { storage: Size.gibibytes(1), volumeMode: kplus.PersistentVolumeMode.BLOCK }).mount(main, '/data');
    expect(ruleIds(w)).toEqual(['block-mode-device']);
  });

  test('rejects a claim that no container mounts', () => {
    const { workload: w } = workload();
    w.claim('data', { storage: Size.gibibytes(1) });
    expect(ruleIds(w)).toEqual(['vct-unmounted']);
  });

  test('rejects two claims with the same name, with no other finding', () => {
    const { chart: scope, workload: w, container } = db();
    w.claim('data', { storage: Size.gibibytes(2) }).mount(container, '/more');
    expect(refusal(scope)).toContain('[test/db] vct-duplicate-name: StatefulSet prod/db claim("data")');
    expect(ruleIds(w)).toEqual(['vct-duplicate-name']);
  });

  test('renders label expressions for the volume selector, and a dataSourceRef of any kind', () => {
    const { scope, workload: w, main } = workload();
    w.claim('data', {
      storage: Size.gibibytes(1),
      volumeLabels: { rack: 'a' },
      volumeLabelExpressions: [
        kplus.LabelExpression.in('tier', ['hot', 'warm']),
        kplus.LabelExpression.doesNotExist('retired'),
      ],
      dataSourceRef: { kind: 'Backup', name: 'yesterday', apiGroup: 'backup.example.com', namespace: 'backups' },
    }).mount(main, '/data');
    expect(set(scope).spec.volumeClaimTemplates[0].spec).toEqual({
      accessModes: ['ReadWriteOnce'],
      volumeMode: 'Filesystem',
      resources: { requests: { storage: '1Gi' } },
      selector: {
        matchLabels: { rack: 'a' },
        matchExpressions: [
          { key: 'tier', operator: 'In', values: ['hot', 'warm'] },
          { key: 'retired', operator: 'DoesNotExist' },
        ],
      },
      dataSourceRef: { kind: 'Backup', name: 'yesterday', apiGroup: 'backup.example.com', namespace: 'backups' },
    });
  });

  describe('given invalid options', () => {
    const errors = (options: any) => {
      const { workload: w, main } = workload();
      w.claim('d', options).mount(main, '/d');
      return w.findings
        .filter((f) => f.severity === 'error')
        .map(({ ruleId, path, message, fix }) => ({ ruleId, path, message, fix }));
    };

    test.each([
      ['a missing size', {}, 'expected a Size, got nothing: the API server rejects a PVC without a size'],
      [
        'a call without options',
        undefined,
        'expected a Size, got nothing: the API server rejects a PVC without a size',
      ],
      [
        'a size that is a string',
        { storage: '10Gi' },
        'expected a Size, got "10Gi": the API server rejects a PVC without a size',
      ],
    ])('rejects %s, and names the storage field', (_, options, message) => {
      expect(errors(options)).toEqual([
        {
          ruleId: 'declaration',
          path: 'claim("d").storage',
          message,
          fix: 'write a Size, for example storage: Size.gibibytes(10)',
        },
      ]);
    });

    test('rejects a size that is not a whole number of kibibytes, and suggests one that is', () => {
      expect(errors({ storage: Size.tebibytes(0.3) })).toEqual([
        {
          ruleId: 'declaration',
          path: 'claim("d").storage',
          message:
            '322122547.2 KiB is not a whole number: the size would be rounded, and would differ from the size that you declared',
          fix: 'write a whole number of a smaller unit, for example Size.mebibytes(314573)',
        },
      ]);
      expect(errors({ storage: Size.tebibytes(0.5) })).toEqual([]);
    });

    test('rejects dataSource together with dataSourceRef', () => {
      const source = { kind: 'VolumeSnapshot', name: 'a', apiGroup: 'snapshot.storage.k8s.io' };
      expect(
        errors({ storage: Size.gibibytes(1), dataSource: source, dataSourceRef: { ...source, name: 'b' } }).map(
          (f) => f.path,
        ),
      ).toEqual(['claim("d").dataSourceRef']);
    });
  });

  test('rejects claims of two StatefulSets whose PVCs would have the same name', () => {
    const scope = chart();
    const one = db({}, scope, 'b');
    const two = db({}, scope, 'a-b');
    one.workload.claim('data-a', { storage: Size.gibibytes(1) }).mount(one.container, '/more');
    expect(ruleIds(two.workload).concat(ruleIds(one.workload))).toContain('pvc-name-collision');
  });

  test('returns a claim whose mount() and attach() throw a helpful error if the container is missing', () => {
    const claim = workload().workload.claim('data', { storage: Size.gibibytes(1) });
    expect(() => claim.mount(undefined as any, '/data')).toThrow(
      'claim "data": mount() was called without a container; write mount(container, path) with the container that addContainer() returned',
    );
    expect(() => claim.attach(undefined as any, '/dev/xvda')).toThrow(
      'claim "data": attach() was called without a container',
    );
  });
});
