import { match, rejects, strictEqual } from 'assert';
import { Chart } from 'cdk8s';
import { SMALL_SERVER, CopyFixture, credentials, transferImage } from './fixture';
import { MySql, MySqlProps, RestoreSource, Tls } from '../../../../src';
import { staticBusybox } from '../../../harness/images/library';
import { Scenario } from '../../runner/scenario';
import { VERSION, mySqlImage } from '../../servers/mysql/mysql';

const SERVER = { ...SMALL_SERVER, version: VERSION, database: { name: 'shop', credentials } };
const AS_APPLICATION = 'MYSQL_PWD=$APP_PASSWORD mysql --user=shop --default-character-set=utf8mb4 -BN shop';
/** The views and the trigger run as an account that only the old server has. */
const FILL = `CREATE USER author; GRANT ALL ON shop.* TO author;
CREATE TABLE orders (id int PRIMARY KEY, note text, photo blob);
INSERT INTO orders VALUES (1, 'für Zoë', 0x00FF0A);
CREATE DEFINER = author VIEW all_orders AS SELECT * FROM orders;
CREATE DEFINER = author VIEW notes AS SELECT note, HEX(photo) AS photo FROM all_orders;
CREATE DEFINER = author TRIGGER stamp BEFORE INSERT ON orders FOR EACH ROW SET NEW.note = 'stamped';`;

const old = (chart: Chart) =>
  new MySql(chart, 'old', { ...SERVER, tls: Tls.fromSecretName('old-tls'), initScripts: { 'shop.sql': FILL } });

async function expectShop(fixture: CopyFixture): Promise<void> {
  await fixture.whenReady('db');
  const read = "INSERT INTO orders VALUES (2, '', 'A'); SELECT * FROM notes";
  strictEqual(await fixture.shell('db-0', AS_APPLICATION, [], read), 'für Zoë\t00FF0A\nstamped\t41');
  await rejects(fixture.shell('db-0', AS_APPLICATION, [], 'CREATE USER another'), /Access denied/);
}

/** A dump with the accounts, as people make it for a whole server. */
function dumpOfEverything(): RestoreSource {
  const dump = 'mysqldump --host=old-primary --user=root --all-databases --add-drop-database --set-gtid-purged=OFF';
  return RestoreSource.fromContainer({
    image: `mysql:${VERSION}`,
    command: ['sh', '-c', `${dump} > "$BACKUP_FILE"`],
    envVariables: { MYSQL_PWD: credentials.password! },
  });
}

export const copyMySql: Scenario = {
  name: 'copy-mysql',
  description:
    "MySQL copies a running MySQL over verified TLS as the application's user once its clients are gone, does not copy to a second disk, and restores a dump of all accounts without leaving that user an administrator",
  system: 'MySQL',
  images: () => [mySqlImage(), staticBusybox(), transferImage()],
  slow: true,
  run: async (context) => {
    const fixture = await CopyFixture.open(context);
    const merge = (what: string, props: Partial<MySqlProps>) =>
      fixture.merge(what, (chart) => [old(chart), new MySql(chart, 'db', { ...SERVER, ...props })]);
    await fixture.certify(old);
    await fixture.merge('the old server', old);
    await fixture.whenReady('old');
    await fixture.shell('old-0', `${AS_APPLICATION} -e 'DO SLEEP(3600)' > /dev/null 2>&1 &`);

    const source = { host: 'old-primary', user: 'shop', credentials, caSecretName: 'old-tls' };
    await merge('the new server', { restoreFrom: RestoreSource.fromServer(source) });
    await fixture.whenWaiting(
      'db-0',
      'fetch-backup',
      /could write.*\nuser shop in the database shop, from localhost\n/,
    );
    const kill = "SELECT CONCAT('KILL ', id, ';') FROM information_schema.processlist WHERE info = 'DO SLEEP(3600)'";
    await fixture.shell('old-0', 'mysql --user=root -BN | mysql --user=root', [], kill);
    await expectShop(fixture);
    match(await fixture.log(await fixture.restorePod(), 'copy'), /Copied databases: shop\./);

    await fixture.loseDisks('db-0');
    await fixture.whenWaiting('db-0', 'fetch-backup', /already had data[^]*set restoreAttempt: 2/);
    await fixture.shell('old-0', 'mysql --user=root', [], 'GRANT ALL ON *.* TO shop WITH GRANT OPTION');
    await merge('a dump of everything', { restoreFrom: dumpOfEverything(), restoreAttempt: 2 });
    await expectShop(fixture);
  },
};
