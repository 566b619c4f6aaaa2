// The users that images start as, from all tables.
import { BITNAMI_NAME, BITNAMI_USER, type Recognised, factFor, serverOf, softwareOf } from '..';
import { dataOfChart } from './charts';
import { vendorImageOf } from './vendors';
import { memoized } from '../../text/memoized';
import { parseImage } from '../image';
import { applicationOf, isPublishedName, usualNameOf } from '../recognition';
import { type StatedImages, repositoryKey } from '../stated/stated-images';

/**
 * Most of Confluent's images have this user, also where the facts about the server name none.
 *
 * @see confluentinc/kafka-images kafka/Dockerfile.ubi8@019ccde, zookeeper/Dockerfile.ubi8@01863fa, #76
 */
const CONFLUENT = {
  repository: /(^|\/)confluentinc\/cp-(kafka|zookeeper)$/,
  tag: /^(6\.[1-9]|7\.|latest$|$)|ubi8/,
  user: 'appuser',
};

/** Like `softwareOf()`, but also for older names, likely copies and applications. These justify only a warning. */
export const presumedSoftwareOf = memoized((image: string): Recognised | undefined => {
  const application = applicationOf(image);
  if (application) {
    const { value, original } = application;
    const users = value.users.map((user) => ({ ...user, source: value.source }));
    return { id: value.title, user: factFor(parseImage(image), users), original };
  }
  const usual = usualNameOf(image);
  const software = softwareOf(usual);
  return software && usual !== image ? { ...software, original: isPublishedName(image) } : software;
});

/** The user that an image starts as, such as `root` or 1001; undefined if it is not known. */
export const startUserOf = memoized((image: string): number | string | undefined => {
  if (isServerOfBitnami(usualNameOf(image))) return BITNAMI_USER.start;
  const { repository, tag } = parseImage(usualNameOf(image));
  const ofConfluent = CONFLUENT.repository.test(repository) && CONFLUENT.tag.test(tag) ? CONFLUENT.user : undefined;
  return presumedSoftwareOf(image)?.user?.start ?? vendorImageOf(image)?.user ?? ofConfluent;
});

/** Like `presumedSoftwareOf()`, with the user and the ID that are stated for the image. */
export function softwareWithUser(image: string, images: StatedImages): Recognised | undefined {
  const known = presumedSoftwareOf(images.knownAs(image)) ?? thirdPartyWithUser(images.knownAs(image));
  const { user, runAs, builtFrom } = images.of(image) ?? {};
  if ((user ?? runAs ?? builtFrom) === undefined) return known;
  const start = user ?? known?.user?.start;
  // The known ID is that of the server's own user, which an image with another user may not be able to run as.
  const inherited = start === 'root' || start === known?.user?.start ? known?.user : undefined;
  const id = runAs ?? inherited?.runAs;
  return {
    id: known?.id ?? repositoryKey(image),
    // The ID 0 is of no use where root is forbidden.
    user: start === undefined ? undefined : { start, runAs: id || undefined, variables: inherited?.variables },
    original: true,
  };
}

/** Another publisher's image of a server, if it needs a `runAsUser` whose value is known. */
const thirdPartyWithUser = memoized((image: string): Recognised | undefined => {
  const vendor = vendorImageOf(image);
  if (vendor?.user !== undefined && vendor.runAs !== undefined) {
    return { id: vendor.server, user: { start: vendor.user, runAs: vendor.runAs }, original: true };
  }
  const server = serverOf(image);
  const [publisher, name] = parseImage(image).repository.split('/').slice(-2);
  if (!server?.software.startup?.sameEntryPoint?.includes(`${publisher}/${name}`)) return undefined;
  const user = server.fact(server.software.builtOnUsers?.[name]);
  return user && { id: server.software.id, user, original: true };
});

/** The user that an image starts as; undefined if it is root, or not known. */
export function nonRootUserOf(image: string, images: StatedImages): number | string | undefined {
  const user = images.of(image)?.user ?? startUserOf(images.knownAs(image));
  return user === 'root' ? undefined : user;
}

/** Whether any table has this image's user or data directory, at least for some of its tags. */
export function isKnownImage(image: string): boolean {
  const facts = presumedSoftwareOf(image) ?? serverOf(usualNameOf(image)) ?? vendorImageOf(image) ?? startUserOf(image);
  return facts !== undefined;
}

/** Bitnami's base images and language runtimes are left out, since some of them start as root. */
function isServerOfBitnami(image: string): boolean {
  const name = BITNAMI_NAME.exec(parseImage(image).repository)?.[1];
  return name !== undefined && (serverOf(image) !== undefined || dataOfChart(name) !== undefined);
}
