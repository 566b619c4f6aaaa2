import { type MountView, claimNames, isWithin, mountsOf, normalPath } from './mounts';
import type { ContainerView, SetView } from './set-view';
import { type FieldPath, type Json, list, map, text } from '../values/json';

/** Volumes whose files the kubelet writes. They are always mounted read-only. */
const PROJECTED: Readonly<Record<string, string>> = {
  configMap: 'ConfigMap',
  secret: 'Secret',
  projected: 'projected',
  downwardAPI: 'downwardAPI',
};
/** Paths that the container runtime mounts, so `readOnlyRootFilesystem` does not apply to them. */
const OF_RUNTIME = /^\/(dev|proc|sys)(\/|$)|^\/etc\/(hosts|hostname|resolv\.conf)$/;
const DEFAULT_MODE = 0o644;

/** Why a path cannot be written, and the field that makes it so. */
export type ReadOnly =
  | { readonly cause: 'root'; readonly path: FieldPath }
  | { readonly cause: 'mount'; readonly path: FieldPath; readonly volume: string }
  | { readonly cause: 'volume'; readonly path: FieldPath; readonly volume: string; readonly kind: string };

/** A file of a ConfigMap or Secret. */
export interface ProjectedFile {
  /** The file mode before `fsGroup` is applied. */
  readonly mode: number;
  /** The path of the `mode` or `defaultMode` field that applies, even if that field is not set. */
  readonly path: FieldPath;
  /** Whether the manifests show that the file exists. */
  readonly listed: boolean;
}

/** Why a container cannot write to a path; undefined if it can. */
export function readOnlyAt(set: SetView, holder: ContainerView, file: string): ReadOnly | undefined {
  const mount = mountOf(holder, file);
  if (!mount) {
    const readOnly = map(holder.container.securityContext).readOnlyRootFilesystem === true && !OF_RUNTIME.test(file);
    return readOnly
      ? { cause: 'root', path: [...holder.path, 'securityContext', 'readOnlyRootFilesystem'] }
      : undefined;
  }
  const field = projectionOf(set, mount)?.field;
  if (field) return { cause: 'volume', path: [...mount.path, 'mountPath'], volume: mount.name, kind: PROJECTED[field] };
  return mount.mount.readOnly === true
    ? { cause: 'mount', path: [...mount.path, 'readOnly'], volume: mount.name }
    : undefined;
}

/** Looks up a path in the container's ConfigMap and Secret volumes. Undefined if none can contain the file. */
export function projectedFile(set: SetView, holder: ContainerView, file: string): ProjectedFile | undefined {
  const mount = mountOf(holder, file);
  const projection = mount && projectionOf(set, mount);
  if (!projection || mount.mount.subPathExpr) return undefined;
  const { field, source, path } = projection;
  const name = normalPath(
    `${text(mount.mount.subPath) ?? ''}/${resolved(file).slice(resolved(mount.at!).length)}`,
  ).slice(1);
  const byDefault = { mode: source.defaultMode ?? DEFAULT_MODE, path: [...path, 'defaultMode'] };
  const parts =
    field !== 'projected'
      ? [projection]
      : list(source.sources).flatMap((each, i) =>
          Object.entries(map(each)).map(([key, value]) => ({
            field: key,
            source: map(value),
            path: [...path, 'sources', i, key],
          })),
        );
  let mayExist = false;
  for (const part of parts) {
    const items = list(part.source.items).map(map);
    const index = items.findIndex((item) => item.path === name);
    if (index >= 0 && Number.isInteger(items[index].mode)) {
      return { mode: items[index].mode, path: [...part.path, 'items', index, 'mode'], listed: true };
    }
    if (index >= 0) return { ...byDefault, listed: true };
    if (items.length > 0) continue;
    const object = set.all.find(
      PROJECTED[part.field],
      set.namespace,
      text(part.source.secretName ?? part.source.name) ?? '',
    );
    const keys = [object?.data, object?.stringData, object?.binaryData].flatMap((data) => Object.keys(map(data)));
    if (keys.includes(name)) return { ...byDefault, listed: true };
    mayExist ||= keys.length === 0;
  }
  return mayExist ? { ...byDefault, listed: false } : undefined;
}

/** A field of the container's security context, or else of the pod's. */
export function securityField(set: SetView, { container }: ContainerView, field: string): Json {
  return map(container.securityContext)[field] ?? map(set.pod.securityContext)[field] ?? undefined;
}

/** In nearly all images `/var/run` is a link to `/run`. */
function resolved(path: string): string {
  return normalPath(path).replace(/^\/var\/run(?=\/|$)/, '/run');
}

function mountOf(holder: ContainerView, file: string): MountView | undefined {
  const above = mountsOf(holder).filter(({ at }) => at && isWithin(resolved(file), resolved(at)));
  return above.sort((a, b) => resolved(a.at!).length - resolved(b.at!).length).at(-1);
}

function projectionOf(set: SetView, { name }: MountView): { field: string; source: Json; path: FieldPath } | undefined {
  if (claimNames(set).has(name)) return undefined;
  const index = set.volumes.findIndex((volume) => volume.name === name);
  const field = Object.keys(PROJECTED).find((each) => set.volumes[index]?.[each]);
  return field === undefined
    ? undefined
    : { field, source: map(set.volumes[index][field]), path: set.podPath('volumes', index, field) };
}
