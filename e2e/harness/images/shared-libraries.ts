import { execFileSync, spawnSync } from 'child_process';

/** The paths of a program's shared libraries and loader. Empty for a statically linked program. */
export function sharedLibraries(program: string): string[] {
  const { status, stdout, stderr, error } = spawnSync('ldd', [program], { encoding: 'utf8' });
  if (error) throw new Error(`ldd cannot be started: ${error.message}`);
  if (status !== 0 && /not a dynamic executable/.test(stderr)) return [];
  if (status !== 0) throw new Error(`ldd ${program}: ${stderr.trim()}`);
  const loader = /^\s*(\/\S+) \(0x/m.exec(stdout)?.[1];
  if (loader === undefined) return librariesIn(stdout, program);
  // ldd also finds libraries through ld.so.cache, such as those of a newer GCC below /opt. An image has no such cache.
  return librariesIn(execFileSync(loader, ['--inhibit-cache', '--list', program], { encoding: 'utf8' }), program);
}

/**
 * Extracts the library paths from the output of ldd or of the loader.
 *
 * @throws if a library is not found
 */
export function librariesIn(output: string, program: string): string[] {
  const missing = /^\s*(\S+) => not found/m.exec(output);
  if (missing) throw new Error(`${program} needs ${missing[1]}, which this machine does not have`);
  return [...output.matchAll(/^\s*(?:\S+ => )?(\/\S+) \(0x/gm)].map(([, path]) => path);
}
