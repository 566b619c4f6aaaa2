// Knows everything that Kustomize loads for one kustomization. A stranger may have written it, so nothing may be missed.
import { pluginsIn } from './documents';
import { type Json, isMap, list } from '../../../model/values/json';

/**
 * What Kustomize does with a path. It accepts a directory or a Git repository only for the first three. `secret` is
 * data whose path is never printed, because people write passwords there by mistake.
 */
export type Role = 'resource' | 'component' | 'plugin' | 'patch' | 'settings' | 'data' | 'secret';

export interface Reference {
  readonly role: Role;
  /** A path or an address, or inline YAML where that is allowed. */
  readonly written: string;
  readonly mayBeInline?: boolean;
}

/** Returns what to write in the place of a reference. */
export type Replace = (reference: Reference) => string;

/** A field with references. In its path, `*` stands for each item of a list. A `keyed` entry may be `key=path`. */
type Field = readonly [path: string, role: Role, form?: 'inline' | 'keyed'];

const PLUGIN_LISTS = ['generators', 'transformers', 'validators'];

/** @see sigs.k8s.io/kustomize/api types/kustomization.go, internal/target/kusttarget.go */
const KUSTOMIZATION_FIELDS: readonly Field[] = [
  ['resources.*', 'resource'],
  ['bases.*', 'resource'],
  ['components.*', 'component'],
  ...PLUGIN_LISTS.map((name): Field => [`${name}.*`, 'plugin', 'inline']),
  ['patchesStrategicMerge.*', 'patch', 'inline'],
  ['patches.*.path', 'patch'],
  ['patchesJson6902.*.path', 'patch'],
  ['crds.*', 'settings'],
  ['configurations.*', 'settings'],
  ['replacements.*.path', 'settings'],
  ['openapi.path', 'settings'],
  ...generatorFields('configMapGenerator.*.', 'data'),
  ['helmCharts.*.valuesFile', 'data'],
  ['helmCharts.*.additionalValuesFiles.*', 'data'],
  ...generatorFields('secretGenerator.*.', 'secret'),
];

/** @see sigs.k8s.io/kustomize/api internal/builtins */
const TRANSFORMER_FIELDS: readonly Field[] = [
  ['path', 'patch'],
  ['paths.*', 'patch', 'inline'],
  ['replacements.*.path', 'settings'],
  ['targetFilePath', 'settings'],
];

const FILE_ADDRESS = /^https?:/i;
/** @see sigs.k8s.io/kustomize/api internal/git/repospec.go (extractHost) */
const REPOSITORY_ADDRESS = /^(?:git::|gh:|[a-z][a-z0-9+.-]*:\/\/|[a-z][a-z0-9-]*@[^/:]*[/:]|github\.com[/:])/i;

/** The fields that cannot change a path in the configuration of a plugin. */
const KEEP_PATHS = new Set(
  [
    ...['apiVersion', 'kind', 'metadata', 'resources', 'bases'],
    ...['namespace', 'namePrefix', 'nameSuffix', 'commonLabels', 'commonAnnotations'],
  ].map(folded),
);

/** A copy of a kustomization with other references. */
export function withReferences(kustomization: Json, replace: Replace): Json {
  return replacedIn(kustomization, KUSTOMIZATION_FIELDS, replace);
}

/** A copy of the configuration of a built-in generator or transformer with other references. */
export function withPluginReferences(plugin: Json, replace: Replace): Json {
  const ofGenerator = generatorFields('', plugin.kind === 'ConfigMapGenerator' ? 'data' : 'secret');
  return replacedIn(plugin, [...TRANSFORMER_FIELDS, ...ofGenerator], replace);
}

/** Lists the references that one of the two functions above replaces, so that exactly those are vetted. */
export function referencesIn(value: Json, visit: typeof withReferences): Reference[] {
  const references: Reference[] = [];
  visit(value, (reference) => {
    references.push(reference);
    return reference.written;
  });
  return references;
}

/** Kustomize runs the inline plugins of a list before the others. That order must survive if they are moved to files. */
export function withInlinePluginsFirst(kustomization: Json): Json {
  const isInline = (entry: Json): boolean => typeof entry === 'string' && pluginsIn(entry) !== undefined;
  const sorted = (entries: Json): Json =>
    Array.isArray(entries) ? [...entries.filter(isInline), ...entries.filter((entry) => !isInline(entry))] : entries;
  return PLUGIN_LISTS.reduce((value, name) => changedAt(value, [name], sorted), kustomization);
}

/** Whether Kustomize would download a reference. It tries that even if a local file has the same name. */
export function isAddress({ role, written }: Reference): boolean {
  return FILE_ADDRESS.test(written) || (acceptsDirectory(role) && REPOSITORY_ADDRESS.test(written));
}

export function acceptsDirectory(role: Role): boolean {
  return role === 'resource' || role === 'component' || role === 'plugin';
}

/** Whether a file is the input of a generator, which may have any content and is often not committed. */
export function isData(role: Role): boolean {
  return role === 'data' || role === 'secret';
}

export function usesHelm(kustomization: Json): boolean {
  return itemsIn(kustomization, 'helmCharts', 'helmChartInflationGenerator').length > 0;
}

/** Whether a kustomization that holds the configurations of plugins may change which files those plugins load. */
export function mayChangePaths(kustomization: Json): boolean {
  return Object.keys(kustomization).some((key) => !KEEP_PATHS.has(folded(key)));
}

/** The items of the lists with these names. */
export function itemsIn(holder: Json, ...names: readonly string[]): Json[] {
  return names.flatMap((name) => keysFor(holder, name)).flatMap((key) => list(holder[key]));
}

/** A mapping with only one field of another, in all spellings of its name. */
export function onlyField(holder: Json, name: string): Json {
  return Object.fromEntries(keysFor(holder, name).map((key) => [key, holder[key]]));
}

/** Kustomize decodes its files with Go's JSON package, for which `Resources` and even `reſources` mean `resources`. */
function keysFor(holder: Json, name: string): string[] {
  const wanted = folded(name);
  return isMap(holder) ? Object.keys(holder).filter((key) => folded(key) === wanted) : [];
}

function folded(key: string): string {
  return key.toUpperCase().toLowerCase();
}

function generatorFields(prefix: string, role: Role): Field[] {
  return [
    [`${prefix}files.*`, role, 'keyed'],
    [`${prefix}envs.*`, role],
    [`${prefix}env`, role],
  ];
}

function replacedIn(holder: Json, fields: readonly Field[], replace: Replace): Json {
  let result = holder;
  for (const [path, role, form] of fields) {
    const replacePath = (written: string): string =>
      written === '' ? written : replace({ role, written, mayBeInline: form === 'inline' });
    result = changedAt(result, path.split('.'), (entry) => {
      if (typeof entry !== 'string') return entry;
      return form === 'keyed' ? withKeyKept(entry, replacePath) : replacePath(entry);
    });
  }
  return result;
}

/** Without a key, the name of the file is the key. Kustomize refuses an entry with several equals signs. */
function withKeyKept(entry: string, replacePath: (written: string) => string): string {
  const at = entry.lastIndexOf('=');
  const key = at < 0 ? entry.slice(entry.lastIndexOf('/') + 1) : entry.slice(0, at);
  return `${key}=${replacePath(entry.slice(at + 1))}`;
}

function changedAt(value: Json, [step, ...rest]: readonly string[], change: (value: Json) => Json): Json {
  if (step === undefined) return change(value);
  if (step === '*') return Array.isArray(value) ? value.map((item) => changedAt(item, rest, change)) : value;
  const changed = keysFor(value, step).map((key) => [key, changedAt(value[key], rest, change)]);
  return changed.length === 0 ? value : { ...value, ...Object.fromEntries(changed) };
}
