import { existsSync, readFileSync, statSync, writeFileSync } from 'fs';
import { join } from 'path';
import { parseAllDocuments } from 'yaml';
import type { Checkout } from './checkout';
import { kustomizeBinary } from '../../../harness/build/renderers';

export const KUSTOMIZATION_FILES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

/** The fields that make Kustomize run another program. */
const PLUGIN_FIELDS = ['generators', 'validators', 'helmCharts', 'helmGlobals', 'helmChartInflationGenerator'];
/** The fields whose entries may be other kustomizations. */
const INCLUDING_FIELDS = ['resources', 'bases', 'components', 'transformers'];
/** The fields whose entries may name a file, directly or in `path`. */
const FILE_FIELDS = ['crds', 'configurations', 'patches', 'patchesStrategicMerge', 'patchesJson6902', 'replacements'];

/** A URL or the address of a Git repository. A generator's file may have a key before it. */
const REMOTE = /^([\w.-]+=)?(\w+:\/\/|git::|[\w-]+@[\w.-]+[:/]|github\.com[:/])/i;

type Fields = Record<string, any>;

export function renderKustomization(checkout: Checkout, path: string): string {
  const folder = checkout.path(path);
  makeSelfContained(checkout, folder);
  return checkout.run(kustomizeBinary(), ['build', '--load-restrictor=LoadRestrictionsNone', folder]);
}

/** The kustomization without anything that needs the network or a plugin. */
export function selfContained(original: Fields): Fields {
  const kustomization = structuredClone(original);
  for (const field of PLUGIN_FIELDS) delete kustomization[field];
  if (isRemote(kustomization.openapi)) delete kustomization.openapi;
  removeRemoteEntries(kustomization, [...INCLUDING_FIELDS, ...FILE_FIELDS]);
  const generators = [...(kustomization.configMapGenerator ?? []), ...(kustomization.secretGenerator ?? [])];
  for (const generator of generators) removeRemoteEntries(generator, ['files', 'envs']);
  // Kustomize refuses a file without any field.
  kustomization.resources ??= [];
  return kustomization;
}

/** Rewrites the kustomization in the folder, and all that it includes. */
function makeSelfContained(checkout: Checkout, folder: string): void {
  const name = KUSTOMIZATION_FILES.find((candidate) => existsSync(join(folder, candidate)));
  if (name === undefined) throw new Error(`${folder} has no kustomization`);
  const file = checkout.path(folder, name);
  const [document] = parseAllDocuments(readFileSync(file, 'utf8'), { merge: true, uniqueKeys: false });
  const kustomization = selfContained(document?.toJS() ?? {});
  writeFileSync(file, JSON.stringify(kustomization));

  const included: string[] = INCLUDING_FIELDS.flatMap((field) => kustomization[field] ?? []);
  for (const entry of included.filter((each) => existsSync(join(folder, each)))) {
    const path = checkout.path(folder, entry);
    if (statSync(path).isDirectory()) makeSelfContained(checkout, path);
  }
}

function removeRemoteEntries(owner: Fields, fields: readonly string[]): void {
  for (const field of fields) {
    if (owner[field]) owner[field] = owner[field].filter((entry: string | Fields) => !isRemote(entry));
  }
}

function isRemote(entry: string | Fields | undefined): boolean {
  return REMOTE.test(typeof entry === 'string' ? entry : (entry?.path ?? ''));
}
