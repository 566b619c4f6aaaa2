import { join } from 'path';
import { findConfig } from './config-file';
import { readText } from './files';
import { versionReader } from './on-demand';

/** `kubernetesVersion` of the nearest settings file. */
export function versionSettingAbove(folder: string): unknown {
  const file = findConfig(folder);
  if (file === undefined) return undefined;
  const text = textOf(folder, file);
  // Other mistakes in the file are for `check` to report.
  if (!/^[^#\n]*kubernetesVersion/m.test(text)) return undefined;
  return versionReader().statedVersion(file, text);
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
