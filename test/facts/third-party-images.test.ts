import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Finding, PodDefaults, StatefulWorkload, StatefulWorkloadProps } from '../../src';
import { startUserOf } from '../../src/facts/catalogs/image-users';
import { useEmptyDirectory, write } from '../cli/repository';
import { ran } from '../cli/terminal';
import { chart, mistakes, yaml } from '../support';

const IMMICH = 'ghcr.io/immich-app/postgres:14-vectorchord0.4.3-pgvectors0.2.0';
const IMMICH_18 = 'ghcr.io/immich-app/postgres:18-vectorchord0.5.3';
const PAPERLESS = 'ghcr.io/paperless-ngx/paperless-ngx:2.18.4';
const HOME = '/usr/src/paperless';
const BASELINE = { podDefaults: PodDefaults.baseline() };

function declared(
  image: string,
  mounts: readonly string[],
  props: StatefulWorkloadProps,
  env: Record<string, string> = {},
): StatefulWorkload {
  const workload = new StatefulWorkload(chart(), 'app', { replicas: 1, ...props });
  const container = workload.addContainer({
    image,
    portNumber: 5432,
    readiness: kplus.Probe.fromTcpSocket({ port: 5432 }),
    resources: { memory: { request: Size.gibibytes(1) } },
  });
  for (const [name, value] of Object.entries({ POSTGRES_PASSWORD_FILE: '/password', ...env })) {
    container.env.addVariable(name, kplus.EnvValue.fromValue(value));
  }
  mounts.forEach((path, i) => workload.claim(`data${i}`, { storage: Size.gibibytes(1) }).mount(container, path));
  return workload;
}

/** Synthesizes the workload, which throws if it has an error. */
function synth(...declaration: Parameters<typeof declared>): { text: string; findings: readonly Finding[] } {
  const workload = declared(...declaration);
  return { text: yaml(Chart.of(workload)), findings: mistakes(workload) };
}

const idsOf = (findings: readonly Finding[]): string[] => [...new Set(findings.map(({ ruleId }) => ruleId))];

describe('the facts about Immich and Paperless fail neither a synth nor check --synth', () => {
  useEmptyDirectory();

  test.each<[string, string[], string[]]>([
    [IMMICH, ['/var/lib/postgresql/data'], ['mount-root-not-empty']],
    [IMMICH, ['/var/lib/postgresql'], ['data-off-claim']],
    [IMMICH, ['/var/lib/postgresql/data/pgdata'], ['data-off-claim']],
    [IMMICH, ['/var/lib'], ['data-off-claim']],
    [IMMICH, ['/data'], ['data-off-claim']],
    [IMMICH, [], ['stateful-without-storage']],
    [IMMICH_18, ['/var/lib/postgresql/data'], ['data-off-claim']],
    [IMMICH_18, ['/var/lib/postgresql'], []],
    [PAPERLESS, [`${HOME}/data`], ['data-off-claim']],
    [PAPERLESS, [`${HOME}/media`], ['data-off-claim']],
    [PAPERLESS, [`${HOME}/media/documents`], ['data-off-claim']],
    [PAPERLESS, [`${HOME}/consume`], ['data-off-claim']],
    [PAPERLESS, [HOME], ['data-off-claim']],
    [PAPERLESS, ['/data'], ['data-off-claim']],
    [PAPERLESS, [], ['stateful-without-storage']],
    [PAPERLESS, [`${HOME}/data`, `${HOME}/media`], []],
  ])('%s with PVCs at %j gets the warnings %j', async (image, mounts, expected) => {
    expect(idsOf(synth(image, mounts, BASELINE).findings)).toEqual(expected);
    for (const props of [BASELINE, { runAs: 1000 }]) {
      write({ 'dist/app.k8s.yaml': synth(image, mounts, props).text });
      expect((await ran('check --synth')).status).toBe(0);
    }
  });
});

describe.each([
  ['percona/percona-distribution-postgresql:17.6', 26, '/data/db'],
  ['timescale/timescaledb-ha:pg17', 1000, '/home/postgres/pgdata/data'],
  ['cgr.dev/chainguard/postgres:17', 70, '/var/lib/postgresql/data'],
])('%s, which runs initdb as the official image does,', (image, runAs, directory) => {
  const fixesFor = (mount: string, env?: Record<string, string>): string[] =>
    synth(image, [mount], { runAs }, env).findings.map(({ fix }) => fix.split(';')[0]);
  const setVariable = `set the environment variable PGDATA to ${directory}/pgdata`;

  test('is told to use a subdirectory if its PVC is elsewhere or at the data directory', () => {
    expect(fixesFor('/srv/disk')).toEqual([`write mountPath: ${directory}, and ${setVariable}`]);
    expect(fixesFor(directory)).toEqual([setVariable]);
  });

  test('gets no warning after that fix', () => {
    expect(fixesFor(directory, { PGDATA: `${directory}/pgdata` })).toEqual([]);
  });
});

describe('Paperless', () => {
  test.each([
    ['data', 'data', 'media'],
    ['media', 'media', 'data'],
    ['media/documents', 'media', 'data'],
  ])('with its PVC at %s is told to keep it for %s, and to add one for %s', (mount, held, missing) => {
    expect(synth(PAPERLESS, [`${HOME}/${mount}`], BASELINE).findings.map(({ fix }) => fix.split(';')[0])).toEqual([
      `keep this mount for ${HOME}/${held}, and mount a PVC at ${HOME}/${missing}`,
    ]);
  });

  test.each(['/data', HOME])('with its PVC at %s is told to move it to one directory, and to add another', (mount) => {
    expect(synth(PAPERLESS, [mount], BASELINE).findings.map(({ fix }) => fix.split(';')[0])).toEqual([
      `write mountPath: ${HOME}/media`,
      `mount another PVC at ${HOME}/data`,
    ]);
  });

  test('needs no PVC for its data directory if it has a database server', () => {
    expect(synth(PAPERLESS, [`${HOME}/media`], BASELINE, { PAPERLESS_DBHOST: 'db.example.com' }).findings).toEqual([]);
  });

  test.each([
    ['2.14.7', []],
    ['2.18.4', ['image-user-supported']],
    ['3.0.0', []],
  ])('%s with runAs gets the warnings %j', (tag, expected) => {
    const { findings } = synth(PAPERLESS.replace('2.18.4', tag), [`${HOME}/data`, `${HOME}/media`], { runAs: 1000 });
    expect(idsOf(findings)).toEqual(expected);
  });
});

test.each([
  ['timescale/timescaledb:2.21.0-pg17', ['write runAs: 70']],
  ['timescale/timescaledb-ha:pg17', ['write runAs: 1000']],
  ['percona/percona-server:8.4.5', ['write runAs: 1001']],
  ['percona/percona-xtradb-cluster:8.4.5', []],
  ['confluentinc/cp-kafka:8.2.0', ['write runAs: 1000']],
  ['confluentinc/cp-kafka:8.3.0', []],
  ['redpandadata/redpanda:v23.1.11', ['write runAs: 101']],
  [IMMICH, ['write runAs: 999']],
])('%s without a user gets the advice %j', (image, expected) => {
  const aboutUser = mistakes(declared(image, ['/data'], {})).filter(({ ruleId }) => ruleId === 'run-as-user-known');
  expect(aboutUser.map(({ fix }) => fix.split(';')[0])).toEqual(expected);
});

test.each([
  [1001, ['11', '12.19', '13.20', '14.17', '15.4', '15.12-multi', '16.8', '17.4']],
  [26, ['13', '13.22', '14.19', '15.14', '16.10', '17.6', '17.10', '18.1', 'latest']],
])("Percona's Postgres starts as user %d in the versions %j", (user, tags) => {
  const users = tags.map((tag) => startUserOf(`percona/percona-distribution-postgresql:${tag}`));
  expect([...new Set(users)]).toEqual([user]);
});
