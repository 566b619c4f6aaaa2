import type { CheckedFinding } from './checked-finding';
import { withoutConsequences } from '../../../rules/engine';

/** Drops the findings that follow from another one. A finding that the settings have suppressed is no longer a cause. */
export function withoutEffects(findings: readonly CheckedFinding[]): CheckedFinding[] {
  const byTopic = Map.groupBy(
    findings.filter(({ topic }) => topic !== undefined),
    ({ topic }) => topic,
  );
  const several = [...byTopic.values()].filter(({ length }) => length > 1);
  const kept = new Set(several.flatMap((group) => withoutConsequences(group)));
  const dropped = new Set(several.flat().filter((finding) => !kept.has(finding)));
  return findings.filter((finding) => !dropped.has(finding));
}
