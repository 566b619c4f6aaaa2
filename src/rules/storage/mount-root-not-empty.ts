import { isDirectoryVolume } from '../../model/objects/completion/volume-binding';
import { containerConfig } from '../../model/objects/containers/container-config';
import { isDeclared } from '../../model/objects/declared';
import { literalsOf } from '../../model/objects/hosts/peer-names';
import { type DataPlace, dataPlaces, lastingVolumes } from '../../model/objects/servers/data-place';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { mountsOf, normalPath } from '../../model/objects/storage/mounts';
import { runningContainers } from '../../model/paths/server-role';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS } from '../constraints/rows';
import type { Rule } from '../rule';

export const mountRootNotEmpty: Rule = {
  id: 'mount-root-not-empty',
  severity: 'warning',
  title: 'a server that needs an empty data directory uses a subdirectory of its volume, not the root',
  source:
    'initdb: directory "/var/lib/postgresql/data" exists but is not empty; reactive-tech/kubegres#11; servers: src/facts, each with its source',
  dependsOn: [SETTINGS],
  changesSettings: true,
  set: (set, report) => {
    const claims = lastingVolumes(set);
    for (const holder of runningContainers(set)) {
      const [data] = dataPlaces(set, holder);
      if (data?.refuses === undefined || handlesLostAndFound(set)) continue;
      const {
        directory,
        refuses: { says, below },
      } = data;
      const variable = decidingVariable(set, holder, data);
      for (const { mount, name, at, path } of mountsOf(holder)) {
        if (
          !at ||
          normalPath(at) !== normalPath(directory) ||
          !claims.has(name) ||
          mount.subPath ||
          mount.subPathExpr
        ) {
          continue;
        }
        report({
          object: set.object,
          path: [...path, 'mountPath'],
          severity: isDirectoryVolume(set, name) && !isDeclared(set) ? 'info' : 'warning',
          message: explained(
            `volume ${shown(name)} is mounted at ${variable ?? 'the data directory'} ${directory}`,
            `a new ext4 volume contains lost+found, and ${says}, so a pod never starts on such a volume`,
          ),
          variable,
          fix: `${variable === undefined ? '' : `set the environment variable ${variable} to ${normalPath(directory)}/${below}, or `}mount with subPath: ${below}; do this only while the volume has no data, because the server would no longer find existing data; for a volume with data, keep the paths, and prepare for new volumes with an init container that removes the empty lost+found with rmdir if it exists`,
        });
      }
    }
  },
};

/** The variable that changes the data directory; undefined if there is none, or if an option overrides it. */
function decidingVariable(set: SetView, holder: ContainerView, data: DataPlace): string | undefined {
  const written = data.set ? containerConfig(set, holder).writtenValuesOf(data) : [];
  return written.some(({ form }) => form === 'option') ? undefined : data.variable;
}

/** Whether a command removes `lost+found`, or has the server ignore it. */
function handlesLostAndFound(set: SetView): boolean {
  return (
    literalsOf(set).some(({ literal }) => /\b(rm|rmdir|ignore-db-dir)\b/.test(literal)) &&
    literalsOf(set).some(({ literal }) => literal.includes('lost+found'))
  );
}
