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
import { backupCases } from './backups/cases';
import { ENGINES } from './backups/engines';
import { BackedUpServer } from './backups/server';
import { LocalMySql, MYSQL_CASES } from './mysql';
import { copyCases } from './mysql-copies/cases';
import { LocalPostgres, POSTGRES_CASES } from './postgres';
import { Run } from '../../harness/process/run';

/** Postgres 16 changed the privileges of roles, so versions before and after it are tested. */
const SERVERS = ['15.18', '16.14', '17.10', '18.6', 'mysql', 'mysql-copies', 'backups'];

/** @returns how many have failed */
async function runCases<T>(title: string, server: T, cases: Readonly<Record<string, (server: T) => Promise<void>>>) {
  let failed = 0;
  for (const [name, run] of Object.entries(cases)) {
    try {
      await run(server);
      console.log(`ok      ${title}: ${name}`);
    } catch (error) {
      failed++;
      console.log(`FAILED  ${title}: ${name}\n${(error as Error).message}`);
    }
  }
  return failed;
}

/** @returns how many have failed */
async function runBackupCases(engines: readonly string[]): Promise<number> {
  let failed = 0;
  for (const name of engines) {
    const run = new Run();
    try {
      const server = await BackedUpServer.start(run, ENGINES[name]);
      failed += await runCases(`Backup of ${server.engine.title}`, server, backupCases(server));
    } finally {
      await run.stop();
    }
  }
  return failed;
}

async function main(servers: readonly string[]): Promise<number> {
  let failed = 0;
  for (const server of servers) {
    const [name, title] = server.split(':');
    if (name === 'mysql-copies') {
      failed += await runCases('Copy', undefined, copyCases(title));
      continue;
    }
    if (name === 'backups') {
      failed += await runBackupCases(title ? [title] : Object.keys(ENGINES));
      continue;
    }
    const run = new Run();
    try {
      failed +=
        server === 'mysql'
          ? await runCases('MySQL', await LocalMySql.start(run), MYSQL_CASES)
          : await runCases(`Postgres ${server}`, await LocalPostgres.start(run, server), POSTGRES_CASES);
    } finally {
      await run.stop();
    }
  }
  console.log(failed === 0 ? 'all passed' : `${failed} failed`);
  return failed === 0 ? 0 : 1;
}

void main(process.argv.length > 2 ? process.argv.slice(2) : SERVERS).then((code) => (process.exitCode = code));
