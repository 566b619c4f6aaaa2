import { cassandra } from './cassandra';
import { clickhouse } from './clickhouse';
import { clickhouseKeeper } from './clickhouse-keeper';
import { cockroachdb } from './cockroachdb';
import { consul } from './consul';
import { cpKafka } from './cp-kafka';
import { cpZookeeper } from './cp-zookeeper';
import { elasticsearch } from './elasticsearch';
import { etcd } from './etcd';
import { glusterfs } from './glusterfs';
import { grafana } from './grafana';
import { DOCKER_HUB, type ImageName, parseImage } from './image';
import { influxdb } from './influxdb';
import { kafka } from './kafka';
import { loki } from './loki';
import { mariadb } from './mariadb';
import { memcached } from './memcached';
import { minio } from './minio';
import { mongo } from './mongo';
import { mysql } from './mysql';
import { nats } from './nats';
import { neo4j } from './neo4j';
import { nginx } from './nginx';
import { nomad } from './nomad';
import { opensearch } from './opensearch';
import { postgres } from './postgres';
import { prometheus } from './prometheus';
import { qdrant } from './qdrant';
import { rabbitmq } from './rabbitmq';
import { redis } from './redis';
import type { ImageUser, SoftwareFacts, Tagged } from './software';
import { valkey } from './valkey';
import { vault } from './vault';
import { zookeeper } from './zookeeper';
import { memoized } from '../text/memoized';

/** Every server that is known. */
export const SOFTWARE: readonly SoftwareFacts[] = [
  redis,
  valkey,
  postgres,
  mysql,
  mariadb,
  mongo,
  cassandra,
  rabbitmq,
  zookeeper,
  cpZookeeper,
  kafka,
  cpKafka,
  etcd,
  consul,
  nomad,
  vault,
  nats,
  minio,
  clickhouse,
  clickhouseKeeper,
  elasticsearch,
  opensearch,
  cockroachdb,
  neo4j,
  influxdb,
  qdrant,
  prometheus,
  grafana,
  loki,
  glusterfs,
  memcached,
  nginx,
];
const BY_IMAGE: ReadonlyMap<string, SoftwareFacts> = new Map(
  SOFTWARE.flatMap((software) => software.images.map((image) => [image, software] as const)),
);
const BUILT_ON: ReadonlyMap<string, SoftwareFacts> = new Map(
  SOFTWARE.flatMap((software) =>
    (software.builtOn ?? []).map((name) => {
      const users = software.builtOnUsers?.[name];
      return [name, users ? { ...software, users } : software] as const;
    }),
  ),
);
/**
 * The user of all of Bitnami's images.
 *
 * @see bitnami/containers Dockerfiles of redis@02a6e6c and postgresql@0191828, which give it as a number
 */
export const BITNAMI_USER = { start: 1001, source: 'bitnami/charts values.yaml of each chart (runAsUser)' };
const OF_BITNAMI: ReadonlyMap<string, SoftwareFacts> = new Map(
  SOFTWARE.flatMap((software) => {
    if (!software.bitnami) return [];
    const { names = [software.id], data, own = software.own } = software.bitnami;
    const variant: SoftwareFacts = {
      ...software,
      users: [BITNAMI_USER],
      data,
      own,
      changes: undefined,
      misreads: undefined,
      programs: undefined,
    };
    return names.map((name) => [name, variant] as const);
  }),
);
export const BITNAMI_NAME = /(?:^|\/)bitnami(?:legacy|secure)?\/([^/]+)$/;
/** Tags of image variants that may run as a different user. Their user is unknown unless an entry names the tag. */
const OTHER_BUILD = /distroless|non-?root|rootless|unprivileged|ubi|windows|nanoserver/;

/** The software in an image, and the user that it runs as. */
export interface Recognised {
  readonly id: string;
  readonly user?: ImageUser;
  /** Whether the image works with any user ID. */
  readonly anyUser?: boolean;
  /** True for the official image, false for an image of the same name in another registry. */
  readonly original: boolean;
}

/** Identifies the software in an image by the image's name; undefined for an unknown image. */
export function softwareOf(image: string): Recognised | undefined {
  const name = parseImage(image);
  const found = find(name);
  if (found === undefined) return baseImage(name);
  const {
    software: { id, users },
    original,
  } = found;
  const user = factFor(
    name,
    users.filter(({ tag }) => tag !== undefined || !OTHER_BUILD.test(name.tag)),
    users.length,
  );
  return { id, user: user && { start: user.start, runAs: user.runAs, variables: user.variables }, original };
}

/**
 * The usual images of init containers. They hold no server, and start as root.
 *
 * @see docker-library/busybox latest/glibc/Dockerfile, alpinelinux/docker-alpine x86_64/Dockerfile: no USER
 */
function baseImage({ registry, repository }: ImageName): Recognised | undefined {
  const [, id] = /^(?:library\/)?(busybox|alpine)$/.exec(repository) ?? [];
  return id === undefined
    ? undefined
    : { id, user: { start: 'root' }, anyUser: true, original: DOCKER_HUB.includes(registry) };
}

/** A known server, with the facts that apply to one of its images. */
export interface Server {
  readonly software: SoftwareFacts;
  /** Picks the fact for the image's tag. Undefined if none matches, or if a digest without a tag leaves it open. */
  readonly fact: <T extends Tagged>(facts: readonly T[] | undefined) => T | undefined;
}

/** The server in an official image, a Bitnami image or a compatible derived image; undefined for other images. */
export const serverOf = memoized((image: string): Server | undefined => {
  const name = parseImage(image);
  const software =
    find(name)?.software ??
    OF_BITNAMI.get(BITNAMI_NAME.exec(name.repository)?.[1] ?? '') ??
    BUILT_ON.get(name.repository.split('/').at(-1)!);
  return software && { software, fact: (facts = []) => factFor(name, facts) };
});

const OTHER_BUILDS: ReadonlyMap<string, SoftwareFacts> = new Map(
  SOFTWARE.flatMap((software) => (software.otherBuilds ?? []).map((name) => [name, software] as const)),
);

/** The publisher of a server's image. */
export type Build = 'official' | 'bitnami' | 'other';

/**
 * The server that an image is named after. Settings mean the same in all builds; paths, defaults and entry points may
 * differ.
 */
export const startupOf = memoized(
  (image: string): { readonly software: SoftwareFacts; readonly build: Build } | undefined => {
    const { repository } = parseImage(image);
    const name = repository.slice(repository.lastIndexOf('/') + 1);
    const known = serverOf(image)?.software;
    const software = SOFTWARE.find(({ id }) => id === (known?.id ?? name)) ?? OTHER_BUILDS.get(name);
    if (!software) return undefined;
    if (known) return { software, build: BITNAMI_NAME.test(repository) ? 'bitnami' : 'official' };
    // Bare names such as `consul` and `vault` are the former names of official images.
    return { software, build: repository === software.id ? 'official' : 'other' };
  },
);

/** The first of the facts that applies to the tag of an image. */
export function factFor<T extends Tagged>(
  { tag, digest }: ImageName,
  facts: readonly T[],
  variants = facts.length,
): T | undefined {
  // A digest alone does not say which build it is.
  return tag === '' && digest !== '' && variants > 1 ? undefined : facts.find((fact) => fact.tag?.test(tag) ?? true);
}

/** The VOLUMEs of a server's older images that this image may have. A digest alone can stand for any version. */
export function formerVolumesOf({ formerVolumes = [] }: SoftwareFacts, image: string): string[] {
  const { tag, digest } = parseImage(image);
  const hidesVersion = tag === '' && digest !== '';
  return formerVolumes.filter((each) => hidesVersion || each.tag?.test(tag)).map(({ volume }) => volume);
}

function find({
  registry,
  repository,
}: ImageName): { readonly software: SoftwareFacts; readonly original: boolean } | undefined {
  const hub = DOCKER_HUB.includes(registry);
  const name = repository.replace(/^library\//, '');
  const own = BY_IMAGE.get(hub ? name : `${registry}/${repository}`);
  const software = own ?? (hub ? undefined : copied(repository));
  return software && { software, original: own !== undefined };
}

/** Recognizes a mirror of an official image by the end of its path, as in `proxy/library/postgres`. */
function copied(repository: string): SoftwareFacts | undefined {
  const parts = repository.split('/');
  const [name, owner] = [parts.at(-1)!, parts.at(-2)];
  return owner === undefined || owner === 'library' ? BY_IMAGE.get(name) : BY_IMAGE.get(`${owner}/${name}`);
}
