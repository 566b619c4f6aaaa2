import { readdirSync } from 'fs';
import { join } from 'path';
import { SOFTWARE, serverOf, softwareOf } from '../../src/facts';
import type { SoftwareFacts } from '../../src/facts/software';

const all = readdirSync(join(__dirname, '../../src/facts'))
  .filter(
    (name) =>
      ![
        'catalogs',
        'copying.ts',
        'fact.ts',
        'requirements',
        'settings',
        'startup.ts',
        'helpers.ts',
        'index.ts',
        'image.ts',
        'image-index.ts',
        'privileges.ts',
        'recognition.ts',
        'memoized.ts',
        'memory-use.ts',
        'sharded.ts',
        'software.ts',
        'stated',
        'upgrades',
      ].includes(name),
  )
  .map((name): [string, SoftwareFacts] => [
    name,
    Object.values(jest.requireActual<Record<string, SoftwareFacts>>(`../../src/facts/${name}`)).find(({ id }) => id)!,
  ]);

test.each(all)(
  'the server description in %s has an id that matches the file name, is found by each of its images, and cites a source for every fact',
  (file, software) => {
    const {
      id,
      images,
      users,
      data = [],
      own = [],
      misreads = [],
      together = [],
      stop = [],
      founders = [],
      recovery = [],
      atOnce = [],
    } = software;
    expect(file).toBe(`${id}.ts`);
    expect(SOFTWARE).toContain(software);
    expect(images.map((image) => softwareOf(image)?.id)).toEqual(images.map(() => id));
    for (const { source } of [
      users,
      data,
      own,
      misreads,
      together,
      stop,
      founders,
      recovery,
      atOnce,
      software.bitnami?.data ?? [],
      software.bitnami?.own ?? [],
    ].flat()) {
      expect(source).toMatch(/\S+\/\S+ \S+|run of \S+ \d/);
    }
  },
);

test.each(all)(
  "the server description in %s cites a source for every fact about the server's startup",
  (_, { startup = {} }) => {
    const { memory, listeners, writes, chown, keyFiles, apiRequests, memberCounts, bitnami } = startup;
    const sources = [memory, listeners, writes, chown, keyFiles, apiRequests, memberCounts, bitnami]
      .flat()
      .flatMap((fact) => fact?.source ?? []);
    expect(sources.filter((source) => !/\S+\/\S+ \S+|run of \S+ \d/.test(source))).toEqual([]);
  },
);

test('a Docker Hub image is recognized with or without its registry, library/ prefix, tag and digest', () => {
  for (const image of [
    'redis',
    'library/redis:8',
    'docker.io/redis',
    'docker.io/library/redis:8@sha256:0',
    'index.docker.io/library/redis',
  ]) {
    expect(softwareOf(image)).toMatchObject({ id: 'redis', original: true });
  }
});

test('a copy of an image in another registry is recognized by the end of its path, and is marked as not the original', () => {
  for (const image of [
    'registry.example.com/redis:8',
    'registry.example.com:5000/hub/library/redis:8',
    'public.ecr.aws/docker/library/redis:8',
  ]) {
    expect(softwareOf(image)).toMatchObject({ id: 'redis', original: false });
  }
  expect(softwareOf('registry.example.com/hub/prom/prometheus')).toMatchObject({ id: 'prometheus', original: false });
});

test('an image from another publisher is not taken for the official one, even with a similar name', () => {
  expect(
    ['bitnami/redis:8', 'example/redis', 'registry.example.com/team/redis', 'redis-exporter', 'prometheus', ''].map(
      softwareOf,
    ),
  ).toEqual(Array(6).fill(undefined));
});

test('no user id is assumed for an unlisted variant of a known image, such as distroless Prometheus', () => {
  expect(softwareOf('prom/prometheus:v3.5.0-distroless')).toEqual({
    id: 'prometheus',
    user: undefined,
    original: true,
  });
  expect(
    ['hashicorp/vault:1.20-ubi', 'nats:2.12-nanoserver', 'influxdb:1.11'].map((image) => softwareOf(image)?.user),
  ).toEqual(Array(3).fill(undefined));
  // The Alpine build runs as another number, and a digest does not tell.
  expect(softwareOf('postgres@sha256:0')?.user).toBeUndefined();
  expect(softwareOf('influxdb')?.user).toBeUndefined();
});

test('an image that is derived from Postgres has the data directory of its Postgres version', () => {
  const directory = (image: string) => {
    const server = serverOf(image);
    return server?.fact(server.software.data)?.volume;
  };
  expect(
    [
      'postgres:17-alpine',
      'postgis/postgis:16-3.4',
      'timescale/timescaledb:2.17.2-pg17',
      'pgvector/pgvector:pg18',
      'postgres:18',
      'example/api',
    ].map(directory),
  ).toEqual([
    '/var/lib/postgresql/data',
    '/var/lib/postgresql/data',
    '/var/lib/postgresql/data',
    '/var/lib/postgresql',
    '/var/lib/postgresql',
    undefined,
  ]);
  // Neither tells its version.
  expect(['postgres', 'postgres@sha256:0'].map(directory)).toEqual([undefined, undefined]);
});

test("a Bitnami image has its own user and data directory, also in a mirror, and Bitnami's exporters are not taken for servers", () => {
  for (const image of [
    'bitnami/postgresql:16',
    'docker.io/bitnamilegacy/postgresql:16',
    'registry.example.com/bitnami/postgresql:16',
  ]) {
    expect(serverOf(image)?.software).toMatchObject({
      id: 'postgres',
      users: [{ start: 1001 }],
      data: [{ directory: '/bitnami/postgresql' }],
    });
  }
  expect(serverOf('bitnami/kafka-exporter:1')).toBeUndefined();
});
