/** The tables of the random test, and the writes and migrations that it chooses from. Every step works after any other one. */

const PLAIN_TABLES = ['orders', 'заказы', 'stock'];
/** No migration touches `отзывы`, which only gets writes. `events` has partitions. */
export const TABLES = [...PLAIN_TABLES, 'отзывы', 'events'];

export interface Step {
  /** Each of them leads to a state that a dump may have. */
  readonly transactions: readonly string[];
  /** The tables that it migrates. A write has none. */
  readonly touched: readonly string[];
}

/** Two different tables, and a number that is higher than that of every earlier step. */
type Migration = (table: string, other: string, serial: number) => Step;

const COLUMNS = '(id int PRIMARY KEY, item varchar(40), price varchar(40))';

function insert(table: string, serial: number): string {
  const rows = [1, 2, 3].map((row) => `(${serial * 10 + row}, 'item ${serial}.${row}', 'price ${serial}.${row}')`);
  return `INSERT INTO ${table} (id, item, price) VALUES ${rows.join()}`;
}

function on(touched: string[], ...transactions: string[]): Step {
  return { touched, transactions };
}

function swap(rename: (from: string, to: string) => string, one: string, other: string): string[] {
  return [rename(one, 'parked'), rename(other, one), rename('parked', other)];
}

const COMMON: readonly Migration[] = [
  (table) =>
    on(
      [table],
      `ALTER TABLE ${table} ADD converted varchar(40)`,
      `UPDATE ${table} SET converted = price`,
      `ALTER TABLE ${table} DROP price`,
      `ALTER TABLE ${table} RENAME COLUMN converted TO price`,
    ),
  (table, _, serial) =>
    on([table], `ALTER TABLE ${table} DROP item, ADD item varchar(40)`, `UPDATE ${table} SET item = 'new ${serial}'`),
  (table) => on([table], ...swap((from, to) => `ALTER TABLE ${table} RENAME COLUMN ${from} TO ${to}`, 'item', 'price')),
  (table, _, serial) => on([table], `TRUNCATE ${table}`, insert(table, serial)),
  (table, _, serial) => on([table], `CREATE INDEX index_${serial} ON ${table} (id)`),
];

const OF_POSTGRES: readonly Migration[] = [
  (table) => on([table], `ALTER TABLE ${table} ALTER id TYPE bigint USING id + 0`),
  (table, other) =>
    on([table, other], swap((from, to) => `ALTER TABLE ${from} RENAME TO ${to}`, table, other).join(';')),
  (table) =>
    on([table], `CREATE TABLE fresh AS TABLE ${table}; DROP TABLE ${table}; ALTER TABLE fresh RENAME TO ${table}`),
  (_, __, serial) =>
    on(
      ['events'],
      `DROP TABLE events_high; CREATE TABLE events_high PARTITION OF events DEFAULT; ${insert('events', serial)}`,
    ),
  () =>
    on(
      ['events'],
      'ALTER TABLE events DETACH PARTITION events_high',
      'ALTER TABLE events ATTACH PARTITION events_high DEFAULT',
    ),
];

const HIGH_PARTITION = 'PARTITION high VALUES LESS THAN MAXVALUE';
const OF_MYSQL: readonly Migration[] = [
  (table) => on([table], `ALTER TABLE ${table} FORCE`),
  (table, other) => on([table, other], `RENAME TABLE ${swap((from, to) => `${from} TO ${to}`, table, other).join()}`),
  (table) =>
    on(
      [table],
      `CREATE TABLE fresh LIKE ${table}; INSERT INTO fresh SELECT * FROM ${table};
    RENAME TABLE ${table} TO parked, fresh TO ${table}; DROP TABLE parked`,
    ),
  () =>
    on(['events'], 'ALTER TABLE events DROP PARTITION high', `ALTER TABLE events ADD PARTITION (${HIGH_PARTITION})`),
  (_, __, serial) =>
    on(
      ['events'],
      `DELETE FROM events_spare; ${insert('events_spare', serial)};
    ALTER TABLE events EXCHANGE PARTITION high WITH TABLE events_spare`,
    ),
];

/** The table of `TABLES` that a name in the log stands for. The helpers of migrations belong to none. */
export function tablesOf(name: string): string[] {
  const table = name.replace(/^app\.(public\.)?/, '').replace(/^events_.*/, 'events');
  return ['fresh', 'parked'].includes(table) ? [] : [table];
}

export class RandomSteps {
  private serial = 10;

  public constructor(
    private readonly isPostgres: boolean,
    private readonly random: (below: number) => number,
  ) {}

  /** Replaces all tables. */
  public schema(): string {
    const partitions = this.isPostgres
      ? '; CREATE TABLE events_low PARTITION OF events FOR VALUES FROM (0) TO (10); CREATE TABLE events_high PARTITION OF events DEFAULT'
      : `(PARTITION low VALUES LESS THAN (10), ${HIGH_PARTITION})`;
    return [
      `DROP TABLE IF EXISTS first_gate, ${TABLES.join()}, events_spare`,
      ...['first_gate', ...PLAIN_TABLES, 'отзывы', 'events_spare'].map((table) => `CREATE TABLE ${table} ${COLUMNS}`),
      `CREATE TABLE events ${COLUMNS} PARTITION BY RANGE (id) ${partitions}`,
      insert('events', 0),
      ...TABLES.map((table) => insert(table, this.serial++)),
    ].join(';\n');
  }

  /** Changes every table, so that rows of the snapshot in a later definition are no state that the table had. */
  public write(): Step {
    const change = (table: string) =>
      this.pick([insert(table, this.serial++), `UPDATE ${table} SET price = 'changed ${this.serial++}'`]);
    return on([], `BEGIN; ${TABLES.map(change).join(';')}; COMMIT`);
  }

  public migration(): Step {
    const table = this.pick(PLAIN_TABLES);
    const other = this.pick(PLAIN_TABLES.filter((each) => each !== table));
    const step = this.pick([...COMMON, ...(this.isPostgres ? OF_POSTGRES : OF_MYSQL)])(table, other, this.serial++);
    if (!this.isPostgres) return step;
    const groups = this.pick([step.transactions, [step.transactions.join(';')]]);
    return { ...step, transactions: groups.map((statements) => `BEGIN; ${statements}; COMMIT`) };
  }

  private pick<Item>(items: readonly Item[]): Item {
    return items[this.random(items.length)];
  }
}
