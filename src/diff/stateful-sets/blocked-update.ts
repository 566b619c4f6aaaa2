// With OrderedReady, the StatefulSet controller replaces no pod while one is not ready, even if the new template would
// repair that pod. A revert of a bad change therefore has no effect until somebody deletes the pod.
import { hasCondition } from '../../model/objects/conditions';
import { waitsForFailingPod } from '../../model/objects/disruption/update-strategy';
import type { SetView } from '../../model/objects/set-view';
import type { Json } from '../../model/values/json';
import { beforeDeletion } from '../../rules/runner/failing-pods';
import { manualPage } from '../../text/manual';
import { type FieldChange, none, ofWholeObject } from '../changes/change';
import { isLive } from '../changes/kept';
import { listed } from '../changes/review-entry';
import type { Renderings } from '../manifests/renderings';
import type { Update } from '../manifests/update';
import type { Results } from '../results/results';

const PAGE = manualPage('guides/updates.md#if-an-update-does-not-go-on');

/**
 * The warning for a StatefulSet whose new pod template would wait for a pod that is not ready.
 *
 * @see runs of Kubernetes v1.31.4, v1.32.3 and v1.34.3
 */
export function blockedUpdate({ old, next }: Update, renderings: Renderings, results: Results): FieldChange[] {
  const set = renderings.before.viewOf(old);
  const newSet = renderings.after.viewOf(next);
  if (!waitsForFailingPod(newSet)) return [];
  const evidence = hasLiveStatus(old) ? fromLiveObjects(set) : fromRepairedFinding(old, next, results);
  if (evidence === undefined) return [];
  const message =
    `${evidence}; with podManagementPolicy: OrderedReady, the update waits until every pod is ready, ` +
    'so once this change is applied, delete each pod that needs the new template to become ready' +
    beforeDeletion(newSet);
  return [ofWholeObject({ ...none('diff-update-waits', message, 'warning'), page: PAGE })];
}

function hasLiveStatus(set: Json): boolean {
  return isLive(set) && Number.isInteger(set.status?.replicas);
}

function fromLiveObjects(set: SetView): string | undefined {
  const { replicas, readyReplicas = 0 } = set.object.status;
  if (readyReplicas >= replicas) return undefined;
  const names = Array.from({ length: replicas }, (_, index) => set.podName(set.start + index));
  const unready =
    names.length === 1 ? names : names.filter((name) => isUnready(set.all.find('Pod', set.namespace, name)));
  if (unready.length === 0) return `the cluster shows that only ${readyReplicas} of ${replicas} pods are ready`;
  return `the cluster shows that ${listed(unready)} ${unready.length === 1 ? 'is' : 'are'} not ready`;
}

function isUnready(pod: Json | undefined): boolean {
  return pod !== undefined && !hasCondition(pod, 'Ready');
}

function fromRepairedFinding(old: Json, next: Json, results: Results): string | undefined {
  const ruleId = results.oldPods.repairedStartOf(old, next);
  return ruleId && `this change repairs what the rule ${ruleId} reports, so an old pod may not be ready`;
}
