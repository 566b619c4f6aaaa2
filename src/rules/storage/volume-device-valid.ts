import type { SetView } from '../../model/objects/set-view';
import { claimNames, mountsOf } from '../../model/objects/storage/mounts';
import { list, map, shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { type Rule, since } from '../rule';

export const volumeDeviceValid: Rule = {
  id: 'volume-device-valid',
  severity: 'error',
  title: 'volume devices refer to PVCs, and have names and absolute paths that are unique in the container',
  source:
    'kubernetes v1.28.15 pkg/apis/core/validation/validation.go L2748 (ValidateVolumeDevices), pkg/kubelet/kubelet_pods.go L116; run of v1.28.15 and v1.36.3',
  rejected: since(34),
  set: (set, report) => {
    let foreign: Set<unknown> | undefined;
    for (const holder of set.containers) {
      const devices = list(holder.container.volumeDevices).map(map);
      if (devices.length === 0) continue;
      const mounts = mountsOf(holder);
      const names = new Set(mounts.map(({ name }) => name));
      const paths = new Set(mounts.map(({ at }) => at));
      devices.forEach(({ name, devicePath }, i) => {
        const at = (field: string, message: string, fix: string, rejected?: boolean) =>
          report({
            object: set.object,
            path: [...holder.path, 'volumeDevices', i, field],
            rejected,
            message: explained(
              `container ${shown(holder.container.name)}: ${message}`,
              `the ${rejected === false ? 'container cannot be started' : 'pod cannot be created'}`,
            ),
            fix,
          });
        const path = text(devicePath) ?? '';
        if (path === '') {
          at(
            'devicePath',
            'a device has no devicePath',
            'write the path of the device in the container, for example /dev/xvda',
          );
        } else if (path.split('/').includes('..')) {
          at('devicePath', `devicePath ${shown(path)} contains ".."`, 'write the path without ".."');
        }
        // The API server accepts a relative path, but the kubelet rejects it.
        else if (!path.startsWith('/')) {
          at('devicePath', `devicePath ${shown(path)} is not absolute`, `write the full path, /${path}`, false);
        }
        if (path !== '' && paths.has(path)) {
          at(
            'devicePath',
            `${shown(path)} is already the path of another device or of a mount`,
            'give every device and mount a unique path',
          );
        }
        if (name && names.has(name)) {
          at(
            'name',
            `the volume ${shown(name)} is already used by another device or by a mount`,
            'use each volume once, either as a device or as a file system',
          );
        }
        foreign ??= withoutClaim(set);
        if (foreign.has(name)) {
          at(
            'name',
            `the volume ${shown(name)} is neither a PVC nor an ephemeral volume, so it cannot be used as a device`,
            'use a volume claim template with volumeMode: Block, or list the volume in volumeMounts',
          );
        }
        paths.add(path);
        names.add(name);
      });
    }
  },
};

/** The names of the pod volumes that are neither backed by a PVC nor replaced by a volume claim template. */
function withoutClaim(set: SetView): Set<unknown> {
  const claims = claimNames(set);
  const others = set.volumes.filter(({ persistentVolumeClaim, ephemeral }) => !persistentVolumeClaim && !ephemeral);
  return new Set(others.map(({ name }) => name).filter((name) => name && !claims.has(name)));
}
