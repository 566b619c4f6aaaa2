// Up to 0.11.0, the rules still saw the constructs that `tryRemoveChild()` had removed. A synth that passed then must still pass.
import { type SynthVerdict, hasErrors, judgeCharts } from './verdict';
import type { Finding } from '../../rules/finding';
import { afterRemoval } from '../../rules/runner/severity';
import type { CheckedConstruct } from '../synth/checked-construct';
import { isInApp } from '../synth/in-tree';

/** Runs the rules on what is still in the app. An error that only a removal brings about becomes a warning. */
export function judgeRemaining(all: readonly CheckedConstruct[]): SynthVerdict {
  const verdict = judgeCharts(all.filter(isInApp));
  if (!verdict.failed || all.every(({ _internals }) => _internals.objects.every(isInApp))) return verdict;

  const withRemoved = judgeCharts(all, ({ _internals }) => _internals.objects);
  const earlierErrors = new Set([...withRemoved.findings.values()].flat().filter(isError).map(mistakeOf));
  const lowered = (finding: Finding): Finding =>
    isError(finding) && !earlierErrors.has(mistakeOf(finding)) ? afterRemoval(finding) : finding;
  const findings = new Map([...verdict.findings].map(([construct, list]) => [construct, list.map(lowered)]));
  return { ...verdict, findings, failed: hasErrors(findings) };
}

function isError({ severity }: Finding): boolean {
  return severity === 'error';
}

function mistakeOf({ ruleId, kind, namespace, name, path }: Finding): string {
  return JSON.stringify([ruleId, kind, namespace, name, path]);
}
