import { ServerName, errorsOf, warningsOf } from './every-class';

const KIB = 1024;
const rules = (bytes: number) => ({ ruleGroups: [{ name: 'x'.repeat(bytes), rules: [] }] });
const script = (text: string) => ({ initScripts: { 'a.sql': text } });

test('a ConfigMap of more than 1 MiB, which the API server would reject, fails the synth of a server', () => {
  expect(errorsOf('Prometheus', rules(1024 * KIB))).toEqual([expect.stringContaining('write at most 1 MiB of data')]);
});

test.each<[ServerName, string, object]>([
  ['Prometheus', 'db-config', rules(256 * KIB)],
  ['Postgres', 'db-init', script('x'.repeat(256 * KIB))],
  ['MySql', 'db-init', script('x'.repeat(256 * KIB))],
])('%s warns that its ConfigMap %s needs a server-side apply if it exceeds 256 KiB', (name, configMap, props) => {
  expect(warningsOf(name, props)).toEqual([
    expect.stringMatching(
      `ConfigMap ${configMap}: a client-side apply copies the ConfigMap .* use kubectl apply --server-side`,
    ),
  ]);
});

test('the warning about a ConfigMap above 256 KiB measures its size as JSON, in which a character such as ">" takes six bytes', () => {
  expect(warningsOf('Postgres', script('x'.repeat(255 * KIB)))).toEqual([]);
  expect(warningsOf('Postgres', script('>'.repeat(43 * KIB)))).toHaveLength(1);
});
