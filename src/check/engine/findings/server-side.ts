// The rules do not know which tool applies the manifests. This drops the findings that only hold for a client-side apply.
import type { Judged } from '../../../rules/engine';
import { clientSideApplySize } from '../../../rules/pod/client-side-apply-size';
import type { Group } from '../input/groups';
import { Appliers, isServerSide } from '../kustomize/appliers';
import type { AppliedBy } from '../settings/applied-by';

/** @param found the findings of each group by itself */
export function resolvedByTools(found: ReadonlyMap<Group, readonly Judged[]>, appliedBy?: AppliedBy): Judged[] {
  const groups = [...found.keys()];
  const appliers = new Appliers(groups, new Set(groups.flatMap(({ top }) => top?.folder ?? [])));
  return [...found].flatMap(([group, findings]) =>
    findings.filter(({ finding, object }) => {
      if (finding.ruleId !== clientSideApplySize.id) return false;
      const source = group.objects.find((each) => each.object === object)?.source;
      const applier = source && appliers.in(group)(source.file);
      return applier ? isServerSide(applier) : appliedBy === 'flux' || appliedBy === 'helm';
    }),
  );
}
