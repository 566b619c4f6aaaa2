import { APP_PART_OF, CLASS_ANNOTATION } from '../../model/identity/labels';
import { classOfClaim } from '../../model/objects/completion/volume-binding';
import { helpersOf } from '../../model/objects/network/helper-connections';
import { oncePerInput } from '../../model/objects/per-container';
import { podSpecPathOf } from '../../model/objects/pod-places';
import type { SetView } from '../../model/objects/set-view';
import { MARK_DEFAULT_CLASS, storageClassOf } from '../../model/objects/storage/storage-class';
import { type FieldPath, type Json, isMap, isSet, list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Problem, Rule } from '../rule';

/** The volume claim template in which every server class keeps its data. */
const DATA = 'data';

/** A PVC of a server, or a template for one. */
interface ServerVolume {
  readonly claim: Json;
  /** Words for it in a message. */
  readonly title: string;
  readonly object: Json;
  /** The path of `claim` in `object`. */
  readonly path: FieldPath;
}

export const serverStorageClass: Rule = {
  id: 'server-storage-class',
  severity: 'info',
  title: "if a server's data has a StorageClass, its other volumes have one too",
  source:
    'kubernetes.io/docs/concepts/storage/persistent-volumes (Retroactive default StorageClass assignment); EKS user guide, Create a storage class',
  all: (all, report) => {
    // Such a class may be meant as the default, and another rule reports its annotations.
    if (all.ofKind('StorageClass').some(hasRejectedAnnotations)) return;
    for (const server of all.sets) {
      if (server.annotations[CLASS_ANNOTATION] !== undefined) problemsOf(server, templatesOf(server)).forEach(report);
    }
    // The backups and the trial restores can mount the same PVC.
    const seen = new Set<Json>();
    for (const { pods, server } of helpersOf(all)) {
      const volumes = volumesOf(pods, server).filter(({ claim }) => !seen.has(claim));
      volumes.forEach(({ claim }) => seen.add(claim));
      problemsOf(server, volumes).forEach(report);
    }
  },
};

const classesOfVolumes = oncePerInput((all) => new Set(all.ofKind('PersistentVolume').map(storageClassOf)));

function hasRejectedAnnotations({ metadata }: Json): boolean {
  const { annotations } = map(metadata);
  if (!isMap(annotations)) return isSet(annotations);
  return Object.values(annotations).some((value) => isSet(value) && typeof value !== 'string');
}

function problemsOf(server: SetView, volumes: readonly ServerVolume[]): Problem[] {
  const dataClass = storageClassOf(server.claims.find((claim) => map(claim.metadata).name === DATA));
  // With volumes that are made by hand, a default class does not help, and server-volume-missing has the advice.
  if (!dataClass || classesOfVolumes(server.all).has(dataClass)) return [];
  const lacksClass = ({ claim }: ServerVolume) =>
    storageClassOf(claim) === undefined && classOfClaim(server.all, claim) === undefined;
  return volumes.filter(lacksClass).map(({ title, object, path }) => ({
    object,
    set: server,
    path: [...path, 'spec'],
    message: explained(
      `the data of StatefulSet ${shown(server.name)} has the StorageClass ${shown(dataClass)}, but ${title} has none`,
      'if the cluster has no default StorageClass, as on a new EKS cluster, that volume stays Pending, and so do the pods that mount it',
    ),
    fix: `${MARK_DEFAULT_CLASS}; leave a PVC that has bound as it is`,
  }));
}

function templatesOf({ claims, object }: SetView): ServerVolume[] {
  return claims.map((claim, index) => ({
    claim,
    title: `its volume claim template ${shown(map(claim.metadata).name)}`,
    object,
    path: ['spec', 'volumeClaimTemplates', index],
  }));
}

/** The volumes of a helper pod that belong to its server. The PVC of `fromClaim()` may be that of another one. */
function volumesOf(pods: SetView, server: SetView): ServerVolume[] {
  const { all, namespace, object } = pods;
  return list(pods.pod.volumes).flatMap((volume, index): ServerVolume[] => {
    const template = map(map(volume).ephemeral).volumeClaimTemplate;
    if (template) {
      const path = [...podSpecPathOf(object.kind), 'volumes', index, 'ephemeral', 'volumeClaimTemplate'];
      return [{ claim: template, title: `the scratch PVC of ${object.kind} ${shown(pods.name)}`, object, path }];
    }
    const name = text(map(map(volume).persistentVolumeClaim).claimName);
    const claim = name === undefined ? undefined : all.find('PersistentVolumeClaim', namespace, name);
    const isOfServer = claim !== undefined && map(map(claim.metadata).labels)[APP_PART_OF] === server.name;
    return isOfServer ? [{ claim, title: `the PVC ${shown(name)}`, object: claim, path: [] }] : [];
  });
}
