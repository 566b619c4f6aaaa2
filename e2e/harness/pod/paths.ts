/** The folders of a pod that the scripts, the arguments and the variables name. */
export const POD_FOLDERS: readonly string[] = [
  '/backup',
  '/bucket-keys',
  '/cluster',
  '/data',
  '/databases',
  '/etc/tls',
  '/notes',
  '/receipt',
  '/recovery',
  '/run/etcd',
  '/run/metrics',
  '/run/redis',
  '/run/served',
  '/scripts',
  '/sys/fs/cgroup',
  '/tmp',
  '/usr/lib/postgresql',
  // This stays empty, because MySQL would take longer to load the time zones than to do everything else.
  '/usr/share/zoneinfo',
  '/var/lib/etcd',
  '/var/lib/mysql',
  '/var/lib/postgresql/data',
  '/var/run/mysqld',
  '/var/run/postgresql',
];

/** Matches such a folder only at the start of a path, so `$VOLUME/data` stays as it is. */
const AT_START_OF_PATH = new RegExp(`(?<![\\w./})])(?:${POD_FOLDERS.join('|')})(?![\\w.-])`, 'g');

/**
 * Changes the paths of a pod in a text to paths on this machine.
 *
 * @param ownFolder the temporary folder of the test. Paths in it are already local, although they look like the pod's.
 */
export function withLocalPaths(text: string, ownFolder: string, localPathOf: (folder: string) => string): string {
  return text.replace(AT_START_OF_PATH, (folder, offset: number) =>
    text.startsWith(ownFolder, offset) ? folder : localPathOf(folder),
  );
}
