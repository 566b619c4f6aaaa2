import { ComparedContainer } from './compared-container';
import { referencesOf, scalar } from './configuration';
import { Outcome } from './outcome';
import { compareOwners } from './owner';
import { comparePlaces } from './place';
import { comparePrograms } from './program';
import { compareStored } from './stored';
import { dataMounts, keepsData } from './volumes';
import { compareZones } from './zone';
import { VERSION_ANNOTATION } from '../../identity/labels';
import { PodView } from '../../rules/objects/pod-view';
import type { SetView } from '../../rules/objects/set-view';
import { type Json, list } from '../../rules/values/json';
import { NO_SERVER } from '../../software/helpers';
import { shortName } from '../../software/upgrades';
import { isSame } from '../differences';

/** What the new pods of a set make of the data that the old ones leave: its place, its format, its owner, and what the server has stored. */
export function compareData(old: SetView, next: SetView): Outcome {
  const outcome = new Outcome();
  const isReconfigured = compareConfiguration(old, next, outcome);
  const isRenamed = old.name !== next.name || old.namespace !== next.namespace || old.serviceName !== next.serviceName;
  // Most updates bring patch releases and nothing else, and then no setting needs to be read.
  const keepsSettings = !isReconfigured && !isRenamed && isSame(withoutPatchLevels(old), withoutPatchLevels(next));
  const keepsVersion = old.annotations[VERSION_ANNOTATION] === next.annotations[VERSION_ANNOTATION];
  if (keepsSettings && keepsVersion && isSame(old.pod, next.pod)) return outcome;
  const after = containersOf(next, old);
  const before = containersOf(old, next);
  for (const container of servers(before)) {
    const successor = successorOf(container, before, after);
    const [mount] = dataMounts(container);
    if (successor === undefined) {
      if (mount) {
        outcome.hazard(
          'diff-data-moved',
          next.podPath('containers'),
          `container ${container.name} is gone, and no other one mounts its data on ${mount.volume}`,
          { what: mount.volume, values: [] },
        );
      }
      continue;
    }
    if (mount) comparePrograms(container, successor, outcome);
    if (keepsSettings) continue;
    if (mount) {
      comparePlaces(container, successor, outcome);
      compareOwners(container, successor, outcome);
    }
    compareStored(container, successor, outcome);
  }
  if (keepsData(old)) compareZones(old, next, outcome);
  return outcome;
}

function withoutPatchLevels({ pod }: SetView): Json {
  const containers = list(pod.containers).map((container) => ({
    ...container,
    image: scalar(container?.image).replace(/(:v?\d+(?:\.\d+)?)\.\d+/, '$1'),
  }));
  return { ...pod, containers };
}

/** Whether a ConfigMap or Secret that the set keeps using has changed. */
function compareConfiguration(old: SetView, next: SetView, outcome: Outcome): boolean {
  const used = new Set(referencesOf(old).map(({ kind, name }) => `${kind} ${name}`));
  let hasChanged = false;
  for (const { kind, name } of referencesOf(next)) {
    if (!used.delete(`${kind} ${name}`)) continue;
    const [previous, proposed] = [old, next].map((set) => set.all.find(kind, set.namespace, name));
    if (previous && proposed) {
      hasChanged ||= ['data', 'stringData', 'binaryData'].some((field) => !isSame(previous[field], proposed[field]));
    } else if (previous ?? proposed) {
      outcome.notJudged.add(
        `whether a stored setting in ${kind} ${name} changes: only the ${previous ? 'old' : 'new'} manifests have it`,
      );
    }
  }
  return hasChanged;
}

function containersOf(set: SetView, other: SetView): ComparedContainer[] {
  const pod = new PodView(set, other);
  return pod.containers
    .filter(({ init, sidecar }) => !init || sidecar)
    .map((holder) => new ComparedContainer(pod, holder));
}

/** Leaves out the containers that only look at the data of another one, such as exporters and backups. */
function servers(containers: readonly ComparedContainer[]): ComparedContainer[] {
  const rank = ({ release, image, name }: ComparedContainer) =>
    (release?.upgrades.stored || release?.software.data ? 0 : 1) +
    (NO_SERVER.test(shortName(image)) || /backup|metrics|reload|sidecar|sentinel/.test(name) ? 2 : 0);
  const taken = new Set<string>();
  return [...containers]
    .sort((a, b) => rank(a) - rank(b))
    .filter((container) => {
      const ownedVolumes = dataMounts(container)
        .map(({ volume }) => volume)
        .concat(container.release?.software.id ?? []);
      const isFirst = ownedVolumes.some((each) => !taken.has(each));
      ownedVolumes.forEach((each) => taken.add(each));
      return isFirst;
    });
}

/** A container may be renamed: it is then known by its image or its volume, or is the only new one. */
function successorOf(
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
