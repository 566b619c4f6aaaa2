/**
 * A backup or a copy brings everything back, or says what it lacks. The rendered containers run in Debian's file system,
 * in a network namespace that has only a loopback interface.
 *
 * `--release 0.10.0` runs the scripts of that release. Other arguments choose tests by a part of their names.
 */
import { parseArgs } from 'util';
import { MIGRATION_CASES } from './migrations';
import { OBJECT_CASES } from './objects';
import { POSTGRES_LOAD_CASES } from './postgres-loads';
import { SCHEDULER_CASES } from './schedulers';
import type { Case } from './server';
import { SPEED_CASES } from './speed';
import { VERSIONED_TABLE_CASES } from './versioned-tables';
import * as current from '../../../src';
import { RunInside, thisCommand } from '../../harness/process/inside';
import { isSelected, selectTests, slowTest } from '../../harness/slow-test';
import { releasedLibrary } from '../../package/release/released-sources';
import { assertLoopbackAlone } from '../../workload/gitops/loopback-alone';

const CASES: readonly Case[] = [
  ...MIGRATION_CASES,
  ...OBJECT_CASES,
  ...POSTGRES_LOAD_CASES,
  ...SCHEDULER_CASES,
  ...VERSIONED_TABLE_CASES,
  ...SPEED_CASES,
];
/** Set for the process that runs in the namespace. */
const INSIDE = 'CDK8S_STATEFUL_ROUND_TRIPS';

function declareTests(release?: string): void {
  assertLoopbackAlone();
  const library = release === undefined ? current : releasedLibrary(release);
  for (const { title, test } of CASES) {
    slowTest(title, (run, context) => test({ run, library, report: (text) => context.diagnostic(text) }));
  }
}

async function runWithoutNetwork(): Promise<void> {
  for (const { image } of CASES.filter(({ title }) => isSelected(title)).flatMap(({ engines }) => engines)) image();
  // withLoopbackAlone() would also create a user namespace, which has no user 999.
  const command = ['unshare', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', ...thisCommand()];
  process.exitCode = await new RunInside(command, { env: { [INSIDE]: 'true' }, what: 'the cases', limit: 5400 }).ended;
}

const { values, positionals } = parseArgs({ options: { release: { type: 'string' } }, allowPositionals: true });
selectTests(positionals);
if (process.env[INSIDE]) declareTests(values.release);
else void runWithoutNetwork();
