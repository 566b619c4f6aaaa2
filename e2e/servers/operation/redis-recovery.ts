import { deepStrictEqual, match, strictEqual } from 'assert';
import { cpSync, existsSync, rmSync } from 'fs';
import { Duration } from 'cdk8s';
import type { Case } from './case';
import { IMAGES } from './images';
import type { Member } from './member';
import { ask, clockOf, namedPrimary, redisMembers, startAll } from './redis-members';
import { succeeded } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

/** On a slow machine, Sentinels with the default of five seconds promote a replica while the primary is waiting. */
const PATIENT_SENTINELS = { downAfter: Duration.minutes(10) };

/** Restarts all members, the primary with a disk that lacks the key `new`. Returns when the primary asks what to do. */
async function returnWithOlderDisk(run: Run, pods: readonly Member[]): Promise<void> {
  const [primary, ...replicas] = pods;
  const [log, copy] = [primary.file('data/appendonlydir'), run.folder.file('older-disk')];
  await startAll(pods);
  await ask(primary, 'set', 'old', '1');
  await waitFor('the first tick', 60, async () => (await clockOf(primary)) > 0);
  cpSync(log, copy, { recursive: true });
  await ask(primary, 'set', 'new', '1');
  const later = (await clockOf(primary)) + 5;
  for (const pod of replicas) await waitFor('the clock to advance', 60, async () => (await clockOf(pod)) > later, 500);
  for (const pod of [...replicas, primary]) await pod.kill();

  rmSync(log, { recursive: true });
  cpSync(copy, log, { recursive: true });
  for (const pod of pods) pod.start();
  await waitFor('the primary to ask', 180, () => existsSync(primary.file('run/redis/undecided')));
}

/** Holds recover.sh at the end of its download, until the returned function is called. */
function holdDownload(pod: Member): () => void {
  const script = [
    '#!/bin/sh',
    'case $1 in recovered.rdb) touch /notes/downloaded; until [ -e /notes/continue ]; do sleep 0.2; done ;; esac',
    `exec ${IMAGES.redis.install()}/redis-check-rdb "$@"`,
  ];
  pod.write('bin/redis-check-rdb', `${script.join('\n')}\n`);
  return () => pod.write('notes/continue', '');
}

async function assertOnePrimary(pods: readonly Member[], expected: string): Promise<void> {
  for (const pod of pods) await pod.untilReady();
  const primaries: string[] = [];
  for (const pod of pods) if ((await ask(pod, 'role')).startsWith('master')) primaries.push(pod.name);
  deepStrictEqual(primaries, [expected]);
  const primary = pods.find(({ name }) => name === expected)!;
  await waitFor('the primary to accept a write', 60, () => ask(primary, 'set', 'after', '1'), 500);
  for (const pod of pods) {
    const hasAllKeys = async () => (await ask(pod, 'exists', 'old', 'new', 'after')) === '3';
    await waitFor(`${pod.name} to have all keys`, 60, hasAllKeys, 500);
  }
}

async function donorIsPromoted(run: Run): Promise<void> {
  const pods = redisMembers(run, { replicas: 3, sentinel: {} });
  const [older, donor] = pods;
  const release = holdDownload(older);
  await returnWithOlderDisk(run, pods);
  const recovery = older.exec(['/scripts/recover.sh', donor.name]);
  await waitFor('the download', 60, () => existsSync(older.file('notes/downloaded')));

  // The Sentinels sometimes promote the donor by themselves at this point. The test makes sure that they do.
  await ask(donor, 'config', 'set', 'replica-priority', '1');
  await ask(donor, 'replicaof', 'db-0-peer.prod.svc.cluster.local', '6379');
  const isPromoted = async () => {
    await donor.exec(['redis-cli', '-s', '/run/redis/sentinel.sock', 'sentinel', 'failover', 'db']);
    return (await namedPrimary(donor)) === donor.name;
  };
  await waitFor('the donor to be promoted', 120, isPromoted, 1000);
  release();

  const output = succeeded(await recovery);
  strictEqual((await ask(donor, 'role')).split('\n')[0], 'master');
  match(output, /The Sentinels have made db-1 the primary/);
  await assertOnePrimary(pods, donor.name);
}

async function donorFollowsAgain(run: Run, sentinel?: object): Promise<void> {
  const pods = redisMembers(run, { replicas: 3, sentinel });
  await returnWithOlderDisk(run, pods);
  succeeded(await pods[0].exec(['/scripts/recover.sh', 'db-1']));
  await assertOnePrimary(pods, 'db-0');
}

export const RECOVERY_CASES: readonly Case[] = Object.entries({
  'Redis: recover.sh leaves a donor that the Sentinels have promoted as the primary': donorIsPromoted,
  'Redis: recover.sh makes the donor follow again if the Sentinels have not promoted it': (run: Run) =>
    donorFollowsAgain(run, PATIENT_SENTINELS),
  'Redis: recover.sh makes the donor follow again if there are no Sentinels': donorFollowsAgain,
}).map(([title, test]) => ({ title, image: IMAGES.redis, test }));
