import type { IConstruct } from 'constructs';
import { DEFAULT_NAMESPACE } from '../../model/identity/names';
import { autoscalerIn } from '../../model/objects/autoscalers';
import { resolvedValue } from '../synth/tokens';

/** `namespace/name` of every StatefulSet that an autoscaler among the objects targets. */
export function scaleTargets(objects: readonly any[]): ReadonlySet<string> {
  const found = new Set<string>();
  for (const object of objects) {
    const scaler = autoscalerIn(object);
    if (scaler) found.add(scaleTarget(object.metadata?.namespace, scaler.target));
  }
  return found;
}

/** The key of a StatefulSet in `scaleTargets`. */
export function scaleTarget(namespace: string | undefined, name: string): string {
  return `${resolvedValue(namespace) || DEFAULT_NAMESPACE}/${name}`;
}

/** How many constructs each call may search on average, so that the cost stays linear in a very large app. */
const SEARCHED_PER_CALL = 2000;

/** For each app, how many constructs may still be searched. */
const allowances = new WeakMap<IConstruct, number>();

/**
 * Whether an autoscaler of cdk8s-plus may have this workload as its target. It does not pass itself to
 * `markHasAutoscaler()`, which users may also call for an autoscaler outside the app. If a very large app has used up its
 * searches, the answer is yes: that can only add a warning, and never hides the removal of an autoscaler.
 */
export function isTargetOfAutoscaler(workload: IConstruct): boolean {
  const { root } = workload.node;
  const allowance = (allowances.get(root) ?? 0) + SEARCHED_PER_CALL;
  const constructs = allowance > 0 ? root.node.findAll() : undefined;
  allowances.set(root, allowance - (constructs?.length ?? 0));
  return constructs?.some((each) => isAutoscalerOf(each, workload)) ?? true;
}

function isAutoscalerOf(construct: IConstruct, workload: IConstruct): boolean {
  // Reading the property of any other construct could run a user's getter.
  return Object.getOwnPropertyDescriptor(construct, 'target')?.value === workload && 'resourceType' in construct;
}
