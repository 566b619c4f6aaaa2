// cdk8s-plus keeps the `envVariables` object and the `volumeMounts` list that a container is given. What we add to one
// container therefore reaches all that were given the same. Copying them would change the pods of released programs.
import type * as kplus from 'cdk8s-plus-28';
import { type ContainerOf, type SharedProp, containersOf, storeOf } from './container-stores';
import type { DeclarationProblem } from './problem';
import { upToThree } from '../../model/values/up-to-three';
import { CONTAINER_PROPS_SHARED } from '../../rules/rule';

/** The same variables, or the same mount, that were added to one object through one or more containers. */
export interface Addition {
  readonly prop: SharedProp;
  readonly store: object;
  /** The containers that were meant to get it. */
  readonly intended: Set<kplus.Container>;
}

const WARNING = { ruleId: CONTAINER_PROPS_SHARED, severity: 'warning', acknowledgeable: true } as const;
const CHECK_FIRST = 'this changes their pods, so first check that they do not rely on it';

/** The additions to each object or list, by what they add. */
const additions = new WeakMap<object, Map<unknown, Addition>>();

/**
 * Records that something is added to a container. Returns the addition, unless it was recorded before.
 *
 * @param what is the same for additions that have the same effect
 */
export function recordAddition(container: kplus.Container, prop: SharedProp, what: unknown): Addition | undefined {
  const store = storeOf(container, prop);
  const toStore = additions.get(store) ?? new Map<unknown, Addition>();
  const known = toStore.get(what);
  const addition = known ?? { prop, store, intended: new Set<kplus.Container>() };
  addition.intended.add(container);
  additions.set(store, toStore.set(what, addition));
  return known === undefined ? addition : undefined;
}

/** What has been added to a container's object or list, through this or another container. */
export function additionsTo(container: kplus.Container, prop: SharedProp): ReadonlyMap<unknown, Addition> {
  return additions.get(storeOf(container, prop)) ?? new Map();
}

/** A copy that is made after the call would already have the additions. */
export function adviceToCopy(prop: SharedProp): string {
  const copy = prop === 'envVariables' ? '{ ...common }' : '[...common]';
  return `give every container its own copy, including the one in this call, as in ${prop}: ${copy}`;
}

/**
 * Warns if an addition also reaches containers that were not meant to get it.
 *
 * @param users all containers that keep the object or the list of the addition
 * @param what the addition in words, such as `the variables PGHOST, PGPORT`
 */
export function sharedPropProblems(
  { prop, intended }: Addition,
  users: readonly ContainerOf[],
  { field, what }: { readonly field: string; readonly what: string },
): DeclarationProblem[] {
  const others = namesOf(users, ({ container }) => !intended.has(container));
  if (others === undefined) return [];
  const message = `other containers were given the same ${prop} ${prop === 'envVariables' ? 'object' : 'list'}, so they also get ${what}: ${others}`;
  return [{ ...WARNING, field, message, fix: `${adviceToCopy(prop)}; ${CHECK_FIRST}` }];
}

/**
 * Warns if variables were copied to other containers together with the object that they were added to.
 *
 * @param targets the objects to which the variables were added
 * @param holders all containers that have the variables
 */
export function copiedVariableProblems(
  targets: ReadonlySet<object>,
  holders: readonly ContainerOf[],
  { field, what }: { readonly field: string; readonly what: string },
): DeclarationProblem[] {
  const others = namesOf(holders, ({ container }) => !targets.has(storeOf(container, 'envVariables')));
  if (others === undefined) return [];
  const message = `other containers have copied the envVariables object after this call, so they also get ${what}: ${others}`;
  const fix = `if they need these variables, call connect() for them too; otherwise ${adviceToCopy('envVariables')}; ${CHECK_FIRST}`;
  return [{ ...WARNING, field, message, fix }];
}

function namesOf(containers: readonly ContainerOf[], isListed: (each: ContainerOf) => boolean): string | undefined {
  return upToThree(containers, isListed, ({ owner, container }) => `container ${container.name} of ${owner.node.path}`);
}

/** Warns if a volume claim template reaches more containers of its pod than were meant. In another pod, that is an error. */
export function sharedClaimProblems(
  pod: kplus.AbstractPod,
  claims: ReadonlyArray<{ readonly name: string }>,
): DeclarationProblem[] {
  const containers = containersOf(pod);
  return claims.flatMap((claim) => {
    const ofClaim = new Set(containers.flatMap((container) => additionsTo(container, 'volumeMounts').get(claim) ?? []));
    return [...ofClaim].flatMap((addition) => {
      const users = containers
        .filter(({ mounts }) => mounts === addition.store)
        .map((container) => ({ owner: pod, container }));
      return sharedPropProblems(addition, users, {
        field: `claim(${JSON.stringify(claim.name)}).mount`,
        what: 'this mount',
      });
    });
  });
}
