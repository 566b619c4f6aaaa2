import { valuesOf } from './documents';
import { baseName } from './file-tree';
import { type Reference, isData, itemsIn } from './references';
import { type Json, map, text } from '../../../model/values/json';
import type { Source } from '../input/source';

/** @see sigs.k8s.io/kustomize api/konfig/general.go (RecognizedKustomizationFileNames) */
export const FILE_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const OF_KUSTOMIZE = 'kustomize.config.k8s.io/';
const OF_FLUX = 'kustomize.toolkit.fluxcd.io/';

/** A directory with a kustomization file, and what that file refers to. */
export interface Kustomization {
  /** The path of the directory in its tree. */
  readonly path: string;
  /** The name of the directory in reports. */
  readonly folder: string;
  readonly source: Source;
  readonly value: Json;
  /** Whether Kustomize never reads that value, because an empty document comes first. */
  readonly startsEmpty: boolean;
  /** The kustomization file, and the local files and directories that it refers to. */
  readonly links: Link[];
  /** The configurations of its generators, transformers and validators. */
  readonly plugins: Json[];
  readonly obstacles: Obstacle[];
  /** Whether an object of Flux or Argo CD in the input adds it to a build as a component. */
  isAddedComponent?: boolean;
}

/** A reference to a local file or directory. Without a path, there is no such entry. */
export interface Link extends Reference {
  readonly path?: string;
  readonly file?: Source;
  readonly kustomization?: Kustomization;
}

/** Something in a kustomization that keeps us from running Kustomize. */
export interface Obstacle extends Partial<Reference> {
  /** With `unknown-files`, we cannot tell what Kustomize would load. `several-files` means several kustomization files. */
  readonly cause: 'address' | 'outside' | 'unknown-files' | 'several-files' | 'submodule' | 'plugin' | 'helm';
  /** The file in which it is written, or the directory that has several files. */
  readonly file: string;
}

export function isKustomizationFile({ file, text: written }: Source): boolean {
  if (!FILE_NAMES.includes(baseName(file))) return false;
  const values = valuesOf(written);
  // A syntax error is reported like that of any other file.
  if (values === undefined) return false;
  const { apiVersion, kind, spec, resources } = map(values[0]);
  const hasOwnGroup = (text(apiVersion) ?? '').startsWith(OF_KUSTOMIZE);
  const hasOwnKind = /^(Kustomization|Component)$/i.test(text(kind) ?? '');
  // Kustomize's own files may omit both fields.
  if ((hasOwnGroup || apiVersion === undefined) && (hasOwnKind || kind === undefined)) return true;
  // Kustomize must get the chance to reject a misspelt field. The Kustomization of Flux is another kind of object.
  const isOtherObject = spec !== undefined || (text(apiVersion)?.startsWith(OF_FLUX) && resources === undefined);
  return !isOtherObject && (hasOwnGroup || hasOwnKind || resources !== undefined);
}

export function isComponent({ value }: Kustomization): boolean {
  return value.kind === 'Component';
}

/** Whether no field has a value, apart from a correct `apiVersion` and `kind`. An empty list is a value. */
export function isEmpty({ value }: Kustomization): boolean {
  const type: Json = { apiVersion: `${OF_KUSTOMIZE}v1beta1`, kind: 'Kustomization' };
  return Object.entries(value).every(([key, field]) => field === null || field === '' || field === type[key]);
}

/** The references that lead to nothing, each with the kustomization that has it. */
export function missingEntriesIn(top: Kustomization): Array<Reference & { readonly owner: Kustomization }> {
  const isInline = ({ mayBeInline, written }: Link): boolean => mayBeInline === true && /[\n{]|: /.test(written);
  return reachedFrom(top).flatMap((owner) =>
    owner.links.filter((link) => link.path === undefined && !isInline(link)).map((link) => ({ ...link, owner })),
  );
}

/** The names that a kustomization's own generators give to ConfigMaps and Secrets. */
export function generatedNamesOf({ value, plugins }: Kustomization): string[] {
  const configured = plugins.filter(({ kind }) => /^(ConfigMap|Secret)Generator$/.test(kind));
  const generators = [
    ...itemsIn(value, 'configMapGenerator', 'secretGenerator'),
    ...configured.map(({ metadata }) => metadata),
  ];
  return generators.flatMap((generator) => text(generator?.name) ?? []);
}

/** The kustomizations, and all that they include directly or indirectly. */
export function reachedFrom(...starts: readonly Kustomization[]): Kustomization[] {
  const reached = new Set(starts);
  for (const { links } of reached) {
    for (const { kustomization } of links) if (kustomization !== undefined) reached.add(kustomization);
  }
  return [...reached];
}

/** The links of a kustomization and of all that it includes. */
export function linksFrom(top: Kustomization): Link[] {
  return reachedFrom(top).flatMap(({ links }) => links);
}

/** The files whose objects a build contains. */
export function resourceFilesOf(top: Kustomization): Source[] {
  return [...new Set(linksFrom(top).flatMap(({ role, file }) => (role === 'resource' && file) || []))];
}

/** The files that Kustomize parses as YAML for a build. */
export function yamlFilesOf(top: Kustomization): Source[] {
  return [...new Set(linksFrom(top).flatMap(({ role, file }) => (!isData(role) && file) || []))];
}
