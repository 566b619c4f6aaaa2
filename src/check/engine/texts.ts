import { oncePerChart } from './chart-templates';
import { withoutForeignDocuments } from './foreign-documents';
import { inputRule } from './input-rules';
import { KUSTOMIZED, type Kustomized, kustomized } from './kustomization';
import { Builder } from './kustomize/builds';
import { BuiltSources } from './kustomize/built-sources';
import { addLabels } from './kustomize-labels';
import { LoadedObject, type LoadedSource, Located, load } from './load';
import { made } from './made-finding';
import type { PositionFinder } from './place';
import type { Source } from './source';
import type { InputProblem } from '../../model/yaml/input-problem';
import { acknowledged } from '../../rules/engine';
import type { Finding } from '../../rules/finding';
import { causing } from '../../text/message';

/** The sources that are checked together, with their objects and their input problems such as invalid YAML. */
export class Texts {
  readonly sources: Source[] = [];
  loaded: LoadedObject[] = [];
  /** The number of documents in each file that are not meant for Kubernetes. */
  readonly skipped = new Map<string, number>();
  private problems: Located[] = [];
  private readonly contents: Array<readonly [Source, LoadedSource]> = [];
  private tree: Kustomized = kustomized([]);

  /** The directories of the kustomizations that must be built to get the manifests that are applied. */
  get toBuild(): readonly string[] {
    return this.tree.toBuild;
  }

  /** Whether some source could not be read, so that its objects are unknown. */
  get unusable(): boolean {
    return this.problems.some(({ problem }) => inputRule(problem.id)!.unusable);
  }

  /** Adds a source. Returns whether it contained an object or had a problem. */
  add(source: Source): boolean {
    return this.record(source, load(source));
  }

  private record(source: Source, content: LoadedSource): boolean {
    const { objects, problems } = content;
    this.sources.push(source);
    this.contents.push([source, content]);
    for (const object of objects) this.loaded.push(object);
    // Push one at a time, because spreading a hundred thousand problems would exceed the argument limit.
    for (const problem of problems) this.problems.push(problem);
    return objects.length + problems.length > 0;
  }

  /** Records a source that could not be read. */
  refuse(file: string, problem: InputProblem): void {
    const source = { file, text: '' };
    this.record(source, { objects: [], problems: [{ source, problem }] });
  }

  /** Call once, after the last source: drops patches and foreign documents, and reports a run without objects. */
  settle(hasOthers = false): void {
    this.tree = kustomized(this.sources);
    this.keepManifests();
    this.addKustomizeLabels();
    if (!hasOthers) this.requireObjects();
  }

  /** The findings about the input itself, such as invalid YAML. */
  *findings(places: PositionFinder): Generator<Finding> {
    for (const located of oncePerChart(this.problems)) {
      const rule = inputRule(located.problem.id)!;
      if (rule.unusable || !acknowledged(located.object, rule.id)) yield findingOf(located, places);
    }
  }

  /** The findings which mean that an object in the input was not read, including acknowledged ones. */
  unreadObjects(places: PositionFinder): Finding[] {
    return this.problems.filter(({ problem }) => problem.hidesObject).map((located) => findingOf(located, places));
  }

  /** Estimates what Kustomize makes of the sources; undefined if there is no kustomization. */
  built(): BuiltSources | undefined {
    if (this.tree.all.length === 0) return undefined;
    const builds = new Builder(this.tree, this.sources, this.loaded).builds();
    return new BuiltSources(
      builds,
      this.loaded.map(({ object }) => object),
    );
  }

  private keepManifests(): void {
    const kustomizations = new Set(this.tree.all.map(({ source }) => source));
    const kept = this.contents.map(([source, content]) =>
      kustomizations.has(source) ? content : this.manifestsIn(source, content),
    );
    this.loaded = kept.flatMap(({ objects }) => objects);
    this.problems = kept.flatMap(({ problems }) => problems);
  }

  private manifestsIn(source: Source, content: LoadedSource): LoadedSource {
    const { patches, data, resources } = this.tree;
    // A patch is not a complete object, but it must be valid YAML.
    if (patches.has(source)) {
      return { objects: [], problems: content.problems.filter(({ problem }) => problem.id !== 'input-kind') };
    }
    if (source.origin === undefined || resources.has(source)) return content;
    const kept = data.has(source)
      ? { objects: [], problems: [], otherDocuments: 1 }
      : withoutForeignDocuments(source, content);
    if (kept.otherDocuments) this.skipped.set(source.file, kept.otherDocuments);
    return kept;
  }

  /** A base often omits its labels and selectors, and is only valid once Kustomize has added them. */
  private addKustomizeLabels(): void {
    const { labels, notice } = this.tree;
    if (notice === undefined) return;
    this.loaded = this.loaded.map((loaded) => {
      const added = labels.get(loaded.source) ?? [];
      if (added.length === 0) return loaded;
      const unlabelled = { ...loaded.object };
      for (const each of added) addLabels(loaded.object, each);
      return { ...loaded, unlabelled };
    });
    this.problems.push({ ...notice, object: this.loaded.find(({ source }) => source === notice.source)?.object });
  }

  /** Reports input without any object, so that a wrong path does not pass unnoticed. */
  private requireObjects(): void {
    const [source] = this.sources;
    if (
      source === undefined ||
      this.problems.some(({ problem }) => problem.id !== KUSTOMIZED) ||
      this.loaded.length > 0
    ) {
      return;
    }
    const what =
      this.sources.length === 1
        ? 'the input contains no Kubernetes object'
        : `none of the ${this.sources.length} inputs contains a Kubernetes object`;
    this.problems.push({
      source,
      problem: {
        id: 'input-without-objects',
        message: causing(`${what} (with apiVersion and kind)`, 'nothing was checked'),
        fix: 'pass the manifests that are applied, or render them first',
      },
    });
  }
}

function findingOf({ source, problem, object }: Located, places: PositionFinder): Finding {
  const { id, severity, unusable } = inputRule(problem.id)!;
  const place = { file: source.file, ...places.ofOffset(source, problem.offset ?? 0) };
  return made(object, [], { ...problem, ruleId: id, severity, acknowledgeable: !unusable }, place);
}
