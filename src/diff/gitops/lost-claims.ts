import type { Json } from '../../model/values/json';
import { hazard, ofWholeObject } from '../changes/change';
import { objectField } from '../changes/field';
import { listed } from '../changes/review-entry';
import type { LostClaims } from '../manifests/compare-options';
import type { Renderings } from '../manifests/renderings';
import type { Results } from '../results/results';

/** How to make each kind leave its objects in the cluster when it is deleted. */
const HOW_TO_ORPHAN: Readonly<Record<string, string>> = {
  Application: 'remove its finalizer resources-finalizer.argocd.argoproj.io',
  ApplicationSet:
    'set syncPolicy.preserveResourcesOnDeletion: true and remove any resources finalizer from its template',
  Kustomization: 'set prune: false without a deletionPolicy',
};

/**
 * Reports the PVCs that an object of Flux or Argo CD deletes, although they stay in the files. It does not help if
 * another one applies them now, because they may be deleted before that has taken over.
 */
export function reportLostClaims(object: Json, { claimsOfAppliers }: Renderings, results: Results): void {
  const losses = claimsOfAppliers.get(object) ?? [];
  for (const loss of losses.filter(({ cause }) => cause !== 'unknown')) {
    const what = loss.cause === 'removed' ? 'applied' : `applied by ${loss.application}`;
    const ruleId = loss.cause === 'left behind' ? 'diff-namespace' : 'diff-claim-removed';
    const verdict = hazard(ruleId, messageOf(object.kind, loss));
    results.add(object, { ...ofWholeObject(verdict), identity: { what, values: loss.claims } });
  }
  const uncertain = new Set(losses.flatMap(({ cause, claims }) => (cause === 'unknown' ? claims : [])));
  if (uncertain.size === 0) return;
  const message =
    `may no longer apply ${titleOfClaims([...uncertain])} as before, which the compared files do not show; ` +
    'if it does not, that usually deletes the data, so check what it applies now';
  results.addReviewEntries(object, [{ topic: 'data', field: objectField(object), message }]);
  results.markReported(object);
}

function messageOf(kind: string, { cause, application, claims }: LostClaims): string {
  const loss = `${titleOfClaims(claims)} and usually the data`;
  const first = (step: string): string =>
    `to keep the data, first ${step} in a change of its own, and wait until that is in the cluster`;
  if (cause === 'removed') {
    const what = `the ${kind} is removed or renamed: once it is pruned, it deletes what it has applied`;
    return `${what}, and with that ${loss}; ${first(HOW_TO_ORPHAN[kind])}`;
  }
  if (cause === 'left behind') {
    const what = `what ${application} has applied goes to another namespace, and starts with empty volumes there`;
    return `${what}, because ${titleOfClaims(claims)} cannot follow; keep the old namespace, or copy the data first`;
  }
  if (cause === 'not generated') {
    const what = `the ApplicationSet no longer generates the Application ${application}, so Argo CD deletes what that has applied`;
    return `${what}, and with that ${loss}; ${first(HOW_TO_ORPHAN[kind])}`;
  }
  const [title, stopPruning] =
    kind === 'Kustomization'
      ? ['Kustomization', 'set prune: false']
      : ['Application', 'set syncPolicy.automated.prune: false'];
  const what = `the ${title} ${application} no longer has all that it has applied, so its next sync prunes ${loss}`;
  return `${what}, even if another one is meant to take over; ${first(stopPruning)}`;
}

function titleOfClaims(claims: readonly string[]): string {
  return `${claims.length === 1 ? 'the PVC' : 'the PVCs'} ${listed(claims, 3)}`;
}
