import { existsSync, readFileSync } from 'fs';
import { dirname, join } from 'path';

/**
 * The folder of this package; undefined if an app's bundler has moved the code out of it. It searches upwards, because
 * this file is at a different depth in the sources and in the built package.
 */
export function findPackageRoot(folder = __dirname): string | undefined {
  if (existsSync(join(folder, 'assets', 'common', 'backup-files.sh'))) return folder;
  return dirname(folder) === folder ? undefined : findPackageRoot(dirname(folder));
}

export function packageRoot(): string {
  const root = findPackageRoot();
  if (root === undefined) {
    throw new Error(
      'the assets directory of cdk8s-stateful is missing; if you bundle your app, mark this package as external',
    );
  }
  return root;
}

export function packageVersion(): string {
  return JSON.parse(readFileSync(join(packageRoot(), 'package.json'), 'utf8')).version;
}
