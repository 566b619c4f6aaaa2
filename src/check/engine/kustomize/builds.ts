import { overlaysOf } from './gitops';
import { applyPatch } from './patches';
import { applyReplacement, applyVariables } from './replacements';
import { type Gap, type Resource, Targets } from './resource';
import {
  fieldsOfTransformer,
  followNames,
  generate,
  rename,
  setImages,
  setMetadata,
  setNamespace,
  setReplicas,
} from './transformers';
import { groupBy, uniqueBy } from '../../../model/values/collections';
import { type Json, list, map, text } from '../../../model/values/json';
import { documents } from '../../../model/yaml/documents';
import { Unreadable } from '../../../model/yaml/input-problem';
import { readDocument } from '../../../model/yaml/read-document';
import { type Kustomization, type Kustomized, normal, paths } from '../kustomization';
import type { LoadedObject } from '../load';
import type { Source } from '../source';

/** An estimate of the output of `kustomize build`, or a group of files that no kustomization lists. */
export interface Build {
  resources: Resource[];
  /** The entries of `vars`, which are filled in at the very end. */
  readonly variables: Json[];
  /** The gaps of the kustomization and of all that it includes. */
  gaps?: readonly Gap[];
  /** Set for files that no kustomization lists. They are `unused` if they are in the directory of one. */
  readonly unlisted?: 'unused' | 'plain';
}

/**
 * Estimates what Kustomize builds from the input. The result only serves to rule out findings in the sources, so a
 * difference from the real output never causes a finding.
 */
export class Builder {
  private readonly kustomizations: ReadonlyMap<string, Kustomization>;
  private readonly texts: ReadonlyMap<string, string>;
  private readonly objectsByFile: ReadonlyMap<string, readonly LoadedObject[]>;
  private readonly listedFiles = new Set<string>();
  /** The directories that are being built, so that one which includes itself is not entered again. */
  private readonly entered = new Set<string>();

  constructor(
    private readonly tree: Kustomized,
    sources: readonly Source[],
    private readonly loaded: readonly LoadedObject[],
  ) {
    this.kustomizations = new Map(tree.all.map((each) => [each.folder, each]));
    this.texts = new Map(sources.map((source) => [normal(source.file), source.text]));
    this.objectsByFile = groupBy(loaded, ({ source }) => normal(source.file));
  }

  builds(): Build[] {
    const deployed = this.loaded.flatMap((each) => this.deployedBy(each));
    const covered = new Set(
      deployed.flatMap(({ folder, value }) => [folder, ...paths(folder, list(value.components))]),
    );
    const others = this.tree.tops.filter(({ folder }) => !covered.has(folder));
    const targets = [...deployed, ...others.map((top) => ({ ...top, value: {} }))];
    const builds = uniqueBy(targets, ({ folder, value }) => JSON.stringify([folder, value])).map((overlay) => {
      const build: Build = { resources: [], variables: [] };
      const kustomization = this.kustomizations.get(overlay.folder)!;
      this.apply(kustomization, build);
      this.apply(overlay, build);
      if (build.variables.length > 0) applyVariables(build.variables, build.resources, new Targets(build.resources));
      // A component is only ever a part of something else.
      if (kustomization.value.kind === 'Component') addGaps(build.resources, ['unread']);
      return build;
    });
    return [...builds, ...this.unlistedFiles()];
  }

  /** The root of the repository is not known, so each directory above the object's file is tried. */
  private deployedBy({ object, source }: LoadedObject): Kustomization[] {
    return overlaysOf(object).flatMap(({ path, fields }) => {
      const candidates = foldersAbove(normal(source.file)).map((root) => normal(`${root}/${path}`));
      const folder = candidates.reverse().find((each) => this.kustomizations.has(each));
      return folder === undefined ? [] : { source, folder, value: fields };
    });
  }

  private unlistedFiles(): Build[] {
    const files = [...this.objectsByFile.keys()].filter((file) => !this.listedFiles.has(file));
    const byOwner = groupBy(files, (file) => foldersAbove(file).find((folder) => this.kustomizations.has(folder)));
    return [...byOwner].map(([owner, own]) => ({
      resources: own.flatMap((file) => this.resourcesIn(file)),
      variables: [],
      unlisted: owner === undefined ? 'plain' : 'unused',
    }));
  }

  private resourcesIn(file: string): Resource[] {
    const objects = this.objectsByFile.get(file) ?? [];
    return objects.map(({ object, unlabelled = object }) => ({
      written: object,
      object: { ...unlabelled },
      formerNames: [],
    }));
  }

  /** Adds the resources of a kustomization or component to a build, and then changes everything in that build. */
  private apply({ folder, value }: Kustomization, build: Build): void {
    if (this.entered.has(folder)) return;
    this.entered.add(folder);
    const listed = [...new Set(paths(folder, [value.resources, value.bases].flatMap(list)))];
    const files = listed.filter((path) => !this.kustomizations.has(path));
    for (const file of files) this.listedFiles.add(file);
    const own = files.flatMap((file) => this.resourcesIn(file));
    const bases = listed.flatMap((path) => this.kustomizations.get(path) ?? []);
    build.resources = [...build.resources, ...bases.flatMap((base) => this.resourcesOfBase(base, build)), ...own];
    addGenerated(value, build);
    for (const path of paths(folder, list(value.components))) {
      const component = this.kustomizations.get(path);
      if (component) this.apply(component, build);
      else markUncertain(build);
    }
    // A gap in one base says nothing about another base, which is often an unrelated app.
    addGaps(own, build.gaps);
    addGaps([build, ...build.resources], this.gapsOf(value, files));
    this.transform(folder, value, build);
    for (const entry of list(value.transformers)) {
      for (const fields of this.read(folder, entry)?.map(fieldsOfTransformer) ?? [undefined]) {
        if (fields) this.transform(folder, fields, build);
        else markUncertain(build);
      }
    }
    followNames(build.resources);
    build.variables.push(...list(value.vars));
    this.entered.delete(folder);
  }

  private gapsOf({ helmCharts, generators }: Json, files: readonly string[]): Gap[] {
    if (files.some((file) => !this.texts.has(file))) return ['unread'];
    return [helmCharts, generators].flatMap(list).length > 0 ? ['generated'] : [];
  }

  private resourcesOfBase(base: Kustomization, outer: Build): Resource[] {
    const inner: Build = { resources: [], variables: outer.variables };
    this.apply(base, inner);
    addGaps([outer], inner.gaps);
    return inner.resources;
  }

  private transform(folder: string, value: Json, build: Build): void {
    const strategic = list(value.patchesStrategicMerge).map((path) => ({ path }));
    this.patch(folder, [...strategic, ...list(value.patches)], build);
    setNamespace(build.resources, value);
    rename(build.resources, value);
    setMetadata(build.resources, value);
    this.patch(folder, list(value.patchesJson6902), build);
    const targets = new Targets(build.resources);
    setReplicas(targets, value);
    setImages(build.resources, value);
    for (const entry of list(value.replacements).map(map)) {
      const replacements = entry.path === undefined ? [entry] : this.read(folder, entry.path)?.flat();
      if (replacements === undefined) markUncertain(build);
      else for (const replacement of replacements) applyReplacement(map(replacement), targets);
    }
  }

  private patch(folder: string, entries: readonly Json[], build: Build): void {
    if (entries.length === 0) return;
    const targets = new Targets(build.resources);
    for (const entry of entries) {
      applyPatch(this.read(folder, entry?.patch ?? entry?.path ?? entry), entry?.target, targets);
    }
    build.resources = build.resources.filter(({ object }) => object !== undefined);
  }

  /** The documents of an entry that is either the path of a file or inline YAML; undefined if they cannot be read. */
  private read(folder: string, entry: unknown): Json[] | undefined {
    const content = this.texts.get(paths(folder, [entry])[0]) ?? text(entry) ?? '';
    try {
      const values = [...documents(content)].map((chunk) => readDocument(chunk.text).value).filter(Boolean);
      return values.every((value) => typeof value === 'object') ? values : undefined;
    } catch (error) {
      if (error instanceof Unreadable) return undefined;
      throw error;
    }
  }
}

function addGenerated({ configMapGenerator, secretGenerator }: Json, build: Build): void {
  const targets = new Targets(build.resources);
  const generated = [
    ...list(configMapGenerator).flatMap((entry) => generate('ConfigMap', map(entry), targets)),
    ...list(secretGenerator).flatMap((entry) => generate('Secret', map(entry), targets)),
  ];
  build.resources = [...build.resources.filter(({ object }) => object !== undefined), ...generated];
}

function addGaps(holders: ReadonlyArray<Build | Resource>, gaps: readonly Gap[] = []): void {
  if (gaps.length === 0) return;
  for (const holder of holders) holder.gaps = [...new Set([...(holder.gaps ?? []), ...gaps])];
}

function markUncertain({ resources }: Build): void {
  for (const resource of resources) resource.isUncertain = true;
}

/** The directories that contain a file, the innermost first. */
function foldersAbove(file: string): string[] {
  const parts = file.split('/');
  const folders = parts.map((_, i) => parts.slice(0, i).join('/') || '.').reverse();
  return parts[0] === '..' || parts[0] === '' ? folders.slice(0, -1) : folders;
}
