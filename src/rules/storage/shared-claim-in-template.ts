import { isDeclared } from '../../model/objects/declared';
import { storesData } from '../../model/objects/purpose/purpose';
import { most } from '../../model/objects/scale';
import type { SetView } from '../../model/objects/set-view';
import { keepsData } from '../../model/objects/storage/keeps-data';
import { claimNames, mountsOf } from '../../model/objects/storage/mounts';
import { differsBetweenPods } from '../../model/objects/storage/pod-files';
import { dataPaths } from '../../model/paths/data-paths';
import { type Json, list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { spreadsItself } from '../readers/spread-terms';
import type { Proof, Rule } from '../rule';
import { BY_COPYING } from '../safe-fixes';

const HOSTNAME = 'kubernetes.io/hostname';

export const sharedClaimInTemplate: Rule = {
  id: 'shared-claim-in-template',
  severity: 'error',
  // The fix deletes the StatefulSet and its pods, so no failing pod is left.
  failsStart: false,
  title: 'the pod template of a StatefulSet with several replicas does not mount a shared PersistentVolumeClaim',
  source:
    'kubernetes v1.36.3 pkg/controller/volume/attachdetach/reconciler/reconciler.go L396; paperclipinc/openclaw#328',
  set: (set, report) => {
    const members = most(set);
    if (members <= 1) return;
    const claims = claimNames(set);
    set.volumes.forEach((volume, i) => {
      const claim = map(volume.persistentVolumeClaim);
      if (volume.persistentVolumeClaim === undefined || claims.has(volume.name)) return;
      const reads = claim.readOnly === true || onlyRead(set, volume);
      const modes = modesOf(set, claim);
      const alone = modes.length > 0 && modes.every((mode) => mode === 'ReadWriteOncePod');
      const reached =
        modes.some((mode) => mode === 'ReadWriteMany' || mode === 'ReadOnlyMany') || (!alone && staysOnOneNode(set));
      const isApart = hasDirectoryPerPod(set, volume);
      if ((reads || isApart) && reached) return;
      // With a directory for each pod, only a known access mode proves a fault.
      const severity = reads || reached || (isApart && modes.length === 0) ? 'warning' : 'error';
      report({
        object: set.object,
        path: set.podPath('volumes', i, 'persistentVolumeClaim'),
        severity: modes.includes('ReadWriteMany') && isSharedOnPurpose(set, volume) ? 'info' : severity,
        proof: proofOf(set, volume, modes),
        message: explained(
          `all ${members} pods mount the same PVC ${shown(claim.claimName)}`,
          reached
            ? 'they all write to the same directory'
            : alone
              ? 'it is ReadWriteOncePod, so one pod starts and the others never do'
              : isApart
                ? 'unless it is ReadWriteMany, pods on other nodes never start'
                : 'if it is ReadWriteMany they all write to the same directory, and otherwise pods on other nodes never start',
        ),
        fix: `declare it in volumeClaimTemplates, so that every pod gets its own volume; ${BY_COPYING}`,
      });
    });
  },
};

/** Without its access modes, the PVC may be a shared file system, on which an unknown application may run well. */
function proofOf(set: SetView, volume: Json, modes: readonly unknown[]): Proof {
  if (holdsDataDirectory(set, volume)) return 'data-loss';
  return modes.length > 0 ? 'no-start' : 'none';
}

function holdsDataDirectory(set: SetView, volume: Json): boolean {
  const directories = set.containers.flatMap((holder) => dataPaths(set, holder));
  return directories.some(({ landing }) => landing.mount?.name === volume.name);
}

/** Whether workers exchange files there, or the pods keep their own data on other volumes. */
function isSharedOnPurpose(set: SetView, volume: Json): boolean {
  if (isDeclared(set) || holdsDataDirectory(set, volume)) return false;
  return !storesData(set) || set.containers.some((holder) => keepsData(set, holder));
}

function onlyRead(set: SetView, volume: Json): boolean {
  const mounts = set.containers.flatMap(mountsOf).filter(({ name }) => name === volume.name);
  return mounts.length > 0 && mounts.every(({ mount }) => mount.readOnly === true);
}

/** Whether every mount that can write to the volume has a `subPathExpr` that differs between the pods. */
function hasDirectoryPerPod(set: SetView, volume: Json): boolean {
  const mounts = set.containers.flatMap(mountsOf).filter(({ name }) => name === volume.name);
  const writing = mounts.filter(({ mount }) => mount.readOnly !== true);
  return writing.length > 0 && writing.every((mount) => differsBetweenPods(set, mount));
}

/** The access modes of the PVC; empty if the PVC is not in the manifests. */
function modesOf(set: SetView, claim: Json): unknown[] {
  return list(set.all.find('PersistentVolumeClaim', set.namespace, text(claim.claimName) ?? '')?.spec?.accessModes);
}

/** Whether the scheduling constraints force all pods onto the same node. */
function staysOnOneNode(set: SetView): boolean {
  const { affinity, nodeName, nodeSelector } = set.pod;
  if (text(nodeName) || text(map(nodeSelector)[HOSTNAME])) return true;
  return list(map(map(affinity).podAffinity).requiredDuringSchedulingIgnoredDuringExecution)
    .map(map)
    .some((term) => {
      const { topologyKey, namespaces, namespaceSelector, mismatchLabelKeys } = term;
      const own =
        list(namespaces).length > 0
          ? list(namespaces).includes(set.namespace)
          : (namespaceSelector ?? undefined) === undefined;
      return (
        topologyKey === HOSTNAME &&
        own &&
        list(mismatchLabelKeys).length === 0 &&
        spreadsItself(set, { term, path: [], required: true })
      );
    });
}
