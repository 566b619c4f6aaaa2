import { deepStrictEqual, match, strictEqual } from 'assert';
import { copyFileSync, readFileSync, writeFileSync } from 'fs';
import { gunzipSync } from 'zlib';
import { Cron, Size } from 'cdk8s';
import type { Case } from './case';
import { GUARDED_SERVERS, GuardedServer, Guards, ROWS } from './guard-list';
import { Member } from './member';
import { startAll } from './redis-members';
import { RestoreSource } from '../../../src';
import { render } from '../../harness/pod/rendered';
import { Outcome, succeeded } from '../../harness/process/execute';
import { Run } from '../../harness/process/run';
import { secret } from '../databases/local-server';

const BACKUP = 'notes/backup';
const COPY = 'notes/copy';

/** Declares a member whose gzip starts late, as with a slow disk. Its sessions then wait for longer than the timeouts allow. */
function slowMember(run: Run, server: GuardedServer, settings: Guards = {}): Member {
  const props = {
    settings,
    backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) },
    restoreFrom: RestoreSource.fromServer({ host: 'db-primary.staging.svc.cluster.local', ...secret('admin') }),
  };
  const pod = new Member(
    run,
    server.image,
    render((chart) => server.declare(chart, props)),
  );
  pod.write('bin/gzip', '#!/bin/sh\nsleep 4\nexec /bin/gzip "$@"\n');
  // With this limit, Postgres builds indexes with so little memory that it needs temporary files.
  pod.write('sys/fs/cgroup/memory.max', `${144 * 1024 * 1024}\n`);
  return pod;
}

async function sql(pod: Member, server: GuardedServer, statements: string): Promise<string> {
  return succeeded(await pod.exec(server.client, {}, statements));
}

async function startWithData(run: Run, server: GuardedServer): Promise<Member> {
  const pod = slowMember(run, server);
  await startAll([pod]);
  await sql(pod, server, server.data);
  return pod;
}

/** Dumps the server as a new server does that names it in `restoreFrom`. */
function runCopy(pod: Member): Promise<Outcome> {
  return pod.exec(['/scripts/source.sh', 'dump', pod.file(COPY)], { container: pod.containerOf('copy.sh') });
}

/** Describes what is wrong with a dump. A dump can lack rows although its program has succeeded. */
function faultsOfDump(what: string, { ok, output }: Outcome, file: string, allowedError?: RegExp): string[] {
  if (!ok) return allowedError?.test(output) ? [] : [`${what} has failed: ${output}`];
  const rows = gunzipSync(readFileSync(file)).toString().match(/item-/g)?.length;
  return rows === ROWS ? [] : [`${what} has ${rows} rows`];
}

async function dumpsWithEachGuard(run: Run, server: GuardedServer): Promise<void> {
  const pod = await startWithData(run, server);
  const faults: string[] = [];
  for (const [name, value] of Object.entries({ ...server.guards, ...server.dynamicGuards })) {
    await sql(pod, server, server.set(name, value));
    const [backup, copy] = await Promise.all([pod.runBackup(), runCopy(pod)]);
    const allowedError = server.mayStopDumps?.[name];
    faults.push(...faultsOfDump(`with ${name}, the backup`, backup, pod.file(BACKUP), allowedError));
    faults.push(...faultsOfDump(`with ${name}, the copy`, copy, pod.file(COPY), allowedError));
    await sql(pod, server, server.reset(name));
  }
  deepStrictEqual(faults, []);
}

/** Runs a step with a new member that has all guards in its settings, and finds the dump on its empty volume. */
async function withDump(server: GuardedServer, dump: string, step: (pod: Member) => Promise<void>): Promise<void> {
  const run = new Run();
  try {
    const pod = slowMember(run, server, server.guards);
    copyFileSync(dump, pod.file(server.restoreFile));
    await step(pod);
    await pod.kill();
  } finally {
    await run.stop();
  }
}

async function loadsWithAllGuards(run: Run, server: GuardedServer): Promise<void> {
  const source = await startWithData(run, server);
  succeeded(await runCopy(source));
  succeeded(await source.runBackup());
  await source.kill();

  const [statements, result] = server.inspection;
  for (const dump of [BACKUP, COPY]) {
    await withDump(server, source.file(dump), async (pod) => {
      await startAll([pod]);
      strictEqual(await sql(pod, server, statements), result);
    });
  }
  await withDump(server, source.file(BACKUP), async (pod) => {
    writeFileSync(pod.file('notes/name'), 'the backup');
    const trial = pod.startContainer(pod.containerOf('verify.sh'));
    await trial.ended;
    match(trial.log, /Tables in the database shop: 2/);
  });
}

export const GUARD_CASES: readonly Case[] = GUARDED_SERVERS.flatMap((server) => [
  {
    title: `${server.name}: a backup and a copy have all rows, whichever guard against runaway queries is set`,
    image: server.image,
    test: (run) => dumpsWithEachGuard(run, server),
  },
  {
    title: `${server.name}: a restore, a copy and a trial restore load all rows despite every guard against runaway queries`,
    image: server.image,
    test: (run) => loadsWithAllGuards(run, server),
  },
]);
