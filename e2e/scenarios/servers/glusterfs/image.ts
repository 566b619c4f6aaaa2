import { readFileSync, readdirSync } from 'fs';
import { machine } from 'os';
import { join } from 'path';
import { skippedBuild } from '../../../harness/build/skipped-builds';
import { Image } from '../../../harness/images/image';
import { busybox } from '../../../harness/images/library';

export const IMAGE = 'example.com/glusterfs:10.3';
const LIBRARIES = `/usr/lib/${machine()}-linux-gnu`;
const MODULES = join(LIBRARIES, 'glusterfs');
const SETTINGS = '/etc/glusterfs/glusterd.vol';

/** The image that the example names, with Debian's programs and the modules that they load while they run. */
export function glusterImage(): Image {
  const { programs, links } = busybox();
  const files = [
    '/usr/sbin/gluster',
    '/usr/sbin/glusterfsd',
    '/usr/bin/pidof',
    join(MODULES, 'glfsheal'),
    join(LIBRARIES, 'libgcc_s.so.1'),
    ...readdirSync(skippedBuild() ?? MODULES, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.so'))
      .sort()
      .map((file) => join(MODULES, file)),
  ];
  return {
    name: IMAGE,
    programs: { ...programs, ...Object.fromEntries(files.map((file) => [file, file])) },
    links: {
      ...links,
      '/usr/sbin/glusterd': 'glusterfsd',
      '/usr/sbin/glusterfs': 'glusterfsd',
      '/etc/mtab': '/proc/mounts',
    },
    texts: { [SETTINGS]: readFileSync(skippedBuild() ?? SETTINGS, 'utf8') },
    writable: ['/var/log/glusterfs', '/var/run/gluster'],
  };
}
