import { App, Chart, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { ManifestDiff, StatefulWorkload } from '../src';
import { manifest } from './checker/manifests';

const chart = (replicas: number, image = 'example.org/db:1') => {
  const made = new Chart(new App(), 'test', { namespace: 'prod' });
  new StatefulWorkload(made, 'db', { replicas, runAs: 1000 }).addContainer({ image, ports: [{ name: 'sql', number: 5432 }], readiness: kplus.Probe.fromTcpSocket({ port: 5432 }) });
  return made;
};

test('two texts are compared, with the place in the new one', () => {
  const { changes, forecasts, notices } = new ManifestDiff().compareYaml(manifest(), manifest({ 'db:1.2.3': 'db:1.2.4' }));
  expect(changes).toEqual([{
    ruleId: 'diff-template',
    severity: 'info',
    effect: 'rolling-restart',
    kind: 'StatefulSet',
    namespace: 'prod',
    name: 'db',
    path: 'spec.template.spec.containers[0].image',
    from: 'example.org/db:1.2.3',
    to: 'example.org/db:1.2.4',
    message: 'pods restart in this order: 2, 1, 0',
    procedure: [],
    line: 31,
    column: 18,
  }]);
  expect([forecasts, notices]).toEqual([[{ namespace: 'prod', name: 'db', restarts: '2, 1, 0' }], []]);
});

test('what two charts render is compared', () => {
  const { changes } = new ManifestDiff().compareObjects(Testing.synth(chart(3)), Testing.synth(chart(2)));
  expect(changes.map(({ effect, path, from, to }) => [effect, path, from, to])).toContainEqual(['hazard', 'spec.replicas', 3, 2]);
});

test('the version decides what is refused', () => {
  const effects = (kubernetesVersion: string) =>
    new ManifestDiff({ kubernetesVersion }).compareYaml(manifest(), manifest({ 'replicas: 3': 'replicas: 3\n  revisionHistoryLimit: 3' })).changes.map(({ effect }) => effect);
  expect([effects('1.32'), effects('1.33')]).toEqual([['rejected'], ['in-place']]);
});

test('fails on what cannot be compared, and says what to write', () => {
  const diff = new ManifestDiff();
  expect(() => new ManifestDiff({ kubernetesVersion: '2' })).toThrow("kubernetesVersion \"2\" is not a version of Kubernetes from 1.27 on; write for example '1.31'");
  expect(() => diff.compareYaml(manifest(), undefined as any)).toThrow('compareYaml() was given undefined, which is not a string');
  expect(() => diff.compareObjects([], {} as any)).toThrow('compareObjects() was given {}, which is not a list of objects');
  expect(() => diff.compareYaml(manifest(), 'a: b: c')).toThrow('the new rendering, -:1:5: ');
  expect(() => diff.compareYaml('', manifest())).toThrow('the text holds no object of Kubernetes');
  expect(() => diff.compareObjects([], [{ kind: 'A' }])).toThrow('the old manifests hold no object');
});
