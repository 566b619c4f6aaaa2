import {
  type Comparison,
  type Goal,
  type LabelledFinding,
  type Reported,
  type RepositoryLabel,
  type Tally,
  lostFindings,
  precisionGoals,
  retentionGoal,
  tallyCauses,
  tallyFindings,
  withSeverity,
} from './counting';
import { SEVERITIES, VERDICTS } from './repositories';

type Row = readonly string[];

export function reportOf(comparison: Comparison, isVerbose: boolean): string {
  const goals = SEVERITIES.flatMap((severity) => [
    ...precisionGoals(comparison, severity),
    retentionGoal(comparison, severity),
  ]);
  const sections = [
    section('By rule, as useful/unwanted/wrong', tableByRule(comparison)),
    section('Totals', tableOfTotals(comparison)),
    section('Goals, counted in causes', aligned(goals.map(rowOfGoal))),
    section('Unwanted and wrong findings', isVerbose ? listOfNoise(comparison) : []),
    section('Useful findings of 0.7.0 that are gone or have another severity', listOfLosses(comparison)),
    section('Findings without a label, which are not counted above', comparison.unlabelled.flatMap(linesToLabel)),
  ];
  return sections.flat().join('\n');
}

function tableByRule({ before, today }: Comparison): string[] {
  const rows = SEVERITIES.flatMap((severity) => {
    const rules = new Set(withSeverity(severity, [...before, ...today]).map(({ label }) => label.rule));
    return [...rules].sort().map((rule): Row => {
      const cells = (all: readonly LabelledFinding[]): Row => {
        const findings = withSeverity(severity, all).filter(({ label }) => label.rule === rule);
        return [tallyCauses(findings), tallyFindings(findings)].map(cellOfTally);
      };
      return [severity, rule, ...cells(today), ...cells(before)];
    });
  });
  return aligned([['severity', 'rule', 'causes', 'findings', 'causes in 0.7.0', 'findings in 0.7.0'], ...rows]);
}

function tableOfTotals({ before, today }: Comparison): string[] {
  const row = (title: string, tally: Tally): Row => [
    title,
    ...VERDICTS.map((verdict) => share(tally[verdict], tally.total)),
  ];
  const rows = SEVERITIES.flatMap((severity) => [
    row(`${severity}s, causes`, tallyCauses(withSeverity(severity, today))),
    row(`${severity}s, findings`, tallyFindings(withSeverity(severity, today))),
    row(`${severity}s, causes in 0.7.0`, tallyCauses(withSeverity(severity, before))),
    row(`${severity}s, findings in 0.7.0`, tallyFindings(withSeverity(severity, before))),
  ]);
  return aligned([['', ...VERDICTS], ...rows]);
}

function listOfNoise({ today }: Comparison): string[] {
  return today
    .filter(({ label }) => label.label !== 'useful')
    .sort((a, b) => a.rule.localeCompare(b.rule))
    .flatMap(({ severity, label, message }) => [
      `${label.label} ${severity} ${nameOf(label)} (${label.cause})`,
      `  message: ${message}`,
      `  why: ${label.why}`,
    ]);
}

function listOfLosses(comparison: Comparison): string[] {
  const lost = SEVERITIES.flatMap((severity) => lostFindings(comparison, severity));
  const labels = new Set(lost.map(({ label }) => label));
  return [...labels].flatMap((label) => [`${label.was} ${nameOf(label)} (${label.cause})`, `  why: ${label.why}`]);
}

function linesToLabel(finding: Reported): string[] {
  const { severity, path, message, fix } = finding;
  return [`${severity} ${nameOf(finding)}`, `  path: ${path}`, `  message: ${message}`, `  fix: ${fix}`];
}

function nameOf({ rule, repository, app, object }: Reported | RepositoryLabel): string {
  return `${rule}: ${repository}, app ${app}, ${object}`;
}

function rowOfGoal({ title, count, total, isMet }: Goal): Row {
  if (total === 0) return ['nothing to count', title, ''];
  return [isMet ? 'met' : 'missed', title, share(count, total)];
}

function cellOfTally(tally: Tally): string {
  return tally.total === 0 ? '-' : VERDICTS.map((verdict) => tally[verdict]).join('/');
}

function share(count: number, total: number): string {
  return total === 0 ? '0 of 0' : `${count} of ${total} (${((100 * count) / total).toFixed(1)} %)`;
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`${title}:`, ...lines.map((line) => `  ${line}`.trimEnd()), ''];
}

function aligned(rows: readonly Row[]): string[] {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  return rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column])).join('  '));
}
