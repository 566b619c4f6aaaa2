import { atLeast, coreDnsVersion, CoreDnsRelease, versionText } from './version';

/**
 * The first tag of k8s-dns-node-cache with each CoreDNS: go.mod of kubernetes/dns at every tag from 1.16.0 to 1.26.7, Gopkg.toml before. 1.21.0
 * went back to an older one.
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
/** CoreDNS is far from this version, so it is a tag of the node cache even where that of CoreDNS is asked for. */
const NO_CORE_DNS_YET: CoreDnsRelease = [1, 20, 0];
const LAST_TAGS: CoreDnsRelease = [1, 27, 0];

/** The version of CoreDNS in a node cache. */
export interface NodeCacheVersion {
  readonly version: CoreDnsRelease;
  /** The image tag that it was derived from; absent if the version was stated. */
  readonly tag?: string;
}

/**
 * Parses the CoreDNS version of a node cache: the version itself, or the image's tag or name, which is numbered differently.
 * Otherwise undefined.
 */
export function nodeCacheVersion(text: string): NodeCacheVersion | undefined {
  const parsed = coreDnsVersion(text);
  // 1.15.0 is a version of CoreDNS, which is asked for, and the tag of an image of 2018.
  if (!parsed || (!IMAGE.test(text) && atLeast(FIRST, parsed))) return parsed && { version: parsed };
  const [, version] = TAGS.filter(([tag]) => atLeast(parsed, tag)).at(-1) ?? TAGS[0];
  return { version, tag: versionText(parsed) };
}

/** Whether a supposed CoreDNS version names the image of a node cache. */
export function isNodeCacheImage(text: string): boolean {
  const parsed = coreDnsVersion(text);
  return (
    parsed !== undefined &&
    (IMAGE.test(text) || (!text.includes(':') && atLeast(parsed, NO_CORE_DNS_YET) && !atLeast(parsed, LAST_TAGS)))
  );
}

/** How sentences name it. */
export function nodeCacheName({ version, tag }: NodeCacheVersion): string {
  return `CoreDNS ${versionText(version)}${tag === undefined ? '' : `, which NodeLocal DNSCache ${tag} contains,`}`;
}
