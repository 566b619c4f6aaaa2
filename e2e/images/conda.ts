import { join } from 'path';
import { Image } from './image';
import { busybox } from './library';

/** A shell, and programs of a conda folder on the path. They stay in that folder, since they find their libraries relative to themselves. */
export function condaPrograms(folder: string, names: readonly string[]): Required<Pick<Image, 'programs' | 'links'>> {
  const { programs, links } = busybox();
  const file = (name: string) => join(folder, 'bin', name);
  return {
    programs: { ...programs, ...Object.fromEntries(names.map((name) => [file(name), file(name)])) },
    links: { ...links, ...Object.fromEntries(names.map((name) => [`/usr/bin/${name}`, file(name)])) },
  };
}
