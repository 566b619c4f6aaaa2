import { isQuorum, mayFormQuorum } from './quorum';
import type { SetChange } from './set-change';
import { declaredCopies, mayHoldOwnData } from './shards';
import { copiesOfEachItem } from '../../../model/identity/copies';
import { claimName, podName } from '../../../model/identity/names';
import { tolerated } from '../../../model/identity/quorum';
import { list } from '../../../model/values/json';
import { upToThree } from '../../../model/values/up-to-three';
import { manualPage } from '../../../text/manual';
import { type Classification, hazard, inPlace } from '../../changes/change';
import type { Difference } from '../../changes/differences';
import { ordinalsOnlyIn } from '../../changes/restarts';
import { whyNotJoining } from '../../data/members';
import { pageFor } from '../../data/page';

const SHRINK_BY_MERGES = manualPage('guides/scaling.md#remove-pods-that-hold-shards');
/** The advice for pods that leave a list and stop at once. It quotes nothing, so a report without values shows it too. */
export const TWO_MERGES =
  'a list of the pods loses them in the same change, so they stop before their shards have moved, and while writers may still have the old list; ' +
  "make two merges: first take these pods out of the writers' list or drain them, and lower replicas only when their data has moved";

/** The effect of changing `spec.replicas`. */
export function judgeReplicas(change: SetChange, { from, to }: Difference): Classification {
  if (change.autoscaledFrom !== undefined && to > from) return judgeAfterAutoscaler(change, change.autoscaledFrom, to);
  return to > from ? judgeScaleUp(change, from) : judgeScaleDown(change, from, to);
}

/** The effect of changing `spec.ordinals.start`. */
export function judgeOrdinals(change: SetChange): Classification {
  const { name, old, next } = change;
  const [added, removed] = [ordinalsOnlyIn(next.spec, old.spec), ordinalsOnlyIn(old.spec, next.spec)];
  return hazard(
    'diff-ordinals-start',
    `pods are replaced by new ones that start empty (added: ${podNames(name, added) ?? 'none'}; removed: ` +
      `${podNames(name, removed) ?? 'none'})${effectOnData(change, removed)}${effectOnClaims(change, removed)}`,
  );
}

/** Pods that this removes are reported together with the other changes of autoscalers. */
function judgeAfterAutoscaler(change: SetChange, fewest: number, to: number): Classification {
  const sets = `sets the number of pods to ${to}, whatever the autoscaler has chosen`;
  if (to <= fewest) return inPlace('diff-field', sets);
  const old = { ...change.old, spec: { ...change.old.spec, replicas: fewest } };
  const verdict = judgeScaleUp({ ...change, old }, fewest);
  return { ...verdict, message: `${sets}; if that is its minimum, there are ${verdict.message}` };
}

function judgeScaleUp({ name, old, next, newMembers }: SetChange, from: number): Classification {
  const added = `new pods: ${podNames(name, ordinalsOnlyIn(next.spec, old.spec))}`;
  // Scaling up from zero brings the old members back, so they do not have to join.
  const obstacle = from > 0 && newMembers && whyNotJoining(newMembers);
  return obstacle ? hazard('diff-replicas-up', `${added}; ${obstacle}`) : inPlace('diff-replicas-up', added);
}

export function judgeScaleDown(change: SetChange, from: number, to: number): Classification {
  const { name, old, next, dropsReplicas, isStateless, isOutsideQuorum, members, newMembers } = change;
  const removed = ordinalsOnlyIn(old.spec, next.spec);
  const what = `removes ${podNames(name, removed) ?? 'pods'}${effectOnData(change, removed)}${effectOnClaims(change, removed)}`;
  if (dropsReplicas) {
    return hazard(
      'diff-replicas-removed',
      `without spec.replicas, the API server scales the StatefulSet to 1, which ${what}`,
    );
  }

  const podsVote =
    (isQuorum(next, change.images) && !(isStateless && isOutsideQuorum)) || members?.membership.voters !== undefined;
  const keepsPods = to > 0;
  const holdsShards = declaredCopies(change) !== undefined;
  if (isStateless && !podsVote && !members && !holdsShards && keepsPods) {
    return inPlace('diff-replicas-down', `${what}; the StatefulSet stores no data`);
  }

  if (change.shrinksWithList && !podsVote && !members) return needsTwoMerges(change, removed);

  const losesMajority = podsVote && from > 1 && removed.length > tolerated(from);
  const loss = losesMajority ? `${what}; a majority of the ${from} members is removed at once` : what;
  if (members && keepsPods) {
    const { shrinks, page } = members.membership;
    return {
      ...hazard('diff-replicas-down', `${loss}; ${shrinks}`),
      page: pageFor(page, members.container, newMembers?.container),
    };
  }
  if (losesMajority) {
    return hazard('diff-replicas-down', keepsPods ? `${loss}: remove them from the cluster's membership first` : loss);
  }
  if (!keepsPods) return hazard('diff-replicas-down', what, 'warning');
  if (holdsShards) return hazard('diff-replicas-down', what + (podsVote ? adviceOnMembers(change, podsVote) : ''));
  return hazard('diff-replicas-down', what + adviceOnMembers(change, podsVote), 'warning');
}

function needsTwoMerges(change: SetChange, removed: readonly number[]): Classification {
  const message = `removes ${podNames(change.name, removed)}; ${TWO_MERGES}${effectOnClaims(change, removed)}`;
  return { ...hazard('diff-replicas-with-list', message), page: SHRINK_BY_MERGES };
}

/** The end of a message about a scale-down after which some pods remain. */
function adviceOnMembers({ old, next, images }: SetChange, podsVote: boolean): string {
  if (podsVote) return "; they may still count toward the quorum, so remove them from the cluster's membership first";
  if (!mayFormQuorum(next, images)) return '';
  const [from, to]: number[] = [old.spec.replicas, next.spec.replicas];
  const reason =
    from - to > tolerated(from) ? `${to} of ${from} members are no majority` : 'they still count toward it';
  return `; if the pods form a quorum, remove these from the cluster's membership first, because ${reason}`;
}

function podNames(set: string, ordinals: readonly number[]): string | undefined {
  return upToThree(
    ordinals,
    () => true,
    (ordinal) => podName(set, ordinal),
  );
}

/** The part of a message that says what happens to the data of removed pods. */
function effectOnData(change: SetChange, removed: readonly number[]): string {
  if (removed.length === 0) return '';
  const copies = declaredCopies(change);
  if (change.next.spec.replicas === 0) {
    return copies === undefined ? '' : `; the pods hold shards, so start all ${removed.length} of them again later`;
  }
  if (copies !== undefined) {
    const effect = removed.length < copies ? 'some items lose a copy' : 'some items may become unavailable';
    const advice = isQuorum(change.next, change.images)
      ? 'remove one pod at a time, and first move its data to the pods that stay'
      : `first move it to the pods that stay, as described in ${SHRINK_BY_MERGES}`;
    return `; the pods hold shards with ${copiesOfEachItem(copies)}, so ${effect}; diff cannot see whether their data has moved: ${advice}`;
  }
  return mayHoldOwnData(change)
    ? '; data that only the removed pods hold becomes unavailable, so first move it to the pods that stay'
    : '';
}

/** The end of a message that says what happens to the PVCs of removed pods. */
function effectOnClaims({ name, old, next, statedRetention }: SetChange, ordinals: readonly number[]): string {
  const [template] = list(old.spec.volumeClaimTemplates);
  if (template === undefined) return '';
  const names = upToThree(
    ordinals,
    () => true,
    (ordinal) => claimName(String(template.metadata?.name), name, ordinal),
  );
  const [deleted, deletes] = [old, next].map(
    ({ spec }) => spec.persistentVolumeClaimRetentionPolicy.whenScaled === 'Delete',
  );
  if (deletes) return `; their PVCs are deleted with the data, because whenScaled is Delete (${names})`;
  if (deleted && statedRetention?.whenScaled !== 'Retain') {
    return `; their PVCs may be deleted with the data (${names}), because ${deleteMayStay('whenScaled')}`;
  }
  return `; their PVCs are kept (${names}), so scaling up later brings the old data back`;
}

/** Leaving out a field of the retention policy removes it only if nothing else owns it. */
export function deleteMayStay(field: string): string {
  return `${field} stays Delete if another tool, such as Helm, has also set it; to be sure that the PVCs are retained, set ${field}: Retain`;
}
