import { ObjectSet } from './object-set';
import { isKnownImage } from '../../software/catalogs/image-users';
import { isHelperImage } from '../../software/helpers';
import type { StatedImages } from '../../software/stated/stated-images';
import { type Json, text } from '../values/json';

/** The images in StatefulSets that the rules have no facts about, sorted. Init containers and helpers are left out. */
export function unknownImages(objects: readonly Json[], stated: StatedImages): string[] {
  const images = new ObjectSet(objects).sets
    .flatMap(({ containers }) => containers.filter(({ init, sidecar }) => !init || sidecar))
    .map(({ container }) => text(container.image)?.trim() ?? '')
    .filter((image) => image !== '' && !isKnownImage(image) && !stated.of(image) && !isHelperImage(image));
  return [...new Set(images.map(withoutDigest))].sort();
}

function withoutDigest(image: string): string {
  return image.replace(/@sha256:.*/, '');
}
