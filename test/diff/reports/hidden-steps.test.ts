import { readFileSync } from 'fs';
import { join } from 'path';
import { App, Chart } from 'cdk8s';
import { Credentials } from '../../../src';
import { DEFAULT_SETTINGS } from '../../../src/check/engine';
import { valuesOf } from '../../../src/check/engine/kustomize/documents';
import { compareTexts } from '../../../src/diff/pipeline/compare-texts';
import { declaredServer } from '../../servers/every-class';
import { rendering } from '../short-set';

type Change = [old: object[], next: object[]];

function compared([old, next]: Change, hideValues: boolean) {
  const [before, after] = [old, next].map((bare) => ({ loaded: [], bare }));
  return compareTexts(before, after, 37, { ...DEFAULT_SETTINGS, hideValues });
}

function example(name: string, from: RegExp, to: string): Change {
  const text = readFileSync(join(__dirname, `../../../examples/${name}/manifests/${name}.k8s.yaml`), 'utf8');
  return [valuesOf(text)!, valuesOf(text.replace(from, to))!];
}
const withOnePodLess = (name: string): Change => example(name, /\n {2}replicas: 3/, '\n  replicas: 2');

function scaled(name: 'Etcd' | 'ZooKeeper', ...sizes: [number, number]): Change {
  return sizes.map((replicas) => {
    const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
    declaredServer(chart, name, { replicas, credentials: Credentials.none('a test') });
    return chart.toJson();
  }) as Change;
}
const shards = (replicas: number, copies = '2') =>
  rendering({ replicas, metadata: { annotations: { 'cdk8s-stateful.dev/copies': copies } } });

test.each<[string, number, () => Change]>([
  ['fewer shards', 1, () => [shards(4), shards(3)]],
  ['fewer nodes of Elasticsearch', 1, () => withOnePodLess('elasticsearch')],
  ['fewer members of Vault', 0, () => withOnePodLess('vault')],
  ['a minority of MongoDB', 0, () => example('mongodb', /\n {2}replicas: 3/, '\n  replicas: 1')],
  ['a minority of Vault', 0, () => example('vault', /\n {2}replicas: 3/, '\n  replicas: 1')],
  ['more members of MongoDB', 0, () => withOnePodLess('mongodb').toReversed() as Change],
  ['fewer members of Etcd', 1, () => scaled('Etcd', 5, 3)],
  ['more members of Etcd', 1, () => scaled('Etcd', 3, 5)],
  ['fewer members of ZooKeeper', 1, () => scaled('ZooKeeper', 5, 3)],
  ['a larger volume', 1, () => example('web', /storage: \d+Gi/g, 'storage: 99Gi')],
])('hidden values change neither the advice nor the steps for %s', (_, count, change) => {
  const [shown, hidden] = [false, true].map((hideValues) => {
    const { changes, procedures } = compared(change(), hideValues);
    const own = changes.filter(({ ruleId }) => /^diff-(replicas|vct)-/.test(ruleId));
    return { procedures, advice: own.map(({ message, fix, procedure }) => ({ message, fix, procedure })) };
  });
  expect([shown.procedures.length, shown.advice.length]).toEqual([count, 1]);
  expect(hidden).toEqual(shown);
});

test('hidden values keep the advice to make two merges, but not the list that is its reason', () => {
  const [old, next] = [4, 3].map((replicas) => {
    const ring = Array.from({ length: replicas }, (_, ordinal) => `db-${ordinal}.db:80/sunshine`).join(',');
    const objects: any[] = shards(replicas);
    objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers[0].args = [`--ring=${ring}`];
    return objects;
  });
  const hidden = compared([old, next], true);
  const { message } = hidden.changes.find(({ ruleId }) => ruleId === 'diff-replicas-with-list')!;
  expect(message).toMatch(/^removes db-3; a list of the pods loses them .*; make two merges: /);
  expect(JSON.stringify([hidden, hidden.entries()])).not.toContain('sunshine');
});

test('steps that quote more than the address of a pod are left out', () => {
  const [old, next] = scaled('Etcd', 5, 3).map((objects) =>
    JSON.parse(JSON.stringify(objects).replaceAll('cluster.local', 'sunshine.example')),
  );
  expect(JSON.stringify(compared([old, next], false).procedures)).toContain('sunshine');
  const hidden = compared([old, next], true);
  expect(hidden.procedures).toEqual([]);
  expect(JSON.stringify([hidden, hidden.entries()])).not.toContain('sunshine');
});

test('an annotation for the copies stays hidden if it has more than a number', () => {
  const hidden = compared([shards(3), shards(3, '2 sunshine')], true);
  expect(JSON.stringify([hidden, hidden.entries()])).not.toContain('sunshine');
});
