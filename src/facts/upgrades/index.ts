import { SOFTWARE, type Server, serverOf } from '..';
import type { Upgrades } from './upgrades';
import { type Version, versionOf } from './version';
import { memoized } from '../../text/memoized';
import { ownVersionsOf } from '../catalogs/own-versions';
import { parseImage } from '../image';

/** The upgrade facts of each server, by server id. */
export const UPGRADES: Readonly<Record<string, Upgrades>> = Object.fromEntries(
  SOFTWARE.map(({ id, upgrades }) => [id, upgrades()]),
);

/** The server in an image, with its version. */
export interface Release extends Server {
  readonly upgrades: Upgrades;
  readonly version?: Version;
  /** The image's publisher. Undefined for a mirror or custom build that is recognized only by its short name. */
  readonly maker?: 'official' | 'bitnami';
  /** Set for a user's own software, of which only the stated facts are known. */
  readonly isOwn?: true;
  /** Set if the stated facts cannot tell whether the version changes, so that only the tags can be compared. */
  readonly hidesVersion?: true;
  /** Set if a server class rendered the container. */
  readonly isOfClass?: boolean;
  /** The `version` prop of a server class, such as `17.10-alpine`, if the image tag does not show the version. */
  readonly declared?: string;
  /** The `version` prop of a server class, if the image tag overrides it with a different release line. */
  readonly overruled?: string;
}

/** The last part of an image's repository: `postgres` for `example.org/mirror/postgres:17`. */
export function shortName(image: string): string {
  return parseImage(image).repository.split('/').at(-1)!;
}

const OFFICIAL_IMAGE: ReadonlyMap<string, string> = new Map(
  SOFTWARE.flatMap(({ id, images }) =>
    [...images.map(shortName), ...(UPGRADES[id].names ?? [])].map((name) => [name, images[0]] as const),
  ),
);
const WITH_VERSIONED_NAMES = SOFTWARE.filter(({ id }) => UPGRADES[id].versionedName);
const BITNAMI = /(^|\/)bitnami(legacy|secure)?\/|-debian-\d+-r\d+/;

/** Recognizes more images than `serverOf()`, as version limits hold for any build: no Postgres 15 opens 14's data. */
export const releaseOf = memoized((image: string): Release | undefined => {
  const { tag } = parseImage(image);
  const name = shortName(image);
  const isBitnami = BITNAMI.test(image);
  const exact = serverOf(isBitnami ? `bitnami/${name}:${tag}` : image);
  const official =
    OFFICIAL_IMAGE.get(name) ??
    WITH_VERSIONED_NAMES.find(({ id }) => UPGRADES[id].versionedName!.test(name))?.images[0];
  const server = exact ?? serverOf(`${official ?? ''}:${tag}`);
  if (server === undefined) return undefined;
  const upgrades = UPGRADES[server.software.id];
  const version = serverVersionIn(image, upgrades);
  return { ...server, upgrades, version, maker: isBitnami ? 'bitnami' : exact && 'official' };
});

function serverVersionIn(image: string, { versionedName, tag: inTag }: Upgrades): Version | undefined {
  const { tag } = parseImage(image);
  const named = (versionedName && versionOf(shortName(image), versionedName)) ?? (inTag && versionOf(tag, inTag));
  return named ?? (ownVersionsOf(image) === undefined ? versionOf(tag) : undefined);
}
