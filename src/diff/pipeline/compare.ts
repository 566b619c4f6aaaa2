import type { Json } from '../../model/values/json';
import { reportMergesOfOtherWorkloads, reportMovedNodePorts } from '../apply';
import { reportAdded } from './added';
import { notices, unfetchedKindsOf } from './notices';
import { reportRemoved, reportRemovedNamespaces, reportRenamedClaim } from './removed';
import { reviewUsedObjects } from './review';
import { reportUnchanged, reportUpdated } from './updated';
import { reportImmutableObjects } from '../apply/immutable-objects';
import { reviewLargeObjects } from '../apply/large-objects';
import { reviewStayingKeys } from '../apply/staying-keys';
import { DUPLICATE, hazard, none, ofWholeObject, rejected } from '../changes/change';
import { isSame } from '../changes/differences';
import { renamedClaims } from '../claims/renamed-claims';
import { reportUnkeptNamespaces } from '../claims/unkept-namespaces';
import { restartingTogether } from '../data/members';
import { reportClusterDns } from '../dns/cluster-dns';
import { reportRemovedCustomResources } from '../gitops/custom-resources';
import { reportHelmKeeping } from '../gitops/helm-keeping';
import { reviewNoLongerApplied } from '../gitops/no-longer-applied';
import { reviewUnrendered } from '../gitops/unrendered';
import type { CompareOptions } from '../manifests/compare-options';
import { Renderings } from '../manifests/renderings';
import { reportLostClients } from '../network-policies/lost-clients';
import { reviewAddedJobs } from '../other-workloads/added-jobs';
import { reportBothStrategies } from '../other-workloads/both-strategies';
import { reportDeletingWorkloads } from '../other-workloads/deleting-workloads';
import { reportDeployments } from '../other-workloads/deployments';
import { reportSecondWorkloads } from '../other-workloads/second-workload';
import { reportProgramsOfClients } from '../pods/client-programs';
import { reportExternalSecrets } from '../pods/external-secrets';
import { reviewMissingObjects } from '../pods/missing-objects';
import { reportRemovedDependencies, reportRemovedVolumes } from '../pods/needed-objects';
import { reviewVariableNumbers } from '../pods/variable-numbers';
import type { Comparison } from '../results/comparison';
import { NEW_ERROR } from '../results/new-errors';
import { Results } from '../results/results';
import { reportLeftoverClaims } from '../server-classes/leftover-claims';
import { reportOwnParts } from '../server-classes/own-parts';
import { reportServerBackups } from '../server-classes/server-backups';
import { reportSqlServers } from '../server-classes/sql-servers';
import { reportLostEndpoints } from '../services/lost-endpoints';
import { reviewOwnEndpoints } from '../services/own-endpoints';
import { reportAutoscaled } from '../stateful-sets/autoscaled';
import { reviewDeletionProtection } from '../stateful-sets/deletion-protection';
import { reportHeldPodFiles } from '../stateful-sets/held-pod-files';
import { reviewMemberLists } from '../stateful-sets/member-lists';
import { reviewOverlappingRestarts } from '../stateful-sets/overlapping-restarts';

/**
 * Determines the effect of each change in the manifests on the running workloads, for one Kubernetes minor version. The
 * old manifests may also be the output of `kubectl get -o yaml`.
 */
export function compare(before: readonly Json[], after: readonly Json[], options: CompareOptions): Comparison {
  const renderings = new Renderings(before, after, options);
  const results = new Results(renderings);
  const unfetchedKinds = unfetchedKindsOf(renderings);
  const claimSuccessors = renamedClaims(renderings);
  const replacingClaims = new Set(claimSuccessors.values());

  reportOwnParts(renderings, results);
  reportDuplicates(renderings, results);
  reportMovedNodePorts(renderings, results);
  for (const { old, next } of renderings.paired.pairs) {
    if (replacingClaims.has(next)) continue;
    if (claimSuccessors.has(old)) reportRenamedClaim(old, claimSuccessors.get(old), renderings, results);
    else if (old === undefined) reportAdded(next, unfetchedKinds, renderings, results);
    else if (next === undefined) reportRemoved(old, renderings, results);
    else if (isSame(old, next)) reportUnchanged(old, next, renderings, results);
    else reportUpdated(old, next, renderings, results);
  }
  reportNewErrors(results);
  reportStillInvalid(renderings, results);
  reportLostEndpoints(renderings, results);
  reportImmutableObjects(renderings, results);
  const deployments = reportDeployments(renderings, results);
  // These come second, because a rejected strategy must not hide the hazards of the restart that follows its repair.
  reportBothStrategies(renderings, results);
  reportMergesOfOtherWorkloads(renderings, results);
  reportSecondWorkloads(renderings, results);
  reportHeldPodFiles(renderings, results);
  reportAutoscaled(renderings, results);
  reportDeletingWorkloads(renderings, results);
  reportProgramsOfClients(renderings, results);
  reportSharedQuorums(renderings, results);
  reportSqlServers(renderings, results);
  reportServerBackups(renderings, results);
  reportLeftoverClaims(renderings, results);
  reportRemovedNamespaces(renderings, results);
  reportUnkeptNamespaces(renderings, results);
  reportRemovedVolumes(renderings, results);
  reportClusterDns(renderings, results);
  reportHelmKeeping(renderings, results);
  reportRemovedDependencies(renderings, results);
  reportExternalSecrets(renderings, results);
  reportLostClients(renderings, results);
  reviewUsedObjects(renderings, results);
  reviewStayingKeys(renderings, results);
  reviewLargeObjects(renderings, results);
  reviewAddedJobs(renderings, results);
  reviewOwnEndpoints(renderings, results);
  reviewMemberLists(renderings, results);
  reviewOverlappingRestarts(renderings, results);
  reviewMissingObjects(renderings, results);
  reviewDeletionProtection(renderings, results);
  reportRemovedCustomResources(renderings, results);
  reviewUnrendered(renderings, results);
  reviewNoLongerApplied(renderings, results);
  reviewVariableNumbers(renderings, results);

  return results.toComparison(notices(renderings, results), deployments);
}

function reportDuplicates({ paired, copyFactsOf }: Renderings, results: Results): void {
  const verdict = none(
    DUPLICATE,
    'the new manifests contain this object twice: only the last one is compared, because it is applied last',
    'warning',
  );
  for (const object of paired.repeated) results.add(object, ofWholeObject(verdict));
  const ofAddedCopy = none(
    DUPLICATE,
    'this is a new copy of an existing object, and it was not compared with the other copies; ' +
      'if they are applied to the same cluster, keep only one of them',
    'warning',
  );
  for (const { next } of paired.pairs) {
    if (next !== undefined && copyFactsOf(next)?.isAdded) results.add(next, ofWholeObject(ofAddedCopy));
  }
}

/** A repaired object is compared with itself, so none of its errors is new. It must be valid all the same. */
function reportStillInvalid({ paired, repaired }: Renderings, results: Results): void {
  for (const { next } of [...paired.pairs, ...paired.others]) {
    const rule = repaired.has(next) ? results.newErrors.ruleThatRejects(next) : undefined;
    if (rule === undefined) continue;
    const message = `the repaired object is still invalid, because check reports ${rule}; run check to see the field`;
    results.add(next, ofWholeObject(rejected(NEW_ERROR, message)));
  }
}

/** Must run after the objects have been compared, because a reported change may already explain a new error. */
function reportNewErrors(results: Results): void {
  for (const [object, errors] of results.newErrors.remaining()) results.addAll(object, errors);
}

/** Reports StatefulSets that form one quorum and restart at the same time. */
function reportSharedQuorums({ after }: Renderings, results: Results): void {
  for (const [set, message] of restartingTogether(after.all.sets, results.podsDownAtOnce)) {
    const change = ofWholeObject(hazard('diff-quorum-restart', message));
    results.add(after.original(set.object), { ...change, path: ['spec', 'template'] });
    results.restartsWithItsQuorum.add(set);
  }
}
