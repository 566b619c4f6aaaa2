import { App, Chart, Cron, Lazy, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { loadAll } from 'js-yaml';
import {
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
const storage = Size.gibibytes(1);

const chartIn = (app: App): Chart => new Chart(app, 'app', { namespace: 'prod' });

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
  test.each([App, FastApp])('reach the StatefulSet in a %p', (AppClass) => {
    const app = new AppClass();
    addWorkload(chartIn(app));
    expect(annotationsOf(app, 'StatefulSet')).toEqual(KEPT);
  });

  test.each([
    ['ServerSideApply=true', 'ServerSideApply=true,Prune=false,Delete=false'],
    ['Prune=confirm, Validate=false', 'Validate=false,Prune=false,Delete=false'],
    [Lazy.any({ produce: () => 'Validate=false' }), 'Validate=false,Prune=false,Delete=false'],
  ])('are merged with the sync options %p, also if those are added after the findings were read', (own, merged) => {
    const app = new App();
    const workload = addWorkload(chartIn(app));
    expect(warningsOf(workload)).toEqual([]);
    workload.metadata.addAnnotation(SYNC_OPTIONS, own);
    expect(annotationsOf(app, 'StatefulSet')).toEqual({ ...KEPT, [SYNC_OPTIONS]: merged });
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
