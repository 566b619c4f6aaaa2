import { blockedUpdate } from './blocked-update';
import { isProtected } from './kept-sets';
import type { Transition } from './procedures';
import { shrinksWithItsList } from './shrinking-lists';
import { type Scaling, type SetChange, changesOfSet, releasedPods, restartsOf, stopsAllAtOnce } from './spec';
import { namespaceOf } from '../../model/objects/object-set';
import { lowestOfAutoscaler } from '../../model/objects/scale';
import type { SetView } from '../../model/objects/set-view';
import { type Json, formatPath, map } from '../../model/values/json';
import { type FieldChange, none } from '../changes/change';
import { type Difference, differences } from '../changes/differences';
import { filledIn } from '../changes/filled-in';
import { isLive, withKept } from '../changes/kept';
import { nameOf } from '../changes/object-names';
import { orderOf } from '../changes/restarts';
import { isOutsideQuorum, membersOf } from '../data/members';
import { keepsData } from '../data/volumes';
import { isGrown } from '../manifests/grown';
import type { Renderings } from '../manifests/renderings';
import { type Update, updateOf } from '../manifests/update';
import { UNKNOWN_FIELD } from '../results/new-errors';
import type { Results } from '../results/results';

/** Returns the effect of each changed field of a StatefulSet, and records which of its pods restart. */
export function judgeSet(update: Update, renderings: Renderings, results: Results): FieldChange[] {
  const { old, next, oldStored, newStored } = update;
  const change: SetChange = {
    name: nameOf(next),
    old: oldStored,
    next: newStored,
    minor: renderings.minor,
    images: renderings.settings.images,
    dropsReplicas: map(old.spec).replicas !== undefined && map(next.spec).replicas === undefined,
    statedRetention: map(next.spec).persistentVolumeClaimRetentionPolicy,
    autoscaledFrom: isLive(old) ? undefined : lowestOfAutoscaler(renderings.before.viewOf(old)),
    ...changedScaling(old, next, renderings),
  };
  const found = changesOfSet(change);
  const rejections = found.filter(({ effect }) => effect === 'rejected');
  const isUndo = rejections.length > 0 && rejections.every((each) => results.isAccepted(next, each));
  // The cluster then already has the new values of the immutable fields, and the other changes take effect.
  const effective = isUndo ? { ...change, old: withRejectedFieldsOf(newStored, oldStored, rejections) } : change;
  const fieldChanges = isUndo ? [...rejections, ...changesOfSet(effective)] : found;
  const hasNewError = results.newErrors.of(next).some(({ effect }) => effect === 'rejected');
  const isRefused = hasNewError || results.isRejected(next) || (rejections.length > 0 && !isUndo);

  const restarts = isRefused ? [] : restartsOf(effective);
  if (restarts.length > 0) results.podsDownAtOnce.set(renderings.after.viewOf(next), restarts[0].length);
  if (fieldChanges.length > 0) {
    const released = isRefused ? [] : releasedPods(effective);
    results.forecasts.push({
      namespace: namespaceOf(next),
      name: change.name,
      restarts: orderOf(restarts),
      ...(released.length > 0 && { mayRestart: orderOf(released) }),
      ...(stopsAllAtOnce(effective, restarts) && { allAtOnce: true }),
    });
  }
  const withHazard = new Set(
    results.newErrors
      .of(next)
      .filter(({ ruleId }) => ruleId === UNKNOWN_FIELD)
      .map(({ path }) => formatPath(path)),
  );
  return [
    ...(isRefused ? fieldChanges.map(asBlockedByRefusal) : fieldChanges),
    ...(restarts.length > 0 ? blockedUpdate(update, renderings, results) : []),
    ...droppedFields(update, renderings.minor).filter(({ path }) => !withHazard.has(formatPath(path))),
  ];
}

function withRejectedFieldsOf(next: Json, old: Json, rejections: readonly FieldChange[]): Json {
  const fields = rejections.map(({ path: [, field] }) => [field, next.spec[field]]);
  return { ...old, spec: { ...old.spec, ...Object.fromEntries(fields) } };
}

/** What a procedure needs to know about a StatefulSet. */
export function transitionOf(update: Omit<Update, 'hasDroppedFields'>, renderings: Renderings): Transition {
  const { old, next, oldStored, newStored } = update;
  return {
    namespace: namespaceOf(next) || namespaceOf(old),
    name: nameOf(next),
    // The source of a kustomization is not what must be applied.
    file: renderings.kustomized(next) === undefined ? renderings.fileOf(next) : undefined,
    ...changedScaling(old, next, renderings),
    old: oldStored,
    next: newStored,
    declared: next,
    oldClaimSize: (claim) => renderings.before.claimSize(old, claim),
    newClaimSize: (claim) => renderings.after.claimSize(next, claim),
    losesGrownClaim: (claim) => losesGrownClaim(old, claim, renderings),
    minor: renderings.minor,
    images: renderings.settings.images,
    appliedBy: renderings.settings.appliedBy,
    isProtected: isProtected(old, renderings.before) || isProtected(next, renderings.after),
  };
}

function losesGrownClaim(set: Json, name: string, { before, after }: Renderings): boolean {
  const { namespace } = before.viewOf(set);
  const [old, next] = [before, after].map(({ all }) => all.find('PersistentVolumeClaim', namespace, name));
  return old !== undefined && isGrown(old) && next === undefined;
}

function changedScaling(old: Json, next: Json, renderings: Renderings): Scaling {
  const [oldSet, newSet] = [renderings.before.viewOf(old), renderings.after.viewOf(next)];
  if (oldSet.spec.replicas === newSet.spec.replicas) return {};
  return { ...scalingOf(oldSet, newSet), shrinksWithList: shrinksWithItsList(newSet, renderings) };
}

export function scalingOf(oldSet: SetView, newSet: SetView): Scaling {
  return {
    isStateless: !keepsData(oldSet),
    isOutsideQuorum: isOutsideQuorum(oldSet, newSet),
    members: membersOf(oldSet, newSet),
    newMembers: membersOf(newSet, oldSet),
  };
}

/** The API server rejects an object as a whole, so its other changes do not take effect either. */
function asBlockedByRefusal(fieldChange: FieldChange): FieldChange {
  if (fieldChange.effect === 'rejected') return fieldChange;
  return { ...fieldChange, message: `${fieldChange.message} (only once the API server accepts the StatefulSet)` };
}

/** The differences in fields that this version of the API server does not store. */
function droppedFields({ old, next, hasDroppedFields }: Update, minor: number): FieldChange[] {
  if (!hasDroppedFields) return [];
  const fieldOf = ({ path, before }: Difference): string => formatPath([...before, ...path]);
  const { oldStored, newStored } = updateOf(old, next, minor);
  const stored = new Set(differences(oldStored, newStored).map(fieldOf));
  const verdict = none(UNKNOWN_FIELD, `the API server of Kubernetes 1.${minor} drops this field`, 'warning');
  return differences(filledIn(old), filledIn(withKept(old, next)))
    .filter((difference) => !stored.has(fieldOf(difference)))
    .map((difference) => ({ ...difference, ...verdict }));
}
