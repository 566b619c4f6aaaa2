import { CHECK_STDIN } from './input-rules';
import { type AddedLabels, labelsOf } from './kustomize-labels';
import type { Source } from './source';
import { type Json, list, map, text } from '../../model/values/json';
import type { InputProblem } from '../../model/yaml/input-problem';
import { readDocument } from '../../model/yaml/read-document';
import { causing } from '../../text/message';

/** The rule id of the notice that the input consists of Kustomize sources. */
export const KUSTOMIZED = 'input-kustomization';
const NAME = /^(?:kustomization\.ya?ml|Kustomization)$/;
const OF_KUSTOMIZE = 'kustomize.config.k8s.io/';

/** How kustomizations affect the other sources. */
export interface Kustomized {
  readonly all: readonly Kustomization[];
  /** The kustomizations that no other one includes. */
  readonly tops: readonly Kustomization[];
  /** The directories that the user should build. */
  readonly toBuild: readonly string[];
  /** The files that are listed as resources. */
  readonly resources: ReadonlySet<Source>;
  /** The files that become the content of a generated ConfigMap or Secret. */
  readonly data: ReadonlySet<Source>;
  /** The patch files, which contain only a part of an object that another file defines. */
  readonly patches: ReadonlySet<Source>;
  /** The labels that Kustomize adds to the objects of each file, in the order in which it adds them. */
  readonly labels: ReadonlyMap<Source, readonly AddedLabels[]>;
  /** The advice to check the built output, placed at the kustomization to build; undefined without one. */
  readonly notice?: { readonly source: Source; readonly problem: InputProblem };
}

export interface Kustomization {
  readonly source: Source;
  readonly folder: string;
  readonly value: Json;
}

/**
 * Finds the sources that are input to a kustomization rather than final manifests.
 *
 * @see sigs.k8s.io/kustomize api/konfig/general.go (RecognizedKustomizationFileNames), api/types/kustomization.go (Kustomization)
 */
export function kustomized(sources: readonly Source[]): Kustomized {
  const found = kustomizationsIn(sources);
  if (found.length === 0) {
    return {
      all: [],
      tops: [],
      toBuild: [],
      resources: new Set(),
      data: new Set(),
      patches: new Set(),
      labels: new Map(),
    };
  }
  const applied = new Set(found.flatMap(resourcePathsOf));
  const resources = new Set(sources.filter(({ file }) => applied.has(normal(file))));
  const [patches, data] = [patchFilesOf, dataFilesOf].map((filesOf) => {
    const files = new Set(found.flatMap(filesOf));
    return new Set(sources.filter((source) => files.has(normal(source.file)) && !resources.has(source)));
  });
  const tops = found.filter(({ folder }) => !applied.has(folder));
  const overlays = tops.filter(({ value }) => value.kind !== 'Component');
  const top = tops[0] ?? found[0];
  const folders = found.length > 1 ? `this directory and ${found.length - 1} more contain` : 'this directory contains';
  const without =
    patches.size > 0
      ? `, without ${patches.size === 1 ? 'the patch that is' : `the ${patches.size} patches that are`} listed there`
      : '';
  return {
    all: found,
    tops,
    toBuild: (overlays.length > 0 ? overlays : [top]).map(({ folder }) => folder),
    resources,
    data,
    patches,
    labels: labelled(sources, found, applied),
    notice: {
      source: top.source,
      problem: {
        id: KUSTOMIZED,
        message: causing(
          `${folders} Kustomize sources, which are read as they are written${without}`,
          'the manifests that are applied may have different names, namespaces, labels and values',
        ),
        fix: `pass the output of Kustomize instead: ${buildCommand(top.folder)}`,
      },
    },
  };
}

/** The labels that each source gets from its kustomization and the overlays above it. Of several overlays, the first counts. */
function labelled(
  sources: readonly Source[],
  found: readonly Kustomization[],
  applied: ReadonlySet<string>,
): Map<Source, readonly AddedLabels[]> {
  const labels = new Map<Source, readonly AddedLabels[]>();
  const files = new Map(sources.map((source) => [normal(source.file), source]));
  const byFolder = new Map(found.map((each) => [each.folder, each]));
  const seen = new Set<Kustomization>();
  const visit = (each: Kustomization, outer: readonly AddedLabels[]) => {
    if (seen.size === seen.add(each).size) return;
    const added = [...labelsOf(each.value), ...outer];
    for (const path of resourcePathsOf(each)) {
      const [file, folder] = [files.get(path), byFolder.get(path)];
      if (file && !labels.has(file)) labels.set(file, added);
      if (folder) visit(folder, added);
    }
  };
  for (const each of found) if (!applied.has(each.folder)) visit(each, []);
  return labels;
}

export function kustomizationsIn(sources: readonly Source[]): Kustomization[] {
  return sources.flatMap((source) => kustomizationOf(source) ?? []);
}

function kustomizationOf(source: Source): Kustomization | undefined {
  // A file at the top of a git revision is called `main:kustomization.yaml`.
  const at = source.file.replace(/[\\:]/g, '/').lastIndexOf('/') + 1;
  if (!NAME.test(source.file.slice(at))) return undefined;
  const value = valueOf(source.text);
  // Flux also has a Kustomization kind, so check apiVersion. Kustomize's own files may omit both fields.
  const { apiVersion = OF_KUSTOMIZE, kind = 'Kustomization' } = value;
  if (!(text(apiVersion) ?? '').startsWith(OF_KUSTOMIZE) || !['Kustomization', 'Component'].includes(kind)) {
    return undefined;
  }
  return { source, folder: normal(source.file.slice(0, at)), value };
}

/** Parse errors are reported elsewhere. */
function valueOf(written: string): Json {
  try {
    return map(readDocument(written).value);
  } catch {
    return { kind: '' };
  }
}

export function resourcePathsOf({ folder, value }: Kustomization): string[] {
  return paths(folder, [value.resources, value.bases, value.components].flatMap(list));
}

/** The patch files. A value with line breaks is an inline patch. */
export function patchFilesOf({ folder, value }: Kustomization): string[] {
  const named = [value.patches, value.patchesJson6902].flatMap(list).map((patch) => text(patch) ?? map(patch).path);
  return paths(folder, [...named, ...list(value.patchesStrategicMerge)]);
}

/** An entry of a generator's `files` is a path, or `key=path`. */
function dataFilesOf({ folder, value }: Kustomization): string[] {
  const entries = [value.configMapGenerator, value.secretGenerator].flatMap(list).flatMap((each) => list(each?.files));
  return paths(
    folder,
    entries.map((entry) => text(entry)?.replace(/^[^=]*=/, '')),
  );
}

/** The command that checks the output of a kustomization. */
export function buildCommand(folder: string): string {
  return `kustomize build ${argument(folder)} | ${CHECK_STDIN}`;
}

/** Resolves the paths that a kustomization lists. */
export function paths(folder: string, named: readonly unknown[]): string[] {
  const joined = (path: string): string => (folder.endsWith(':') ? folder + normal(path) : normal(`${folder}/${path}`));
  return named.flatMap((path) => text(path) ?? []).map(joined);
}

/** Normalizes a path by resolving its `.` and `..` segments, without accessing the file system. */
export function normal(path: string): string {
  const parts: string[] = [];
  for (const part of path.replace(/\\/g, '/').split('/')) {
    if (part === '..' && !['..', '', undefined].includes(parts.at(-1))) parts.pop();
    else if (part !== '.' && (part !== '' || (parts.length === 0 && path.startsWith('/')))) parts.push(part);
  }
  return parts.join('/') || '.';
}

function argument(folder: string): string {
  const path = folder.startsWith('-') ? `./${folder}` : folder;
  return /^[\w./-]+$/.test(path) ? path : `'${path.replace(/'/g, "'\\''")}'`;
}
