import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { cachedFolder, runTool } from './cached-folder';
import { installPackages } from '../cluster/debian-packages';
import { missingPackages, THIS_MACHINE } from '../cluster/requirements';

/** The release on which the published images of the servers are built. */
const SUITE = 'trixie';
const TOOLS: ReadonlyMap<string, string> = new Map([['/usr/sbin/debootstrap', 'debootstrap']]);
/** Manuals and translations, which the slim images of Debian leave out too. */
const UNREAD_FOLDERS = ['/usr/share/doc', '/usr/share/info', '/usr/share/locale', '/usr/share/man'];

/** Changes to a root file system, like the lines of a Dockerfile. */
export interface DebianLayer {
  /** Names the folder in the cache. */
  readonly name: string;
  /**
   * Shell commands that run as root in the new file system. In them, `install_packages NAME...` installs packages.
   * Debian serves only the newest build of each, so their versions cannot be pinned.
   */
  readonly commands: readonly string[];
  /**
   * Patterns of files that are not installed. Every node of the test cluster unpacks an image, so its size costs time.
   *
   * @default - only manuals and translations
   */
  readonly without?: readonly string[];
}

/**
 * A root file system of Debian's own packages, built at the first call. It needs root.
 *
 * @param base the result of another call, which is copied first
 * @returns its folder in the user's cache
 */
export function debianRoot(layer: DebianLayer, base: string = minimalRoot()): string {
  return cachedFolder(`debian/${layer.name}`, JSON.stringify([base, layer]), (root) => {
    runTool('cp', '--archive', base, root);
    configureDpkg(root, layer);
    runCommands(root, layer.commands);
    removeDownloads(root);
  });
}

/** A root file system with only the essential packages of this release of Debian. */
export function minimalRoot(suite: string = SUITE): string {
  return cachedFolder(`debian/${suite}`, suite, (root) => {
    installPackages(missingPackages(THIS_MACHINE, TOOLS));
    mkdirSync(root);
    runTool('unshare', '--mount', '/usr/sbin/debootstrap', '--variant=minbase', suite, root, mirror());
    // Packages must not start their servers.
    writeFileSync(join(root, 'usr/sbin/policy-rc.d'), '#!/bin/sh\nexit 101\n', { mode: 0o755 });
    for (const folder of UNREAD_FOLDERS) empty(join(root, folder));
    removeDownloads(root);
  });
}

/** The URL of the Debian mirror that this machine uses. */
function mirror(): string {
  const targets = runTool('apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Label: Debian');
  const [address] = targets.split('\n');
  if (!address) throw new Error("apt knows no source of Debian's packages; add one, and run apt-get update");
  return address;
}

function configureDpkg(root: string, { name, without = [] }: DebianLayer): void {
  const patterns = [...UNREAD_FOLDERS.map((folder) => `${folder}/*`), ...without];
  // The man folders are kept, because packages create links in them.
  const options = [
    'force-unsafe-io',
    ...patterns.map((path) => `path-exclude ${path}`),
    'path-include /usr/share/man/man?',
  ];
  writeFileSync(join(root, 'etc/dpkg/dpkg.cfg.d', name), `${options.join('\n')}\n`);
  for (const section of [1, 7]) mkdirSync(join(root, `usr/share/man/man${section}`), { recursive: true });
}

function runCommands(root: string, commands: readonly string[]): void {
  const script = [
    'export DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8',
    'install_packages() { apt-get install --yes --no-install-recommends "$@"; }',
    'mount -t proc proc /proc',
    'apt-get update --error-on=any',
    ...commands,
  ].join('\n');
  // Lets the chroot resolve the mirror's host name. In a container, the runtime replaces both files.
  const resolverFiles = ['/etc/hosts', '/etc/resolv.conf'];
  for (const file of resolverFiles) writeFileSync(join(root, file), readFileSync(file));
  runTool('unshare', '--mount', 'chroot', root, 'bash', '-ec', script);
  for (const file of resolverFiles) writeFileSync(join(root, file), '');
}

function removeDownloads(root: string): void {
  for (const folder of ['var/cache/apt', 'var/lib/apt/lists']) empty(join(root, folder));
}

function empty(folder: string): void {
  for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });
}
