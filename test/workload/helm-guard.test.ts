import { App, Chart, Cron, JsonPatch, Size } from 'cdk8s';
import { Credentials, ManifestChecker, Postgres } from '../../src';
import { guardOf, helmApps } from '../helm-chart';
import { db, rendered, yaml } from '../support';

const helmApp = helmApps();

function grownPostgres(app: App): Chart {
  const chart = new Chart(app, 'shop', { namespace: 'prod' });
  new Postgres(chart, 'db', {
    version: '17.10',
    replicas: 2,
    storage: Size.gibibytes(1),
    growTo: Size.gibibytes(2),
    credentials: Credentials.fromSecretName('password'),
    backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(10) },
  });
  return chart;
}

function guardOfRestored(namespace: string | undefined, ...patches: JsonPatch[]): string | undefined {
  const { workload } = db({}, new Chart(helmApp(), 'shop', { namespace }));
  const [claim] = workload.restoreClaims('data', { snapshot: 'friday', ordinals: [0] });
  claim.addJsonPatch(...patches);
  return guardOf(claim.toJson());
}

describe('the guard in a Helm chart', () => {
  test("is on the members' PVCs and the StatefulSet, and changes no other line", () => {
    const chart = grownPostgres(helmApp());
    const guarded = Object.values(rendered(chart)).filter(guardOf);
    expect(guarded.map(({ metadata }) => metadata.name)).toEqual(['data-db-0', 'data-db-1', 'db']);
    expect(yaml(chart).replace(/^.*(helm-guard: checked\{\{|dev\/rendered-claims: ).*\n/gm, '')).toBe(
      yaml(grownPostgres(new App())),
    );
  });

  test.each(['dist', 'other/templates'])('is not written into the directory %s of a chart', (outdir) => {
    expect(yaml(grownPostgres(helmApp(outdir)))).not.toContain('helm-guard');
  });

  test('looks in the namespace of the PVC, or else in that of the release', () => {
    expect(guardOfRestored('prod')).toContain('lookup `v1` `PersistentVolumeClaim` `prod` `data-db-0`');
    expect(guardOfRestored(undefined)).toContain('`PersistentVolumeClaim` $.Release.Namespace `data-db-0`');
  });

  test.each([
    ['test', '`test`'],
    ['{{ .Values.namespace }}', '(tpl `{{ .Values.namespace }}` $)'],
    ['a`b', '(list `a` `b` | join (printf `%c` 96))'],
  ])('follows a JSON patch of the namespace to %s', (namespace, expression) => {
    expect(guardOfRestored('prod', JsonPatch.replace('/metadata/namespace', namespace))).toContain(
      `${expression} \`data-db-0\``,
    );
  });

  test('is left out if a JSON patch removes the resource policy', () => {
    expect(guardOfRestored('prod', JsonPatch.remove('/metadata/annotations/helm.sh~1resource-policy'))).toBeUndefined();
  });

  test('looks up the StatefulSet of any workload, and compares its release with the one that is installed', () => {
    const { workload } = db({}, new Chart(helmApp(), 'shop', { namespace: 'prod' }));
    workload.statefulSet.addJsonPatch(JsonPatch.replace('/metadata/name', 'orders'));
    const guard = guardOf(workload.statefulSet.toJson());
    expect(guard).toContain('checked{{ with lookup `apps/v1` `StatefulSet` `prod` `orders` }}');
    expect(guard).toContain('if and $owner (or (ne $owner $.Release.Name) (ne $ownerNamespace $.Release.Namespace))');
  });

  test('searches all namespaces for the records of the old release, but deletes them in only one', () => {
    const { workload } = db({}, new Chart(helmApp(), 'shop', { namespace: 'prod' }));
    const guard = guardOf(workload.statefulSet.toJson());
    expect(guard).toContain("'kubectl get secret -A -l owner=helm,name=%[3]s'");
    expect(guard).toContain("'kubectl -n %[7]s delete secret -l owner=helm,name=%[3]s'");
    expect(guard).toContain(
      '(dig `metadata` `labels` `helm.toolkit.fluxcd.io/namespace` `` .) | default $ownerNamespace',
    );
  });

  test("of the StatefulSet also checks the members' PVCs that the last release has rendered", () => {
    const { workload } = db({}, new Chart(helmApp(), 'shop', { namespace: 'prod' }));
    expect(guardOf(workload.statefulSet.toJson())).toContain(
      'range compact (splitList ` ` (dig `metadata` `annotations` `cdk8s-stateful.dev/rendered-claims` `` .))',
    );
    const [, unkept] = workload.restoreClaims('data', { snapshot: 'snap-{ordinal}', ordinals: [0, 1, 2] });
    unkept.addJsonPatch(JsonPatch.remove('/metadata/annotations/helm.sh~1resource-policy'));
    const { annotations } = workload.statefulSet.toJson().metadata;
    expect(annotations['cdk8s-stateful.dev/rendered-claims']).toBe('data-db-0 data-db-2');
  });

  test('causes no finding', () => {
    const ruleIds = (app: App): string[] =>
      new ManifestChecker().checkYaml(yaml(grownPostgres(app))).map(({ ruleId }) => ruleId);
    expect(ruleIds(helmApp())).toEqual(ruleIds(new App()));
  });
});
