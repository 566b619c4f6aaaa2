import { ComparedContainer } from './compared-container';
import { dataMounts } from './volumes';
import { NO_SERVER, NO_SERVER_PROGRAM, TOOL_PROGRAM } from '../../facts/helpers';
import { shortName } from '../../facts/upgrades';
import type { ObjectSet } from '../../model/objects/object-set';
import { PodView } from '../../model/objects/pod-view';
import type { SetView } from '../../model/objects/set-view';

interface ReadSet {
  readonly set: SetView;
  readonly other: SetView;
  readonly containers: readonly ComparedContainer[];
}

/** Caches the last StatefulSet read on each side. Consecutive steps read the same one, so more would waste memory. */
const latest = new WeakMap<ObjectSet, ReadSet>();

/**
 * All containers of a pod, with their variables and files.
 *
 * @param other the same StatefulSet on the other side of the comparison
 */
export function comparedContainers(set: SetView, other: SetView): readonly ComparedContainer[] {
  const known = latest.get(set.all);
  if (known?.set === set && known.other === other) return known.containers;
  const pod = new PodView(set, other);
  const containers = pod.containers.map((holder) => new ComparedContainer(pod, holder));
  latest.set(set.all, { set, other, containers });
  return containers;
}

/** The containers that run as long as the pod does. */
export function runningContainers(set: SetView, other: SetView): ComparedContainer[] {
  return comparedContainers(set, other).filter(({ holder }) => !holder.init || holder.sidecar);
}

/** Picks one container per server and data volume. Exporters and backups come last, as they only read the data. */
export function serversAmong(containers: readonly ComparedContainer[]): ComparedContainer[] {
  const rank = (container: ComparedContainer): number =>
    (container.release?.upgrades.stored || container.release?.software.data ? 0 : 1) + (isHelper(container) ? 2 : 0);
  const taken = new Set<string>();
  return [...containers]
    .sort((a, b) => rank(a) - rank(b))
    .filter((container) => {
      const owned = dataMounts(container)
        .map(({ volume }) => volume)
        .concat(container.release?.software.id ?? []);
      const isFirst = owned.some((each) => !taken.has(each));
      owned.forEach((each) => taken.add(each));
      return isFirst;
    });
}

export function isHelper({ image, name, set, holder }: ComparedContainer): boolean {
  if (holder === set.containers[0] && set.all.statedFor(holder.container)?.dataDirectories?.length) return false;
  return NO_SERVER.test(shortName(image)) || /backup|metrics|reload|sidecar|sentinel/.test(name);
}

/** Finds the new version of a container: by name, then by image or volume, or else as the pod's only container. */
export function successorOf(
  old: ComparedContainer,
  before: readonly ComparedContainer[],
  after: readonly ComparedContainer[],
): ComparedContainer | undefined {
  const sameName = after.find(({ name }) => name === old.name);
  if (sameName) return sameName;
  const added = after.filter(({ name }) => !before.some((each) => each.name === name));
  const volumes = new Set(dataMounts(old).map(({ volume }) => volume));
  return (
    added.find(({ image }) => shortName(image) === shortName(old.image)) ??
    [...added, ...after].find((each) => dataMounts(each).some(({ volume }) => volumes.has(volume))) ??
    (after.length === 1 ? added[0] : undefined)
  );
}

export function runsTool({ commandLine }: ComparedContainer): boolean {
  return NO_SERVER_PROGRAM.test(commandLine) || TOOL_PROGRAM.test(commandLine);
}
