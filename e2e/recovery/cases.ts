import { rejects } from 'assert';
import { Site, VOLUME } from './site';
import { RestoreSource } from '../../src';
import { succeeded } from '../databases/postgres';
import { waitFor } from '../process/wait';

async function writeAndBackUp(site: Site, word: string): Promise<string> {
  await site.write(word);
  return site.backUp();
}

/** Each case begins with a running server that has no tables and no backups. */
export const CASES: Record<string, (site: Site) => Promise<void>> = {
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
