/**
 * Backs up and restores any schemas with the shipped scripts, and compares the restored server with the original.
 *
 * The first argument is `postgres`, `mysql` or `mariadb`, and the others are SQL files. Each file gets its own servers. Statements that
 * the server refuses are skipped, so the files of a regression suite work too.
 */
import { deepStrictEqual } from 'assert';
import { roundTripOfMySql } from './mysql';
import { roundTripOfPostgres } from './postgres';
import { RoundTrip, differences } from './round-trip';
import { Run } from '../../harness/process/run';
import { slowTest } from '../../harness/slow-test';
import { MARIADB, MYSQL } from '../databases/mysql-copies/flavor';

const SERVERS: Readonly<Record<string, (run: Run, file: string) => Promise<RoundTrip>>> = {
  postgres: roundTripOfPostgres,
  mysql: (run, file) => roundTripOfMySql(run, MYSQL, file),
  mariadb: (run, file) => roundTripOfMySql(run, MARIADB, file),
};

const [server, ...files] = process.argv.slice(2);
if (!(server in SERVERS) || files.length === 0) {
  throw new Error(`name one of ${Object.keys(SERVERS).join(', ')}, and then at least one SQL file`);
}
for (const file of files) {
  slowTest(file, async (run, context) => {
    const trip = await SERVERS[server](run, file);
    context.diagnostic(`${trip.before.size} facts, ${trip.refused} statements of the file were refused`);
    for (const warning of trip.warnings) context.diagnostic(warning);
    deepStrictEqual(differences(trip), []);
  });
}
