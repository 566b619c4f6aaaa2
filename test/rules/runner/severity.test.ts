import { readFileSync } from 'fs';
import { join } from 'path';
import type { DetailedFinding } from '../../../src/rules/details';
import {
  type SeverityFacts,
  SEVERITY_STEPS,
  type SeverityContext,
  withDecidedSeverity,
} from '../../../src/rules/runner/severity';

const BLANK = { message: '', fix: '', apiVersion: '', kind: '', namespace: '', name: '', path: '' };

/** The steps that change a finding, each with the severity that it leaves. */
function steps(given: Partial<DetailedFinding>, severityFacts: SeverityFacts, context: SeverityContext): string[] {
  const finding: DetailedFinding = {
    ...BLANK,
    ruleId: 'pdb-present',
    severity: 'error',
    acknowledgeable: true,
    ...given,
  };
  const decided = withDecidedSeverity({ finding, object: {}, severityFacts, files: ['db.yaml'] }, context).finding;
  return (decided.severityChanges ?? []).map(({ step, to }) => `${step} ${to}`);
}

const raised = (id: string) => ({ configured: new Map([[id, 'error' as const]]) });
const inKind = { projectPathOf: () => 'kind/db.yaml' };

test.each<[string, Partial<DetailedFinding>, SeverityFacts, SeverityContext, string[]]>([
  ['a proven error', {}, { proof: 'data-loss' }, {}, []],
  ['a missing object', {}, { mayExistElsewhere: true }, {}, ['missing-object warning']],
  [
    'a missing object in a closed world',
    { severity: 'warning' },
    { mayExistElsewhere: true, proof: 'none' },
    { closedWorld: true },
    ['missing-object error'],
  ],
  ['an error of some versions', {}, { isOfSomeVersions: true, proof: 'none' }, {}, ['some-versions warning']],
  ['an error from presumed facts', {}, { restsOnPresumedFacts: true }, {}, ['presumed-facts warning']],
  ['an error that a patch may correct', {}, { mayBeCorrected: true, proof: 'none' }, {}, ['unbuilt-patch warning']],
  ['an error in an unused file', {}, { isUnused: true, proof: 'none' }, {}, ['unused-file warning']],
  ['an error in a partial object', {}, { isPartial: true }, { closedWorld: true }, ['partial-object warning']],
  ['a placeholder in a template to copy', {}, { isStarter: true }, {}, ['starter warning']],
  ['a harmless placeholder', {}, { isHarmlessPlaceholder: true }, {}, ['harmless-placeholder info']],
  ['an error without proof', {}, { proof: 'none' }, {}, ['no-proof warning']],
  ['a warning without proof', { severity: 'warning' }, { proof: 'none' }, {}, []],
  [
    'a lowered rule that the settings raise',
    {},
    { proof: 'none' },
    { ...inKind, ...raised('pdb-present') },
    ['no-proof warning', 'local-cluster info', 'settings error'],
  ],
  [
    'a rejected object that the settings lower',
    { acknowledgeable: false },
    {},
    { configured: new Map([['pdb-present', 'info']]) },
    [],
  ],
  [
    'an undeclared port in a construct',
    { ruleId: 'probe-port-exists', severity: 'info' },
    {},
    { isSynth: true },
    ['declared-port warning'],
  ],
  ['an undeclared port in a file', { ruleId: 'probe-port-exists', severity: 'info' }, {}, {}, []],
  [
    'an unmounted claim in a construct',
    { ruleId: 'vct-unmounted', severity: 'warning' },
    {},
    { isSynth: true },
    ['declared-claim error'],
  ],
  [
    'an error in a used object',
    { acknowledgeable: true, subjects: { isOfUsedObject: true } },
    {},
    {},
    ['used-object warning'],
  ],
  ['a rejection of a used object', { acknowledgeable: false, subjects: { isOfUsedObject: true } }, {}, {}, []],
  ['an unmounted claim in a file', { ruleId: 'vct-unmounted', severity: 'warning' }, {}, {}, []],
])(
  'the steps that change the severity of %s are recorded in their order',
  (_, finding, severityFacts, context, expected) => {
    expect(steps(finding, severityFacts, context)).toEqual(expected);
  },
);

test.each(['contributing/rules.md', 'reference/check.md'])('docs/%s lists every step in its order', (page) => {
  const text = readFileSync(join(__dirname, '../../../docs', page), 'utf8');
  const listed = [...text.matchAll(/^\| \d+ \| `([a-z-]+)` \|/gm)].map(([, name]) => name);
  expect(listed).toEqual(SEVERITY_STEPS.map(({ name }) => name));
});
