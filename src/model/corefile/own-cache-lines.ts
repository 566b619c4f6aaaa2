import { integer } from './cache-options';
import type { Corefile, Directive, Option } from './cst';
import type { Token } from './lexer';
import { directives } from './server-block';
import { zoneOf } from './zone';

/** CoreDNS's default capacity, which must be written in order to set a TTL. */
export const DEFAULT_CAPACITY = 9984;
/** The shortest TTL of negative answers. CoreDNS rejects 0. */
export const SHORTEST_TTL = 1;

/** The names of a Service or of a namespace, in any cluster domain. */
const OF_SERVICES = /^([^.]+\.){0,2}svc\.[^.]/;
const REVERSE = /\.arpa$/;

type ZoneTest = (zone: string) => boolean;

/**
 * Whether two Corefiles differ only in comments, spacing and the cache options that our patch writes: `disable` for
 * names of the cluster, and a `denial` line with the shortest TTL.
 */
export function differOnlyInOwnCacheLines(old: Corefile, next: Corefile): boolean {
  if ([old, next].some(({ errors, warnings }) => errors.length + warnings.length > 0)) return false;
  const [oldCaches, newCaches] = [old, next].map(cachesOf);
  return (
    withoutOwnOptions(old) === withoutOwnOptions(next) &&
    oldCaches.every((cache, i) => isOwnChangeOfDenial(denialsOf(cache), denialsOf(newCaches[i])))
  );
}

/**
 * Whether a Corefile has a cache option that our patch writes, and that is the default of no platform.
 *
 * @param ownZones further zones that count besides those of Services and namespaces
 */
export function hasOwnCacheLines(file: Corefile, ownZones: readonly string[] = []): boolean {
  const caches = cachesOf(file);
  const disables = caches.flatMap(({ block }) => block?.options ?? []).filter(({ name }) => name.text === 'disable');
  const zones = disables.flatMap(({ args }) => args.slice(1)).map(({ text }) => zoneOf(text));
  return (
    zones.some((zone) => isZoneOfServices(zone) || ownZones.includes(zone)) ||
    caches.flatMap(denialsOf).some(([, ttl]) => integer(ttl) === SHORTEST_TTL)
  );
}

/** Whether a zone has the names of a Service or of a namespace. */
export function isZoneOfServices(zone: string): boolean {
  return OF_SERVICES.test(zone);
}

function cachesOf({ blocks }: Corefile): Directive[] {
  return blocks.flatMap((block) => directives(block, 'cache'));
}

/** The words of a Corefile, line by line, without the options that our patch may have written. */
function withoutOwnOptions(file: Corefile): string {
  const isOfCluster = clusterZonesOf(file);
  const omitted = new Set(cachesOf(file).flatMap((cache) => ownTokensOf(cache, isOfCluster)));
  const kept = file.tokens.filter((token) => !omitted.has(token));
  return kept.map(({ text, line }, i) => (line === kept[i - 1]?.line ? ' ' : '\n') + JSON.stringify(text)).join('');
}

/** Returns a test for the cluster domain itself, and for the names of its Services and namespaces. */
function clusterZonesOf({ blocks }: Corefile): ZoneTest {
  const served = blocks.flatMap((block) => directives(block, 'kubernetes')).flatMap(({ args }) => args);
  const zones = served.map(({ text }) => zoneOf(text)).filter((zone) => zone !== '' && !REVERSE.test(zone));
  // The Corefile of a node cache has no kubernetes plugin, so it does not show the cluster domain.
  if (zones.length === 0) return (zone) => zone === 'cluster.local' || isZoneOfServices(zone);
  const isInDomain = (zone: string) => zones.some((domain) => `.${zone}`.endsWith(`.svc.${domain}`));
  return (zone) => zones.includes(zone) || (isZoneOfServices(zone) && isInDomain(zone));
}

function ownTokensOf({ block }: Directive, isOfCluster: ZoneTest): Token[] {
  if (block === undefined) return [];
  const own = block.options.flatMap((option) => {
    if (option.name.text === 'denial') return [option.name, ...option.args];
    return option.name.text === 'disable' ? ownTokensOfDisable(option, isOfCluster) : [];
  });
  // Our patch adds the braces together with the first option.
  const wordCount = block.options.reduce((count, { args }) => count + 1 + args.length, 0);
  return own.length === wordCount ? [block.open, ...own, block.close] : own;
}

/** The zones of the cluster in a `disable` line, or the whole line if it has no others. A line without zones applies to all names. */
function ownTokensOfDisable({ name, args }: Option, isOfCluster: ZoneTest): Token[] {
  const [kind, ...zones] = args;
  const own = zones.filter(({ text }) => isOfCluster(zoneOf(text)));
  const isWhole = own.length > 0 && own.length === zones.length && ['success', 'denial'].includes(kind.text);
  return isWhole ? [name, ...args] : own;
}

/** The arguments of each `denial` line: the capacity, the TTL and the minimum TTL. */
function denialsOf({ block }: Directive): string[][] {
  const lines = block?.options.filter(({ name }) => name.text === 'denial') ?? [];
  return lines.map(({ args }) => args.map(({ text }) => text));
}

/** Our patch adds a `denial` line, or sets the TTL of the last one. Undoing that is its rollback. */
function isOwnChangeOfDenial(old: readonly string[][], next: readonly string[][]): boolean {
  const isSame = (one: readonly string[][], other: readonly string[][]) => one.join('\n') === other.join('\n');
  const hasShortest = (lines: readonly string[][]) => integer(lines.at(-1)?.[1]) === SHORTEST_TTL;
  const patched = (lines: readonly string[][]): string[][] => {
    const [capacity = String(DEFAULT_CAPACITY), , ...rest] = lines.at(-1) ?? [];
    return [...lines.slice(0, -1), [capacity, String(SHORTEST_TTL), ...rest]];
  };
  return (
    isSame(old, next) ||
    isSame(patched(old), next) ||
    (hasShortest(old) && next.length === 0 && isSame(old, patched(next)))
  );
}
