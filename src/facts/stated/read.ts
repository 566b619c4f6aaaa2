// Reads the section `images` of the settings, and the props and the context value that have the same form.
import { SOFTWARE, serverOf } from '..';
import { type StatedFacts, StatedImages, entryKey } from './stated-images';
import { nearest } from '../../text/nearest';
import { vendorImageOf } from '../catalogs/vendors';
import { parseImage } from '../image';
import { applicationOf, usualNameOf } from '../recognition';

const FIELDS = ['user', 'runAs', 'dataDirectories', 'volumes', 'builtFrom'];
const ANY_FIELD = `any of ${FIELDS.join(', ')}`;
/** A repository with an optional registry and tag. */
const IMAGE_NAME = /^(([\w.-]+|\[[\da-fA-F:]+\])(:\d+)?\/)?[a-z\d][a-z\d._-]*(\/[a-z\d][a-z\d._-]*)*(:\w[\w.-]*)?$/;
/** The argument of a USER instruction, which may also name a group. */
const USER = /^([^\s:\p{C}]+)(:\S*)?$/u;
const ABSOLUTE_PATH = /^\/\P{C}*$/u;
/** The largest `runAsUser` that Kubernetes accepts. */
const HIGHEST_ID = 2 ** 31 - 1;

type Path = ReadonlyArray<string | number>;

/** A mistake in the section. */
export interface ImagesProblem {
  /** The place of the mistake below `images`. */
  readonly path: Path;
  readonly message: string;
  readonly fix: string;
}

/** The facts in a section, and all of its mistakes. */
export function readImages(section: unknown): { images: StatedImages; problems: ImagesProblem[] } {
  const reader = new ImagesReader();
  return { images: new StatedImages(reader.entries(section)), problems: reader.problems };
}

class ImagesReader {
  readonly problems: ImagesProblem[] = [];

  entries(section: unknown): Map<string, StatedFacts> {
    const entries = new Map<string, StatedFacts>();
    if (isAbsent(section)) return entries;
    if (!isMapping(section)) {
      this.problem([], 'expected a mapping of images to facts', `write the name of each image, with ${ANY_FIELD}`);
      return entries;
    }
    for (const [name, entry] of Object.entries(section)) {
      this.checkName(name, entries);
      entries.set(entryKey(name), this.facts(name, entry));
    }
    return entries;
  }

  private checkName(name: string, earlier: ReadonlyMap<string, StatedFacts>): void {
    if (name.includes('@')) {
      this.problem([name], 'facts apply to a repository or a tag, not to a digest', `write ${name.split('@')[0]}`);
    } else if (!IMAGE_NAME.test(name)) {
      const fix = 'write the repository as in your manifests, with or without a tag, and without wildcards';
      this.problem([name], 'this is not the name of an image', fix);
    } else if (earlier.has(entryKey(name))) {
      this.problem([name], 'an earlier entry has another spelling of the same name', 'merge the two entries');
    }
  }

  private facts(name: string, entry: unknown): StatedFacts {
    if (!isMapping(entry) || Object.values(entry).every(isAbsent)) {
      this.problem([name], 'expected a mapping of facts about the image', `write ${ANY_FIELD}`);
      return {};
    }
    for (const key of Object.keys(entry).filter((each) => !FIELDS.includes(each))) {
      this.problem([name, key], `there is no fact ${JSON.stringify(key)}${nearest(key, FIELDS)}`, `write ${ANY_FIELD}`);
    }
    const read = <T>(field: string, reader: (value: unknown, path: Path) => T | undefined) => {
      const value = isAbsent(entry[field]) ? undefined : reader.call(this, entry[field], [name, field]);
      return value === undefined ? {} : { [field]: value };
    };
    return {
      ...read('user', this.user),
      ...read('runAs', this.runAs),
      ...read('dataDirectories', this.directories),
      ...read('volumes', this.directories),
      ...read('builtFrom', this.builtFrom),
    };
  }

  private user(value: unknown, path: Path): number | string | undefined {
    const user = typeof value === 'string' ? USER.exec(value)?.[1] : value;
    if (typeof user === 'string' && !/^-?\d+$/.test(user)) return user;
    const id = typeof user === 'string' ? Number(user) : user;
    if (isId(id)) return id === 0 ? 'root' : id;
    return this.problem(path, `${written(value)} is not a user`, 'write a name, a numeric ID or root');
  }

  private runAs(value: unknown, path: Path): number | undefined {
    if (isId(value)) return value;
    return this.problem(path, `${written(value)} is not a user ID`, 'write a number such as 10001, without quotes');
  }

  private directories(value: unknown, path: Path): string[] | undefined {
    if (!Array.isArray(value)) {
      return this.problem(path, `${written(value)} is not a list`, 'write a list such as [/var/lib/app]');
    }
    const directories = value.flatMap((each, i) => this.directory(each, [...path, i]) ?? []);
    return [...new Set(directories)];
  }

  private directory(value: unknown, path: Path): string | undefined {
    const parts = typeof value === 'string' && ABSOLUTE_PATH.test(value) ? value.split('/') : [];
    const names = parts.filter((part) => part !== '' && part !== '.');
    if (names.length > 0 && !names.includes('..')) return `/${names.join('/')}`;
    const fix = 'write an absolute path such as /var/lib/app, without ".."';
    return this.problem(path, `${written(value)} is not a directory inside a container`, fix);
  }

  private builtFrom(value: unknown, path: Path): string | undefined {
    const name = typeof value === 'string' && IMAGE_NAME.test(value) ? value : '';
    const known = knownImageFor(name);
    if (known !== undefined) return known;
    const ids = SOFTWARE.map(({ id }) => id);
    return this.problem(
      path,
      `${written(value)} is not a server that the rules know`,
      `write a known server with an optional version${nearest(parseImage(name).repository, ids) || ', such as postgres:17'}, or state user and dataDirectories instead`,
    );
  }

  private problem(path: Path, message: string, fix: string): undefined {
    this.problems.push({ path, message, fix });
    return undefined;
  }
}

/** The known image that a name stands for. The id of a server, such as `kafka`, stands for its official image. */
function knownImageFor(name: string): string | undefined {
  const { tag } = parseImage(name);
  const official = SOFTWARE.find(({ id }) => name === id || name === `${id}:${tag}`)?.images[0];
  const image = official === undefined ? usualNameOf(name) : `${official}${tag && `:${tag}`}`;
  return (serverOf(image) ?? vendorImageOf(image) ?? applicationOf(image)) && image;
}

function isAbsent(value: unknown): boolean {
  return value === undefined || value === null;
}

function isMapping(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isId(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= HIGHEST_ID;
}

function written(value: unknown): string {
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'a list' : 'a mapping';
  return typeof value === 'string' ? JSON.stringify(value) : String(value);
}
