// Where the tests find the files that are not ours to commit.
import { existsSync } from 'fs';
import { join, resolve } from 'path';
import type { Collection } from '../../../projenrc/test-parts';

/** The folders of the corpus that come from public repositories. Its other folders are not published anywhere. */
export const PUBLIC_FOLDERS = { manifests: 'real', policies: 'policies' } as const;

const AN_UNPUBLISHED_FOLDER = 'upgrades';

const VARIABLES = {
  corpus: 'CDK8S_STATEFUL_CORPUS',
  history: 'CDK8S_STATEFUL_HISTORY',
  precision: 'CDK8S_STATEFUL_PRECISION',
} as const;
type Store = keyof typeof VARIABLES;

/** The collections that consist of clones. Each has its own folder, outside the corpus. */
type Clones = Exclude<Store, 'corpus'>;

function consistsOfClones(collection: Collection): collection is Clones {
  return !(collection in PUBLIC_FOLDERS);
}

/** Looks in the folder that a variable names. Without the variable, it looks beside the clone, and then at what was fetched. */
export class Places {
  public constructor(
    private readonly root: string,
    private readonly env: NodeJS.ProcessEnv,
  ) {}

  /** The folder into which a collection is fetched. Git ignores it. */
  public fetched(collection: Collection): string {
    return consistsOfClones(collection)
      ? join(this.root, '.cache', collection)
      : join(this.root, '.cache/corpus', PUBLIC_FOLDERS[collection]);
  }

  public hasCorpusFolder(folder: string): boolean {
    return this.candidates('corpus', folder).some((path) => existsSync(path));
  }

  /** Whether a collection is in one of the places where the tests look for it. */
  public has(collection: Collection): boolean {
    if (!consistsOfClones(collection)) return this.hasCorpusFolder(PUBLIC_FOLDERS[collection]);
    return this.candidates(collection, '').some((path) => existsSync(path));
  }

  public hasUnpublishedFiles(): boolean {
    return this.hasCorpusFolder(AN_UNPUBLISHED_FOLDER);
  }

  /**
   * A file or folder of the corpus.
   *
   * @throws if it is missing, with the way to get it
   */
  public corpusPath(...names: string[]): string {
    const path = join(...names);
    const [folder] = path.split('/');
    const [collection] = Object.entries(PUBLIC_FOLDERS).find(([, name]) => name === folder) ?? [];
    const advice = collection
      ? this.adviceToFetch('corpus', collection)
      : `The folder "${folder}" is not published, so it cannot be fetched. If you have a copy of the corpus, set ${VARIABLES.corpus} to it. ` +
        'Otherwise run "npm run test:all -- published", which needs only public files.';
    return this.find('corpus', path, advice);
  }

  /**
   * The clone of a public repository.
   *
   * @throws if it is missing, with the way to get it
   */
  public clonePath(name: string, collection: Clones = 'history'): string {
    return this.find(collection, name, this.adviceToFetch(collection, collection));
  }

  private candidates(store: Store, path: string): string[] {
    const named = this.env[VARIABLES[store]];
    if (named) return [resolve(named, path)];
    return ['../shared', '.cache'].map((parent) => resolve(this.root, parent, store, path));
  }

  private find(store: Store, path: string, advice: string): string {
    const candidates = this.candidates(store, path);
    const found = candidates.find((candidate) => existsSync(candidate));
    if (found === undefined) throw new Error(`There is no ${candidates.join(' and no ')}.\n${advice}`);
    return found;
  }

  private adviceToFetch(store: Store, collection: string): string {
    const unset = this.env[VARIABLES[store]] ? `, and unset ${VARIABLES[store]}` : '';
    return `To get it, run "npm run corpus:fetch -- ${collection}"${unset}.`;
  }
}

export const PLACES = new Places(resolve(__dirname, '../../..'), process.env);
