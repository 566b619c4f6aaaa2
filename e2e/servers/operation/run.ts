/**
 * Tests what the scripts of a member do during everyday operation. The real servers run as plain processes, in a network
 * namespace that has only a loopback interface.
 *
 * An argument selects the cases whose title contains it.
 */
import { writeFileSync } from 'fs';
import type { Case } from './case';
import { CONNECTION_CASES } from './connections';
import { addressOf } from './local-pod';
import { MIGRATION_CASES } from './migrations';
import { IMAGE_CASES } from './postgres-image';
import { MEMBER_CASES } from './postgres-members';
import { CLOCK_CASES } from './redis-clock';
import { RECOVERY_CASES } from './redis-recovery';
import { runTool } from '../../harness/build/cached-folder';
import { RunInside, thisCommand } from '../../harness/process/inside';
import { PrivateFolder } from '../../harness/process/private-folder';
import { Run } from '../../harness/process/run';
import { assertLoopbackAlone, withLoopbackAlone } from '../../workload/gitops/loopback-alone';

const CASES: readonly Case[] = [
  ...CONNECTION_CASES,
  ...MIGRATION_CASES,
  ...IMAGE_CASES,
  ...MEMBER_CASES,
  ...CLOCK_CASES,
  ...RECOVERY_CASES,
];
/** Set for the process that runs in the namespaces. */
const INSIDE = 'CDK8S_STATEFUL_OPERATION';

/** The names of the members and of their Services, in the format of /etc/hosts. Both namespaces share the addresses. */
function hosts(): string {
  const lines = ['prod.svc.cluster.local', 'staging.svc.cluster.local'].flatMap((domain) => [
    ...[0, 1, 2].map((n) => `${addressOf(n)} db-${n}.db.${domain} db-${n}-peer.${domain}`),
    `${addressOf(0)} db-primary.${domain}`,
  ]);
  return ['127.0.0.1 localhost', ...lines, ''].join('\n');
}

async function passes({ title, test }: Case): Promise<boolean> {
  const run = new Run();
  try {
    await test(run);
    console.log(`ok      ${title}`);
    return true;
  } catch (error) {
    console.log(`FAILED  ${title}\n${(error as Error).message}\nThe logs are in ${run.folder.keepLogs()}`);
    return false;
  } finally {
    await run.stop();
  }
}

async function runCases(cases: readonly Case[]): Promise<number> {
  assertLoopbackAlone();
  const folder = new PrivateFolder();
  writeFileSync(folder.file('hosts'), hosts());
  runTool('mount', '--bind', folder.file('hosts'), '/etc/hosts');
  let failed = 0;
  for (const each of cases) if (!(await passes(each))) failed++;
  folder.remove();
  console.log(failed === 0 ? 'all passed' : `${failed} failed`);
  return failed === 0 ? 0 : 1;
}

function main(part = ''): Promise<number> {
  const cases = CASES.filter(({ title }) => title.includes(part));
  if (cases.length === 0) throw new Error(`no case has "${part}" in its title`);
  if (process.env[INSIDE]) return runCases(cases);
  for (const { image } of cases) image.install();
  const command = withLoopbackAlone(['unshare', '--mount', ...thisCommand()]);
  return new RunInside(command, { env: { [INSIDE]: 'true' }, what: 'the cases', limit: 3600 }).ended;
}

void main(process.argv[2]).then((code) => (process.exitCode = code));
