import { deepStrictEqual, ok } from 'assert';
import { SECONDS_WATCHED, copyOfRunning, crashAndChangeDisk } from './disk-faults';
import { spreadOverNodes } from './isolation-faults';
import type { Fault, Trial } from './trial';
import { uncordon } from '../../support/nodes';
import { Pod } from '../../support/pod';

/** What the primary of Postgres or MySQL logs while it waits for a person. */
export const ASKS_ABOUT_OLDER_DISK = /takes no writes, because it lacks writes/;

/** Makes a member unavailable, and returns a function that brings the member back. */
type Absence = (trial: Trial, member: Pod) => Promise<() => Promise<void>>;

const stopped: Absence = async (trial, member) => {
  await trial.keepDown(member);
  return () => uncordon(trial.context, member.node);
};

/** A frozen member resumes without running its start script, so the server must reconnect by itself. */
const frozen: Absence = async (trial, member) => {
  await trial.signal(member, 'SIGSTOP');
  return () => trial.signal(member, 'SIGCONT');
};

/** For Postgres and MySQL: the primary starts with an older disk while the only newer copy is away. */
export const ABSENT_COPY_FAULTS: readonly Fault[] = [
  {
    name: 'newer-away',
    title: 'the primary accepts writes on an older disk while the only newer replica is down, and that replica returns',
    run: (trial) => returnWithNewerCopy(trial, stopped),
  },
  {
    name: 'newer-frozen',
    title:
      'the primary accepts writes on an older disk while the only newer replica is frozen, and that replica wakes up',
    run: (trial) => returnWithNewerCopy(trial, frozen),
  },
];

async function whenConfirmed(trial: Trial, count: number): Promise<void> {
  const needed = trial.writer.times.length + count;
  await trial.until(`${count} more writes`, async () => trial.writer.times.length >= needed);
}

async function returnWithNewerCopy(trial: Trial, absence: Absence): Promise<void> {
  await spreadOverNodes(trial);
  const [primary, behind, newer] = await trial.set.pods();
  const startBehind = await stopped(trial, behind);
  const copy = await copyOfRunning(trial, primary);
  await whenConfirmed(trial, 5);
  const [left, kept] = [Date.now(), trial.expected()];
  await trial.whenHolding(newer.name, kept);
  const bringBack = await absence(trial, newer);

  await crashAndChangeDisk(trial, 'absent-copy', primary, () => copy.putBack());
  const before = new Set(trial.expected());
  await startBehind();
  // The primary must confirm more writes than it lost, so that its log position passes that of the newer replica.
  await whenConfirmed(trial, 20);
  const ofOlderDisk = trial.expected().filter((number) => !before.has(number));
  await bringBack();

  await trial.until('the primary to stop taking writes', async () =>
    ASKS_ABOUT_OLDER_DISK.test(await trial.log(primary.name)),
  );
  const writes = trial.writer.times.length;
  await trial.hold(SECONDS_WATCHED);
  ok(trial.writer.times.length === writes, 'the primary still takes writes');
  ok(!(await trial.set.pod(newer.ordinal)).ready, `${newer.name} is ready with another history`);
  await trial.whenHolding(newer.name, kept);
  const mixed = (await trial.driver.read(trial, newer.name)).filter((number) => ofOlderDisk.includes(number));
  deepStrictEqual(mixed, [], `${newer.name} has followed the older disk`);

  trial.writer.forgetSince(left);
  await trial.runPage('continue-from-newest', { PODS: `${primary.name} ${behind.name}` });
  trial.notes.add('by the steps of the page, which give up the writes on the older disk');
}
