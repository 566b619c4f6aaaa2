// Our files have no mark, so a file counts as someone else's only if it has something that we never write.
import { loadAll } from 'js-yaml';
import type { Rendered } from './delivery/rendered';
import { isBlockOfPatch } from '../../model/dns-keys/foreign-keys';
import { isCustomDns, isDnsChartConfig } from '../../model/objects/hosts/cluster-dns-config';
import { type Json, isMap, list, map, text } from '../../model/values/json';

/** A file that writing ours would replace or break. */
export interface ForeignFile {
  readonly fileName: string;
  /** Continues a sentence that begins with the path of the file. */
  readonly message: string;
  readonly fix: string;
}

/** Returns the text of a file in the directory, or undefined if there is none. */
type Reader = (fileName: string) => string | undefined;

const COMPONENT = 'kustomization.yaml';
/** Kustomize refuses a directory that has two kustomization files. */
const OTHER_KUSTOMIZATIONS = ['kustomization.yml', 'Kustomization'];
const COMPONENT_KEYS = ['apiVersion', 'kind', 'patches', 'replacements'];
/** The keys that our values for the chart of CoreDNS have only for some Corefiles. */
const CHART_VALUES = ['servers', 'extraConfig', 'zoneFiles'];

/** Finds the first file of someone else that writing these files would replace. */
export function foreignFile(files: readonly Rendered[], read: Reader): ForeignFile | undefined {
  for (const file of files) {
    const found = file.fileName === COMPONENT ? foreignKustomization(read) : foreignContent(file, read(file.fileName));
    if (found) return found;
  }
  return undefined;
}

function foreignKustomization(read: Reader): ForeignFile | undefined {
  const fix = 'choose a directory of its own, and add that to components in your kustomization';
  const other = OTHER_KUSTOMIZATIONS.find((name) => read(name) !== undefined);
  if (other) return { fileName: other, message: 'is a kustomization, and Kustomize refuses a directory with two', fix };
  const documents = documentsIn(read(COMPONENT) ?? '');
  if (documents?.every(isOurComponent)) return undefined;
  return { fileName: COMPONENT, message: 'is not the component of a DNS patch, and would be overwritten', fix };
}

function isOurComponent(kustomization: Json): boolean {
  const patches = list(kustomization.patches);
  const isOurPatch = (each: Json): boolean =>
    typeof each?.patch === 'string' && each.target?.version === 'v1' && ['ConfigMap', 'DNS'].includes(each.target.kind);
  return (
    kustomization.kind === 'Component' &&
    keysBeyond(kustomization, COMPONENT_KEYS).length === 0 &&
    patches.length > 0 &&
    patches.every(isOurPatch)
  );
}

/** Only YAML is compared. Users are told to merge their values into the JSON for EKS anew after each change. */
function foreignContent({ fileName, text: ours }: Rendered, existing: string | undefined): ForeignFile | undefined {
  if (existing === undefined || existing === ours || !/\.ya?ml$/.test(fileName)) return undefined;
  const [written] = documentsIn(ours)!;
  const [lost] = (documentsIn(existing) ?? []).filter(isMap).flatMap((each) => neverWritten(each, written));
  if (lost === undefined) return undefined;
  return {
    fileName,
    message: `has ${lost}, which no DNS patch writes, and would be overwritten`,
    fix: 'choose a directory of its own',
  };
}

/** The parts of an existing document that no version of our own has. */
function neverWritten(existing: Json, ours: Json): string[] {
  const asKeys = (keys: readonly string[]): string[] => keys.map((key) => `the key ${key}`);
  if (existing.kind !== undefined && (existing.kind !== ours.kind || existing.metadata?.name !== ours.metadata?.name)) {
    return [`the ${existing.kind} ${existing.metadata?.name ?? ''}`.trim()];
  }
  if (isCustomDns(ours)) {
    const withOurMetadata = { ...ours, data: existing.data };
    return asKeys(Object.keys(map(existing.data)).filter((key) => !isBlockOfPatch(withOurMetadata, key)));
  }
  if (isDnsChartConfig(ours)) {
    const [values] = documentsIn(text(existing.spec?.valuesContent) ?? '') ?? [];
    return asKeys(keysBeyond(values, CHART_VALUES));
  }
  // A whole ConfigMap has whatever keys the cluster's had.
  if (ours.kind !== undefined) return [];
  return asKeys(keysBeyond(existing, 'servers' in ours ? CHART_VALUES : Object.keys(ours)));
}

function keysBeyond(value: Json, known: readonly string[]): string[] {
  return Object.keys(map(value)).filter((key) => !known.includes(key));
}

/** The documents that are not empty, or undefined if the text is no YAML. */
function documentsIn(yaml: string): Json[] | undefined {
  try {
    return loadAll(yaml).filter((document) => document !== null && document !== undefined);
  } catch {
    return undefined;
  }
}
