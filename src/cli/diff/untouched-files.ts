import { chartOf } from '../../check/engine/input/chart-templates';
import type { Input } from '../files/inputs';
import { gitName } from '../git/git-files';
import { attempt } from '../process/attempt';

/**
 * Returns a test of whether a file is the same in a revision and in the working tree. It takes the file's name on either
 * side. A template of a Helm chart only passes if the whole chart is the same, because values change what it renders.
 */
export function untouchedSince(
  revision: string,
  old: readonly Input[],
  next: readonly Input[],
): (file: string) => boolean {
  const prefix = `${revision}:`;
  const pathOf = (file: string): string =>
    (file.startsWith(prefix) ? file : gitName(revision, file)).slice(prefix.length);
  const [before, after] = [old, next].map((inputs) => new Map(inputs.map((input) => [pathOf(input.file), input])));
  const isSame = (path: string): boolean => {
    const content = contentOf(before.get(path));
    return content !== undefined && content === contentOf(after.get(path));
  };
  let changed: readonly string[] | undefined;
  return (file) => {
    const chart = chartOf(pathOf(file));
    if (chart === undefined) return isSame(pathOf(file));
    changed ??= [...new Set([...before.keys(), ...after.keys()])].filter((path) => !isSame(path));
    return !changed.some((path) => chart === '.' || path.startsWith(`${chart}/`));
  };
}

/** Git may change the line endings when it checks a file out. A link that points to no file has no content on both sides. */
function contentOf(input: Input | undefined): string | undefined {
  if (input === undefined) return undefined;
  if (input.read === undefined) return '\0';
  return attempt(input.read).value?.toString('latin1').replaceAll('\r\n', '\n');
}
