import { ok } from 'assert';
import type { Fault, Trial } from './trial';
import { Spread } from '../../../src';
import { runTool } from '../../build/cached-folder';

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

/**
 * Adds iptables rules to the test cluster's network namespace, in which this process runs. The rules also block traffic
 * through Services, because their addresses are translated to pod addresses first.
 */
async function cutOffLeader(trial: Trial): Promise<void> {
  await spreadOverNodes(trial);
  const leader = await trial.leader();
  const others = (await trial.set.pods()).filter(({ name }) => name !== leader.name);
  const rules = others.flatMap(({ address }) => [
    ['FORWARD', '--source', leader.address, '--destination', address, '--jump', 'DROP'],
    ['FORWARD', '--source', address, '--destination', leader.address, '--jump', 'DROP'],
  ]);
  const change = (action: string) => rules.forEach((rule) => runTool('iptables', '--wait', action, ...rule));

  await trial.risking('partition', async () => change('--insert'));
  try {
    await trial.hold(SECONDS_AWAY);
    ok(hasDroppedPackets(leader.address), 'the rules have dropped nothing, so the leader was not cut off');
    await trial.driver.after?.partition?.(trial, leader.ordinal);
  } finally {
    change('--delete');
  }
}

function hasDroppedPackets(address: string): boolean {
  const rules = runTool('iptables', '--wait', '--list', 'FORWARD', '--verbose', '--numeric', '--exact').split('\n');
  return rules.some((rule) => {
    const [packets, , target, ...rest] = rule.trim().split(/\s+/);
    return target === 'DROP' && rest.includes(address) && Number(packets) > 0;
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
