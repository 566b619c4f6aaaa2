import { type Version, isBefore, versionOf } from './version';

/** The release line of a version, and what a server class knows about it. */
export interface ReleaseLine {
  /** Such as `17` or `4.3`. */
  readonly name: string;
  /**
   * - `tested`: one of the lines of the class.
   * - `newer`: later than all of them.
   * - `open`: a tag such as `3`, which stands for a tested line today and can move on to a later one.
   * - `unsupported`: an older line, or one between those of the class.
   */
  readonly support: 'tested' | 'newer' | 'open' | 'unsupported';
}

/** @param lines the release lines that a server class is tested with, oldest first */
export function releaseLineOf(version: Version, lines: readonly string[]): ReleaseLine {
  const tested = lines.find((line) => beginsWith(version, line));
  if (tested !== undefined) return { name: tested, support: 'tested' };

  const newest = versionOf(lines.at(-1)!)!;
  const name = version.slice(0, newest.length).join('.');
  if (beginsWith(newest, name)) return { name, support: 'open' };
  if (!isBefore(version, newest.join('.'))) return { name, support: 'newer' };
  // A tag such as `7` means the newest 7.x line.
  const meant = lines.filter((line) => beginsWith(versionOf(line), version.join('.'))).at(-1);
  return meant === undefined ? { name, support: 'unsupported' } : { name: meant, support: 'tested' };
}

export function beginsWith(version: Version | undefined, numbers: string): boolean {
  return version !== undefined && `${version.join('.')}.`.startsWith(`${numbers}.`);
}
