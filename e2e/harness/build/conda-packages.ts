import { cachedFolder, runTool } from './cached-folder';

/**
 * Installs packages of conda-forge with micromamba, for servers that Debian does not have.
 *
 * @param packages each with its version: `mongodb=8.0.23`
 * @returns the folder that has their `bin` and `lib`
 */
export function condaPackages(...packages: readonly string[]): string {
  return cachedFolder(`conda/${packages[0].split('=')[0]}`, packages.join(), (folder) => {
    runTool(
      'micromamba',
      'create',
      '--yes',
      '--quiet',
      '--prefix',
      folder,
      '--override-channels',
      '--channel',
      'conda-forge',
      ...packages,
    );
  });
}
