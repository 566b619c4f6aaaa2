import { CLASS_ANNOTATION, COPIES_ANNOTATION } from '../../model/identity/labels';
import { lowestOfAutoscaler } from '../../model/objects/scale';
import type { SetView } from '../../model/objects/set-view';
import { type Json, map, text } from '../../model/values/json';
import { manualPage } from '../../text/manual';
import { changedKeys, isSame } from '../changes/differences';
import { describedField, itemIn } from '../changes/field';
import { harmless } from '../changes/harmless';
import {
  type Classes,
  type Classifier,
  type ReviewEntry,
  classifyFields,
  comparedElsewhere,
  review,
} from '../changes/review-entry';
import { membersOf } from '../data/members';
import { keepsData } from '../data/volumes';
import { mergedPods, pairsByPod } from '../manifests/configuration';
import { reviewMetadata } from '../manifests/metadata';
import type { SelectedLabels } from '../manifests/selected-labels';
import { reviewContainers } from '../pods/containers';
import { POD_FIELDS } from '../pods/pod-fields';
import { reviewPodSecurity } from '../pods/security';
import { type SetSide, type SetUpdate, podSpecOf } from '../pods/set-update';

/** The classifier for fields that need no review, because every change to them is rejected or is a hazard. */
const alwaysStopped = comparedElsewhere;

/** The classifier for each StatefulSet spec field. A test fails if our API schema has a field that is missing here. */
export const SET_FIELDS: Classes = {
  minReadySeconds: (change) =>
    (change.to ?? 0) >= (change.from ?? 0)
      ? harmless('moreTime')
      : review('rollout', 'a restarted member has less time to catch up before the next one stops')(change),
  ordinals: alwaysStopped,
  // A change to Delete is reported elsewhere as a hazard.
  persistentVolumeClaimRetentionPolicy: () => harmless('housekeeping'),
  podManagementPolicy: alwaysStopped,
  replicas: comparedElsewhere,
  revisionHistoryLimit: () => harmless('housekeeping'),
  selector: alwaysStopped,
  serviceName: alwaysStopped,
  template: comparedElsewhere,
  updateStrategy: (change) =>
    review(
      'rollout',
      change.to?.type === 'Recreate'
        ? 'later updates stop all pods at once, and pods that were kept on an earlier template may restart now'
        : 'pods that were kept on an earlier template may restart now, or later updates may not reach all pods',
    )(change),
  volumeClaimTemplates: alwaysStopped,
};

/** Reviews the fields of a StatefulSet, and the variables and files that its containers get. */
export function reviewSet(update: SetUpdate, selected: SelectedLabels): ReviewEntry[] {
  const [old, next] = [update.old.stored, update.next.stored];
  const [oldTemplate, newTemplate] = [map(old.spec.template), map(next.spec.template)];
  const podChanges = !isSame(oldTemplate.spec, newTemplate.spec);
  const podMetadata = {
    kind: 'Pod',
    isPodTemplate: true,
    path: ['spec', 'template', 'metadata'],
    from: oldTemplate.metadata,
    to: newTemplate.metadata,
  };
  return [
    ...(podChanges || update.isReconfigured ? reviewContainersOfEachPod(update) : []),
    ...(podChanges ? reviewPodFields(update) : []),
    ...reviewMetadata(podMetadata, selected),
    ...reviewDownwardLabels(update),
    ...reviewMetadata({ kind: 'StatefulSet', from: old.metadata, to: next.metadata }, selected),
    ...classifyFields(SET_FIELDS, old.spec, next.spec, { path: ['spec'] }, ['spec']),
    ...reviewScaleUp(update),
    ...reviewCopies(update),
  ];
}

function reviewContainersOfEachPod(update: SetUpdate): ReviewEntry[] {
  const { old, next } = update;
  const byPod = pairsByPod(old.view, next.view).map(([from, to]) =>
    reviewContainers({ ...update, old: { ...old, view: from }, next: { ...next, view: to } }),
  );
  return mergedPods(byPod);
}

function reviewPodFields({ old, next }: SetUpdate): ReviewEntry[] {
  const image = text(podSpecOf(next).containers?.[0]?.image);
  const securityContext: Classifier = ({ from, to }) => reviewPodSecurity(from, to, image);
  return classifyFields(
    { ...POD_FIELDS, securityContext },
    withoutAlias(old),
    withoutAlias(next),
    {},
    next.view.podPath(),
  );
}

/** `serviceAccount` is the old name of `serviceAccountName`, and a pod without either runs as `default`. */
function withoutAlias(side: SetSide): Json {
  const { serviceAccount, ...pod } = podSpecOf(side);
  return { ...pod, serviceAccountName: pod.serviceAccountName ?? serviceAccount ?? 'default' };
}

/** A container may read a label or an annotation of its pod through the downward API. */
function reviewDownwardLabels({ old, next }: SetUpdate): ReviewEntry[] {
  const [from, to] = [old, next].map(({ stored }) => map(map(stored.spec.template).metadata));
  const changed = ['labels', 'annotations'].flatMap((group) =>
    changedKeys(from[group], to[group]).map((key) => ({ group, key, fieldPath: `metadata.${group}['${key}']` })),
  );
  if (changed.length === 0) return [];
  const pod = JSON.stringify(podSpecOf(next));
  const risk = 'a container reads it through the downward API, and may treat it as a setting';
  return changed
    .filter(({ fieldPath }) => pod.includes(fieldPath))
    .map(({ group, key, fieldPath }) => ({
      topic: 'settings',
      field: describedField(`pod ${fieldPath}`),
      path: ['spec', 'template', 'metadata', group, key],
      message: `changes; ${risk}`,
      risk,
      values: { from: from[group]?.[key], to: to[group]?.[key] },
    }));
}

/** Reviews added replicas. Scaling down with data, and adding pods that are known not to join, are hazards instead. */
function reviewScaleUp({ old, next }: SetUpdate): ReviewEntry[] {
  const lowest = lowestOfAutoscaler(old.view);
  const [from, to] = [Math.max(old.stored.spec.replicas, lowest ?? 0), next.stored.spec.replicas];
  if (!(to > from)) return [];
  const isKnownToJoin = (): boolean =>
    next.view.annotations[CLASS_ANNOTATION] !== undefined || membersOf(next.view, old.view) !== undefined;
  if (from === 0 || !keepsData(next.view) || isKnownToJoin()) return harmless('scaling');
  const risk = riskOfNewPods(old.view, next.view);
  const path = ['spec', 'replicas'];
  const change = { field: { path }, path, from, to };
  if (lowest === undefined) return review('rollout', risk)(change);
  return review('rollout', `if the autoscaler has chosen fewer pods, ${risk}`)({ ...change, from: undefined });
}

function riskOfNewPods(old: SetView, next: SetView): string {
  if (next.quorum) {
    const steps = `add one member at a time, tell the server about each, and end with an odd number, as described in ${manualPage('guides/scaling.md')}`;
    return `the new pods may not join the quorum by themselves; ${steps}${adviceOnFounders(old, next)}`;
  }
  if (next.copies !== undefined) {
    return 'the new pods start without shards; if the server does not do so by itself, add them to its members and move shards to them';
  }
  return next.claims.length > 0
    ? 'the new pods start with empty volumes; unless they copy the data, clients get different answers from different pods'
    : 'several pods then write to the same volume, or cannot attach it';
}

function adviceOnFounders({ bootstrapSize }: SetView, next: SetView): string {
  if (bootstrapSize === undefined) return '';
  const keep = next.bootstrapSize === bootstrapSize ? 'leave it as it is' : `keep bootstrapSize: ${bootstrapSize}`;
  const ofFounders = `${keep}, because members that start with different lists can form two clusters`;
  const ofMembers = 'it must name the new pods too, as that of PeerSelection.all() does';
  return `; if the server reads its peer list only to found the cluster, ${ofFounders}; if the list is its membership, ${ofMembers}`;
}

/** The rules and the steps of a scale-down rely on the declared copies, so only their first statement is harmless. */
function reviewCopies({ old, next }: SetUpdate): ReviewEntry[] {
  const [from, to] = [old.view.copies, next.view.copies];
  if (from === undefined || from === to) return [];
  const field = itemIn({}, 'annotation', COPIES_ANNOTATION);
  const path = ['metadata', 'annotations', COPIES_ANNOTATION];
  return review('rollout', riskOfOtherCopies(from, to))({ field, path, from, to });
}

function riskOfOtherCopies(from: number, to: number | undefined): string {
  if (to === undefined) {
    return 'drains and updates are no longer checked against the copies, and a later scale-down gets no steps that move the data';
  }
  return to < from
    ? 'if the server now keeps fewer copies, fewer lost disks can destroy an item'
    : 'existing items keep their old number of copies until the server has copied them, so allow more disruptions only after that';
}
