import { OUTLIVES_APP } from '../../../model/identity/labels';
import { SYNC_OPTIONS, withSyncOptions } from '../../../model/identity/sync-options';
import { neverPrunedValue } from '../../../model/objects/storage/keep-annotations';

/** See "How to patch CoreDNS and other pre-installed addons" in the Flux FAQ. */
const MERGED_BY_FLUX = { 'kustomize.toolkit.fluxcd.io/ssa': 'merge' };

/**
 * Adds the annotations by which Argo CD, Flux and Helm take over an object that the cluster already has, and never delete
 * it. Without them, pruning the app would break the cluster's DNS.
 */
export function kept(annotations: Readonly<Record<string, string>> = {}): Record<string, string> {
  const serverSide = withSyncOptions(annotations[SYNC_OPTIONS] ?? '', ['ServerSideApply=true']);
  const own: Record<string, string> = { ...annotations, [SYNC_OPTIONS]: serverSide, ...MERGED_BY_FLUX };
  const keeping = Object.keys(OUTLIVES_APP).map((key) => [key, neverPrunedValue(key, own[key])]);
  return { ...own, ...Object.fromEntries(keeping) };
}
