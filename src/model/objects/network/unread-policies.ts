import { type Json, text } from '../../values/json';

/** The API groups of Kubernetes' own NetworkPolicy, which the rules read. */
const OWN_GROUPS = new Set(['networking.k8s.io', 'extensions']);
/** Calico's staged policies only log what they would deny. */
const STAGED = /^Staged/;
const CLUSTER_WIDE = /Cluster|Global|Admin/;

/**
 * The custom network policies in the manifests, such as those of Cilium and Calico, sorted. They can keep members apart,
 * but no rule reads them.
 */
export function unreadPolicies(objects: readonly Json[]): string[] {
  return [...new Set(objects.filter(isCustomPolicy).map(titleOf))].sort();
}

function isCustomPolicy({ apiVersion, kind }: Json): boolean {
  if (typeof kind !== 'string' || !kind.endsWith('NetworkPolicy') || STAGED.test(kind)) return false;
  const group = groupOf(apiVersion);
  return group.includes('.') && !OWN_GROUPS.has(group);
}

function titleOf({ apiVersion, kind, metadata }: Json): string {
  // Calico's kind has the same name as Kubernetes' own, so it gets its group, as in kubectl.
  const type = kind === 'NetworkPolicy' ? `${kind}.${groupOf(apiVersion)}` : kind;
  const namespace = CLUSTER_WIDE.test(kind) ? undefined : text(metadata?.namespace);
  return `${type} ${namespace ? `${namespace}/` : ''}${text(metadata?.name) ?? ''}`.trimEnd();
}

function groupOf(apiVersion: unknown): string {
  return (text(apiVersion) ?? '').split('/')[0];
}
