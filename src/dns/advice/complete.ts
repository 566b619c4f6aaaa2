// The files and values of a cluster whose Corefiles need no change. Whoever applies them replaces the whole Corefile, so
// an outdated file would undo later edits, and a missing value would undo the patch.
import type { Advice, AdviceRefusal, ConfigMapEdit, Situation } from './advice';
import type { Current } from './current';
import { hasCopiedBlocks } from './gardener';
import { chartOf, helmValues } from './helm-servers';
import { kubernetesDomains } from './kubernetes-domain';
import { nodeLocalHome } from './plan/node-local';
import type { CorefileHome } from './plan/text-edit';
import type { Delivery } from './platform';
import { type Question, question } from './question';
import { kubernetesMinor } from './version';
import type { Corefile } from '../../model/corefile/cst';
import { hasOwnCacheLines, SHORTEST_TTL } from '../../model/corefile/own-cache-lines';
import { blocksServing, directives } from '../../model/corefile/server-block';
import { zoneOf } from '../../model/corefile/zone';
import { hasPatchAnnotations } from '../../model/objects/hosts/cluster-dns-config';

/** The platforms that generate the Corefile from values, and return to their default if these are missing. */
const TAKES_VALUES: ReadonlySet<Delivery> = new Set([
  'eks-add-on',
  'helm-chart-config',
  'helm-values',
  'kops-cluster',
  'k0s-config',
  'kubespray-variable',
]);

/** From this minor version, kubeadm's own Corefile disables the cache for the cluster domain. */
const KUBEADM_DISABLES_SINCE = 32;

/** Adds the Corefiles that stay as they are, so that `deliver()` renders all of them. */
export function completed(situation: Situation, advice: Advice): Advice {
  const { platform, current, nodeLocal } = situation;
  const asked = question(situation);
  const keepsMain = current && holdsCorefile(asked);
  const keepsNodeLocal = nodeLocal && !(platform.id === 'gardener' && hasCopiedBlocks(asked.nodeLocalFile));
  const keepsTtl = platform.delivery === 'dns-operator' && showsPatch(current, asked.file, asked.zones);
  return {
    ...advice,
    negativeTtl: advice.negativeTtl ?? (keepsTtl ? SHORTEST_TTL : undefined),
    edit: advice.edit ?? (keepsMain ? unchanged(current, platform) : undefined),
    nodeLocalEdit: advice.nodeLocalEdit ?? (keepsNodeLocal ? unchanged(nodeLocal, nodeLocalHome(platform)) : undefined),
  };
}

/**
 * Adds only the Corefiles that an earlier patch has changed. Their owner keeps rendering them, because a prune could
 * delete them. It does not start to render the others, because a saved copy would undo every later edit.
 */
export function withEarlierPatches(situation: Situation, advice: Advice): Advice {
  const { file, nodeLocalFile, zones } = question(situation);
  const ownZones = mayDisableByDefault(situation) ? [] : zones;
  const complete = completed(situation, advice);
  return {
    ...complete,
    edit: showsPatch(situation.current, file, ownZones) ? complete.edit : advice.edit,
    nodeLocalEdit: showsPatch(situation.nodeLocal, nodeLocalFile, zones)
      ? complete.nodeLocalEdit
      : advice.nodeLocalEdit,
  };
}

/** Whether the platform itself may have written the same lines as a patch for the whole cluster. */
function mayDisableByDefault({ platform, kubernetesVersion = '' }: Situation): boolean {
  if (platform.bundle !== 'kubeadm') return platform.id === 'talos';
  return (kubernetesMinor(kubernetesVersion) ?? Infinity) >= KUBEADM_DISABLES_SINCE;
}

function showsPatch(current: Current | undefined, file: Corefile | undefined, zones: readonly string[]): boolean {
  return current !== undefined && (hasPatchAnnotations(current) || hasOwnCacheLines(file!, zones));
}

/** Whether an earlier patch is in the values of the platform, so that it is undone if they are left out. */
export function isPatchedInValues(situation: Situation): boolean {
  if (!TAKES_VALUES.has(situation.platform.delivery)) return false;
  const { file, zones } = question(situation);
  return file !== undefined && hasOwnCacheLines(file, zones);
}

/** Why the values of the CoreDNS Helm chart cannot express the current Corefile. Empty on other platforms. */
export function inexpressibleRefusals({ situation: { platform, current }, file }: Question): AdviceRefusal[] {
  if (platform.delivery !== 'helm-values' && platform.delivery !== 'helm-chart-config') return [];
  const values = helmValues(current!.corefile, chartOf(platform.delivery, kubernetesDomains(file!)));
  return 'code' in values ? [values] : [];
}

/** An edit that leaves a Corefile as it is. */
function unchanged(current: Current, home: Omit<CorefileHome, 'what'>): ConfigMapEdit {
  const { name, namespace } = current.metadata ?? { name: home.configMap, namespace: home.namespace };
  return { current, name, namespace, text: current.corefile };
}

/** Whether the formats of the platform are made from the Corefile. */
function holdsCorefile(asked: Question): boolean {
  const { situation, file, zones } = asked;
  const { delivery } = situation.platform;
  if (delivery !== 'kubespray-variable') {
    return delivery === 'config-map' || (TAKES_VALUES.has(delivery) && inexpressibleRefusals(asked).length === 0);
  }
  // The variable of kubespray holds only the cache directive.
  const [block] = blocksServing(file!, zoneOf(zones[0]));
  return block !== undefined && directives(block, 'cache').length > 0;
}
