import { lastWritten } from '../../../e2e/gitops/flux';

const applied = (name: string, action: string) => `${JSON.stringify({ msg: 'server-side apply completed', name, output: { 'StatefulSet/a/db': action } })}\n`;

test('what Flux has written is read from the last apply of that Kustomization, and a log without one is an error', () => {
  const log = applied('a', 'created') + applied('a', 'unchanged') + applied('b', 'configured');
  expect(lastWritten(log, 'a')).toEqual([]);
  expect(lastWritten(log, 'b')).toEqual(['StatefulSet/a/db is configured']);
  expect(() => lastWritten(log, 'c')).toThrow('the log tells of no apply of c');
});
