// Finds the data directory of an image that we do not know, by the name of the variable or option that sets it.
import { dataPaths } from './data-paths';
import { type NamedPath, namedPaths } from './named-paths';
import { keepsNothing } from './server-role';
import { containerConfig } from '../objects/containers/container-config';
import { commandLine, variablesOf } from '../objects/containers/container-inputs';
import { otherReadersOf } from '../objects/containers/shared-variables';
import type { ContainerView, SetView } from '../objects/set-view';
import { type MountView, isWithin, mountsBelow, mountsOf, normalPath } from '../objects/storage/mounts';
import { kindOfVolume } from '../objects/storage/volumes';
import { textsIn } from '../values/json';

/** Names such as `DATA_DIR`, `APP_STORAGE_PATH` and `--db-path`. */
const DATA_SETTING =
  /(?<![a-z])(pgdata|(data|database|db|sqlite|state|storage|persistence)[-_.]*(dir|directory|path|folder|root|home|location)|(database|db|sqlite)[-_.]*file)(?![\w.-])/i;
/** Words in the name of a setting for files that are disposable, come with the image, or are on another machine. */
const OTHER_PURPOSE = new RegExp(
  '(?<![a-z])(te?mp|temporary|scratch|cache|logs?|session|runtime|xdg|helm|tf|user|chrome|browser|' +
    'seed|init|initial|sample|example|demo|test|mock|static|default|import|source|input|legacy|old|reference|' +
    'geo\\w*|maxmind|nltk|tz|models?|remote|host|s3|gcs|hdfs|s?ftp|webdav|zk|zookeeper|(vault|api|http)(?![-_]data[-_]?dir))(?![a-z])',
  'i',
);
/** The usual places of such files. */
const OTHER_PLACE =
  /^\/(dev|proc|sys|etc|run|var\/run|usr\/(local\/)?(share|lib))(\/|$)|(?<![a-z])(te?mp|cache|scratch|secrets?)(?![a-z])|\.(mmdb|csv)$/i;
const ABSOLUTE_PATH = /(?<![\w.}])\/[\w./@+-]*/g;

/** A setting puts the data on no volume, while nothing tells the container to use its PVC. */
export interface UnmountedData {
  readonly named: NamedPath;
  readonly mount: MountView;
}

export function unmountedData(set: SetView, holder: ContainerView): UnmountedData | undefined {
  if (dataPaths(set, holder).length > 0 || !mentionsDataSetting(set, holder)) return undefined;
  const mounts = mountsOf(holder).filter(({ name, at }) => at?.startsWith('/') && kindOfVolume(set, name) === 'PVC');
  const writable = mounts.find(({ mount }) => mount.readOnly !== true);
  if (!writable || mounts.some(({ name }) => name !== writable.name) || keepsNothing(set, holder)) return undefined;

  const named = namedPaths(set, holder).find(
    (each) => isDataPath(each) && isOnNoVolume(set, holder, each) && !isForAnotherWorkload(set, holder, each),
  );
  if (named === undefined || mayBeRedirected(set, holder, named)) return undefined;
  const isClaimNamed = mentionedPaths(set, holder).some((path) => mounts.some(({ at }) => isWithin(path, at!)));
  return isClaimNamed ? undefined : { named, mount: writable };
}

/** A cheap search, which spares most containers the rest. */
function mentionsDataSetting(set: SetView, holder: ContainerView): boolean {
  return (
    variablesOf(set, holder).some(({ name }) => DATA_SETTING.test(name)) ||
    commandLine(holder).some(({ word }) => DATA_SETTING.test(word))
  );
}

function isDataPath({ setting, path }: NamedPath): boolean {
  return DATA_SETTING.test(setting) && !OTHER_PURPOSE.test(setting) && !OTHER_PLACE.test(path);
}

function isOnNoVolume(set: SetView, holder: ContainerView, { landing, path }: NamedPath): boolean {
  return landing.kind === 'layer' && mountsBelow(holder, path).every(({ name }) => kindOfVolume(set, name) === 'files');
}

/** Whether the variable comes from a ConfigMap that is shared with a workload which has a volume at that path. */
function isForAnotherWorkload(set: SetView, holder: ContainerView, { source, setting, path }: NamedPath): boolean {
  const variable = variablesOf(set, holder)
    .filter(({ name }) => name === setting)
    .at(-1);
  if (source !== 'variable' || variable === undefined) return false;
  return otherReadersOf(set, variable).some((reader) =>
    mountsOf(reader.holder).some(({ at }) => at !== undefined && isWithin(path, at)),
  );
}

/** Whether a script may give the variable another value, or link the directory to another place. */
function mayBeRedirected(set: SetView, holder: ContainerView, { source, setting }: NamedPath): boolean {
  const script = containerConfig(set, holder).commandLine;
  return /\bln +-/.test(script) || (source === 'variable' && script.includes(`${setting}=`));
}

/** Every absolute path in the container's variables, command, files, hooks and working directory. */
function mentionedPaths(set: SetView, holder: ContainerView): string[] {
  const { workingDir, lifecycle } = holder.container;
  const texts = [containerConfig(set, holder).text, ...textsIn([workingDir, lifecycle])];
  return texts.flatMap((each) => each.match(ABSOLUTE_PATH) ?? []).map(normalPath);
}
