import { CACHE_ARGUMENTS } from './cache-arguments';
import { integer } from './cache-options';
import { goDuration } from './go-duration';
import { CoreDnsRelease } from './version';

type PluginArguments = readonly string[];

/** A check of the arguments of a plugin or option, and their description for error messages. */
export interface ArgumentShape {
  readonly takes: string;
  readonly accepts: (args: PluginArguments) => boolean;
}

/** The arguments and options that a plugin accepts. An omitted field is not checked. */
export interface PluginShape {
  readonly args?: ArgumentShape;
  readonly options?: Readonly<Record<string, ArgumentShape>>;
  /** Removed options, each with the first CoreDNS version that rejects it. */
  readonly retired?: Readonly<Record<string, CoreDnsRelease>>;
}

const NOTHING: ArgumentShape = { takes: 'nothing', accepts: (args) => args.length === 0 };
const ANYTHING: ArgumentShape = { takes: 'anything', accepts: () => true };
const SOME: ArgumentShape = { takes: 'at least one argument', accepts: (args) => args.length > 0 };
const ADDRESS: ArgumentShape = {
  takes: 'at most one address with its port, such as :8080',
  accepts: ([address, ...more]) => more.length === 0 && (address === undefined || hasPort(address)),
};

function hasPort(address: string): boolean {
  return /^(?:\[[^[\]]*\]|[^:[\]]*):[^:[\]]*$/.test(address);
}

function first(takes: string, accepts: (argument: string) => boolean): ArgumentShape {
  return { takes, accepts: ([argument]) => argument !== undefined && accepts(argument) };
}

function only(takes: string, accepts: (argument: string) => boolean): ArgumentShape {
  return { takes, accepts: ([argument, ...more]) => more.length === 0 && argument !== undefined && accepts(argument) };
}

function within(text: string, least: number, most: number): boolean {
  const number = integer(text);
  return number !== undefined && number >= least && number <= most;
}

/** Whether a string is an unsigned 32-bit integer for Go's strconv.ParseUint. */
function unsigned(text: string): boolean {
  return /^\d+$/.test(text) && Number(text) <= 0xffffffff;
}

function isDurationOfAtLeast(text: string, least: number): boolean {
  return (goDuration(text) ?? -Infinity) >= least;
}

/** See plugin/reload/setup.go. CoreDNS rejects a jitter of 0 up to 1.11 and accepts it in later versions. */
function reload(args: PluginArguments): boolean {
  const [interval, jitter] = args;
  if (args.length > 2 || (interval !== undefined && !isDurationOfAtLeast(interval, 2))) return false;
  return jitter === undefined || goDuration(jitter) === 0 || isDurationOfAtLeast(jitter, 1);
}

/** See plugin/loadbalance/setup.go. CoreDNS 1.8.0 does not have the `weighted` policy yet. */
function loadbalance([policy, file, ...more]: PluginArguments): boolean {
  if (policy === 'weighted') return file !== undefined && more.length === 0;
  return policy === undefined || (policy === 'round_robin' && file === undefined);
}

const COUNT = only('an integer of at least 0', (text) => within(text, 0, Infinity));

/** The options of the kubernetes plugin, from ParseStanza in plugin/kubernetes/setup.go. */
const KUBERNETES: PluginShape = {
  options: {
    endpoint_pod_names: NOTHING,
    pods: only('disabled, insecure or verified', (mode) => ['disabled', 'insecure', 'verified'].includes(mode)),
    namespaces: SOME,
    endpoint: SOME,
    tls: { takes: 'a certificate, a key and a CA certificate', accepts: (args) => args.length === 3 },
    labels: SOME,
    namespace_labels: SOME,
    fallthrough: ANYTHING,
    ttl: first('a whole number of seconds from 0 to 3600', (text) => within(text, 0, 3600)),
    noendpoints: NOTHING,
    zonal: NOTHING,
    ignore: { takes: 'empty_service', accepts: ([what]) => what === undefined || what === 'empty_service' },
    kubeconfig: {
      takes: 'a file, then optionally a context',
      accepts: (args) => args.length === 1 || args.length === 2,
    },
    multicluster: ANYTHING,
    startup_timeout: first('a duration such as 5s', (text) => goDuration(text) !== undefined),
    apiserver_qps: only('a number of at least 0', (text) => Number(text) >= 0 && text.trim() !== ''),
    apiserver_burst: COUNT,
    apiserver_max_inflight: COUNT,
  },
  retired: { upstream: [1, 7, 0], resyncperiod: [1, 7, 0], transfer: [1, 8, 0] },
};

/** The syntax of the forward plugin (parseBlock in plugin/forward/setup.go). Addresses and hosts are not checked. */
const FORWARD: PluginShape = {
  args: { takes: 'a zone, then at least one address', accepts: (args) => args.length > 1 },
  options: {
    except: SOME,
    max_fails: only('an integer of at least 0', unsigned),
    max_connect_attempts: only('an integer of at least 0', unsigned),
    health_check: first('a duration such as 0.5s', (text) => isDurationOfAtLeast(text, 0)),
    force_tcp: NOTHING,
    prefer_udp: NOTHING,
    tls: { takes: 'at most three files', accepts: (args) => args.length <= 3 },
    tls_servername: only('a name', () => true),
    expire: only('a duration such as 10s', (text) => isDurationOfAtLeast(text, 0)),
    max_age: only('a duration such as 10s', (text) => isDurationOfAtLeast(text, 0)),
    max_idle_conns: COUNT,
    read_timeout: only('a duration such as 2s', (text) => isDurationOfAtLeast(text, 1e-9)),
    doh_method: only('GET or POST', (text) => ['GET', 'POST'].includes(text)),
    policy: only('random, round_robin or sequential', (text) => ['random', 'round_robin', 'sequential'].includes(text)),
    max_concurrent: COUNT,
    next: SOME,
    next_on_nodata: NOTHING,
    failfast_all_unhealthy_upstreams: NOTHING,
    failover: SOME,
    resolver: SOME,
    source_address: only('an address', () => true),
  },
};

/**
 * The syntax of the plugins used for cluster DNS, from plugin/<name>/setup.go of CoreDNS v1.15.0. Options that older
 * versions lack are still accepted.
 */
export const PLUGIN_SHAPES: ReadonlyMap<string, PluginShape> = new Map<string, PluginShape>([
  [
    'cache',
    { args: { takes: 'a TTL of at least 1', accepts: ([ttl]) => (integer(ttl) ?? 1) >= 1 }, options: CACHE_ARGUMENTS },
  ],
  ['kubernetes', KUBERNETES],
  ['forward', FORWARD],
  [
    'reload',
    { args: { takes: 'an interval of at least 2s, then optionally a jitter of at least 1s', accepts: reload } },
  ],
  [
    'health',
    { args: ADDRESS, options: { lameduck: only('a duration such as 5s', (text) => goDuration(text) !== undefined) } },
  ],
  [
    'ready',
    {
      args: ADDRESS,
      options: {
        monitor: only('until-ready or continuously', (text) => ['until-ready', 'continuously'].includes(text)),
      },
    },
  ],
  ['prometheus', { args: ADDRESS, options: { runtime_metrics: NOTHING, tls: only('a file', () => true) } }],
  ['loop', { args: NOTHING }],
  [
    'errors',
    {
      args: {
        takes: 'nothing, or stdout',
        accepts: (args) => args.length === 0 || (args.length === 1 && args[0] === 'stdout'),
      },
    },
  ],
  ['loadbalance', { args: { takes: 'nothing, round_robin, or weighted and a file', accepts: loadbalance } }],
  [
    'bufsize',
    {
      args: {
        takes: 'at most one whole number from 512 to 4096',
        accepts: (args) => args.length === 0 || (args.length === 1 && within(args[0], 512, 4096)),
      },
    },
  ],
]);

/** Option names that do not identify one plugin: several plugins have them, or a plugin may have the same name. */
const COMMON: ReadonlySet<string> = new Set(['ignore', 'labels', 'monitor', 'next', 'policy', 'resolver', 'tls']);

function ownedOptions([plugin, { options = {} }]: readonly [string, PluginShape]): Array<
  readonly [option: string, plugin: string]
> {
  return Object.keys(options)
    .filter((option) => !COMMON.has(option))
    .map((option) => [option, plugin]);
}

/** Maps each option to its plugin, to recognize an option that is parsed as a plugin because a "{" is missing. */
export const OPTION_OWNERS: ReadonlyMap<string, string> = new Map([...PLUGIN_SHAPES].flatMap(ownedOptions));
