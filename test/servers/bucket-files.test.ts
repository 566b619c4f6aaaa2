import { spawnSync } from 'child_process';
import { join } from 'path';

const SCRIPT = join(__dirname, '../../assets/bucket/bucket-files.sh');
const [OURS, OTHER_DATABASE, OTHER_CLUSTER] = ['0e000001-0e000001', '0e000002-0e000001', '0e000001-0e000002'];

const backup = (day: number, writer = OURS) => `db-202601${`${day}`.padStart(2, '0')}T000000Z-${writer}.sql.gz`;
/** Each file has 1000 bytes, unless it comes with a size. */
type Files = ReadonlyArray<string | readonly [string, number]>;

function run(command: string, files: Files, ...args: string[]): string[] {
  const listing = files.map((file) => (typeof file === 'string' ? `1000 ${file}` : `${file[1]} ${file[0]}`)).join('\n');
  const { stdout, stderr } = spawnSync('sh', ['-euc', `. "$0"; ${command}`, SCRIPT, listing, ...args], {
    env: { ...process.env, SERVER: 'db' },
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  return stdout.split('\n').filter(Boolean);
}

function deleted(files: Files, uploaded: string, keep: number): string[] {
  return run('verdicts "$@"', files, uploaded, `${keep}`)
    .filter((line) => line.startsWith('outdated '))
    .map((line) => line.split(' ')[1]);
}

describe('pruning a bucket', () => {
  test('the oldest backups go, in whatever order the store lists them', () => {
    expect(
      deleted(
        [3, 1, 4, 2].map((day) => backup(day)),
        backup(4),
        2,
      ),
    ).toEqual([backup(1), backup(2)]);
  });

  test('files with other names stay', () => {
    const others = [
      'notes.txt',
      `${backup(1)}.bak`,
      `my ${backup(1)}`,
      `db-2-${backup(1).slice(3)}`,
      'db-20260101T000000Z.sql.gz',
    ];
    expect(deleted([...others, backup(2), backup(3)], backup(3), 1)).toEqual([backup(2)]);
  });

  test('a server that has started empty deletes no backup of the lost data, although they have the same size', () => {
    const empty = [3, 4, 5].map((day) => backup(day, OTHER_DATABASE));
    expect(deleted([backup(1), backup(2), ...empty], empty[2], 1)).toEqual(empty.slice(0, 2));
  });

  test('a copy of the database in another cluster deletes no backup of the original', () => {
    const files = [backup(1), backup(2, OTHER_CLUSTER), backup(3), backup(4, OTHER_CLUSTER)];
    expect(deleted(files, files[3], 1)).toEqual([files[1]]);
  });

  test('the last backup that has passed a trial restore stays until a newer one has passed', () => {
    const files = [1, 2, 3, 4].map((day) => backup(day));
    const passed = (...days: number[]) => days.map((day) => `${backup(day)}.verified`);
    expect(deleted([...files, ...passed(1, 2)], backup(4), 1)).toEqual([backup(1), backup(3)]);
    expect(deleted([...files, ...passed(2, 4)], backup(4), 1)).toEqual(files.slice(0, 3));
  });

  test('the last backup with more than twice the size of all newer ones stays, also above 4 GiB', () => {
    const files: Files = [[backup(1), 9e9], [backup(2), 9e9], [backup(3), 4e9], backup(4)];
    expect(deleted(files, backup(4), 1)).toEqual([backup(1)]);
  });

  test('the last backup before a return to an older one stays', () => {
    const files = [1, 2, 3, 4, 5].map((day) => backup(day));
    const afterLoadOf = (day: number) => [...files, `${backup(day)}.loaded-20260103T120000Z-0e000001`];
    expect(deleted(afterLoadOf(1), backup(5), 1)).toEqual([backup(1), backup(2), backup(4)]);
    // An undo of that rollback would continue from the third backup.
    expect(deleted(afterLoadOf(3), backup(5), 1)).toEqual([backup(1), backup(2), backup(4)]);
  });

  test('the last backup before a load by restoreFrom stays', () => {
    const files = [...[1, 2, 3, 4].map((day) => backup(day)), 's0123456789abcde.loaded-20260102T120000Z-0e000001'];
    expect(deleted(files, backup(4), 1)).toEqual([backup(1), backup(3)]);
  });

  test('the last backup before an empty start stays when the user returns to an older backup of that database', () => {
    const files = [backup(1), backup(2), backup(3, OTHER_DATABASE), `${backup(1)}.loaded-20260103T120000Z-0e000001`];
    expect(deleted([...files, backup(4)], backup(4), 1)).toEqual([backup(1)]);
  });

  test('the new backup stays although a wrong clock has given it an old name', () => {
    expect(deleted([backup(1), backup(2), backup(3)], backup(1), 1)).toEqual([backup(2)]);
  });

  test('nothing is deleted if the new backup is not listed', () => {
    expect(deleted([backup(1), backup(2)], backup(3), 1)).toEqual([]);
  });

  test('in 40 seeded folders, only own backups go, and never one of the newest or the last one that has passed', () => {
    let seed = 35;
    const below = (limit: number) => (seed = (seed * 48271) % 2147483647) % limit;
    for (let round = 0; round < 40; round++) {
      const names = Array.from({ length: 12 }, (_, i) =>
        backup(i + 1, [OURS, OURS, OTHER_DATABASE, OTHER_CLUSTER][below(4)]),
      );
      const own = [...names.filter((name) => name.includes(OURS)), backup(20)];
      const [passed, keep] = [own.filter(() => below(4) === 0), 1 + below(4)];
      const spared = [...own.slice(-keep), passed.at(-1)];
      const files = [...names, backup(20), ...passed.map((name) => `${name}.verified`)];
      expect(deleted(files, backup(20), keep)).toEqual(own.filter((name) => !spared.includes(name)));
    }
  });
});

describe('choosing a backup in a bucket', () => {
  const restored = (files: Files) => run('newest_in_series "$1" ""', files);

  test('a restore takes the newest one, also after the database has moved to another cluster', () => {
    expect(restored([backup(1), backup(2), `${backup(2)}.verified`])).toEqual([backup(2)]);
    expect(restored([backup(1), backup(2, OTHER_CLUSTER)])).toEqual([backup(2, OTHER_CLUSTER)]);
  });

  test('it takes none if there are two databases, or two clusters that write in turns', () => {
    expect(restored([backup(1), backup(2, OTHER_DATABASE)])).toEqual([]);
    expect(restored([backup(1), backup(2, OTHER_CLUSTER), backup(3)])).toEqual([]);
  });

  test('a trial prefers the backups of its own cluster if a restore would wait', () => {
    const tried = (cluster: string) =>
      run('newest "$(backups_in "$1")" "$2"', [backup(1), backup(2, OTHER_CLUSTER)], cluster);
    expect([tried('0e000001'), tried('ffffffff')]).toEqual([[backup(1)], [backup(2, OTHER_CLUSTER)]]);
  });

  test('an earlier backup of more than twice the size is pointed out', () => {
    const larger = (size: number) => run('much_larger "$(backups_in "$1")"', [[backup(1), size], backup(2)]);
    expect([larger(2001), larger(2000)]).toEqual([[backup(1)], []]);
  });
});

describe('the backup that an empty server continues from', () => {
  const loaded = (file: string, day: number, cluster = '0e000001') => `${file}.loaded-2026010${day}T120000Z-${cluster}`;
  const chosen = (files: Files, cluster = '0e000001') => run('newest_in_series "$@"', files, cluster);
  const restoredIn = (cluster: string, file: string, day: number) =>
    `${file}.restored-2026010${day}T120000Z-${cluster}`;

  test('it is the newest of one series, also in a rebuilt cluster', () => {
    expect(chosen([backup(2), backup(1)], 'ffffffff')).toEqual([backup(2)]);
  });

  test('there is none among backups of several origins', () => {
    expect(chosen([backup(1), backup(2, OTHER_DATABASE)])).toEqual([]);
  });

  test('there is none if another cluster has written after this one', () => {
    expect(chosen([backup(1), backup(2, OTHER_CLUSTER)])).toEqual([]);
    expect(chosen([backup(1), backup(2), loaded(backup(1), 2, '0e000002')])).toEqual([]);
  });

  test('after a file was loaded by its name, it is that file until there is a newer backup', () => {
    const files = [backup(1), backup(2, OTHER_DATABASE), loaded(backup(1), 2)];
    expect(chosen(files)).toEqual([backup(1)]);
    expect(chosen([...files, backup(3)])).toEqual([backup(3)]);
    expect(chosen([...files, backup(3, OTHER_DATABASE)])).toEqual([]);
  });

  test('a mended file is continued by the backups that follow it', () => {
    const files = [backup(1), 'mended.sql.gz', loaded('mended.sql.gz', 1)];
    expect(chosen(files)).toEqual(['mended.sql.gz']);
    expect(chosen([...files, backup(2)])).toEqual([backup(2)]);
  });

  test('there is none after a return to data that an unknown rollback has set aside', () => {
    expect(chosen([backup(1), loaded('before-rollback-20260101T060000Z', 1)])).toEqual([]);
  });

  test('after a rollback is undone, it is the last backup before that rollback', () => {
    const files = [backup(1), backup(2), loaded(backup(1), 2), backup(3)];
    expect(chosen([...files, loaded('before-rollback-20260102T120000Z', 3)])).toEqual([backup(2)]);
  });

  test('there is none after an undo if the last backup before the rollback has been pruned', () => {
    const files = [backup(1), loaded(backup(2), 2), backup(3)];
    expect(chosen([...files, loaded('before-rollback-20260102T120000Z', 3)])).toEqual([]);
  });

  test('a backup after an undo is restored, although the folder had two origins before the rollback', () => {
    const files = [
      backup(1),
      backup(2, OTHER_DATABASE),
      loaded(backup(1), 2),
      loaded('before-rollback-20260102T120000Z', 3),
    ];
    expect(chosen(files)).toEqual([]);
    expect(chosen([...files, backup(4, OTHER_DATABASE)])).toEqual([backup(4, OTHER_DATABASE)]);
  });

  test('a second cluster that has loaded a file and made no backup does not compete with later backups', () => {
    expect(chosen([backup(1), backup(2), loaded(backup(1), 2, '0e000002'), backup(3)])).toEqual([backup(3)]);
  });

  test('a rebuilt cluster continues a mended file after the backups of the first cluster have been deleted', () => {
    const files = ['mended.sql.gz', loaded('mended.sql.gz', 1), restoredIn('0e000002', backup(2), 2)];
    expect(chosen([...files, backup(3, OTHER_CLUSTER)], '0e000002')).toEqual([backup(3, OTHER_CLUSTER)]);
  });

  test('after restoreFrom has loaded other data, there is none until that data has a backup', () => {
    const files = [backup(1), loaded('s0123456789abcde', 1)];
    expect(chosen(files)).toEqual([]);
    expect(chosen([...files, backup(2, OTHER_DATABASE)])).toEqual([backup(2, OTHER_DATABASE)]);
  });

  test('a rebuilt cluster that has restored the newest backup continues the series', () => {
    const files = [backup(1), restoredIn('0e000002', backup(1), 1), backup(2, OTHER_CLUSTER)];
    expect(chosen(files, 'ffffffff')).toEqual([backup(2, OTHER_CLUSTER)]);
  });

  test('there is none if the first cluster has made a backup since a second cluster was restored, and the second has followed', () => {
    const files = [backup(1), restoredIn('0e000002', backup(1), 1), backup(2)];
    expect(chosen(files, 'ffffffff')).toEqual([backup(2)]);
    expect(chosen([...files, backup(3, OTHER_CLUSTER)], 'ffffffff')).toEqual([]);
  });

  test('there is none if another cluster goes on writing after a rollback', () => {
    expect(
      chosen([backup(1), backup(2, OTHER_CLUSTER), loaded(backup(1), 2), backup(3, OTHER_CLUSTER)], 'ffffffff'),
    ).toEqual([]);
  });
});
