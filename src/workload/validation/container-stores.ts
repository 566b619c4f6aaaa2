// Finds the containers of an app by the `envVariables` object and the `volumeMounts` list that they keep.
import type * as kplus from 'cdk8s-plus-28';
import type { IConstruct } from 'constructs';
import { append } from '../../model/values/collections';

export type SharedProp = 'envVariables' | 'volumeMounts';

/** A container, and the construct that renders it. */
export interface ContainerOf {
  readonly owner: IConstruct;
  readonly container: kplus.Container;
}

const containersOfJobs = new WeakMap<IConstruct, readonly kplus.Container[]>();

/** The object or the list that a container keeps for a prop. */
export function storeOf(container: kplus.Container, prop: SharedProp): object {
  // The public property `variables` returns a copy.
  return prop === 'volumeMounts' ? container.mounts : (container.env as unknown as { _variables: object })._variables;
}

/** A Job of `addJob()` has no public containers. */
export function recordContainersOfJob(job: IConstruct, containers: readonly kplus.Container[]): void {
  containersOfJobs.set(job, containers);
}

/** The containers of the constructs, by the objects and lists that they keep, and by the values of their variables. */
export function containersByStore(constructs: readonly IConstruct[]): Map<object, ContainerOf[]> {
  const index = new Map<object, ContainerOf[]>();
  for (const owner of constructs) {
    for (const container of containersOf(owner)) {
      for (const prop of ['envVariables', 'volumeMounts'] as const) {
        append(index, storeOf(container, prop), { owner, container });
      }
      for (const value of new Set(Object.values(container.env.variables))) append(index, value, { owner, container });
    }
  }
  return index;
}

/** A pod may come from another cdk8s-plus package, so this must not use `instanceof`. */
export function containersOf(construct: IConstruct): readonly kplus.Container[] {
  const pod = construct as Partial<kplus.AbstractPod>;
  if (typeof pod.addInitContainer !== 'function') return containersOfJobs.get(construct) ?? [];
  return [...(pod.containers ?? []), ...(pod.initContainers ?? [])].filter((container) => container?.env !== undefined);
}
