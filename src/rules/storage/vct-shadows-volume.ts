import { claimNames } from '../../model/objects/storage/mounts';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import type { Rule } from '../rule';

export const vctShadowsVolume: Rule = {
  id: 'vct-shadows-volume',
  severity: 'warning',
  title: 'no pod volume has the same name as a volume claim template',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_utils.go L415',
  set: (set, report) => {
    const claims = claimNames(set);
    set.volumes.forEach((volume, i) => {
      if (!claims.has(volume.name)) return;
      report({
        object: set.object,
        path: set.podPath('volumes', i, 'name'),
        // Only info if the volume is a PVC or has only a name, because the author expects a PVC and gets one.
        severity: volume.persistentVolumeClaim || Object.keys(volume).length === 1 ? 'info' : 'warning',
        message: explained(
          `volume ${shown(volume.name)} has the same name as a volume claim template`,
          'the controller replaces the volume with the PVC, so no container sees the contents of the volume',
        ),
        fix: `remove the volume if you mean to use the volume claim template ${volume.name}, or rename it and its mounts; if the StatefulSet is already running, a renamed mount no longer shows the data on the PVC`,
      });
    });
  },
};
