import { configuredData, keepsData, mayLinkDirectories } from './configured-data';
import { dataPaths } from './data-paths';
import { isConfiguredAs, keepsNothing, runningContainers } from './server-role';
import { dataSettingsOf } from '../../facts/catalogs/data-settings';
import { containerConfig } from '../objects/containers/container-config';
import { isOfServerClass } from '../objects/declared';
import { withPresumedImages } from '../objects/images/presumed-images';
import type { StatedImages } from '../objects/images/stated-images';
import { serverConfigs } from '../objects/servers/server-config';
import type { ContainerView, SetView } from '../objects/set-view';
import type { Json } from '../values/json';

/** The StatefulSets with a known server whose data directories were not all read, each with what is missing, sorted. */
export function setsWithUnreadData(objects: readonly Json[], images?: StatedImages): string[] {
  const titles = withPresumedImages(objects, images).sets.flatMap((set) => {
    const unread = unreadData(set);
    const name = set.namespace === '' ? set.name : `${set.namespace}/${set.name}`;
    return unread.length === 0 ? [] : `${name} (${unread.join(', ')})`;
  });
  return [...new Set(titles)].sort();
}

/** What the rules cannot read about the places in which the known servers of a StatefulSet keep their data. */
export function unreadData(set: SetView): string[] {
  // A server class chooses these places itself.
  if (isOfServerClass(set)) return [];
  return [...new Set(runningContainers(set).flatMap((holder) => unreadIn(set, holder)))];
}

function unreadIn(set: SetView, holder: ContainerView): string[] {
  const data = configuredData(set, holder);
  if (data === undefined) return [];
  // A script that is not in the manifests most likely starts the server of the first container.
  const mayBeServer = holder === set.containers[0] && containerConfig(set, holder).start.by === 'unknown';
  if (mayBeServer ? keepsNothing(set, holder) : !keepsData(set, holder, data.software)) return [];
  const { software, paths, unread } = data;
  const of = (what: string): string => `${what} of ${software.title}`;
  if (unread.length > 0) return unread.map(of);

  const [main, ...parts] = dataSettingsOf(software);
  const hasDirectory =
    paths.some(({ setting }) => setting.isMain) ||
    dataPaths(set, holder).some(({ certainty }) => certainty !== 'doubtful');
  const isLinked = paths.some(({ landing }) => landing.kind !== 'PVC') && mayLinkDirectories(set, holder);
  if ((!hasDirectory && isConfiguredAs(set, holder, main)) || isLinked) return [of('the data directory')];

  const hasHiddenFile = serverConfigs(set).some((config) => config.holder === holder && config.hasUnreadableFile);
  const mayNamePlace = !hasDirectory || parts.some(({ keys = [] }) => keys.length > 0);
  return hasHiddenFile && mayNamePlace ? [of('a configuration file')] : [];
}
