import { join } from 'path';
import { Image } from './image';
import { busybox } from './library';

/**
 * Adds BusyBox and programs from a conda environment to an image. The programs are linked into /usr/bin instead of
 * moved, because they find their libraries by relative paths.
 */
export function condaPrograms(folder: string, names: readonly string[]): Required<Pick<Image, 'programs' | 'links'>> {
  const { programs, links } = busybox();
  const file = (name: string) => join(folder, 'bin', name);
  return {
    programs: { ...programs, ...Object.fromEntries(names.map((name) => [file(name), file(name)])) },
    links: { ...links, ...Object.fromEntries(names.map((name) => [`/usr/bin/${name}`, file(name)])) },
  };
}
