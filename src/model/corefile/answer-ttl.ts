import { CacheKind, integer } from './cache-options';
import { Directive, ServerBlock } from './cst';
import { blockZones, directives } from './server-block';
import { atLeast, CoreDnsRelease, versionText } from './version';
import { covers, hasVariable, zoneOf } from './zone';

/** The TTL of a DNS answer before it reaches the cache plugin. */
export interface AnswerTtl {
  /** Undefined if the Corefile does not determine the TTL. */
  readonly ttl: number | undefined;
  readonly exact: boolean;
  readonly because: string;
}

const KUBERNETES_TTL = 5;
/** The kubernetes plugin's cap on the TTL of the SOA record in a negative answer. */
const SOA_TTL = 300;
/** The longest TTL that the cache plugin takes from a message. */
const MESSAGE_TTL = 3600;
/** Before this version, negative answers ignored the `ttl` option: plugin/kubernetes/xfr.go MinTTL. */
const DENIALS_HAVE_TTL: CoreDnsRelease = [1, 3, 1];
const OLD_DENIAL_TTL = 30;
/**
 * CoreDNS 1.2.5 and 1.2.6 gave negative answers the SOA record's TTL of 300 s. See plugin/pkg/dnsutil/ttl.go and
 * plugin/backend_lookup.go in those versions.
 */
const SOA_COUNTS: CoreDnsRelease = [1, 2, 5];
const SOA_FOLLOWS: CoreDnsRelease = [1, 3, 0];

/** Whether the kubernetes plugin passes a query for this name to the next plugin when it has no record. */
export function fallsThrough(kubernetes: Directive, name: string): boolean {
  return (
    kubernetes.block?.options.some(
      (option) =>
        option.name.text === 'fallthrough' &&
        (option.args.length === 0 || option.args.some(({ text }) => covers(zoneOf(text), name))),
    ) ?? false
  );
}

/** The kubernetes plugin of a server block that answers for a name. */
export function kubernetesOf(block: ServerBlock, name: string): Directive | undefined {
  return directives(block, 'kubernetes').find((directive) => {
    const zones = directive.args.length > 0 ? directive.args.map(({ text }) => zoneOf(text)) : blockZones(block);
    return zones.some((zone) => covers(zone, name));
  });
}

/** The first zone or `ttl` argument of the kubernetes plugin that contains an environment variable. */
function unknown(block: ServerBlock, kubernetes: Directive | undefined): string | undefined {
  const zones = kubernetes ? [] : directives(block, 'kubernetes').flatMap(({ args }) => args);
  const ttl = kubernetes?.block?.options.filter(({ name }) => name.text === 'ttl').flatMap(({ args }) => args) ?? [];
  return [...zones, ...ttl].find(({ text }) => hasVariable(text))?.text;
}

function oldDenial(version: CoreDnsRelease): AnswerTtl {
  const ttl = atLeast(version, SOA_COUNTS) && !atLeast(version, SOA_FOLLOWS) ? SOA_TTL : OLD_DENIAL_TTL;
  return {
    ttl,
    exact: true,
    because: `kubernetes of CoreDNS ${versionText(version)} gives negative answers a TTL of ${ttl}, whatever its ttl`,
  };
}

/** The TTL of a positive or negative answer, as set by the kubernetes plugin or else by the upstream server. */
export function answerTtl(
  block: ServerBlock,
  name: string,
  kind: CacheKind,
  upstream: number | undefined,
  version?: CoreDnsRelease,
): AnswerTtl {
  const kubernetes = kubernetesOf(block, name);
  const variable = unknown(block, kubernetes);
  if (variable !== undefined) {
    return { ttl: undefined, exact: false, because: `${variable} of kubernetes depends on the environment of CoreDNS` };
  }
  if (kubernetes === undefined && upstream !== undefined) {
    return { ttl: upstream, exact: true, because: `the upstream server returns a TTL of ${upstream}` };
  }
  if (kubernetes === undefined) return { ttl: MESSAGE_TTL, exact: false, because: "the TTL is the upstream server's" };
  if (kind === 'denial' && fallsThrough(kubernetes, name)) {
    return { ttl: MESSAGE_TTL, exact: false, because: "kubernetes falls through, so the TTL is the next plugin's" };
  }
  const option = kubernetes.block?.options.filter(({ name: word }) => word.text === 'ttl').pop();
  const ttl = integer(option?.args[0]?.text);
  const because = ttl === undefined ? `kubernetes has its default ttl ${KUBERNETES_TTL}` : `kubernetes has ttl ${ttl}`;
  if (kind === 'success') return { ttl: ttl ?? KUBERNETES_TTL, exact: true, because };
  if (version && !atLeast(version, DENIALS_HAVE_TTL)) return oldDenial(version);
  return {
    ttl: Math.min(ttl ?? KUBERNETES_TTL, SOA_TTL),
    exact: true,
    because: (ttl ?? 0) > SOA_TTL ? `${because}, capped at ${SOA_TTL}` : because,
  };
}
