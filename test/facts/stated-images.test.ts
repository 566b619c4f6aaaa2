import * as fc from 'fast-check';
import { Check } from '../../src/check/engine/check';
import { readConfig } from '../../src/check/engine/settings/config';
import { readImages } from '../../src/facts/stated/read';
import { type ValidSet, validSet } from '../rules/harness';

const APP = 'registry.example.com/team/app';
const DIGEST = `sha256:${'0'.repeat(64)}`;

function stated(section: object) {
  const { images, problems } = readImages(section);
  expect(problems).toEqual([]);
  return images;
}

describe('the name of an entry', () => {
  test.each([
    ['acme/app', 'docker.io/acme/app:1'],
    ['docker.io/acme/app', 'acme/app'],
    ['docker.io/library/app:1', 'app:1'],
    ['app', 'index.docker.io/library/app:1'],
    ['localhost:5000/app', 'localhost:5000/app:1'],
    ['Registry.Example.com:5000/app:1', 'registry.example.com:5000/app:1'],
    [APP, `${APP}@${DIGEST}`],
    [`${APP}:1`, `${APP}:1@${DIGEST}`],
    [`${APP}:latest`, APP],
  ])('%s applies to the image %s', (name, image) => {
    expect(stated({ [name]: { user: 'app' } }).of(image)).toEqual({ user: 'app' });
  });

  test.each([
    ['acme/app', 'registry.example.com/mirror/acme/app:1'],
    ['registry.example.com/library/app', 'registry.example.com/app'],
    ['localhost:5000/app', 'localhost:5001/app'],
    [APP, `${APP}-tools:1`],
    [`${APP}:1`, `${APP}:1.1`],
    [`${APP}:latest`, `${APP}@${DIGEST}`],
  ])('%s does not apply to the image %s', (name, image) => {
    expect(stated({ [name]: { user: 'app' } }).of(image)).toBeUndefined();
  });

  test('each fact about a tag replaces the same fact about its repository', () => {
    const images = stated({
      [`${APP}:2`]: { user: 7, volumes: [] },
      [APP]: { user: 'app', runAs: 8, volumes: ['/a'] },
    });
    expect(images.of(`${APP}:2`)).toEqual({ user: 7, runAs: 8, volumes: [] });
    expect(images.of(`${APP}:1`)).toEqual({ user: 'app', runAs: 8, volumes: ['/a'] });
  });
});

describe('the values of an entry', () => {
  test.each([
    [{ user: 0 }, { user: 'root' }],
    [{ user: '1001' }, { user: 1001 }],
    [{ user: '1001:0' }, { user: 1001 }],
    [{ user: 'app:staff', runAs: null }, { user: 'app' }],
    [{ volumes: ['/data/', '//data', '/a/./b'] }, { volumes: ['/data', '/a/b'] }],
    [{ builtFrom: 'kafka:4.1' }, { builtFrom: 'apache/kafka:4.1' }],
    [{ builtFrom: 'bitnami/postgresql' }, { builtFrom: 'bitnami/postgresql' }],
    [{ builtFrom: 'couchdb:3' }, { builtFrom: 'couchdb:3' }],
  ])('%j is read as %j', (entry, facts) => {
    expect(stated({ [APP]: entry }).of(APP)).toEqual(facts);
  });

  test.each([
    ['postgres', '17.6-acme2', 'postgres:17.6-acme2'],
    ['postgres:17', '3.1.0', 'postgres:17'],
    ['postgres:17', '170', 'postgres:17'],
    ['postgres:17', 'stable', 'postgres:17'],
    ['postgres:17-alpine', '17.6-acme2', 'postgres:17.6-alpine'],
    ['postgres:alpine', '17.6', 'postgres:alpine'],
  ])('an image that is built from %s and has the tag %s gets the facts of %s', (builtFrom, tag, known) => {
    expect(stated({ [APP]: { builtFrom } }).knownAs(`${APP}:${tag}`)).toBe(known);
  });

  test('all mistakes are reported at once, each with its place', () => {
    const text = [
      'images:',
      '  acme/app:',
      '    user: two words',
      "    runAs: '1000'",
      '    dataDirectory: /data',
      '    dataDirectories: /data',
      '    volumes: [/logs, data]',
      '    builtFrom: postgress:17',
      '  docker.io/acme/app: {user: app}',
      '  acme/*: {user: app}',
      '  acme/db@sha256:00: {user: app}',
      '  acme/empty:',
    ].join('\n');
    const any = 'any of user, runAs, dataDirectories, volumes, builtFrom';
    expect(() => readConfig('s.yaml', text)).toThrow(
      new Error(
        [
          `s.yaml:5:20 images["acme/app"].dataDirectory: there is no fact "dataDirectory", for example dataDirectories; write ${any}`,
          's.yaml:3:11 images["acme/app"].user: "two words" is not a user; write a name, a numeric ID or root',
          's.yaml:4:12 images["acme/app"].runAs: "1000" is not a user ID; write a number such as 10001, without quotes',
          's.yaml:6:22 images["acme/app"].dataDirectories: "/data" is not a list; write a list such as [/var/lib/app]',
          's.yaml:7:22 images["acme/app"].volumes[1]: "data" is not a directory inside a container; write an absolute path such as /var/lib/app, without ".."',
          's.yaml:8:16 images["acme/app"].builtFrom: "postgress:17" is not a server that the rules know; write a known server with an optional version, for example postgres, or state user and dataDirectories instead',
          's.yaml:9:3 images["docker.io/acme/app"]: an earlier entry has another spelling of the same name; merge the two entries',
          's.yaml:10:3 images["acme/*"]: this is not the name of an image; write the repository as in your manifests, with or without a tag, and without wildcards',
          's.yaml:11:3 images["acme/db@sha256:00"]: facts apply to a repository or a tag, not to a digest; write acme/db',
          `s.yaml:12:3 images["acme/empty"]: expected a mapping of facts about the image; write ${any}`,
        ].join('\n'),
      ),
    );
  });

  test('any value gives facts or problems, and never an exception', async () => {
    const field = fc.constantFrom('user', 'runAs', 'dataDirectories', 'volumes', 'builtFrom');
    const section = fc.dictionary(fc.oneof(fc.constant(APP), fc.string()), fc.dictionary(field, fc.anything()));
    await fc.assert(
      fc.property(fc.oneof(section, fc.anything()), (value) => {
        const { images, problems } = readImages(value);
        const statesSomething = [...images.entries.values()].every((facts) => Object.keys(facts).length > 0);
        expect(statesSomething || problems.length > 0).toBe(true);
        expect(images.knownAs(`${APP}:1`)).not.toBe('');
      }),
    );
  });
});

describe('check with stated facts', () => {
  type Change = (s: ValidSet) => void;

  function findings(facts: object | undefined, changes: readonly Change[], image = APP) {
    const s = validSet();
    s.set.spec.replicas = 1;
    s.container.image = `${image}:17.6`;
    for (const change of changes) change(s);
    const check = new Check(readConfig('s.yaml', JSON.stringify({ images: facts && { [image]: facts } })));
    check.addObjects([s.service, s.set]);
    return check.run().findings.filter(({ severity }) => severity !== 'info');
  }

  const found = (...args: Parameters<typeof findings>) =>
    findings(...args).map(({ severity, ruleId }) => `${severity} ${ruleId}`);
  const claimAt = (mountPath: string) => (s: ValidSet) => (s.container.volumeMounts = [{ name: 'data', mountPath }]);
  const runs =
    (...command: string[]) =>
    (s: ValidSet) =>
      (s.container.command = command);
  const noUser: Change = (s) => delete s.pod.securityContext.runAsUser;
  const noContext: Change = (s) => delete s.pod.securityContext;
  const readOnlyRoot: Change = (s) => (s.container.securityContext.readOnlyRootFilesystem = true);
  const noClaim: Change = (s) => {
    delete s.set.spec.volumeClaimTemplates;
    s.container.volumeMounts = [];
  };
  const configFile: Change = (s) => {
    s.pod.volumes = [{ name: 'config', configMap: { name: 'app' } }];
    s.container.volumeMounts.push({ name: 'config', mountPath: '/etc/app' });
  };
  const tool: Change = (s) =>
    s.pod.containers.push({
      name: 'compact',
      image: s.container.image,
      command: ['compact', '/mnt'],
      volumeMounts: [{ name: 'data', mountPath: '/mnt' }],
    });
  const DATA = { dataDirectories: ['/srv/app'] };
  const OFF_CLAIM = ['warning data-off-claim'];
  const PGDATA = '/var/lib/postgresql/data';
  const pgdata = (value: string) => (s: ValidSet) => (s.container.env = [{ name: 'PGDATA', value }]);

  test.each<[string, object, Change[], string[]]>([
    ['a named user needs an ID', { user: 'app' }, [noUser], ['warning run-as-user-known']],
    ['root needs an ID', { user: 'root', volumes: [] }, [noUser], ['warning run-as-user-known']],
    ['a numeric user needs none', { user: 10001 }, [noUser], []],
    ['an ID alone says nothing about the user', { runAs: 10001 }, [noUser], []],
    ['a user other than root needs fsGroup', { user: 10001 }, [noContext], ['warning fs-group-set']],
    ['root needs no fsGroup', { user: 'root' }, [noContext], []],
    ['a PVC at the data directory is right', DATA, [claimAt('/srv/app')], []],
    ['a PVC above the data directory is right', DATA, [claimAt('/srv')], []],
    ['a VOLUME hides a PVC above it', { ...DATA, volumes: ['/srv/app'] }, [claimAt('/srv')], OFF_CLAIM],
    [
      'each data directory needs a PVC',
      { dataDirectories: ['/a', '/b', '/c'] },
      [claimAt('/b')],
      [...OFF_CLAIM, ...OFF_CLAIM],
    ],
    ['a command does not hide the data directory', DATA, [claimAt('/data'), runs('app', 'serve')], OFF_CLAIM],
    ['a configuration file does not hide it either', DATA, [claimAt('/data'), configFile], OFF_CLAIM],
    ['a second container may run a tool of the image', DATA, [claimAt('/srv/app'), tool], []],
    ['a VOLUME alone may be the data', { volumes: ['/srv/app'] }, [claimAt('/srv')], OFF_CLAIM],
    ['a VOLUME alone needs no PVC', { volumes: ['/srv/app'] }, [noClaim], []],
    ['one VOLUME on a PVC is enough', { volumes: ['/srv/app', '/srv/spool'] }, [claimAt('/srv/spool')], []],
    ['a VOLUME for logs is no data', { volumes: ['/var/log/app'] }, [claimAt('/data')], []],
    ['a VOLUME is no data if there is none', { volumes: ['/srv/app'], dataDirectories: [] }, [claimAt('/data')], []],
    ['a VOLUME is writable', { volumes: ['/logs'] }, [readOnlyRoot, runs('sh', '-c', 'touch /logs/a; app')], []],
    [
      'the user of the server is inherited',
      { builtFrom: 'postgres' },
      [claimAt(PGDATA), pgdata(`${PGDATA}/a`), noUser],
      ['warning run-as-user-known'],
    ],
    [
      'a stated user replaces it',
      { builtFrom: 'postgres', user: 999 },
      [claimAt(PGDATA), pgdata(`${PGDATA}/a`), noUser],
      [],
    ],
    ['the VOLUME of the server is inherited', { builtFrom: 'postgres' }, [claimAt('/var/lib/postgresql')], OFF_CLAIM],
    ['the stated version selects the VOLUME', { builtFrom: 'postgres:18' }, [claimAt('/var/lib/postgresql')], []],
    ['no VOLUME hides the PVC', { builtFrom: 'postgres', volumes: [] }, [claimAt('/var/lib/postgresql')], []],
    ["a stated directory replaces the server's", { builtFrom: 'postgres', ...DATA }, [claimAt('/srv')], []],
    ['PGDATA still moves it', { builtFrom: 'postgres', ...DATA }, [claimAt('/srv'), pgdata('/pg/data')], OFF_CLAIM],
  ])('%s', (_, facts, changes, expected) => {
    expect(found(facts, changes)).toEqual(expected);
  });

  test.each([
    [{ user: 'app', runAs: 10001 }, 'write runAsUser: 10001'],
    [{ builtFrom: 'postgres:17-alpine' }, 'write runAsUser: 70'],
    [{ builtFrom: 'postgres', user: 'acme' }, 'if the image supports a user other than root'],
    [{ user: 'root', runAs: 0 }, 'if the image supports a user other than root'],
  ])('for %j, the fix for a missing user is "%s"', (facts, fix) => {
    const finding = findings(facts, [noUser]).find(({ ruleId }) => ruleId === 'run-as-user-known');
    expect(finding!.fix.split(/[,;]/)[0]).toBe(fix);
  });

  test.each<[string, object, string, string]>([
    ['beside it', { dataDirectories: ['/a', '/b'] }, '/a', 'keep this mount for /a, and mount a PVC at /b'],
    [
      'in a VOLUME below it',
      { dataDirectories: ['/srv/a', '/srv/b'], volumes: ['/srv/b'] },
      '/srv',
      'keep this mount for /srv/a, and mount a PVC at /srv/b',
    ],
    [
      'in a known server',
      { builtFrom: 'zookeeper:3.9' },
      '/datalog',
      'keep this mount for /datalog, and mount a PVC at /data',
    ],
  ])('the fix never takes a PVC from one data directory for another one %s', (_, facts, mountPath, fix) => {
    const offClaim = findings(facts, [claimAt(mountPath)]).filter(({ ruleId }) => ruleId === 'data-off-claim');
    expect(offClaim.map((finding) => finding.fix.split(';')[0])).toEqual([fix]);
  });

  test('a data directory counts even if the name of the image suggests a proxy', () => {
    expect(found(DATA, [noClaim], 'acme/mail-router')).toEqual(['warning stateful-without-storage']);
  });

  test('facts about a known image keep an error that they leave alone, and remove one that they refute', () => {
    const password: Change = (s) => (s.container.env = [{ name: 'POSTGRES_HOST_AUTH_METHOD', value: 'trust' }]);
    const changes = [claimAt('/var/lib/postgresql'), password];
    expect(found({ user: 999 }, changes, 'postgres')).toContain('error data-off-claim');
    expect(found({ volumes: [] }, changes, 'postgres')).not.toContain('error data-off-claim');
  });
});
