// Compares findings with labels, and counts them. This file reads and prints nothing.
import type { Label, Severity, Subject, Verdict } from './repositories';

const FEWEST_USEFUL_PERCENT: Record<Severity, number> = { error: 80, warning: 70 };
const MOST_WRONG_PERCENT: Record<Severity, number> = { error: 0, warning: 5 };
const FEWEST_KEPT_PERCENT: Record<Severity, number> = { error: 100, warning: 95 };

export interface RepositoryLabel extends Label {
  readonly repository: string;
}

/** An error or a warning of today's `check`. */
export interface Reported extends Subject {
  readonly repository: string;
  readonly severity: Severity;
  readonly path: string;
  readonly message: string;
  readonly fix: string;
}

export interface LabelledFinding {
  readonly severity: Severity;
  readonly label: RepositoryLabel;
}

export interface Comparison {
  /** The findings of 0.7.0, according to the labels. */
  readonly before: readonly LabelledFinding[];
  readonly today: ReadonlyArray<LabelledFinding & Reported>;
  readonly unlabelled: readonly Reported[];
}

export type Tally = Readonly<Record<Verdict | 'total', number>>;

export interface Goal {
  readonly title: string;
  readonly count: number;
  readonly total: number;
  readonly isMet: boolean;
}

/** A label covers no more findings than its count, so that a new finding cannot hide behind an old label. */
export function compare(findings: readonly Reported[], labels: readonly RepositoryLabel[]): Comparison {
  const unused = labels.flatMap((label) => Array<RepositoryLabel>(label.count ?? 1).fill(label));
  const before = unused.flatMap((label) => (label.was ? [{ severity: label.was, label }] : []));
  const today: Array<LabelledFinding & Reported> = [];
  const unlabelled: Reported[] = [];
  for (const finding of findings) {
    const label = closestLabel(finding, unused);
    if (label === undefined) {
      unlabelled.push(finding);
    } else {
      unused.splice(unused.indexOf(label), 1);
      today.push({ ...finding, label });
    }
  }
  return { before, today, unlabelled };
}

export function tallyFindings(findings: readonly LabelledFinding[]): Tally {
  const count = (verdict: Verdict): number => findings.filter(({ label }) => label.label === verdict).length;
  return { useful: count('useful'), unwanted: count('unwanted'), wrong: count('wrong'), total: findings.length };
}

export function tallyCauses(findings: readonly LabelledFinding[]): Tally {
  const oneForEachCause = new Map(findings.map((finding) => [causeOf(finding), finding]));
  return tallyFindings([...oneForEachCause.values()]);
}

export function withSeverity(severity: Severity, findings: readonly LabelledFinding[]): LabelledFinding[] {
  return findings.filter((finding) => finding.severity === severity);
}

/** The useful findings of 0.7.0 whose label has no finding of that severity today. */
export function lostFindings({ before, today }: Comparison, severity: Severity): LabelledFinding[] {
  const kept = new Set(withSeverity(severity, today).map(({ label }) => label));
  return withSeverity(severity, before).filter(({ label }) => label.label === 'useful' && !kept.has(label));
}

export function precisionGoals({ today }: Comparison, severity: Severity): Goal[] {
  const { useful, wrong, total } = tallyCauses(withSeverity(severity, today));
  const fewest = FEWEST_USEFUL_PERCENT[severity];
  const most = MOST_WRONG_PERCENT[severity];
  return [
    {
      title: `at least ${fewest} % of the ${severity}s are useful`,
      count: useful,
      total,
      isMet: 100 * useful >= fewest * total,
    },
    {
      title: `at most ${most} % of the ${severity}s are wrong`,
      count: wrong,
      total,
      isMet: 100 * wrong <= most * total,
    },
  ];
}

/** A cause is kept only if all of its objects are still reported. */
export function retentionGoal(comparison: Comparison, severity: Severity): Goal {
  const total = tallyCauses(withSeverity(severity, comparison.before)).useful;
  const count = total - tallyCauses(lostFindings(comparison, severity)).total;
  const fewest = FEWEST_KEPT_PERCENT[severity];
  const title = `${fewest} % of the useful ${severity}s stay ${severity}s`;
  return { title, count, total, isMet: 100 * count >= fewest * total };
}

/** Why the run fails. A missed goal for precision is only reported, so that a failure is no reason to change a label. */
export function failuresOf(comparison: Comparison): string[] {
  const missed = [retentionGoal(comparison, 'error'), retentionGoal(comparison, 'warning')].filter(
    ({ isMet }) => !isMet,
  );
  const failures = missed.map(({ title }) => `fewer than ${title}`);
  if (comparison.unlabelled.length > 0) {
    failures.push('some findings have no label; see e2e/linter/precision/README.md');
  }
  return failures;
}

function closestLabel(finding: Reported, labels: readonly RepositoryLabel[]): RepositoryLabel | undefined {
  const fields = ['repository', 'app', 'rule', 'object'] as const;
  const candidates = labels.filter((label) => fields.every((field) => label[field] === finding[field]));
  const withoutPath = candidates.filter(({ path }) => path === undefined);
  return (
    candidates.find(({ path }) => path === finding.path) ??
    withoutPath.find(({ was }) => was === finding.severity) ??
    withoutPath[0]
  );
}

/** It includes the verdict, so that a wrong finding is counted even if it shares its cause with a useful one. */
function causeOf({ severity, label }: LabelledFinding): string {
  return JSON.stringify([label.repository, label.rule, label.cause, label.label, severity]);
}
