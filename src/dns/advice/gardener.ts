import { AdviceRefusal, Situation } from './advice';
import { atLeast, coreDnsVersion, CoreDnsRelease, versionText } from './version';
import { Corefile } from '../../model/corefile/cst';

/**
 * The Gardener versions that copy the server blocks of coredns-custom into NodeLocal DNSCache, which has no kubernetes
 * plugin and then fails to start. Since 1.145, an adapter writes a `forward` to CoreDNS instead.
 *
 * Source: pkg/component/networking/nodelocaldns/resources.go at each Gardener tag.
 */
const COPIES: ReadonlyArray<readonly [from: CoreDnsRelease, before: CoreDnsRelease]> = [
  [
    [1, 131, 0],
    [1, 131, 1],
  ],
  [
    [1, 132, 0],
    [1, 145, 0],
  ],
];
const FORWARDS: CoreDnsRelease = [1, 145, 0];
/** From this version, the adapter (v0.8.0) skips the zones of the cluster domain, so the node cache's own block has them. */
const SKIPS_CLUSTER: CoreDnsRelease = [1, 157, 0];
const COPIED = /(^|\/)custom-server-block\.server$/;
const SAID =
  'Gardener 1.132 to 1.144 copies this server block into NodeLocal DNSCache, whose image has no kubernetes plugin: if NodeLocal DNSCache is enabled, it no longer starts, ' +
  'and a new node has no DNS';
const HOW =
  'specify the Gardener version (--gardener-version, gardenerVersion), which is in status.gardener.version of the Shoot, ' +
  'or specify that there is no NodeLocal DNSCache (--no-node-local-dns, withoutNodeLocalDns)';

type GardenerSituation = Pick<Situation, 'platform' | 'gardenerVersion' | 'withoutNodeLocal' | 'nodeLocal'>;

/** Whether the Corefile of NodeLocal DNSCache imports the server blocks that Gardener copies from coredns-custom. */
export function hasCopiedBlocks(nodeLocalFile: Corefile | undefined): boolean {
  return nodeLocalFile?.imports.some(({ pattern }) => COPIED.test(pattern.text)) ?? false;
}

function known({ gardenerVersion }: GardenerSituation): CoreDnsRelease | undefined {
  return gardenerVersion === undefined ? undefined : coreDnsVersion(gardenerVersion);
}

/** Rejects an invalid `gardenerVersion`, and a change that would keep Gardener's NodeLocal DNSCache from starting. */
export function gardenerRefusals(asked: GardenerSituation, nodeLocalFile: Corefile | undefined): AdviceRefusal[] {
  const { platform, gardenerVersion, withoutNodeLocal, nodeLocal } = asked;
  const version = known(asked);
  if (gardenerVersion !== undefined && platform.id !== 'gardener') {
    return [
      {
        code: 'gardener-version',
        where: 'gardenerVersion',
        message: `a Gardener version was given, but the platform is ${platform.title}`,
        fix: 'leave it out, or choose the platform gardener',
      },
    ];
  }
  if (gardenerVersion !== undefined && !version) {
    return [
      {
        code: 'gardener-version',
        where: 'gardenerVersion',
        message: `"${gardenerVersion}" is not a valid Gardener version`,
        fix: 'write a version such as 1.145',
      },
    ];
  }
  if (platform.id !== 'gardener' || withoutNodeLocal) return [];
  const copies = version
    ? COPIES.some(([from, before]) => atLeast(version, from) && !atLeast(version, before))
    : hasCopiedBlocks(nodeLocalFile);
  if (!copies || (nodeLocal && !hasCopiedBlocks(nodeLocalFile))) return [];
  return [
    {
      code: 'node-cache-copies',
      where: version ? `Gardener ${versionText(version)}` : 'NodeLocal DNSCache',
      message: SAID,
      fix: version
        ? 'wait for Gardener 1.145; or, if you have no NodeLocal DNSCache, specify that (--no-node-local-dns, withoutNodeLocalDns)'
        : HOW,
    },
  ];
}

/** Rejects a server block if the input does not show whether Gardener's NodeLocal DNSCache survives it. */
export function unknownGardenerRefusals(asked: GardenerSituation): AdviceRefusal[] {
  const { platform, withoutNodeLocal, nodeLocal } = asked;
  if (platform.id !== 'gardener' || withoutNodeLocal || nodeLocal || known(asked)) return [];
  return [{ code: 'node-cache-copies', where: 'Gardener of an unknown version', message: SAID, fix: HOW }];
}

/** Whether NodeLocal DNSCache, if the cluster has one, keeps caching the names of our server block. */
export function cachesOnNodes(asked: GardenerSituation): boolean {
  const version = known(asked);
  return version !== undefined && !asked.withoutNodeLocal && atLeast(version, SKIPS_CLUSTER);
}

/** The server block that Gardener 1.145 to 1.156 adds to NodeLocal DNSCache. It forwards the zones uncached. */
export function copiedBlocks(
  asked: GardenerSituation,
  nodeLocalFile: Corefile | undefined,
  zones: readonly string[],
): string | undefined {
  const version = known(asked);
  const forwards = asked.platform.id === 'gardener' && version !== undefined && atLeast(version, FORWARDS);
  return forwards && !cachesOnNodes(asked) && hasCopiedBlocks(nodeLocalFile)
    ? `${zones.map((zone) => `${zone}:53`).join(' ')} {\n    forward . __PILLAR__CLUSTER__DNS__\n}\n`
    : undefined;
}
