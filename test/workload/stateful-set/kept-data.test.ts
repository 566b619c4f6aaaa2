import { ApiObject, App, Chart, Cron, JsonPatch, Lazy, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { loadAll } from 'js-yaml';
import {
  ClaimRetention,
  ClusterContext,
  Credentials,
  FastApp,
  ManifestDiff,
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
const storage = Size.gibibytes(1);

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
const annotationsOf = (app: App, kind: string): unknown =>
  objectsOf(app).find((each) => each.kind === kind).metadata.annotations;

describe('the Namespace of an app', () => {
  const backup = { schedule: Cron.daily(), storage };

  test.each<[string, (chart: Chart) => unknown]>([
    ['a workload with a volume claim template', withTemplate],
    ['a workload that mounts a PVC', withSharedClaim],
    ['a server', postgres],
    [
      'a server that deletes its PVCs but has a backup PVC',
      (chart) => postgres(chart, { workload: DISPOSABLE, backup }),
    ],
    ['a preview and a lasting workload', (chart) => [withTemplate(chart, DISPOSABLE), withTemplate(chart, {}, 'logs')]],
  ])('is kept if it holds %s', (_, declare) => {
    const app = new App();
    const chart = chartIn(app);
    addNamespace(chart);
    declare(chart);
    expect(annotationsOf(app, 'Namespace')).toEqual(KEPT);
  });

  test.each<[string, (chart: Chart) => unknown]>([
    ['a workload without PVCs', withoutVolume],
    ['a workload that deletes its PVCs', (chart) => withTemplate(chart, DISPOSABLE)],
    ['a server that deletes its PVCs', (chart) => postgres(chart, { workload: DISPOSABLE })],
    ['a workload of another namespace', (chart) => withTemplate(chart, { metadata: { namespace: 'staging' } })],
    ['a workload that was removed again', (chart) => chart.node.tryRemoveChild(withTemplate(chart).node.id)],
  ])('is left as it is if the app has only %s', (_, declare) => {
    const app = new App();
    const chart = chartIn(app);
    addNamespace(chart);
    declare(chart);
    expect(annotationsOf(app, 'Namespace')).toBeUndefined();
  });

  test.each([App, FastApp])('is kept in a %p if a JSON patch sets its other annotations', (AppClass) => {
    const app = new AppClass();
    const chart = chartIn(app);
    const own = { 'linkerd.io/inject': 'enabled', [FLUX]: 'enabled' };
    ApiObject.of(addNamespace(chart)).addJsonPatch(JsonPatch.add('/metadata/annotations', own));
    withTemplate(chart);
    expect(annotationsOf(app, 'Namespace')).toEqual({ ...KEPT, ...own });
  });

  test('is left as it is if its chart names another cluster', () => {
    const app = new App();
    const [east, west] = ['east', 'west'].map((cluster) => {
      const chart = chartIn(app, cluster);
      chart.node.setContext(ClusterContext.CLUSTER, cluster);
      return chart;
    });
    withTemplate(east);
    addNamespace(west);
    expect(annotationsOf(app, 'Namespace')).toBeUndefined();
  });

  test.each<[Record<string, string>, object]>([
    [{ [HELM]: 'delete' }, { [HELM]: 'delete' }],
    [{ [FLUX]: 'enabled' }, { [FLUX]: 'enabled' }],
    [{ [SYNC]: 'Prune=confirm' }, { [SYNC]: 'Prune=confirm,Delete=false' }],
    [{ [SYNC]: 'Prune=true, Delete=true' }, { [SYNC]: 'Prune=true,Delete=true' }],
    [{ [SYNC]: Lazy.any({ produce: () => 'Validate=false' }) }, { [SYNC]: 'Validate=false,Prune=false,Delete=false' }],
    [{ [COMPARE]: 'ServerSideDiff=true' }, { [COMPARE]: 'ServerSideDiff=true,IgnoreExtraneous' }],
  ])('keeps its own annotations %j', (own, merged) => {
    const app = new App();
    const chart = chartIn(app);
    addNamespace(chart, own);
    withTemplate(chart);
    expect(annotationsOf(app, 'Namespace')).toEqual({ ...KEPT, ...merged });
  });

  test.each([
    ['before', [true, false]],
    ['after', [false, true]],
  ])('loses its own annotations to preventDeletion, declared %s another workload', (_, protections) => {
    const app = new App();
    const chart = chartIn(app);
    addNamespace(chart, { [HELM]: 'delete', [SYNC]: 'Prune=true' });
    protections.forEach((preventDeletion, index) => withTemplate(chart, { preventDeletion }, `db${index}`));
    expect(annotationsOf(app, 'Namespace')).toEqual(KEPT);
  });
});

describe('a PVC of the app', () => {
  test.each<[string, (workload: StatefulWorkload, volume: kplus.Volume) => unknown]>([
    ['a container', ({ containers }, volume) => containers[0].mount('/shared', volume)],
    ['an init container', (workload, volume) => workload.addInitContainer({ image: 'a:1' }).mount('/shared', volume)],
    ['addVolume()', (workload, volume) => workload.addVolume(volume)],
  ])('is kept if %s mounts it', (_, mount) => {
    const app = new App();
    const workload = withoutVolume(chartIn(app));
    mount(workload, sharedVolume(workload));
    addClaim(chartIn(app, 'storage'));
    expect(annotationsOf(app, 'PersistentVolumeClaim')).toEqual(KEPT);
  });

  test('is kept if it is a plain ApiObject without a namespace', () => {
    const app = new App();
    withSharedClaim(chartIn(app));
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'shared' } };
    new ApiObject(new Chart(app, 'storage'), 'Claim', claim);
    expect(annotationsOf(app, 'PersistentVolumeClaim')).toEqual(KEPT);
  });

  test('keeps its own annotations', () => {
    const app = new App();
    addClaim(Chart.of(withSharedClaim(chartIn(app))), 'shared', { [FLUX]: 'enabled' });
    expect(annotationsOf(app, 'PersistentVolumeClaim')).toEqual({ ...KEPT, [FLUX]: 'enabled' });
  });

  test.each<[string, (app: App) => unknown]>([
    ['no pod mounts it', (app) => addClaim(Chart.of(withTemplate(chartIn(app))))],
    ['it has the name of a volume claim template', (app) => addClaim(Chart.of(withTemplate(chartIn(app))), 'data')],
    ['it is in another namespace', (app) => [withSharedClaim(chartIn(app)), addClaim(chartIn(app, 'b', 'staging'))]],
    ['the workload deletes its PVCs', (app) => addClaim(Chart.of(withSharedClaim(chartIn(app), DISPOSABLE)))],
  ])('is left as it is if %s', (_, declare) => {
    const app = new App();
    declare(app);
    expect(annotationsOf(app, 'PersistentVolumeClaim')).toBeUndefined();
  });
});

describe.each([App, FastApp])('the order of the charts of a %p', (AppClass) => {
  const ORDERS = ['WNC', 'WCN', 'NWC', 'NCW', 'CWN', 'CNW'];
  const STEPS: Record<string, (chart: Chart) => unknown> = { W: withSharedClaim, N: addNamespace, C: addClaim };

  test.each(ORDERS.flatMap((charts) => ORDERS.map((steps) => [charts, steps])))(
    'does not matter if they are created as %s, and filled and rendered as %s',
    (charts, steps) => {
      const app = new AppClass();
      const chartOf = Object.fromEntries([...charts].map((id) => [id, chartIn(app, id)]));
      for (const id of steps) {
        STEPS[id](chartOf[id]);
        chartOf[id].toJson();
      }
      const objects = objectsOf(app).filter(({ kind }) => kind === 'Namespace' || kind === 'PersistentVolumeClaim');
      expect(objects.map(({ metadata }) => metadata.annotations)).toEqual([KEPT, KEPT]);
    },
  );
});

describe('diff', () => {
  function manifests(declare: (chart: Chart) => unknown): any[] {
    const app = new App();
    const chart = chartIn(app);
    addNamespace(chart, { [SYNC]: 'Prune=confirm' });
    addClaim(chart);
    declare(chart);
    return objectsOf(app);
  }

  test('has nothing to review when the annotations arrive', () => {
    const kept = manifests(withSharedClaim);
    const unkept = manifests(() => undefined);
    const before = kept.map((object) => unkept.find(({ kind }) => kind === object.kind) ?? object);
    const { changes, notJudged } = new ManifestDiff().compareObjects(before, kept);
    expect(changes.filter(({ ruleId }) => ruleId !== 'diff-metadata')).toEqual([]);
    expect(notJudged).toBeUndefined();
  });

  test('says what is at stake when a Namespace loses them with its last workload', () => {
    const { notJudged } = new ManifestDiff().compareObjects(
      manifests(withTemplate),
      manifests(() => undefined),
    );
    expect(notJudged).toContainEqual(
      expect.stringContaining(
        'if you remove it from the manifests later, the PVCs that are left in it are deleted too',
      ),
    );
  });
});
