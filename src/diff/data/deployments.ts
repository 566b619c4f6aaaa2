// Many databases run in a Deployment that mounts a PVC. Its data is compared like that of a StatefulSet. But if the image
// is not a known server, a moved volume or a new user is often a repair, so it is only listed for review.
import { runsServer } from '../../model/paths/server-role';
import { BESIDE_DATA } from '../../software/helpers';
import type { ComparedContainer } from './compared-container';
import { dataDirectoriesOf } from './place';
import { isHelper, runsTool } from './servers';
import { dataMounts, locationOf } from './volumes';
import { type Json, list, map } from '../../model/values/json';

/** The names of the PVCs that the containers of a workload mount. */
export function mountedClaimsOf({ spec }: Json): string[] {
  const { containers, initContainers, volumes } = map(spec?.template?.spec);
  const mounts = [...list(containers), ...list(initContainers)].flatMap((container) => [
    ...list(container?.volumeMounts),
    ...list(container?.volumeDevices),
  ]);
  const mounted = new Set(mounts.map((mount) => mount?.name));
  return list(volumes)
    .filter((volume) => volume?.persistentVolumeClaim && mounted.has(volume.name))
    .map((volume) => String(volume.persistentVolumeClaim.claimName));
}

export function isDeploymentWithClaim(object: Json | undefined): boolean {
  return object?.kind === 'Deployment' && mountedClaimsOf(object).length > 0;
}

/** Whether a container runs a server whose data we know. The image of a server may also just run one of its tools. */
export function runsKnownServer(container: ComparedContainer | undefined): boolean {
  if (container?.release?.software.data === undefined) return false;
  if (!isHelper(container) && !runsTool(container) && !mayOnlyBeClient(container)) return true;
  return dataDirectoriesOf(container).some((directory) => locationOf(container, directory).keptBy);
}

/** Whether a container runs a program or script of its own, and nothing shows that this starts the server. */
function mayOnlyBeClient(container: ComparedContainer): boolean {
  const { set, holder, release, commandLine } = container;
  if (release!.isOwn || runsServer(set, holder, release!.software)) return false;
  // A script that cannot be read may start the server on any directory, and a Service needs no containerPort.
  const ports = Object.values(release!.software.ports ?? {});
  const isServed = set.services.some(({ spec }) => list(spec.ports).some((each) => ports.includes(each?.port)));
  const hasDataLikeMount = dataMounts(container).some(({ at }) => /data/i.test(at) && !BESIDE_DATA.test(at));
  return !isServed && (!hasDataLikeMount || /backup|dump/i.test(commandLine));
}
