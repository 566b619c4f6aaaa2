/** The numbers of a version, as many as its tag has. */
export type Version = readonly number[];

/** Whether a fact applies to the step from one version to another. */
export type VersionTest = (from: Version, to: Version) => boolean;

const LEADING_VERSION = /^v?(\d{1,4}(?:\.\d+)*)(?![\da-z])/;

/** The version in an image's tag; undefined for `latest`, a commit and the like. */
export function versionOf(tag: string, pattern = LEADING_VERSION): Version | undefined {
  return pattern.exec(tag)?.[1].split(/[.-]/).map(Number);
}

/** Compares only the numbers that both have: the tag `7` may stand for any 7.x. */
function order(one: Version, other: Version, parts = Infinity): number {
  for (let i = 0; i < Math.min(one.length, other.length, parts); i++) {
    if (one[i] !== other[i]) return one[i] - other[i];
  }
  return 0;
}

export function isBefore(version: Version, limit: string): boolean {
  return order(version, limit.split('.').map(Number)) < 0;
}

/** Whether `version` is certainly `limit` or later. The tag `7` is not certainly at least 7.2. */
export function isAtLeast(version: Version, limit: string): boolean {
  return !isBefore([...version, 0, 0], limit);
}

export const otherMajor: VersionTest = (from, to) => from[0] !== to[0];
export const otherMinor: VersionTest = (from, to) => order(from, to, 2) !== 0;
export const olderMajor: VersionTest = (from, to) => to[0] < from[0];
export const olderMinor: VersionTest = (from, to) => order(to, from, 2) < 0;
export const olderPatch: VersionTest = (from, to) => order(to, from) < 0;

/** An upgrade from before one of these versions to it or a later one. */
export function upgradeAcross(...limits: string[]): VersionTest {
  return (from, to) => limits.some((limit) => isBefore(from, limit) && !isBefore(to, limit));
}

/** A downgrade from one of these versions or a later one to before it. */
export function downgradeAcross(...limits: string[]): VersionTest {
  return (from, to) => limits.some((limit) => isAtLeast(from, limit) && isBefore(to, limit));
}

/** A step between two versions that are both at least `first`, and before `end`. */
export function within(first: string, end: string): VersionTest {
  return (from, to) => [from, to].every((version) => isAtLeast(version, first) && isBefore(version, end));
}

/** An upgrade that leaves out one of these releases. */
export function skips(...releases: string[]): VersionTest {
  return (from, to) =>
    releases.some((release) => isBefore(from, release) && order(to, release.split('.').map(Number)) > 0);
}

/** An upgrade to `target` or later from before `least`. */
export function needs(target: string, least: string): VersionTest {
  return (from, to) => isBefore(from, least) && !isBefore(to, target);
}

export function moreMinorsThan(most: number): VersionTest {
  return (from, to) => from[0] === to[0] && to[1] - from[1] > most;
}
