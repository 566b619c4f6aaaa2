import { isKnownImage } from '../../../facts/catalogs/image-users';
import { isHelperImage } from '../../../facts/helpers';
import { PRESUMED } from '../../../facts/recognition';
import type { StatedImages } from '../../../facts/stated/stated-images';
import { CLASS_ANNOTATION, MEMBERS_ANNOTATION, QUORUM } from '../../identity/labels';
import { type Json, text } from '../../values/json';
import { ObjectSet } from '../object-set';
import { hasNamedMembers } from '../purpose/purpose';
import { most } from '../scale';
import type { SetView } from '../set-view';

/** The images in StatefulSets that lack facts, sorted. Init containers and helpers are left out. */
export interface MissingFacts {
  /** The images that the rules have no facts about. */
  readonly all: readonly string[];
  /** The images whose stated facts do not say where their data is. */
  readonly dataDirectories: readonly string[];
  /** The images that the rules have some facts about, but none about their settings. */
  readonly settings: readonly string[];
  /** The servers whose pods are meant to form a cluster, and whose settings for that the rules do not know. */
  readonly clustering: readonly string[];
}

export function missingFacts(objects: readonly Json[], stated: StatedImages): MissingFacts {
  const { sets } = new ObjectSet(objects, stated);
  const imagesWith = (lack: (image: string, facts: StatedImages) => boolean): string[] =>
    listOf(
      [...Map.groupBy(sets, (set) => set.images)].flatMap(([facts, alike]) =>
        [...new Set(alike.flatMap(runningImages))].filter(
          (image) => image !== '' && !isHelperImage(image) && lack(image, facts),
        ),
      ),
    );
  return {
    all: imagesWith((image, facts) => !hasFacts(image, facts)),
    dataDirectories: imagesWith(
      (image, facts) => hasFacts(image, facts) && !hasBuiltInFacts(image, facts) && !facts.of(image)!.dataDirectories,
    ),
    settings: imagesWith((image, facts) => hasFacts(image, facts) && !hasSettings(image, facts)),
    clustering: listOf(sets.flatMap((set) => uncheckedClusters(set, set.images))),
  };
}

function hasBuiltInFacts(image: string, stated: StatedImages): boolean {
  return isKnownImage(stated.knownAs(image));
}

function hasFacts(image: string, stated: StatedImages): boolean {
  return hasBuiltInFacts(image, stated) || stated.of(image) !== undefined;
}

function hasSettings(image: string, stated: StatedImages): boolean {
  return PRESUMED.startupOf(stated.knownAs(image))?.software.startup !== undefined;
}

/** The images are asked first, because few have such a server and finding the Services of a StatefulSet is costly. */
function uncheckedClusters(set: SetView, stated: StatedImages): string[] {
  const servers = runningImages(set).flatMap((image) => withoutClusterFacts(stated.knownAs(image)));
  return servers.length > 0 && isMeantAsCluster(set) ? servers : [];
}

/** A server class forms its own cluster. */
function isMeantAsCluster(set: SetView): boolean {
  const { annotations } = set;
  if (most(set) <= 1 || annotations[CLASS_ANNOTATION] !== undefined) return false;
  return annotations[MEMBERS_ANNOTATION] === QUORUM || hasNamedMembers(set);
}

/** The title of the image's server, if the rules know its settings, but none by which its members find each other. */
function withoutClusterFacts(image: string): string[] {
  const software = PRESUMED.startupOf(image)?.software;
  if (software?.startup === undefined) return [];
  const { decides, together, seeds, lists, founders, startup } = software;
  const facts = [decides, together, seeds, lists, founders, startup.memberList, startup.joins, startup.memberCounts];
  return facts.some((fact) => fact !== undefined) ? [] : [software.title];
}

function runningImages({ containers }: SetView): string[] {
  return containers
    .filter(({ init, sidecar }) => !init || sidecar)
    .map(({ container }) => text(container.image)?.trim() ?? '');
}

function listOf(images: readonly string[]): string[] {
  return [...new Set(images.map((image) => image.replace(/@sha256:.*/, '')))].sort();
}
