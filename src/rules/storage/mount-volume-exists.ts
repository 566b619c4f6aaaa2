import { claimNames, devicesOf, mountsOf } from '../../model/objects/storage/mounts';
import { shown } from '../../model/values/json';
import { distance } from '../../text/distance';
import { explained } from '../../text/message';
import { CLAIM, POD } from '../constraints/rows';
import { type Problem, Rule, since } from '../rule';

export const mountVolumeExists: Rule = {
  id: 'mount-volume-exists',
  severity: 'error',
  title: 'every volume mount and volume device names a pod volume or a volume claim template',
  source: 'kubernetes v1.36.3 pkg/apis/core/validation/validation.go L3098; kubernetes#131761',
  rejected: since(34),
  dependsOn: [`${CLAIM}.metadata.name`, `${POD}.volumes[].name`],
  set: (set, report) => {
    const known = new Set(claimNames(set));
    for (const volume of set.volumes) known.add(volume.name);
    for (const holder of set.containers) {
      for (const { mount, name, path } of [...mountsOf(holder), ...devicesOf(holder)]) {
        if (name !== '' && known.has(name)) continue;
        report({
          object: set.object,
          path: [...path, 'name'],
          message: explained(
            `container ${shown(holder.container.name)} mounts ${shown(mount.name)}, which is neither a volume nor a volume claim template`,
            'before 1.34 the API server accepts the StatefulSet, and the controller creates the PVCs but cannot create the pod',
          ),
          ...remedy(name, known),
        });
      }
    }
  },
};

function remedy(name: string, known: ReadonlySet<unknown>): Pick<Problem, 'fix' | 'correction'> {
  if (name === '') return { fix: 'write the name of a volume or a volume claim template' };
  const add = `add a volume claim template or a volume named ${name}`;
  // A name counts as a typo only if fewer than three characters, and less than half of the name, differ.
  const tooFar = Math.min(3, name.length / 2);
  const apart = (other: string) => distance(name, other, tooFar);
  const [near] = [...known]
    .filter((other) => typeof other === 'string')
    .filter((other) => apart(other) < tooFar)
    .sort((a, b) => apart(a) - apart(b));
  if (near === undefined) return { fix: `${add}, or correct the name` };
  return { fix: `write name: ${near}, or ${add}`, correction: { set: { name: near } } };
}
