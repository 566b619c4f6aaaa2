/**
 * Backs up and restores any schemas with the shipped scripts, and compares the restored server with the original.
 *
 * The first argument is `postgres`, `mysql` or `mariadb`, and the others are SQL files. Each file gets its own servers. Statements that
 * the server refuses are skipped, so the files of a regression suite work too.
 */
import { roundTripOfMySql } from './mysql';
import { roundTripOfPostgres } from './postgres';
import { RoundTrip, differences } from './round-trip';
import { exitOnSignals } from '../../harness/process/on-signal';
import { Run } from '../../harness/process/run';
import { MARIADB, MYSQL } from '../databases/mysql-copies/flavor';

const SERVERS: Readonly<Record<string, (run: Run, file: string) => Promise<RoundTrip>>> = {
  postgres: roundTripOfPostgres,
  mysql: (run, file) => roundTripOfMySql(run, MYSQL, file),
  mariadb: (run, file) => roundTripOfMySql(run, MARIADB, file),
};

async function passes(server: string, file: string): Promise<boolean> {
  const run = new Run();
  try {
    const trip = await SERVERS[server](run, file);
    const changes = differences(trip);
    const summary = `${trip.before.size} facts, ${trip.refused} statements of the file were refused`;
    console.log(`${changes.length === 0 ? 'ok     ' : 'DIFFERS'} ${file}: ${summary}`);
    for (const line of [...changes, ...trip.warnings]) console.log(`  ${line}`);
    return changes.length === 0;
  } catch (error) {
    console.log(`FAILED  ${file}\n${(error as Error).message}`);
    return false;
  } finally {
    await run.stop();
  }
}

async function main([server, ...files]: readonly string[]): Promise<void> {
  if (!(server in SERVERS) || files.length === 0) {
    throw new Error(`name one of ${Object.keys(SERVERS).join(', ')}, and then at least one SQL file`);
  }
  for (const file of files) {
    if (!(await passes(server, file))) process.exitCode = 1;
  }
}

exitOnSignals();
void main(process.argv.slice(2));
