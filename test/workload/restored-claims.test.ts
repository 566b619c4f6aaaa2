import { App, Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { parseAllDocuments } from 'yaml';
import {
  ClaimOptions,
  Credentials,
  FastApp,
  ManifestChecker,
  ManifestDiff,
  Postgres,
  RestoreClaimsOptions,
  StatefulWorkloadProps,
} from '../../src';
import { chart, db, mistakes, refusal, rendered, ruleIds, set, yaml } from '../support';

const ALL = { snapshot: 'snap-{ordinal}', ordinals: [0, 1, 2] };
const SNAPSHOT = { apiGroup: 'snapshot.storage.k8s.io', kind: 'VolumeSnapshot' };

/** The set `db`, with a second claim template `log`. */
function restored(
  options?: RestoreClaimsOptions,
  props: StatefulWorkloadProps = {},
  claim: Partial<ClaimOptions> = {},
  scope = chart(),
) {
  const made = db(props, scope);
  made.workload.claim('log', { storage: Size.gibibytes(5), ...claim }).mount(made.container, '/log');
  if (options) made.workload.restoreClaims('log', options);
  return made;
}

function sources(scope: Chart): Record<string, string> {
  const claims = Testing.synth(scope).filter(({ kind }) => kind === 'PersistentVolumeClaim');
  return Object.fromEntries(claims.map(({ metadata, spec }) => [metadata.name, spec.dataSource.name]));
}

describe('restoreClaims()', () => {
  test('renders a PVC from the template, with its own VolumeSnapshot, the selector labels and annotations that prevent pruning', () => {
    const claim = {
      storageClassName: 'fast',
      labels: { tier: 'hot' },
      annotations: { a: 'b' },
      dataSourceRef: { ...SNAPSHOT, name: 'seed' },
    };
    const { metadata, spec } = rendered(restored(ALL, { selector: { app: 'db' } }, claim).chart)[
      'PersistentVolumeClaim/log-db-1'
    ];
    expect(metadata).toMatchObject({
      namespace: 'prod',
      labels: { 'app': 'db', 'tier': 'hot', 'cdk8s-stateful.dev/restored': 'db' },
    });
    expect(metadata.annotations).toEqual({
      'a': 'b',
      'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
      'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
      'helm.sh/resource-policy': 'keep',
      'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    });
    expect(spec).toEqual({
      accessModes: ['ReadWriteOnce'],
      dataSource: { ...SNAPSHOT, name: 'snap-1' },
      resources: { requests: { storage: '5Gi' } },
      storageClassName: 'fast',
      volumeMode: 'Filesystem',
    });
  });

  test('adds only its guard to the StatefulSet', () => {
    const guarded = set(restored(ALL).chart);
    delete guarded.spec.template.spec.initContainers;
    expect(guarded).toEqual(set(restored().chart));
  });

  test.each([
    ['App', App],
    ['FastApp', FastApp],
  ])('renders the PVCs before the StatefulSet with %s', (_, Kind) => {
    const app = new Kind();
    restored(ALL, {}, {}, new Chart(app, 'chart', { namespace: 'prod' }));
    expect(parseAllDocuments(app.synthYaml()).map((document) => document.get('kind'))).toEqual([
      'Service',
      'PersistentVolumeClaim',
      'PersistentVolumeClaim',
      'PersistentVolumeClaim',
      'StatefulSet',
      'PodDisruptionBudget',
    ]);
  });

  test('causes no warning or error in the synth, and no finding in check', () => {
    const { chart: scope, workload } = restored(ALL, { untracked: true });
    expect([mistakes(workload), new ManifestChecker().checkYaml(yaml(scope))]).toEqual([[], []]);
  });

  test('renders PVCs only for the listed ordinals, and fills the ordinal into the snapshot name', () => {
    const { chart: scope } = restored(
      { snapshot: 'snap-{ordinal-5}', ordinals: [5, 6] },
      { ordinalsStart: 5, replicas: 5 },
    );
    expect(sources(scope)).toEqual({ 'log-db-5': 'snap-0', 'log-db-6': 'snap-1' });
  });

  test('can be called again for another pod or another claim template', () => {
    const { chart: scope, workload } = restored({ snapshot: 'a1f3', ordinals: [0] });
    workload.restoreClaims('log', { snapshot: '77c0', ordinals: [2] });
    workload.restoreClaims('data', { snapshot: '{name}-friday', ordinals: [0] });
    expect(sources(scope)).toEqual({ 'log-db-0': 'a1f3', 'log-db-2': '77c0', 'data-db-0': 'db-0-friday' });
  });

  test('can be called on the workload of a server class', () => {
    const scope = chart();
    const { workload } = new Postgres(scope, 'orders', {
      version: '17.10-trixie',
      storage: Size.gibibytes(5),
      credentials: Credentials.fromSecretName('login'),
    });
    workload.restoreClaims('data', { snapshot: 'friday', ordinals: [0] });
    expect([sources(scope), workload.findings]).toEqual([{ 'data-orders-0': 'friday' }, []]);
  });

  test.each<[Partial<RestoreClaimsOptions>, string]>([
    [{ ordinals: undefined }, 'no ordinals are listed'],
    [{ ordinals: [] }, 'no ordinals are listed'],
    [{ ordinals: [3] }, 'no pod with ordinal 3'],
    [{ ordinals: [1, 1] }, 'ordinal 1 is listed twice'],
    [{ snapshot: 'friday' }, 'several pods would be restored from the snapshot friday'],
    [{ snapshot: 'Snap_{ordinal}' }, '"Snap_0" is not a valid VolumeSnapshot name'],
    [{ snapshot: 'snap-{index}' }, '{index} is not a placeholder'],
    [{ snapshot: undefined }, 'the template is missing'],
  ])('rejects the options %j', (options, message) => {
    expect(refusal(restored({ ...ALL, ...options }).chart)).toContain(message);
  });

  test('reports an unknown claim template and a second snapshot for the same PVC at once', () => {
    const { chart: scope, workload } = restored(ALL);
    workload.restoreClaims('logs', ALL);
    workload.restoreClaims('log', { snapshot: 'other', ordinals: [2] });
    expect(refusal(scope)).toMatch(/no volume claim template with that name[^]*ordinal 2 is listed twice/);
  });

  test.each([{ storageClassName: '' }, { volumeLabels: { rack: 'a' } }])(
    'rejects a claim template with %j, because no volume would be provisioned for it',
    (claim) => {
      expect(refusal(restored(ALL, {}, claim).chart)).toContain('no volume would be provisioned');
    },
  );
});

test('a placeholder such as {ordinal} in dataSource is not expanded, and gets an error that can be acknowledged', () => {
  const { chart: scope, workload } = restored(undefined, {}, { dataSource: { ...SNAPSHOT, name: 'snap-{ordinal}' } });
  expect(ruleIds(workload)).toEqual(['claim-source-placeholder']);
  workload.acknowledge('claim-source-placeholder', 'the claims exist');
  expect(mistakes(workload)).toEqual([]);
  expect(set(scope).spec.volumeClaimTemplates[1].spec.dataSource.name).toBe('snap-{ordinal}');
});

describe('diff for restoreClaims()', () => {
  const changes = (before: { chart: Chart }, after: { chart: Chart }) =>
    new ManifestDiff().compareYaml(yaml(before.chart), yaml(after.chart)).changes;
  const last = { snapshot: 'snap', ordinals: [2] };

  test('reports a hazard if the PVC of the restored pod already exists, but not for a new pod', () => {
    expect(changes(restored(), restored(last))).toMatchObject([
      { effect: 'hazard', ruleId: 'diff-claim-exists' },
      { effect: 'rolling-restart' },
    ]);
    expect(
      changes(restored(undefined, { replicas: 2 }), restored(last)).filter(({ effect }) => effect === 'hazard'),
    ).toEqual([]);
  });

  test('reports the restart when the restoreClaims() call is removed, and that kubectl apply --prune would delete the PVC', () => {
    expect(changes(restored(last), restored())).toMatchObject([
      { effect: 'rolling-restart', path: 'spec.template.spec.initContainers' },
      {
        ruleId: 'diff-claim-removed',
        message: expect.stringContaining('Argo CD and Flux keep it, but kubectl apply --prune deletes it'),
      },
    ]);
  });
});

test.each([
  ['restored', ALL, {}],
  ['grown', undefined, { growTo: Size.gibibytes(9) }],
])('a %s PVC gets the labels of a later select()', (_, options, claim) => {
  const { workload, chart: scope } = restored(options, {}, claim);
  workload.podMetadata.addLabel('tier', 'data');
  workload.select(kplus.LabelSelector.of({ labels: { tier: 'data' } }));
  expect(rendered(scope)['PersistentVolumeClaim/log-db-2'].metadata.labels).toMatchObject({ tier: 'data' });
});
