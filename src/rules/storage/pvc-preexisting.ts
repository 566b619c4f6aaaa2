import { GROWN_LABEL } from '../../model/identity/labels';
import { namespaceOf } from '../../model/objects/object-set';
import { claimKey, claimOwners } from '../../model/objects/storage/claim-names';
import { type FieldPath, type Json, list, map, shown, text } from '../../model/values/json';
import { parseQuantity } from '../../model/values/quantity';
import { causing } from '../../text/message';
import { CLAIM } from '../constraints/rows';
import type { Rule } from '../rule';

const CLAIM_NAME = /^(.*)-(0|[1-9]\d{0,9})$/;

const SIZE: FieldPath = ['spec', 'resources', 'requests', 'storage'];

const sizeOf = (spec: Json) => parseQuantity(map(map(spec.resources).requests).storage);

/** Whether the PVC is larger than its template on purpose, because `growTo` rendered it. */
function isGrown(claim: Json, template: Json): boolean {
  return GROWN_LABEL in map(claim.metadata?.labels) && Number(sizeOf(map(claim.spec))) > Number(sizeOf(template));
}

/** The fields to compare between a PVC and its template. `read` normalizes equivalent values. */
const FIELDS: ReadonlyArray<{ readonly path: FieldPath; readonly read: (spec: Json) => unknown }> = [
  { path: SIZE, read: sizeOf },
  { path: ['spec', 'storageClassName'], read: (spec) => text(spec.storageClassName) },
  { path: ['spec', 'accessModes'], read: (spec) => [...new Set(list(spec.accessModes))].map(String).sort().join() },
  { path: ['spec', 'volumeMode'], read: (spec) => text(spec.volumeMode) || 'Filesystem' },
];

export const pvcPreexisting: Rule = {
  id: 'pvc-preexisting',
  severity: 'warning',
  title: 'a PersistentVolumeClaim that a StatefulSet will reuse matches the volume claim template',
  source: 'kubernetes v1.28.15 pkg/controller/statefulset/stateful_pod_control.go L362',
  dependsOn: [`${CLAIM}.spec`, 'PersistentVolumeClaim.spec'],
  all: (all, report) => {
    const claims = all.ofKind('PersistentVolumeClaim');
    if (claims.length === 0) return;
    const owners = claimOwners(all);
    for (const object of claims) {
      const [, prefix, ordinal] = CLAIM_NAME.exec(text(object.metadata?.name) ?? '') ?? [];
      const owner = owners.get(claimKey(namespaceOf(object), prefix))?.find(({ first }) => Number(ordinal) >= first);
      if (!owner) continue;
      const template = map(owner.set.claims[owner.index].spec);
      const differing = FIELDS.filter(
        ({ path, read }) => read(map(object.spec)) !== read(template) && !(path === SIZE && isGrown(object, template)),
      );
      if (differing.length === 0) continue;
      report({
        object,
        set: owner.set,
        path: differing[0].path,
        message: causing(
          `${prefix}-${ordinal} is the PVC of pod ${ordinal} of StatefulSet "${owner.set.name}", which uses it unchanged`,
          `it does not get the ${differing.map(({ path }) => path[path.length - 1]).join(', ')} of volume claim template ${shown(owner.claim)}`,
        ),
        fix: `write the same spec as in volume claim template ${owner.claim}, or acknowledge that this PVC is different; if it already exists, the API server rejects any of these changes except a larger size`,
      });
    }
  },
};
