// Many databases run in a Deployment that mounts a PVC. Its data is compared like that of a StatefulSet. But if the image
// is not a known server, a moved volume or a new user is often a repair, so it is only listed for review.
import type { ComparedContainer } from './compared-container';
import { dataDirectoriesOf } from './place';
import { isHelper, runsTool } from './servers';
import { dataMounts, locationOf } from './volumes';
import { BACKUP_WORD } from '../../facts/helpers';
import { runsServer } from '../../model/paths/server-role';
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
  if (!isHelper(container) && !runsTool(container) && !showsClient(container)) return true;
  return dataDirectoriesOf(container).some((directory) => locationOf(container, directory).keptBy);
}

/** Whether a container runs a script of its own that seems to be a client. Without such a sign, it may start the server. */
function showsClient(container: ComparedContainer): boolean {
  const { set, holder, release, commandLine, variables } = container;
  const { software, isOwn } = release!;
  if (isOwn || runsServer(set, holder, software)) return false;
  const namesServer = [...variables.keys()].some((name) => software.derivedImages?.clientVariables.test(name));
  const paths = dataMounts(container).map(({ at }) => at);
  const hasOnlyBackups = paths.length > 0 && paths.every((path) => BACKUP_WORD.test(path));
  return namesServer || hasOnlyBackups || BACKUP_WORD.test(commandLine);
}
