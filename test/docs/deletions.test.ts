import { manualDeletions } from '../../e2e/linter/procedures/manual-deletions';

const deletions = manualDeletions();
const objectsOf = (commands: string, verb: string): string[] =>
  [
    ...commands.matchAll(
      new RegExp(`${verb} ((?:pvc|persistentvolumeclaim|statefulset|namespace) .*?)(?: --| cdk8s-|$)`, 'gm'),
    ),
  ]
    // The receipt of a restore is not protected.
    .map(([, objects]) => objects.replace(/ \S+-restore-receipt/, ''));

test('the shell blocks that delete a StatefulSet or a PVC are found in the guides, the reference and the examples', () => {
  expect(deletions.map(({ place }) => place.split(':')[0])).toEqual(
    expect.arrayContaining(['docs/guides/recovery.md', 'docs/reference/server-faults.md', 'examples/etcd/README.md']),
  );
});

test.each(deletions)('the commands at $place lift the protection of exactly what they delete', ({ commands }) => {
  expect(objectsOf(commands, 'annotate --overwrite')).toEqual(objectsOf(commands, 'delete'));
});
