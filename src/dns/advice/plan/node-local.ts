import { hasEffectAlready } from './plan';
import { CorefileHome, editText, TextEdit } from './text-edit';
import { cachesOnNodes, hasCopiedBlocks } from '../gardener';
import { Delivery, Platform } from '../platform';
import { Question } from '../question';
import { nodeLocalRemedy } from '../remedy';

const WHAT = 'NodeLocal DNSCache, Corefile';
/** kubespray has its own name for the ConfigMap: roles/kubernetes-apps/ansible/templates/nodelocaldns-config.yml.j2. */
const NAMES: Readonly<Partial<Record<Delivery, string>>> = { 'kubespray-variable': 'nodelocaldns' };
/** kubespray's template for NodeLocal DNSCache has no variable for the cache settings. */
const REWRITTEN =
  "kubespray's playbook rewrites this ConfigMap on every run, which reverts the change: apply it again after each run";
const RECONCILED = 'if the addon manager reconciles its ConfigMap, it reverts the change';

const OF_GARDENER =
  'Gardener restores the Corefile of its NodeLocal DNSCache, and adds the new server block to it as a block that forwards the names to CoreDNS without caching them';
const CACHED_BY_GARDENER =
  'from Gardener 1.157, NodeLocal DNSCache still caches these names for up to 5 s, and Gardener restores its Corefile; ' +
  'if it is enabled and members must find each other immediately, give each its own Service (addPeerServices())';

export interface NodeLocalPlan extends Pick<TextEdit, 'edit' | 'refusals'> {
  readonly reasons: readonly string[];
  readonly costs: readonly string[];
}

const NONE: NodeLocalPlan = { refusals: [], reasons: [], costs: [] };

export function nodeLocalHome({ delivery }: Platform): CorefileHome {
  return { what: WHAT, configMap: NAMES[delivery] ?? 'node-local-dns', namespace: 'kube-system' };
}

/** Plans the change to NodeLocal DNSCache, whose delay adds to that of CoreDNS. */
export function nodeLocalPlan(question: Question): NodeLocalPlan {
  const { situation, zones, nodeLocalFile } = question;
  const isOfGardener = situation.platform.id === 'gardener' && hasCopiedBlocks(nodeLocalFile);
  if (cachesOnNodes(situation) && (isOfGardener || !nodeLocalFile)) return { ...NONE, costs: [CACHED_BY_GARDENER] };
  if (!nodeLocalFile) return NONE;
  if (isOfGardener) return { ...NONE, costs: [OF_GARDENER] };
  const wantedChange = nodeLocalRemedy(situation, zones, nodeLocalFile);
  if (hasEffectAlready(nodeLocalFile, question, wantedChange)) return NONE;
  const { edit, refusals } = editText(
    situation.nodeLocal!,
    wantedChange,
    nodeLocalHome(situation.platform),
    question.readings.nodeLocal,
  );
  if (!edit) return { ...NONE, refusals };
  const undone = situation.platform.delivery === 'kubespray-variable' ? REWRITTEN : RECONCILED;
  const about = (text: string) => `NodeLocal DNSCache: ${text}`;
  return { edit, refusals, reasons: [about(wantedChange.reason)], costs: [...wantedChange.costs, undone].map(about) };
}
