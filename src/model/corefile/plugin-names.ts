import { OPTION_OWNERS } from './plugin-arguments';
import { atLeast, CoreDnsRelease } from './version';

/** Every plugin that some CoreDNS from 1.8.0 to 1.15.0 is built with: plugin.cfg of each. */
const STOCK: ReadonlySet<string> = new Set(
  (
    'acl any auto autopath azure bind bufsize cache cancel chaos clouddns debug dns64 dnssec dnstap dynupdate erratic errors etcd file forward geoip grpc ' +
    'grpc_server header health hosts https https3 k8s_external kubernetes loadbalance local log loop metadata minimal multisocket nomad nsid on pprof ' +
    'prometheus proxyproto quic ready reload rewrite root route53 secondary shed sign siit template timeouts tls trace transfer tsig view whoami'
  ).split(' '),
);

/** External plugins whose names could be mistaken for misspelt stock plugins: https://coredns.io/explugins. */
const EXTERNAL: ReadonlySet<string> = new Set([
  'alias',
  'git',
  'kubernetai',
  'k8s_crd',
  'k8s_gateway',
  'mdns',
  'pdsql',
  'redis',
  'redisc',
  'rrl',
]);

interface Removed {
  readonly until: CoreDnsRelease;
  readonly fix: string;
}

/**
 * Plugins removed before CoreDNS 1.8.0, each with the first version that rejects it and its replacement. See plugin.cfg
 * and plugin/deprecated in those releases.
 */
const REMOVED: ReadonlyMap<string, Removed> = new Map([
  ['proxy', { until: [1, 5, 0], fix: 'write forward, with the same zone and addresses' }],
  ['federation', { until: [1, 7, 0], fix: 'remove it' }],
  ['reverse', { until: [1, 1, 4], fix: 'write template' }],
  ['startup', { until: [1, 1, 0], fix: 'write on startup' }],
  ['shutdown', { until: [1, 1, 0], fix: 'write on shutdown' }],
]);

/** A problem with the name of a plugin. */
export interface NameProblem {
  /** True if CoreDNS certainly fails to start; false if a custom build might have the plugin. */
  readonly surely: boolean;
  readonly message: string;
  readonly fix: string;
  /** The CoreDNS version that removed the plugin. */
  readonly until?: CoreDnsRelease;
}

/** The edit distance, where swapping adjacent characters is one edit. A result above `most` may be inexact. */
function distance(from: string, to: string, most: number): number {
  if (Math.abs(from.length - to.length) > most) return most + 1;
  let before: number[] = [];
  let last = Array.from({ length: to.length + 1 }, (_, at) => at);
  for (let row = 1; row <= from.length; row++) {
    const next = [row];
    for (let at = 1; at <= to.length; at++) {
      const same = from[row - 1] === to[at - 1];
      next[at] = Math.min(last[at] + 1, next[at - 1] + 1, last[at - 1] + (same ? 0 : 1));
      const swapped = row > 1 && at > 1 && from[row - 1] === to[at - 2] && from[row - 2] === to[at - 1];
      if (swapped) next[at] = Math.min(next[at], before[at - 2] + 1);
    }
    [before, last] = [last, next];
  }
  return last[to.length];
}

/** The stock plugin that a name is a misspelling of. */
function intendedPlugin(name: string): string | undefined {
  const word = name.toLowerCase();
  if (STOCK.has(word)) return word;
  const most = word.length < 4 ? 0 : word.length < 8 ? 1 : 2;
  return [...STOCK].find((plugin) => plugin.length >= 3 && distance(word, plugin, most) <= most);
}

/** Explains why CoreDNS may not recognize a plugin name. Undefined if stock CoreDNS of `version` has the plugin. */
export function nameProblem(name: string, version?: CoreDnsRelease): NameProblem | undefined {
  if (STOCK.has(name)) return undefined;
  const unknown = 'CoreDNS has no plugin with this name and does not start';
  const removed = REMOVED.get(name);
  if (removed && version && !atLeast(version, removed.until)) return undefined;
  if (removed) {
    return {
      surely: true,
      message: `stock CoreDNS ${removed.until.slice(0, 2).join('.')} and later no longer has this plugin and does not start`,
      ...removed,
    };
  }
  const owner = OPTION_OWNERS.get(name);
  if (owner !== undefined) {
    return {
      surely: true,
      message: `it is an option of ${owner} but appears where a plugin is expected: ${unknown}`,
      fix: `put it into the option block of ${owner}, with a space before its "{"`,
    };
  }
  if (!EXTERNAL.has(name)) {
    const plugin = intendedPlugin(name);
    if (plugin !== undefined) return { surely: true, message: unknown, fix: `write ${plugin}` };
    if (!/^[a-z][-_a-z0-9]*$/.test(name)) {
      return { surely: true, message: unknown, fix: 'write one plugin per line, with spaces around "{" and "}"' };
    }
  }
  return {
    surely: false,
    message: 'it is not a plugin of stock CoreDNS: an image that is not built with it does not start',
    fix: 'make sure that the image has it',
  };
}
