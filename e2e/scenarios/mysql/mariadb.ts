import { deepStrictEqual, strictEqual } from 'assert';
import { MariaDbChart } from '../../../examples/mariadb/main';
import { Image } from '../../images/image';
import { busybox } from '../../images/library';
import { showScale } from '../columns';
import { startExample } from '../example';
import { Ledger, wordsIn } from '../ledger';
import { Scenario } from '../scenario';
import { createSecret } from '../secrets';

const PROGRAMS: ReadonlyMap<string, string> = new Map([
  ['/usr/sbin/mariadbd', 'mariadb-server-core'],
  ['/usr/bin/mariadb-install-db', 'mariadb-server-core'],
  ['/usr/bin/resolveip', 'mariadb-server-core'],
  ['/usr/bin/my_print_defaults', 'mariadb-client-core'],
  ['/usr/bin/mariadb', 'mariadb-client-core'],
]);

/** The image that the example names, with Debian's programs. */
function mariaDbImage(): Image {
  const { programs, links } = busybox();
  return {
    name: 'mariadb:10.11.19',
    programs: { ...programs, ...Object.fromEntries([...PROGRAMS.keys()].map((file) => [file, file])) },
    links,
    folders: { '/usr/share/mysql': '/usr/share/mysql' },
    writable: ['/run/mysqld'],
  };
}

export const mariaDbReplication: Scenario = {
  name: 'mariadb-replication',
  law: 'MariaDB replicas follow pod 0 by GTID and keep their rows when the primary is replaced, a node is drained, all are updated and a fourth joins',
  system: 'MariaDB',
  images: () => [mariaDbImage()],
  packages: PROGRAMS,
  disturbs: true,
  slow: true,
  run: async (context) => {
    await createSecret(context, 'mariadb-passwords', { root: 'of-root', replication: 'of-replication' });
    const set = await startExample(context, MariaDbChart);
    const sql = async (pod: string, statement: string) => (await context.exec(pod, ['mariadb', '-uroot', '-Ne', statement])).trim();
    const ofAll = (statement: string) => Promise.all(set.identity.pods.map(({ name }) => sql(name, statement)));
    const ledger = new Ledger(context, set, {
      add: (word) => sql('mariadb-0', `REPLACE INTO shop.words VALUES ('${word}')`),
      read: async (pod) => wordsIn(await sql(pod, 'SELECT * FROM shop.words')),
    });
    context.runs('mariadb', (await sql('mariadb-0', 'SELECT @@version')).split('-')[0]);
    deepStrictEqual(await ofAll('SELECT @@server_id, @@read_only'), ['100\t0', '101\t1', '102\t1']);
    strictEqual(await sql('mariadb-0', "SELECT user FROM mysql.user WHERE host != 'localhost'"), 'replication');
    await sql('mariadb-0', 'CREATE DATABASE shop; CREATE TABLE shop.words (word VARCHAR(40) PRIMARY KEY)');
    await ledger.replicate('first');
    context.shows('members see each other');

    await ledger.showKill(await set.pod(0));
    await ledger.showDrain(await set.pod(2));
    await ledger.showUpdate();
    await showScale(context, set, () => ledger.replicate('four'), () => ledger.replicate('three'));
    strictEqual(new Set(await ofAll('SELECT @@gtid_current_pos')).size, 1, 'a replica has transactions of its own');
  },
};
