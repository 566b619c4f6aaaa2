import { join } from 'path';
import { FAILSAFE_SCHEMA, load } from 'js-yaml';
import { findConfig } from './config-file';
import { readText } from './files';

const NULL = /^(|~|null)$/i;

/** `kubernetesVersion` of the nearest settings file, as it is written: the usual schema would read 1.30 as 1.3. */
export function versionSettingAbove(folder: string): unknown {
  const file = findConfig(folder);
  const text = file === undefined ? '' : textOf(folder, file);
  // Other mistakes in the file are for `check` to report.
  if (!/^[^#\n]*kubernetesVersion/m.test(text)) return undefined;
  const version = (load(text, { schema: FAILSAFE_SCHEMA, filename: file }) as Record<string, unknown>)
    .kubernetesVersion;
  return NULL.test(String(version)) ? undefined : version;
}

/** Most apps state no version there, so their synth must not depend on this file. */
function textOf(folder: string, file: string): string {
  try {
    return readText(join(folder, file));
  } catch (error) {
    process.stderr.write(`warning: the constructs cannot read ${file}: ${(error as Error).message}\n`);
    return '';
  }
}
