// Finds the directories that the Flux and Argo CD objects of the input apply.
import picomatch from 'picomatch';
import { type FileTree, foldersAbove, normal } from './file-tree';
import { applicationsOf, PLACEHOLDER } from '../../../model/objects/application-sets';
import { nameOf } from '../../../model/objects/object-name';
import { append } from '../../../model/values/collections';
import { type Json, list, map, text } from '../../../model/values/json';
import { rendersManifests } from '../input/unrendered-objects';

/** A Flux Kustomization or an Application, which an ApplicationSet may have generated. */
export interface Application {
  /** The object in the input: this one itself, or its ApplicationSet. */
  readonly owner: Json;
  readonly manifest: Json;
  readonly name: string;
  /** Its directories, written from the root of their repositories. */
  readonly paths: readonly string[];
  /** Those of `paths` that are in the input. */
  readonly foundPaths: readonly string[];
  readonly unreadGenerators: readonly Json[];
  /** Set if it stands for a directory that only fits a path with a placeholder, so that it may not exist. */
  readonly isGuess?: boolean;
}

/** How an application applies a directory. */
export interface Use {
  readonly application: Application;
  /** Whether the files in its subdirectories are applied too, if it has no kustomization file. */
  readonly isRecursive: boolean;
  /** Argo CD's patterns for the files that it takes from a directory without a kustomization file. */
  readonly include?: string;
  readonly exclude?: string;
  /** With `plugin`, Argo CD leaves the rendering to a program that we do not know. */
  readonly tool: 'flux' | 'argo-cd' | 'plugin';
  /** The components that are added to its build, written from this directory. */
  readonly components: readonly Json[];
  /** The namespace that the tool gives to the objects that state none. */
  readonly namespace?: string;
  readonly syncOptions?: readonly Json[];
}

/** A directory, written from the root of a repository. */
interface AppliedPath extends Omit<Use, 'application'> {
  readonly path: string;
}

const APPLYING_KINDS = ['Application', 'ApplicationSet', 'Kustomization'];
const WILDCARD = /[*?[]/;

export class AppliedFolders {
  readonly applications: Application[] = [];
  private readonly folders = new Map<string, Use[]>();
  private readonly guesses = new Map<string, Use[]>();
  private readonly components = new Map<string, Use[]>();
  private readonly roots = new Map<string, boolean>();
  private known?: ReadonlySet<string>;

  /** @param files the paths of the input's files in the tree */
  constructor(
    private readonly files: readonly string[],
    private readonly tree: FileTree,
  ) {}

  /** Records the directories that an object applies. */
  add(owner: Json, file: string): void {
    if (!rendersManifests(owner) || !APPLYING_KINDS.includes(owner.kind)) return;
    const generated =
      owner.kind === 'ApplicationSet'
        ? applicationsOf(owner, (pattern) => this.foldersAt(pattern, file).map((each) => fromRoot(each, pattern)))
        : [{ application: owner, unreadGenerators: [] }];
    for (const { application: manifest, unreadGenerators } of generated) {
      const paths = appliedPathsIn(manifest);
      const found = paths.filter(({ path }) => !isPattern(path) && this.foldersAt(path, file).length > 0);
      const application = { owner, manifest, name: nameOf(manifest), unreadGenerators, foundPaths: found.map(pathOf) };
      this.applications.push({ ...application, paths: paths.map(pathOf) });
      for (const applied of found) this.addPath(applied, this.applications.at(-1)!, file);
      for (const applied of paths.filter(({ path }) => isPattern(path))) this.addGuesses(applied, application, file);
    }
  }

  has(directory: string): boolean {
    return this.folders.has(normal(directory));
  }

  usesOf(directory: string): readonly Use[] {
    return this.folders.get(normal(directory)) ?? [];
  }

  /** The uses by ApplicationSets whose generators may or may not yield the directory, and its uses as a component. */
  guessesOf(directory: string): readonly Use[] {
    return [this.guesses, this.components].flatMap((uses) => uses.get(normal(directory)) ?? []);
  }

  addsComponent(directory: string): boolean {
    return this.components.has(normal(directory));
  }

  isRecursive(directory: string): boolean {
    return this.folders.get(normal(directory))?.some(({ isRecursive }) => isRecursive) === true;
  }

  private addPath(applied: AppliedPath, application: Application, file: string): void {
    for (const folder of this.foldersAt(applied.path, file)) append(this.folders, folder, { ...applied, application });
    for (const component of applied.components.flatMap((each) => text(each) ?? [])) {
      const folders = this.foldersAt(`${applied.path}/${component}`, file);
      for (const folder of folders) append(this.components, folder, { ...applied, application });
    }
  }

  /** Each directory that fits the path may have an Application of its own. */
  private addGuesses(applied: AppliedPath, template: Omit<Application, 'paths'>, file: string): void {
    const pattern = applied.path.replace(PLACEHOLDER, '*');
    for (const folder of this.foldersAt(pattern, file)) {
      const paths = [fromRoot(folder, pattern)];
      const application = {
        ...template,
        name: `${template.name} ${paths[0]}`,
        paths,
        foundPaths: paths,
        isGuess: true,
      };
      this.applications.push(application);
      append(this.guesses, folder, { ...applied, application });
    }
  }

  /** The input may be a copy of a repository, so the root is the outermost directory from which the path leads somewhere. */
  private foldersAt(path: string, file: string): string[] {
    // This path fits every directory, and usually means the root of another repository.
    if (normal(path) === '.') return [];
    const roots = foldersAbove(file);
    // A leading `*` would also fit the directory that the repository was copied to.
    const isAboveCopy = (root: string): boolean =>
      path.startsWith('*') && root !== roots[0] && this.matching(root, '*').length === 1;
    for (const root of roots.toReversed()) {
      const matching = this.matching(root, path);
      if (matching.length > 0 && this.mayBeRoot(root) && !isAboveCopy(root)) return matching;
    }
    return [];
  }

  private matching(root: string, path: string): string[] {
    this.known ??= new Set(this.files.flatMap(foldersAbove));
    // The top of a Git revision is called `main:.`, and a directory in it `main:apps`.
    const pattern = normal(`${root}/${path}`).replace(':./', ':');
    if (!WILDCARD.test(path)) return this.known.has(pattern) ? [pattern] : [];
    const parts = pattern.split('/').map(matcherOf);
    // The root itself is called `.` or `main:.`, and fits no pattern.
    const fits = (names: readonly string[]): boolean =>
      names.length === parts.length && !/(^|:)\.$/.test(names.at(-1)!) && names.every((name, i) => parts[i](name));
    return [...this.known].filter((folder) => fits(folder.split('/')));
  }

  private mayBeRoot(folder: string): boolean {
    return this.roots.getOrInsertComputed(folder, () => this.tree.resolve(folder, '.') !== 'outside');
  }
}

function isPattern(path: string): boolean {
  return path.includes('{{') || path.includes('*');
}

function pathOf({ path }: AppliedPath): string {
  return normal(path);
}

/** The path of a directory from the root at which it has matched a pattern. */
function fromRoot(folder: string, pattern: string): string {
  return folder.split(/[/:]/).slice(-normal(pattern).split('/').length).join('/');
}

/** Argo CD matches directories with Go's `path.Match`, which has no braces, and in which `**` is the same as `*`. */
function matcherOf(part: string): (name: string) => boolean {
  if (!WILDCARD.test(part)) return (name) => name === part;
  const fits = picomatch(part, { dot: true, nobrace: true, noextglob: true, nonegate: true });
  return (name) => name === part || fits(name);
}

function appliedPathsIn({ kind, spec }: Json): AppliedPath[] {
  if (kind === 'Kustomization') {
    return [
      {
        tool: 'flux',
        path: text(spec?.path) ?? '.',
        isRecursive: true,
        components: list(spec?.components),
        namespace: text(spec?.targetNamespace),
      },
    ];
  }
  return sourcesOf(spec);
}

function sourcesOf(application: Json): AppliedPath[] {
  // Argo CD ignores `source` if there are `sources`.
  return (list(application?.sources).length > 0 ? list(application.sources) : [application?.source])
    .map(map)
    .map(({ path, directory, kustomize, plugin }) => ({
      tool: plugin ? 'plugin' : 'argo-cd',
      path: text(path) ?? '.',
      isRecursive: directory?.recurse === true,
      include: text(directory?.include),
      exclude: text(directory?.exclude),
      components: list(kustomize?.components),
      namespace: text(application?.destination?.namespace),
      syncOptions: list(application?.syncPolicy?.syncOptions),
    }));
}
