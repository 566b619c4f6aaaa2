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

/** For each app, how many constructs may still be searched, and what the last search has found. */
const searches = new WeakMap<IConstruct, { allowance: number; wasFound: boolean }>();

/**
 * Whether an autoscaler of cdk8s-plus has this workload as its target. It does not pass itself to `markHasAutoscaler()`,
 * which users may also call for an autoscaler outside the app. An app with thousands of constructs declares its
 * workloads in a loop, so there some calls take the result of the previous one.
 */
export function isTargetOfAutoscaler(workload: IConstruct): boolean {
  const { root } = workload.node;
  const search = searches.get(root) ?? { allowance: 0, wasFound: false };
  searches.set(root, search);
  search.allowance += SEARCHED_PER_CALL;
  if (search.allowance > 0) {
    const constructs = root.node.findAll();
    search.allowance -= constructs.length;
    search.wasFound = constructs.some((each) => isAutoscalerOf(each, workload));
  }
  return search.wasFound;
}

function isAutoscalerOf(construct: IConstruct, workload: IConstruct): boolean {
  // Reading the property of any other construct could run a user's getter.
  return Object.getOwnPropertyDescriptor(construct, 'target')?.value === workload && 'resourceType' in construct;
}
