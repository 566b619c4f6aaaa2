import { readConfig } from '../../../src/check/engine/settings/config';
import { needsManualSteps } from '../../../src/diff/changes/change';
import { compare } from '../../../src/diff/pipeline/compare';
import { type Short, rendering } from '../short-set';

function hazardsOf(old: Short, next: Short, dataDirectories?: string[]): string[] {
  const images = dataDirectories && { 'example.org/db': { dataDirectories } };
  const settings = readConfig('settings.yaml', JSON.stringify({ images }));
  const { changes } = compare(rendering(old), rendering(next), { minor: 37, settings });
  return changes.filter(needsManualSteps).map(({ ruleId }) => ruleId);
}

type Spelling = (path: string) => Short;
const args =
  (line: string): Spelling =>
  (path) => ({ args: line.replace('PATH', path).split(' ') });
const script =
  (text: string): Spelling =>
  (path) => ({ container: { command: ['bash', '-Eec', text.replace('PATH', path)] } });

describe('a setting of an unknown image whose old value is the mount path of a PVC', () => {
  describe.each<[string, Spelling]>([
    ['-dir=', args('volume -dir=PATH -port=8080')],
    ['-mdir=', args('master -mdir=PATH')],
    ['--dir and a second word', args('--dir PATH')],
    ['-d', args('-d PATH')],
    ['--root', args('serve --root=PATH')],
    ['--state.path', args('--state.path PATH')],
    ['--raftLogDir', args('--raftLogDir=PATH')],
    ['a Java property', args('-Dapp.home=PATH')],
    ['the second of two options', args('--dir=/srv/a --dir=PATH')],
    ['the second path of a list', args('-dir=/srv/a,PATH')],
    ['an option in a script', script('mkdir -p /data\nexec weed volume \\\n  -dir="PATH" -max=7')],
    ['a variable', (path) => ({ env: { APP_ROOT: path } })],
    ['a variable that an option refers to', (path) => ({ env: { D: path }, args: ['-dir=$(D)'] })],
    ['a key of a file', (path) => ({ file: `port: 1\nroot: ${path}\n` })],
  ])('written as %s', (_, spelling) => {
    test.each(['/data/v2', '/var/lib/m'])('is a hazard if it changes to %s', (path) => {
      expect(hazardsOf(spelling('/data'), spelling(path))).toEqual(['diff-data-moved']);
    });

    test('passes if it gets a trailing slash', () => {
      expect(hazardsOf(spelling('/data'), spelling('/data/'))).toEqual([]);
    });
  });

  test.each<[string, Spelling]>([
    ...['--log-dir', '-logdir', '--logDir', '--tmpdir', '--cache.path', '--config', '--socket-dir', '--backup-dir'].map(
      (name): [string, Spelling] => [name, args(`-dir=/data ${name}=PATH`)],
    ),
    ['-XX:HeapDumpPath', args('-XX:HeapDumpPath=PATH')],
    ['--web.route-prefix', args('--web.route-prefix=PATH')],
    ['--server.servlet.context-path', args('--server.servlet.context-path=PATH')],
    ['mkdir -p', script('mkdir -p PATH; exec app')],
    ['ls -la', script('ls -la PATH; exec app')],
    ['cd', script('cd PATH; exec app')],
  ])('passes if it is %s, which names something else', (_, spelling) => {
    expect(hazardsOf(spelling('/data'), spelling('/data/other'))).toEqual([]);
  });

  test.each<[string, Short]>([
    ['moves together with the mount', { at: '/srv', args: ['-dir=/srv'] }],
    ['gets a second dash', { args: ['--dir', '/data'] }],
    ['gets another directory before it', { args: ['-dir=/srv/more,/data'] }],
  ])('passes if it %s', (_, next) => {
    expect(hazardsOf({ args: ['-dir=/data'] }, next)).toEqual([]);
  });

  test('is a hazard if it gets a second dash and another value', () => {
    expect(hazardsOf({ args: ['-dir=/data'] }, { args: ['--dir=/data/v2'] })).toEqual(['diff-data-moved']);
  });

  test('is a hazard if it stays behind while the mount and another option move', () => {
    const next = { at: '/srv', args: ['-dir=/srv', '-mdir=/data'] };
    expect(hazardsOf({ args: ['-dir=/data', '-mdir=/data'] }, next)).toEqual(['diff-data-moved']);
  });
});

describe('a data directory that gets a subdirectory which a variable names', () => {
  const ofScript = script('exec weed volume -dir="PATH"');

  test.each<[string, Spelling]>([
    ['/data/$(POD)', args('-dir=PATH')],
    ['/data/$(POD)', args('--data-dir PATH')],
    ['/data/$(POD)', (path) => ({ env: { APP_ROOT: path } })],
    ['/data/$HOSTNAME', ofScript],
    ['/data/${HOSTNAME##*-}/db', ofScript],
    ['/data/$(hostname)', ofScript],
  ])('is a hazard if it changes to %s', (path, spelling) => {
    expect(hazardsOf(spelling('/data'), spelling(path))).toEqual(['diff-data-moved']);
  });

  test.each<[string, Short, Short]>([
    ['the variable is only spelled differently', ofScript('/data/$HOSTNAME'), ofScript('/data/${HOSTNAME}')],
    ['the option names something else', args('--log-dir=PATH')('/data'), args('--log-dir=PATH')('/data/$(POD)')],
    ['the old directory stays in a list', ofScript('/data'), ofScript('/data,/data/$HOSTNAME')],
  ])('passes if %s', (_, old, next) => {
    expect(hazardsOf(old, next)).toEqual([]);
  });
});

test('an option whose old value is a directory inside the PVC is a hazard if that is a stated data directory', () => {
  const [old, next] = ['/data/db', '/data/v2'].map(args('--root=PATH'));
  expect([hazardsOf(old, next), hazardsOf(old, next, ['/data/db'])]).toEqual([[], ['diff-data-moved']]);
});

test('a new subPath has the same id whether or not an option names a directory in the mount', () => {
  const [withOption, without] = [{ args: ['-dir=/data/db'] }, {}].map((short) => {
    const { changes } = compare(rendering(short), rendering({ ...short, mount: { subPath: 'v2' } }), { minor: 37 });
    return changes.filter(needsManualSteps).map(({ accept }) => accept!.setting);
  });
  expect(withOption).toHaveLength(1);
  expect(withOption).toEqual(without);
});

describe('a container of an unknown image that no longer names its data path', () => {
  const line = (words: string): Short => ({ args: words.split(' ') });
  const DATA = line('--data-dir=/data/db');

  test.each<[string, Short, Short]>([
    ['the option becomes relative', DATA, line('--data-dir=db')],
    ['the option becomes empty', DATA, line('--data-dir=')],
    ['the option is removed', DATA, line('--port=1')],
    ['only the option for logs stays', line('--data-dir=/data/db --log-dir=/data/logs'), line('--log-dir=/data/logs')],
    ['only the journal stays', line('--data-dir=/data/db --wal-dir=/data/wal'), line('--wal-dir=/data/wal')],
    ['a variable is removed', { env: { STORE_DATA: '/data' } }, {}],
    ['a key of a file is removed', { file: 'storage: /data/db\nport: 1' }, { file: 'port: 1' }],
    ['a URL gets another path', line('--storage=file:///data/db'), line('--storage=file:///var/db')],
    ['a URL leads to a bucket', { env: { URL: 'file:///data' } }, { env: { URL: 's3://bucket' } }],
    ['a URL of SQLite changes', { env: { URL: 'sqlite:////data/a.db' } }, { env: { URL: 'sqlite:////srv/a.db' } }],
    ['a URL of H2 changes', { env: { URL: 'jdbc:h2:file:/data/a' } }, { env: { URL: 'jdbc:h2:mem:a' } }],
    ['a positional path leaves the volume', line('store serve /data'), line('store serve /srv')],
    ['a positional path gets a subdirectory', line('store serve /data'), line('store serve /data/v2')],
    ['a positional path after a flag changes', line('serve --quiet /data'), line('serve --quiet /srv')],
    ['a positional path in a script changes', script('exec store PATH')('/data'), script('exec store PATH')('/srv')],
  ])('is a hazard if %s', (_, old, next) => {
    expect(hazardsOf(old, next)).toEqual(['diff-data-moved']);
  });

  test.each<[string, Short, Short]>([
    ['the path moves into a variable', DATA, { env: { STORE_DATA_DIR: '/data/db' } }],
    ['the option is renamed', DATA, line('--storage.path=/data/db/')],
    ['another option names the directory above it', DATA, line('--home=/data')],
    ['the working directory leads to it', DATA, { ...line('--data-dir=db'), container: { workingDir: '/data' } }],
    [
      'the option reads a variable',
      DATA,
      { ...line('--data-dir=$(D)'), env: { D: { secretKeyRef: { name: 'a', key: 'b' } } } },
    ],
    ['an unread ConfigMap may have it', DATA, { container: { envFrom: [{ configMapRef: { name: 'elsewhere' } }] } }],
    ['another option for the data stays', line('--data-dir=/data/db --wal-dir=/data/db/wal'), DATA],
    ['a URL with a dot stays', line('--db=file:///data/./a --port=1'), line('--db=file:///data/./a --port=2')],
    ['a URL of settings is removed', { env: { CONFIG_URL: 'file:///data/a' } }, {}],
    ['a script on the volume is no longer run', line('sh /data/start.sh'), line('store')],
    ['a script without an extension is no longer run', line('sh /data/start'), line('store')],
    ['the variable of a disk check is removed', { env: { DISK_CHECK_PATH: '/data' } }, {}],
    ['a chown is removed', script('chown -R 1 PATH; exec store')('/data'), script('exec store')('')],
    ['an echo is removed', script('echo using PATH; exec store')('/data'), script('exec store')('')],
  ])('passes if %s', (_, old, next) => {
    expect(hazardsOf(old, next)).toEqual([]);
  });

  test.each<[string[], string[]]>([
    [['/data/db'], []],
    [['/var/lib/store'], ['diff-data-moved', 'diff-data-ephemeral']],
  ])('gives, if the stated directories of the image are %j, the hazards %j', (directories, hazards) => {
    expect(hazardsOf(DATA, line('--port=1'), directories)).toEqual(hazards);
  });

  test.each<[string, string, string]>([
    ['redis:8.2', '/data', 'redis-server --dir /data'],
    ['prom/prometheus:v3.5.0', '/prometheus', '--storage.tsdb.path=/prometheus'],
  ])('passes for %s, whose default is %s', (image, at, words) => {
    expect(hazardsOf({ image, at, ...line(words) }, { image, at })).toEqual([]);
  });
});

test.each<[string, string[]]>([
  ['--disk-check=PATH', []],
  ['-dir=PATH', ['diff-data-moved']],
  ['--wal-dir=PATH', ['diff-data-moved']],
])('beside an option for the data that stays, a subdirectory in %s gives %j', (option, hazards) => {
  const spelling = args(`--data-dir=/data ${option}`);
  expect(hazardsOf(spelling('/data'), spelling('/data/tables'))).toEqual(hazards);
});
