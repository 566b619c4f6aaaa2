import { keepingLeavingClaims } from './leaving-claims';
import { changedMembers } from './members';
import { recreated } from './recreated';
import { renamed } from './renamed';
import { scaledDown } from './scaled-down';
import { fewerShards } from './shards';
import { staged } from './staged';
import { HAS_HELM_UPGRADE, type Transition } from './transition';
import { hasLabelCharacters } from '../../../model/identity/dns-names';
import { namespaceOf } from '../../../model/objects/object-set';
import type { FieldChange } from '../../changes/change';
import { NO_TESTED_STEPS, type Obstacle, isObstacle } from '../../changes/obstacles';
import type { Procedure, ManualSteps } from '../../changes/procedure';
import { declaredCopies, isQuorum } from '../spec';

export type { Transition } from './transition';

/**
 * The manual steps that lead to the new StatefulSet, or why there are none.
 *
 * @param fieldChanges what an apply would do
 */
export function procedureOf(transition: Transition, fieldChanges: readonly FieldChange[]): Procedure | Obstacle {
  return whyUnusable(transition) ?? completed(transition, manualStepsFor(transition, fieldChanges));
}

function manualStepsFor(transition: Transition, fieldChanges: readonly FieldChange[]): ManualSteps | Obstacle {
  const { old, next, members, images } = transition;
  if (fieldChanges.some(({ effect }) => effect === 'rejected')) return recreated(transition);
  if (old.spec.replicas === next.spec.replicas) return staged(transition, fieldChanges);
  const keepsSomePods = next.spec.replicas > 0 && next.spec.replicas < old.spec.replicas;
  if (keepsSomePods && declaredCopies(transition) !== undefined) return fewerShards(transition, fieldChanges);
  // Scaling a quorum needs the server's own membership commands. Simply removing pods would cause an outage.
  if (members || isQuorum(next, images)) {
    return next.spec.replicas > 0 ? changedMembers(transition, fieldChanges) : NO_TESTED_STEPS;
  }
  return scaledDown(transition, fieldChanges);
}

/** The manual steps for a StatefulSet whose name or namespace changes, or why there are none. */
export function procedureOfRenamed(
  transition: Transition,
  previous: Pick<Transition, 'name' | 'namespace'>,
): Procedure | Obstacle {
  const obstacle = whyUnusable(transition) ?? whyUnusable({ ...transition, ...previous });
  return obstacle ?? completed(transition, renamed(transition, previous));
}

/** Steps need an old StatefulSet that has pods, and names that are safe to use in a shell command. */
function whyUnusable({ name, namespace, old, next }: Transition): Obstacle | undefined {
  const claims = [...old.spec.volumeClaimTemplates, ...next.spec.volumeClaimTemplates].map(
    (claim) => claim?.metadata?.name,
  );
  const isValid =
    [name, ...claims].every((each) => typeof each === 'string' && hasLabelCharacters(each)) &&
    (namespace === '' || hasLabelCharacters(namespace)) &&
    Number.isInteger(old.spec.ordinals.start) &&
    Number.isInteger(old.spec.replicas);
  if (!isValid) return { because: 'a name or a number in the StatefulSet is not valid' };
  return old.spec.replicas > 0 ? undefined : { because: 'they need running pods, and the old StatefulSet has none' };
}

function completed(transition: Transition, manualSteps: ManualSteps | Obstacle): Procedure | Obstacle {
  if (isObstacle(manualSteps)) return manualSteps;
  const { declared, name, appliedBy } = transition;
  const before = [...manualSteps.before, ...(appliedBy === 'helm' ? [HAS_HELM_UPGRADE] : [])];
  return { namespace: namespaceOf(declared), name, ...keepingLeavingClaims(transition, manualSteps), before };
}
