import { Enforcer } from '../../servers/network-policies/enforcer';
import type { Context } from '../runner/context';
import { ourCluster } from '../runner/our-cluster';

/** Lets kube-router enforce the NetworkPolicies of a namespace until the scenario ends. */
export async function enforcePolicies(context: Context, namespace = context.namespace): Promise<Enforcer> {
  const enforcer = context.onHost(() => new Enforcer({ kubeconfig: ourCluster()!.kubeconfig, namespace }));
  context.atEnd(() => enforcer.stop());
  await enforcer.whenEnforcing();
  return enforcer;
}
