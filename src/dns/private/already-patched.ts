import type { Corefile } from '../../model/corefile/cst';
import { hasOwnCacheLines } from '../../model/corefile/own-cache-lines';
import { hasKeepPolicy } from '../../model/objects/helm-policy';
import { hasPatchAnnotations } from '../../model/objects/hosts/cluster-dns-config';
import type { Advice, ConfigMapEdit, Situation } from '../advice/advice';
import { unchanged } from '../advice/complete';
import type { Current } from '../advice/current';
import { nodeLocalHome } from '../advice/plan/node-local';
import { type Question, question } from '../advice/question';
import { kubernetesMinor } from '../advice/version';

/** From this minor version, kubeadm's own Corefile disables the cache for the cluster domain. */
const KUBEADM_DISABLES_SINCE = 32;

export type Edits = Pick<Advice, 'edit' | 'nodeLocalEdit'>;

/**
 * The ConfigMaps that need no edit because an earlier patch has made it, each with its current text. A Helm chart keeps
 * rendering them, because Helm deletes an object that leaves the release if it has lost its annotations in the cluster.
 */
export function alreadyPatched(situation: Situation, planned: Edits): Edits {
  const asked = question(situation);
  const { platform, current, nodeLocal } = situation;
  const found: { edit?: ConfigMapEdit; nodeLocalEdit?: ConfigMapEdit } = {};
  if (current && !planned.edit && platform.delivery === 'config-map') {
    const ownZones = mayDisableByDefault(asked) ? [] : asked.zones;
    if (mayBeInRelease(current, asked.file!, ownZones)) found.edit = unchanged(current, platform);
  }
  // kOps takes the Corefile of the node cache in its cluster spec.
  if (nodeLocal && !planned.nodeLocalEdit && platform.delivery !== 'kops-cluster') {
    if (mayBeInRelease(nodeLocal, asked.nodeLocalFile!, asked.zones)) {
      found.nodeLocalEdit = unchanged(nodeLocal, nodeLocalHome(platform));
    }
  }
  return found;
}

/** Whether the platform itself may have written the same lines as a patch for the whole cluster. */
function mayDisableByDefault({ situation: { platform, kubernetesVersion = '' } }: Question): boolean {
  if (platform.bundle !== 'kubeadm') return platform.id === 'talos';
  return (kubernetesMinor(kubernetesVersion) ?? Infinity) >= KUBEADM_DISABLES_SINCE;
}

function mayBeInRelease(current: Current, file: Corefile, ownZones: readonly string[]): boolean {
  // Another tool has applied such a ConfigMap. Helm would refuse to take it over, and would not delete it either.
  const isKeptOutsideHelm =
    current.isFetched && hasKeepPolicy(current) && !current.metadata?.annotations?.['meta.helm.sh/release-name'];
  return !isKeptOutsideHelm && (hasPatchAnnotations(current) || hasOwnCacheLines(file, ownZones));
}
