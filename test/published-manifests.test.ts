import { existsSync, readFileSync, readdirSync } from 'fs';
import { join } from 'path';
import errors from './fixtures/published-errors.json';
import { Check } from '../src/checker/check';

const ROOT = join(__dirname, '..');
const FOLDER = process.env.CDK8S_STATEFUL_CORPUS ?? join(ROOT, '../shared/corpus/real');
const there = existsSync(FOLDER);
const published = there ? test : test.skip;
if (!there) process.stderr.write(`skipped: no published manifests in ${FOLDER}; CDK8S_STATEFUL_CORPUS names their folder\n`);

/** What is found in a file of the folder alone. */
function check(file: string) {
  const one = new Check();
  one.add({ file, text: readFileSync(join(FOLDER, file), 'utf8') });
  return one.run();
}

const files = there ? readdirSync(FOLDER).filter((name) => name.endsWith('.yaml')) : [];

published('every published manifest is read to its end, and its errors are those that the document explains', () => {
  const found: Record<string, Record<string, number>> = {};
  let sets = 0;
  for (const file of files) {
    const { findings, summary, unusable } = check(file);
    expect([file, unusable]).toEqual([file, false]);
    sets += summary.statefulSets;
    for (const { ruleId } of findings.filter(({ severity }) => severity === 'error')) {
      found[file] ??= {};
      found[file][ruleId] = (found[file][ruleId] ?? 0) + 1;
    }
  }
  expect([files.length, sets]).toEqual([98, 158]);
  expect(found).toEqual(errors);
});

test('the document counts the errors that were found, and explains every rule among them', () => {
  const text = readFileSync(join(ROOT, 'docs/published-manifests.md'), 'utf8');
  const counts = Object.values(errors).flatMap((rules) => Object.values(rules));
  expect(text).toContain(`${counts.reduce((sum, count) => sum + count, 0)} errors in ${Object.keys(errors).length}\nfiles; the other ${98 - Object.keys(errors).length} have none`);
  const told = new Set([...text.matchAll(/`([a-z0-9-]+)`/g)].map(([, word]) => word));
  expect(Object.values(errors).flatMap((rules) => Object.keys(rules)).filter((id) => !told.has(id))).toEqual([]);
});

const reported = existsSync(join(FOLDER, '../reports')) ? test : test.skip;
const rulesOf = (report: string) => check(`../reports/${report}.yaml`).findings.map(({ ruleId }) => ruleId);

reported.each([
  ['02-argocd-outofsync', 'unknown-field'], ['03-claim-template-without-kind', 'vct-type-written'], ['05-postgres17-parent-mount', 'data-off-claim'],
  ['07-minio-distributed', 'ordered-ready-bootstrap-deadlock'], ['10b-client-service-selects-nothing', 'client-service-selects-pods'],
  ['13-kafka-one-address-for-all', 'member-setting-shared'], ['14-neo4j-service-links', 'service-links-misread'],
  ['17-liveness-kills-recovery', 'liveness-differs-from-readiness'], ['24-volume-by-hand-does-not-fit', 'volume-fits-claim'],
])('the cause of the report %s is named by %s, which is silent on the cured file', (report, rule) => {
  expect([report, `${report}.fixed`].map((file) => rulesOf(file).includes(rule))).toEqual([true, false]);
});

reported('the cause of the report without a cured file is named', () => {
  expect(rulesOf('04c-etcd-ordered-readyz')).toContain('ordered-ready-bootstrap-deadlock');
});
