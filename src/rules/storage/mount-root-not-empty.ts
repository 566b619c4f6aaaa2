import { FOR_FILES } from '../../facts/privileges';
import { isDirectoryVolume } from '../../model/objects/completion/volume-binding';
import { containerConfig } from '../../model/objects/containers/container-config';
import { isDeclared } from '../../model/objects/declared';
import { literalsOf } from '../../model/objects/hosts/peer-names';
import { type DataPlace, dataPlaces, lastingVolumes, vendorDataPlaces } from '../../model/objects/servers/data-place';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { type MountView, mountsOf, normalPath } from '../../model/objects/storage/mounts';
import { runningContainers } from '../../model/paths/server-role';
import { shown, text } from '../../model/values/json';
import { explained } from '../../text/message';
import { SETTINGS } from '../constraints/rows';
import type { Rule, Target } from '../rule';
import { hasSubPath, isCreatedHere, mayBePrepared } from './data-mount';
import { type StartUser, startUserIn } from '../../model/objects/containers/rights';

export const mountRootNotEmpty: Rule = {
  id: 'mount-root-not-empty',
  severity: 'warning',
  // Only a new volume of some file systems is affected, and the manifests do not show the file system.
  stopsChange: false,
  failsStart: true,
  title: 'a server that needs an empty data directory uses a subdirectory of its volume, not the root',
  source:
    'initdb: directory "/var/lib/postgresql/data" exists but is not empty; reactive-tech/kubegres#11; servers: src/facts, each with its source',
  dependsOn: [SETTINGS],
  changesSettings: true,
  set: (set, report, { platform }) => {
    const claims = lastingVolumes(set);
    for (const holder of runningContainers(set)) {
      const [data] = [...dataPlaces(set, holder), ...vendorDataPlaces(set, holder)];
      if (data?.refuses === undefined) continue;
      const directory = normalPath(data.directory);
      for (const mount of mountsOf(holder)) {
        if (!mount.at || normalPath(mount.at) !== directory || !claims.has(mount.name)) continue;
        const variable = decidingVariable(set, holder, data);
        const user = data.refuses.mustOwn && userWithoutOwnership(set, mount, platform);
        const problem = describe(set, { ...data.refuses, mount, directory, variable, user });
        if (problem === undefined) continue;
        const mayWork =
          isDirectoryVolume(set, mount.name) || (!meetsLostAndFound(set, mount) && !isCreatedHere(set, mount));
        report({
          object: set.object,
          path: [...mount.path, 'mountPath'],
          severity: mayWork && !isDeclared(set) ? 'info' : 'warning',
          message: explained(
            `volume ${shown(mount.name)} is mounted at ${variable ?? 'the data directory'} ${data.directory}`,
            problem.why,
          ),
          failsStart: true,
          variable,
          fix: problem.fix,
        });
      }
    }
  },
};

/** A PVC that is mounted directly at a data directory. */
interface DirectMount extends NonNullable<DataPlace['refuses']> {
  readonly mount: MountView;
  readonly directory: string;
  readonly variable?: string;
  /** Set if the server has to own the directory, and this user does not. */
  readonly user?: StartUser;
}

function describe(set: SetView, direct: DirectMount): { why: string; fix: string } | undefined {
  const hasLostAndFound = meetsLostAndFound(set, direct.mount);
  if (!hasLostAndFound && direct.user === undefined) return undefined;
  const cause = hasLostAndFound
    ? `a new ext4 volume contains lost+found, and ${direct.says}`
    : 'on a new volume that directory belongs to root, but the server must own it and the container does not start as root';
  return {
    why: `${cause}, so a pod never starts on such a volume`,
    fix:
      `${fixForEmptyVolume(direct)}; do this only while the volume has no data, because the server would no longer find existing data; ` +
      `for a volume with data, ${fixForVolumeWithData(direct)}`,
  };
}

/** An existing `subPath` stays, because a pod that has failed leaves that directory behind, with root as its owner. */
function fixForEmptyVolume({ mount, directory, variable, below, mustOwn }: DirectMount): string {
  const bySubPath = `mount with subPath: ${below}`;
  if (variable === undefined) return bySubPath;
  const byVariable = `set the environment variable ${variable} to ${directory}/${below}`;
  if (hasSubPath(mount)) return `keep the mount as it is, and ${byVariable}`;
  return mustOwn ? byVariable : `${byVariable}, or ${bySubPath}`;
}

function fixForVolumeWithData({ mount, directory, variable, user }: DirectMount): string {
  const subPath = text(mount.mount.subPath);
  if (subPath) {
    return `remove subPath and set ${variable} to ${directory}/${subPath}, which is the same place on the volume`;
  }
  const steps = [
    ...(hasSubPath(mount) ? [] : ['removes the empty lost+found with rmdir if it exists']),
    ...(user
      ? [
          `runs chown ${user.id ?? "with the server's user on"} ${directory} as root, with runAsNonRoot: false and the capabilities ${FOR_FILES.join(', ')}`,
        ]
      : []),
  ];
  return `keep the paths, and prepare for new volumes with an init container that ${steps.join(', and ')}`;
}

/** The user of the container, unless it is root or an init container may give the mount point to it. */
function userWithoutOwnership(set: SetView, mount: MountView, platform: Target['platform']): StartUser | undefined {
  const user = startUserIn(set, mount.holder, platform);
  if (user === undefined || user.isRoot || mayBePrepared(set, mount, /\b(chown|mkdir|install)\b/)) return undefined;
  // A script may start the server in another directory, or not at all.
  return containerConfig(set, mount.holder).start.by === 'unknown' ? undefined : user;
}

/** The variable that changes the data directory; undefined if there is none, or if an option overrides it. */
function decidingVariable(set: SetView, holder: ContainerView, data: DataPlace): string | undefined {
  const written = data.set ? containerConfig(set, holder).writtenValuesOf(data) : [];
  return written.some(({ form }) => form === 'option') ? undefined : data.variable;
}

function meetsLostAndFound(set: SetView, mount: MountView): boolean {
  return !hasSubPath(mount) && !handlesLostAndFound(set);
}

/** Whether a command removes `lost+found`, or has the server ignore it. */
function handlesLostAndFound(set: SetView): boolean {
  return (
    literalsOf(set).some(({ literal }) => /\b(rm|rmdir|ignore-db-dir)\b/.test(literal)) &&
    literalsOf(set).some(({ literal }) => literal.includes('lost+found'))
  );
}
