import type * as kplus from 'cdk8s-plus-28';
import type { IConstruct } from 'constructs';

/**
 * The pods and workloads of an app, from any cdk8s-plus package. A user's wrapper may offer the same public members, so
 * they are recognized by an internal one.
 */
export function plusWorkloadsIn(root: IConstruct): kplus.AbstractPod[] {
  return root.node.findAll().filter((each): each is kplus.AbstractPod => '_toPodSpec' in each);
}
