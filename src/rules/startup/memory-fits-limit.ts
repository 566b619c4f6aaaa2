import { FULL_SHARE, MEBIBYTE, memoryBytes, usedBesidesCache } from '../../facts/memory-use';
import type { MemorySetting } from '../../facts/startup';
import { containerCommands, environmentOf } from '../../model/objects/containers/container-commands';
import { type ContainerInput, variablesOf } from '../../model/objects/containers/container-inputs';
import { meets } from '../../model/objects/servers/server-conditions';
import { type ServerConfig, serverConfigs } from '../../model/objects/servers/server-config';
import type { ContainerView, SetView } from '../../model/objects/set-view';
import { map, shown } from '../../model/values/json';
import { parseQuantity } from '../../model/values/quantity';
import { explained } from '../../text/message';
import { CONTAINER, SETTINGS } from '../constraints/rows';
import type { Rule } from '../rule';

/** An amount of memory that one setting gives to a heap or cache. */
interface Share extends Pick<ContainerInput, 'object' | 'path'> {
  readonly label: string;
  readonly bytes: number;
}

/** A SQL server is not advised a cache of fewer MiB than this. */
const SMALLEST_ADVISED_CACHE = 64;
/** Matches variables that hold options for JVMs other than the server's, such as command-line tools. */
const OF_TOOLS = /CLI(ENT)?_|TOOLS_|MAVEN|GRADLE|AGENT|EXECUTOR|WORKER|TASK|DRIVER|CHILD/;

export const memoryFitsLimit: Rule = {
  id: 'memory-fits-limit',
  severity: 'warning',
  stopsChange: 'no-start',
  title: "the heap and the caches of a server fit into its container's memory limit",
  source: 'wazuh/wazuh-kubernetes#306; settings: src/facts, each with its source',
  dependsOn: [SETTINGS, `${CONTAINER}.resources`],
  changesSettings: true,
  set: (set, report) => {
    for (const holder of set.containers) {
      const { memory } = map(map(holder.container.resources).limits);
      const limit = parseQuantity(memory);
      // A limit below 1Mi has the wrong unit, which `memory-unit-plausible` reports.
      if (limit === undefined || limit < MEBIBYTE) continue;
      const config = serverConfigs(set).find((each) => each.holder === holder);
      const shares = sharesOf(set, holder, config, limit);
      const total = shares.reduce((sum, { bytes }) => sum + bytes, 0);
      if (total < limit * FULL_SHARE) continue;
      const labels = shares.map(({ label }) => label).join(' plus ');
      report({
        object: shares[0].object,
        path: shares[0].path,
        message: explained(
          `${labels} ${total > limit ? 'is above' : 'takes up'} the memory limit ${memory} of container ${shown(holder.container.name)}`,
          'the process needs additional memory, so it is killed (OOMKilled) at startup or once it uses that much',
        ),
        fix: waysOut(total / MEBIBYTE, limit / MEBIBYTE, config && neededBesidesCache(config)),
      });
    }
  },
};

/**
 * Leaves half of the limit for the rest of the process, or more if the server is known to need more. Sizes are in MiB.
 *
 * @param rest what a SQL server needs besides its cache
 */
function waysOut(total: number, limit: number, rest: number | undefined): string {
  const raise = `raise the limit to ${Math.ceil(total + Math.max(total, rest ?? 0))}Mi`;
  const fitting = Math.floor(limit - Math.max(limit / 2, rest ?? 0));
  if (rest !== undefined && fitting < SMALLEST_ADVISED_CACHE) return raise;
  return `lower it to about ${fitting} MiB, or ${raise}`;
}

/** The MiB that a SQL server needs besides its cache when all its connections are in use. */
function neededBesidesCache(config: ServerConfig): number | undefined {
  const use = config.software.serverClass?.memoryUse;
  if (use === undefined) return undefined;
  const setting = config.startup.maxConnections ?? {};
  const written = (config.valuesOf(setting) ?? config.givenToScript(setting)).at(-1)?.value ?? '';
  return usedBesidesCache(use, /^\d+$/.test(written) ? Number(written) : use.defaultConnections);
}

function sharesOf(set: SetView, holder: ContainerView, config: ServerConfig | undefined, limit: number): Share[] {
  const heaps = heapOptions(set, holder, config, limit);
  const caches: Share[] = [];
  for (const setting of config?.startup.memory ?? []) {
    const share = meets(set, setting) ? shareOf(config!, setting, limit) : undefined;
    if (share) (setting.heap ? heaps : caches).push(share);
  }
  // The start script decides which of several heap sizes wins, so assume the smallest. If one is unknown, it may be
  // smaller still, so count no heap.
  const heap = heaps.some(({ bytes }) => Number.isNaN(bytes))
    ? []
    : heaps.sort((a, b) => a.bytes - b.bytes).slice(0, 1);
  return [...heap, ...caches.filter(({ bytes }) => bytes > 0)];
}

function shareOf(config: ServerConfig, setting: MemorySetting, limit: number): Share | undefined {
  const values = config.valuesOf(setting);
  const last = (values ?? config.givenToScript(setting)).at(-1);
  // `heapOptions()` has already counted JVM options.
  if (last?.value.includes('-X')) return undefined;
  if (last) {
    const { part = 1, relative, unit } = setting;
    const bytes = (relative && limit * fractionOf(last.value)) || memoryBytes(last.value, unit);
    return {
      ...last,
      label: `${part === 1 ? '' : `${part * 100} % of `}${last.name} ${last.value}`,
      bytes: bytes * part,
    };
  }
  const { imageDefault } = setting;
  if (!values || !imageDefault || !config.official || memoryBytes(imageDefault) <= limit) return undefined;
  return {
    object: config.set.object,
    path: [...config.holder.path, 'resources', 'limits', 'memory'],
    label: `the default heap of ${imageDefault}, without ${setting.settings?.[0]},`,
    bytes: memoryBytes(imageDefault),
  };
}

/** The JVM heap sizes in a container's environment variables, command and option files, for any image. */
function heapOptions(set: SetView, holder: ContainerView, config: ServerConfig | undefined, limit: number): Share[] {
  const environment = environmentOf(set, holder);
  const variables = variablesOf(set, holder)
    .filter((each) => !OF_TOOLS.test(each.name) && (config || isMeantFor(set, holder, each)))
    .map((each) => ({ ...each, value: environment.get(each.name) }));
  const words = containerCommands(set, holder)
    .flatMap((command) => command.words)
    .map(({ word, ...place }) => ({ value: word, ...place }));
  const texts = [...variables, ...words, ...(config?.files ?? [])];
  const find = (option: RegExp, size: (written: string) => number) =>
    texts.flatMap(({ value = '', object, path }) => {
      const match = value.includes('-X') ? [...value.matchAll(option)].at(-1) : undefined;
      return match ? { object, path, label: `the heap of ${match[0]}`, bytes: size(match[1]) } : [];
    });
  const byPrecedence = [
    find(/-(?:Xmx|XX:MaxHeapSize=)([\w$]+)/g, memoryBytes),
    find(/-XX:MaxRAMPercentage=([\d.]+)/g, (percent) => (limit * Number(percent)) / 100),
    find(/-Xms(\w+)/g, memoryBytes).filter(({ bytes }) => bytes >= limit),
  ];
  return byPrecedence.find((shares) => shares.length > 0) ?? [];
}

/** False for a variable that an init container or sidecar shares with the main container, as they often run no JVM. */
function isMeantFor(set: SetView, holder: ContainerView, { name, value }: ContainerInput): boolean {
  const main = serverConfigs(set).at(0)?.holder ?? set.containers.find(({ init }) => !init);
  return !main || holder === main || !variablesOf(set, main).some((each) => each.name === name && each.value === value);
}

/** Reads `25%` and `.25`; NaN for anything else. */
function fractionOf(size: string): number {
  if (size.endsWith('%')) return Number(size.slice(0, -1)) / 100;
  return /^0?\.\d+$/.test(size) ? Number(size) : NaN;
}
