import { join } from 'path';
import { condaPackages } from './conda-packages';

/** The path of shfmt, whose parser for POSIX shell and bash can print a syntax tree. It is installed at the first call. */
export function shfmtBinary(): string {
  return join(condaPackages('go-shfmt=3.13.1'), 'bin', 'shfmt');
}

/** The path of a linter, which is installed at the first call. */
export function linterBinary(name: 'actionlint' | 'shellcheck'): string {
  return join(condaPackages('actionlint=1.7.12', 'shellcheck=0.11.0'), 'bin', name);
}
