import { doesNotMatch, match, ok, strictEqual } from 'assert';
import { cordon, uncordon } from '../../support/nodes';
import { Pod } from '../../support/pod';
import { SECONDS_WATCHED, copyOfRunning, crashAndChangeDisk, whenCopyIsOld } from '../faults/disk-faults';
import { DiskCopy } from '../faults/disks';
import { crash } from '../faults/faults';
import { Fault, PATIENCE, Trial } from '../faults/trial';

export const ASKS_FOR_DECISION = /recover\.sh MEMBER\n.*recover\.sh --roll-back/;

/** Runs a command on the server of a pod. */
export function ask({ context }: Trial, pod: string, ...command: string[]): Promise<string> {
  return context.exec(pod, ['redis-cli', '-e', '-s', '/run/redis/redis.sock', ...command], 120);
}

async function whenAsking(trial: Trial, ordinal: number): Promise<void> {
  await trial.until('the primary to ask for a decision', async () =>
    ASKS_FOR_DECISION.test(await trial.log(trial.podName(ordinal))),
  );
}

/**
 * If the member asks for a decision, waits as a user would, and then chooses the member with the highest clock in its
 * log.
 */
export async function continueFromNewest(trial: Trial, ordinal: number): Promise<void> {
  if (!(await trial.waitsForHelp(ordinal, ASKS_FOR_DECISION))) return;
  await trial.hold(SECONDS_WATCHED);
  await followPage(trial, trial.podName(ordinal));
}

async function followPage(trial: Trial, older: string): Promise<void> {
  const [[, newest]] = [...(await trial.log(older)).matchAll(/^(\S+) has \d+ keys, and its clock is at (\d+)/gm)]
    .filter(([, member]) => member !== older)
    .sort((first, second) => Number(second[2]) - Number(first[2]));
  await trial.runPage('continue-from-newest', { OLDER: older, NEWEST: newest });
  trial.notes.add('by the steps of the page');
}

/** Kills these members, and lets none return before the older disks are in place. */
async function returnTogether(trial: Trial, pods: readonly Pod[], copies: readonly DiskCopy[]): Promise<void> {
  const { context } = trial;
  for (const { node } of pods) await cordon(context, node);
  await trial.kill(...pods);
  for (const { name } of pods) await context.client.delete(context.path(`pods/${name}`), { gracePeriodSeconds: 1 });
  for (const { name, ordinal, uid } of pods) {
    await trial.until(`${name} to be gone`, async () => (await trial.set.pod(ordinal)).uid !== uid);
  }
  for (const copy of copies) await copy.putBack();
  for (const { node } of pods) await uncordon(context, node);
}

/** The members after two of them have accepted writes on older disks. */
interface Diverged {
  /** The primary, which asks for a decision. */
  readonly older: Pod;
  readonly olderReplica: Pod;
  readonly newest: Pod;
  /** The confirmed writes that the newest member has. */
  readonly kept: readonly string[];
  /** When the newest member was frozen, in milliseconds. */
  readonly frozen: number;
}

async function writeOnOlderDisks(trial: Trial): Promise<Diverged> {
  const [primary, newest] = [await trial.leader(), await trial.follower()];
  const other = await thirdMember(trial, primary, newest);
  const copies = [await copyOfRunning(trial, other), await copyOfRunning(trial, primary)];
  await whenCopyIsOld(trial);
  const frozen = Date.now();
  const kept = trial.expected();
  await trial.whenHolding(newest.name, kept);
  await whileFrozen(trial, newest, async () => {
    await returnTogether(trial, [primary, other], copies);
    await trial.writer.whenWriting(PATIENCE);
    // After two more writes, the clocks of the other two members are further ahead than a crash could explain.
    await trial.writer.whenWriting(PATIENCE);
    await trial.writer.whenWriting(PATIENCE);
  });

  const older = await trial.leader();
  await whenAsking(trial, older.ordinal);
  return { older, olderReplica: await thirdMember(trial, older, newest), newest, kept, frozen };
}

async function thirdMember(trial: Trial, first: Pod, second: Pod): Promise<Pod> {
  return (await trial.set.pods()).find(({ name }) => name !== first.name && name !== second.name)!;
}

async function whileFrozen(trial: Trial, pod: Pod, action: () => Promise<void>): Promise<void> {
  await trial.signal(pod, 'SIGSTOP');
  try {
    await action();
  } finally {
    await trial.signal(pod, 'SIGCONT');
  }
}

async function assertRefusesWrites({ context }: Trial, pod: Pod): Promise<void> {
  const write = 'redis-cli -s /run/redis/redis.sock set written 1';
  match(await context.exec(pod.name, ['sh', '-c', write]), /^NOREPLICAS/);
}

/** The page says to repeat its steps if the Sentinels promote another older member while the primary restarts. */
async function repeatIfPromoted(trial: Trial, member: Pod): Promise<void> {
  const before = trial.expected().length;
  const outcome = await trial.until('a new write, or another request for a decision', async () => {
    if (trial.expected().length > before) return 'written';
    return ASKS_FOR_DECISION.test(await trial.log(member.name)) && 'asked';
  });
  if (outcome === 'asked') await followPage(trial, member.name);
}

export const newerReturns: Fault = {
  name: 'newer-returns',
  title: 'two members accept writes on older disks while the third is frozen, and it wakes up',
  run: async (trial) => {
    const { older, olderReplica, newest, kept, frozen } = await writeOnOlderDisks(trial);
    await assertRefusesWrites(trial, older);
    // The primary must not forget about the newer copy while that member does not answer.
    await whileFrozen(trial, newest, async () => {
      await trial.hold(SECONDS_WATCHED);
      await assertRefusesWrites(trial, older);
    });
    await trial.whenHolding(newest.name, kept);
    trial.writer.forgetSince(frozen);
    await followPage(trial, older.name);
    await repeatIfPromoted(trial, olderReplica);
  },
};

export const olderPromoted: Fault = {
  name: 'older-promoted',
  title: 'the Sentinels promote a member with older data while `recover.sh` restarts the primary',
  run: async (trial) => {
    const { older, olderReplica, frozen } = await writeOnOlderDisks(trial);
    trial.writer.forgetSince(frozen);
    await followPage(trial, older.name);
    // Freezing the primary imitates a slow restart. Of the remaining members, the Sentinels choose the lowest priority.
    await whileFrozen(trial, older, async () => {
      await ask(trial, olderReplica.name, 'config', 'set', 'replica-priority', '1');
      await trial.until('the older replica to be promoted', async () =>
        (await ask(trial, olderReplica.name, 'role')).startsWith('master'),
      );
    });
    // recover.sh has erased this member's history, and the member cannot store a new one without a replica.
    doesNotMatch(await ask(trial, olderReplica.name, 'function', 'list'), /cdk8s_stateful/);

    await whenAsking(trial, olderReplica.ordinal);
    await assertRefusesWrites(trial, olderReplica);
    await followPage(trial, olderReplica.name);
  },
};

export const olderThanFlush: Fault = {
  name: 'older-than-flush',
  title: 'after all keys and functions are flushed, a crash needs no manual steps and an older disk is still detected',
  run: async (trial) => {
    const primary = await trial.leader();
    await ask(trial, primary.name, 'set', 'flushed', '1');
    const copy = await copyOfRunning(trial, primary);
    await ask(trial, primary.name, 'function', 'flush');
    await ask(trial, primary.name, 'flushall');
    trial.writer.forgetSince(0);
    await whenCopyIsOld(trial);
    match(await ask(trial, primary.name, 'keys', '*'), /^numbers\s*$/);
    await crash(trial, 'kill-leader', [await trial.leader()]);
    await trial.verify();

    await crashAndChangeDisk(trial, 'older-disk', await trial.leader(), () => copy.putBack());
    await whenAsking(trial, primary.ordinal);
    await followPage(trial, primary.name);
    await trial.verify();
    match(await ask(trial, primary.name, 'keys', '*'), /^numbers\s*$/);
  },
};

/** Sentinels replace a primary that crashes, so here all members crash. */
export const rollBackWhileStopped: Fault = {
  name: 'roll-back',
  title: 'the primary returns with an older disk, and all members are rolled back on purpose',
  run: async (trial) => {
    await trial.verify();
    const copied = Date.now();
    const primary = await trial.leader();
    const copy = await copyOfRunning(trial, primary);
    await whenCopyIsOld(trial);
    const unwanted = trial.expected().pop()!;
    await returnTogether(trial, await trial.set.pods(), [copy]);
    ok(await trial.waitsForHelp(primary.ordinal, ASKS_FOR_DECISION), 'the member with the older disk did not wait');

    trial.writer.forgetSince(copied);
    await trial.runPage('roll-back', { OLDER: primary.name });
    await trial.verify();
    for (const ordinal of trial.ordinals) {
      const numbers = await trial.driver.read(trial, trial.podName(ordinal));
      strictEqual(numbers.includes(unwanted), false, `${trial.podName(ordinal)} was not rolled back`);
    }
    trial.notes.add('all members crash; by the steps of the page');
  },
};
