import { Declarer, adviceOn } from './advice';
import { type SynthMessage, errorLine, messageLine, printMessages } from '../../io/synth-messages';
import { Finding } from '../../rules/finding';
import { problemLine } from '../../rules/finding-line';
import { oneLine } from '../../text/printable';

/** Formats a finding as one line of an Error. If `declarer` is set, the line also suggests the props to change. */
export function advisedLine(finding: Finding, declarer: Declarer | undefined): string {
  return errorLine(advisedMessage(finding, declarer));
}

/**
 * Prints those of the findings that are warnings.
 *
 * @param declarers the kind of construct that each finding belongs to
 * @param reported lines that must not be printed again; this call adds its own
 */
export function printWarnings(
  findings: readonly Finding[],
  declarers: ReadonlyMap<Finding, Declarer | undefined> = new Map(),
  reported = new Set<string>(),
): void {
  const warnings = findings
    .filter((f) => f.severity === 'warning')
    .map((f) => advisedMessage(f, declarers.get(f), `warning [${f.constructPath}] `))
    .filter((warning) => !reported.has(messageLine(warning)));
  printMessages(warnings);
  warnings.forEach((warning) => reported.add(messageLine(warning)));
}

function advisedMessage(finding: Finding, declarer: Declarer | undefined, prefix = ''): SynthMessage {
  return {
    problem: prefix + problemLine(finding),
    fix: oneLine(finding.fix),
    advice: declarer && adviceOn(finding, declarer),
  };
}
