import { doesNotMatch, match, ok } from 'assert';
import { ENGINES, Engine, MARKER } from './engines';
import { BackedUpServer, PATIENCE } from './server';
import { freePort } from '../../../harness/process/ports';
import type { RunningProcess } from '../../../harness/process/processes';
import { Ended, waitFor, within } from '../../../harness/process/wait';

type Case = (server: BackedUpServer) => Promise<void>;

const ROTATED = 'a rotated password';

async function waits(container: RunningProcess, reason = /./): Promise<void> {
  await waitFor(`${container.name} to wait`, PATIENCE, () => {
    if (container.error) throw new Ended(container.error.message);
    return /^Waiting .*until 127.0.0.1 accepts connections: /m.test(container.log);
  });
  match(container.log, reason);
}

async function endsWith(code: number, container: RunningProcess): Promise<string> {
  await within(PATIENCE, `${container.name} to end`, container.ended);
  match(container.error!.message, new RegExp(`^\\S+ ended with code ${code};`));
  return container.log;
}

const CASES: Readonly<Record<string, Case>> = {
  'after a rotation of the Secret, every container fails at once, and names the cause and the cure': async (server) => {
    const pod = server.newPod(ROTATED);
    for (const container of ['origin', 'dump', 'databases'].filter((name) => pod.has(name))) {
      const log = await endsWith(1, pod.start(container));
      match(log, /the Secret has changed since the server started/);
      match(log, /restart the server and its clients/);
      doesNotMatch(log, new RegExp(`Waiting|${ROTATED}`));
    }
  },

  'a backup waits for a server that is down, and then contains its data': async (server) => {
    await server.stop();
    const [withBucket, withClaim] = [server.newPod(), server.newPod()];
    const waiting = [withBucket.start('origin'), withClaim.start('dump')];
    for (const container of waiting) await waits(container);
    await server.start();
    for (const container of waiting) await endsWith(0, container);
    await endsWith(0, withBucket.start('dump'));
    for (const { backup } of [withBucket, withClaim]) ok(backup.includes(MARKER));
  },

  'a backup waits until it has all the connections that it needs': async (server) => {
    await server.useAllConnections();
    await server.closeSessions(server.engine.connectionsOfBackup - 1);
    const pod = server.newPod();
    const dump = pod.start('dump');
    await waits(dump, /too many|max number of clients/i);
    await server.closeSessions(1);
    await endsWith(0, dump);
    ok(pod.backup.includes(MARKER));
  },

  'a dump does not wait once the origin is read, because the server could come back with other data': async (
    server,
  ) => {
    const pod = server.newPod();
    await endsWith(0, pod.start('origin'));
    await server.stop();
    match(await endsWith(1, pod.start('dump')), /^Giving up on 127.0.0.1: /m);
  },
};

const REDIS_CASES: Readonly<Record<string, Case>> = {
  'a backup waits while the replica that answers has no primary': async (server) => {
    await server.ask(`replicaof 127.0.0.1 ${await freePort()}`);
    const pod = server.newPod();
    const dump = pod.start('dump');
    await waits(dump, /has lost its primary/);
    await server.ask('replicaof no one');
    await endsWith(0, dump);
    ok(pod.backup.includes(MARKER));
  },
};

/** The cases for this server. Each leaves it running with free connections, even if it fails. */
export function backupCases(engine: Engine): Record<string, Case> {
  const cases = { ...CASES, ...(engine === ENGINES.redis && REDIS_CASES) };
  const withCleanUp = (run: Case) => (server: BackedUpServer) =>
    run(server).finally(() => server.closeSessions().then(() => server.start()));
  return Object.fromEntries(Object.entries(cases).map(([name, run]) => [name, withCleanUp(run)]));
}
