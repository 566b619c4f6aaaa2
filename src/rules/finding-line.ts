import type { Finding } from './finding';
import { oneLine } from '../text/printable';

/**
 * Formats a finding as `rule-id: Kind ns/name field: message; fix`. The object is omitted if there is none, as for a
 * parse error.
 */
export function findingLine(finding: Finding): string {
  return `${problemLine(finding)}; ${oneLine(finding.fix)}`;
}

/** The line of a finding without its fix. */
export function problemLine(finding: Finding): string {
  const name = finding.namespace ? `${finding.namespace}/${finding.name}` : finding.name;
  const where = [finding.kind, name, finding.path].filter((part) => part !== '').join(' ');
  return oneLine(`${finding.ruleId}: ${where && `${where}: `}${finding.message}`);
}
