import { type Release, releaseOf } from '.';
import { withStatedPaths } from '../stated/server';
import type { StatedImages } from '../stated/stated-images';

/**
 * Like `releaseOf()`, with what the user has stated. A stated data directory makes any image count as a known server.
 *
 * @param other the same container's image on the other side of the diff
 */
export function releaseWithStatedFacts(image: string, other: string, images: StatedImages): Release | undefined {
  const facts = images.of(image);
  if (facts === undefined) return releaseOf(image);
  const known = releaseOf(images.knownAs(image, other));
  const server = withStatedPaths(known, image, facts);
  if (server === undefined) return undefined;
  if (known === undefined) return { ...server, upgrades: { versions: [] }, isOwn: true, hidesVersion: true };
  const release = { ...known, ...server };
  return images.shareStatedVersion(image, other) ? { ...release, version: undefined, hidesVersion: true } : release;
}
