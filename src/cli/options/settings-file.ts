import { readFileSync } from 'fs';
import { dirname, resolve } from 'path';
import { ConfigError, ForeignRule, Settings, decode, parseMinor, readConfig } from '../../check/engine';
import { findConfig, hiddenBy } from '../../io/config-file';
import { loadModule } from '../../io/module-file';
import { relativePaths } from '../files/relative-paths';
import { attempt } from '../process/attempt';
import { report } from '../process/output';
import { UsageError } from '../process/usage-error';

/**
 * Reads a settings file.
 *
 * @param isJudging whether to load the custom rules too, which executes their modules
 */
export function fromFile(file: string, isJudging = true): Settings {
  const { value: bytes, problem } = attempt(() => readFileSync(file));
  if (bytes === undefined) throw new UsageError(`--config ${file}: ${problem}`);
  const text = decode(bytes);
  if (typeof text !== 'string') throw new UsageError(`--config ${file}: ${text.message}`);
  const unread = hiddenBy(file);
  if (unread !== undefined) {
    process.stderr.write(report('note', [`${unread} is not read, because ${file} is; merge the two files`]));
  }
  try {
    return readConfig(file, text, isJudging ? (module) => loadModule(resolve(dirname(file), module)) : undefined);
  } catch (error) {
    throw error instanceof ConfigError ? new UsageError(error.message) : error;
  }
}

/**
 * Returns the ways in which the settings may spell a path. Without a file, it starts at the working directory.
 *
 * @param config the value of `--config`. That file may be in another folder, so its globs also match from the working directory.
 */
export function pathsForSettings(file: string | undefined, config?: string): (path: string) => readonly string[] {
  const folders = [...(file === undefined ? [] : [dirname(file)]), ...(file === config ? ['.'] : [])];
  const pathsOf = relativePaths(folders);
  return (path) => (path === '' ? [path] : pathsOf(path).map((each) => each || '.'));
}

/** The custom rules of the given or the nearest settings file; empty if there is no such file. */
export function ownRules(config = findConfig(process.cwd())): readonly ForeignRule[] {
  return config === undefined ? [] : (fromFile(config).rules ?? []);
}

/** The minor version that `--kubernetes-version` names; undefined where it is not given. */
export function minorOf(wanted: string | undefined): number | undefined {
  const minor = wanted === undefined ? undefined : parseMinor(wanted);
  if (wanted !== undefined && minor === undefined) {
    throw new UsageError(
      `--kubernetes-version ${wanted} is not a Kubernetes version of 1.27 or later; write a version such as 1.31`,
    );
  }
  return minor;
}
