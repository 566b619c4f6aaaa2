import type { PlainServer } from './servers';

/** Observations of a server, such as the rows of a table or the grants of an account. Each key describes its value. */
export type Facts = ReadonlyMap<string, string>;

/**
 * The statements that test the users' privileges. Each user runs every statement in a transaction that is rolled back.
 */
export interface Attempts {
  readonly users: readonly string[];
  readonly statements: readonly string[];
}

const SYSTEM_DATABASES = "('mysql', 'sys', 'information_schema', 'performance_schema')";
const OWN_ACCOUNTS = String.raw`^(root$|mysql|mariadb\\.|cdk8s_|PUBLIC$)`;
/** MySQL 8 always behaves as this mode says, and no longer knows its name. */
const SQL_MODE = "REPLACE(sql_mode, 'NO_AUTO_CREATE_USER,', '')";

/** Each query returns a key and then the columns of its value. */
const CATALOG = `
  SELECT CONCAT('database ', schema_name), default_character_set_name, default_collation_name
    FROM information_schema.schemata WHERE schema_name NOT IN ${SYSTEM_DATABASES};
  SELECT CONCAT('collation of ', table_schema, '.', table_name), table_collation
    FROM information_schema.tables WHERE table_type <> 'VIEW' AND table_schema NOT IN ${SYSTEM_DATABASES};
  SELECT CONCAT('collation of ', table_schema, '.', table_name, '.', column_name), collation_name
    FROM information_schema.columns WHERE collation_name IS NOT NULL AND table_schema NOT IN ${SYSTEM_DATABASES};
  SELECT CONCAT('view ', table_schema, '.', table_name), definer, security_type, view_definition
    FROM information_schema.views WHERE table_schema NOT IN ${SYSTEM_DATABASES};
  SELECT CONCAT('trigger ', trigger_schema, '.', trigger_name), definer, ${SQL_MODE}, database_collation, action_statement
    FROM information_schema.triggers WHERE trigger_schema NOT IN ${SYSTEM_DATABASES};
  SELECT CONCAT('routine ', routine_schema, '.', routine_name), definer, security_type, ${SQL_MODE}, routine_definition
    FROM information_schema.routines WHERE routine_schema NOT IN ${SYSTEM_DATABASES};
  SELECT CONCAT('event ', event_schema, '.', event_name), definer, status, starts, event_definition
    FROM information_schema.events;`;

const TABLES = `SELECT table_schema, table_name FROM information_schema.tables
  WHERE table_type <> 'VIEW' AND table_schema NOT IN ${SYSTEM_DATABASES}`;
const END_OF_TABLE = 'the end of a table';
const ACCOUNTS = `SELECT user, host FROM mysql.user WHERE user NOT RLIKE '${OWN_ACCOUNTS}'`;

async function rowsOf(server: PlainServer, query: string): Promise<string[][]> {
  const output = await server.asRoot(query);
  return output === '' ? [] : output.split('\n').map((line) => line.split('\t'));
}

/** The rows that a statement returns, or the number of its error. */
async function outcomeOf(server: PlainServer, user: string, statement: string): Promise<string> {
  const { ok, output } = await server.as(user, `BEGIN; ${statement}; ROLLBACK`);
  return ok ? output : (/ERROR \d+/.exec(output)?.[0] ?? output);
}

/** The definition of a table, without the parts that servers print differently. Collations are compared separately. */
function normalized(definition: string): string {
  return definition.replace(/ (CHARACTER SET |COLLATE[ =])\w+|(?<=int)\(\d+\)/g, '');
}

/** The definition and the sorted rows of each table. One client reads them all, because a schema can have hundreds. */
async function factsOfTables(server: PlainServer): Promise<[string, string][]> {
  const tables = await rowsOf(server, TABLES);
  const queries = tables.map(([database, table]) => {
    const name = `\`${database}\`.\`${table}\``;
    return `SHOW CREATE TABLE ${name}; SELECT * FROM ${name}; SELECT '${END_OF_TABLE}';`;
  });
  const answers = (await server.asRoot(queries.join('\n'))).split(END_OF_TABLE);
  return tables.flatMap(([database, table], i): [string, string][] => {
    const [definition, ...rows] = answers[i].trim().split('\n');
    return [
      [`table ${database}.${table}`, normalized(definition)],
      [`rows of ${database}.${table}`, rows.sort().join('\n')],
    ];
  });
}

export async function readFacts(server: PlainServer, { users, statements }: Attempts): Promise<Facts> {
  const facts = new Map<string, string>();
  for (const [key, ...columns] of await rowsOf(server, CATALOG)) facts.set(key, columns.join(' '));
  for (const [key, value] of await factsOfTables(server)) facts.set(key, value);
  for (const [user, host] of await rowsOf(server, ACCOUNTS)) {
    const grants = await server.asRoot(`SHOW GRANTS FOR '${user}'${host ? `@'${host}'` : ''}`);
    // MariaDB shows the hash of the password here. The logins below test the passwords.
    const lines = grants
      .replace(/ IDENTIFIED BY PASSWORD '[^']*'/g, '')
      .replace(/'/g, '`')
      .split('\n');
    facts.set(`account ${user}@${host ?? ''}`, lines.sort().join('\n'));
  }
  for (const user of users) {
    const { ok: canLogIn } = await server.as(user, 'DO 0');
    for (const statement of statements) {
      facts.set(`${user}: ${statement}`, canLogIn ? await outcomeOf(server, user, statement) : 'cannot log in');
    }
  }
  return facts;
}
