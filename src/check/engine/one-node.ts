import type { Finding } from '../../rules/finding';

/** Rules whose advice needs several nodes. */
const OF_NODES: ReadonlySet<string> = new Set(['pdb-present', 'spread-present']);
/** Matches paths that suggest a local cluster, such as `minikube/` or `kind/`, but not a `by-kind/` folder. */
const OWN_MACHINE =
  /(^|[^a-z0-9])(minikube|microk8s|k3d|docker-desktop)([^a-z0-9]|$)|(^|\/|(?<!by)[-_.])kind(\/|\.ya?ml$)/i;

/** Whether the fix for a finding needs several nodes, although the file's path suggests a single-node cluster. */
export function wantsMoreNodes({ ruleId, file }: Finding): boolean {
  return file !== undefined && OF_NODES.has(ruleId) && OWN_MACHINE.test(file);
}
