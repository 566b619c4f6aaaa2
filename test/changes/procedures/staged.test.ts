import { commandsOf, quorum, template, wayOf } from './sets';

const many = { updateStrategy: { rollingUpdate: { maxUnavailable: 3 } } };

test('a template that would take a majority reaches one member after the other, from the top', () => {
  const way = wayOf(quorum(many), quorum({ ...many, template: template('db:2') }));
  expect(way?.ruleIds).toEqual(['diff-template']);
  const partition = (to: number) => `kubectl patch statefulset db -n prod -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":${to}}}}}'`;
  expect(commandsOf(way)).toEqual([
    "(set -C; kubectl get statefulset db -n prod -o jsonpath='{.status.updateRevision}' > before-prod-db.txt)",
    partition(5), 'kubectl apply -f dist/db.yaml',
    'kubectl patch statefulset db -n prod --type json -p "[{op: replace, path: /spec/template, value: $(kubectl create --dry-run=client -f dist/db.yaml '
      + '-o jsonpath=\'{.kind}/{.metadata.namespace}/{.metadata.name} {.spec.template}{"\\n"}\' | sed -n \'s|^StatefulSet/prod/db ||p\' | tail -n 1)}]"',
    partition(4), partition(3), partition(2), partition(1), partition(0),
  ]);
  expect(way?.steps[1].check).toBe("kubectl apply -f dist/db.yaml --dry-run=server -o yaml | grep -c 'partition: 5$'");
  expect(way?.back[1].command).toBe(
    'kubectl rollout undo statefulset/db -n prod --to-revision="$(kubectl get controllerrevision "$(cat before-prod-db.txt)" -n prod -o jsonpath=\'{.revision}\')"');
});

test('nothing is printed where the manifest names a partition, which the apply would set', () => {
  const held = { updateStrategy: { rollingUpdate: { maxUnavailable: 3, partition: 0 } } };
  expect(wayOf(quorum(many), quorum({ ...held, template: template('db:2') }))).toBeUndefined();
});
