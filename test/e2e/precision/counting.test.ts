import {
  type Reported,
  type RepositoryLabel,
  compare,
  failuresOf,
  precisionGoals,
  retentionGoal,
  tallyCauses,
  tallyFindings,
} from '../../../e2e/linter/precision/counting';
import { reportOf } from '../../../e2e/linter/precision/report';
import type { Severity, Verdict } from '../../../e2e/linter/precision/repositories';

const SUBJECT = { repository: 'a/infra', app: 'shop', rule: 'pdb-present', object: 'StatefulSet/db' };

function label(fields: Partial<RepositoryLabel> = {}): RepositoryLabel {
  return { ...SUBJECT, was: 'warning', label: 'useful', cause: 'db', why: 'It has a quorum.', ...fields };
}

function finding(fields: Partial<Reported> = {}): Reported {
  return { ...SUBJECT, severity: 'warning', path: 'spec', message: 'no budget', fix: 'add one', ...fields };
}

function causes(length: number, verdict: Verdict, was: Severity): RepositoryLabel[] {
  return Array.from({ length }, (_, i) => label({ app: `${verdict}-${i}`, cause: `${i}`, label: verdict, was }));
}

function findingsFor(labels: readonly RepositoryLabel[]): Reported[] {
  return labels.map(({ app, was }) => finding({ app, severity: was }));
}

describe('comparing findings with labels', () => {
  test.each(['repository', 'app', 'rule', 'object', 'path'])('fails if the only label has another %s', (field) => {
    const comparison = compare([finding()], [label({ [field]: 'other', label: 'unwanted' })]);
    expect(failuresOf(comparison)).toEqual(['some findings have no label; see e2e/linter/precision/README.md']);
  });

  test('lets a label cover no more findings than its count', () => {
    const { today, unlabelled } = compare([finding(), finding(), finding()], [label({ count: 2 })]);
    expect([today.length, unlabelled.length]).toEqual([2, 1]);
  });

  test('prefers the label with the path of the finding, and then the one with its severity', () => {
    const labels = [
      label({ cause: 'any', was: 'error' }),
      label({ cause: 'severity' }),
      label({ cause: 'path', path: 'spec' }),
    ];
    const { today } = compare([finding(), finding(), finding()], labels);
    expect(today.map((each) => each.label.cause)).toEqual(['path', 'severity', 'any']);
  });

  test('leaves a newer finding out of the figures for 0.7.0', () => {
    const { before, today } = compare([finding()], [label({ was: undefined })]);
    expect([before.length, today.length]).toEqual([0, 1]);
  });
});

describe('counting causes', () => {
  test('counts a cause once, however many apps and objects it affects', () => {
    const { before } = compare([], [label({ count: 3 }), label({ app: 'wiki', object: 'StatefulSet/cache' })]);
    expect(tallyCauses(before)).toEqual({ useful: 1, unwanted: 0, wrong: 0, total: 1 });
    expect(tallyFindings(before)).toEqual({ useful: 4, unwanted: 0, wrong: 0, total: 4 });
  });

  test('counts a cause again for another repository, rule or verdict', () => {
    const labels = [label(), label({ repository: 'b/infra' }), label({ rule: 'other' }), label({ label: 'wrong' })];
    expect(tallyCauses(compare([], labels).before)).toEqual({ useful: 3, unwanted: 0, wrong: 1, total: 4 });
  });
});

describe('the goals', () => {
  test.each<[Severity, number, number, number, boolean]>([
    ['error', 80, 20, 0, true],
    ['error', 79, 20, 1, false],
    ['warning', 70, 25, 5, true],
    ['warning', 69, 25, 6, false],
  ])(
    'for %ss with %i useful, %i unwanted and %i wrong causes are met: %s',
    (severity, useful, unwanted, wrong, met) => {
      const labels = [
        ...causes(useful, 'useful', severity),
        ...causes(unwanted, 'unwanted', severity),
        ...causes(wrong, 'wrong', severity),
      ];
      const comparison = compare(findingsFor(labels), labels);
      expect(precisionGoals(comparison, severity).map(({ isMet }) => isMet)).toEqual([met, met]);
      expect(failuresOf(comparison)).toEqual([]);
    },
  );

  test('fail the run if a useful error has become a warning', () => {
    expect(failuresOf(compare([finding()], [label({ was: 'error' })]))).toEqual([
      'fewer than 100 % of the useful errors stay errors',
    ]);
  });

  test('allow the loss of one useful warning in 20, but not of two', () => {
    const labels = causes(20, 'useful', 'warning');
    const failuresWithout = (lost: number) => failuresOf(compare(findingsFor(labels.slice(lost)), labels));
    expect(failuresWithout(1)).toEqual([]);
    expect(failuresWithout(2)).toEqual(['fewer than 95 % of the useful warnings stay warnings']);
  });

  test('count a cause as lost if one of its objects is no longer reported', () => {
    const comparison = compare([finding()], [label(), label({ object: 'StatefulSet/cache' })]);
    expect(retentionGoal(comparison, 'warning')).toMatchObject({ count: 0, total: 1 });
  });
});

describe('the report on precision', () => {
  const labels = [label({ count: 2 }), label({ app: 'ci', label: 'unwanted', why: 'These are workers.' })];
  const comparison = compare([finding({ app: 'ci' }), finding({ app: 'new' })], labels);
  const lines = (isVerbose: boolean) =>
    reportOf(comparison, isVerbose)
      .split('\n')
      .map((line) => line.trim().replace(/ {2,}/g, ' | '));

  test('gives the figures of today and of 0.7.0, and lists the lost and the unlabelled findings', () => {
    expect(lines(false)).toEqual(
      expect.arrayContaining([
        'warning | pdb-present | 0/1/0 | 0/1/0 | 1/1/0 | 2/1/0',
        'warnings, findings in 0.7.0 | 2 of 3 (66.7 %) | 1 of 3 (33.3 %) | 0 of 3 (0.0 %)',
        'missed | at least 70 % of the warnings are useful | 0 of 1 (0.0 %)',
        'nothing to count | at least 80 % of the errors are useful',
        'warning pdb-present: a/infra, app shop, StatefulSet/db (db)',
        'warning pdb-present: a/infra, app new, StatefulSet/db',
      ]),
    );
  });

  test('gives the reasons for unwanted findings only if it is verbose', () => {
    expect(lines(false)).not.toContain('why: These are workers.');
    expect(lines(true)).toContain('why: These are workers.');
  });
});
