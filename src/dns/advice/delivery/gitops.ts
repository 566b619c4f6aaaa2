import { SYNC_OPTIONS, withSyncOptions } from '../../../model/identity/sync-options';

/** Merged with the object's existing sync options. See "Sync Options" in the Argo CD documentation. */
const ARGO_OPTIONS = ['ServerSideApply=true', 'Prune=false', 'Delete=false'];
/** See "How to patch CoreDNS and other pre-installed addons" in the Flux FAQ. */
const FLUX = { 'kustomize.toolkit.fluxcd.io/prune': 'disabled', 'kustomize.toolkit.fluxcd.io/ssa': 'merge' };
/** Helm then leaves the object in place when it leaves the chart, and when the release is uninstalled. */
const HELM = { 'helm.sh/resource-policy': 'keep' };

/**
 * Adds annotations that keep Argo CD, Flux and Helm from deleting a shared object. Without them, pruning the app would break
 * the cluster's DNS.
 */
export function kept(annotations: Readonly<Record<string, string>> = {}): Record<string, string> {
  const options = withSyncOptions(annotations[SYNC_OPTIONS] ?? '', ARGO_OPTIONS);
  return { ...annotations, [SYNC_OPTIONS]: options, ...FLUX, ...HELM };
}
