import {
  type DataPlace,
  dataPlaces,
  lastingVolumes,
  mayBeMoved,
  seemsToStay,
  vendorDataPlaces,
} from '../../model/objects/data-place';
import { type MountView, isWithin, mountHolding, mountsOf, normalPath } from '../../model/objects/mounts';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import type { Correction } from '../../model/values/correction';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { CONTAINER, SETTINGS } from '../constraints/rows';
import type { Rule, Severity } from '../rule';

const COPY =
  '; if the StatefulSet is already running, copy the data out first, because this change replaces the pods and deletes what they wrote';

/** A data directory that is not on a PVC, although the container mounts one. */
interface Lost {
  readonly mount: MountView;
  readonly severity: Severity;
  readonly why: string;
  readonly where?: string;
  readonly correction?: Correction;
  readonly fix: string;
}

export const dataOffClaim: Rule = {
  id: 'data-off-claim',
  severity: 'error',
  title: 'the persistent volume of a server is mounted where the server stores its data',
  source:
    'containerd internal/cri/server/container_create.go@301026e (volumeMounts): each VOLUME of an image that is no mount is a new directory for each container; ' +
    'docker-library/postgres#1190; directories: src/software, each with its source',
  dependsOn: [SETTINGS, `${CONTAINER}.volumeMounts`],
  set: (set, report) => {
    for (const holder of set.containers.filter(({ init, sidecar }) => !init || sidecar)) {
      for (const place of [...dataPlaces(set, holder), ...vendorDataPlaces(set, holder)]) {
        const lost = lostOf(set, holder, place);
        if (lost === undefined || !seemsToStay(set, holder, place)) continue;
        report({
          object: set.object,
          path: [...lost.mount.path, 'mountPath'],
          severity: place.inferred || mayBeMoved(set, holder, place) ? 'warning' : lost.severity,
          message: explained(
            `volume ${shown(lost.mount.name)} is mounted at ${lost.mount.at}, but image ${shown(holder.container.image)} stores its ${place.second ? 'transaction log' : 'data'} in ${place.directory}${lost.where ?? ''}`,
            lost.why,
          ),
          fix: lost.fix,
          correction: lost.correction,
        });
      }
    }
  },
};

function lostOf(set: SetView, holder: ContainerView, place: DataPlace): Lost | undefined {
  const claims = lastingVolumes(set);
  const claimed = mountsOf(holder).filter(({ name, at }) => at?.startsWith('/') && claims.has(name));
  if (claimed.length === 0) return undefined;
  const { directory, volume = directory, former, refuses, nested } = place;
  if (nested && claimed.some(({ at }) => isWithin(at!, directory))) return undefined;
  const above = mountHolding(holder, directory);
  const hidden = place.volume !== undefined && !(above && isWithin(above.at!, volume));
  if (above && !(hidden && claims.has(above.name))) return undefined;
  const needsSubPath = refuses && volume === directory;
  const correction = needsSubPath ? undefined : { set: { mountPath: volume } };
  const mountAt = `write mountPath: ${volume}${needsSubPath ? `, with subPath: ${refuses.below}` : ''}`;
  if (above) {
    const where = `, on the volume that the image declares at ${volume}`;
    const why =
      'containerd creates a new volume there for each container, so all data is lost when the container restarts';
    return { mount: above, severity: 'error', where, why, fix: `${mountAt}${COPY}` };
  }
  const older = claimed.find(({ at }) => !place.set && normalPath(at!) === former);
  if (older) {
    return {
      mount: older,
      severity: 'error',
      why: 'the server does not start if a volume is mounted where older versions stored their data',
      fix: mountAt,
      correction,
    };
  }
  const why = 'that directory is not on a PVC, so its contents are lost when the container restarts';
  const [mount] = claimed;
  return { mount, severity: 'warning', why, fix: `${settingFix(place, normalPath(mount.at!)) ?? mountAt}${COPY}` };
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
