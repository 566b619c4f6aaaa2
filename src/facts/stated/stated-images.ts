import { memoized } from '../../text/memoized';
import { DOCKER_HUB, parseImage } from '../image';

/** What a user has stated about an image. A fact that was not stated is absent. */
export interface StatedFacts {
  /** The user that the image starts as: `root`, another name, or an ID other than 0. */
  readonly user?: number | string;
  readonly runAs?: number;
  readonly dataDirectories?: readonly string[];
  readonly volumes?: readonly string[];
  /** A known image, which has a tag if the user stated a version. */
  readonly builtFrom?: string;
}

/** The numbers at the start of a tag. Three or more digits begin a date or the number of a build. */
const VERSION = /^v?(\d{1,2}(?:\.\d+)*)(?![\da-z])/;

/** The facts that a user has stated, by repository or by tag. */
export class StatedImages {
  /** The facts about an image. Each fact in the entry for its tag replaces the one in the entry for its repository. */
  readonly of = memoized((image: string): StatedFacts | undefined => {
    const [ofRepository, ofTag] = [this.entries.get(repositoryKey(image)), this.ofTag(image)];
    return (ofRepository ?? ofTag) && { ...ofRepository, ...ofTag };
  });

  /** @param entries the facts by `entryKey()` */
  constructor(readonly entries: ReadonlyMap<string, StatedFacts>) {}

  /**
   * The image whose built-in facts apply: the one that `image` is built from, or else `image` itself.
   *
   * @param other the same container's image on the other side of a diff
   */
  knownAs(image: string, other = image): string {
    const builtFrom = this.entries.size === 0 ? undefined : this.of(image)?.builtFrom;
    if (builtFrom === undefined) return image;
    const stated = parseImage(builtFrom).tag;
    const { tag, digest } = parseImage(image);
    if (stated === '') return `${builtFrom}${tag && `:${tag}`}${digest && `@${digest}`}`;
    if (!this.hasVersionInTag(image, other)) return builtFrom;
    // The stated tag may also name a variant, as in `17-alpine`.
    return builtFrom.slice(0, -stated.length) + stated.replace(versionIn(stated)!, versionIn(tag)!);
  }

  /**
   * Whether two images have their version from the same entry, and not from their tags. That entry can be wrong for one
   * of them, since users update it together with the image.
   */
  shareStatedVersion(image: string, other: string): boolean {
    if (!this.shareBuiltFrom(image, other) || parseImage(this.of(image)!.builtFrom!).tag === '') return false;
    return !this.hasVersionInTag(image, other) && !this.hasVersionInTag(other, image);
  }

  /** If one tag of a repository begins with the stated version, its other tags are taken for versions too. */
  private hasVersionInTag(image: string, other: string): boolean {
    const stated = versionIn(parseImage(this.of(image)!.builtFrom!).tag);
    if (stated === undefined || versionIn(parseImage(image).tag) === undefined) return false;
    const witnesses = this.shareBuiltFrom(image, other) ? [image, other] : [image];
    return witnesses.some((each) => `${versionIn(parseImage(each).tag)}.`.startsWith(`${stated}.`));
  }

  private shareBuiltFrom(image: string, other: string): boolean {
    if (this.of(image)?.builtFrom === undefined || repositoryKey(image) !== repositoryKey(other)) return false;
    return this.ofTag(image)?.builtFrom === undefined && this.ofTag(other)?.builtFrom === undefined;
  }

  private ofTag(image: string): StatedFacts | undefined {
    const { tag, digest } = parseImage(image);
    if (tag === '' && digest !== '') return undefined;
    return this.entries.get(`${repositoryKey(image)}:${tag || 'latest'}`);
  }
}

export const NO_STATED_IMAGES = new StatedImages(new Map());

/** The name of an entry, in a spelling that is the same for `redis:8` and `docker.io/library/redis:8`. */
export function entryKey(name: string): string {
  const { tag } = parseImage(name);
  return `${repositoryKey(name)}${tag && `:${tag}`}`;
}

/** The same for an image's repository. */
export function repositoryKey(image: string): string {
  const { registry, repository } = parseImage(image);
  const host = registry.toLowerCase();
  return DOCKER_HUB.includes(host) ? repository.replace(/^library\//, '') : `${host}/${repository}`;
}

function versionIn(tag: string): string | undefined {
  return VERSION.exec(tag)?.[1];
}
