import { AdviceRefusal, Situation } from './advice';
import { atLeast, coreDnsVersion, CoreDnsRelease, versionText } from './version';
import { Corefile } from '../../model/corefile/cst';

/**
 * Gardener copies the server blocks of coredns-custom into the text of its node cache, whose image has no plugin kubernetes, so that the node cache
 * does not start: pkg/component/networking/nodelocaldns/resources.go of the tags. The adapter of 1.145 copies a `forward` to CoreDNS in their place.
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
const COPIED = /(^|\/)custom-server-block\.server$/;
const SAID =
  'Gardener 1.132 to 1.144 copies this server block into NodeLocal DNSCache, whose image has no kubernetes plugin: if NodeLocal DNSCache is enabled, it no longer starts, ' +
  'and a new node has no DNS';
const HOW =
  'specify the Gardener version (--gardener-version, gardenerVersion), which is in status.gardener.version of the Shoot, ' +
  'or specify that there is no NodeLocal DNSCache (--no-node-local-dns, withoutNodeLocalDns)';

type Asked = Pick<Situation, 'platform' | 'gardenerVersion' | 'withoutNodeLocal' | 'nodeLocal'>;

/** Whether a text is that of Gardener's own node cache, with the server blocks of coredns-custom. */
export function hasCopiedBlocks(nodeLocalFile: Corefile | undefined): boolean {
  return nodeLocalFile?.imports.some(({ pattern }) => COPIED.test(pattern.text)) ?? false;
}

function known({ gardenerVersion }: Asked): CoreDnsRelease | undefined {
  return gardenerVersion === undefined ? undefined : coreDnsVersion(gardenerVersion);
}

/** Refuses a server block with which the node cache would not start. */
export function gardenerRefusals(asked: Asked, nodeLocalFile: Corefile | undefined): AdviceRefusal[] {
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

/** The same as a warning, where nothing tells whether it is so. */
export function gardenerDangers(asked: Asked): string[] {
  const { platform, withoutNodeLocal, nodeLocal } = asked;
  if (platform.id !== 'gardener' || withoutNodeLocal || nodeLocal || known(asked)) return [];
  return [`${SAID}; ${HOW}`];
}

/** What the node cache then does with the names: it hands them on, and keeps nothing. */
export function copiedBlocks(
  asked: Asked,
  nodeLocalFile: Corefile | undefined,
  zones: readonly string[],
): string | undefined {
  const version = known(asked);
  const forwards = asked.platform.id === 'gardener' && version !== undefined && atLeast(version, FORWARDS);
  return forwards && hasCopiedBlocks(nodeLocalFile)
    ? `${zones.map((zone) => `${zone}:53`).join(' ')} {\n    forward . __PILLAR__CLUSTER__DNS__\n}\n`
    : undefined;
}
