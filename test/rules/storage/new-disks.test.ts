import { Sketch, manifestsOf } from '../../../e2e/linter/startup/cases';
import { AS_ROOT, AS_USER, dataFindings, dataMistakes } from '../../../e2e/linter/startup/data-mistakes';
import { ManifestChecker } from '../../../src';
import { DELETE_ONLY_POD } from '../harness';

const pod = (securityContext: object) => ({ pod: { securityContext } });
const fixes = (sketch: Sketch): string[] => dataFindings(sketch).map(({ fix }) => fix);

test('no fix for a data directory leads to another warning about it, and each says what becomes of existing data', () => {
  const mistakes = dataMistakes();
  const unfinished = mistakes.filter(({ fixed }) => fixed.some((each) => each.claim && dataFindings(each).length > 0));
  const moving = mistakes.filter(({ broken, fixed }) => broken.claim && fixed[0].claim !== broken.claim);
  expect(unfinished.map(({ title }) => title)).toEqual([]);
  expect(moving.length).toBeGreaterThan(50);
  expect(moving.filter(({ finding }) => !finding.fix.includes('only while the volume has no data'))).toEqual([]);
});

describe('fs-group-set for an entry point that leaves the groups of the pod', () => {
  const REDIS = { image: 'redis:8.2.1', claim: '/data', ...pod(AS_ROOT) };

  test('says how to save the memory of Redis 8 before it names the group', () => {
    expect(dataFindings(REDIS)).toMatchObject([
      {
        ruleId: 'fs-group-set',
        severity: 'warning',
        fix:
          'if the StatefulSet is already running, first save what is only in memory, because the fix restarts the pods: ' +
          'in each pod, run chown 999 /data && redis-cli save, which must print OK; then set securityContext.fsGroup to 999',
      },
    ]);
  });

  test.each<[string, number, Partial<Sketch>]>([
    ['Redis 8 without a security context', 999, pod({})],
    ['Redis with only the release of Debian as its tag', 999, { image: 'redis:bookworm' }],
    ['Redis without a tag', 999, { image: 'redis' }],
    ['Redis 8 on Alpine with the group of Debian', 1000, { image: 'redis:8-alpine', ...pod({ fsGroup: 999 }) }],
    ['Redis 8 with an init container that only copies a file', 999, { init: 'cp /etc/hosts /data' }],
    ['Valkey in another directory', 999, { image: 'valkey/valkey:9', claim: '/mnt', args: ['--dir', '/mnt'] }],
    ['MongoDB in another directory', 999, { image: 'mongo:8.0', claim: '/mnt', args: ['--dbpath', '/mnt'] }],
  ])('warns about %s, and names group %d', (_, group, change) => {
    expect(fixes({ ...REDIS, ...change })).toEqual([expect.stringContaining(`fsGroup to ${group}`)]);
  });

  test.each<[string, Partial<Sketch>]>([
    ['Redis 7', { image: 'redis:7.4' }],
    ['Valkey', { image: 'valkey/valkey:9' }],
    ['Alpine, whose group is 1000', { image: 'redis:8.2.1-alpine' }],
    ['the group of the server', pod({ fsGroup: 999 })],
    ['another group if the container does not start as root', pod({ runAsUser: 999, fsGroup: 5 })],
    ['a subPath', { subPath: 'redis' }],
    ['a command that bypasses the entry point', { command: ['redis-server'] }],
    ['a server that is told to stay root', { env: { SKIP_DROP_PRIVS: '1' } }],
    ['a server that cannot leave root', { securityContext: { capabilities: { drop: ['ALL'] } } } as object],
    ['an init container that changes the owner', { init: 'chown 999 /data' }],
    ['a server that saves nothing', { args: ['--save', ''] }],
  ])('accepts %s', (_, change) => {
    expect(fixes({ ...REDIS, ...change })).toEqual([]);
  });
});

describe('mount-root-not-empty for Postgres, which must own its directory', () => {
  const POSTGRES = { image: 'postgres:17', claim: '/var/lib/postgresql/data', subPath: 'pg', ...pod(AS_USER) };

  test('warns about a subPath, with one fix for an empty volume and one that keeps the path of the data', () => {
    expect(fixes(POSTGRES)).toEqual([
      'keep the mount as it is, and set the environment variable PGDATA to /var/lib/postgresql/data/pgdata; ' +
        'do this only while the volume has no data, because the server would no longer find existing data; ' +
        'for a volume with data, remove subPath and set PGDATA to /var/lib/postgresql/data/pg, which is the same place on the volume' +
        DELETE_ONLY_POD,
    ]);
  });

  test('asks for a chown if an init container only removes lost+found', () => {
    expect(fixes({ ...POSTGRES, subPath: undefined, init: 'rmdir /var/lib/postgresql/data/lost+found' })).toEqual([
      expect.stringContaining('runs chown 999 /var/lib/postgresql/data as root'),
    ]);
  });

  test.each<[string, Partial<Sketch>]>([
    ['the container starts as root', pod({})],
    ['an init container changes the owner', { init: 'chown 999 /var/lib/postgresql/data', initUser: 0 }],
    ['the container runs another program', { command: ['sleep', 'infinity'] }],
    ['the server need not own it', { image: 'mysql:5.7', claim: '/var/lib/mysql' }],
  ])('accepts a subPath if %s', (_, change) => {
    expect(fixes({ ...POSTGRES, ...change })).toEqual([]);
  });
});

test('the fix that adds fsGroup to RabbitMQ keeps an existing cookie private', () => {
  expect(fixes({ image: 'rabbitmq:4.1', claim: '/var/lib/rabbitmq', ...pod({ runAsUser: 999 }) })).toEqual([
    expect.stringContaining('|| chmod go-rwx /var/lib/rabbitmq/.erlang.cookie'),
  ]);
});

test.each<[string, Sketch]>([
  ['fs-group-set', { image: 'redis:8.2.1', claim: '/data' }],
  ['mount-root-not-empty', { image: 'postgres:17', claim: '/var/lib/postgresql/data', subPath: 'pg', ...pod(AS_USER) }],
])('%s warns about the owner of a named PVC only if the manifests create it', (id, sketch) => {
  const objects = manifestsOf(sketch);
  delete objects[0].spec.volumeClaimTemplates;
  objects[0].spec.template.spec.volumes.push({ name: 'data', persistentVolumeClaim: { claimName: 'disk' } });
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'disk', namespace: 'shop' } };
  const severityIn = (all: object[]) =>
    new ManifestChecker().checkObjects(all).find(({ ruleId }) => ruleId === id)?.severity;
  expect([severityIn(objects), severityIn([...objects, claim])]).toEqual(['info', 'warning']);
});
