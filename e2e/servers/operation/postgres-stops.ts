import { match, strictEqual, throws } from 'assert';
import { renameSync } from 'fs';
import type { Case } from './case';
import { IMAGES, SINGLE } from './images';
import { Member } from './member';
import { sql, stop } from './postgres-members';
import { startAll } from './redis-members';
import { Postgres } from '../../../src';
import { render } from '../../harness/pod/rendered';
import type { Run } from '../../harness/process/run';
import { waitFor, within } from '../../harness/process/wait';

const STORE = "CREATE TABLE words AS SELECT 'kept' AS word";

/** The member with the highest ordinal. A primary that knows of no standby starts without waiting for one. */
function lastMember(run: Run, replicas: number): Member {
  const objects = render((chart) => new Postgres(chart, 'db', { ...SINGLE, replicas, version: '17.10-trixie' }));
  return new Member(run, IMAGES.postgres, objects, replicas - 1);
}

/**
 * Runs a command in the process of the next server that will listen on the network, and then delays that server as a
 * busy node does. Until then, the process has no signal handlers of Postgres.
 */
function delayNextServer(pod: Member, command: string): void {
  renameSync(pod.file('bin/postgres'), pod.file('bin/postgres-at-once'));
  pod.write(
    'bin/postgres',
    `#!/bin/bash
if [[ $* = *'--listen_addresses=*'* ]] && mkdir /notes/delayed 2> /dev/null; then
  ${command}
  sleep 6
fi
exec postgres-at-once "$@"
`,
  );
}

async function answerWhileListenerStarts(run: Run): Promise<void> {
  const [primary, standby] = [lastMember(run, 1), lastMember(run, 2)];
  delayNextServer(standby, 'echo Delayed; until pg_isready --quiet --host="$PRIMARY_HOST"; do sleep 0.5; done');
  standby.start();
  await waitFor('the listener of the empty standby to be started', 120, () => standby.log.includes('Delayed'), 500);
  await startAll([primary]);
  await sql(primary, STORE);
  strictEqual(await waitFor('the standby to have the word', 90, () => sql(standby, 'TABLE words'), 1000), 'kept');
}

/** @param signal a kubelet sends TERM, unless the image names another signal */
async function stopWhileServerStarts(run: Run, signal: string): Promise<void> {
  const pod = lastMember(run, 1);
  await startAll([pod]);
  await sql(pod, STORE);
  await stop(pod);

  // start.sh sets its trap before it starts upkeep.sh.
  delayNextServer(pod, `until pgrep -P $PPID -f upkeep.sh > /dev/null; do sleep 0.1; done; kill -${signal} $PPID`);
  const container = pod.startContainer(pod.containerOf('start.sh'));
  await within(60, 'the container to end', container.ended);
  throws(() => container.check(), /ended with code 0/);
  // A client that upkeep.sh has started may still log an error after the server's last line.
  const sinceLastStart = container.log.slice(container.log.lastIndexOf('starting PostgreSQL'));
  match(sinceLastStart, /database system is shut down\n/);

  await startAll([pod]);
  strictEqual(await sql(pod, 'TABLE words'), 'kept');
}

export const STOP_CASES: readonly Case[] = [
  {
    title: 'Postgres fills an empty standby whose primary answers during a slow start of its listener',
    image: IMAGES.postgres,
    test: answerWhileListenerStarts,
  },
  ...['TERM', 'INT'].map((signal) => ({
    title: `Postgres shuts down if its container gets SIG${signal} during a slow start of the server`,
    image: IMAGES.postgres,
    test: (run: Run) => stopWhileServerStarts(run, signal),
  })),
];
