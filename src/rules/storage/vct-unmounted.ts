import { usedVolumes } from '../../model/objects/storage/mounts';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER } from '../constraints/rows';
import type { Rule, Target } from '../rule';
import { DataMount } from './data-mount';
import type { SetView } from '../../model/objects/set-view';
import { missingClaim } from '../../model/paths/data-loss';
import { runningContainers } from '../../model/paths/server-role';

export const vctUnmounted: Rule = {
  id: 'vct-unmounted',
  severity: 'warning',
  title: 'every volume claim template is mounted by a container',
  source:
    'k8s.io/api apps/v1 types.go, comment on volumeClaimTemplates: "must have at least one matching (by name) volumeMount"',
  dependsOn: [`${CONTAINER}.{volumeMounts,volumeDevices}[].name`],
  set: (set, report, { platform }) => {
    if (set.containers.length === 0) return;
    const used = usedVolumes(set);
    set.claims.forEach((_, i) => {
      const name = set.claimNameAt(i);
      if (name === '' || used.has(name)) return;
      used.add(name);
      report({
        object: set.object,
        path: ['spec', 'volumeClaimTemplates', i, 'metadata', 'name'],
        message: explained(
          `no container mounts volume claim template ${shown(name)}`,
          'every pod gets a volume that costs money and ties it to a zone, and any data that is meant for it is written elsewhere, where a restart may lose it',
        ),
        fix: `mount ${name} ${placeForClaim(set, name, platform)} (first copy out any data that running pods have there), or remove the volume claim template before the first apply, because the field is immutable`,
      });
    });
  },
};

function placeForClaim(set: SetView, name: string, platform: Target['platform']): string {
  for (const holder of runningContainers(set)) {
    const { data, spare } = missingClaim(set, holder) ?? {};
    if (data && spare?.name === name) {
      return `in container ${shown(holder.container.name)} at ${new DataMount(set, holder, platform).describe(data.place)}`;
    }
  }
  return 'at the data directory in volumeMounts';
}
