import { deepStrictEqual, match, strictEqual } from 'assert';
import { MariaDbChart } from '../../../../examples/mariadb/main';
import { Image } from '../../../harness/images/image';
import { busybox } from '../../../harness/images/library';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { showScale } from '../../support/columns';
import { loseDisk } from '../../support/disk';
import { startExample } from '../../support/example';
import { Ledger, wordsIn } from '../../support/ledger';
import { LiveSet } from '../../support/live-set';
import { lastPodAloneOnItsNode } from '../../support/pod';
import { followReadme } from '../../support/readme-steps';
import { AWKWARD_PASSWORD, changeSecret, createSecret } from '../../support/secrets';

export const EXAMPLE_PROGRAMS: ReadonlyMap<string, string> = new Map([
  ['/usr/sbin/mariadbd', 'mariadb-server-core'],
  ['/usr/bin/mariadb-install-db', 'mariadb-server-core'],
  ['/usr/bin/resolveip', 'mariadb-server-core'],
  ['/usr/bin/my_print_defaults', 'mariadb-client-core'],
  ['/usr/bin/mariadb', 'mariadb-client-core'],
  ['/usr/bin/mariadb-dump', 'mariadb-client'],
  ['/usr/bin/getent', 'libc-bin'],
  ['/bin/bash', 'bash'],
]);

/** The image that the example names, with Debian's programs. */
export function exampleImage(): Image {
  const { programs, links } = busybox();
  return {
    name: 'mariadb:10.11.19',
    programs: { ...programs, ...Object.fromEntries([...EXAMPLE_PROGRAMS.keys()].map((file) => [file, file])) },
    links,
    folders: { '/usr/share/mysql': '/usr/share/mysql' },
    writable: ['/run/mysqld'],
  };
}

export const mariaDbReplication: Scenario = {
  name: 'mariadb-replication',
  description:
    'MariaDB replicas follow pod 0 by GTID and keep their rows when the primary is replaced or loses its disk, also in a cold start, when a node is drained, an update changes passwords with quotes and a newline, and a fourth joins after the logs are gone',
  system: 'MariaDB',
  images: () => [exampleImage()],
  packages: EXAMPLE_PROGRAMS,
  disturbs: true,
  slow: true,
  run: async (context) => {
    await createSecret(context, 'mariadb-passwords', { root: AWKWARD_PASSWORD, replication: `r${AWKWARD_PASSWORD}` });
    const set = await startExample(context, MariaDbChart);
    const sql = (pod: string, statement: string) => query(context, pod, statement);
    const ofAll = (statement: string) => Promise.all(set.identity.pods.map(({ name }) => sql(name, statement)));
    const ledger = new Ledger(context, set, {
      add: (word) => sql('mariadb-0', `REPLACE INTO shop.words VALUES ('${word}')`),
      read: async (pod) => wordsIn(await sql(pod, 'SELECT * FROM shop.words')),
    });
    context.runs('mariadb', (await sql('mariadb-0', 'SELECT @@version')).split('-')[0]);
    deepStrictEqual(await ofAll('SELECT @@server_id, @@read_only'), ['100\t0', '101\t1', '102\t1']);
    strictEqual(
      await sql('mariadb-0', "SELECT user FROM mysql.user WHERE host != 'localhost' ORDER BY user"),
      'follower\nreplication',
    );
    await sql('mariadb-0', 'CREATE DATABASE shop; CREATE TABLE shop.words (word VARCHAR(40) PRIMARY KEY)');
    await ledger.replicate('first');

    await ledger.showKill(await set.pod(0));
    await loseDisk(context, set, await set.pod(0));
    await ledger.replicate('emptied');
    await startColdWithEmptyPrimary(context, set);
    await ledger.replicate('recovered');
    await ledger.showDrain(lastPodAloneOnItsNode(await set.pods()));
    await changeSecret(context, 'mariadb-passwords', { root: `new ${AWKWARD_PASSWORD}`, replication: 'new' });
    await ledger.showUpdate();
    await sql('mariadb-0', 'FLUSH BINARY LOGS');
    await context.eventually('the old logs to be gone', async () =>
      match(await sql('mariadb-0', 'PURGE BINARY LOGS BEFORE NOW() + INTERVAL 1 DAY; SHOW BINARY LOGS'), /^\S+\t\d+$/),
    );
    await showScale(
      set,
      () => ledger.replicate('four'),
      () => ledger.replicate('three'),
    );
    strictEqual(new Set(await ofAll('SELECT @@gtid_current_pos')).size, 1, 'a replica has transactions of its own');
  },
};

async function query(context: Context, pod: string, statement: string): Promise<string> {
  return (await context.exec(pod, ['mariadb', '-uroot', '-Ne', statement])).trim();
}

/**
 * Pod 0 finds no other member and initializes a new database. A replica must not follow it, and the README's steps must
 * bring the data back.
 */
async function startColdWithEmptyPrimary(context: Context, set: LiveSet): Promise<void> {
  const words = await query(context, 'mariadb-1', 'SELECT * FROM shop.words');
  await set.scale(0);
  await set.whenComplete(240);
  await context.kubectl.run(
    ['delete', `--namespace=${context.namespace}`, 'persistentvolumeclaim', 'data-mariadb-0'],
    120,
  );
  await set.scale(3);
  await context.until('the empty primary to be ready', 300, async () => (await set.pod(0)).ready);
  await query(context, 'mariadb-0', 'DROP DATABASE IF EXISTS shop; CREATE DATABASE shop');
  const status = () => context.exec('mariadb-1', ['mariadb', '-uroot', '--vertical', '-e', 'SHOW REPLICA STATUS']);
  await context.eventually('the replica to be refused', async () => match(await status(), /Last_IO_Errno: 1045/));
  await context.until('the replica not to be ready', 60, async () => !(await set.pod(1)).ready);
  strictEqual(await query(context, 'mariadb-1', 'SELECT * FROM shop.words'), words);
  await followReadme(context, 'mariadb', 'empty-member', { POD: 'mariadb-0' });
  await set.whenComplete();
}
