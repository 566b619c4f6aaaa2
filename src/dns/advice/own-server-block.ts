import { AdviceRefusal } from './advice';
import { ANSWERING_PLUGINS, answeringLines, usualAnsweringLines } from './answering-plugins';
import { directiveLines, wordsOf } from './directive-lines';
import { Platform } from './platform';
import { servicesZone } from './service-name';
import { kubernetesOf } from '../../model/corefile/answer-ttl';
import { Corefile, Option, ServerBlock } from '../../model/corefile/cst';
import { blocksServing, blockZones } from '../../model/corefile/server-block';
import { covers, zoneOf } from '../../model/corefile/zone';

/**
 * Plugins that are not reported as lost when zones move to a separate server block. That block has them too, or they
 * affect only the whole process or external names.
 */
const NO_LOSS = new Set([
  'errors',
  'kubernetes',
  'loadbalance',
  'cache',
  'forward',
  'health',
  'ready',
  'prometheus',
  'reload',
  'loop',
  'import',
  'bind',
  'bufsize',
]);
/**
 * The options of the kubernetes plugin that are copied to the new server block. They control how the API server is
 * reached and which names are served. See ParseStanza in plugin/kubernetes/setup.go.
 */
const TAKEN_OVER = new Set([
  'endpoint',
  'tls',
  'kubeconfig',
  'startup_timeout',
  'apiserver_qps',
  'apiserver_burst',
  'apiserver_max_inflight',
  'namespaces',
  'namespace_labels',
  'labels',
  'endpoint_pod_names',
  'ignore',
  'zonal',
]);
/** Options of the kubernetes plugin that are irrelevant for Service names, or that the new server block sets itself. */
const OWN = new Set(['ttl', 'pods', 'fallthrough']);
/**
 * These plugins cover only the server blocks that list them. Without `ready`, a pod is ready before it listens. Without
 * `prometheus`, requests are not counted. See e2e/dns/corefile/monitored-block.ts.
 */
const MONITORING = new Set(['ready', 'prometheus']);
/** The monitoring plugins in the default Corefiles of AKS, k3s, DigitalOcean and Gardener. */
const USUAL_MONITORING = ['ready', 'prometheus :9153'];
const SERVERS = /\.server$/;
/** The pattern is relative to the file of the key, so it finds the other keys of coredns-custom. */
export const IMPORT_OF_OVERRIDES = 'import *.override';
/** These lines keep the overrides working. `forward` gets only the names that they rewrite to one outside the cluster. */
const OVERRIDE_LINES = [IMPORT_OF_OVERRIDES, 'forward . /etc/resolv.conf'];

/** Validates the requested key of coredns-custom. Returns undefined if the key can be used. */
export function keyProblem(
  key: string,
  platform: Platform,
): { readonly message: string; readonly fix: string } | undefined {
  if (platform.delivery !== 'own-server-block') {
    return { message: `${platform.title} has no ConfigMap coredns-custom to put a key in`, fix: 'leave it out' };
  }
  if (key.endsWith('.server')) {
    return {
      message: `"${key}" would be the key ${key}.server`,
      fix: `write ${key.replace(SERVERS, '') || 'a name before .server'}`,
    };
  }
  if (!/^[-._a-zA-Z0-9]{1,240}$/.test(key)) {
    return { message: `"${key}" is not a valid ConfigMap key`, fix: 'use letters, digits, "-", "_" and "."' };
  }
  return undefined;
}

function portOf(block: ServerBlock): string | undefined {
  return /:(\d+)$/.exec(block.keys[0].text)?.[1];
}

/** The server block that currently answers for the zones. */
function mainBlock(file: Corefile, zones: readonly string[]): ServerBlock | undefined {
  return blocksServing(file, zoneOf(zones[0]))[0];
}

/** The options of the kubernetes plugin that currently answers for the zones. */
function optionsOfMain(file: Corefile | undefined, zones: readonly string[]): readonly Option[] {
  const main = file && mainBlock(file, zones);
  return (main && kubernetesOf(main, zoneOf(zones[0]))?.block?.options) ?? [];
}

/** The options of the main kubernetes plugin that are not copied to the new server block. */
export function lostOptions(file: Corefile | undefined, zones: readonly string[]): string[] {
  return [
    ...new Set(
      optionsOfMain(file, zones)
        .map(({ name }) => name.text)
        .filter((name) => !TAKEN_OVER.has(name) && !OWN.has(name)),
    ),
  ];
}

/** Why a separate server block would not work beside this Corefile. */
export function serverBlockRefusals(file: Corefile, zones: readonly string[]): AdviceRefusal[] {
  const refusals: AdviceRefusal[] = [];
  if (!file.imports.some(({ pattern }) => SERVERS.test(pattern.text))) {
    refusals.push({
      code: 'no-server-import',
      where: 'Corefile',
      message: 'no line between the server blocks imports *.server, so a key of coredns-custom would never be read',
      fix: "provide the cluster's unmodified Corefile, or choose the platform that it comes from",
    });
  }
  for (const block of file.blocks) {
    const taken = blockZones(block).find((zone) => zones.includes(zone));
    if (taken === undefined) continue;
    refusals.push({
      code: 'zone-already-served',
      where: `Corefile line ${block.keys[0].token.line}`,
      message: `the Corefile already has a server block for ${taken}: with a second one, CoreDNS does not start`,
      fix: 'change the caching in that server block by hand',
    });
  }
  return refusals;
}

/** Rejects a Corefile in which a longer zone would keep the queries for the pods from the new server block. */
export function narrowerBlockRefusals(
  file: Corefile,
  zones: readonly string[],
  podNames: readonly string[],
): AdviceRefusal[] {
  const isNarrower = (zone: string): boolean =>
    !zones.includes(zone) && podNames.some((name) => covers(zone, name)) && zones.some((own) => covers(own, zone));
  return file.blocks.flatMap((block) =>
    blockZones(block)
      .filter(isNarrower)
      .map((zone) => ({
        code: 'zone-already-served',
        where: `Corefile line ${block.keys[0].token.line}`,
        message: `the Corefile already has a server block for ${zone}, which would still answer for these pods`,
        fix: 'change the caching in that server block by hand',
      })),
  );
}

/** Copies `ready` and `prometheus` from the main block, so that no new port opens and no global option changes. */
function monitoringLines(file: Corefile | undefined, main: ServerBlock | undefined): string[] {
  if (file === undefined) return [...USUAL_MONITORING];
  const copied = main?.directives.filter(({ name }) => MONITORING.has(name.text)) ?? [];
  return copied.flatMap((directive) => directiveLines(directive, file));
}

/** Whether the zones hold other people's Services too. */
function coversAllServices(zones: readonly string[], domains: readonly string[]): boolean {
  return domains.every((domain) => zones.some((zone) => covers(zone, servicesZone(domain))));
}

/**
 * Generates one server block without a cache for all the zones. Each further block would need its own API watches.
 *
 * The kubernetes plugin gets the cluster domain rather than the zones, because it looks up Services relative to that
 * argument. Its API server, namespace and label options are copied from the main block.
 *
 * @param withOverrides whether the `*.override` keys apply, which a block for other people's Services needs
 */
export function serverBlock(
  zones: readonly string[],
  domains: readonly string[],
  file: Corefile | undefined,
  platform: Platform,
  withOverrides = false,
): string {
  const main = file && mainBlock(file, zones);
  const port = (main && portOf(main)) ?? `${platform.port}`;
  const ofMain = file ? answeringLines(file, main) : usualAnsweringLines(platform, domains);
  const answering = coversAllServices(zones, domains) ? ofMain : [];
  const bind = main?.directives
    .find(({ name }) => name.text === 'bind')
    ?.tokens.map(({ text }) => text)
    .join(' ');
  return [
    `${zones.map((zone) => `${zone}:${port}`).join(' ')} {`,
    '    errors',
    ...(bind === undefined ? [] : [`    ${bind}`]),
    ...[...monitoringLines(file, main), ...answering].map((line) => `    ${line}`),
    `    kubernetes ${domains.join(' ')} {`,
    ...optionsOfMain(file, zones)
      .filter(({ name }) => TAKEN_OVER.has(name.text))
      .map((option) => `        ${wordsOf(option, file!)}`),
    '        ttl 5',
    '    }',
    '    loadbalance',
    ...(withOverrides ? OVERRIDE_LINES.map((line) => `    ${line}`) : []),
    '}',
    '',
  ].join('\n');
}

/** The plugins of the main server block that no longer apply once the zones have their own block. */
export function lostPlugins(
  file: Corefile | undefined,
  zones: readonly string[],
  domains: readonly string[],
): string[] {
  const main = file && mainBlock(file, zones);
  const copied = coversAllServices(zones, domains) ? NO_LOSS.union(ANSWERING_PLUGINS) : NO_LOSS;
  return [...new Set(main?.directives.map(({ name }) => name.text)).difference(copied)];
}
