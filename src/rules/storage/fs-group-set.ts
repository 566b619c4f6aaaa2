import { nonRootUserOf } from '../../facts/catalogs/image-users';
import { assignsUsers } from '../../model/objects/completion/platform';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { securityField } from '../../model/objects/storage/file-access';
import { claimsByName, mountsOf, onWindows } from '../../model/objects/storage/mounts';
import { writesNothing } from '../../model/paths/written-paths';
import { map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { leftToOpenShift } from '../pod/assigned-users';
import type { Rule } from '../rule';
import { droppedGroupProblem } from './dropped-group';
import { keepingPrivateFiles } from '../safe-fixes';

export const fsGroupSet: Rule = {
  id: 'fs-group-set',
  severity: 'warning',
  failsStart: true,
  title: 'a pod that writes to a PVC as a non-root user sets a suitable fsGroup',
  source:
    'kubernetes.io/docs/tasks/configure-pod-container/security-context: a fresh volume belongs to root; users of images: src/facts, each with its source',
  set: (set, report, { platform }) => {
    const ofEntryPoint = droppedGroupProblem(set, platform);
    if (ofEntryPoint) return report(ofEntryPoint);
    if (Number.isInteger(map(set.pod.securityContext).fsGroup) || onWindows(set)) return;
    const claims = claimsByName(set);
    const written = (holder: ContainerView) =>
      mountsOf(holder)
        .filter(
          ({ name, mount }) =>
            claims.has(name) && map(claims.get(name)?.spec).volumeMode !== 'Block' && mount.readOnly !== true,
        )
        .map(({ name }) => name);
    const handedOver = volumesOfRootInit(set);
    const writers = set.containers.flatMap((holder) => {
      const volume = nonRoot(set, holder) ? written(holder).find((claim) => !handedOver.has(claim)) : undefined;
      return volume === undefined ? [] : { holder, volume };
    });
    if (writers.length === 0) return;
    const at = { object: set.object, path: set.podPath('securityContext', 'fsGroup') };
    if (assignsUsers(set, platform)) return report({ ...at, failsStart: false, ...leftToOpenShift(set, 'fsGroup') });
    const active = writers.find(({ holder }) => !writesNothing(set, holder));
    const { holder, volume } = active ?? writers[0];
    report({
      ...at,
      severity: active ? 'warning' : 'info',
      message: explained(
        `container ${shown(holder.container.name)} mounts volume ${shown(volume)} as ${userOf(set, holder)} without fsGroup`,
        active
          ? 'if only root can write to a new volume, as on most block storage, the container cannot write to it'
          : 'its settings turn persistence off, so this matters only if you turn it on',
      ),
      fix:
        'set securityContext.fsGroup to the group of the server, and fsGroupChangePolicy: OnRootMismatch so that pods with large volumes start quickly; on OpenShift, which rejects a fixed group, write platform: openshift in the settings instead' +
        keepingPrivateFiles(set),
    });
  },
};

/** The volumes that an init container can write to as root, so that it can change their owner. */
export function volumesOfRootInit(set: SetView): Set<string> {
  const asRoot = set.containers.filter((holder) => holder.init && !holder.sidecar && !nonRoot(set, holder));
  const writable = asRoot.flatMap(mountsOf).filter(({ mount }) => mount.readOnly !== true);
  return new Set(writable.map(({ name }) => name));
}

/** Whether the manifest or the image says that a container does not run as root. */
function nonRoot(set: SetView, holder: ContainerView): boolean {
  const user = securityField(set, holder, 'runAsUser');
  if (Number.isInteger(user)) return user > 0;
  return securityField(set, holder, 'runAsNonRoot') === true || imageUserOf(set, holder) !== undefined;
}

function imageUserOf({ all }: SetView, { container }: ContainerView): number | string | undefined {
  return nonRootUserOf(text(container.image) ?? '', all.imagesFor(container));
}

/** Describes the container's user for the message. The image's user is named, because the manifest does not show it. */
function userOf(set: SetView, holder: ContainerView): string {
  const isDeclared =
    securityField(set, holder, 'runAsUser') !== undefined || securityField(set, holder, 'runAsNonRoot');
  return isDeclared ? 'a non-root user' : `the user of its image, ${shown(imageUserOf(set, holder))},`;
}
