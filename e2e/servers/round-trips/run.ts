/**
 * A backup or a copy brings everything back, or says what it lacks. The rendered containers run in Debian's file system,
 * in a network namespace that has only a loopback interface.
 *
 * `--release 0.10.0` runs the scripts of that release. `--seed` and `--count` choose the random migrations.
 * `--speed` runs the benchmark of `npm run bench:backups` in place of the tests, with at most `--count` pairs.
 * Other arguments choose tests by a part of their names.
 */
import { parseArgs } from 'util';
import { ALPINE_CASES } from './alpine';
import { EXACT_VALUE_CASES } from './exact-values';
import { MYSQL_MIGRATION_CASES } from './mysql-migrations';
import { OBJECT_CASES } from './objects';
import { POSTGRES_DROP_CASES } from './postgres-drops';
import { POSTGRES_IMPORT_CASES } from './postgres-imports';
import { POSTGRES_LOAD_CASES } from './postgres-loads';
import { POSTGRES_MIGRATION_CASES } from './postgres-migrations';
import { POSTGRES_VALUE_CASES } from './postgres-values';
import { RANDOM_MIGRATION_CASES } from './random-migrations';
import { REDIS_LOAD_CASES } from './redis-loads';
import { SCHEDULER_CASES } from './schedulers';
import type { Case, Fixture } from './server';
import { SPEED_CASES } from './speed';
import { VERSIONED_TABLE_CASES } from './versioned-tables';
import * as current from '../../../src';
import { RunInside, thisCommand } from '../../harness/process/inside';
import { isSelected, selectTests, slowTest } from '../../harness/slow-test';
import { releasedLibrary } from '../../package/release/released-sources';
import { assertLoopbackAlone } from '../../workload/gitops/loopback-alone';

const CASES: readonly Case[] = [
  ...POSTGRES_MIGRATION_CASES,
  ...POSTGRES_DROP_CASES,
  ...POSTGRES_IMPORT_CASES,
  ...MYSQL_MIGRATION_CASES,
  ...RANDOM_MIGRATION_CASES,
  ...ALPINE_CASES,
  ...REDIS_LOAD_CASES,
  ...OBJECT_CASES,
  ...EXACT_VALUE_CASES,
  ...POSTGRES_LOAD_CASES,
  ...POSTGRES_VALUE_CASES,
  ...SCHEDULER_CASES,
  ...VERSIONED_TABLE_CASES,
];
/** Set for the process that runs in the namespace. */
const INSIDE = 'CDK8S_STATEFUL_ROUND_TRIPS';

function declareTests(cases: readonly Case[], sample: Fixture['sample'], release?: string): void {
  assertLoopbackAlone();
  const library = release === undefined ? current : releasedLibrary(release);
  for (const { title, test } of cases) {
    slowTest(title, (run, context) => test({ run, library, sample, report: (text) => context.diagnostic(text) }));
  }
}

async function runWithoutNetwork(cases: readonly Case[]): Promise<void> {
  for (const { image } of cases.filter(({ title }) => isSelected(title)).flatMap(({ engines }) => engines)) image();
  // withLoopbackAlone() would also create a user namespace, which has no user 999.
  const command = ['unshare', '--net', '--mount', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', ...thisCommand()];
  process.exitCode = await new RunInside(command, { env: { [INSIDE]: 'true' }, what: 'the cases', limit: 9000 }).ended;
}

const { values, positionals } = parseArgs({
  options: {
    release: { type: 'string' },
    speed: { type: 'boolean' },
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: '24' },
  },
  allowPositionals: true,
});
selectTests(positionals);
const chosen = values.speed ? SPEED_CASES : CASES;
const migrations = { seed: Number(values.seed), count: Number(values.count) };
if (process.env[INSIDE]) declareTests(chosen, migrations, values.release);
else void runWithoutNetwork(chosen);
