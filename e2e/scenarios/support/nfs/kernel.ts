import { mkdirSync, readdirSync, rmSync } from 'fs';
import { join } from 'path';
import { cachedFolder, runTool } from '../../../harness/build/cached-folder';

/** Debian's package that depends on its current kernel for virtual machines. */
const META_PACKAGE = 'linux-image-cloud-amd64';

export interface Kernel {
  /** The file that QEMU boots. */
  readonly image: string;
  /** The files of the wanted modules and of those that they depend on, in the order in which they can be loaded. */
  readonly modules: readonly string[];
}

/** Unpacks a kernel into the cache. Installing its package would change what this machine boots. */
function unpackedKernel(): string {
  const name = /Depends: (\S+)/.exec(runTool('apt-cache', 'depends', META_PACKAGE))?.[1];
  if (name === undefined) throw new Error(`apt does not know ${META_PACKAGE}; run apt-get update`);
  return cachedFolder('kernel', name, (folder) => {
    mkdirSync(folder);
    runTool('env', `--chdir=${folder}`, 'apt-get', 'download', name);
    const archive = join(folder, readdirSync(folder)[0]);
    runTool('dpkg-deb', '--extract', archive, folder);
    rmSync(archive);
    runTool('depmod', '--basedir', folder, versionIn(folder));
  });
}

function versionIn(folder: string): string {
  return readdirSync(join(folder, 'lib', 'modules'))[0];
}

export function guestKernel(wantedModules: readonly string[]): Kernel {
  const folder = unpackedKernel();
  const version = versionIn(folder);
  const inKernel = [`--dirname=${folder}`, `--set-version=${version}`, '--config=/dev/null'];
  const commands = runTool('modprobe', ...inKernel, '--show-depends', '--all', ...wantedModules);
  const files = [...commands.matchAll(/^insmod (\S+)/gm)].map(([, file]) => file);
  return { image: join(folder, 'boot', `vmlinuz-${version}`), modules: [...new Set(files)] };
}
