import { compared } from './compared';
import { MARKER, markdownChanges } from '../../../src/changes/reports/markdown';

test('a comment begins with its mark, and tells what needs a person before restarts and harmless changes', () => {
  expect(markdownChanges(compared({ 'db:1.2.3': 'db:1.2.4', 'replicas: 3': 'replicas: 2', 'port: 5432}\n---': 'port: 5433}\n---' }))).toBe(`${MARKER}
**0 refusals, 1 hazard, 1 rolling restart**: 1 of 1 StatefulSet changes, checked for Kubernetes 1.37

**Before it is applied**

- StatefulSet \`prod/db\`: removes db-2; no procedure was tried (\`diff-replicas-down\`)
  - \`spec.replicas\`: \`3 → 2\` (\`new.yaml:22\`)

**Rolling restarts**

- StatefulSet \`prod/db\`: pods restart in this order: 1, 0 (\`diff-template\`)
  - \`spec.template.spec.containers[0].image\`: \`"example.org/db:1.2.3" → "example.org/db:1.2.4"\` (\`new.yaml:31\`)

<details><summary>Without a restart: 1</summary>

- StatefulSet \`prod/db\`: takes effect at once; no pod restarts (\`diff-service\`)
  - \`Service spec.ports[0].port\`: \`5432 → 5433\` (\`new.yaml:12\`)

</details>
`);
});

test('a comment never grows longer than GitHub takes; hazards come first, and what is left out is counted', () => {
  const report = compared({ 'db:1.2.3': 'db:1.2.4' });
  const [change] = report.changes;
  const changes = Array.from({ length: 2000 }, (_, i) => ({ ...change, name: `s${i}`, message: `${i} ${'x'.repeat(i % 90)}`, effect: i < 1990 ? 'none' as const : 'hazard' as const }));
  const text = markdownChanges({ ...report, changes, setOf: () => undefined });
  expect(text.length).toBeLessThanOrEqual(65536);
  expect(text.length).toBeGreaterThan(64000);
  expect(text.match(/prod\/s199\d`/g)).toHaveLength(10);
  expect(text).toMatch(/<\/details>\n\n\d+ more changes did not fit into a comment; `cdk8s-stateful diff` without `--format markdown` lists everything\.\n$/);
});

test('nothing that was given is markup, calls somebody or links an issue', () => {
  const text = markdownChanges(compared({ 'db:1.2.3': 'db:`<b>' }, { notices: ['<img> @team #12 *x*'] }));
  expect(text).toContain('> \\<img\\> @<!-- -->team #<!-- -->12 \\*x\\*');
  expect(text).toContain('`` "example.org/db:1.2.3" → "example.org/db:`<b>" ``');
});

test('a procedure is folded below the changes that need it, in a block that can be copied', () => {
  const text = markdownChanges(compared({ 'replicas: 3': 'replicas: 3\n  podManagementPolicy: Parallel' }));
  expect(text).toMatch(/\n\n<details><summary>StatefulSet prod\/db: procedure, run in tests from the old state to the new one and back<\/summary>\n\n```sh\n# before: [^]+\nkubectl apply -f new\.yaml\n[^]+\n```\n\n<\/details>\n\n$/);
});

test('procedures take no room from the refusals of other sets, and those that do not fit are counted', () => {
  const names = Array.from({ length: 60 }, (_, i) => `s${i}`);
  const report = compared({ 'replicas: 3': 'replicas: 3\n  podManagementPolicy: Parallel' }, {}, names);
  const text = markdownChanges({ ...report, changes: report.changes.map((change, i) => ({ ...change, message: `refusal ${i}` })), setOf: () => undefined });
  expect(text.match(/^- StatefulSet /gm)).toHaveLength(60);
  expect(text.length).toBeLessThanOrEqual(65536);
  expect(text).toContain(`\n${60 - text.match(/^```sh$/gm)!.length} more procedures did not fit into a comment;`);
});
