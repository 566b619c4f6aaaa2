import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ApiObject, App, Chart, Cron, Include, JsonPatch, Lazy, Size, Yaml } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { loadAll } from 'js-yaml';
import {
  ClaimRetention,
  ClusterContext,
  Credentials,
  FastApp,
  Keep,
  Postgres,
  PostgresProps,
  StatefulWorkload,
  StatefulWorkloadProps,
} from '../../../src';

const SYNC = 'argocd.argoproj.io/sync-options';
const COMPARE = 'argocd.argoproj.io/compare-options';
const FLUX = 'kustomize.toolkit.fluxcd.io/prune';
const HELM = 'helm.sh/resource-policy';
const KEPT = { [COMPARE]: 'IgnoreExtraneous', [SYNC]: 'Prune=false,Delete=false', [HELM]: 'keep', [FLUX]: 'disabled' };
const DISPOSABLE: StatefulWorkloadProps = {
  claimRetention: { whenDeleted: ClaimRetention.DELETE },
  acknowledge: { 'pvc-when-deleted-delete': 'this is a preview' },
};
const NAMESPACE = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'prod' } };
const storage = Size.gibibytes(1);

const folder = mkdtempSync(join(tmpdir(), 'kept-'));
afterAll(() => rmSync(folder, { recursive: true }));
beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

const chartIn = (app: App, id = 'app', namespace = 'prod'): Chart => new Chart(app, id, { namespace });
const addNamespace = (chart: Chart, annotations?: Record<string, string>, name = 'prod') =>
  new kplus.Namespace(chart, 'Namespace', { metadata: { name, annotations } });
const addClaim = (chart: Chart, name = 'shared', annotations?: Record<string, string>) =>
  new kplus.PersistentVolumeClaim(chart, `Claim-${name}`, {
    metadata: { name, annotations },
    accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_MANY],
    storage,
  });

function withoutVolume(chart: Chart, props: StatefulWorkloadProps = {}, id = 'db'): StatefulWorkload {
  const workload = new StatefulWorkload(chart, id, { replicas: 1, runAs: 1000, ...props });
  workload.addContainer({ image: 'example.com/db:1.0' });
  return workload;
}

function withTemplate(chart: Chart, props: StatefulWorkloadProps = {}, id = 'db'): StatefulWorkload {
  const workload = withoutVolume(chart, props, id);
  workload.claim('data', { storage }).mount(workload.containers[0], '/data');
  return workload;
}

function sharedVolume(workload: StatefulWorkload): kplus.Volume {
  const claim = kplus.PersistentVolumeClaim.fromClaimName(workload, 'Imported', 'shared');
  return kplus.Volume.fromPersistentVolumeClaim(workload, 'Volume', claim, { name: 'shared' });
}

function withSharedClaim(chart: Chart, props: StatefulWorkloadProps = {}): StatefulWorkload {
  const workload = withoutVolume(chart, props);
  workload.containers[0].mount('/shared', sharedVolume(workload), { readOnly: true });
  return workload;
}

function postgres(chart: Chart, { workload, ...props }: Partial<PostgresProps> = {}): Postgres {
  return new Postgres(chart, 'db', {
    version: '17.10-trixie',
    storage,
    credentials: Credentials.fromSecretName('password'),
    workload: { ...workload, acknowledge: { ...workload?.acknowledge, 'server-backup-untested': 'no pod runs' } },
    ...props,
  });
}

const objectsOf = (app: App): any[] => loadAll(app.synthYaml()).filter(Boolean);
const objectOf = (app: App, kind: string): any => objectsOf(app).find((each) => each.kind === kind);

/** The findings of all workloads about keeping an object. */
function findingsIn(app: App): string[] {
  const workloads = app.node.findAll().filter((each) => each instanceof StatefulWorkload);
  return workloads
    .flatMap(({ findings }) => findings)
    .filter(({ ruleId }) => ruleId.startsWith('keep-') || ruleId === 'protection-survives-prune')
    .map(({ severity, ruleId, kind, name }) => `${severity} ${ruleId} ${kind} ${name}`);
}

function appWith(declare: (chart: Chart) => unknown, AppClass = App): App {
  const app = new AppClass();
  declare(chartIn(app));
  return app;
}

const UNKEPT_NAMESPACE = ['error keep-missing Namespace prod'];
const UNKEPT_CLAIM = ['error keep-missing PersistentVolumeClaim shared'];
const backup = { schedule: Cron.daily(), storage };

describe('a Namespace of the app', () => {
  describe.each<[string, (chart: Chart) => unknown]>([
    ['a workload with a volume claim template', withTemplate],
    ['a workload that mounts a PVC', withSharedClaim],
    ['a server', postgres],
    ['two workloads', (chart) => [withTemplate(chart), withTemplate(chart, {}, 'logs')]],
    [
      'a server that deletes its PVCs but has a backup PVC',
      (chart) => postgres(chart, { workload: DISPOSABLE, backup }),
    ],
    ['a preview and a lasting workload', (chart) => [withTemplate(chart, DISPOSABLE), withTemplate(chart, {}, 'logs')]],
    ['a protected workload without PVCs', (chart) => withoutVolume(chart, { preventDeletion: true })],
    [
      'a protected workload that deletes its PVCs',
      (chart) => withTemplate(chart, { ...DISPOSABLE, preventDeletion: true }),
    ],
    [
      'a protected workload of another chart',
      (chart) => withTemplate(chartIn(App.of(chart), 'db'), { preventDeletion: true }),
    ],
    ['a workload that states no namespace', (chart) => withTemplate(new Chart(App.of(chart), 'db'))],
  ])('with %s', (_, declare) => {
    test('gets one error if it lacks the annotations', () => {
      expect(findingsIn(appWith((chart) => [addNamespace(chart), declare(chart)]))).toEqual(UNKEPT_NAMESPACE);
    });

    test('has no finding with Keep.annotations()', () => {
      const app = appWith((chart) => [addNamespace(chart, Keep.annotations()), declare(chart)]);
      expect(findingsIn(app)).toEqual([]);
      expect(objectOf(app, 'Namespace').metadata.annotations).toEqual(KEPT);
    });
  });

  test.each<[string, (chart: Chart) => unknown]>([
    ['a workload without PVCs', withoutVolume],
    ['a workload that deletes its PVCs', (chart) => withTemplate(chart, DISPOSABLE)],
    ['a server that deletes its PVCs', (chart) => postgres(chart, { workload: DISPOSABLE })],
    ['a workload of another namespace', (chart) => withTemplate(chart, { metadata: { namespace: 'staging' } })],
    ['a workload that was removed again', (chart) => chart.node.tryRemoveChild(withTemplate(chart).node.id)],
  ])('needs and gets no annotations if the app has only %s', (_, declare) => {
    const app = appWith((chart) => [addNamespace(chart), declare(chart)]);
    expect(objectOf(app, 'Namespace').metadata.annotations).toBeUndefined();
  });

  test('needs no annotations if its chart names another cluster', () => {
    const app = new App();
    const [east, west] = ['east', 'west'].map((cluster) => {
      const chart = chartIn(app, cluster);
      chart.node.setContext(ClusterContext.CLUSTER, cluster);
      return chart;
    });
    withTemplate(east);
    addNamespace(west);
    expect(findingsIn(app)).toEqual([]);
  });

  test('fails the synth with the line to write', () => {
    expect(() => appWith((chart) => [addNamespace(chart), withTemplate(chart)]).synthYaml()).toThrow(
      'keep-missing: Namespace prod metadata.annotations: it has no value for Prune and Delete in argocd.argoproj.io/sync-options, ' +
        'kustomize.toolkit.fluxcd.io/prune, helm.sh/resource-policy, so removing it or deleting this app deletes the Namespace with all data in it, ' +
        'also that of other apps; write annotations: Keep.annotations() in the metadata of app/Namespace; for previews, see ',
    );
  });

  test('keeps its annotations when its last workload leaves', () => {
    const app = appWith((chart) => addNamespace(chart, Keep.annotations()));
    expect(objectOf(app, 'Namespace').metadata.annotations).toEqual(KEPT);
  });

  test.each<[string, StatefulWorkloadProps, string[]]>([
    ['states no namespace', {}, []],
    ['states its namespace', { metadata: { namespace: 'prod' } }, UNKEPT_NAMESPACE],
  ])('is judged as it should if the workload acknowledges the error and %s', (_, props, expected) => {
    const app = appWith(addNamespace);
    withTemplate(new Chart(app, 'db'), { ...props, acknowledge: { 'keep-missing': 'it runs elsewhere' } });
    expect(findingsIn(app)).toEqual(expected);
  });

  test.each<[Record<string, string>, string[]]>([
    [{ [SYNC]: 'Prune=true,Delete=true', [FLUX]: 'enabled', [HELM]: 'delete' }, []],
    [{ [SYNC]: 'Prune=false,Delete=false', [FLUX]: 'disabled', [HELM]: 'keep' }, []],
    [{ ...KEPT, [SYNC]: 'Prune=confirm' }, ['warning keep-missing Namespace prod']],
    [{ ...KEPT, [SYNC]: 'ServerSideApply=true' }, UNKEPT_NAMESPACE],
    [{ [FLUX]: 'disabled' }, UNKEPT_NAMESPACE],
  ])('with the annotations %j has the findings %j', (own, expected) => {
    expect(findingsIn(appWith((chart) => [addNamespace(chart, own), withTemplate(chart)]))).toEqual(expected);
  });

  test.each(['app', 'other'])('gets a warning if its own values undo preventDeletion in the chart %s', (id) => {
    const app = appWith((chart) => addNamespace(chart, Keep.annotations({ [HELM]: 'delete' })));
    withTemplate((app.node.tryFindChild(id) as Chart) ?? chartIn(app, id), { preventDeletion: true });
    expect(findingsIn(app)).toEqual(['warning protection-survives-prune Namespace prod']);
  });
});

describe('a kept Namespace of a preview', () => {
  const kept = (declare: (chart: Chart) => unknown): App =>
    appWith((chart) => [addNamespace(chart, Keep.annotations()), declare(chart)]);

  test.each<[string, (chart: Chart) => unknown]>([
    ['a workload that deletes its PVCs', (chart) => withTemplate(chart, DISPOSABLE)],
    [
      'such a server and a workload without PVCs',
      (chart) => [postgres(chart, { workload: DISPOSABLE }), withoutVolume(chart, {}, 'web')],
    ],
    ['such a workload and the PVC that it mounts', (chart) => [withSharedClaim(chart, DISPOSABLE), addClaim(chart)]],
  ])('gets a warning if it holds only %s', (_, declare) => {
    expect(findingsIn(kept(declare))).toEqual(['warning keep-disposable Namespace prod']);
  });

  test.each<[string, (chart: Chart) => unknown]>([
    ['another PVC', addClaim],
    ['a lasting workload', (chart) => withTemplate(chart, {}, 'logs')],
    [
      'perhaps a lasting workload without a namespace',
      (chart) => withTemplate(new Chart(App.of(chart), 'logs'), {}, 'logs'),
    ],
  ])('gets no warning if it also holds %s', (_, declare) => {
    expect(findingsIn(kept((chart) => [withTemplate(chart, DISPOSABLE), declare(chart)]))).toEqual([]);
  });
});

describe('a PVC of the app', () => {
  const patch = JsonPatch.add('/spec/template/spec/volumes', [
    { name: 'a', persistentVolumeClaim: { claimName: 'shared' } },
  ]);

  test.each<[string, (workload: StatefulWorkload, volume: kplus.Volume) => unknown]>([
    ['a container', ({ containers }, volume) => containers[0].mount('/shared', volume)],
    ['an init container', (workload, volume) => workload.addInitContainer({ image: 'a:1' }).mount('/shared', volume)],
    ['addVolume()', (workload, volume) => workload.addVolume(volume)],
    ['a JSON patch', ({ statefulSet }) => statefulSet.addJsonPatch(patch)],
  ])('needs the annotations if %s mounts it', (_, mount) => {
    const findingsWith = (annotations?: Record<string, string>): string[] => {
      const app = new App();
      const workload = withoutVolume(chartIn(app));
      mount(workload, sharedVolume(workload));
      addClaim(chartIn(app, 'storage'), 'shared', annotations);
      return findingsIn(app);
    };
    expect([findingsWith(), findingsWith(Keep.annotations())]).toEqual([UNKEPT_CLAIM, []]);
  });

  test('needs the annotations if it is a plain ApiObject without a namespace', () => {
    const app = appWith(withSharedClaim);
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'shared' } };
    new ApiObject(new Chart(app, 'storage'), 'Claim', claim);
    expect(findingsIn(app)).toEqual(UNKEPT_CLAIM);
  });

  test.each<[string, (app: App) => unknown]>([
    ['no pod mounts it', (app) => addClaim(Chart.of(withTemplate(chartIn(app))))],
    ['it has the name of a volume claim template', (app) => addClaim(Chart.of(withTemplate(chartIn(app))), 'data')],
    ['it is in another namespace', (app) => [withSharedClaim(chartIn(app)), addClaim(chartIn(app, 'b', 'staging'))]],
    ['the workload deletes its PVCs', (app) => addClaim(Chart.of(withSharedClaim(chartIn(app), DISPOSABLE)))],
  ])('needs and gets no annotations if %s', (_, declare) => {
    const app = new App();
    declare(app);
    expect(objectOf(app, 'PersistentVolumeClaim').metadata.annotations).toBeUndefined();
  });
});

describe('Keep.annotations()', () => {
  test.each<[Record<string, string>, object]>([
    [{ team: 'shop' }, { team: 'shop' }],
    [{ [HELM]: 'delete' }, { [HELM]: 'delete' }],
    [{ [FLUX]: 'enabled' }, { [FLUX]: 'enabled' }],
    [{ [SYNC]: 'Prune=confirm' }, { [SYNC]: 'Prune=confirm,Delete=false' }],
    [{ [SYNC]: 'Prune=true, Delete=true' }, { [SYNC]: 'Prune=true,Delete=true' }],
    [{ [SYNC]: Lazy.any({ produce: () => 'Validate=false' }) }, { [SYNC]: 'Validate=false,Prune=false,Delete=false' }],
    [{ [COMPARE]: 'ServerSideDiff=true' }, { [COMPARE]: 'ServerSideDiff=true,IgnoreExtraneous' }],
  ])('merges the annotations %j', (own, merged) => {
    const app = appWith((chart) => [addNamespace(chart, Keep.annotations(own)), withTemplate(chart)]);
    expect(objectOf(app, 'Namespace').metadata.annotations).toEqual({ ...KEPT, ...merged });
  });

  test('is suggested with an argument for an object that has other annotations', () => {
    const app = appWith((chart) => [addNamespace(chart, { team: 'shop' }), withTemplate(chart)]);
    expect(() => app.synthYaml()).toThrow('write annotations: Keep.annotations({ /* its annotations so far */ }) in');
  });
});

describe.each([App, FastApp])('Keep.annotate() in a %p', (AppClass) => {
  const OTHER = { ...NAMESPACE, metadata: { name: 'other' } };
  const inList = (kind: string, items: object[]) => (chart: Chart) =>
    new ApiObject(chart, 'List', { apiVersion: 'v1', kind, items });
  const included = (chart: Chart): Include => {
    writeFileSync(join(folder, 'all.yaml'), Yaml.stringify(NAMESPACE, OTHER));
    return new Include(chart, 'All', { url: join(folder, 'all.yaml') });
  };
  const patched = (chart: Chart): void => {
    ApiObject.of(addNamespace(chart, Keep.annotations())).addJsonPatch(JsonPatch.add('/metadata/annotations', {}));
    new ApiObject(chart, 'Other', OTHER);
  };
  const itemsOf = (object: any): any[] => object.items?.flatMap(itemsOf) ?? [object];

  test.each<[string, (chart: Chart) => unknown]>([
    ['from Include', included],
    ['in a List', inList('List', [NAMESPACE, OTHER])],
    ['in a nested List', inList('List', [{ apiVersion: 'v1', kind: 'List', items: [NAMESPACE] }, OTHER])],
    ['in a NamespaceList', inList('NamespaceList', [{ metadata: NAMESPACE.metadata }, { metadata: OTHER.metadata }])],
    ['whose annotations a JSON patch replaces', patched],
  ])('is what the error asks for, and keeps only the named object, for a Namespace %s', (_, declare) => {
    const app = appWith((chart) => [declare(chart), withTemplate(chart)], AppClass);
    expect(() => app.synthYaml()).toThrow("call Keep.annotate(chart, 'Namespace', 'prod') for the chart app");
    Keep.annotate(app.charts[0], 'Namespace', 'prod');
    const byName = Object.fromEntries(
      objectsOf(app)
        .flatMap(itemsOf)
        .map(({ metadata }) => [metadata.name, metadata.annotations]),
    );
    expect([byName.prod, byName.other]).toEqual([KEPT, undefined]);
  });

  test('is what the error asks for if addAnnotation() replaces the sync options of Keep.annotations()', () => {
    const options = 'argocd.argoproj.io/sync-options';
    const app = appWith((chart) => {
      addNamespace(chart, Keep.annotations()).metadata.addAnnotation(options, 'ServerSideApply=true');
      withTemplate(chart);
    }, AppClass);
    expect(() => app.synthYaml()).toThrow("call Keep.annotate(chart, 'Namespace', 'prod') for the chart app");
    Keep.annotate(app.charts[0], 'Namespace', 'prod');
    const { metadata } = objectsOf(app).find(({ kind }) => kind === 'Namespace');
    expect(metadata.annotations).toEqual({ ...KEPT, [options]: 'ServerSideApply=true,Prune=false,Delete=false' });
  });

  test('refuses a name that the scope does not have', () => {
    const app = appWith(included, AppClass);
    expect(() => Keep.annotate(app.charts[0], 'Namespace', 'prd')).toThrow(
      'Keep.annotate(): app has no Namespace named "prd", so nothing would be kept',
    );
  });
});

describe.each([App, FastApp])('the order of the charts of a %p', (AppClass) => {
  const STEPS: Record<string, (chart: Chart) => unknown> = { W: withSharedClaim, N: addNamespace, C: addClaim };

  test.each(['WNC', 'WCN', 'NWC', 'NCW', 'CWN', 'CNW'])('does not hide an error if they are created as %s', (order) => {
    const app = new AppClass();
    for (const id of order) STEPS[id](chartIn(app, id));
    expect(() => app.synthYaml()).toThrow(
      /keep-missing: Namespace prod .*\n.*keep-missing: PersistentVolumeClaim prod\/shared /,
    );
  });

  test('does not hide the error of a Namespace that is declared after the workload has been rendered', () => {
    const app = new AppClass();
    const first = chartIn(app, 'first');
    Chart.of(withTemplate(chartIn(app))).toJson();
    addNamespace(first);
    expect(() => app.synthYaml()).toThrow('keep-missing: Namespace prod');
  });
});
