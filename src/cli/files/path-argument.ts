import { existsSync } from 'fs';
import { sep } from 'path';
import picomatch from 'picomatch';

/** Writes a glob with forward slashes. On Windows, users separate its folders with the escape character of globs. */
export function withGlobSlashes(path: string, separator: string = sep): string {
  const slashed = path.replaceAll(separator, '/');
  return slashed !== path && picomatch.scan(slashed).isGlob && !existsSync(path) ? slashed : path;
}
