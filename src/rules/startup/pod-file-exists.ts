import { ordinalRange } from '../../model/objects/ordinal-range';
import type { SetView } from '../../model/objects/set-view';
import { type VolumeKey, listingOf } from '../../model/objects/storage/file-access';
import type { MountView } from '../../model/objects/storage/mounts';
import { podFileMounts, subPathOfPod } from '../../model/objects/storage/pod-files';
import { volumesOf } from '../../model/objects/storage/volumes';
import { addNew } from '../../model/values/collections';
import { shown } from '../../model/values/json';
import { abridged } from '../../model/values/up-to-three';
import { explained } from '../../text/message';
import { SETTINGS, SPEC } from '../constraints/rows';
import type { Rule } from '../rule';

export const podFileExists: Rule = {
  id: 'pod-file-exists',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a ConfigMap or Secret that is mounted with subPathExpr has a key for every pod',
  source: 'run of the kubelet 1.34.3 in the scenario own-name-expansion',
  dependsOn: [SETTINGS, `${SPEC}.replicas`],
  set: (set, report) => {
    const reported = new Set<string>();
    for (const mount of podFileMounts(set)) {
      const { keys, isComplete } = listingOf(set, volumesOf(set).get(mount.name)!);
      if (!isComplete || keys.length === 0 || !addNew(reported, `${mount.name} ${mount.mount.subPathExpr}`)) continue;
      const missing = missingFilesOf(set, mount, keys);
      if (missing.length === 0) continue;
      const files = abridged([...new Set(missing.map(({ file }) => shown(file)))]);
      const pods = abridged(missing.map(({ pod }) => pod));
      const hasItems = keys.some(({ key, file }) => key !== file);
      report({
        object: set.object,
        path: [...mount.path, 'subPathExpr'],
        message: explained(
          `subPathExpr gives ${files} for ${pods}, but volume ${shown(mount.name)} has no such file`,
          `the kubelet mounts an empty directory at ${shown(mount.at)} instead`,
        ),
        fix: `give ${keys[0].of} a key for each pod${hasItems ? ' and list it in items' : ''}, and then restart the pods that have started without theirs`,
      });
    }
  },
};

interface MissingPodFile {
  readonly pod: string;
  readonly file: string;
}

/** Enough pods for a message, and one that shows that there are more. */
const A_FEW = 4;

function missingFilesOf(set: SetView, mount: MountView, keys: readonly VolumeKey[]): MissingPodFile[] {
  const paths = new Set(keys.flatMap(({ file = '' }) => withDirectories(file)));
  // If the pods need different files, one is missing at the latest when there are more pods than paths.
  const last = Math.min(ordinalRange(set)?.last ?? set.start, set.start + paths.size + A_FEW);
  const missing: MissingPodFile[] = [];
  for (let ordinal = set.start; ordinal <= last && missing.length < A_FEW; ordinal++) {
    const file = subPathOfPod(set, mount, ordinal);
    if (file !== undefined && !paths.has(file)) missing.push({ pod: set.podName(ordinal), file });
  }
  return missing;
}

/** Turns `a/b` into `a` and `a/b`. */
function withDirectories(file: string): string[] {
  return file.split('/').map((_, i, parts) => parts.slice(0, i + 1).join('/'));
}
