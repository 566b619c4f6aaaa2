import { type StatedImages, readImages } from '../../../model/objects/images/stated-images';
import { formatPath } from '../../../model/values/json';
import { oneLine } from '../../../text/printable';

/** Reads the prop `images`. Each problem names its place in the prop. */
export function imagesOfProp(prop: unknown): { images: StatedImages; problems: string[] } {
  const { images, problems } = readImages(prop);
  return {
    images,
    problems: problems.map(({ path, message, fix }) =>
      oneLine(`${formatPath(['images', ...path])}: ${message}; ${fix}`),
    ),
  };
}
