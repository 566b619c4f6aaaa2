import { type Json, isMap, list, map, text } from '../../../model/values/json';

/** What a GitOps tool adds to the kustomization in a directory before it builds it. */
export interface Overlay {
  /** The directory, relative to the root of its repository. */
  readonly path: string;
  /** The additions, as the fields of a kustomization. */
  readonly fields: Json;
}

/** The overlays that a Kustomization of Flux or an Application of Argo CD describes. */
export function overlaysOf(object: Json): Overlay[] {
  const [group] = (text(object.apiVersion) ?? '').split('/');
  const spec = map(object.spec);
  if (object.kind === 'Kustomization' && group === 'kustomize.toolkit.fluxcd.io' && text(spec.path)) {
    return [{ path: spec.path, fields: { ...spec, namespace: spec.targetNamespace } }];
  }
  if (object.kind !== 'Application' || group !== 'argoproj.io') return [];
  return [spec.source, ...list(spec.sources)]
    .filter((source) => text(source?.path))
    .map(({ path, kustomize }) => ({
      path,
      fields: isMap(kustomize) ? { ...kustomize, images: list(kustomize.images).map(imageEntry) } : {},
    }));
}

/** Argo CD writes an entry of `images` as `[name=]newName[:tag][@digest]`. */
function imageEntry(written: unknown): Json {
  const [, name, newName, newTag, digest] = /^(?:([^=]*)=)?([^@]*?)(?::([^/@:]*))?(?:@(.*))?$/s.exec(
    text(written) ?? '',
  )!;
  return { name: name ?? newName, newName, newTag, digest };
}
