import { execFileSync } from 'child_process';
import { symlinkSync } from 'fs';
import { noteOnUnpublishedValues } from '../../../src/cli/git/unpublished-values';
import { manifest, manifestWithClaim } from '../../check/manifests';
import { check, diff, useEmptyDirectory, write } from '../repository';

const NOTE = /all values are hidden, because \S+ is not committed to Git as it is; --no-hide-values shows them/;
const LOGGED = { isLogged: true, format: 'text' };
/** The missing Service gives a finding, and no pattern recognizes the argument as a password. */
const withArgument = (word: string) =>
  JSON.stringify({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', namespace: 'prod' },
    spec: {
      serviceName: 'db',
      selector: { matchLabels: { app: 'db' } },
      template: {
        metadata: { labels: { app: 'db' } },
        spec: {
          containers: [
            {
              name: 'db',
              image: 'example.com/db:1',
              args: [word],
              volumeMounts: [{ name: 'data', mountPath: '/data' }],
            },
          ],
        },
      },
      volumeClaimTemplates: [
        {
          metadata: { name: 'data' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
        },
      ],
    },
  }) + '\n';

function git(...args: string[]): void {
  execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', '-c', 'commit.gpgsign=false', ...args], {
    stdio: 'ignore',
  });
}

function commit(files: Record<string, string>): void {
  write(files);
  git('init');
  git('add', '.');
  git('commit', '-m', 'first');
}

useEmptyDirectory();

describe('a report that is logged', () => {
  const BOTH = { 'old/db.yaml': withArgument('first'), 'new/db.yaml': withArgument('sunshine') };
  const ENCRYPTED = { ...BOTH, 'new/db.yaml': withArgument('first') };

  test.each<[string, () => void]>([
    ['is in no repository', () => write(BOTH)],
    ['is not tracked', () => [commit({ 'old/db.yaml': BOTH['old/db.yaml'] }), write(BOTH)]],
    ['is ignored', () => commit({ ...BOTH, '.gitignore': 'new' })],
    ['has been decrypted in place', () => [commit(ENCRYPTED), write(BOTH)]],
    ['is only staged', () => [commit(ENCRYPTED), write(BOTH), git('add', '.')]],
    ['is staged before the first commit', () => [git('init'), write(BOTH), git('add', '.')]],
    ['is only announced to Git', () => [commit({ note: '' }), write(BOTH), git('add', '--intent-to-add', '.')]],
    [
      'is stored through a filter',
      () => [
        git('init'),
        git('config', 'filter.crypt.clean', 'git hash-object --stdin'),
        commit({ ...BOTH, '.gitattributes': '*.yaml filter=crypt' }),
      ],
    ],
  ])('hides all values of a file that %s, and says so', async (_, prepare) => {
    prepare();
    for (const { out } of [await diff(LOGGED), await check({ ...LOGGED, paths: ['new'], verbose: true })]) {
      expect(out).toMatch(NOTE);
      expect(out).not.toContain('sunshine');
    }
  });

  test.each<[string, () => void]>([
    ['are committed', () => commit(BOTH)],
    [
      'differ only in their line endings',
      () => [commit(BOTH), write({ 'new/db.yaml': BOTH['new/db.yaml'].replace('\n', '\r\n') })],
    ],
    [
      'are reached through a link',
      () => [
        commit({ 'old/db.yaml': BOTH['old/db.yaml'], 'real/db.yaml': BOTH['new/db.yaml'] }),
        symlinkSync('real', 'new', 'junction'),
      ],
    ],
  ])('quotes the values of files that %s', async (_, prepare) => {
    prepare();
    const { out } = await diff(LOGGED);
    expect([out.includes('sunshine'), out.includes('values are hidden')]).toEqual([true, false]);
  });

  test('hides all values if an overlay reads a file that Git does not have', async () => {
    const overlay = 'resources: [db.yaml]\nconfigMapGenerator: [{name: a, envs: [a.env]}]\n';
    commit({ 'app/db.yaml': withArgument('first'), 'app/kustomization.yaml': overlay });
    write({ 'app/a.env': 'WORD=sunshine\n' });
    expect((await check({ ...LOGGED, paths: ['app'] })).out).toMatch(/app.a\.env is not committed/);
  });

  test('says why Git does not answer, and hides all values', async () => {
    commit(BOTH);
    write({ '.git/config': '[core' });
    const { out } = await diff({ ...LOGGED, format: 'json' });
    expect(out).toMatch(/because Git cannot tell whether \S+ is committed \(fatal: bad config line/);
    expect(out).not.toContain('sunshine');
  });

  test('says that Git is not installed', async () => {
    commit(BOTH);
    const path = process.env.PATH;
    process.env.PATH = '.';
    const { out } = await diff({ ...LOGGED, format: 'json' }).finally(() => (process.env.PATH = path));
    expect(out).toContain('is committed (it is not installed)');
  });

  test('of diff --git judges only the new files', async () => {
    commit({ 'db.yaml': withArgument('first') });
    write({ 'db.yaml': withArgument('sunshine') });
    const report = async () => (await diff({ ...LOGGED, git: 'HEAD', paths: ['db.yaml'] })).out;
    expect(await report()).not.toContain('sunshine');
    git('commit', '-am', 'second');
    expect((await diff({ ...LOGGED, git: 'HEAD~1', paths: ['db.yaml'] })).out).toContain('sunshine');
  });

  test.each(['text', 'markdown', 'json'])(
    'of diff --steps in %s has all steps, or says that they are left out',
    async (format) => {
      write({ 'old/db.yaml': manifestWithClaim(), 'new/db.yaml': manifestWithClaim().replace('1Gi', '2Gi') });
      const [hidden, shown] = [
        await diff({ isLogged: true, format, steps: true }),
        await diff({ format, steps: true }),
      ];
      const commandsIn = ({ out }: { out: string }) => out.match(/kubectl /g)?.length ?? 0;
      expect(commandsIn(shown)).toBeGreaterThan(3);
      expect(hidden.out).toContain('all values are hidden');
      expect(
        commandsIn(hidden) === commandsIn(shown) || hidden.out.includes('there is a procedure with manual steps'),
      ).toBe(true);
    },
  );

  test.each<[string, object, Record<string, string>]>([
    ['in a terminal', { isLogged: false }, {}],
    ['with --no-hide-values', { hideValues: false }, {}],
    ['with hideValues: false in the settings', {}, { '.cdk8s-stateful.yaml': 'hideValues: false' }],
  ])('quotes the values of any file %s', async (_, args, settings) => {
    write({ ...BOTH, ...settings });
    expect((await diff({ ...LOGGED, ...args })).out).toContain('sunshine');
  });

  test('of check has no note with --synth, or without a finding', async () => {
    write({ ...BOTH, 'valid.yaml': manifest() });
    expect((await check({ ...LOGGED, paths: ['new'], synth: true })).out).not.toContain('hidden');
    expect((await check({ ...LOGGED, paths: ['valid.yaml'], minSeverity: 'error' })).out).not.toContain('hidden');
  });
});

test.each([{ file: '-' }, { file: '/dev/fd/63', isPipe: true }])(
  'the values of the pipe $file are not published',
  (input) => {
    expect(noteOnUnpublishedValues([input], [])).toBe(
      'all values are hidden, because an input is a pipe; --no-hide-values shows them',
    );
  },
);
