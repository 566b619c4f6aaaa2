import { ok } from 'assert';
import { hasDroppedPackets, whileDropping } from './dropped-packets';
import type { Fault, Trial } from './trial';
import { Spread } from '../../../../src';

/** Longer than any server takes to give up on a member. */
const SECONDS_AWAY = 40;

/** The faults in which the leader is not restarted, but the other members cannot reach it. */
export const ISOLATION_FAULTS: readonly Fault[] = [
  {
    name: 'partition',
    title: `the primary or leader is cut off from the other members for ${SECONDS_AWAY} s, while clients reach both sides`,
    run: cutOffLeader,
  },
  {
    name: 'frozen',
    title: `the primary or leader is frozen for ${SECONDS_AWAY} s, and wakes up`,
    run: freezeLeader,
  },
];

/** Replaces the server if two members share a node. */
export async function spreadOverNodes(trial: Trial): Promise<void> {
  const pods = await trial.set.pods();
  if (new Set(pods.map(({ node }) => node)).size === pods.length) return;
  await trial.create({ workload: { spread: Spread.perHost() } });
  await trial.verify();
  await trial.driver.whenFormed?.(trial);
}

async function cutOffLeader(trial: Trial): Promise<void> {
  await spreadOverNodes(trial);
  const leader = await trial.leader();
  const others = (await trial.set.pods()).filter(({ name }) => name !== leader.name);
  const traffic = others.flatMap(({ address }) => [
    { source: leader.address, destination: address },
    { source: address, destination: leader.address },
  ]);

  await whileDropping(traffic, async () => {
    await trial.hold(SECONDS_AWAY);
    ok(hasDroppedPackets(leader.address), 'the rules have dropped nothing, so the leader was not cut off');
    await trial.driver.after?.partition?.(trial, leader.ordinal);
  });
}

async function freezeLeader(trial: Trial): Promise<void> {
  const leader = await trial.leader();
  await trial.risking('frozen', () => trial.signal(leader, 'SIGSTOP'));
  try {
    await trial.hold(SECONDS_AWAY);
  } finally {
    await trial.signal(leader, 'SIGCONT');
  }
  await trial.driver.after?.frozen?.(trial, leader.ordinal);
}
