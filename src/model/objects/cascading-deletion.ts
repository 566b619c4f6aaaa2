// What Argo CD and Flux delete together with an Application or a Kustomization, or when it no longer has an object.
// See shouldBeDeleted in Argo CD's appcontroller.go, and finalize in Flux's kustomization_controller.go.
import { hasKeepPolicy } from './helm-policy';
import { SYNC_OPTIONS } from '../identity/sync-options';
import { type Json, list, map, textsIn } from '../values/json';

const FLUX_PRUNE = 'kustomize.toolkit.fluxcd.io/prune';
/** Flux skips an object that has one of these as a label or as an annotation. */
const FLUX_EXCLUSIONS: Readonly<Record<string, string>> = {
  [FLUX_PRUNE]: 'disabled',
  'kustomize.toolkit.fluxcd.io/reconcile': 'disabled',
  'kustomize.toolkit.fluxcd.io/ssa': 'ignore',
};
/** `Prune=false` only holds while the Application exists. */
const ARGO_CD_KEEPS = /\bDelete=(false|confirm)\b/;
const ARGO_CD_SPARES = /\bPrune=(false|confirm)\b/;

export const RESOURCES_FINALIZER = 'resources-finalizer.argocd.argoproj.io';

export function hasResourcesFinalizer({ metadata }: Json): boolean {
  return list(metadata?.finalizers).some((name) => String(name).startsWith(RESOURCES_FINALIZER));
}

/** Whether the deletion of an object of Argo CD or Flux also deletes an object that it has applied. */
export function deletesWithItself(applier: Json, applied: Json): boolean {
  return applier.kind === 'Kustomization' ? fluxDeletes(map(applier.spec), applied) : argoCdDeletes(applier, applied);
}

/** Whether an Application or a Flux Kustomization deletes, without being asked, an object that it no longer has. */
export function prunes({ kind, spec }: Json, applied: Json): boolean {
  if (kind === 'Kustomization') return spec?.prune === true && fluxManages(spec, applied);
  const { prune, enabled } = map(spec?.syncPolicy?.automated);
  const options = applied.metadata?.annotations?.[SYNC_OPTIONS];
  return prune === true && enabled !== false && !ARGO_CD_SPARES.test(String(options));
}

/** Whether an Application has an option such as `Delete=false` for all its objects, which only Argo CD 3.4 and later honours. */
export function mayKeepAll({ spec }: Json, option: 'Prune' | 'Delete'): boolean {
  return (option === 'Prune' ? ARGO_CD_SPARES : ARGO_CD_KEEPS).test(list(spec?.syncPolicy?.syncOptions).join());
}

function fluxDeletes(spec: Json, applied: Json): boolean {
  const { prune, deletionPolicy } = spec;
  const cascades = (deletionPolicy ?? 'MirrorPrune') === 'MirrorPrune' ? prune === true : deletionPolicy !== 'Orphan';
  return cascades && fluxManages(spec, applied);
}

function fluxManages({ suspend, commonMetadata, patches }: Json, applied: Json): boolean {
  const marks = [applied.metadata, commonMetadata].flatMap((each) => [map(each?.labels), map(each?.annotations)]);
  const isExcluded = Object.entries(FLUX_EXCLUSIONS).some(([key, value]) =>
    marks.some((each) => String(each[key]).toLowerCase() === value),
  );
  // These patches are not applied to the build, so one that names the annotation may protect any object.
  const mayBePatched = textsIn(patches).some((patch) => patch.replaceAll('~1', '/').includes(FLUX_PRUNE));
  return suspend !== true && !isExcluded && !mayBePatched;
}

function argoCdDeletes(applier: Json, applied: Json): boolean {
  const syncOptions = String(applied.metadata?.annotations?.[SYNC_OPTIONS]);
  return hasResourcesFinalizer(applier) && !ARGO_CD_KEEPS.test(syncOptions) && !hasKeepPolicy(applied);
}
