import { parse as parseYaml } from 'yaml';
import { ServerText } from './server-text';
import { Advice } from '../../../src/dns/advice/advice';
import { deliver, Format } from '../../../src/dns/advice/deliver';
import { Rendered } from '../../../src/dns/advice/delivery/rendered';
import { chartOf } from '../../../src/dns/advice/helm-servers';
import { renderHelmServers } from '../../../src/dns/advice/helm-template';
import { kubernetesDomains } from '../../../src/dns/advice/kubernetes-domain';
import { shortened } from '../../../src/dns/advice/remedy';
import { patchCache } from '../../../src/model/corefile/edit';
import { parse } from '../../../src/model/corefile/parse';
import { print } from '../../../src/model/corefile/print';
import { blocksServing, directives } from '../../../src/model/corefile/server-block';
import { zoneOf } from '../../../src/model/corefile/zone';

/** A cluster's DNS configuration after the generated files are applied. Unchanged parts are absent. */
export interface Applied {
  readonly coreDns?: ServerText;
  /** The Corefile of NodeLocal DNSCache. */
  readonly nodeLocal?: string;
}

/** Extracts the Corefiles from a generated file, keyed by ConfigMap name, or by `MAIN` if the file names none. */
type Reader = (file: Rendered, advice: Advice, current: string) => Readonly<Record<string, string>>;

const MAIN = '';
const CUSTOM = 'coredns-custom';

interface Operation {
  readonly op: string;
  readonly path: string;
  readonly value: string;
}

/** The value of `/data/Corefile` after a JSON patch. */
function patched(operations: readonly Operation[], current: string): string {
  return operations.reduce((text, { op, path, value }) => {
    if (path !== '/data/Corefile') throw new Error(`the patch touches ${path}`);
    if (op === 'test' && value !== text) throw new Error('the patch tests another text than the present one');
    return op === 'replace' ? value : text;
  }, current);
}

/** The current Corefile in the named ConfigMap, which belongs to either CoreDNS or NodeLocal DNSCache. */
function currentOf({ nodeLocalEdit }: Advice, name: string, current: string): string {
  return name === nodeLocalEdit?.name ? nodeLocalEdit.current.corefile : current;
}

/** The Corefile that the Helm chart renders from these values, according to our model of its template. */
function rendered(values: string, { platform }: Advice, current: string): string {
  return renderHelmServers(parseYaml(values), chartOf(platform.delivery, kubernetesDomains(parse(current))));
}

/** Replaces the cache directive with `block` as kubespray's template does, indenting all lines but the first. */
function withCacheBlock(block: string, { zones }: Advice, current: string): string {
  const file = parse(current);
  const [cache] = blocksServing(file, zoneOf(zones[0])).flatMap((each) => directives(each, 'cache'));
  return print(file, [
    { start: cache.name.start, end: cache.tokens.at(-1)!.end, text: block.trimEnd().replace(/\n/g, '\n    ') },
  ]);
}

/** The Corefile that OpenShift's DNS operator renders for `spec.cache.negativeTTL`. */
function fromOperator(
  { spec }: { spec: { cache: { negativeTTL: string } } },
  { zones }: Advice,
  current: string,
): string {
  const result = patchCache(current, shortened(zones, Number(/^(\d+)s$/.exec(spec.cache.negativeTTL)![1])));
  if (result.refusal) throw new Error(result.refusal.message);
  return result.text;
}

const configMap: Reader = ({ text }) => {
  const { metadata, data } = parseYaml(text);
  return { [metadata.name]: data.Corefile };
};

const READERS: Readonly<Partial<Record<Format, Reader>>> = {
  'configmap': configMap,
  'strategic-merge': configMap,
  'json-patch': ({ fileName, text }, advice, current) => {
    const name = fileName.replace(/\.patch\.json$/, '');
    return { [name]: patched(JSON.parse(text), currentOf(advice, name, current)) };
  },
  'kustomize': ({ text }, advice, current) =>
    Object.fromEntries(
      parseYaml(text).patches.flatMap(({ target: { kind, name }, patch }: any) => {
        if (kind === 'DNS') return [[MAIN, fromOperator(parseYaml(patch), advice, current)]];
        return name === CUSTOM ? [] : [[name, patched(JSON.parse(patch), currentOf(advice, name, current))]];
      }),
    ),
  'merge-patch': ({ text }, advice, current) => ({ [MAIN]: fromOperator(JSON.parse(text), advice, current) }),
  'corefile': ({ fileName, text }) => ({ [fileName.replace(/\.Corefile$/, '')]: text }),
  'eks-configuration-values': ({ text }) => ({ [MAIN]: JSON.parse(text).corefile }),
  'helm-values': ({ text }, advice, current) => ({ [MAIN]: rendered(text, advice, current) }),
  'helm-chart-config': ({ text }, advice, current) => ({
    [MAIN]: rendered(parseYaml(text).spec.valuesContent, advice, current),
  }),
  'kops': ({ text }, { nodeLocalEdit }) => {
    const { externalCoreFile, nodeLocalDNS } = parseYaml(text).spec.kubeDNS;
    return {
      ...(externalCoreFile && { [MAIN]: externalCoreFile }),
      ...(nodeLocalDNS && { [nodeLocalEdit!.name]: nodeLocalDNS.externalCoreFile }),
    };
  },
  'k0s': ({ text }) => {
    const [{ target, patch }] = parseYaml(text).spec.network.coreDNS.patches;
    return { [target.name]: parseYaml(patch.content).data.Corefile };
  },
  'kubespray': ({ text }, advice, current) => ({
    [MAIN]: withCacheBlock(parseYaml(text).coredns_default_zone_cache_block, advice, current),
  }),
  'dns-operator': ({ text }, advice, current) => ({ [MAIN]: fromOperator(parseYaml(text), advice, current) }),
};

/** The data that a file adds to the ConfigMap `coredns-custom`, or undefined for other formats. */
function customOf(format: Format, { fileName, text }: Rendered): Record<string, string> | undefined {
  if (fileName.endsWith('.server')) return { [fileName]: text };
  if (format !== 'kustomize') return fileName.startsWith(CUSTOM) ? parseYaml(text).data : undefined;
  const ofCustom = parseYaml(text).patches.find(({ target }: any) => target.name === CUSTOM);
  return ofCustom && parseYaml(ofCustom.patch).data;
}

/** A change to NodeLocal DNSCache is a separate file, which may be a ConfigMap or a JSON patch instead of the format. */
function readerOf({ object, text }: Rendered, format: Format): Reader {
  if (object?.kind === 'ConfigMap') return configMap;
  return READERS[text.startsWith('[') ? 'json-patch' : format]!;
}

/**
 * Computes the resulting DNS configuration from the same generated files that a user would apply.
 *
 * @param current the present Corefile of CoreDNS
 */
export function applied(advice: Advice, format: Format, current: string): Applied {
  const files = deliver(advice, format);
  const custom = files.map((file) => customOf(format, file)).find(Boolean);
  const withCorefiles = files.filter((file) => format === 'kustomize' || !customOf(format, file));
  const texts: Record<string, string> = Object.assign(
    {},
    ...withCorefiles.map((file) => readerOf(file, format)(file, advice, current)),
  );
  const nodeLocal = advice.nodeLocalEdit && texts[advice.nodeLocalEdit.name];
  const corefile = texts[MAIN] ?? (advice.edit && texts[advice.edit.name]);
  return {
    ...(custom && { coreDns: { corefile: current, custom } }),
    ...(corefile !== undefined && { coreDns: { corefile } }),
    ...(nodeLocal !== undefined && { nodeLocal }),
  };
}
