import { acknowledged } from '../../model/objects/acknowledged';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { mountsOf, parentOf } from '../../model/objects/storage/mounts';
import { misplacedClaims, missingClaim } from '../../model/paths/data-loss';
import { type ReadOnly, readOnlyMount, readOnlyRoot } from '../../model/paths/landing';
import { type WrittenPath, writtenPaths } from '../../model/paths/written-paths';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER, POD, SETTINGS } from '../constraints/rows';
import type { Rule } from '../rule';
import { DataMount } from '../storage/data-mount';

/** The rules that ask for a PVC at a data directory, which also makes that directory writable. */
const ASK_FOR_CLAIM = ['data-off-claim', 'vct-unmounted'];

export const writtenPathWritable: Rule = {
  id: 'written-path-writable',
  severity: 'warning',
  stopsChange: 'no-start',
  title: 'a server or command does not write to a read-only root file system, a ConfigMap or a Secret',
  source:
    'tensorchord/pgvecto.rs#602; redis/docker-library-redis#134; kubernetes#58720; paths: src/facts, each with its source',
  dependsOn: [SETTINGS, `${CONTAINER}.volumeMounts`, `${POD}.volumes`],
  set: (set, report, { platform }) => {
    for (const holder of set.containers.filter((each) => hasReadOnlyPath(set, each))) {
      const reported = new Set<string>();
      for (const write of writtenPaths(set, holder)) {
        const { readOnly } = write.landing;
        if (!readOnly || (write.data && readOnly.cause === 'root' && isAskedForClaim(set, holder))) continue;
        const place = readOnly.cause === 'root' ? (write.directory ?? parentOf(write.path)) : readOnly.volume;
        if (reported.has(place)) continue;
        reported.add(place);
        const { where, fix } = explain(readOnly, write, new DataMount(set, holder, platform));
        report({
          object: set.object,
          path: readOnly.path,
          message: explained(
            `in container ${shown(holder.container.name)}, ${write.action} ${write.path}, which is on ${where}`,
            write.data
              ? 'the server fails to start, or fails when it first saves its data'
              : 'the write fails each time that the container starts',
          ),
          fix,
        });
      }
    }
  },
};

function hasReadOnlyPath(set: SetView, holder: ContainerView): boolean {
  return readOnlyRoot(holder) !== undefined || mountsOf(holder).some((mount) => readOnlyMount(set, mount));
}

function isAskedForClaim(set: SetView, holder: ContainerView): boolean {
  const losesData = misplacedClaims(set, holder).length > 0 || missingClaim(set, holder) !== undefined;
  return losesData && !ASK_FOR_CLAIM.some((ruleId) => acknowledged(set.object, ruleId));
}

function explain(readOnly: ReadOnly, write: WrittenPath, mounts: DataMount): { where: string; fix: string } {
  switch (readOnly.cause) {
    case 'root':
      return { where: 'the read-only root file system', fix: mountFix(write, mounts) };
    case 'mount':
      return { where: `the read-only mount of ${shown(readOnly.volume)}`, fix: 'remove readOnly from this mount' };
    case 'claim':
      return { where: `the read-only volume ${shown(readOnly.volume)}`, fix: 'remove readOnly from this volume' };
    case 'volume':
      return {
        where: `the ${readOnly.kind} volume ${shown(readOnly.volume)} and so read-only`,
        fix: write.data
          ? 'mount this volume elsewhere'
          : 'copy the files to an emptyDir or to the PVC in an init container, and use the copies',
      };
  }
}

function mountFix({ path, directory, populated, data }: WrittenPath, mounts: DataMount): string {
  if (data) {
    return `mount a PVC at ${mounts.describe(data)}; the volume can be an emptyDir instead if the data need not outlive the pod`;
  }
  const mount = `mount an emptyDir ${directory ? `at ${directory}` : `that holds ${path}`}`;
  return populated ? `${mount}, and copy the image's files into it in an init container` : mount;
}
