import { AdviceRefusal, Situation } from './advice';
import { knownVersion } from './known-version';
import { NODE_LOCAL_PLATFORM } from './platform';
import { atLeast, DISABLE_SINCE, kubernetesMinor, versionText } from './version';
import { disableLines } from '../../model/corefile/cache-options';
import { CacheRequest } from '../../model/corefile/cache-patch';
import { Corefile, Option } from '../../model/corefile/cst';
import { Token } from '../../model/corefile/lexer';
import { DEFAULT_CAPACITY, SHORTEST_TTL } from '../../model/corefile/own-cache-lines';
import { directives } from '../../model/corefile/server-block';

/** A change to the cache plugin: either disable it for some zones, or shorten the TTL of negative answers. */
export interface Remedy {
  readonly disables: boolean;
  readonly request: CacheRequest;
  readonly reason: string;
  readonly costs: readonly string[];
}

/** The last kubeadm minor version that cannot migrate `disable`. It bundles corefile-migration v1.0.24. */
const MIGRATES_WITHOUT_DISABLE = 32;
/** Options of the cache plugin that no CoreDNS before 1.9.4 has. */
const LATER_OPTIONS = new Set(['disable', 'servfail', 'keepttl', 'serve_stale_policy']);

/** The maximum number of zones that a message lists. */
const NAMED = 3;
const DISABLE_COST =
  'every lookup of these names, AAAA included, reaches the kubernetes plugin, which answers from memory: ' +
  'a repeated negative answer costs 15 to 30 microseconds more CPU, measured with CoreDNS 1.15.0';
const DISABLE_COST_OF_NODE_CACHE =
  'every lookup of these names, AAAA included, is forwarded from NodeLocal DNSCache to CoreDNS';
const DENIAL_COST = `denial ${DEFAULT_CAPACITY} ${SHORTEST_TTL} applies to every name of the server block: negative answers for external names are also cached for only ${SHORTEST_TTL} s, so more queries go upstream`;
const UPGRADE_COST =
  `kubeadm up to 1.${MIGRATES_WITHOUT_DISABLE} does not support disable: an upgrade that changes the CoreDNS version fails its preflight checks ` +
  '(CoreDNSUnsupportedPlugins); before such an upgrade, fetch the Corefile, render again with --about-to-upgrade (aboutToUpgrade), which removes disable, and apply the result; ' +
  'after the upgrade, repeat this without that option';
/** kubespray writes the Corefile only after the upgrade, so kubeadm checks the one from the previous run. */
const UPGRADE_BY_PLAYBOOK =
  'with kubespray, apply each change by running the playbook with --tags coredns, and apply the first one before the run that upgrades';

const AGAIN =
  'after the upgrade, fetch the Corefile, render again without --about-to-upgrade (aboutToUpgrade), and apply the result';

/** Finds a cache option that proves that CoreDNS is 1.9.4 or later, since older versions do not start with it. */
export function provenBy(file: Corefile | undefined): Token | undefined {
  const options = file?.blocks
    .flatMap((block) => directives(block, 'cache'))
    .flatMap(({ block }) => block?.options ?? []);
  return options?.find(({ name }) => LATER_OPTIONS.has(name.text))?.name;
}

function named(zones: readonly string[]): string {
  const more = zones.length - NAMED;
  return more > 0 ? `${zones.slice(0, NAMED).join(', ')} and ${more} more` : zones.join(', ');
}

function disable(situation: Situation, zones: readonly string[], reason: string): Remedy {
  const { platform, denialOnly, kubernetesVersion } = situation;
  const minor = kubernetesVersion === undefined ? undefined : kubernetesMinor(kubernetesVersion);
  const blocksUpgrade = platform.kubeadmUpgrade && (minor === undefined || minor < MIGRATES_WITHOUT_DISABLE);
  const what = denialOnly ? 'negative answers are' : 'negative and positive answers are';
  const besides = denialOnly
    ? ['positive answers stay cached, so clients still use the old address of a restarted member']
    : [];
  return {
    disables: true,
    request: { zones, disable: denialOnly ? ['denial'] : ['success', 'denial'] },
    reason: `${reason}: ${what} not cached for ${named(zones)}; other names are unaffected`,
    costs: [
      ...besides,
      platform.id === NODE_LOCAL_PLATFORM ? DISABLE_COST_OF_NODE_CACHE : DISABLE_COST,
      ...(blocksUpgrade
        ? [`${UPGRADE_COST}${platform.delivery === 'kubespray-variable' ? `; ${UPGRADE_BY_PLAYBOOK}` : ''}`]
        : []),
    ],
  };
}

/** A request to limit the TTL of all negative answers in the server blocks that serve the zones. */
export function shortened(zones: readonly string[], ttl: number): CacheRequest {
  return { zones, disable: [], denial: { capacity: DEFAULT_CAPACITY, ttl } };
}

/** The flag and the option for the version of CoreDNS. */
const VERSION_OPTIONS = '--coredns-version, coreDnsVersion';
const WITH_KUBERNETES_OPTIONS = `${VERSION_OPTIONS}; or --kubernetes-version, kubernetesVersion`;
const NODE_CACHE_OPTIONS = '--node-local-coredns-version, nodeLocalCoreDnsVersion';

function versionOptions({ platform }: Situation): string {
  if (platform.id === NODE_LOCAL_PLATFORM) return NODE_CACHE_OPTIONS;
  return platform.bundle ? WITH_KUBERNETES_OPTIONS : VERSION_OPTIONS;
}

/** The remedy that works with any CoreDNS version, with a hint that stating the version may allow a better one. */
function forUnknownVersion(zones: readonly string[], situation: Situation): Remedy {
  const { kubernetesVersion, platform } = situation;
  const silent =
    kubernetesVersion === undefined || platform.bundle
      ? ''
      : ` (Kubernetes ${kubernetesVersion} does not determine it on ${platform.title})`;
  const { reason, ...rest } = shorten(
    zones,
    `no CoreDNS version was given${silent}, and versions before ${versionText(DISABLE_SINCE)} do not start with disable`,
  );
  return {
    ...rest,
    reason: `${reason}; if your version is ${versionText(DISABLE_SINCE)} or later, specify it (${versionOptions(situation)}), so that only these names are excluded from the cache, including their positive answers`,
  };
}

function shorten(zones: readonly string[], reason: string): Remedy {
  return {
    disables: false,
    request: shortened(zones, SHORTEST_TTL),
    reason: `${reason}: negative answers are cached for ${SHORTEST_TTL} s, the shortest time that every CoreDNS version accepts`,
    costs: [DENIAL_COST, 'positive answers stay cached, so clients still use the old address of a restarted member'],
  };
}

function minorOf({ kubernetesVersion }: Pick<Situation, 'kubernetesVersion'>): number | undefined {
  return kubernetesVersion === undefined ? undefined : kubernetesMinor(kubernetesVersion);
}

/** Whether the control plane is about to be upgraded by a kubeadm that may reject `disable`. */
function upgradeRefuses({ platform, aboutToUpgrade, kubernetesVersion }: Situation): boolean {
  const minor = minorOf({ kubernetesVersion });
  return (
    (platform.kubeadmUpgrade && aboutToUpgrade && (minor === undefined || minor <= MIGRATES_WITHOUT_DISABLE)) ?? false
  );
}

/** The `disable` lines that would make the planned kubeadm upgrade fail. */
export function upgradeStops(situation: Situation, file: Corefile | undefined): readonly Option[] {
  // kubeadm 1.32 writes disable itself, and 1.33, which upgrades it, knows the option.
  if (!upgradeRefuses(situation) || minorOf(situation) === MIGRATES_WITHOUT_DISABLE) return [];
  return file?.blocks.flatMap((block) => directives(block, 'cache')).flatMap(disableLines) ?? [];
}

/**
 * Rejects a Corefile whose `disable` lines would block the planned kubeadm upgrade. If the Kubernetes version is
 * unknown, they are not removed automatically, because they may be the defaults of kubeadm 1.32 or later.
 */
export function upgradeRefusals(situation: Situation, file: Corefile | undefined): AdviceRefusal[] {
  const [line] = upgradeStops(situation, file);
  if (!line) return [];
  const known = minorOf(situation) !== undefined;
  return [
    {
      code: 'upgrade-refuses-disable',
      where: `Corefile line ${line.name.line}`,
      message: `the control plane is about to be upgraded, and kubeadm up to 1.${MIGRATES_WITHOUT_DISABLE} aborts if the Corefile contains disable (CoreDNSUnsupportedPlugins)`,
      fix: known
        ? 'remove this line by hand, because it is not in a cache that answers for the Services'
        : 'specify the Kubernetes version (--kubernetes-version, kubernetesVersion): up to 1.31 the disable lines are removed for the upgrade, and from 1.32 they can stay',
    },
  ];
}

/** Chooses between switching a cache off for some names and shortening it for all. */
export function remedy(situation: Situation, zones: readonly string[], file: Corefile | undefined): Remedy {
  if (upgradeRefuses(situation)) {
    const plain = shorten(
      zones,
      `kubeadm up to 1.${MIGRATES_WITHOUT_DISABLE} refuses to migrate a Corefile with disable, and the control plane is about to be upgraded`,
    );
    const stops = upgradeStops(situation, file);
    if (stops.length === 0 || minorOf(situation) === undefined) return plain;
    const lines = stops.map(({ name }) => name.line).join(', ');
    return {
      ...plain,
      request: { ...plain.request, withoutDisable: true },
      costs: [...plain.costs, `disable on line ${lines} is removed, with all its zones; ${AGAIN}`],
    };
  }
  const since = `since ${versionText(DISABLE_SINCE)}`;
  const option = provenBy(file)?.text;
  if (option !== undefined) {
    return disable(situation, zones, `the Corefile has ${option}, so its CoreDNS supports disable (${since})`);
  }
  const known = knownVersion(situation);
  if (!known) return forUnknownVersion(zones, situation);
  if (atLeast(known.version, DISABLE_SINCE)) {
    return disable(situation, zones, `${known.from} supports disable (${since})`);
  }
  return shorten(zones, `${known.name} does not support disable (${since}) and would not start with it`);
}

/** Chooses the remedy for NodeLocal DNSCache, whose version cannot be derived from the Kubernetes version. */
export function nodeLocalRemedy(situation: Situation, zones: readonly string[], file: Corefile): Remedy {
  const { coreDnsVersion: _, kubernetesVersion: __, aboutToUpgrade: ___, ...rest } = situation;
  return remedy(
    { ...rest, platform: { ...situation.platform, id: NODE_LOCAL_PLATFORM, bundle: undefined, kubeadmUpgrade: false } },
    zones,
    file,
  );
}
