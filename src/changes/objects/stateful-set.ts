import type { Update } from './update';
import { namespaceOf } from '../../rules/objects/object-set';
import type { Json } from '../../rules/rule';
import { formatPath, map } from '../../rules/values/json';
import { type Draft, none } from '../change';
import { isOutsideQuorum, membersOf } from '../data/members';
import { keepsData } from '../data/volumes';
import { type Difference, differences } from '../differences';
import { filledIn } from '../filled-in';
import { withKept } from '../kept';
import { nameOf } from '../object-names';
import type { Situation } from '../procedures';
import type { Renderings } from '../renderings';
import { orderOf } from '../restarts';
import type { Results } from '../results';
import { type Scaling, type SetChange, changesOfSet, restartsOf } from '../set-changes';

/** Returns the effect of each changed field of a StatefulSet, and records which of its pods restart. */
export function judgeSet(update: Update, renderings: Renderings, results: Results): Draft[] {
  const { old, now, oldStored, newStored } = update;
  const change: SetChange = {
    name: nameOf(now),
    old: oldStored,
    now: newStored,
    minor: renderings.minor,
    unsaid: map(old.spec).replicas !== undefined && map(now.spec).replicas === undefined,
    ...scalingOf(old, now, renderings),
  };
  const drafts = changesOfSet(change);
  const isRefused = [...drafts, ...results.newErrors.of(now)].some(({ effect }) => effect === 'rejected');

  const restarts = isRefused ? [] : restartsOf(change);
  if (restarts.length > 0) results.podsDownAtOnce.set(renderings.after.viewOf(now), restarts[0].length);
  if (drafts.length > 0) {
    results.forecasts.push({ namespace: namespaceOf(now), name: change.name, restarts: orderOf(restarts) });
  }
  return [...(isRefused ? drafts.map(asBlockedByRefusal) : drafts), ...droppedFields(update, renderings.minor)];
}

/** What a procedure needs to know about a StatefulSet. */
export function situationOf(update: Omit<Update, 'hasDroppedFields'>, renderings: Renderings): Situation {
  const { old, now, oldStored, newStored } = update;
  return {
    namespace: namespaceOf(now) || namespaceOf(old),
    name: nameOf(now),
    file: renderings.fileOf(now),
    ...scalingOf(old, now, renderings),
    old: oldStored,
    now: newStored,
    declared: now,
    minor: renderings.minor,
  };
}

function scalingOf(old: Json, now: Json, { before, after }: Renderings): Scaling {
  const [oldSet, newSet] = [before.viewOf(old), after.viewOf(now)];
  if (oldSet.spec.replicas === newSet.spec.replicas) return {};
  return {
    isStateless: !keepsData(oldSet),
    isOutsideQuorum: isOutsideQuorum(oldSet, newSet),
    members: membersOf(oldSet, newSet),
    newMembers: membersOf(newSet, oldSet),
  };
}

/** The API server refuses an object as a whole, so its other changes do not take effect either. */
function asBlockedByRefusal(draft: Draft): Draft {
  if (draft.effect === 'rejected') return draft;
  return { ...draft, message: `${draft.message} (only once the API server accepts the set)` };
}

/** The differences in fields that this version of the API server does not store. */
function droppedFields({ old, now, oldStored, newStored, hasDroppedFields }: Update, minor: number): Draft[] {
  if (!hasDroppedFields) return [];
  const fieldOf = ({ path, before }: Difference): string => formatPath([...before, ...path]);
  const stored = new Set(differences(oldStored, newStored).map(fieldOf));
  const verdict = none('diff-unknown-field', `the API server of Kubernetes 1.${minor} does not keep this field`);
  return differences(filledIn(old), filledIn(withKept(old, now)))
    .filter((difference) => !stored.has(fieldOf(difference)))
    .map((difference) => ({ ...difference, ...verdict, severity: 'warning' }));
}
