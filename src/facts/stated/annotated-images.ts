import { readImages } from './read';
import { StatedImages, repositoryKey } from './stated-images';
import { isKnownImage } from '../catalogs/image-users';
import { PRESUMED } from '../recognition';

/**
 * Adds the facts in the annotation of a StatefulSet to those of the settings. Anyone who edits a manifest can write
 * that annotation, so it cannot change what is known about an image, and thereby silence a finding.
 */
export function withAnnotatedFacts(ofSettings: StatedImages, annotation: string): StatedImages {
  const isNew = (image: string): boolean =>
    !isKnownImage(image) && PRESUMED.serverOf(image) === undefined && !ofSettings.entries.has(repositoryKey(image));
  const added = [...readImages(parsed(annotation)).images.entries].filter(([image]) => isNew(image));
  return new StatedImages(new Map([...added, ...ofSettings.entries]));
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    // The image then counts as unknown, which the report says.
    return undefined;
  }
}
