import { existsSync } from 'fs';
import { dirname, join, relative } from 'path';

/** The possible names of the settings file. If a folder has both, the first one is read. */
const CONFIG_FILES = ['.cdk8s-stateful.yaml', '.cdk8s-stateful.yml'];

/** The relative path of the nearest settings file in or above a folder; undefined if there is none. */
export function findConfig(folder: string): string | undefined {
  return findAbove(folder, ...CONFIG_FILES);
}

/** The `.yml` settings file that is ignored because `config` is a `.yaml` file in the same folder, if any. */
export function hiddenBy(config: string): string | undefined {
  const [preferred, other] = CONFIG_FILES.map((name) => join(dirname(config), name));
  return join(config) === preferred && existsSync(other) ? other : undefined;
}

/** The relative path of the nearest file with one of these names in or above a folder; undefined if there is none. */
export function findAbove(folder: string, ...names: string[]): string | undefined {
  for (let at = folder; ; at = dirname(at)) {
    const file = names.map((name) => join(at, name)).find((path) => existsSync(path));
    if (file !== undefined) return relative(folder, file);
    if (dirname(at) === at) return undefined;
  }
}
