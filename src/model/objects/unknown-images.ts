import { ObjectSet } from './object-set';
import { isKnownImage } from '../../software/catalogs/image-users';
import { isHelperImage } from '../../software/helpers';
import { PRESUMED } from '../../software/recognition';
import type { StatedImages } from '../../software/stated/stated-images';
import { type Json, text } from '../values/json';

/** The images in StatefulSets that lack facts, sorted. Init containers and helpers are left out. */
export interface MissingFacts {
  /** The images that the rules have no facts about. */
  readonly all: readonly string[];
  /** The images whose stated facts do not say where their data is. */
  readonly dataDirectories: readonly string[];
  /** The images that the rules have some facts about, but none about their settings. */
  readonly settings: readonly string[];
}

export function missingFacts(objects: readonly Json[], stated: StatedImages): MissingFacts {
  const images = [...new Set(runningImages(objects))].filter((image) => image !== '' && !isHelperImage(image));
  const hasBuiltInFacts = (image: string) => isKnownImage(stated.knownAs(image));
  const hasFacts = (image: string) => hasBuiltInFacts(image) || stated.of(image) !== undefined;
  const hasSettings = (image: string) => PRESUMED.startupOf(stated.knownAs(image))?.software.startup !== undefined;
  const withFacts = images.filter(hasFacts);
  return {
    all: listOf(images.filter((image) => !hasFacts(image))),
    dataDirectories: listOf(withFacts.filter((image) => !hasBuiltInFacts(image) && !stated.of(image)!.dataDirectories)),
    settings: listOf(withFacts.filter((image) => !hasSettings(image))),
  };
}

function runningImages(objects: readonly Json[]): string[] {
  return new ObjectSet(objects).sets
    .flatMap(({ containers }) => containers.filter(({ init, sidecar }) => !init || sidecar))
    .map(({ container }) => text(container.image)?.trim() ?? '');
}

function listOf(images: readonly string[]): string[] {
  return [...new Set(images.map((image) => image.replace(/@sha256:.*/, '')))].sort();
}
