// An autoscaler of cdk8s-plus calls `markHasAutoscaler()` without passing itself, and users may call that method for an
// autoscaler outside the app. Searching the app at each call would take quadratic time, and nothing refers to a removed
// construct later. The removal itself is therefore the only moment at which the two can be told apart.
import { ApiObject } from 'cdk8s';
import { type IConstruct, Node } from 'constructs';

interface Marks {
  /** How often `markHasAutoscaler()` was called. */
  count: number;
  /** The objects of the autoscalers that have been removed since their call. */
  readonly removed: Set<ApiObject>;
}

const marksByWorkload = new WeakMap<IConstruct, Marks>();
let isWatchingRemovals = false;

/** Records a call of `markHasAutoscaler()`. */
export function recordAutoscalerMark(workload: IConstruct): void {
  const marks = marksByWorkload.get(workload) ?? { count: 0, removed: new Set<ApiObject>() };
  marks.count++;
  marksByWorkload.set(workload, marks);
  watchRemovals();
}

/** Whether every call of `markHasAutoscaler()` came from an autoscaler that is gone. Undefined if there was no call. */
export function hasLostAutoscalers(workload: IConstruct): boolean | undefined {
  const marks = marksByWorkload.get(workload);
  return marks && marks.removed.size >= marks.count;
}

/** `constructs` has no event for a removal, so this wraps the method, without changing what it does. */
function watchRemovals(): void {
  if (isWatchingRemovals) return;
  isWatchingRemovals = true;
  const { tryRemoveChild } = Node.prototype;
  Node.prototype.tryRemoveChild = function (this: Node, childName: string): boolean {
    const child = this.tryFindChild(childName);
    const isRemoved = tryRemoveChild.call(this, childName);
    if (isRemoved) child?.node.findAll().forEach(recordRemoval);
    return isRemoved;
  };
}

/** An autoscaler may come from another cdk8s-plus package, so this must not use `instanceof`. */
function recordRemoval(construct: IConstruct): void {
  if (!ApiObject.isApiObject(construct) || construct.kind !== 'HorizontalPodAutoscaler') return;
  const { target } = construct.node.scope as { readonly target?: IConstruct };
  if (target !== undefined) marksByWorkload.get(target)?.removed.add(construct);
}
