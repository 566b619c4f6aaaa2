import { startNamed } from './declaration';
import { showDisruptions } from './disruptions';
import { Software } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { showScale } from '../../support/columns';
import { wordsIn } from '../../support/ledger';
import { mySqlImage } from '../mysql/mysql';

export const namedMySql: Scenario = {
  name: 'named-mysql',
  description:
    'the deprecated Software declaration of MySQL keeps every row through a deleted primary, a drain and an update, and a fourth server copies them',
  system: 'MySQL',
  images: () => [mySqlImage()],
  disturbs: true,
  slow: true,
  run: async (context) => {
    const set = await startNamed(context, Software.MYSQL);
    const sql = (pod: string, statement: string) =>
      context.exec(pod, ['sh', '-c', 'MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql -uroot -N'], 60, statement);
    await sql('mysql-0', 'CREATE DATABASE shop; CREATE TABLE shop.words (word VARCHAR(40) PRIMARY KEY)');
    const ledger = await showDisruptions(context, set, {
      add: (word) => sql('mysql-0', `REPLACE INTO shop.words VALUES ('${word}')`),
      read: async (pod) => wordsIn(await sql(pod, 'SELECT * FROM shop.words')),
    });
    await showScale(
      set,
      () => ledger.replicate('four'),
      () => ledger.replicate('three'),
    );
  },
};
