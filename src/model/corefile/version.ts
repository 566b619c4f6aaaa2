/** A version of CoreDNS, as numbers. */
export type CoreDnsRelease = readonly [major: number, minor: number, patch: number];

export function atLeast(version: CoreDnsRelease, other: CoreDnsRelease): boolean {
  const at = version.findIndex((part, place) => part !== other[place]);
  return at < 0 || version[at] > other[at];
}

export function versionText(version: CoreDnsRelease): string {
  return version.join('.');
}
