import { BITNAMI_NAME, SOFTWARE, type Server, factFor, serverOf, softwareOf, startupOf } from '.';
import { APPLICATIONS, type Application } from './catalogs/applications';
import { vendorImageOf, vendorServerOf } from './catalogs/vendors';
import { type ImageName, parseImage } from './image';
import { ImageIndex, type IndexedImage, flatName } from './image-index';
import type { SoftwareFacts } from './software';
import { withStatedPaths, withVolumesAsData } from './stated/server';
import type { StatedImages } from './stated/stated-images';
import { memoized } from '../text/memoized';

/** A way to tell which server an image holds. */
export interface Recognition {
  readonly serverOf: typeof serverOf;
  readonly startupOf: typeof startupOf;
  /** The server in another vendor's image, with the data directory of that image. */
  readonly vendorServerOf: typeof vendorServerOf;
}

/** Recognizes only the images of which enough is known to report an error. */
export const CERTAIN: Recognition = { serverOf, startupOf, vendorServerOf };

/** Also recognizes older names, likely copies, other builds and `APPLICATIONS`. These justify only a warning. */
export const PRESUMED: Recognition = {
  serverOf: memoized((image) => serverOf(usualNameOf(image)) ?? applicationServerOf(image) ?? otherBuildOf(image)),
  startupOf: memoized((image) => startupOf(usualNameOf(image))),
  vendorServerOf,
};

/** Adds what a user has stated to the built-in facts. A VOLUME counts as data only where facts are presumed. */
export function withStatedFacts(builtIn: Recognition, images: StatedImages): Recognition {
  if (images.entries.size === 0) return builtIn;
  const ofVendor = memoized((image: string): Server | undefined => {
    const facts = images.of(image) ?? {};
    if (facts.dataDirectories !== undefined) return undefined;
    return withStatedPaths(builtIn.vendorServerOf(images.knownAs(image)), image, facts);
  });
  return {
    serverOf: memoized((image) => {
      const facts = images.of(image) ?? {};
      const server = withStatedPaths(builtIn.serverOf(images.knownAs(image)), image, facts);
      return builtIn === PRESUMED && !ofVendor(image) ? withVolumesAsData(server, image, facts) : server;
    }),
    startupOf: (image) => builtIn.startupOf(images.knownAs(image)),
    vendorServerOf: ofVendor,
  };
}

/** Whether `PRESUMED` knows more about an image than `CERTAIN` does. */
export function isPresumed(image: string): boolean {
  return CERTAIN.serverOf(image) === undefined && PRESUMED.serverOf(image) !== undefined;
}

const SERVER_IMAGES = new ImageIndex(
  SOFTWARE.flatMap((software) =>
    [...software.images, ...(software.otherNames ?? [])].map((name) => [name, software] as const),
  ),
);
const APPLICATION_IMAGES = new ImageIndex(
  APPLICATIONS.flatMap((application) => application.images.map((name) => [name, application] as const)),
);
const BITNAMI_TAG = /-debian-\d+-r\d+$/;
const BITNAMI_PREFIX = /^bitnami(legacy|secure)?-/;

export const applicationOf = memoized((image: string): IndexedImage<Application> | undefined => {
  const name = parseImage(image);
  return bitnamiNameOf(name) === undefined ? APPLICATION_IMAGES.find(name) : undefined;
});

/** The usual name of a server's image that has an older name or is in a mirror. Other images are returned unchanged. */
export const usualNameOf = memoized((image: string): string => {
  if (serverOf(image) ?? softwareOf(image) ?? vendorImageOf(image) ?? applicationOf(image)) return image;
  const name = parseImage(image);
  const repository = bitnamiNameOf(name) ?? SERVER_IMAGES.find(name)?.value.images[0];
  if (repository === undefined) return image;
  return `${repository}${name.tag && `:${name.tag}`}${name.digest && `@${name.digest}`}`;
});

/** Whether the publisher of a server uses this name, or has used it. */
export function isPublishedName(image: string): boolean {
  return SERVER_IMAGES.find(parseImage(image))?.original === true;
}

/** Bitnami's name for one of its images, which a copy shows in its own name or in its tag. */
function bitnamiNameOf({ repository, tag }: ImageName): string | undefined {
  const name = flatName(repository.split('/').at(-1)!);
  const isOfBitnami = BITNAMI_NAME.test(repository) || BITNAMI_PREFIX.test(name) || BITNAMI_TAG.test(tag);
  return isOfBitnami ? `bitnami/${name.replace(BITNAMI_PREFIX, '')}` : undefined;
}

function applicationServerOf(image: string): Server | undefined {
  const application = applicationOf(image)?.value;
  if (application === undefined) return undefined;
  const { title, images, data, moreData, oftenDisposable, source } = application;
  return serverWith(image, {
    id: title,
    title,
    images,
    words: /(?!)/,
    users: [],
    // Any part of disposable data may be the one that a user wants to keep.
    data: data && [{ parts: oftenDisposable && /./, ...data, source }],
    moreData: moreData?.map((each) => ({ ...each, source })),
    oftenDisposable,
    directories: oftenDisposable ? undefined : [],
    upgrades: () => ({ versions: [] }),
  });
}

/** The server that someone else's image is named after, without the facts that depend on how an image is built. */
function otherBuildOf(image: string): Server | undefined {
  const software = startupOf(usualNameOf(image))?.software;
  if (software === undefined) return undefined;
  const own = software.own?.map((setting) => ({ ...setting, otherwise: undefined }));
  return serverWith(image, { ...software, own, users: [], data: undefined, changes: undefined, misreads: undefined });
}

function serverWith(image: string, software: SoftwareFacts): Server {
  return { software, fact: (facts = []) => factFor(parseImage(image), facts) };
}
