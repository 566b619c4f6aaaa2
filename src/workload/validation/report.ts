import { Declarer, adviceOn } from './advice';
import { screenOf } from '../../io/screen';
import { Finding } from '../../rules/finding';
import { wrapped } from '../../text/columns';
import { oneLine } from '../../text/printable';

const INDENT = '  ';

/**
 * Formats a finding as `rule-id: Kind ns/name field: message; fix`. The object is omitted if there is none, as for a
 * parse error.
 *
 * @param declarer if set, the line also suggests the props to change
 */
export function findingLine(finding: Finding, declarer?: Declarer): string {
  const name = finding.namespace ? `${finding.namespace}/${finding.name}` : finding.name;
  const where = [finding.kind, name, finding.path].filter((part) => part !== '').join(' ');
  return oneLine(
    `${finding.ruleId}: ${where && `${where}: `}${finding.message}; ${finding.fix}${declarer ? adviceOn(finding, declarer) : ''}`,
  );
}

/**
 * Prints warnings to stderr, because the manifests may be piped from stdout.
 *
 * @param declarers the kind of construct that each finding belongs to
 * @param reported lines that must not be printed again; this call adds its own
 */
export function printWarnings(
  findings: readonly Finding[],
  declarers: ReadonlyMap<Finding, Declarer | undefined> = new Map(),
  reported = new Set<string>(),
): void {
  const lines = findings
    .filter((f) => f.severity === 'warning')
    .map((f) => `warning [${f.constructPath}] ${findingLine(f, declarers.get(f))}`)
    .filter((line) => !reported.has(line));
  if (lines.length > 0) process.stderr.write(lines.map(fitted).join(''));
  lines.forEach((line) => reported.add(line));
}

/** Wraps a warning to the terminal's width. In a log, it stays on one line, so that it can be searched. */
function fitted(line: string): string {
  const { width } = screenOf(process.stderr, process.env);
  const lines = width === undefined ? [line] : wrapped(line, width - INDENT.length);
  return `${lines.join(`\n${INDENT}`)}\n`;
}
