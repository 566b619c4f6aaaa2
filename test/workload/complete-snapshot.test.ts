import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ApiObject, Chart, Cron, Duration, Helm, Include, JsonPatch, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as fc from 'fast-check';
import {
  ClaimRetention,
  ClusterContext,
  CoreDnsPatch,
  DnsPlatform,
  DnsScope,
  IdentitySnapshot,
  Keep,
  ManifestDiff,
  Members,
  StatefulWorkload,
  UpdatePolicy,
} from '../../src';
import { isFirstStartService } from '../../src/model/objects/network/helper-connections';
import { type FieldPath, type Json, formatPath, valueAt } from '../../src/model/values/json';
import { VALID, validSet } from '../rules/harness';
import { sampleSize } from '../sample';
import { declaredPostgres } from '../servers/every-class';
import { chart, db } from '../support';

const textOf = (scope: Chart) => IdentitySnapshot.complete(scope).text;

function chartOf(objects: readonly Json[]): Chart {
  const scope = new Chart(Testing.app(), 'test');
  objects.forEach((object, i) => new ApiObject(scope, `${i}`, object));
  return scope;
}

describe('the text of IdentitySnapshot.complete()', () => {
  test('shows the Services, the volumes, and the start and update order of a workload', () => {
    const scope = chart();
    const workload = new StatefulWorkload(scope, 'db', {
      replicas: 2,
      runAs: 1000,
      minReady: Duration.seconds(30),
      claimRetention: { whenDeleted: ClaimRetention.DELETE },
    });
    const server = workload.addContainer({
      image: 'example/db:1',
      args: ['--dir', '/data/files'],
      ports: [{ name: 'sql', number: 5432 }],
    });
    workload
      .claim('data', { storage: Size.gibibytes(10), storageClassName: 'ssd' })
      .mount(server, '/data', { subPath: 'v2' });
    workload.addClientService({ name: 'db-rw', ordinal: 0 });
    expect(textOf(scope)).toBe(`StatefulSet prod/db
  headless Service  db.prod.svc.cluster.local
                    port sql 5432
  Service           db-rw.prod.svc.cluster.local
                    port sql 5432 (targetPort sql)
                    selects only db-0
  selector          app.kubernetes.io/instance=db, app.kubernetes.io/name=db
  volume            data: 10Gi, ReadWriteOnce, StorageClass ssd
                    annotations argocd.argoproj.io/compare-options=IgnoreExtraneous, argocd.argoproj.io/sync-options=Prune=false,Delete=false
                    mounted at /data (subPath v2) in main
                    --dir=/data/files
  retention         PVCs are kept on a scale-down, and deleted when the StatefulSet is deleted
  policy            OrderedReady, RollingUpdate, minReadySeconds 30
  budget            db: maxUnavailable 1 of 2: a drain may take 1 (AlwaysAllow)
  start             0, then 1, each when the one before is ready
  update            1, then 0, each when the one before is ready
  scale down        1, then 0, each when the one before is gone
  #  pod   fqdn                            claims
  0  db-0  db-0.db.prod.svc.cluster.local  data-db-0
  1  db-1  db-1.db.prod.svc.cluster.local  data-db-1
`);
  });

  test('shows when a patch has removed clusterIP: None, or changed the selector of the Service', () => {
    const { chart: scope, workload } = db();
    workload.service.addJsonPatch(
      JsonPatch.remove('/spec/clusterIP'),
      JsonPatch.replace('/spec/selector', { app: 'x' }),
    );
    expect(textOf(scope).split('\n').slice(1, 4)).toEqual([
      '  Service           db.prod.svc.cluster.local (named by serviceName, but not headless)',
      '                    port sql 5432',
      '                    selects app=x, which the pod template does not match',
    ]);
  });

  test('does not claim that pods are updated one by one with maxUnavailable', () => {
    const { chart: scope } = db({ replicas: 5, updatePolicy: UpdatePolicy.rolling({ maxUnavailable: 2 }) });
    expect(textOf(scope)).toContain('update            4 down to 0, up to 2 at once if the cluster supports');
  });

  test('does not guess a namespace that is not set', () => {
    const { chart: scope } = db({}, new Chart(Testing.app(), 'test'));
    expect(textOf(scope)).toMatch(/^StatefulSet db\n {2}headless Service {2}db\.<namespace>\.svc\.cluster\.local\n/);
  });

  test('shows a Service that selects a label that the pods get at run time', () => {
    const { objects, service } = validSet();
    const spec = { selector: { app: 'web', role: 'leader' } };
    const leader = { ...service, metadata: { name: 'leader', namespace: 'prod' }, spec };
    expect(textOf(chartOf([...objects, leader]))).toContain('Service           leader.prod.svc.cluster.local\n');
  });

  test('shows the driver and volume handle of a PersistentVolume, but no option that may hold a password', () => {
    const spec = {
      capacity: { storage: '5Gi' },
      accessModes: ['ReadWriteMany'],
      mountOptions: ['password=hunter2'],
      csi: { driver: 'smb.csi.k8s.io', volumeHandle: 'share-1', volumeAttributes: { password: 'hunter2' } },
    };
    const volume = { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'share' }, spec };
    expect(textOf(chartOf([volume, ...validSet().objects])).split('\n\n')[1]).toBe(`PersistentVolume share
  volume            5Gi, ReadWriteMany, no StorageClass
                    csi, driver smb.csi.k8s.io, volumeHandle share-1
                    reclaim policy Retain
`);
  });

  test('does not depend on the order of the declarations', () => {
    const inOrder = (...ids: string[]) => {
      const scope = chart();
      ids.forEach((id) => db({}, scope, id));
      return textOf(scope);
    };
    expect(inOrder('b', 'a')).toBe(inOrder('a', 'b'));
  });

  test('is also available as JSON', () => {
    const [block] = JSON.parse(IdentitySnapshot.complete(db({ untracked: false }).chart).json);
    expect(block).toMatchObject({ kind: 'StatefulSet', namespace: 'prod', name: 'db' });
    expect(block.facts).toContainEqual({
      label: 'volume',
      values: ['data: 1Gi, ReadWriteOnce, default StorageClass', 'mounted at /data in main'],
    });
    expect(block.pods[2]).toEqual({
      ordinal: 2,
      pod: 'db-2',
      fqdn: 'db-2.db.prod.svc.cluster.local',
      claims: ['data-db-2'],
    });
  });
});

describe('IdentitySnapshot.complete()', () => {
  const folder = mkdtempSync(join(tmpdir(), 'snapshot-'));
  const manifests = join(folder, 'web.yaml');
  beforeAll(() => writeFileSync(manifests, VALID));
  afterAll(() => rmSync(folder, { recursive: true }));

  test('covers a StatefulSet from a cdk8s Include, using the cluster domain of the app', () => {
    const app = Testing.app();
    app.node.setContext(ClusterContext.CLUSTER_DOMAIN, 'k8s.example.org');
    const scope = new Chart(app, 'test');
    new Include(scope, 'web', { url: manifests });
    expect(textOf(scope)).toContain('0  web-0  web-0.web.prod.svc.k8s.example.org  data-web-0');
  });

  test('covers a StatefulSet from a Helm chart', () => {
    const helmExecutable = join(folder, 'helm');
    writeFileSync(helmExecutable, `#!/bin/sh\ncat '${manifests}'\n`, { mode: 0o755 });
    const scope = chart();
    new Helm(scope, 'web', { chart: 'web', helmExecutable });
    expect(textOf(scope)).toContain('mounted at /usr/share/nginx/html in web');
  });

  test('covers a cdk8s-plus StatefulSet without changing what it renders', () => {
    const declared = () => {
      const scope = chart();
      const containers = [{ image: 'example/db:1', portNumber: 5432 }];
      new kplus.StatefulSet(scope, 'db', { metadata: { name: 'db' }, replicas: 2, spread: true, containers });
      return scope;
    };
    const scope = declared();
    expect(textOf(scope)).toMatch(/^StatefulSet prod\/db\n.*\n {20}port 5432\n/);
    expect(Testing.synth(scope)).toEqual(Testing.synth(declared()));
  });

  test('lists the DNS names that a CoreDnsPatch covers, even if the patch is in a separate chart', () => {
    const covered = (scope?: DnsScope) => {
      const app = Testing.app();
      const dns = new Chart(app, 'dns');
      new CoreDnsPatch(dns, 'coredns', {
        platform: DnsPlatform.aks(),
        ownsConfiguration: true,
        services: ['mq.other'],
        scope,
        key: scope && 'shop',
      });
      db({}, new Chart(app, 'app', { namespace: 'prod' }));
      return textOf(dns);
    };
    expect(covered()).toBe(`CoreDnsPatch
  covers            db.prod.svc.cluster.local
                    mq.other.svc.cluster.local
`);
    expect(covered(DnsScope.NAMESPACE)).toContain('covers            other.svc.cluster.local\n');
  });

  test('shows a single workload with the Services of its chart that select it, and without other workloads', () => {
    const { chart: scope, workload } = db();
    db({}, scope, 'other');
    new kplus.Service(scope, 'front', { metadata: { name: 'front' }, selector: workload, ports: [{ port: 5432 }] });
    const { text } = IdentitySnapshot.complete(workload);
    expect(text).toContain('Service           front.prod.svc.cluster.local');
    expect(text).not.toContain('other');
  });

  test('throws for a scope without a StatefulSet or a CoreDnsPatch', () => {
    const scope = chart();
    new kplus.Deployment(scope, 'web', { containers: [{ image: 'example/web:1' }] });
    expect(() => textOf(scope)).toThrow('"test" contains no StatefulSet and no CoreDnsPatch');
    expect(() => IdentitySnapshot.complete(Testing.app())).toThrow('the app contains no StatefulSet');
  });
});

describe('the complete identity snapshot compared with diff', () => {
  /** Sets a field of one object, or removes it if `value` is undefined. An empty path stands for the whole object. */
  interface Edit {
    readonly object: number;
    readonly path: FieldPath;
    readonly value?: unknown;
  }

  const POD = ['spec', 'template', 'spec'];
  const CLAIM = ['spec', 'volumeClaimTemplates', 0];
  /** Fields that the manifests below do not have, or values that changing the existing ones would not reach. */
  const SETTINGS: Record<string, Array<[FieldPath, unknown]>> = {
    StatefulSet: [
      [['spec', 'ordinals'], { start: 1 }],
      [['spec', 'replicas'], 1],
      [['spec', 'revisionHistoryLimit'], 3],
      [['spec', 'podManagementPolicy'], 'OrderedReady'],
      [['spec', 'persistentVolumeClaimRetentionPolicy'], { whenScaled: 'Delete' }],
      [['spec', 'persistentVolumeClaimRetentionPolicy'], { whenDeleted: 'Delete' }],
      [['spec', 'selector', 'matchExpressions'], [{ key: 'tier', operator: 'DoesNotExist' }]],
      [[...CLAIM, 'metadata', 'labels'], { team: 'a' }],
      [[...CLAIM, 'metadata', 'annotations'], { note: 'a' }],
      [[...CLAIM, 'spec', 'storageClassName'], ''],
      [[...CLAIM, 'spec', 'storageClassName'], 'hdd'],
      [[...CLAIM, 'spec', 'volumeMode'], 'Block'],
      [[...CLAIM, 'spec', 'resources', 'limits'], { storage: '90Gi' }],
      [[...CLAIM, 'spec', 'dataSource'], { kind: 'PersistentVolumeClaim', name: 'old' }],
      [[...POD, 'containers', 0, 'volumeMounts', 0, 'subPath'], 'v2'],
      [[...POD, 'containers', 0, 'volumeMounts', 0, 'readOnly'], true],
    ],
    Service: [
      [['spec', 'clusterIP'], 'None'],
      [['spec', 'clusterIP'], '10.96.0.9'],
      [['spec', 'type'], 'LoadBalancer'],
      [['spec', 'type'], 'ExternalName'],
      [['spec', 'selector', 'role'], 'leader'],
      [['spec', 'ports', 0, 'targetPort'], 'other'],
    ],
    PodDisruptionBudget: [
      [['spec', 'maxUnavailable'], '100%'],
      [['spec', 'selector', 'matchLabels', 'role'], 'leader'],
    ],
    PersistentVolumeClaim: [
      [['spec', 'storageClassName'], 'hdd'],
      [['spec', 'resources', 'requests', 'storage'], '1Mi'],
      [['spec', 'volumeName'], 'old'],
    ],
  };

  function quorum(): Json[] {
    const { chart: scope, workload, container } = db({ members: Members.quorum({ bootstrapTogether: true }) });
    const shared = new kplus.PersistentVolumeClaim(scope, 'shared', {
      metadata: { name: 'shared', annotations: Keep.annotations() },
      storage: Size.gibibytes(5),
      accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_MANY],
    });
    container.mount('/shared', kplus.Volume.fromPersistentVolumeClaim(scope, 'volume', shared));
    workload.addClientService();
    return Testing.synth(scope);
  }

  function postgres(): Json[] {
    const scope = chart();
    declaredPostgres(scope, {
      replicas: 2,
      storage: Size.gibibytes(10),
      backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(20) },
    });
    // Comparing the scripts would take most of the time.
    return Testing.synth(scope).filter(({ kind }) => kind in SETTINGS);
  }

  /** The paths of a field and of everything below it. */
  function pathsFrom(object: Json, path: FieldPath): FieldPath[] {
    const value = valueAt(object, path);
    if (value === undefined) return [];
    const keys = typeof value === 'object' ? Object.keys(value) : [];
    return [path, ...keys.flatMap((key) => pathsFrom(object, [...path, Array.isArray(value) ? Number(key) : key]))];
  }

  /** Where an object has names, selectors, Services, volumes or order. */
  function identityFields(object: Json): FieldPath[] {
    const names = [
      ['metadata', 'name'],
      ['metadata', 'namespace'],
    ];
    const fields = Object.keys(object.spec).filter((field) => field !== 'template');
    const ofSpec = fields.map((field) => ['spec', field]);
    if (object.kind !== 'StatefulSet') return [...names, ...ofSpec];

    const { volumes = [], containers } = object.spec.template.spec;
    const isData = (name: string) =>
      name === 'data' || volumes.some((each: Json) => each.name === name && each.persistentVolumeClaim);
    const among = (path: FieldPath, wanted: (name: string) => boolean): FieldPath[] =>
      (valueAt(object, path) ?? []).flatMap(({ name }: Json, i: number) => (wanted(name) ? [[...path, i]] : []));
    return [
      ...names,
      ...ofSpec,
      ['spec', 'template', 'metadata', 'labels'],
      ...among([...POD, 'volumes'], isData),
      ...containers.flatMap((_: Json, i: number) => among([...POD, 'containers', i, 'volumeMounts'], isData)),
      ...among([...POD, 'containers', 0, 'env'], (name) => name === 'PGDATA'),
    ];
  }

  function otherValue(value: unknown): unknown {
    if (typeof value === 'number') return value + 1;
    if (typeof value === 'boolean') return !value;
    return /^\d/.test(String(value)) ? `1${value}` : `${value}2`;
  }

  function editsOf(objects: readonly Json[]): Edit[] {
    return objects.flatMap((each, object) => {
      // The snapshot leaves out these Services, which no client uses.
      if (isFirstStartService(each)) return [];
      const paths = identityFields(each).flatMap((path) => pathsFrom(each, path));
      // The type of a claim template is ignored by the API server, and cdk8s would generate a missing name.
      const meaningful = paths.filter((path) => !['apiVersion', 'kind'].includes(String(path.at(-1))));
      const removable = meaningful.filter((path) => formatPath(path) !== 'metadata.name');
      const scalars = meaningful.filter((path) => typeof valueAt(each, path) !== 'object');
      return [
        { object, path: [] },
        ...removable.map((path) => ({ object, path })),
        ...scalars.map((path) => ({ object, path, value: otherValue(valueAt(each, path)) })),
        ...SETTINGS[each.kind].map(([path, value]) => ({ object, path, value })),
      ];
    });
  }

  function edited(objects: readonly Json[], edits: readonly Edit[]): Json[] {
    const copies: Json[] = JSON.parse(JSON.stringify(objects));
    const removed = new Set(edits.filter(({ path }) => path.length === 0).map(({ object }) => object));
    for (const { object, path, value } of edits.filter((edit) => edit.path.length > 0)) {
      const [holder, key] = [valueAt(copies[object], path.slice(0, -1)), path.at(-1)!];
      // An earlier edit may have removed the holder.
      if (holder === undefined) continue;
      if (value !== undefined) holder[key] = JSON.parse(JSON.stringify(value));
      else if (Array.isArray(holder)) holder.splice(Number(key), 1);
      else delete holder[key];
    }
    return copies.filter((_, i) => !removed.has(i));
  }

  function snapshotOf(objects: readonly Json[]): string {
    return objects.some(({ kind }) => kind === 'StatefulSet') ? textOf(chartOf(objects)) : 'no StatefulSet';
  }

  /** The words by which a snapshot names an object. */
  function title({ kind, metadata: { name } }: Json): string {
    if (kind === 'Service') return ` ${name}.prod.svc.cluster.local`;
    return kind === 'PodDisruptionBudget' ? `budget            ${name}:` : `${kind} prod/${name}\n`;
  }

  /** What `diff` rejects or calls a hazard. Before Kubernetes 1.33, the most fields are immutable. */
  function dangers(before: Json[], after: Json[]): string[] {
    const { changes } = new ManifestDiff({ kubernetesVersion: '1.32' }).compareObjects(before, after);
    const dangerous = changes.filter(({ effect }) => effect === 'rejected' || effect === 'hazard');
    return dangerous.map(({ ruleId, kind, name, path, message }) => `${ruleId} ${kind} ${name} ${path}: ${message}`);
  }

  describe.each([
    ['a quorum workload with a shared PVC', quorum],
    ['Postgres with backups', postgres],
  ])('for %s', (_, declare) => {
    let base: Json[];
    let edits: Edit[];
    beforeAll(() => {
      base = declare();
      edits = editsOf(base);
    });

    test('a single edit that leaves the snapshot unchanged is never a hazard or a rejected change in diff', () => {
      const known = snapshotOf(base);
      const unnoticed = edits.map((edit) => edited(base, [edit])).filter((after) => snapshotOf(after) === known);
      expect(unnoticed.flatMap((after) => dangers(base, after))).toEqual([]);
      expect(edits.length - unnoticed.length).toBeGreaterThan(100);
    });

    test('the snapshot changes whenever diff reports a hazard or a rejected change, also after an earlier random edit', async () => {
      const some = (maxLength: number) => fc.array(fc.constantFrom(...edits), { minLength: 1, maxLength });
      let dangerous = 0;
      await fc.assert(
        fc.property(some(1), some(2), (first, second) => {
          const [before, after] = [edited(base, first), edited(base, [...first, ...second])];
          const known = snapshotOf(before);
          // A Service or PodDisruptionBudget that no longer belongs to the StatefulSet is not covered.
          const isCovered = ({ object }: Edit) => object !== first[0].object && known.includes(title(base[object]));
          fc.pre(second.every(isCovered));
          const found = dangers(before, after);
          dangerous += Number(found.length > 0);
          if (snapshotOf(after) === known) expect(found).toEqual([]);
        }),
        { numRuns: 40 },
      );
      expect(dangerous).toBeGreaterThan(10);
    });

    test('the snapshot stays the same for a new image, new resources and other labels', async () => {
      const word = fc.stringMatching(/^[a-z]{1,8}$/);
      const image = fc.oneof(
        fc.constantFrom('postgres:18.1', 'redis:8.2'),
        word.map((name) => `example.com/${name}:1`),
      );
      await fc.assert(
        fc.property(image, fc.integer({ min: 1, max: 64 }), word, word, (newImage, gibibytes, key, value) => {
          const after = edited(base, []);
          const label = { [`example.com/${key}`]: value };
          for (const { metadata } of after) metadata.labels = { ...metadata.labels, ...label };
          const { template } = after.find(({ kind }) => kind === 'StatefulSet').spec;
          Object.assign(template.metadata.labels, label);
          for (const container of template.spec.containers) {
            Object.assign(container, { image: newImage, resources: { limits: { memory: `${gibibytes}Gi` } } });
          }
          expect(snapshotOf(after)).toBe(snapshotOf(base));
        }),
        { numRuns: sampleSize(10) },
      );
    });
  });
});

describe('the complete snapshot', () => {
  const settingIn = (value: string) => {
    const scope = chart();
    const workload = new StatefulWorkload(scope, 'db', { runAs: 1000 });
    const envVariables = { DSN: kplus.EnvValue.fromValue(value) };
    const server = workload.addContainer({ image: 'example/db:1', envVariables, args: ['--db', value] });
    workload.claim('data', { storage: Size.gibibytes(1) }).mount(server, '/data');
    expect(IdentitySnapshot.complete(scope).json).not.toContain('Summer2001');
    return [...textOf(scope).matchAll(/(?:DSN|--db)=(.*)/g)].map(([, shown]) => shown);
  };

  test.each([
    '/data/app.db?_auth_user=admin&_auth_pass=Summer2001',
    '/data/app.db;USER=sa;PASSWORD=Summer2001',
    '/data/app.db,user=sa,password=Summer2001',
  ])('shows only the path of the setting %s', (value) => {
    expect(settingIn(value)).toEqual(['/data/app.db', '/data/app.db']);
  });

  test.each(['/data/a;/data/b', '/data/a,/data/b', '/data/a,size=10GB', '/data/year=2026'])(
    'shows the whole setting %s, which has no secret',
    (value) => expect(settingIn(value)).toEqual([value, value]),
  );

  test('shows the external host name of each pod', () => {
    const scope = chart();
    const workload = new StatefulWorkload(scope, 'db', { replicas: 2, runAs: 1000 });
    workload.addContainer({ image: 'example/db:1', ports: [{ name: 'sql', number: 5432 }] });
    workload.addExternalServices({ host: 'db-{ordinal}.example.com', port: 'sql' });
    expect(textOf(scope).match(/external host name .*/g)).toEqual([
      'external host name db-0.example.com',
      'external host name db-1.example.com',
    ]);
  });

  const listOf = (items: readonly Json[]) => ({ apiVersion: 'v1', kind: 'List', items });

  test('describes a StatefulSet and its Service in a List as it does outside one', () => {
    const { objects } = validSet('db');
    const expected = textOf(chartOf(objects));
    expect(expected).toContain('StatefulSet ');
    expect(textOf(chartOf([listOf(objects)]))).toBe(expected);
    expect(textOf(chartOf([listOf([listOf(objects)])]))).toBe(expected);
    const typed = objects.map(({ kind, apiVersion, ...item }: Json) => ({
      apiVersion,
      kind: `${kind}List`,
      items: [item],
    }));
    expect(textOf(chartOf(typed))).toBe(expected);
  });

  test('stays as it is stored if the Lists of a chart have no StatefulSet', () => {
    const { objects } = validSet('db');
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'other' } };
    expect(textOf(chartOf([...objects, listOf([namespace])]))).toBe(textOf(chartOf(objects)));
  });
});
