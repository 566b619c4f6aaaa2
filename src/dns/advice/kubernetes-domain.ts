import { AdviceRefusal } from './advice';
import { memberName, ServiceName } from './service-name';
import { fallsThrough, kubernetesOf } from '../../model/corefile/answer-ttl';
import { Corefile, ServerBlock } from '../../model/corefile/cst';
import { blocksServing, blockZones, directives } from '../../model/corefile/server-block';
import { hasForeignPlugin } from '../../model/corefile/start-problem';
import { hasVariable, ROOT, zoneOf } from '../../model/corefile/zone';
import { DEFAULT_CLUSTER_DOMAIN } from '../../model/identity/names';

const REVERSE = /(^|\.)(in-addr|ip6)\.arpa$/;
/** Matches a string that cannot be a domain, such as the unfilled placeholder REVERSE_CIDRS. */
const NO_DOMAIN = /[^-.a-z0-9]/;

function domainsAmong(zones: readonly string[]): readonly string[] {
  return [...new Set(zones.filter((zone) => zone !== ROOT && !REVERSE.test(zone) && !NO_DOMAIN.test(zone)))];
}

/** The cluster domains that the kubernetes plugins of a Corefile serve: their zones without those of reverse lookups. */
export function kubernetesDomains(file: Corefile): readonly string[] {
  const zones = file.blocks.flatMap((block) =>
    directives(block, 'kubernetes').flatMap(({ args }) =>
      args.length > 0 ? args.map(({ text }) => zoneOf(text)) : blockZones(block),
    ),
  );
  return domainsAmong(zones);
}

function forwardsTo(block: ServerBlock): string {
  return directives(block, 'forward')
    .flatMap(({ args }) => args.slice(1).map(({ text }) => text))
    .join(' ');
}

/**
 * Infers the cluster domains from NodeLocal DNSCache's Corefile: the zones that are forwarded to the same server as
 * reverse lookups or, if there is no reverse zone, to a different server than external names.
 */
export function nodeCacheDomains(file: Corefile): readonly string[] {
  const reverse = file.blocks.find((block) => blockZones(block).some((zone) => REVERSE.test(zone)));
  const outside = file.blocks.find((block) => blockZones(block).includes(ROOT));
  const inside = (block: ServerBlock) =>
    reverse
      ? forwardsTo(block) === forwardsTo(reverse)
      : outside !== undefined && forwardsTo(block) !== forwardsTo(outside);
  // A block that answers by itself, such as one for health checks, is not that of the cluster.
  const forwarding = file.blocks.filter((block) => directives(block, 'forward').length > 0 || mayHoldMore(file, block));
  return looksLikeNodeCache(file) ? domainsAmong(forwarding.filter(inside).flatMap(blockZones)) : [];
}

/** The possible cluster domains of a Corefile, with the most likely first. */
export function likelyDomains(file: Corefile): readonly string[] {
  const served = kubernetesDomains(file);
  const all = served.length > 0 ? served : nodeCacheDomains(file);
  return all.includes(DEFAULT_CLUSTER_DOMAIN)
    ? [DEFAULT_CLUSTER_DOMAIN, ...all.filter((each) => each !== DEFAULT_CLUSTER_DOMAIN)]
    : all;
}

/** Whether the kubernetes plugin passes a name that it cannot resolve to the next plugin (`fallthrough`). */
export function missesFallThrough(file: Corefile, name: string): boolean {
  return blocksServing(file, zoneOf(name)).some((block) => {
    const kubernetes = kubernetesOf(block, zoneOf(name));
    return kubernetes !== undefined && fallsThrough(kubernetes, zoneOf(name));
  });
}

/** Rejects a Corefile whose kubernetes plugin does not serve the cluster domain of the Services. */
export function domainRefusals(file: Corefile, services: readonly ServiceName[]): AdviceRefusal[] {
  const variable = file.blocks
    .flatMap((block) => directives(block, 'kubernetes'))
    .flatMap(({ args }) => args)
    .find(({ text }) => hasVariable(text));
  if (variable) {
    return [
      {
        code: 'environment-variable',
        where: `Corefile line ${variable.line}`,
        message: `the zone ${variable.text} of kubernetes depends on the environment of CoreDNS`,
        fix: 'replace the variable with the zone that the running CoreDNS uses',
      },
    ];
  }
  const served = kubernetesDomains(file);
  if (served.length === 0) return [];
  const others = [...new Set(services.map(({ domain }) => domain))].filter(
    (domain) => !served.includes(zoneOf(domain)),
  );
  return others.map((domain) => ({
    code: 'cluster-domain',
    where: 'Corefile',
    message: `the kubernetes plugin serves ${served.join(' and ')}, but the names are declared for ${domain}: the patch would list zones that are never queried`,
    fix: `declare the cluster domain ${served[0]}, or provide the Corefile of the cluster that uses ${domain}`,
  }));
}

/** Whether a server block may contain unknown plugins, from an imported file or a custom build. */
function mayHoldMore(file: Corefile, block: ServerBlock): boolean {
  return block.imports.some((line) => !line.snippet) || hasForeignPlugin(file, block);
}

function looksLikeNodeCache(file: Corefile): boolean {
  return file.tokens.some(
    ({ text }) => text.includes('__PILLAR__') || text.startsWith('169.254.') || text === 'force_tcp',
  );
}

/**
 * Rejects a Corefile in which no kubernetes plugin answers for the Services. Applying a patched copy would fix nothing,
 * and would overwrite the real Corefile of CoreDNS.
 */
export function answerRefusals(file: Corefile, services: readonly ServiceName[]): AdviceRefusal[] {
  const name = services.map(memberName).find((each) => {
    const blocks = blocksServing(file, zoneOf(each));
    return !blocks.some((block) => kubernetesOf(block, zoneOf(each)) !== undefined || mayHoldMore(file, block));
  });
  if (name === undefined) return [];
  const [block] = blocksServing(file, zoneOf(name));
  if (!block) {
    return [
      {
        code: 'zone-not-served',
        where: 'Corefile',
        message: `no server block answers for ${name}`,
        fix: 'provide the Corefile of the server that answers for it',
      },
    ];
  }
  return [
    {
      code: 'no-kubernetes',
      where: `Corefile line ${block.keys[0].token.line}`,
      message: `the server block ${block.keys[0].text} has no kubernetes plugin that answers for ${name}`,
      fix: fixWithoutKubernetes(file, block),
    },
  ];
}

function fixWithoutKubernetes(file: Corefile, block: ServerBlock): string {
  const servesCluster = file.blocks.some((each) => directives(each, 'kubernetes').length > 0);
  if (servesCluster && directives(block, 'forward').length > 0) {
    return (
      'this server block forwards the name to another DNS server, such as that of another cluster: ' +
      'patch the Corefile of the cluster that runs the Service, and shorten any cache in this server block by hand'
    );
  }
  return !servesCluster && looksLikeNodeCache(file)
    ? 'this is the Corefile of a NodeLocal DNSCache: provide the Corefile of CoreDNS, and pass this one as the NodeLocal DNSCache in front of it; or choose the platform node-local-dns'
    : "provide the Corefile from the ConfigMap of the cluster's CoreDNS";
}

/** Rejects a Corefile that does not forward the Services' names to CoreDNS, as NodeLocal DNSCache would. */
export function nodeCacheRefusals(file: Corefile, services: readonly ServiceName[], what: string): AdviceRefusal[] {
  const domains = nodeCacheDomains(file);
  for (const [name, domain] of services.map((service) => [memberName(service), service.domain])) {
    const blocks = blocksServing(file, zoneOf(name));
    const where = blocks.length > 0 ? `${what} line ${blocks[0].keys[0].token.line}` : what;
    if (blocks.some((block) => kubernetesOf(block, zoneOf(name)))) {
      return [
        {
          code: 'no-node-cache',
          where,
          message: `the kubernetes plugin answers for ${name} itself: this is not the Corefile of a NodeLocal DNSCache, which forwards to CoreDNS`,
          fix: 'provide the ConfigMap node-local-dns, or choose the platform of CoreDNS',
        },
      ];
    }
    const outside =
      blocks.length > 0 && domains.length > 0 && blocks.every((block) => blockZones(block).includes(ROOT));
    if (outside && !blocks.some((block) => forwardsTo(block) === forwardsTo(blocksServing(file, domains[0])[0]))) {
      return [
        {
          code: 'cluster-domain',
          where,
          message: `this server block answers for ${name}, but forwards to the upstream servers for external names: in this Corefile the cluster domain is ${domains.join(' or ')}, not ${domain}`,
          fix: `declare the cluster domain ${domains[0]} (--cluster-domain, clusterDomain), or provide the Corefile of the cluster that uses ${domain}`,
        },
      ];
    }
    if (
      blocks.some((block) => directives(block, 'forward').length === 0 && !mayHoldMore(file, block)) ||
      blocks.length === 0
    ) {
      return [
        {
          code: 'no-node-cache',
          where,
          message: `nothing forwards ${name} to CoreDNS: this is not the Corefile of a NodeLocal DNSCache`,
          fix: 'provide the ConfigMap node-local-dns',
        },
      ];
    }
  }
  return [];
}
