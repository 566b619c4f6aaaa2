import { type FieldPath, type Json, map, text } from '../../values/json';
import { oncePerSet } from '../per-container';
import type { SetView } from '../set-view';

/** What a volume is, as far as that decides what happens to the files on it. The kubelet writes those of `files`. */
export type VolumeKind = 'PVC' | 'emptyDir' | 'ephemeral' | 'hostPath' | 'files' | 'other';

/**
 * What keeps the data of a volume when the pod is replaced. A `disk` is a block device that the pod template names, and a
 * `server` is a file share.
 */
export type DataKeeper = 'template' | 'claim' | 'node' | 'server' | 'disk';

/** A volume of the pods, which is either in the pod template or comes from a volume claim template. */
export interface VolumeView {
  readonly name: string;
  readonly kind: VolumeKind;
  /** The field that has the volume's source, such as `nfs`. Undefined for a claim template, or if there is none. */
  readonly field?: string;
  /** The value of that field. */
  readonly source: Json;
  /** The path of that field, or else of the volume or the claim template. */
  readonly path: FieldPath;
  readonly isTemplate: boolean;
  /** Whether the pods can find files there that earlier pods have written. */
  readonly outlivesPod: boolean;
  /** Undefined if the volume does not outlive the pod, or is a directory of the node's own system. */
  readonly keptBy?: DataKeeper;
}

const KIND_OF_FIELD: ReadonlyMap<string, VolumeKind> = new Map([
  ['persistentVolumeClaim', 'PVC'],
  ['emptyDir', 'emptyDir'],
  ['hostPath', 'hostPath'],
  ['ephemeral', 'ephemeral'],
  ['configMap', 'files'],
  ['secret', 'files'],
  ['projected', 'files'],
  ['downwardAPI', 'files'],
]);

/** The sources whose content is made anew for each pod. */
const MADE_FOR_POD: ReadonlySet<string> = new Set([
  'emptyDir',
  'configMap',
  'secret',
  'projected',
  'downwardAPI',
  'ephemeral',
  'image',
  'csi',
  'gitRepo',
]);

const FILE_SHARES: ReadonlySet<string> = new Set(['nfs', 'azureFile', 'cephfs', 'glusterfs', 'quobyte']);
/** Host paths that pods mount for purposes other than storing data. */
const SYSTEM_PATH = /^\/(sys|proc|dev|etc|run|lib|usr|var\/(run|log))(\/|$)/;

/** The volumes of the pods by name. As in the controller, a claim template replaces a volume of the same name. */
export const volumesOf = oncePerSet((set): ReadonlyMap<string, VolumeView> => {
  const ofPod = set.volumes.map((volume, i) => podVolume(volume, set.podPath('volumes', i)));
  const ofTemplates = set.claims.map((_, i): VolumeView => ({
    name: set.claimNameAt(i),
    kind: 'PVC',
    source: {},
    path: ['spec', 'volumeClaimTemplates', i],
    isTemplate: true,
    outlivesPod: true,
    keptBy: 'template',
  }));
  return new Map([...ofPod, ...ofTemplates].filter(({ name }) => name !== '').map((each) => [each.name, each]));
});

/** The kind of the volume with this name. Nothing is known about a volume that does not exist. */
export function kindOfVolume(set: SetView, name: string): VolumeKind {
  return volumesOf(set).get(name)?.kind ?? 'other';
}

/** Whether the pods have a claim template, or any other volume that outlives them. */
export function hasStorage(set: SetView): boolean {
  return set.claims.length > 0 || [...volumesOf(set).values()].some(({ outlivesPod }) => outlivesPod);
}

function podVolume(volume: Json, path: FieldPath): VolumeView {
  const name = text(volume.name) ?? '';
  const fields = Object.keys(volume).filter((key) => key !== 'name' && (volume[key] ?? undefined) !== undefined);
  const field = fields.find((each) => KIND_OF_FIELD.has(each)) ?? fields.at(0);
  // The API server turns a volume without a source into an emptyDir.
  if (field === undefined) return { name, kind: 'emptyDir', source: {}, path, isTemplate: false, outlivesPod: false };
  return {
    name,
    kind: KIND_OF_FIELD.get(field) ?? 'other',
    field,
    source: map(volume[field]),
    path: [...path, field],
    isTemplate: false,
    outlivesPod: !MADE_FOR_POD.has(field),
    keptBy: keeperOf(field, map(volume[field])),
  };
}

function keeperOf(field: string, source: Json): DataKeeper | undefined {
  if (MADE_FOR_POD.has(field)) return undefined;
  if (field === 'persistentVolumeClaim') return 'claim';
  if (field === 'hostPath') return SYSTEM_PATH.test(text(source.path) ?? '') ? undefined : 'node';
  return FILE_SHARES.has(field) ? 'server' : 'disk';
}
