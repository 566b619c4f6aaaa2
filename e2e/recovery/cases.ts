import { match, ok, rejects, strictEqual } from 'assert';
import { Site, VOLUME } from './site';
import { RestoreSource, WhenEmpty } from '../../src';
import { succeeded } from '../databases/postgres';
import { waitFor } from '../process/wait';

/** The dump of this constraint does not load, because one function calls the other without its schema. */
const UNLOADABLE = `CREATE FUNCTION fold(text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT lower($1)';
  CREATE FUNCTION is_word(text) RETURNS boolean IMMUTABLE LANGUAGE sql AS 'SELECT fold($1) = $1';
  ALTER TABLE words ADD CHECK (is_word(word))`;

async function writeAndBackUp(site: Site, word: string): Promise<string> {
  await site.write(word);
  return site.backUp();
}

async function failToLoad(site: Site): Promise<void> {
  await rejects(site.start(), /The backup cannot be restored/);
  await site.server.stop();
  strictEqual(await site.startContainer(), 'waiting');
}

/** Each case begins with a running server that has no tables and no backups. */
export const CASES: Record<string, (site: Site) => Promise<void>> = {
  'a backup that did not load is not pruned after the user has restored an older one': async (site) => {
    const older = await writeAndBackUp(site, 'first');
    await site.server.sql('postgres', UNLOADABLE);
    const onlyCopy = await writeAndBackUp(site, 'second');
    await site.loseNamespace();
    await failToLoad(site);

    site.apply({ keep: 2, whenEmpty: WhenEmpty.restoreBackup({ file: older }) });
    await site.restart();
    await site.assertWords('first');
    await site.whenBucketHas(/\.loaded-/);
    await writeAndBackUp(site, 'third');
    await writeAndBackUp(site, 'fourth');
    ok(site.files.includes(onlyCopy), 'the only backup with the word "second" is deleted');
  },

  'a forgotten restoreFrom stays used although a lifecycle rule expires old files': async (site) => {
    await writeAndBackUp(site, 'first');
    // The source is the backup of another server, to which the rule does not apply.
    const [backup] = site.store.objects.values();
    site.store.objects.set('prod/old/dump.sql.gz', { ...backup });
    await site.loseNamespace();
    const restoreFrom = RestoreSource.fromBucket(site.bucket, { server: 'old', file: 'dump.sql.gz' });
    site.apply({}, { restoreFrom, restoreAttempt: 2 });
    await site.start();
    await site.whenBucketHas(/\.used$/);

    const oldFiles = [...site.store.objects].filter(([key]) => key.startsWith('prod/db/'));
    await writeAndBackUp(site, 'second');
    for (const [key, file] of oldFiles) {
      if (site.store.objects.get(key) === file) site.store.objects.delete(key);
    }
    await site.loseNamespace();
    await site.start();
    site.apply();
    await site.restart();
    await site.assertWords('first', 'second');
  },

  'restoreFrom does not bring back the data that a rollback has replaced': async (site) => {
    const good = await writeAndBackUp(site, 'first');
    await site.server.sql('postgres', "UPDATE words SET word = 'damaged'");
    await site.backUp();
    site.apply({ rollBackTo: { file: good } });
    await site.restart();
    await site.whenBucketHas(/\.loaded-/);

    await site.loseNamespace();
    site.apply({}, { restoreFrom: RestoreSource.fromBucket(site.bucket) });
    await site.start();
    await site.assertWords('first');
  },

  'a restart keeps a dump that the user has saved in a folder named rollback': async (site) => {
    const shell = async (line: string) => succeeded(await site.container.exec(['sh', '-ec', line]));
    await site.write('first');
    await shell(`mkdir ${VOLUME}/rollback; pg_dump -U postgres > ${VOLUME}/rollback/dump.sql`);
    await site.server.sql('postgres', 'DROP TABLE words');
    await site.restart();
    await shell(`psql -U postgres -f ${VOLUME}/rollback/dump.sql`);
    await site.assertWords('first');
  },

  'after a failed load, the log does not recommend the backup of a server that had started empty': async (site) => {
    const good = await writeAndBackUp(site, 'first');
    await site.recordTrial();
    await site.server.sql('postgres', UNLOADABLE);
    const unloadable = await site.backUp();
    await site.loseNamespace();
    site.apply({ whenEmpty: WhenEmpty.startEmpty() });
    await site.start();
    await site.backUp();
    await site.recordTrial();

    await site.loseNamespace();
    site.apply({ whenEmpty: WhenEmpty.restoreBackup({ file: unloadable }) });
    await failToLoad(site);
    const [, file] = /restoreBackup\(\{ file: '(\S+)'/.exec(site.server.log)!;
    site.apply({ whenEmpty: WhenEmpty.restoreBackup({ file }) });
    await site.restart();
    await site.assertWords('first');
    strictEqual(file, good);
  },

  'the log says so if it restores another backup than the one that whenEmpty names': async (site) => {
    const named = await writeAndBackUp(site, 'first');
    await writeAndBackUp(site, 'second');
    site.apply({ whenEmpty: WhenEmpty.restoreBackup({ file: named }) });
    await site.whenBucketHas(/\.used$/);
    await site.loseNamespace();
    await site.start();
    await site.assertWords('first', 'second');
    match(site.server.log, new RegExp(`whenEmpty names ${named}, but that choice has been used`));
  },

  'a server keeps its data if the user kills a rollback and reverts the commit': async (site) => {
    const file = await writeAndBackUp(site, 'first');
    await site.write('second');
    site.apply({ rollBackTo: { file } });
    await site.stop();
    const killed = rejects(site.start(), /SIGKILL/);
    await waitFor('the load', 300, () => site.server.log.includes('Restoring the backup.'), 10);
    site.server.kill();
    await killed;

    site.apply();
    await site.restart();
    await site.assertWords('first', 'second');
  },
};
