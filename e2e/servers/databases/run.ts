/**
 * Tests the Job of `addDatabase()` against real servers that run as plain processes on loopback. The scenario `clients`
 * runs it in pods.
 *
 * `mysql-copies` also copies, backs up and restores realistic servers, and compares their data and privileges after
 * each step.
 *
 * `backups` runs the backup of each class against a server that is down, has no free connection, or has another password.
 *
 * Arguments choose among `mysql`, versions of Postgres, `mysql-copies`, `mysql-copies:<part of a title>`, `backups`, and
 * `backups:<postgres, mysql, mariadb or redis>`.
 */
import { describe } from 'node:test';
import { backupCases } from './backups/cases';
import { ENGINES } from './backups/engines';
import { BackedUpServer } from './backups/server';
import { LocalMySql, MYSQL_CASES } from './mysql';
import { copyCases } from './mysql-copies/cases';
import { LocalPostgres, POSTGRES_CASES } from './postgres';
import { Run } from '../../harness/process/run';
import { shared, slowTest } from '../../harness/slow-test';

/** Postgres 16 changed the privileges of roles, so versions before and after it are tested. */
const SERVERS = ['15.18', '16.14', '17.10', '18.6', 'mysql', 'mysql-copies', 'backups'];

type Cases<T> = Readonly<Record<string, (server: T) => Promise<void>>>;

/** The cases share one server, and run in their order. */
function testsWith<T>(title: string, start: (run: Run) => Promise<T>, cases: Cases<T>): void {
  void describe(title, () => {
    const server = shared(start);
    for (const [name, test] of Object.entries(cases)) slowTest(name, async () => test(await server()));
  });
}

for (const argument of process.argv.length > 2 ? process.argv.slice(2) : SERVERS) {
  const [kind, choice] = argument.split(':');
  if (kind === 'mysql-copies') {
    for (const [name, test] of Object.entries(copyCases(choice))) slowTest(`Copy: ${name}`, test);
  } else if (kind === 'backups') {
    for (const engine of choice ? [ENGINES[choice]] : Object.values(ENGINES)) {
      testsWith(`Backup of ${engine.title}`, (run) => BackedUpServer.start(run, engine), backupCases(engine));
    }
  } else if (kind === 'mysql') {
    testsWith('MySQL', (run) => LocalMySql.start(run), MYSQL_CASES);
  } else {
    testsWith(`Postgres ${argument}`, (run) => LocalPostgres.start(run, argument), POSTGRES_CASES);
  }
}
