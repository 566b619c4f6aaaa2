import { ok, strictEqual } from 'assert';
import { DiskCopy, SHRINKS_BEFORE_START, SmallDisk } from './disks';
import { spreadOverNodes } from './isolation-faults';
import { Fault, PATIENCE, Trial } from './trial';
import { cordon, uncordon } from '../../support/nodes';
import { Pod } from '../../support/pod';

/** How many confirmed writes the copy of a disk must lack before the test restores the copy. */
const WRITES_SINCE_COPY = 8;
/** How long the test observes a member that waits for manual recovery. */
export const SECONDS_WATCHED = 20;

/** The messages for a full disk. */
const NO_SPACE = [
  // The C library, Go and Java.
  /no space left on device/i,
  // MySQL and MariaDB.
  /disk is full|failed with error 28/i,
  // A partial write in Redis.
  /short write while writing to the AOF/i,
  // The start script of Kafka.
  /This disk has less than/,
  // dash, which runs the start script of Sentinel.
  /echo: I\/O error/,
];

const waitsWithOlderDisk = ({ olderDisk }: Trial['driver']) => olderDisk !== undefined;

export const restartOnFullDisks: Fault = {
  name: 'disk-full-restart',
  title: 'all disks fill up, the members are stopped and started twice, and the disks are then enlarged',
  appliesTo: ({ writeMuch }) => writeMuch !== undefined,
  run: async (trial) => {
    const disks = await moveToSmallDisks(trial);
    await fillDisks(trial, disks);
    for (const shrink of SHRINKS_BEFORE_START) {
      await trial.stopAllGracefully();
      for (const disk of disks) shrink(disk);
      await trial.apply();
      await trial.until('the members to start, or to log that a disk is full', async () => {
        return (await trial.isComplete()) || hasMetFullDisk(trial);
      });
      await trial.hold(SECONDS_WATCHED);
    }
    for (const disk of disks) disk.grow();
  },
};

/** The faults in which a volume is out of date, damaged or full. */
export const DISK_FAULTS: readonly Fault[] = [
  {
    name: 'older-disk',
    title: 'the primary or leader returns with an older copy of its disk, taken while it was running',
    run: returnWithCopyOfRunningServer,
  },
  {
    name: 'older-disk-cold',
    title: 'all members stop, and the primary or leader returns with an older copy of its disk',
    run: returnWithCopyOfStoppedServer,
  },
  {
    name: 'roll-back',
    title: 'the primary returns with an older disk, and all members are rolled back on purpose',
    appliesTo: waitsWithOlderDisk,
    run: rollBackAll,
  },
  coldWithoutReplica((trial) => trial.stopAll()),
  {
    name: 'zeros',
    title: 'the primary or leader crashes, and its log ends in zeros',
    appliesTo: ({ tearLog }) => tearLog !== undefined,
    run: returnWithTornLog,
  },
  {
    name: 'disk-full',
    title: 'all disks fill up, the members crash, and the disks are then enlarged',
    appliesTo: ({ writeMuch }) => writeMuch !== undefined,
    run: crashOnFullDisks,
  },
  restartOnFullDisks,
];

export async function whenCopyIsOld(trial: Trial): Promise<void> {
  await trial.verify();
  const needed = trial.writer.times.length + WRITES_SINCE_COPY;
  await trial.until('writes that the copy lacks', async () => trial.writer.times.length >= needed);
  await trial.verify();
}

async function copyOfRunningLeader(trial: Trial): Promise<DiskCopy> {
  return copyOfRunning(trial, await trial.leader());
}

export async function copyOfRunning(trial: Trial, member: Pod): Promise<DiskCopy> {
  await trial.signal(member, 'SIGSTOP');
  try {
    return await DiskCopy.of(trial, member.ordinal);
  } finally {
    await trial.signal(member, 'SIGCONT');
  }
}

/** Kills a member, so that it cannot pass its last writes to the others, and changes its disk before it restarts. */
export async function crashAndChangeDisk(
  trial: Trial,
  fault: string,
  pod: Pod,
  change: () => Promise<void>,
): Promise<void> {
  const { context } = trial;
  // The pod's volume is local to this node, so the new pod stays Pending while the node is cordoned.
  await cordon(context, pod.node);
  await trial.risking(fault, async () => {
    await trial.kill(pod);
    await context.client.delete(context.path(`pods/${pod.name}`), { gracePeriodSeconds: 1 });
  });
  await trial.until(`${pod.name} to be gone`, async () => (await trial.set.pod(pod.ordinal)).uid !== pod.uid);
  await change();
  await uncordon(context, pod.node);
}

async function returnWithCopyOfRunningServer(trial: Trial): Promise<void> {
  const copy = await copyOfRunningLeader(trial);
  await whenCopyIsOld(trial);
  await crashAndChangeDisk(trial, 'older-disk', await trial.set.pod(copy.ordinal), () => copy.putBack());
  await continueFromNewest(trial, 'older-disk', copy.ordinal);
}

async function returnWithCopyOfStoppedServer(trial: Trial): Promise<void> {
  const { ordinal } = await trial.leader();
  await trial.stopAll();
  const copy = await DiskCopy.of(trial, ordinal);
  await trial.apply();
  await whenCopyIsOld(trial);
  await trial.risking('older-disk-cold', () => trial.stopAll());
  await copy.putBack();
  await trial.apply();
  await continueFromNewest(trial, 'older-disk-cold', ordinal);
}

/**
 * Follows the manual's steps for an older disk. They discard any write that the outdated member has accepted, so the
 * suite would report such a write as lost.
 */
async function continueFromNewest(trial: Trial, fault: string, ordinal: number): Promise<void> {
  const { after, olderDisk } = trial.driver;
  if (after?.[fault]) return after[fault](trial, ordinal);
  if (!(await trial.waitsForHelp(ordinal, olderDisk?.asks))) return;
  await trial.hold(SECONDS_WATCHED);
  await trial.runPage('continue-from-newest', olderDisk!.values?.(trial, ordinal));
  trial.notes.add('by the steps of the page');
}

async function rollBackAll(trial: Trial): Promise<void> {
  const { olderDisk } = trial.driver;
  await trial.verify();
  const copied = Date.now();
  const copy = await copyOfRunningLeader(trial);
  await whenCopyIsOld(trial);
  const unwanted = trial.expected().pop()!;
  await crashAndChangeDisk(trial, 'roll-back', await trial.set.pod(copy.ordinal), () => copy.putBack());
  ok(await trial.waitsForHelp(copy.ordinal, olderDisk!.asks), 'the member with the older disk did not wait');

  trial.writer.forgetSince(copied);
  await trial.runPage('roll-back', olderDisk!.values?.(trial, copy.ordinal));
  await trial.verify();
  for (const ordinal of trial.ordinals) {
    const numbers = await trial.driver.read(trial, trial.podName(ordinal));
    strictEqual(numbers.includes(unwanted), false, `${trial.podName(ordinal)} was not rolled back`);
  }
  trial.notes.add('by the steps of the page');
}

/** @param stopAll stops all members, including the one that will stay down */
export function coldWithoutReplica(stopAll: (trial: Trial, away: Pod) => Promise<void>): Fault {
  return {
    name: 'cold-without-replica',
    title: 'all members restart while one replica stays down',
    run: async (trial) => {
      await spreadOverNodes(trial);
      const away = await trial.follower();
      await stopAll(trial, away);
      await cordon(trial.context, away.node);
      await trial.apply();
      await trial.writer.whenWriting(PATIENCE);
      await uncordon(trial.context, away.node);
    },
  };
}

async function returnWithTornLog(trial: Trial): Promise<void> {
  const leader = await trial.leader();
  const folder = await trial.folderOf(trial.claimOf(leader.ordinal));
  await crashAndChangeDisk(trial, 'zeros', leader, async () => trial.driver.tearLog!(folder));
  await trial.driver.after?.zeros?.(trial, leader.ordinal);
}

/** Restarts the members on file systems whose size the test can change. */
export async function moveToSmallDisks(trial: Trial): Promise<SmallDisk[]> {
  await trial.stopAll();
  const disks = [];
  for (const ordinal of trial.ordinals) disks.push(await SmallDisk.of(trial, ordinal));
  await trial.apply();
  trial.releases.push(Date.now());
  await trial.verify();
  return disks;
}

/** A server may exit when it cannot write, so the log of its previous container counts too. */
async function hasMetFullDisk(trial: Trial): Promise<boolean> {
  const pods = await trial.set.pods();
  const logs = await Promise.all(pods.flatMap(({ name }) => [trial.log(name), trial.log(name, { previous: true })]));
  return logs.some((log) => NO_SPACE.some((message) => message.test(log)));
}

/** Leaves the members running on disks that have no room, once one of them has noticed. */
async function fillDisks(trial: Trial, disks: readonly SmallDisk[]): Promise<void> {
  for (const disk of disks) await trial.context.eventually('a disk to be full', async () => disk.fill());
  await trial.driver.writeMuch!(trial).catch(() => undefined);
  await trial.until('a member to log that its disk is full', () => hasMetFullDisk(trial));
}

async function crashOnFullDisks(trial: Trial): Promise<void> {
  const disks = await moveToSmallDisks(trial);
  const { ordinal } = await trial.leader();
  await fillDisks(trial, disks);
  await trial.risking('disk-full', async () => trial.kill(...(await trial.set.pods())));
  await trial.hold(SECONDS_WATCHED);
  for (const disk of disks) disk.grow();
  await trial.driver.after?.['disk-full']?.(trial, ordinal);
}
