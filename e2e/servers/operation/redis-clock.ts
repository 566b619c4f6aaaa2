import { doesNotMatch, ok, strictEqual } from 'assert';
import { appendFileSync, readFileSync, readdirSync } from 'fs';
import { join } from 'path';
import type { Case } from './case';
import { IMAGES } from './images';
import type { Member } from './member';
import { ask, clockOf, redisMembers, startAll } from './redis-members';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';

const TICKS_OF_A_DAY = 86_400;

/** Lets an hour pass in a second, and notes each finished `sleep` in a file, so that a test can wait for rounds of the scripts. */
function hurry(pod: Member): void {
  const script = [
    '#!/bin/sh',
    'if [ "$1" = 3600 ]; then /bin/sleep 1; else /bin/sleep "$1"; fi',
    'echo >> /notes/slept-$1',
  ];
  pod.write('bin/sleep', `${script.join('\n')}\n`);
}

async function waitForRounds(pod: Member, seconds: number, rounds: number): Promise<void> {
  const count = () => readFileSync(pod.file(`notes/slept-${seconds}`), 'utf8').length;
  const before = await waitFor('a first round', 60, count);
  await waitFor(`${rounds} rounds`, 120, () => count() >= before + rounds);
}

function logsOf(pod: Member): string[] {
  const folder = pod.file('data/appendonlydir');
  return readdirSync(folder)
    .filter((name) => name.endsWith('.incr.aof'))
    .map((name) => join(folder, name));
}

function ticksInLog(pod: Member): number {
  return logsOf(pod).flatMap((file) => readFileSync(file, 'latin1').match(/^--now /gm) ?? []).length;
}

/** Repeats the last tick in the log of a stopped member, as if the member had been idle for a day. */
function addDayOfTicks(pod: Member): void {
  const file = logsOf(pod).at(-1)!;
  const commands = readFileSync(file, 'latin1').split(/(?=\*4\r\n\$8\r\nfunction)/i);
  const tick = commands.filter((command) => /--now \S+\r\n$/.test(command)).at(-1)!;
  appendFileSync(file, tick.repeat(TICKS_OF_A_DAY), 'latin1');
}

/** Starts the members, writes a key, and restarts the primary with the ticks of a day in its log. */
async function afterIdleDay(pods: readonly Member[]): Promise<Member> {
  const [primary] = pods;
  pods.forEach(hurry);
  await startAll(pods);
  await ask(primary, 'set', 'order', '1');
  await waitFor('a tick', 60, () => ticksInLog(primary) > 0);
  await primary.kill();
  addDayOfTicks(primary);
  await startAll([primary]);
  return primary;
}

async function singleMemberRests(run: Run): Promise<void> {
  const [pod] = redisMembers(run, { replicas: 1 });
  hurry(pod);
  await startAll([pod]);
  await waitFor('the first tick', 60, async () => (await clockOf(pod)) > 0);
  await waitForRounds(pod, 1, 20);
  strictEqual(ticksInLog(pod), 1);

  pod.write('scripts/members', 'db-0\ndb-1\n');
  await waitFor('the clock to tick', 60, () => ticksInLog(pod) >= 3);
  ok((await clockOf(pod)) > ticksInLog(pod) + 3, 'the clock has not counted the time in which the member was alone');
}

async function oldTicksAreRemoved(run: Run): Promise<void> {
  const pods = redisMembers(run, { replicas: 2 });
  const primary = await afterIdleDay(pods);
  await waitFor('the log to be rewritten', 30, () => ticksInLog(primary) < 100, 500);
  const clock = await clockOf(primary);

  await primary.kill();
  await startAll(pods.slice(0, 1));
  await pods[1].untilReady();
  strictEqual(await ask(primary, 'get', 'order'), '1');
  ok((await clockOf(primary)) >= clock, 'the rewrite has lost the clock');
  doesNotMatch(primary.log, /takes no writes/);
}

async function disabledRewritesStayOff(run: Run): Promise<void> {
  const settings = { 'auto-aof-rewrite-percentage': '0' };
  const primary = await afterIdleDay(redisMembers(run, { replicas: 1, settings }));
  await waitForRounds(primary, 3600, 3);
  ok(ticksInLog(primary) > TICKS_OF_A_DAY);
}

export const CLOCK_CASES: readonly Case[] = Object.entries({
  'Redis: the clock of a single member does not grow its log, and ticks again when a member is added':
    singleMemberRests,
  'Redis: the ticks of an idle day are removed from the log, and the keys and the clock stay': oldTicksAreRemoved,
  'Redis: the ticks stay in the log if the settings turn automatic rewrites off': disabledRewritesStayOff,
}).map(([title, test]) => ({ title, image: IMAGES.redis, test }));
