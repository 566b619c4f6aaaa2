import { storesData } from '../../model/objects/purpose/purpose';
import { map } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pvcWhenScaledDelete: Rule = {
  id: 'pvc-when-scaled-delete',
  severity: 'warning',
  proof: 'data-loss',
  title: 'PVCs are kept when the StatefulSet is scaled down',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_set_utils.go L310',
  set: (set, report) => {
    if (map(set.spec.persistentVolumeClaimRetentionPolicy).whenScaled !== 'Delete' || set.claims.length === 0) return;
    const holdsShards = set.copies !== undefined;
    const severity = set.scaler || holdsShards ? 'error' : 'warning';
    const ofShards = holdsShards ? ', which may be the only copies of some items' : '';
    report({
      object: set.object,
      path: ['spec', 'persistentVolumeClaimRetentionPolicy', 'whenScaled'],
      severity: storesData(set) || holdsShards ? severity : 'info',
      message: causing(
        'whenScaled is Delete',
        `scaling down, changing ordinals.start or dropping the replicas field deletes the data of the pods that are removed${ofShards}${set.scaler ? `, and the ${set.scaler.kind} scales this StatefulSet down automatically` : ''}`,
      ),
      fix: 'write whenScaled: Retain, and delete the PVCs of removed pods by hand',
    });
  },
};
