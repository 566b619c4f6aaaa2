// cdk8s-plus keeps the `volumeMounts` list that a container is given, so a mount reaches all containers that were given
// the same list. Copying the list would take the data away from a container that relies on that.
import type * as kplus from 'cdk8s-plus-28';
import type { DeclarationProblem } from './problem';
import { upToThree } from '../../model/values/up-to-three';
import { CONTAINER_PROPS_SHARED } from '../../rules/rule';

interface Claim {
  readonly name: string;
}

/** The volume claim templates whose `mount()` was called with each container. */
const intendedClaims = new WeakMap<kplus.Container, Set<Claim>>();

export function recordMount(container: kplus.Container, claim: Claim): void {
  intendedClaims.set(container, (intendedClaims.get(container) ?? new Set<Claim>()).add(claim));
}

/** Warns if a volume claim template reaches more containers of its pod than were meant. In another pod, that is an error. */
export function sharedClaimProblems(pod: kplus.AbstractPod, claims: readonly Claim[]): DeclarationProblem[] {
  const containers = [...pod.containers, ...pod.initContainers];
  return claims.flatMap((claim): DeclarationProblem[] => {
    const isIntended = (container: kplus.Container) => intendedClaims.get(container)?.has(claim) ?? false;
    const lists = new Set(containers.filter(isIntended).map(({ mounts }) => mounts));
    const others = upToThree(
      containers,
      (container) => lists.has(container.mounts) && !isIntended(container),
      ({ name }) => `container ${name} of ${pod.node.path}`,
    );
    if (others === undefined) return [];
    return [
      {
        ruleId: CONTAINER_PROPS_SHARED,
        severity: 'warning',
        acknowledgeable: true,
        field: `claim(${JSON.stringify(claim.name)}).mount`,
        message: `other containers were given the same volumeMounts list, so they also get this mount: ${others}`,
        fix:
          'give every container its own copy, including the one in this call, as in volumeMounts: [...common]; ' +
          'this changes their pods, so first check that they do not rely on it',
      },
    ];
  });
}
