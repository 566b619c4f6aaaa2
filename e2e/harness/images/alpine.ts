import { DEFAULT_TEXTS, Image } from './image';
import { busybox } from './library';

/** bash is the only program from Debian's /usr/bin that the published Alpine images also install. */
const BASH = '/usr/bin/bash';

/**
 * The variant of a server's image that has BusyBox instead of Debian's tools, as the published `-alpine` tag does. It still has glibc, not musl.
 *
 * @param user the server's line in /etc/passwd of the published image
 */
export function likeAlpine(image: Image, user: string): Image {
  const programs = Object.entries(image.programs).filter(([path]) => path === BASH || !path.startsWith('/usr/bin/'));
  return {
    ...image,
    name: `${image.name}-alpine`,
    programs: Object.fromEntries(programs),
    links: { ...image.links, ...busybox().links },
    texts: { ...image.texts, '/etc/passwd': `${DEFAULT_TEXTS['/etc/passwd']}${user}\n` },
  };
}
