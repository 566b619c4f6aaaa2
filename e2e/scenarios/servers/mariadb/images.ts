import { resolve } from 'path';
import { Image } from '../../../harness/images/image';
import { mariaDbRoot } from '../../../harness/images/mariadb/debian';
import { exampleImage } from '../mysql/mariadb';

/** The tag of the image. Debian serves only its newest build of this release line. */
export const VERSION = '11.8';
const ENTRY_POINT = resolve(__dirname, '../../../harness/images/mariadb/docker-entrypoint.sh');

/** The image of the class, with Debian 13's build. */
export function mariaDbImage(): Image {
  return { name: `mariadb:${VERSION}`, root: mariaDbRoot(), programs: {}, variables: { LANG: 'C.UTF-8' } };
}

/** The server that a user has before the class, with the MariaDB 10.11 of this machine. */
export const OLD_IMAGE = 'mariadb:10.11';

export function oldMariaDbImage(): Image {
  const image = exampleImage();
  const entryPoint = '/usr/local/bin/docker-entrypoint.sh';
  const programs = { ...image.programs, [entryPoint]: ENTRY_POINT };
  return { ...image, name: OLD_IMAGE, programs, entrypoint: [entryPoint] };
}
