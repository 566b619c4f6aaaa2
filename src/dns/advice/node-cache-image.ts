import { atLeast, coreDnsVersion, CoreDnsRelease, versionText } from './version';

/**
 * The tags of k8s-dns-node-cache at which the bundled CoreDNS version changed. Tag 1.21.0 downgraded it.
 *
 * Source: go.mod of kubernetes/dns at every tag from 1.16.0 to 1.26.7, and Gopkg.toml for earlier tags.
 */
const TAGS: ReadonlyArray<readonly [tag: CoreDnsRelease, contains: CoreDnsRelease]> = [
  [
    [1, 15, 0],
    [1, 2, 6],
  ],
  [
    [1, 15, 8],
    [1, 6, 4],
  ],
  [
    [1, 15, 10],
    [1, 6, 7],
  ],
  [
    [1, 16, 0],
    [1, 7, 0],
  ],
  [
    [1, 20, 0],
    [1, 8, 3],
  ],
  [
    [1, 21, 0],
    [1, 7, 0],
  ],
  [
    [1, 22, 14],
    [1, 10, 0],
  ],
  [
    [1, 24, 0],
    [1, 11, 3],
  ],
  [
    [1, 26, 5],
    [1, 12, 2],
  ],
  [
    [1, 26, 6],
    [1, 13, 1],
  ],
];

const [[FIRST]] = TAGS;
const IMAGE = /node-?(?:local-?dns|cache)[^/]*:/i;
/** CoreDNS is far from reaching this version, so a "CoreDNS version" this high is a NodeLocal DNSCache image tag. */
const NO_CORE_DNS_YET: CoreDnsRelease = [1, 20, 0];
const LAST_TAGS: CoreDnsRelease = [1, 27, 0];

/** The version of CoreDNS inside NodeLocal DNSCache. */
export interface NodeCacheVersion {
  readonly version: CoreDnsRelease;
  /** The image tag from which `version` was derived. Absent if the version was stated directly. */
  readonly tag?: string;
}

/**
 * Finds the CoreDNS version of NodeLocal DNSCache from either the version itself or the image's name or tag, which is
 * numbered differently. Returns undefined for invalid input.
 */
export function nodeCacheVersion(text: string): NodeCacheVersion | undefined {
  const parsed = coreDnsVersion(text);
  // 1.15.0 is both a CoreDNS version and an image tag from 2018. Without an image name, it means the version.
  if (!parsed || (!IMAGE.test(text) && atLeast(FIRST, parsed))) return parsed && { version: parsed };
  const [, version] = TAGS.filter(([tag]) => atLeast(parsed, tag)).at(-1) ?? TAGS[0];
  return { version, tag: versionText(parsed) };
}

/** Whether a value given as a CoreDNS version is really the name or tag of a NodeLocal DNSCache image. */
export function isNodeCacheImage(text: string): boolean {
  const parsed = coreDnsVersion(text);
  return (
    parsed !== undefined &&
    (IMAGE.test(text) || (!text.includes(':') && atLeast(parsed, NO_CORE_DNS_YET) && !atLeast(parsed, LAST_TAGS)))
  );
}

/** Formats the version for messages. */
export function nodeCacheName({ version, tag }: NodeCacheVersion): string {
  return `CoreDNS ${versionText(version)}${tag === undefined ? '' : `, which NodeLocal DNSCache ${tag} contains,`}`;
}
