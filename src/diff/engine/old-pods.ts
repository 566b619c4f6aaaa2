import { findingsOfDeployments } from './deployment-findings';
import type { Renderings } from './renderings';
import { errorsIn, seriousAmong, targetOf } from './serious-findings';
import { Sets } from './sets';
import { append } from '../../model/values/collections';
import type { Json } from '../../model/values/json';
import { type Judged, RULES, reportedBy } from '../../rules/engine';
import { type Rule, isConstraint } from '../../rules/rule';

const CONSTRAINTS: readonly Rule[] = RULES.filter(isConstraint);
const FAILED_STARTS: readonly Rule[] = RULES.filter((rule) => [rule.proof, rule.stopsChange].includes('no-start'));
const FAILED_START_IDS: ReadonlySet<string> = new Set(FAILED_STARTS.map(({ id }) => id));

/** What the rules say about whether the pods of the old manifests have ever run. */
export class OldPods {
  private readonly newFailedStarts: Map<Json, string[]>;
  /** Few changes need these, so the old manifests are checked only on demand. */
  private oldFailedStarts?: Map<Json, string[]>;

  /** @param errors all that the new manifests have */
  constructor(
    errors: readonly Judged[],
    private readonly renderings: Renderings,
  ) {
    this.newFailedStarts = failedStartsAmong(errors, renderings.after);
  }

  /** Whether the API server rejects the pod template of an old workload, so that no pod has ever run with it. */
  wereInvalid(old: Json): boolean {
    const { renderings } = this;
    const { settings } = renderings;
    const target = targetOf(renderings);
    const alone = new Sets([old], settings.images);
    const found =
      old.kind === 'Deployment'
        ? findingsOfDeployments(alone.all.objects, alone.all, CONSTRAINTS, target)
        : reportedBy(alone.all.objects, CONSTRAINTS, target, settings.images);
    const isAsWritten = !renderings.kustomized(old)?.doubts?.mayChange();
    return (
      isAsWritten &&
      seriousAmong(found, alone, renderings).some(
        ({ finding, path }) => path[1] === 'template' && (!finding.acknowledgeable || finding.neverWorks),
      )
    );
  }

  /** A rule that says that the pods of an old StatefulSet do not start, and that the new one no longer breaks. */
  repairedStartOf(old: Json, next: Json): string | undefined {
    const { before } = this.renderings;
    this.oldFailedStarts ??= failedStartsAmong(errorsIn(before, FAILED_STARTS, this.renderings), before);
    const remaining = this.newFailedStarts.get(next) ?? [];
    return this.oldFailedStarts.get(old)?.find((ruleId) => !remaining.includes(ruleId));
  }
}

/** For each StatefulSet, the ids of the rules that say that its pods are created, but do not start. */
function failedStartsAmong(errors: readonly Judged[], rendering: Sets): Map<Json, string[]> {
  const ruleIds = new Map<Json, string[]>();
  for (const { finding, set } of errors) {
    const hasPods = finding.acknowledgeable && !finding.neverWorks;
    if (set !== undefined && hasPods && FAILED_START_IDS.has(finding.ruleId)) {
      append(ruleIds, rendering.original(set.object), finding.ruleId);
    }
  }
  return ruleIds;
}
