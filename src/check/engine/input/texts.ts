import { oncePerChart } from './chart-templates';
import { withoutForeignDocuments } from './foreign-documents';
import type { Group } from './groups';
import { inputRule } from './input-rules';
import { LoadedObject, type LoadedSource, Located, load } from './load';
import type { PositionFinder } from './place';
import type { Source } from './source';
import { unusedFiles } from './unapplied';
import { type UnrenderedFile, unrenderedFiles } from './unrendered-files';
import { uniqueBy } from '../../../model/values/collections';
import { type InputProblem, markedAsFreeOfInput } from '../../../model/yaml/input-problem';
import { acknowledged } from '../../../rules/engine';
import type { Finding } from '../../../rules/finding';
import { causing } from '../../../text/message';
import { made } from '../findings/made-finding';
import { Builds } from '../kustomize/builds';
import { type FileTree, foldersAbove, normal, treeOfSources } from '../kustomize/file-tree';
import { Kustomizations } from '../kustomize/graph';
import { linksFrom, reachedFrom } from '../kustomize/kustomization';
import { KUSTOMIZED, type NotBuilt, notBuilt } from '../kustomize/not-built';

type Content = readonly [Source, LoadedSource];

/** The sources that are checked together, with their objects and their input problems such as invalid YAML. */
export class Texts {
  readonly sources: Source[] = [];
  loaded: LoadedObject[] = [];
  /** The objects, divided into those that are applied together. `settle` fills this. */
  groups: readonly Group[] = [];
  /** The number of documents in each file that are not meant for Kubernetes. */
  readonly skipped = new Map<string, number>();
  /** The charts and encrypted files that were skipped, by the names of their files. */
  unrendered: ReadonlyMap<string, UnrenderedFile> = new Map();
  /** The files that no overlay applies, including those without a valid object. */
  unusedFiles: ReadonlySet<string> = new Set();
  private problems: Located[] = [];
  private readonly contents: Content[] = [];
  private readonly namedFolders = new Set<string>();
  private known?: Builds;

  /** Whether some source could not be read, so that its objects are unknown. */
  get unusable(): boolean {
    return this.problems.some(({ problem }) => inputRule(problem.id)!.unusable);
  }

  /** The sources, and the files outside the input that a kustomization lists as resources. */
  get allSources(): Source[] {
    return uniqueBy([...this.sources, ...(this.known?.otherSources ?? [])], ({ file }) => file);
  }

  /** The kustomizations that no other one includes, and that were not built. */
  get notBuilt(): NotBuilt[] {
    return uniqueBy(this.groups, ({ top }) => top).flatMap(({ top, notBuiltReason }) =>
      notBuiltReason === undefined ? [] : notBuilt(top!.folder, notBuiltReason),
    );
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
  refuse(file: string, problem: InputProblem, origin?: Source['origin']): void {
    const source = { file, text: '', origin };
    this.record(source, { objects: [], problems: [{ source, problem }] });
  }

  /** Reads another text in the place of a source. Call this before `builds`. */
  replace(source: Source, text: string): void {
    const index = this.sources.indexOf(source);
    const replacement = { file: source.file, origin: source.origin, text };
    this.sources[index] = replacement;
    this.contents[index] = [replacement, load(replacement)];
  }

  /** Records a directory that the user has named. If it is a chart, it is not skipped. */
  nameFolder(folder: string): void {
    this.namedFolders.add(normal(folder));
  }

  /**
   * The kustomizations among the sources. Call this after the last source, and record their outcomes before `settle`.
   *
   * @param tree where the files that they refer to are. Only the first call counts.
   */
  builds(tree?: FileTree): Builds {
    this.known ??= new Builds(
      new Kustomizations(this.sources, this.loaded, tree ?? treeOfSources(this.sources)),
      this.contents,
      (file) => this.unrendered.get(file)?.kind === 'encrypted',
    );
    return this.known;
  }

  /** Call after the last source: forms the groups, drops what is no manifest, and reports a run without objects. */
  settle(hasOthers = false): void {
    const builds = this.builds();
    const unrendered = unrenderedFiles(this.contents, this.namedFolders);
    this.unrendered = new Map([...unrendered].map(([{ file }, skipped]) => [file, skipped]));
    this.arrange(builds);
    if (unrendered.size > 0 && this.loaded.length === 0 && builds.kustomizations.tops.length === 0) {
      // Skipping them would leave nothing to check.
      this.unrendered = new Map();
      this.arrange(builds);
      this.refuseEncrypted(unrendered);
    }
    // A remote base or a chart may have all the objects.
    const hasUnreadParts = reachedFrom(...builds.kustomizations.tops).some(({ obstacles }) => obstacles.length > 0);
    if (!hasOthers && !hasUnreadParts) this.requireObjects();
    this.addNoticeAboutBuilds(builds);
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

  private arrange(builds: Builds): void {
    const { kustomizations } = builds;
    const own = this.contents
      .filter(([source]) => kustomizations.reachedAs(source) === undefined && !this.unrendered.has(source.file))
      .map(([source, content]): Content => [source, this.manifestsIn(source, content)]);
    const [loose, ofBuilds] = [looseGroups(own, kustomizations), builds.groups()];
    this.groups = [...loose.filter(({ objects }) => objects.length > 0), ...ofBuilds];
    this.unusedFiles = unusedFiles([...loose, ...ofBuilds]);
    this.loaded = this.groups.flatMap(({ objects }) => objects);
    this.problems = [...own.flatMap(([, { problems }]) => problems), ...builds.problems()];
    this.countDataFiles(builds);
  }

  private manifestsIn(source: Source, content: LoadedSource): LoadedSource {
    if (source.origin === undefined) return content;
    const kept = withoutForeignDocuments(source, content);
    if (kept.otherDocuments) this.skipped.set(source.file, kept.otherDocuments);
    return kept;
  }

  /** Without a build, the files that become the content of a generated ConfigMap or Secret are not checked. */
  private countDataFiles({ kustomizations }: Builds): void {
    const tops = new Set(this.groups.flatMap(({ kind, top }) => (kind === 'not-built' ? top! : [])));
    const links = [...tops].flatMap(linksFrom);
    const filesWith = (...roles: string[]) =>
      new Set(links.flatMap(({ role, file }) => (roles.includes(role) && file) || []));
    const [data, resources] = [filesWith('data', 'secret'), filesWith('resource')];
    for (const source of data.size > 0 ? this.sources : []) {
      const reached = kustomizations.reachedAs(source)!;
      if (source.origin !== undefined && data.has(reached) && !resources.has(reached)) this.skipped.set(source.file, 1);
    }
  }

  private refuseEncrypted(unrendered: ReadonlyMap<Source, UnrenderedFile>): void {
    const encrypted = new Map([...unrendered].filter(([, { kind }]) => kind === 'encrypted'));
    this.problems = this.problems.filter(({ source }) => !encrypted.has(source));
    this.groups = this.groups.map((group) => ({
      ...group,
      objects: group.objects.filter(({ source }) => !encrypted.has(source)),
    }));
    this.loaded = this.groups.flatMap(({ objects }) => objects);
    for (const [source, { command }] of encrypted) {
      const message = causing('the file is encrypted', 'its objects are not known');
      this.problems.push({
        source,
        problem: markedAsFreeOfInput({ id: 'input-not-text', message, fix: `run ${command}` }),
      });
    }
  }

  private addNoticeAboutBuilds(builds: Builds): void {
    const [first, ...others] = this.notBuilt;
    if (first === undefined) return;
    const { source } = this.groups.find(({ notBuiltReason }) => notBuiltReason !== undefined)!.top!;
    const which = others.length === 0 ? 'this kustomization was' : `this kustomization and ${others.length} more were`;
    const message = causing(
      `${which} not built`,
      'the manifests that are applied may have different names, namespaces, labels and values',
    );
    const problem = markedAsFreeOfInput({ id: KUSTOMIZED, message, fix: first.fix });
    this.problems.push({ source, problem, object: builds.objectsIn(source)[0]?.object });
  }

  /** Reports input without any object, so that a wrong path does not pass unnoticed. */
  private requireObjects(): void {
    const [source] = this.sources;
    if (source === undefined || this.problems.length > 0 || this.loaded.length > 0) return;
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

/** The files that no kustomization lists. Those in the directory of one are often old variants, so they are kept apart. */
function looseGroups(contents: readonly Content[], kustomizations: Kustomizations): Group[] {
  const { folders } = kustomizations;
  const ownerOf = ([source]: Content): string | undefined => {
    if (folders.size === 0 || source.file === '-') return undefined;
    const above = foldersAbove(normal(source.file)).find((folder) => folders.has(folder));
    return above && (kustomizations.appliedFolderOf(source, above) ?? above);
  };
  return [...Map.groupBy(contents, ownerOf)].map(([folder, own]): Group => {
    const kind = folder !== undefined && folders.has(folder) ? 'unlisted' : 'loose';
    const objects = own.flatMap(([, content]) => content.objects);
    return { kind, objects, folder, sources: own.map(([source]) => source) };
  });
}

function findingOf({ source, problem, object }: Located, places: PositionFinder): Finding {
  const { id, severity, unusable } = inputRule(problem.id)!;
  const place = { file: source.file, ...places.ofOffset(source, problem.offset ?? 0) };
  return made(object, [], { ...problem, ruleId: id, severity, acknowledgeable: !unusable }, place);
}
