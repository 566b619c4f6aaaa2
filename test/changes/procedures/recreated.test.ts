import { spawnSync } from 'child_process';
import { claim, commandsOf, set, template, wayOf } from './sets';

const parallel = { podManagementPolicy: 'Parallel' };

test('for an immutable field the set is made again without its pods, which are noted before and compared after', () => {
  const way = wayOf(set(), set(parallel));
  expect(way?.ruleIds).toEqual(['diff-pod-management-policy']);
  expect(commandsOf(way)).toEqual([
    '(set -C; kubectl get statefulset db -n prod -o yaml > before-prod-db.yaml)',
    'kubectl get pod/db-0 pod/db-1 pod/db-2 pvc/data-db-0 pvc/data-db-1 pvc/data-db-2 -n prod --no-headers -o custom-columns=:.metadata.name,:.metadata.uid > before-prod-db.txt',
    'kubectl delete statefulset db -n prod --cascade=orphan --ignore-not-found',
    'kubectl apply -f dist/db.yaml',
  ]);
  expect(way?.back.map(({ command }) => command)).toEqual(['kubectl delete statefulset db -n prod --cascade=orphan --ignore-not-found', 'kubectl create -f before-prod-db.yaml']);
});

test('where a new template restarts the pods, claims alone stay the same ones', () => {
  const way = wayOf(set(), set({ ...parallel, template: template('db:2') }));
  expect(commandsOf(way)?.[1]).toMatch(/^kubectl get pvc\/data-db-0 pvc\/data-db-1 pvc\/data-db-2 -n prod /);
  expect(way?.steps[3].what).toBe('make the new set: this applies everything in the file; the new template restarts the pods');
});

test('a pod keeps its name in the old Service, and a template that changes with the Service was not tried', () => {
  expect(wayOf(set(), set({ serviceName: 'peers' }))?.steps[3].what).toContain('each pod keeps its name in Service db until it is replaced, so both Services stay until then');
  expect(wayOf(set(), set({ serviceName: 'peers', template: template('db:2') }))).toBeUndefined();
});

test('where Argo CD may take the pods for its own, its tracking is looked at first', () => {
  const labels = { 'app.kubernetes.io/instance': 'db' };
  const named = (spec: object) => set({ selector: { matchLabels: labels }, template: template('db:1', labels), ...spec });
  const first = (way: ReturnType<typeof wayOf>) => way?.before.flatMap(({ command = [] }) => command)[0];
  expect(first(wayOf(named({}), named(parallel)))).toContain('resourceTrackingMethod');
  expect(first(wayOf(set(), set(parallel)))).not.toContain('resourceTrackingMethod');
});

test.each([
  ['another selector', { selector: { matchLabels: { app: 'db', tier: 'x' } }, template: template('db:1', { app: 'db', tier: 'x' }) }],
  ['one more claim template', { volumeClaimTemplates: [claim('1Gi'), { ...claim('1Gi'), metadata: { name: 'log' } }] }],
  ['a claim template with another name', { volumeClaimTemplates: [{ ...claim('1Gi'), metadata: { name: 'log' } }] }],
  ['another number of replicas', { ...parallel, replicas: 5 }],
  ['claims that go with the set', { ...parallel, persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }],
  ['pods that somebody deletes', { ...parallel, updateStrategy: { type: 'OnDelete' } }],
])('nothing is printed for %s, with which it was not tried', (_, spec) => {
  expect(wayOf(set(), set(spec))).toBeUndefined();
});

test('a set whose replicas an autoscaler writes would start with one, so nothing is printed for it', () => {
  expect(wayOf(set({ replicas: undefined }), set({ replicas: undefined, ...parallel }))).toBeUndefined();
  const live = set({ replicas: 4 }, { uid: '1', annotations: {} });
  expect(wayOf(live, set({ replicas: undefined, ...parallel }))).toBeUndefined();
});

test('a restart by hand that the new object does not know restarts the pods once more', () => {
  const restarted = { ...template('db:1'), metadata: { labels: { app: 'db' }, annotations: { 'kubectl.kubernetes.io/restartedAt': '2026-01-01T00:00:00Z' } } };
  expect(wayOf(set({ template: restarted }, { uid: '1' }), set(parallel))?.steps[3].what).toContain('the new template restarts the pods');
});

test('the search for other controllers succeeds where there are only the ReplicaSets of Deployments', () => {
  const search = wayOf(set(), set(parallel))?.before.find(({ what }) => what.startsWith('no ReplicaSet'))?.command;
  const listing = (line: string) => spawnSync('sh', ['-c', `kubectl() { echo '${line}'; }; ${search}`], { encoding: 'utf8' });
  expect([listing('web-1 pod-template-hash'), listing('agent app')]).toMatchObject([{ status: 0, stdout: '' }, { status: 0, stdout: 'agent app\n' }]);
});
