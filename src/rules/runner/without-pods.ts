import type { RuleResult } from './versions';
import { usersOfHost } from '../../model/objects/host-users';
import { otherBackendOf, runsPods } from '../../model/objects/purpose';
import type { SetView } from '../../model/objects/set-view';
import type { Json } from '../../model/values/json';
import { withReason } from '../../text/message';
import { type Rule, type Target, isForeign } from '../rule';

/** Rules whose findings do harm even if no pod runs: an apply fails, overwrites an object, or deletes PVCs. */
const EVEN_WITHOUT_PODS: ReadonlySet<string> = new Set([
  'duplicate-object',
  'pvc-name-collision',
  'pvc-when-deleted-delete',
  'pvc-when-scaled-delete',
  'selector-labels-stable',
  'unknown-field',
  'vct-labels-stable',
  'vct-metadata-owner',
  'vct-type-written',
  'missing-value',
  'workload-selector-overlap',
  'autoscaler-target-exists',
]);

/** Turns a problem into an info if it concerns only the pods of a StatefulSet that runs none. */
export function loweredWithoutPods(rule: Rule, result: RuleResult, { closedWorld }: Target): RuleResult {
  const { problem, severity, set } = result;
  if (severity === 'info' || set === undefined || runsPods(set)) return result;
  const mayBeRejected = rule.rejected !== undefined || problem.rejected === true || problem.rejectsPods === true;
  if (mayBeRejected || isForeign(rule.id) || EVEN_WITHOUT_PODS.has(rule.id)) return result;
  if (closedWorld || !isOnlyFor(set, problem.object)) return result;
  const message = withReason(problem.message, 'this matters only once the StatefulSet is scaled up from 0');
  return {
    ...result,
    severity: 'info',
    problem: { ...problem, message, subjects: { ...problem.subjects, isWithoutPods: true } },
  };
}

function isOnlyFor(set: SetView, object: Json): boolean {
  if (object.kind !== 'Service') return object === set.object;
  const hasUsers = usersOfHost(set.all, set.namespace, object.metadata?.name).length > 0;
  return !hasUsers && otherBackendOf(object, set) === undefined;
}
