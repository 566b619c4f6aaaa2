import { spawnSync } from 'child_process';
import { claim, commandsOf, set, template, wayOf } from './sets';
import { compare } from '../../../src/changes/compare';

const pg = (spec: object = {}) => set(spec, { name: 'pg' });

test('the volumes of a renamed set are reserved for the claims of the new one before it is applied', () => {
  const way = wayOf(set(), pg({ template: template('db:2') }));
  expect(way).toMatchObject({ namespace: 'prod', name: 'pg', ruleIds: ['diff-sts-rename'] });
  expect(way?.steps[4].prints).toBe('data-pg-0 data-pg-1 data-pg-2');
  expect(commandsOf(way)?.[5]).toBe('kubectl apply -f dist/db.yaml');
  expect(way?.back[2].prints).toBe('data-db-0 data-db-1 data-db-2');
});

test('where Argo CD may take the new claims for its own, its tracking is looked at first', () => {
  const labels = { 'app.kubernetes.io/instance': 'pg' };
  expect(wayOf(set(), pg({ selector: { matchLabels: labels }, template: template('db:1', labels) }))?.before[1].command).toContain('resourceTrackingMethod');
});

test('a moved set needs its namespace first, and its volumes are reserved there', () => {
  const way = wayOf(set(), set({}, { namespace: 'data' }));
  expect(way?.ruleIds).toEqual(['diff-namespace']);
  expect(way?.before[3].command).toBe('kubectl get namespace data -o name');
  expect(commandsOf(way)?.[4]).toContain("{claimRef: {namespace: 'data', ");
});

test.each([
  ['all volumes are retained', 'echo a b', 'echo Retain; echo Retain', 'statefulset\npvc\n'],
  ['one volume would be deleted', 'echo a b', 'echo Retain; echo Delete', ''],
  ['the volumes cannot be read', 'echo a b', 'return 1', ''],
  ['the claims cannot be read', 'return 1', 'echo Retain', ''],
])('claims are deleted only if no data goes with them: %s', (_, claims, policies, deleted) => {
  const kubectl = `kubectl() { case "$1 $2" in 'get pvc') ${claims};; 'get pv') ${policies};; delete*) echo $2;; esac; }`;
  expect(spawnSync('sh', ['-c', `${kubectl}; ${commandsOf(wayOf(set(), pg()))![3]}`], { encoding: 'utf8' }).stdout).toBe(deleted);
});

test.each([
  ['more replicas', set(), pg({ replicas: 4 })],
  ['larger claims', set(), pg({ volumeClaimTemplates: [claim('2Gi')] })],
  ['no claims', set({ volumeClaimTemplates: [] }), pg({ volumeClaimTemplates: [] })],
  ['claims that go with the old set', set({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }), pg()],
  ['an old name that a shell would read', set({}, { name: '$(id)' }), pg()],
])('a rename with %s has no procedure', (_, old, now) => {
  expect(compare([old], [now], { minor: 37 })).toMatchObject({ changes: [{ ruleId: 'diff-sts-rename', procedure: [] }], procedures: [] });
});
