// Flux builds some kustomizations that kubectl and Argo CD refuse, so a verdict may depend on which of them applies one.
import type { Kustomizations } from './graph';
import type { Kustomization } from './kustomization';
import type { AppliedBy } from '../settings/applied-by';

export type Tool = Exclude<AppliedBy, 'helm'> | 'unknown';

/** The tools that apply a kustomization. The user's setting counts before the objects in the input. */
export function toolsOf(top: Kustomization, all: Kustomizations, setting: AppliedBy | undefined): Tool[] {
  const named = all.usesOf(top).map(({ tool }): Tool => (tool === 'plugin' ? 'unknown' : tool));
  if (setting !== undefined && setting !== 'helm' && !named.includes('unknown')) return [setting];
  if (named.length > 0) return named;
  return [all.isIncludedByFlux(top) ? 'flux' : 'unknown'];
}

/**
 * Flux adds a field to an empty kustomization, so that it builds and its objects are pruned. It does not do so for a base.
 *
 * @see github.com/fluxcd/pkg kustomize/kustomize_generator.go (GenerateManifest)
 */
export function mayBeEmpty(top: Kustomization, all: Kustomizations, setting: AppliedBy | undefined): boolean {
  return toolsOf(top, all, setting).every((tool) => tool === 'flux') && !all.isIncludedByFlux(top);
}
