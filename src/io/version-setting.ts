import { join } from 'path';
import { findConfig } from './config-file';
import { readText } from './files';
import { yamlStrings } from './on-demand';

const NULL = /^(|~|null)$/i;

/** `kubernetesVersion` of the nearest settings file. */
export function versionSettingAbove(folder: string): unknown {
  const file = findConfig(folder);
  const text = file === undefined ? '' : textOf(folder, file);
  // Other mistakes in the file are for `check` to report.
  if (!/^[^#\n]*kubernetesVersion/m.test(text)) return undefined;
  const { kubernetesVersion: version } = yamlStrings().loadAsStrings(text, file) as Record<string, unknown>;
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
