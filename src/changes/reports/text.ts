import { Part, Entry, partsOf, titleOfSet } from './parts';
import { ChangesReport, acceptLines, messageOf, totalsOf, verdictOf, withoutRelabelledObjects } from './report';
import { reviewsOf } from './reviews';
import { Row, rowsOf } from './rows';
import { MANUAL_STEPS, scriptOf } from './script';
import { wrapped } from '../../checker/reports/columns';
import { logged, oneLine } from '../../text/printable';
import type { Procedure } from '../procedures';
import { byPodName } from '../restarts';

const COLOURS: Readonly<Record<string, string>> = {
  'rejected': '31',
  'hazard': '31',
  'rolling-restart': '36',
  'in-place': '2',
  'none': '2',
  'dim': '2',
  'bold': '1',
  'warning': '33',
};
/** Narrower terminals would show a word a line. */
const NARROWEST = 40;
const INDENT = '  ';
/** How many fields and names a terminal shows of a long list. */
const PLACES = 8;

/** Totals, then each set with the worst first, then what was not judged. Procedures are long, and come last. */
export function textChanges(fullReport: ChangesReport): string {
  const report = withoutRelabelledObjects(fullReport);
  const parts = partsOf(report);
  const { counts, seen } = totalsOf(report, parts);
  const page = new Page(report);
  const version = `checked for Kubernetes 1.${report.minor}${report.isChosen ? '' : ' (set another version with --kubernetes-version)'}`;
  const head = [
    `${counts}: ${seen}`,
    verdictOf(report, parts) ?? [],
    version,
    report.notices.map((notice) => `note: ${notice}`),
  ].flat();
  const paragraphs = [
    head.flatMap((line) => page.prose(line, 0)),
    ...parts.map((part) => page.part(part)),
    page.notJudged(),
    ...parts.map(({ procedure }) => (procedure === undefined ? [] : page.procedure(procedure))),
  ];
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n');
}

function forecastOf({ name, restarts, mayRestart }: Part): string {
  if (mayRestart !== undefined) return `, may restart ${oneLine(byPodName(name, mayRestart))}`;
  if (restarts === undefined) return '';
  return restarts === 'none' ? ', no pod restarts' : `, restarts ${oneLine(byPodName(name, restarts))}`;
}

class Page {
  private readonly columns?: number;

  constructor(private readonly report: ChangesReport) {
    this.columns = report.width === undefined ? undefined : Math.max(report.width, NARROWEST);
  }

  part(part: Part): string[] {
    const { title, name, entries, procedure, sameChanges } = part;
    const others = sameChanges.map((other) => other.slice(other.indexOf(' ') + 1));
    return [
      this.paint('bold', logged(`${title}${forecastOf(part)}`)),
      ...entries.flatMap((entry) => this.entry(entry, name)),
      ...(procedure === undefined ? [] : this.prose('the manual steps for this StatefulSet follow below', 1)),
      ...(sameChanges.length === 0 ? [] : this.prose(`the same changes apply to ${this.few(others).join(', ')}`, 1)),
    ];
  }

  notJudged(): string[] {
    const lines = reviewsOf(this.report.notJudged).flatMap((review) => [
      ...this.prose(this.few(review.titles).join(', '), 1),
      ...review.lines.flatMap(({ fields, message }) => this.prose(`${fields}: ${message}`, 2)),
    ]);
    return lines.length === 0 ? [] : [this.paint('warning', 'changes to review'), ...lines];
  }

  procedure(procedure: Procedure): string[] {
    const heading = this.prose(`${titleOfSet(procedure)}: ${MANUAL_STEPS}:`, 0).map((line) => this.paint('bold', line));
    return [...heading, ...scriptOf(procedure).flatMap((line) => this.command(line))];
  }

  prose(text: string, depth: number): string[] {
    const indent = INDENT.repeat(depth);
    const lines =
      this.columns === undefined
        ? [oneLine(text)]
        : wrapped(oneLine(text), this.columns - indent.length - INDENT.length);
    return lines.map((line, i) => logged(`${indent}${i > 0 ? INDENT : ''}${line}`));
  }

  /** A line of a script: commands are as long as they are, so that they can be copied. */
  private command(line: string): string[] {
    const width = (this.columns ?? Infinity) - 3 * INDENT.length;
    const lines =
      line.startsWith('# ') && line.length > width
        ? wrapped(line.slice(2), width - 2).map((part) => `# ${part}`)
        : [line];
    return lines.map((each) => logged(`${INDENT}${INDENT}${each}`));
  }

  private entry(entry: Entry, set: string): string[] {
    const { effect, severity, ruleId, accepted } = entry;
    const label = accepted === undefined ? effect : `accepted ${effect}`;
    const [first, ...rest] = this.prose(`${label} ${ruleId}: ${messageOf(entry)}`, 1);
    const isMild = effect === 'hazard' && (severity !== 'error' || accepted !== undefined);
    const rows = rowsOf(entry, set, this.report).map((row) => this.row(row));
    return [
      first.replace(label, this.paint(isMild ? 'warning' : effect, label)),
      ...rest,
      ...this.few(rows)
        .flatMap((row) => row.split('\n'))
        .map((line) => logged(`${INDENT}${INDENT}${line}`)),
      ...(accepted === undefined ? [] : this.prose(`reason: ${accepted}`, 2)),
      ...acceptLines(entry)
        .flatMap(({ where, line }) => [...this.prose(`${where}:`, 2), logged(INDENT.repeat(3) + oneLine(line))])
        .map((line) => this.paint('dim', line)),
    ];
  }

  /** Values go below their field where a terminal would break the line. */
  private row({ file, line, column, field, values }: Row): string {
    const head = oneLine(file === undefined ? field : `${file}:${line}:${column} ${field}`);
    if (values === '') return head;
    const whole = `${head}: ${oneLine(values)}`;
    const room = (this.columns ?? Infinity) - 2 * INDENT.length;
    return whole.length <= room
      ? whole
      : [`${head}:`, ...wrapped(oneLine(values), room - INDENT.length)].join(`\n${INDENT}`);
  }

  /** All of them for a pipe or a file. */
  private few(lines: readonly string[]): readonly string[] {
    if (this.columns === undefined || lines.length <= PLACES + 1) return lines;
    return [...lines.slice(0, PLACES), `… and ${lines.length - PLACES} more; --format json lists all of them`];
  }

  private paint(style: string, text: string): string {
    return this.report.colours ? `\u001b[${COLOURS[style]}m${text}\u001b[0m` : text;
  }
}
