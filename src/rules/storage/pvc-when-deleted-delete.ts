import { storesData } from '../../model/objects/purpose/purpose';
import { BEFORE_DELETING } from '../../model/values/argo-cd-tracking';
import { map } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

export const pvcWhenDeletedDelete: Rule = {
  id: 'pvc-when-deleted-delete',
  severity: 'warning',
  title: 'PVCs are kept when the StatefulSet is deleted',
  source: 'kubernetes v1.36.3 pkg/controller/statefulset/stateful_set_utils.go L246, L307',
  set: (set, report) => {
    if (map(set.spec.persistentVolumeClaimRetentionPolicy).whenDeleted !== 'Delete' || set.claims.length === 0) return;
    report({
      object: set.object,
      path: ['spec', 'persistentVolumeClaimRetentionPolicy', 'whenDeleted'],
      severity: storesData(set) ? 'warning' : 'info',
      message: causing(
        'whenDeleted is Delete',
        'deleting the StatefulSet deletes the data of all pods, and to change any immutable field you have to delete the StatefulSet and create it again',
      ),
      fix: `write whenDeleted: Retain, or acknowledge this finding and always delete with --cascade=orphan; ${BEFORE_DELETING}`,
      correction: { set: { whenDeleted: 'Retain' } },
    });
  },
};
