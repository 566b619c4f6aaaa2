import { manifest } from './manifests';
import { Check } from '../../src/checker/check';
import { foreignRules } from '../../src/checker/foreign-rules';
import { DEFAULT_SETTINGS } from '../../src/checker/settings';
import type { ManifestRule } from '../../src/rules/manifest-rule';

const rule = (id: string, rest: Partial<ManifestRule>): ManifestRule => ({ id, severity: 'warning', title: 'x', ...rest });

/** What rules of an organisation say of one set and its Service. */
function check(...exported: ManifestRule[]) {
  const { rules } = foreignRules(['acme.js'], () => ({ exported }));
  const run = new Check({ ...DEFAULT_SETTINGS, rules });
  run.add({ file: 'x.yaml', text: manifest() });
  return run.run().findings.filter(({ ruleId }) => ruleId.startsWith('acme/'));
}

const problem = (object: any) => ({ object, path: ['spec'], message: 'a; b', fix: 'c' });

test('a rule sees one set with its Service, or every object, and its findings have places', () => {
  const all: ManifestRule['all'] = ({ objects, ofKind, find }, report) => {
    for (const object of objects) if (find(object.kind, 'prod', 'db') === ofKind(object.kind)[0]) report({ ...problem(object), severity: 'error' });
  };
  const found = check(
    rule('acme/set', { set: (set, report) => report({ ...problem(set.service), message: set.name }) }),
    rule('acme/all', { docsUrl: 'https://acme.example/all', all }),
  );
  expect(found.map(({ ruleId, severity, kind, line, message, docsUrl }) => [ruleId, severity, kind, line, message, docsUrl])).toEqual([
    ['acme/set', 'warning', 'Service', expect.any(Number), 'db', undefined],
    ['acme/all', 'error', 'Service', expect.any(Number), 'a; b', 'https://acme.example/all'],
    ['acme/all', 'error', 'StatefulSet', expect.any(Number), 'a; b', 'https://acme.example/all'],
  ]);
});

test('what the cluster refuses cannot be acknowledged', () => {
  const [soft, hard] = check(rule('acme/soft', { set: (set, report) => report(problem(set.object)) }), rule('acme/hard', { rejected: () => true, set: (set, report) => report(problem(set.object)) }));
  expect([soft.acknowledgeable, hard.acknowledgeable]).toEqual([true, false]);
});

test.each<[Partial<ManifestRule>, string]>([
  [{ set: ({ object }) => object.metadata.gone.team }, "acme.js: acme/x: it throws for StatefulSet prod/db: Cannot read properties of undefined (reading 'team'); a manifest may lack any field: read it with ?."],
  [{ all: () => { throw new Error('no budget'); } }, 'acme.js: acme/x: it throws: no budget; correct the rule, or take its file out of rules'],
  [{ all: () => { throw undefined; } }, 'acme.js: acme/x: it throws: undefined; correct'],
  [{ all: async () => { throw new Error('late'); } }, 'acme.js: acme/x: it is asynchronous, and what it reports comes too late; take out async'],
  [{ all: (_, report) => report('x' as any) }, 'it reports a problem that is "x"; write report({ object, path, message, fix })'],
  [{ all: ({ objects }, report) => objects.forEach((object) => report(problem({ ...object }))) }, 'it reports a problem whose object is not among the checked objects, and 1 more time; give the object as the rule got it'],
  [{ set: ({ object }, report) => report({ ...problem(object), path: 'spec.replicas' as any }) }, 'it reports a problem whose path is "spec.replicas"; write the keys and indices'],
  [{ set: ({ object }, report) => report({ ...problem(object), fix: undefined as any }) }, 'it reports a problem whose fix is not set; write a text for fix'],
  [{ set: ({ object }, report) => report({ ...problem(object), severity: 'fatal' as any }) }, 'it reports a problem whose severity is "fatal"; write error, warning, info'],
])('fails on %o', (rest, message) => {
  expect(() => check(rule('acme/x', rest))).toThrow(message);
});

test('all rules that fail are told at once', () => {
  expect(() => check(rule('acme/a', { set: () => { throw new Error('1'); } }), rule('acme/b', { all: () => { throw new Error('2'); } }))).toThrow(/acme\/a.*\n.*acme\/b/);
});
