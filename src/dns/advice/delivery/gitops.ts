const ARGO = 'argocd.argoproj.io/sync-options';
/** Merged with the object's existing sync options. See "Sync Options" in the Argo CD documentation. */
const ARGO_OPTIONS = ['ServerSideApply=true', 'Prune=false', 'Delete=false'];
/** See "How to patch CoreDNS and other pre-installed addons" in the Flux FAQ. */
const FLUX = { 'kustomize.toolkit.fluxcd.io/prune': 'disabled', 'kustomize.toolkit.fluxcd.io/ssa': 'merge' };
/** Helm then leaves the object in place when it leaves the chart, and when the release is uninstalled. */
const HELM = { 'helm.sh/resource-policy': 'keep' };

function optionName(option: string): string {
  return option.split('=')[0];
}

/**
 * Adds annotations that keep Argo CD, Flux and Helm from deleting a shared object. Without them, pruning the app would break
 * the cluster's DNS.
 */
export function kept(annotations: Readonly<Record<string, string>> = {}): Record<string, string> {
  const ours = new Set(ARGO_OPTIONS.map(optionName));
  const others = (annotations[ARGO] ?? '')
    .split(',')
    .map((option) => option.trim())
    .filter((option) => option !== '' && !ours.has(optionName(option)));
  return { ...annotations, [ARGO]: [...others, ...ARGO_OPTIONS].join(','), ...FLUX, ...HELM };
}
