import { readFileSync } from 'fs';
import { join } from 'path';
import type { Server } from './server';

/** What a server has, by subjects such as `table app.orders`. No dump program takes part in reading it. */
export type Catalog = ReadonlyMap<string, string>;

export function sqlFile(name: string): string {
  return readFileSync(join(__dirname, `${name}.sql`), 'utf8');
}

/** Each line begins with its subject, and a subject may have several lines. */
function catalogOf(output: string): Catalog {
  const catalog = new Map<string, string>();
  for (const line of output.split('\n').filter(Boolean).sort()) {
    const [subject] = line.split('\t', 1);
    catalog.set(subject, `${catalog.get(subject) ?? ''}${line}\n`);
  }
  return catalog;
}

export async function postgresCatalog(server: Server): Promise<Catalog> {
  const outputs: string[] = [];
  for (const database of (await server.ask('SELECT datname FROM pg_database WHERE datallowconn')).split('\n')) {
    outputs.push(await server.ask(sqlFile('postgres-catalog'), database));
  }
  return catalogOf(outputs.join('\n'));
}

const OF_USERS = "NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')";
const TABLE = "CONCAT('table ', table_schema, '.', table_name)";
const MYSQL_CATALOG = `/*!80000 SET information_schema_stats_expiry = 0 */; USE information_schema;
  SELECT CONCAT('database ', schema_name), default_collation_name FROM schemata;
  SELECT ${TABLE}, table_type, engine, table_collation, auto_increment FROM tables WHERE table_schema ${OF_USERS};
  SELECT ${TABLE}, ordinal_position, column_name, column_type, column_default, extra, collation_name, generation_expression FROM columns WHERE table_schema ${OF_USERS};
  SELECT ${TABLE}, index_name, non_unique, column_name FROM statistics WHERE table_schema ${OF_USERS};
  SELECT ${TABLE}, partition_name, partition_expression FROM partitions WHERE table_schema ${OF_USERS};
  SELECT ${TABLE}, definer, security_type, view_definition FROM views WHERE table_schema ${OF_USERS};
  SELECT CONCAT('constraint ', constraint_name), referenced_table_name, delete_rule FROM referential_constraints;
  SELECT CONCAT('constraint ', constraint_name), check_clause FROM check_constraints WHERE constraint_schema ${OF_USERS};
  SELECT CONCAT('routine ', routine_name), routine_type, definer, security_type, sql_mode, routine_definition FROM routines WHERE routine_schema ${OF_USERS};
  SELECT CONCAT('trigger ', trigger_name), definer, action_order, sql_mode, action_statement FROM triggers WHERE trigger_schema ${OF_USERS};
  SELECT CONCAT('event ', event_name), definer, status, time_zone, starts, event_definition FROM events;
  SELECT CONCAT('account ', user), host, plugin, max_user_connections, IF(user = 'clerk', MD5(authentication_string), '') FROM mysql.user;
  SELECT CONCAT('account ', grantee), table_schema, privilege_type FROM schema_privileges;
  SHOW GRANTS FOR clerk@'192.0.2.%';
  SELECT 'setting max_heap_table_size', @@global.max_heap_table_size;
  /*M! SELECT 'history of app.salaries', id, amount, row_start, row_end FROM app.salaries FOR SYSTEM_TIME ALL */;
  /*M! SELECT 'default of app.queue.icon', HEX(DEFAULT(icon)) FROM app.queue */;`;

/** The server prints a FLOAT with six digits, so those values are read as DOUBLE. */
export async function mySqlCatalog(server: Server): Promise<Catalog> {
  const columns =
    await server.ask(`SELECT table_schema, table_name, column_name, data_type FROM information_schema.columns
    WHERE table_schema ${OF_USERS} AND table_name <> 'shown_places'`);
  const checksums = columns.split('\n').map((line) => {
    const [database, table, column, type] = line.split('\t');
    const value = `\`${column}\`${type === 'float' ? ' + 0e0' : ''}`;
    return `SELECT 'values of ${database}.${table}.${column}', MD5(CAST(${value} AS BINARY)) FROM \`${database}\`.\`${table}\`;`;
  });
  // The checksums come first, because MySQL reports the right AUTO_INCREMENT only for a table that it has opened.
  return catalogOf(await server.ask(`SET time_zone = '+00:00'; ${checksums.join('\n')} ${MYSQL_CATALOG}`));
}

/** DEBUG DIGEST is a checksum of the keys and values in all databases. */
const REDIS_QUERIES = [
  'debug digest',
  'pexpiretime session',
  'hpexpiretime cart fields 2 tea milk',
  'xinfo groups jobs',
  'xpending jobs cooks',
  'fcall answer 0',
  'acl users',
];

export async function redisCatalog(server: Server): Promise<Catalog> {
  const catalog = new Map<string, string>();
  for (const query of REDIS_QUERIES) catalog.set(query, await server.ask(query));
  return catalog;
}
