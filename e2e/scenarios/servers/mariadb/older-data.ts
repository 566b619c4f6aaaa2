import { match, strictEqual } from 'assert';
import { Size } from 'cdk8s';
import { OLD_PASSWORDS, addHandWrittenMariaDb } from './hand-written';
import { VERSION, mariaDbImage, oldMariaDbImage } from './images';
import { MariaDb } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { createSecret } from '../../support/secrets';
import { CopyFixture, credentials } from '../../topics/copying/fixture';
import { EXAMPLE_PROGRAMS } from '../mysql/mariadb';

const CLIENT = 'mariadb --user=shop --default-character-set=utf8mb4 -BN shop';
const FILL = `CREATE TABLE orders (id INT PRIMARY KEY, note TEXT);
INSERT INTO orders VALUES (1, 'für Zoë');
CREATE FUNCTION total() RETURNS INT READS SQL DATA RETURN (SELECT COUNT(*) FROM orders);`;
const VERSION_FILE = '/var/lib/mysql/data/mariadb_upgrade_info';

export const mariaDbOlderData: Scenario = {
  name: 'mariadb-older-data',
  description:
    '`MariaDb` takes over the PVC of a hand-written MariaDB 10.11, upgrades its data once, and does not start on the data of a newer version',
  system: 'MariaDB',
  images: () => [mariaDbImage(), oldMariaDbImage()],
  packages: EXAMPLE_PROGRAMS,
  // The hand-written objects do not meet the Pod Security level restricted.
  privileged: true,
  slow: true,
  run: async (context) => {
    const fixture = await CopyFixture.open(context);
    await createSecret(context, OLD_PASSWORDS, { root: 'old-root', app: 'old-app' });
    await fixture.merge('a hand-written MariaDB', (chart) => addHandWrittenMariaDb(chart, 'db', 'shop'));
    await fixture.whenReady('db');
    await fixture.shell('db-0', `MYSQL_PWD=old-app ${CLIENT} --socket=/run/mysqld/mysqld.sock`, [], FILL);
    await fixture.merge('remove it, and keep its PVC', () => undefined);
    await fixture.until('the old pod to be gone', async () => (await fixture.get('pods')).items.length === 0);

    const props = { version: VERSION, storage: Size.gibibytes(1), credentials };
    await fixture.merge(
      'the class',
      (chart) => new MariaDb(chart, 'db', { ...props, database: { name: 'shop', credentials } }),
    );
    const expectOrders = async () => {
      await fixture.whenReady('db');
      const orders = await fixture.shell(
        'db-0',
        `MYSQL_PWD=$APP_PASSWORD ${CLIENT}`,
        [],
        'SELECT note, total() FROM orders',
      );
      strictEqual(orders, 'für Zoë\t1');
    };
    await expectOrders();
    match(await fixture.log('db-0', 'mariadb'), /^Upgrading the data from 10\.11 to MariaDB 11\.8\.$/m);
    await fixture.deletePod('db-0');
    await expectOrders();
    strictEqual((await fixture.log('db-0', 'mariadb')).includes('Upgrading'), false);

    await fixture.shell('db-0', `printf 12.3.2-MariaDB > ${VERSION_FILE}`);
    await fixture.deletePod('db-0');
    await fixture.whenWaiting(
      'db-0',
      'mariadb',
      /^MariaDB 11\.8 could damage this data, which MariaDB 12\.3 has written/m,
    );
  },
};
