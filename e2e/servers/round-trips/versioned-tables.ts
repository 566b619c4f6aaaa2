import { strictEqual } from 'assert';
import { Engine, MARIADB, MARIADB_10 } from './engines';
import { Case, Fixture, Server } from './server';
import { releasedLibrary } from '../../package/release/released-sources';

const OLD_END = '2038-01-19 03:14:07.999999';
const COLUMNS = ['id int PRIMARY KEY', 'note text', 'ordinary timestamp(6) NULL'];
const START = 'began timestamp(6) GENERATED ALWAYS AS ROW START';
const END = '`en``d, (x)` timestamp(6) GENERATED ALWAYS AS ROW END';
const PERIOD = 'PERIOD FOR SYSTEM_TIME (began, `en``d, (x)`)';

/** The end of the period is at another position in each table, and a dump lists the columns only for some. */
const TABLES: Readonly<Record<string, string>> = {
  implicit: `(${COLUMNS}) WITH SYSTEM VERSIONING`,
  end_first: `(${END}, ${START}, ${COLUMNS}, ${PERIOD}) WITH SYSTEM VERSIONING`,
  end_between: `(${COLUMNS.slice(0, 2)}, twice int AS (id * 2), ${START}, ${END}, ${COLUMNS[2]}, ${PERIOD}) WITH SYSTEM VERSIONING`,
  hidden: `(${COLUMNS}, ${END} INVISIBLE, ${START} INVISIBLE, ${PERIOD}) WITH SYSTEM VERSIONING`,
  hidden_first: `(${END} INVISIBLE, ${START} INVISIBLE, ${COLUMNS}, ${PERIOD}) WITH SYSTEM VERSIONING`,
  partitioned: `(${COLUMNS}) WITH SYSTEM VERSIONING PARTITION BY SYSTEM_TIME`,
};
/** This text looks like the end of one row and the beginning of the next. */
const NOTE = String.raw`"\\','${OLD_END}'),\n(1,'${OLD_END}',\\"`;

const FILL = Object.entries(TABLES).map(
  ([table, definition]) => `CREATE TABLE ${table} ${definition};
    INSERT INTO ${table} (id, note, ordinary) SELECT seq, IF(seq % 2, ${NOTE}, '${OLD_END}'), '${OLD_END}' FROM seq_1_to_1001;
    DELETE FROM ${table} WHERE id = 1001;`,
);
const UNVERSIONED = `CREATE TABLE plain (row_start int INVISIBLE, row_end timestamp(6)); INSERT INTO plain VALUES ('${OLD_END}');`;
const COUNTS = Object.keys(TABLES).map(
  (table) => `SELECT COUNT(*), SUM(ordinary = '${OLD_END}'), SUM(note IN (${NOTE}, '${OLD_END}')),
    (SELECT COUNT(*) FROM ${table} FOR SYSTEM_TIME ALL) FROM ${table};`,
);

async function keepsCurrentRows(fixture: Fixture, from: Engine, to: Engine): Promise<void> {
  // Existing backups must load too, so the last release makes this one.
  const source = await new Server({ ...fixture, library: releasedLibrary('0.10.0') }, from).start();
  await source.ask(`ALTER DATABASE app COLLATE utf8mb4_bin; ${FILL.join('')} ${UNVERSIONED}`);
  const dumps = [await new Server(fixture, to).dump('copy')];
  // The system tables of a backup do not load into an older release line.
  if (to === MARIADB) dumps.push(await source.dump('backup'));
  await source.stop();
  for (const dump of dumps) {
    const answer = await new Server(fixture, to).askAfterLoad(dump, `${COUNTS.join('')} SELECT row_end FROM plain`);
    strictEqual(answer, `${'1000\t1000\t1000\t1001\n'.repeat(6)}2038-01-19 03:14:07.999999`);
  }
}

export const VERSIONED_TABLE_CASES: readonly Case[] = [
  {
    title:
      'MariaDB: system-versioned tables keep their current rows and all other values in a backup or a copy from 10.11 to 11.8',
    engines: [MARIADB_10, MARIADB],
    test: (fixture) => keepsCurrentRows(fixture, MARIADB_10, MARIADB),
  },
  {
    title: 'MariaDB: system-versioned tables keep their current rows and all other values in a copy from 11.8 to 10.11',
    engines: [MARIADB_10, MARIADB],
    test: (fixture) => keepsCurrentRows(fixture, MARIADB, MARIADB_10),
  },
];
