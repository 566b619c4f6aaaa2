import { changedMembers } from './members';
import type { Procedure, ManualSteps } from './procedure';
import { recreated } from './recreated';
import { renamed } from './renamed';
import { scaledDown } from './scaled-down';
import { staged } from './staged';
import { HAS_HELM_UPGRADE, type Transition } from './transition';
import { hasLabelCharacters } from '../../model/identity/dns-names';
import { namespaceOf } from '../../model/objects/object-set';
import type { FieldChange } from '../engine/change';
import { isQuorum } from '../set-changes';

export type { Procedure, Step } from './procedure';
export type { Transition } from './transition';

/**
 * The manual steps that lead to the new StatefulSet; undefined if no tested ones exist.
 *
 * @param fieldChanges what an apply would do
 */
export function procedureOf(transition: Transition, fieldChanges: readonly FieldChange[]): Procedure | undefined {
  return isUsable(transition) ? completed(transition, manualStepsFor(transition, fieldChanges)) : undefined;
}

function manualStepsFor(transition: Transition, fieldChanges: readonly FieldChange[]): ManualSteps | undefined {
  const { old, next, members, images } = transition;
  if (fieldChanges.some(({ effect }) => effect === 'rejected')) return recreated(transition);
  if (old.spec.replicas === next.spec.replicas) return staged(transition, fieldChanges);
  // Scaling a quorum needs the server's own membership commands. Simply removing pods would cause an outage.
  if (members || isQuorum(next, images)) {
    return next.spec.replicas > 0 ? changedMembers(transition, fieldChanges) : undefined;
  }
  return scaledDown(transition, fieldChanges);
}

/** The manual steps for a StatefulSet whose name or namespace changes; undefined if no tested ones exist. */
export function procedureOfRenamed(
  transition: Transition,
  previous: Pick<Transition, 'name' | 'namespace'>,
): Procedure | undefined {
  return isUsable(transition) && isUsable({ ...transition, ...previous })
    ? completed(transition, renamed(transition, previous))
    : undefined;
}

/** Whether the old StatefulSet has pods, and all its names are safe to use in a shell command. */
function isUsable({ name, namespace, old, next }: Transition): boolean {
  const claims = [...old.spec.volumeClaimTemplates, ...next.spec.volumeClaimTemplates].map(
    (claim) => claim?.metadata?.name,
  );
  return (
    [name, ...claims].every((each) => typeof each === 'string' && hasLabelCharacters(each)) &&
    (namespace === '' || hasLabelCharacters(namespace)) &&
    Number.isInteger(old.spec.ordinals.start) &&
    Number.isInteger(old.spec.replicas) &&
    old.spec.replicas > 0
  );
}

function completed(transition: Transition, manualSteps: ManualSteps | undefined): Procedure | undefined {
  if (manualSteps === undefined) return undefined;
  const { declared, name, appliedBy } = transition;
  const before = [...manualSteps.before, ...(appliedBy === 'helm' ? [HAS_HELM_UPGRADE] : [])];
  return { namespace: namespaceOf(declared), name, ...manualSteps, before };
}
