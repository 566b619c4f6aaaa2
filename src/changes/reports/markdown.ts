import { Part, Entry, partsOf } from './parts';
import { ChangesReport, acceptLines, messageOf, totalsOf, verdictOf, withoutRelabelledObjects } from './report';
import { type Review, reviewsOf } from './reviews';
import { Row, rowsOf } from './rows';
import { MANUAL_STEPS, scriptOf } from './script';
import { counted } from '../../checker/reports/report';
import { oneLine } from '../../text/printable';
import { needsManualSteps } from '../change';
import type { Procedure } from '../procedures';

/** Nobody sees it, and a workflow finds the comment by it that is to be renewed. */
export const MARKER = '<!-- cdk8s-stateful diff -->';

/** Letters that a comment of GitHub may have: "Body is too long (maximum is 65536 characters)". */
const LIMIT = 65536;
/** Room for the note about what was cut, and for the end of a section. */
const REST = 300;
/** How many fields and names one entry lists. */
const PLACES = 10;

/** One comment of a pull request: what needs manual steps first, and what has no effect on pods folded. */
export function markdownChanges(fullReport: ChangesReport): string {
  const report = withoutRelabelledObjects(fullReport);
  const parts = partsOf(report);
  const items = (wanted: (entry: Entry, part: Part) => boolean) =>
    parts.flatMap((part) =>
      part.entries.filter((entry) => wanted(entry, part)).map((entry) => item(part, entry, report)),
    );
  const hasImage = ({ changes }: Entry) => changes.some((change) => report.fieldOf(change).isImage);
  const mayRestart = ({ ruleId }: Entry, part: Part) =>
    ruleId === 'diff-update-strategy' && part.mayRestart !== undefined;
  const isQuiet = (entry: Entry, part: Part) => ['in-place', 'none'].includes(entry.effect) && !mayRestart(entry, part);
  const page = new Page();
  page.add(headOf(report, parts));
  page.section('Needs action before it is applied', items(needsManualSteps));
  page.section('Changes to review', reviewsOf(report.notJudged).map(reviewItem));
  page.section(
    'Accepted hazards',
    items(({ accepted }) => accepted !== undefined),
  );
  page.section(
    'Rolling restarts',
    items(({ effect }) => effect === 'rolling-restart'),
  );
  page.section('Possible restarts', items(mayRestart));
  page.section(
    'New images without a restart',
    items((entry, part) => isQuiet(entry, part) && hasImage(entry)),
  );
  // Behind all that is shown unfolded: a procedure is as long as ten changes.
  for (const { procedure } of parts) if (procedure !== undefined) page.add(script(procedure), 'more script');
  page.foldedSection(
    'Changes without a restart',
    items((entry, part) => isQuiet(entry, part) && !hasImage(entry)),
  );
  return page.text();
}

function headOf(report: ChangesReport, parts: readonly Part[]): string {
  const { counts, seen } = totalsOf(report, parts);
  const verdict = verdictOf(report, parts);
  return [
    `${MARKER}\n**${counts}**: ${seen}, checked for Kubernetes 1.${report.minor}`,
    ...(verdict === undefined ? [] : [`Result: ${verdict}.`]),
    ...report.notices.map((notice) => `> ${plain(cut(notice))}`),
  ].join('\n\n');
}

/** Takes what fits. */
class Page {
  private written = '';
  /** How many did not fit, by what they are called. */
  private readonly left = new Map<string, number>();

  add(text: string, what = 'more change'): boolean {
    const fits = this.left.size === 0 && this.written.length + text.length + 1 <= LIMIT - REST;
    if (fits) this.written += `${text}\n`;
    else this.left.set(what, (this.left.get(what) ?? 0) + 1);
    return fits;
  }

  section(title: string, items: readonly string[]): void {
    this.list(`**${title}**`, '', items);
  }

  foldedSection(title: string, items: readonly string[]): void {
    this.list(`<details><summary>${title}: ${items.length}</summary>`, '</details>', items);
  }

  private list(head: string, end: string, items: readonly string[]): void {
    if (items.length === 0) return;
    const [first, ...rest] = items;
    const isOpen = this.add(`\n${head}\n\n${first}`);
    rest.forEach((each) => this.add(each));
    if (isOpen && end !== '') this.written += `\n${end}\n`;
  }

  text(): string {
    const left = [...this.left].map(([what, count]) => counted(count, what)).join(' and ');
    return left === ''
      ? this.written
      : `${this.written}\n${left} did not fit into this comment. Run \`cdk8s-stateful diff\` without \`--format ` +
          'markdown` to see everything.\n';
  }
}

function item({ title, name, sameChanges }: Part, entry: Entry, report: ChangesReport): string {
  const others = sameChanges.map((each) => code(each.slice(each.indexOf(' ') + 1)));
  const also = others.length === 0 ? '' : ` and ${few(others, PLACES).join(', ')}`;
  const details = [
    ...few(rowsOf(entry, name, report).map(row), PLACES),
    ...(entry.accepted === undefined ? [] : [`reason: ${plain(entry.accepted)}`]),
    ...acceptLines(entry).map(({ where, line }) => `${plain(where)}: ${code(line)}`),
  ];
  return [`- ${named(title)}${also}: ${plain(messageOf(entry))} (${code(entry.ruleId)})`, ...details].join('\n  - ');
}

function reviewItem({ titles, lines }: Review): string {
  const details = lines.map(({ fields, message }) => `${code(cut(fields))}: ${plain(message)}`);
  return [`- ${few(titles.map(named), PLACES).join(', ')}`, ...details].join('\n  - ');
}

/** The kind as text, and the name as code. */
function named(title: string): string {
  const [kind, ...name] = title.split(' ');
  return `${plain(kind)} ${code(name.join(' '))}`;
}

function row({ file, line, field, values }: Row): string {
  const change = values === '' ? code(field) : `${code(field)}: ${code(values)}`;
  return file === undefined ? change : `${change} (${code(`${file}:${line}`)})`;
}

function script(procedure: Procedure): string {
  return [
    '',
    `<details><summary>StatefulSet ${plain([procedure.namespace, procedure.name].filter(Boolean).join('/'))}: ${MANUAL_STEPS}</summary>`,
    '',
    '```sh',
    ...scriptOf(procedure),
    '```',
    '',
    '</details>',
    '',
  ].join('\n');
}

function few(lines: readonly string[], most: number): readonly string[] {
  return lines.length <= most + 1 ? lines : [...lines.slice(0, most), `… and ${lines.length - most} more`];
}

/** A notice may name thousands of objects. */
function cut(text: string): string {
  return text.length > 1000 ? `${text.slice(0, 1000)}…` : text;
}

/** A text in which nothing is markup, nobody is called, and no issue is linked. */
function plain(text: string): string {
  return oneLine(text)
    .replace(/[\\`*_[\]<>~|]/g, '\\$&')
    .replace(/([@#])(?=\w)/g, '$1<!-- -->');
}

/** A text as code, whatever backticks it has. */
function code(text: string): string {
  const one = oneLine(text);
  const longest = Math.max(0, ...(one.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = '`'.repeat(longest + 1);
  return longest === 0 ? `${fence}${one}${fence}` : `${fence} ${one} ${fence}`;
}
