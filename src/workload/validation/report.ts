import { Declarer, adviceOn } from './advice';
import { screenOf } from '../../io/screen';
import { Finding } from '../../rules/finding';
import { wrapped } from '../../text/columns';
import { oneLine } from '../../text/printable';

const INDENT = '  ';

/**
 * In one line: `rule-id: Kind ns/name field: message; fix`; without the object where it is about none, as a text that cannot be read.
 *
 * @param finding what was found
 * @param declarer what declares it, if its props and calls can be named
 */
export function findingLine(finding: Finding, declarer?: Declarer): string {
  const name = finding.namespace ? `${finding.namespace}/${finding.name}` : finding.name;
  const where = [finding.kind, name, finding.path].filter((part) => part !== '').join(' ');
  return oneLine(
    `${finding.ruleId}: ${where && `${where}: `}${finding.message}; ${finding.fix}${declarer ? adviceOn(finding, declarer) : ''}`,
  );
}

/**
 * Warnings go to stderr: the manifests may be piped from stdout.
 *
 * @param findings what was found
 * @param declarers what declares each of them
 * @param reported lines that were printed before and are not printed again; those of this call join them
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

/** Wrapped for a terminal. A log gets one line for each warning, so that it can be searched. */
function fitted(line: string): string {
  const { width } = screenOf(process.stderr, process.env);
  const lines = width === undefined ? [line] : wrapped(line, width - INDENT.length);
  return `${lines.join(`\n${INDENT}`)}\n`;
}
