import type { Finding } from '../../rules/finding';

/** Rules whose advice needs several nodes. */
const OF_NODES: ReadonlySet<string> = new Set(['pdb-present', 'spread-present']);
/** What a folder or a file is called that is for a cluster on somebody's own machine; other folders are sorted by kind. */
const OWN_MACHINE =
  /(^|[^a-z0-9])(minikube|microk8s|k3d|docker-desktop)([^a-z0-9]|$)|(^|\/|(?<!by)[-_.])kind(\/|\.ya?ml$)/i;

/** Whether a finding needs several nodes, although its file name suggests a single-node cluster. */
export function wantsMoreNodes({ ruleId, file }: Finding): boolean {
  return file !== undefined && OF_NODES.has(ruleId) && OWN_MACHINE.test(file);
}
