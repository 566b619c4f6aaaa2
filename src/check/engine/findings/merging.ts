// Findings are merged only for printing, so that a suppression or a baseline for one object hides nothing of another.
import type { CheckedFinding } from './checked-finding';
import { countsOf } from './summary';
import { withOthers } from '../../../rules/engine';
import { SEVERITIES, type Severity } from '../../../rules/rule';
import type { CheckResult } from '../check-result';
import { buildsOf } from '../kustomize/shared-findings';

/** Lets one finding stand for those that are alike, and name them. The summary then counts what is printed. */
export function mergedForPrinting(result: CheckResult): CheckResult {
  const groups = Map.groupBy(
    result.findings.filter(({ alike }) => alike !== undefined),
    (finding) => JSON.stringify([finding.alike!.group, [...buildsOf(finding)].sort()]),
  );
  const printed = new Map<CheckedFinding, CheckedFinding>();
  for (const group of groups.values()) {
    const [first, ...others] = group.sort(mostSevereFirst);
    const labels = others.map(({ alike }) => alike!.label).filter((label) => label !== first.alike!.label);
    printed.set(first, withOthers({ ...first, ...first.alike!.locate?.() }, labels));
  }
  const findings = result.findings.flatMap((finding) => (finding.alike ? (printed.get(finding) ?? []) : finding));
  return { ...result, findings, summary: { ...result.summary, ...countsOf(findings) } };
}

function mostSevereFirst(one: CheckedFinding, other: CheckedFinding): number {
  const [a, b] = [one, other].map(({ severity }) => SEVERITIES.indexOf(severity as Severity));
  return a - b || one.alike!.rank - other.alike!.rank;
}
