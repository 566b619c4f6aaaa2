import { ApiObject, App, Chart, Cron, Lazy, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { loadAll } from 'js-yaml';
import {
  ClusterContext,
  Credentials,
  FastApp,
  PlatformDefaults,
  Postgres,
  StatefulWorkload,
  StatefulWorkloadProps,
} from '../../../src';

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
const KEPT = {
  [SYNC_OPTIONS]: 'Prune=false,Delete=false',
  'helm.sh/resource-policy': 'keep',
  'kustomize.toolkit.fluxcd.io/prune': 'disabled',
};
const OUTLIVING = { ...KEPT, 'argocd.argoproj.io/compare-options': 'IgnoreExtraneous' };
const storage = Size.gibibytes(1);

function chartIn(app: App, id = 'app', cluster?: string): Chart {
  const chart = new Chart(app, id, { namespace: 'prod' });
  if (cluster) chart.node.setContext(ClusterContext.CLUSTER, cluster);
  return chart;
}

function addWorkload(chart: Chart, props: StatefulWorkloadProps = { preventDeletion: true }): StatefulWorkload {
  const workload = new StatefulWorkload(chart, 'db', { replicas: 3, runAs: 1000, ...props });
  const container = workload.addContainer({
    image: 'example.com/db:1.0',
    ports: [{ name: 'sql', number: 5432 }],
    readiness: kplus.Probe.fromTcpSocket({ port: 5432 }),
  });
  workload.claim('data', { storage }).mount(container, '/data');
  return workload;
}

function addPostgres(chart: Chart, workload: StatefulWorkloadProps): Postgres {
  return new Postgres(chart, 'db', {
    version: '17.10-trixie',
    storage,
    credentials: Credentials.fromSecretName('password'),
    backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage },
    workload,
  });
}

const addNamespace = (chart: Chart, name = 'prod', annotations?: Record<string, string>) =>
  new kplus.Namespace(chart, 'Namespace', { metadata: { name, annotations } });
const objectOf = (app: App, kind: string): any => loadAll(app.synthYaml()).find((each: any) => each?.kind === kind);
const annotationsOf = (app: App, kind: string): unknown => objectOf(app, kind).metadata.annotations;
const warningsOf = ({ findings }: StatefulWorkload) => findings.filter(({ severity }) => severity !== 'info');

describe('the prop preventDeletion', () => {
  test('renders a policy and a binding without a parameter', () => {
    const app = new App();
    const workload = addWorkload(chartIn(app));
    const policy = objectOf(app, 'ValidatingAdmissionPolicy');
    expect(policy.metadata.name).toBe('db.prod.deletion-protection');
    expect(Object.keys(policy.spec)).toEqual(['failurePolicy', 'matchConditions', 'matchConstraints', 'validations']);
    expect(objectOf(app, 'ValidatingAdmissionPolicyBinding').spec).toEqual({
      policyName: 'db.prod.deletion-protection',
      validationActions: ['Deny'],
    });
    expect(warningsOf(workload)).toEqual([]);
  });

  test('changes nothing in the spec of the StatefulSet', () => {
    const [on, off] = [new App(), new App()];
    addPostgres(chartIn(on), { preventDeletion: true });
    addPostgres(chartIn(off), {});
    expect(objectOf(on, 'StatefulSet').spec).toEqual(objectOf(off, 'StatefulSet').spec);
  });

  test('covers the backup PVC of a server', () => {
    const app = new App();
    addPostgres(chartIn(app), { preventDeletion: true });
    expect(objectOf(app, 'ValidatingAdmissionPolicy').spec.matchConditions[0].expression).toContain(
      "? oldObject.metadata.name.matches('^(data)-db-[0-9]+$') || oldObject.metadata.name == 'db-backup' :",
    );
  });

  test.each(['ValidatingAdmissionPolicy', 'ValidatingAdmissionPolicyBinding'])(
    'puts the %s into the first sync wave, even if there is a default wave',
    (kind) => {
      const app = new App();
      PlatformDefaults.of(app).add({ annotations: { 'argocd.argoproj.io/sync-wave': '3' } });
      addPostgres(chartIn(app), { preventDeletion: true });
      expect(annotationsOf(app, kind)).toEqual({ 'argocd.argoproj.io/sync-wave': '-1000' });
    },
  );

  test('reports a missing namespace and an old Kubernetes under its own name', () => {
    const workload = addWorkload(new Chart(new App(), 'app'), { preventDeletion: true, kubernetesVersion: '1.29' });
    expect(warningsOf(workload).map(({ path, fix }) => `${path}: ${fix}`)).toEqual([
      'preventDeletion: set namespace in the props of the chart, or set metadata.namespace',
      'preventDeletion: leave preventDeletion out before Kubernetes 1.30',
    ]);
  });
});

describe('the annotations of preventDeletion', () => {
  test.each([App, FastApp])('reach the StatefulSet, and a Namespace in an earlier chart of a %p', (AppClass) => {
    const app = new AppClass();
    const first = chartIn(app, 'namespaces');
    addWorkload(chartIn(app));
    addNamespace(first);
    expect([annotationsOf(app, 'StatefulSet'), annotationsOf(app, 'Namespace')]).toEqual([KEPT, OUTLIVING]);
  });

  test.each([
    ['ServerSideApply=true', 'ServerSideApply=true,Prune=false,Delete=false'],
    ['Prune=confirm, Validate=false', 'Validate=false,Prune=false,Delete=false'],
    [Lazy.any({ produce: () => 'Validate=false' }), 'Validate=false,Prune=false,Delete=false'],
  ])('are merged with the sync options %p, also if those are added after the findings were read', (own, merged) => {
    const app = new App();
    const chart = chartIn(app);
    addNamespace(chart, 'prod', { [SYNC_OPTIONS]: own, team: 'shop' });
    const workload = addWorkload(chart);
    expect(warningsOf(workload)).toEqual([]);
    workload.metadata.addAnnotation(SYNC_OPTIONS, own);
    expect(annotationsOf(app, 'StatefulSet')).toEqual({ ...KEPT, [SYNC_OPTIONS]: merged });
    expect(annotationsOf(app, 'Namespace')).toEqual({ ...OUTLIVING, [SYNC_OPTIONS]: merged, team: 'shop' });
  });

  test.each([
    ['east', 'east', OUTLIVING],
    ['east', undefined, OUTLIVING],
    ['east', 'west', undefined],
    [undefined, 'west', OUTLIVING],
  ])(
    'of a workload for the cluster %p give a Namespace for the cluster %p the annotations %j',
    (own, other, expected) => {
      const app = new App();
      addWorkload(chartIn(app, 'app', own));
      new ApiObject(chartIn(app, 'other', other), 'Prod', {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: 'prod' },
      });
      expect(annotationsOf(app, 'Namespace')).toEqual(expected);
    },
  );

  test('do not reach a Namespace with another name', () => {
    const app = new App();
    addNamespace(Chart.of(addWorkload(chartIn(app))), 'staging');
    expect(annotationsOf(app, 'Namespace')).toBeUndefined();
  });

  test('leave the Namespace when the workload is removed from the app', () => {
    const app = new App();
    const chart = chartIn(app);
    addNamespace(chart, 'prod', { [SYNC_OPTIONS]: 'Prune=confirm' });
    addWorkload(chart);
    expect(annotationsOf(app, 'Namespace')).toEqual(OUTLIVING);
    chart.node.tryRemoveChild('db');
    expect(annotationsOf(app, 'Namespace')).toEqual({ [SYNC_OPTIONS]: 'Prune=confirm' });
  });
});

describe('a leftover deletionProtection in JavaScript', () => {
  const LEFTOVER: object = { deletionProtection: true };

  test.each([
    ['a workload', addWorkload],
    ['a server', addPostgres],
  ])('fails the synth of %s, and names the prop to write', (_, add) => {
    const app = new App();
    add(chartIn(app), LEFTOVER);
    expect(() => app.synthYaml()).toThrow(
      /deletionProtection: this prop has been removed, so nothing would protect the StatefulSet from deletion.*rename it to preventDeletion/,
    );
  });

  test.each<object>([{ deletionProtection: false }, { ...LEFTOVER, preventDeletion: true }, { team: 'shop' }])(
    'is no error if no protection is lost, as with %j',
    (props) => {
      const app = new App();
      addWorkload(chartIn(app), props);
      expect(app.synthYaml()).toContain('kind: StatefulSet');
    },
  );
});
