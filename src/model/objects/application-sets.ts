// The Applications that an ApplicationSet of Argo CD generates. See applicationset/generators and utils in Argo CD.
import { RESOURCES_FINALIZER } from './cascading-deletion';
import { type Json, isMap, list, map, text } from '../values/json';
import { selects } from '../values/selector';

export interface GeneratedApplication {
  /** It keeps the placeholders whose values the manifests do not show. */
  readonly application: Json;
  /** The generators that may yield it any number of times, such as one that lists the clusters. */
  readonly unreadGenerators: readonly Json[];
}

/** The directories of the repository that fit a pattern such as `apps/*`, written from its root. */
export type FindDirectories = (pattern: string) => readonly string[];

/** What a generator yields for one Application. The parameters have flat keys, such as `path.basename`. */
interface Yield {
  readonly parameters: Readonly<Record<string, string>>;
  readonly unreadGenerators: readonly Json[];
}

export const PLACEHOLDER = /\{\{-?\s*(.*?)\s*-?\}\}/g;

/** The functions of Go templates that names and paths usually pass through. */
const FUNCTIONS = new Map<string, (value: string, ...args: string[]) => string>([
  ['lower', (value) => value.toLowerCase()],
  ['normalize', normalized],
  ['replace', (value, from, to) => value.replaceAll(from, () => to)],
  ['trimPrefix', (value, prefix) => (value.startsWith(prefix) ? value.slice(prefix.length) : value)],
]);

export function applicationsOf(set: Json, findDirectories: FindDirectories): GeneratedApplication[] {
  const { generators, syncPolicy } = map(set.spec);
  const isPatched = patchesDeletion(set);
  const template = merged(set.spec?.template, isPatched && { spec: { syncPolicy: { automated: { prune: true } } } });
  const finalizers = syncPolicy?.preserveResourcesOnDeletion === true && !isPatched ? [] : [RESOURCES_FINALIZER];
  return (list(generators).length > 0 ? list(generators) : [{}]).map(map).flatMap((generator) => {
    const ownTemplate = Object.values<Json>(generator).find((each) => isMap(each?.template))?.template;
    return yieldsOf(generator, findDirectories).map(({ parameters, unreadGenerators }) => {
      const { metadata, spec } = map(filled(merged(template, ownTemplate), parameters));
      const hasFinalizers = list(metadata?.finalizers).length > 0;
      const application = {
        kind: 'Application',
        metadata: { ...map(metadata), ...(!hasFinalizers && { finalizers }) },
        spec,
      };
      return { application, unreadGenerators };
    });
  });
}

/** Whether the `templatePatch` may make the Applications delete objects. It is a Go template, and is not evaluated. */
export function patchesDeletion({ spec }: Json): boolean {
  return /prune|finalizers/.test(text(spec?.templatePatch) ?? '');
}

/** The patterns of all files generators, with `*` for each placeholder. */
export function filePatternsOf(spec: Json): string[] {
  return list(spec?.generators).flatMap((generator) => [
    ...list(generator?.git?.files).flatMap((each) => text(each?.path)?.replace(PLACEHOLDER, '*') || []),
    ...filePatternsOf(generator?.matrix ?? generator?.merge),
  ]);
}

function yieldsOf(generator: Json, findDirectories: FindDirectories): Yield[] {
  const all = unselectedYieldsOf(generator, findDirectories);
  if (!isMap(generator.selector)) return all;
  return all.filter((each) => each.unreadGenerators.length > 0 || selects(generator.selector, each.parameters));
}

function unselectedYieldsOf(generator: Json, findDirectories: FindDirectories): Yield[] {
  const { list: ofList, git, matrix } = generator;
  const read = (parameters: Yield['parameters']): Yield => ({ parameters, unreadGenerators: [] });
  const unread = (parameters: Yield['parameters']): Yield => ({ parameters, unreadGenerators: [generator] });
  if (Array.isArray(ofList?.elements) && !ofList.elementsYaml) return ofList.elements.map(flattened).map(read);
  if (list(matrix?.generators).length === 2) return combinations(matrix.generators.map(map), findDirectories);
  if (list(git?.directories).length > 0 && !JSON.stringify(git.directories).includes('{{')) {
    return directoriesOf(git, findDirectories).map((directory) => read(parametersOfDirectory(directory, git)));
  }
  // Any directory that fits the pattern may have such a file.
  const folders = list(git?.files).flatMap((each) => text(each?.path)?.replace(/\/?[^/]*$/, '') || []);
  if (folders.length === 0) return [unread({})];
  return folders.map((folder) => folder.replaceAll('**', '*')).map((path) => unread({ path, 'path.path': path }));
}

/** The second generator of a matrix may use the parameters of the first. */
function combinations([first, second]: readonly Json[], findDirectories: FindDirectories): Yield[] {
  return yieldsOf(first, findDirectories).flatMap((one) =>
    yieldsOf(filled(second, one.parameters), findDirectories).map((other) => ({
      parameters: { ...other.parameters, ...one.parameters },
      unreadGenerators: [...one.unreadGenerators, ...other.unreadGenerators],
    })),
  );
}

function directoriesOf({ directories }: Json, findDirectories: FindDirectories): string[] {
  const [found, excluded] = [false, true].map((isExcluded) => {
    const entries = list(directories).filter((each) => (each?.exclude === true) === isExcluded);
    return new Set(entries.flatMap((each) => (text(each?.path) ? findDirectories(each.path) : [])));
  });
  return [...found.difference(excluded)];
}

/** The parameters have other names with `goTemplate: true`, and these are those of both kinds of template. */
function parametersOfDirectory(path: string, { pathParamPrefix, values }: Json): Yield['parameters'] {
  const segments = path.split('/');
  const basename = segments.at(-1)!;
  const key = text(pathParamPrefix) ? `${pathParamPrefix}.path` : 'path';
  const ofPath = {
    [key]: path,
    ...flattened({ [key]: { path, basename, basenameNormalized: normalized(basename), segments } }),
    ...Object.fromEntries(segments.map((segment, i) => [`${key}[${i}]`, segment])),
  };
  return { ...ofPath, ...flattened({ values: filled(map(values), ofPath) }) };
}

function flattened(value: Json): Record<string, string> {
  const entriesOf = ([key, each]: [string, Json]): Array<[string, string]> =>
    typeof each === 'object' && each !== null
      ? Object.entries(each).flatMap(([inner, item]) => entriesOf([`${key}.${inner}`, item]))
      : [[key, String(each ?? '')]];
  return Object.fromEntries(Object.entries(map(value)).flatMap(entriesOf));
}

/** The fields that the template of a generator sets override those of the ApplicationSet. */
function merged(base: Json, override: Json): Json {
  if (!isMap(base) || !isMap(override)) return override || base;
  const keys = new Set([...Object.keys(base), ...Object.keys(override)]);
  return Object.fromEntries([...keys].map((key) => [key, merged(base[key], override[key])]));
}

function filled(value: Json, parameters: Yield['parameters']): Json {
  if (typeof value === 'string') return value.replace(PLACEHOLDER, (_, inner) => evaluated(inner, parameters));
  if (Array.isArray(value)) return value.map((each) => filled(each, parameters));
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, filled(each, parameters)]));
}

/** An expression that cannot be evaluated stays a placeholder, in one spelling and with what is known of its input. */
function evaluated(expression: string, parameters: Yield['parameters']): string {
  const [head, ...calls] = expression.split('|').map((part) => part.trim());
  const key = head.replace(/^index\s+(\S+)\s+"?([\w.-]+)"?$/, '$1.$2').replace(/^\.+/, '');
  if (!Object.hasOwn(parameters, key)) return `{{${[key, ...calls].join('|')}}}`;
  let value = parameters[key];
  for (const call of calls) {
    const [name, ...args] = call.match(/"[^"]*"|\S+/g) ?? [''];
    const apply = FUNCTIONS.get(name);
    const hasLiteralArguments = args.length + 1 === apply?.length && args.every((each) => each.startsWith('"'));
    if (!hasLiteralArguments) return `{{"${parameters[key]}"|${calls.join('|')}}}`;
    value = apply(value, ...args.map((each) => each.slice(1, -1)));
  }
  return value;
}

function normalized(name: string): string {
  const allowed = name.toLowerCase().replace(/[^-a-z0-9.]/g, '-');
  return allowed.replace(/^[-.]+|(?<![-.])[-.]+$/g, '');
}
