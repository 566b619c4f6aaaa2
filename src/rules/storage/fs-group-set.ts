import { securityField } from '../../model/objects/file-access';
import { claimsByName, mountsOf, onWindows } from '../../model/objects/mounts';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { map, shown, text } from '../../model/values/json';
import { nonRootUserOf } from '../../software/catalogs/image-users';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const fsGroupSet: Rule = {
  id: 'fs-group-set',
  severity: 'warning',
  title: 'a pod that writes to a PVC as a non-root user sets fsGroup',
  source:
    'kubernetes.io/docs/tasks/configure-pod-container/security-context: a fresh volume belongs to root; users of images: src/software, each with its source',
  set: (set, report) => {
    if (Number.isInteger(map(set.pod.securityContext).fsGroup) || onWindows(set)) return;
    const claims = claimsByName(set);
    const written = (holder: ContainerView) =>
      mountsOf(holder)
        .filter(
          ({ name, mount }) =>
            claims.has(name) && map(claims.get(name)?.spec).volumeMode !== 'Block' && mount.readOnly !== true,
        )
        .map(({ name }) => name);
    // An init container that runs as root and mounts the PVC can change the owner of the volume.
    const handedOver = new Set(
      set.containers.filter((holder) => holder.init && !holder.sidecar && !nonRoot(set, holder)).flatMap(written),
    );
    for (const holder of set.containers) {
      const name = nonRoot(set, holder) ? written(holder).find((claim) => !handedOver.has(claim)) : undefined;
      if (name === undefined) continue;
      report({
        object: set.object,
        path: set.podPath('securityContext', 'fsGroup'),
        message: explained(
          `container ${shown(holder.container.name)} writes to volume ${shown(name)} as ${userOf(set, holder)} without fsGroup`,
          'a new volume belongs to root, so the container cannot write to it',
        ),
        fix: 'set securityContext.fsGroup to the group of the server, and fsGroupChangePolicy: OnRootMismatch so that pods with large volumes start quickly',
      });
      return;
    }
  },
};

/** Whether the manifest or the image says that a container does not run as root. */
function nonRoot(set: SetView, holder: ContainerView): boolean {
  const user = securityField(set, holder, 'runAsUser');
  if (Number.isInteger(user)) return user > 0;
  return securityField(set, holder, 'runAsNonRoot') === true || imageUserOf(set, holder) !== undefined;
}

function imageUserOf({ all }: SetView, { container }: ContainerView): number | string | undefined {
  return nonRootUserOf(text(container.image) ?? '', all.images);
}

/** Describes the container's user for the message. The image's user is named, because the manifest does not show it. */
function userOf(set: SetView, holder: ContainerView): string {
  const isDeclared =
    securityField(set, holder, 'runAsUser') !== undefined || securityField(set, holder, 'runAsNonRoot');
  return isDeclared ? 'a non-root user' : `the user of its image, ${shown(imageUserOf(set, holder))},`;
}
