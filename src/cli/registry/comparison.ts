// Compares the facts about an image, built in or stated, with what its registry says.
import type { ImageConfig } from './questions';
import { type Server, formerVolumesOf } from '../../facts';
import { startUserOf } from '../../facts/catalogs/image-users';
import { PRESUMED, withStatedFacts } from '../../facts/recognition';
import type { DataDirectory } from '../../facts/software';
import type { StatedImages } from '../../facts/stated/stated-images';
import { isWithin, normalPath } from '../../model/objects/storage/mounts';
import { shown } from '../../model/values/json';

/** The user that the rules expect an image to start as; undefined if they do not know it. */
export function assumedUserOf(image: string, stated: StatedImages): number | string | undefined {
  return stated.of(image)?.user ?? startUserOf(stated.knownAs(image));
}

/** A message for each difference, with the setting that corrects it. */
export function differences(image: string, config: ImageConfig, stated: StatedImages): string[] {
  const found: string[] = [];
  const user = assumedUserOf(image, stated);
  if (user !== undefined && user !== config.user) {
    found.push(
      `it starts as ${shown(config.user)}, but the rules assume ${shown(user)}; state its user in the settings`,
    );
  }

  const volumes = config.volumes.filter((volume) => volume.startsWith('/')).map(normalPath);
  const recognition = withStatedFacts(PRESUMED, stated);
  const server = recognition.vendorServerOf(image) ?? recognition.serverOf(image);
  const directories = server ? dataDirectoriesOf(server) : [];
  const assumed = stated.of(image)?.volumes ?? directories.flatMap(({ volume }) => volume ?? []);
  for (const volume of new Set(assumed)) {
    if (volumes.includes(volume)) continue;
    found.push(`it has no VOLUME ${shown(volume)}, but the rules assume one; state its volumes in the settings`);
  }
  // The rules allow for the VOLUMEs of older images, but do not rely on them.
  const known = [...assumed, ...(server ? formerVolumesOf(server.software, stated.knownAs(image)) : [])];
  // Other VOLUMEs are no difference, since the built-in facts name only the one that holds the data.
  for (const volume of volumes.filter((each) => !known.includes(each))) {
    const liesInIt = (data: DataDirectory) => data.volume === undefined && isWithin(data.directory!, volume);
    if (!directories.some(liesInIt)) continue;
    found.push(
      `its data is in the VOLUME ${shown(volume)}, which the rules do not know; state its volumes in the settings`,
    );
  }
  return found;
}

/** The default data directories of an image. */
function dataDirectoriesOf(server: Server): DataDirectory[] {
  const { data = [], changes, moreData = [] } = server.software;
  const usual = server.fact(data.filter(({ special }) => !special));
  return [usual, server.fact(changes), ...moreData].flatMap((each) => (each?.directory === undefined ? [] : [each]));
}
