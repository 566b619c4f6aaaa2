import { Chart, JsonPatch, Testing } from 'cdk8s';
import { IdentitySnapshot } from '../../src';
import { db } from '../support';

test('the identity snapshot lists an autoscaled StatefulSet up to its maximum, and marks the pods above the minimum', () => {
  const { chart: scope } = db({ replicas: undefined, autoscale: { min: 2, max: 4 }, ordinalsStart: 9 });
  expect(IdentitySnapshot.complete(scope).text).toContain(`
  #    pod    fqdn                             claims
  9    db-9   db-9.db.prod.svc.cluster.local   data-db-9
  10   db-10  db-10.db.prod.svc.cluster.local  data-db-10
  11+  db-11  db-11.db.prod.svc.cluster.local  data-db-11
  12+  db-12  db-12.db.prod.svc.cluster.local  data-db-12
`);
});

test('the identity snapshot reflects JSON patches, because it is read from the rendered manifests', () => {
  const { chart: scope, workload } = db();
  workload.statefulSet.addJsonPatch(
    JsonPatch.replace('/spec/replicas', 1),
    JsonPatch.replace('/spec/serviceName', 'other'),
  );
  expect(IdentitySnapshot.complete(scope).text).toContain('other.prod.svc.cluster.local');
  expect(IdentitySnapshot.complete(scope).text).not.toContain('db-1');
});

test('the identity snapshot covers only the StatefulSets below the given app, chart or workload', () => {
  const app = Testing.app();
  const [one, two] = ['one', 'two'].map((id) => new Chart(app, id, { namespace: id }));
  db({}, one, 'a');
  const { workload } = db({}, two, 'b');
  const sets = (text: string) => text.match(/^StatefulSet .*$/gm);
  expect(sets(IdentitySnapshot.complete(app).text)).toEqual(['StatefulSet one/a', 'StatefulSet two/b']);
  expect(sets(IdentitySnapshot.complete(one).text)).toEqual(['StatefulSet one/a']);
  expect(sets(IdentitySnapshot.complete(workload).text)).toEqual(['StatefulSet two/b']);
});

test('the identity snapshot abbreviates the start order of 20 pods, but still lists every pod', () => {
  const { chart: scope } = db({ replicas: 20 });
  const { text } = IdentitySnapshot.complete(scope);
  expect(text).toContain('start             0, then 1, then 2, then …, then 19, each when the one before is ready');
  expect(text).toContain('19  db-19');
});
