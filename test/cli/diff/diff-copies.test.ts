import { execFileSync } from 'child_process';
import { symlinkSync } from 'fs';
import { stringify } from 'yaml';
import { type Short, rendering } from '../../diff/short-set';
import { diff, useEmptyDirectory, write } from '../repository';

useEmptyDirectory();

type Files = Record<string, string>;

const yamlOf = (objects: object[]) => objects.map((object) => stringify(object)).join('---\n');
const postgres = (major: number, short: Short = {}) =>
  yamlOf(rendering({ image: `postgres:${major}.4`, replicas: 1, at: '/var/lib/postgresql/data', ...short }));
const [V16, V17] = [postgres(16), postgres(17)];
const SECRET = stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'auth', namespace: 'prod' } });
const NAMESPACE = stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'prod' } });

function writeSides(old: Files, next: Files): void {
  for (const [side, files] of Object.entries({ old, new: next })) {
    write(Object.fromEntries(Object.entries(files).map(([name, text]) => [`${side}/${name}`, text])));
  }
}

async function stopsOf(args: Parameters<typeof diff>[0] = {}): Promise<any[]> {
  const { changes } = JSON.parse((await diff(args)).out);
  return changes.filter(({ effect, accepted }: any) => ['hazard', 'rejected'].includes(effect) && !accepted);
}

describe('diff, given an object that several plain files declare,', () => {
  const BOTH = { 'prod/db.yaml': V16, 'staging/db.yaml': V17 };

  test.each<[string, Files, Files, string[]]>([
    ['nothing changes', BOTH, BOTH, []],
    ['the first copy changes', BOTH, { ...BOTH, 'prod/db.yaml': V17 }, ['diff-data-format new/prod/db.yaml']],
    ['the last copy changes', BOTH, { ...BOTH, 'staging/db.yaml': V16 }, ['diff-data-format new/staging/db.yaml']],
    [
      'the copies are files of one directory',
      { 'db-a.yaml': V16, 'db-b.yaml': V17 },
      { 'db-a.yaml': V17, 'db-b.yaml': V17 },
      ['diff-data-format new/db-a.yaml'],
    ],
    ['a last copy is added', { 'prod/db.yaml': V16 }, BOTH, []],
    ['a first copy is added', { 'staging/db.yaml': V17 }, BOTH, []],
    [
      'a copy is added that is applied after the one beside it',
      { 'db.yaml': V16 },
      { 'db.yaml': V16, 'new.yaml': V17 },
      ['diff-data-format new/new.yaml'],
    ],
    ['the first copy is removed', BOTH, { 'staging/db.yaml': V17 }, ['diff-sts-removed old/prod/db.yaml']],
    ['the last copy is removed', BOTH, { 'prod/db.yaml': V16 }, ['diff-sts-removed old/staging/db.yaml']],
    [
      'one of two equal environments is removed',
      { 'prod/db.yaml': V17, 'staging/db.yaml': V17 },
      { 'staging/db.yaml': V17 },
      ['diff-sts-removed old/prod/db.yaml'],
    ],
    ['an equal copy beside the other is removed', { 'a.yaml': V16, 'b.yaml': V16 }, { 'b.yaml': V16 }, []],
    [
      'one application no longer repeats the Namespace',
      { 'a/db.yaml': V16, 'a/ns.yaml': NAMESPACE, 'b/ns.yaml': NAMESPACE },
      { 'a/db.yaml': V16, 'b/ns.yaml': NAMESPACE },
      [],
    ],
    ['a copy moves behind the other', BOTH, { 'staging/db.yaml': V17, 'us/pg.yaml': V16 }, []],
    [
      'all copies move, and production gets the content of staging',
      BOTH,
      { 'envs/prod/pg.yaml': V17, 'envs/staging/pg.yaml': postgres(17, { replicas: 1, args: [] }) },
      ['diff-data-format new/envs/prod/pg.yaml'],
    ],
    [
      'a copy is renamed',
      BOTH,
      { ...BOTH, 'prod/db.yaml': V16.replace('  name: db', '  name: other') },
      ['diff-sts-rename new/prod/db.yaml'],
    ],
    [
      'only one environment loses its Secret',
      { ...BOTH, 'prod/auth.yaml': SECRET, 'staging/auth.yaml': SECRET },
      { ...BOTH, 'staging/auth.yaml': SECRET },
      ['diff-object-removed old/prod/auth.yaml'],
    ],
    ['a shared Secret is removed', { ...BOTH, 'auth.yaml': SECRET }, BOTH, ['diff-object-removed old/auth.yaml']],
  ])('judges each copy if %s', async (_, old, next, expected) => {
    writeSides(old, next);
    expect((await stopsOf()).map(({ ruleId, file }) => `${ruleId} ${file}`)).toEqual(expected);
  });

  test.each<[string, (set: string, files: Files) => Files]>([
    ['each has its own StatefulSet', (set, files) => ({ ...files, 'prod/db.yaml': set, 'staging/db.yaml': set })],
    ['they share one StatefulSet', (set, files) => ({ ...files, 'base/db.yaml': set })],
  ])('judges the ConfigMap of each environment if %s', async (_, layout) => {
    const mysql = (file: string) =>
      rendering({ image: 'mysql:8.4.3', replicas: 1, at: '/var/lib/mysql', file }).map((each) => stringify(each));
    const [[set, old], [, next]] = [0, 1].map((value) => mysql(`[mysqld]\nlower_case_table_names=${value}\n`));
    const files = (prod: string) => layout(set, { 'prod/config.yaml': prod, 'staging/config.yaml': next });
    writeSides(files(old), files(next));
    expect(await stopsOf()).toMatchObject([{ ruleId: 'diff-stored-setting', file: 'new/prod/config.yaml' }]);
  });

  test('judges a ConfigMap only with the StatefulSet whose file has the most similar name', async () => {
    const mysql = (file: string) =>
      rendering({ image: 'mysql:8.4.3', replicas: 1, at: '/var/lib/mysql', file }).map((each) => stringify(each));
    const [[set, old], [, next]] = [0, 1].map((value) => mysql(`[mysqld]\nlower_case_table_names=${value}\n`));
    const others = { 'db-prod.yaml': set, 'db-staging.yaml': set, 'config-staging.yaml': next };
    writeSides({ ...others, 'config-prod.yaml': old }, { ...others, 'config-prod.yaml': next });
    expect(await stopsOf()).toMatchObject([{ ruleId: 'diff-stored-setting', copy: 'new/db-prod.yaml' }]);
  });

  test('gives the last copy the id of a single object, and each other copy an id of its own', async () => {
    const all = (text: string) => ({ 'eu/db.yaml': text, 'prod/db.yaml': text, 'staging/db.yaml': text });
    writeSides(all(V16), all(V17));
    const [{ accept }] = await stopsOf({ paths: ['old/eu', 'new/eu'] });
    write({ 'settings.yaml': `acceptedHazards:\n  ${accept.setting.replace('<reason>', 'migrated')}\n` });
    const stops = await stopsOf({ config: 'settings.yaml' });
    expect(stops.map(({ copy }) => copy)).toEqual(['new/eu/db.yaml', 'new/prod/db.yaml']);

    write({ 'settings.yaml': `acceptedHazards:\n  ${stops[1].accept.setting.replace('<reason>', 'migrated')}\n` });
    const { notices } = JSON.parse((await diff({ config: 'settings.yaml' })).out);
    expect(notices.join()).not.toContain('do not occur');
    const rest = await stopsOf({ config: 'settings.yaml' });
    expect(rest.map(({ copy }) => copy)).toEqual(['new/staging/db.yaml', 'new/eu/db.yaml']);
  });

  test.each([false, true])(
    'names the file of the copy, and counts every copy, with hideValues %s',
    async (hideValues) => {
      writeSides(BOTH, { ...BOTH, 'prod/db.yaml': V17 });
      const { code, out } = await diff({ format: 'text', hideValues });
      expect(code).toBe(1);
      expect(out).toContain('1 of 2 StatefulSets changed');
      expect(out).toContain('StatefulSet prod/db (new/prod/db.yaml), restarts db-0');
      expect(out).toContain('In the annotations of StatefulSet prod/db (new/prod/db.yaml):');
    },
  );

  test('does not let the acceptance for a removed copy cover the one that becomes the last', async () => {
    writeSides(BOTH, { 'prod/db.yaml': V17 });
    const [{ accept }] = await stopsOf({ paths: ['old/prod', 'new/prod'] });
    write({ 'settings.yaml': `acceptedHazards:\n  ${accept.setting.replace('<reason>', 'staging is migrated')}\n` });
    const stops = await stopsOf({ config: 'settings.yaml' });
    expect(stops.map(({ ruleId }) => ruleId)).toEqual(['diff-data-format', 'diff-sts-removed']);
  });

  test('warns about an added copy, which may be meant for the same cluster', async () => {
    writeSides({ 'prod/db.yaml': V16 }, BOTH);
    const { changes } = JSON.parse((await diff()).out);
    expect(changes).toContainEqual(expect.objectContaining({ ruleId: 'diff-duplicate', copy: 'new/staging/db.yaml' }));
  });

  test.each([
    ['test', 'prod'],
    ['a', 'staging'],
    ['z.yaml', 'prod/db.yaml'],
  ])('reads the link %s to %s alike from Git and from disk', async (link, target) => {
    write(BOTH);
    symlinkSync(target, link);
    for (const command of ['init -q', 'add .', 'commit -qm first']) {
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...command.split(' ')]);
    }
    expect(JSON.parse((await diff({ git: 'HEAD', paths: ['.'] })).out)).toMatchObject({ changes: [], notices: [] });
  });
});

describe('diff, given a change that repairs a file,', () => {
  const CLAIM = yamlOf([
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'files' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '5Gi' } } },
    },
  ]);
  const BROKEN = V16.replace('  replicas:', ' replicas:');

  test.each([
    ['invalid YAML', BROKEN, V17],
    ['a misspelt apiVersion', CLAIM.replace('apiVersion', 'apiversion'), CLAIM],
    ['a misspelt group', V16.replace('apps/v1', 'app/v1'), V17],
    ['a misspelt kind', V16.replace('StatefulSet', 'Statefulset'), V17],
    ['no kind', V16.replace('kind:', 'knd:'), V17],
    ['no name', V16.replace('  name: db', '  nmae: db'), V17],
  ])('lists a file with %s for review, and says first that it was not compared', async (_, old, next) => {
    write({ 'old.yaml': old, 'new.yaml': next });
    const paths = ['old.yaml', 'new.yaml'];
    const { code, out } = await diff({ paths, format: 'text' });
    expect(code).toBe(0);
    expect(out).toMatch(
      /^1 repaired file not compared, no hazard found in the rest, 1 entry to review: no StatefulSet/,
    );
    expect(JSON.parse((await diff({ paths })).out)).toMatchObject({ changes: [], notJudged: [{ field: 'new.yaml' }] });
    expect((await diff({ paths, failOnReview: true })).code).toBe(1);
  });

  test('does not compare the repaired copy with that of another environment', async () => {
    writeSides({ 'prod/db.yaml': BROKEN, 'staging/db.yaml': V17 }, { 'prod/db.yaml': V16, 'staging/db.yaml': V17 });
    expect(JSON.parse((await diff()).out)).toMatchObject({ changes: [], notJudged: [{ field: 'new/prod/db.yaml' }] });
  });

  test('still compares the valid objects of that file', async () => {
    writeSides({ 'db.yaml': `${V16}---\n${CLAIM.replace('  name', '\tname')}` }, { 'db.yaml': `${V17}---\n${CLAIM}` });
    expect(await stopsOf()).toMatchObject([{ ruleId: 'diff-data-format' }]);
  });

  test('is not stopped by a finding of the repaired object, also in a kustomization', async () => {
    const kustomization = { 'kustomization.yaml': 'resources: [db.yaml]\n' };
    const withFinding = postgres(16, { at: '/var/lib/mysql' });
    writeSides({ ...kustomization, 'db.yaml': BROKEN }, { ...kustomization, 'db.yaml': withFinding });
    expect(await stopsOf()).toEqual([]);
  });

  test('fails if the new object or file is invalid too', async () => {
    writeSides({ 'db.yaml': BROKEN }, { 'db.yaml': postgres(16, { replicas: -1 }) });
    expect(await stopsOf()).toMatchObject([{ ruleId: 'diff-new-error', effect: 'rejected' }]);
    writeSides({}, { 'db.yaml': BROKEN });
    await expect(diff()).rejects.toThrow('the new manifests');
  });
});
