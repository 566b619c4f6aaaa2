import { DataMount, hasSubPath } from './data-mount';
import type { DataPlace } from '../../model/objects/servers/data-place';
import { isWithin, normalPath } from '../../model/objects/storage/mounts';
import { type ConfiguredData, type ConfiguredPath, configuredData, strayData } from '../../model/paths/configured-data';
import { type MisplacedClaim, type MissingClaim, misplacedClaims, missingClaim } from '../../model/paths/data-loss';
import { isEphemeral } from '../../model/paths/landing';
import { type UnmountedData, unmountedData } from '../../model/paths/named-data';
import { runningContainers } from '../../model/paths/server-role';
import { volatileData } from '../../model/paths/volatile-data';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER, SETTINGS } from '../constraints/rows';
import type { Problem, Rule, Severity } from '../rule';

const COPY =
  '; if the StatefulSet is already running, copy the data out first, because this change replaces the pods and deletes what they wrote';

const MOVED =
  '; move the mount only while the volume has no data that you need, because its files then appear in another directory';
const OLDER_DATA =
  '; do this only while the volume has no data, because the data of an older version must be upgraded or copied first';

/** What follows from each way of misplacing the PVC, and how severe that is if the directory is certain. */
const OUTCOMES: Readonly<Record<MisplacedClaim['kind'], { readonly severity: Severity; readonly why: string }>> = {
  hidden: {
    severity: 'error',
    why: 'containerd creates a new volume there for each container, so all data is lost when the container restarts',
  },
  former: {
    severity: 'error',
    why: 'the server does not start if a volume is mounted where older versions stored their data',
  },
  below: {
    severity: 'warning',
    why: 'only one subdirectory is on the PVC, so the rest of the data does not outlive the pod',
  },
  elsewhere: {
    severity: 'warning',
    why: 'that directory is not on a PVC, so its contents are lost when the container restarts',
  },
};

type Described = Omit<Problem, 'object'>;

export const dataOffClaim: Rule = {
  id: 'data-off-claim',
  severity: 'error',
  proof: 'data-loss',
  failsStart: true,
  title: 'the persistent volume of a server is mounted where the server stores its data',
  source:
    'containerd internal/cri/server/container_create.go@301026e (volumeMounts): each VOLUME of an image that is no mount is a new directory for each container; ' +
    'docker-library/postgres#1190; directories: src/facts, each with its source',
  dependsOn: [SETTINGS, `${CONTAINER}.volumeMounts`],
  changesSettings: true,
  set: (set, report, { platform }) => {
    for (const holder of runningContainers(set)) {
      const mounts = new DataMount(set, holder, platform);
      const all = misplacedClaims(set, holder);
      // In all other cases, the server runs, and loses its data.
      const of = (failsStart: boolean) => ({ object: set.object, failsStart });
      for (const misplaced of all) {
        const isFirstOfMount = all.find(({ mount }) => mount === misplaced.mount) === misplaced;
        report({
          ...of(misplaced.kind === 'former'),
          ...describeMisplaced(misplaced),
          ...remedy(misplaced, mounts, isFirstOfMount),
        });
      }
      const missing = missingClaim(set, holder);
      if (missing?.kind === 'not mounted') report({ ...of(false), ...describeMissing(missing, mounts) });
      const unmounted = unmountedData(set, holder);
      if (unmounted) report({ ...of(false), ...describeUnmounted(unmounted) });
      for (const stray of strayData(set, holder)) {
        const isVolatile = volatileData(set).some(({ mount }) => mount === stray.landing.mount);
        if (isVolatile || (unmounted && normalPath(unmounted.named.path) === stray.path)) continue;
        report({ ...of(false), ...describeStray(stray, configuredData(set, holder)!, mounts) });
      }
    }
  },
};

function describeMisplaced({ kind, data, mount }: MisplacedClaim): Omit<Described, 'fix'> {
  const { directory, volume, second, origin } = data.place;
  const stores = `image ${shown(mount.holder.container.image)} ${origin === 'volume' ? 'may store' : 'stores'} its ${second ? 'transaction log' : 'data'}`;
  const where = kind === 'hidden' ? `${directory}, on the volume that the image declares at ${volume}` : directory;
  return {
    path: [...mount.path, 'mountPath'],
    severity: data.certainty === 'certain' ? OUTCOMES[kind].severity : 'warning',
    message: explained(
      `volume ${shown(mount.name)} is mounted at ${mount.at}, but ${stores} in ${where}`,
      OUTCOMES[kind].why,
    ),
  };
}

/** @param isFirstOfMount false if the fix for another directory already decides where this mount goes */
function remedy(
  { kind, data: { place }, mount, held }: MisplacedClaim,
  mounts: DataMount,
  isFirstOfMount: boolean,
): Pick<Problem, 'fix' | 'correction' | 'variable'> {
  const where = mounts.describe(place);
  if (kind === 'former') {
    const isOneLine = where === place.volume;
    return {
      fix: `write mountPath: ${where}${OLDER_DATA}`,
      correction: isOneLine ? { set: { mountPath: where } } : undefined,
    };
  }
  const bySetting = kind === 'hidden' ? undefined : settingFix(place, normalPath(mount.at!));
  if (bySetting) return { fix: `${bySetting}${COPY}`, variable: place.variable };
  const variable = mounts.changedVariable(place);
  if (held) return { fix: `keep this mount for ${held.path}, and mount a PVC at ${where}${COPY}`, variable };
  if (!isFirstOfMount) return { fix: `mount another PVC at ${where}${COPY}`, variable };
  return { fix: `write mountPath: ${where}${COPY}${MOVED}`, variable };
}

function describeMissing({ software, data, spare }: MissingClaim, mounts: DataMount): Described {
  const { container, path } = mounts.holder;
  const volume = spare ? `volume ${shown(spare.name)}` : 'a PVC';
  return {
    path: [...path, 'volumeMounts'],
    severity: 'warning',
    message: explained(
      `container ${shown(container.name)} runs ${software.title}, but mounts none of the pod's PVCs`,
      `its data${data ? ` in ${data.path}` : ''} is lost when the pod is replaced`,
    ),
    variable: data && mounts.changedVariable(data.place),
    fix: `mount ${volume} in this container at ${data ? mounts.describe(data.place) : 'the data directory'}${COPY}`,
  };
}

function describeUnmounted({ named: { setting, path, origin, landing }, mount }: UnmountedData): Described {
  const outcome = landing.readOnly ? 'either cannot write them or loses them' : 'loses them';
  return {
    path: origin,
    variable: setting,
    severity: 'warning',
    message: explained(
      `${setting} is ${path}, which is on no volume, and no setting in the input names ${mount.at}, where volume ${shown(mount.name)} is mounted`,
      `if the container keeps its files there, it ${outcome} when it restarts`,
    ),
    fix: `set ${setting} to a path in ${mount.at}; if the StatefulSet is already running, first copy ${path} to that path, because this change replaces the pods and deletes what they wrote elsewhere`,
  };
}

function describeStray(stray: ConfiguredPath, configured: ConfiguredData, mounts: DataMount): Described {
  const { path, landing, written } = stray;
  const where = isEphemeral(landing) ? `on ${landing.kind} volume ${shown(landing.mount!.name)}` : 'on no PVC';
  const hidden = landing.kind === 'image volume' && landing.mount ? ', because the image declares a volume there' : '';
  return {
    path: written.origin,
    severity: 'warning',
    message: explained(
      `${written.name} tells ${configured.software.title} to keep data in ${path}, which is ${where}${hidden}`,
      'that data is lost when the pod is replaced',
    ),
    fix: strayFix(stray, configured, mounts),
  };
}

/** A PVC at the path itself is no alternative, because the path may be a file, or a directory that must be empty. */
function strayFix(
  { written: { name }, setting }: ConfiguredPath,
  { claim }: ConfiguredData,
  mounts: DataMount,
): string {
  if (setting.isBestRemoved) {
    return `remove ${name}, so that this data stays in the data directory; do this only while the volume has no data${COPY}`;
  }
  const target = setting.mustExist ? claim.at : `a path in ${claim.at}`;
  return (
    `set ${name} to ${target}, where volume ${shown(claim.name)} is mounted${mounts.andGroup(claim.at!, hasSubPath(claim))}; ` +
    'if the StatefulSet is already running, copy the data there first, because the next restart of the pods deletes it'
  );
}

/** A fix that changes the server's directory setting; undefined if moving the mount is the better fix. */
function settingFix(
  { directory, second, variable, settings = [], set, refuses }: DataPlace,
  at: string,
): string | undefined {
  if (second) {
    return `${variable ? `set the environment variable ${variable} to ${at}, or ` : ''}mount a PVC at ${directory} as well`;
  }
  // If the default directory is under /tmp, move the directory instead of mounting a PVC there.
  if (set || settings.length === 0 || !isWithin(directory, '/tmp')) return undefined;
  const target = refuses ? `${at}/${refuses.below}` : at;
  return variable ? `set the environment variable ${variable} to ${target}` : `pass ${settings[0]} ${target}`;
}
