import { deepStrictEqual, match, rejects, strictEqual } from 'assert';
import { mySqlExporterImage, mySqlImage } from './mysql';
import { MySqlChart } from '../../../examples/mysql/main';
import { showScale } from '../columns';
import { example, startRendered } from '../example';
import { Ledger, wordsIn } from '../ledger';
import { whenScraped } from '../metrics';
import { Scenario } from '../scenario';
import { certificate, createSecret } from '../secrets';

export const mySqlReplication: Scenario = {
  name: 'mysql-replication',
  law: 'MySQL replicas follow pod 0 by GTID over TLS and keep their ids and rows through every disruption; passwords are required, metrics are served, and a dump restores a dropped database',
  system: 'MySQL',
  images: () => [mySqlImage(), mySqlExporterImage()],
  disturbs: true,
  slow: true,
  run: async (context) => {
    const rendered = example(context, MySqlChart);
    await createSecret(context, 'mysql-passwords', { root: 'of-root', replication: 'of-replication', metrics: 'of-metrics' });
    await createSecret(context, 'mysql-tls', certificate(rendered.declared.identity.tlsNames()));
    const set = await startRendered(context, rendered);
    const sql = async (pod: string, statement: string) => (await context.exec(pod, ['mysql', '-uroot', '-N'], 60, statement)).trim();
    const ofAll = (statement: string) => Promise.all(set.identity.pods.map(({ name }) => sql(name, statement)));
    const ledger = new Ledger(context, set, {
      add: (word) => sql('mysql-0', `REPLACE INTO shop.words VALUES ('${word}')`),
      read: async (pod) => wordsIn(await sql(pod, 'SELECT * FROM shop.words')),
    });
    context.runs('mysql', await sql('mysql-0', 'SELECT @@version'));
    deepStrictEqual(await ofAll('SELECT @@server_id'), ['100', '101', '102']);
    const uuids = await ofAll('SELECT @@server_uuid');
    await sql('mysql-0', 'CREATE DATABASE shop; CREATE TABLE shop.words (word VARCHAR(40) PRIMARY KEY)');
    await ledger.replicate('first');
    await rejects(sql('mysql-1', 'DELETE FROM shop.words'), /--super-read-only/);
    context.shows('members see each other');

    const connect = (...args: string[]) => context.exec('mysql-1', ['mysql', '-h', set.identity.pod(0).fqdn, '-ureplication', ...args, '-e', 'status']);
    match(await connect('-pof-replication', '--ssl-mode=VERIFY_IDENTITY', '--ssl-ca=/etc/tls/ca.crt'), /Cipher in use is TLS_/);
    await rejects(connect('-pof-replication', '--ssl-mode=DISABLED'), /insecure transport are prohibited/);
    await rejects(connect('-pwrong'), /Access denied/);
    await whenScraped(context, 'mysql-1', 9104, /^mysql_up 1$/m, /^mysql_slave_status_replica_io_running\{.*\} 1$/m);

    const dump = await context.exec('mysql-2', ['mysqldump', '-uroot', '--single-transaction', '--set-gtid-purged=OFF', '--databases', 'shop']);
    await sql('mysql-0', 'DROP DATABASE shop');
    await context.eventually('the database to be gone', async () => deepStrictEqual(await ofAll("SHOW DATABASES LIKE 'shop'"), ['', '', '']));
    await sql('mysql-0', dump);
    await ledger.verify();

    await ledger.showKill(await set.pod(0));
    await ledger.showDrain(await set.pod(2));
    await ledger.showUpdate();
    await showScale(context, set, () => ledger.replicate('four'), () => ledger.replicate('three'));
    deepStrictEqual(await ofAll('SELECT @@server_uuid'), uuids);
    strictEqual(new Set(await ofAll('SELECT @@gtid_executed')).size, 1, 'a replica has transactions of its own');
  },
};
