import { claimName } from '../../model/identity/names';
import { claimOwners } from '../../model/objects/storage/claim-names';
import { explained } from '../../text/message';
import type { Rule } from '../rule';
import { BY_COPYING } from '../safe-fixes';

export const pvcNameCollision: Rule = {
  id: 'pvc-name-collision',
  severity: 'error',
  proof: 'data-loss',
  title: 'no two StatefulSets in a namespace create PVCs with the same name',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_pod_control.go L341: a claim that exists is used',
  all: (all, report) => {
    for (const owners of claimOwners(all).values()) {
      owners.forEach((owner, i) => {
        const other = owners.slice(0, i).find(({ first, last }) => first <= owner.last && owner.first <= last);
        if (!other) return;
        const { set, index, claim } = owner;
        report({
          object: set.object,
          set,
          path: ['spec', 'volumeClaimTemplates', index, 'metadata', 'name'],
          message: explained(
            `volume claim template "${claim}" of StatefulSet "${set.name}" and "${other.claim}" of StatefulSet "${other.set.name}" both create the PVC ${claimName(claim, set.name, Math.max(owner.first, other.first))}`,
            'both pods write to the same volume, without an error or event',
          ),
          fix: `rename one of the volume claim templates; ${BY_COPYING}`,
        });
      });
    }
  },
};
