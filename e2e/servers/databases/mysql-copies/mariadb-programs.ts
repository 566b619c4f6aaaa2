import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'fs';
import { join } from 'path';
import { cachedFolder } from '../../../harness/build/cached-folder';
import { mariaDbRoot } from '../../../harness/images/mariadb/debian';

const CLIENTS = ['', '-admin', '-check', '-dump', '-tzinfo-to-sql', '-upgrade'].map((name) => `bin/mariadb${name}`);
const BINARIES = [...CLIENTS, 'bin/my_print_defaults', 'bin/resolveip', 'sbin/mariadbd'];

/**
 * Makes the programs of the test image run outside it. They need the C library of that image, so each gets a wrapper.
 *
 * @returns the folder that has the wrappers
 */
export function mariaDbPrograms(): string {
  const usr = join(mariaDbRoot(), 'usr');
  const base = cachedFolder('mariadb-wrappers', usr, (folder) => {
    const libraries = join(
      usr,
      'lib',
      readdirSync(join(usr, 'lib')).find((name) => name.endsWith('-linux-gnu'))!,
    );
    const loader = join(
      libraries,
      readdirSync(libraries).find((name) => name.startsWith('ld-linux'))!,
    );
    const wrap = (file: string, command: string) =>
      writeFileSync(join(folder, file), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
    for (const name of ['bin', 'sbin']) mkdirSync(join(folder, name), { recursive: true });
    for (const name of ['share', 'lib']) symlinkSync(join(usr, name), join(folder, name));
    for (const file of BINARIES) {
      const options = file === 'sbin/mariadbd' ? ` --basedir=${usr}` : '';
      wrap(file, `${loader} --library-path ${libraries} --argv0 "$0" ${usr}/${file}${options}`);
    }
    symlinkSync('../sbin/mariadbd', join(folder, 'bin/mariadbd'));
    wrap('bin/mariadb-install-db', `sh ${usr}/bin/mariadb-install-db --basedir="$(dirname "$0")/.."`);
  });
  return join(base, 'bin');
}
