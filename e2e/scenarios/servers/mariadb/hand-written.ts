import { Chart } from 'cdk8s';
import { OLD_IMAGE } from './images';
import { addHandWrittenServer } from '../../support/hand-written-server';

/** The Secret with the keys `root` and `app`, which are the passwords of a hand-written server. */
export const OLD_PASSWORDS = 'old-passwords';

/**
 * Adds a MariaDB as tutorials declare it, with its data at the top of the volume.
 *
 * @param application the name of the database, and of its user
 */
export function addHandWrittenMariaDb(chart: Chart, name: string, application: string): void {
  const password = (key: string) => ({ secretKeyRef: { name: OLD_PASSWORDS, key } });
  const container = {
    name: 'mariadb',
    image: OLD_IMAGE,
    args: ['mariadbd'],
    env: [
      { name: 'MARIADB_ROOT_PASSWORD', valueFrom: password('root') },
      { name: 'MARIADB_DATABASE', value: application },
      { name: 'MARIADB_USER', value: application },
      { name: 'MARIADB_PASSWORD', valueFrom: password('app') },
    ],
  };
  addHandWrittenServer(chart, { name, port: 3306, dataPath: '/var/lib/mysql', container });
}
