import { Fault, PATIENCE, Trial } from './trial';
import { cordon, uncordon } from '../../support/nodes';

/**
 * The fault `broken-replica` for servers with a quorum. A member follows any leader, so its replication stops only when
 * the other members are unavailable.
 */
export const cutOff: Fault = {
  name: 'broken-replica',
  title: 'a replica that cannot replicate becomes not ready within 60 s',
  run: async (trial) => {
    const [alone, ...others] = await trial.set.pods();
    for (const { node } of others) await cordon(trial.context, node);
    for (const pod of others) await trial.set.remove(pod);
    await trial.until(`${alone.name} not to be ready`, async () => !(await trial.set.pod(alone.ordinal)).ready, 60);
    for (const { node } of others) await uncordon(trial.context, node);
  },
};

/** Runs in the fault `partition`, while the old leader is still cut off from the other members. */
export async function assertMajorityGoesOn(trial: Trial, ordinal: number): Promise<void> {
  await trial.until(`${trial.podName(ordinal)} not to be ready`, async () => !(await trial.set.pod(ordinal)).ready, 60);
  await trial.writer.whenWriting(PATIENCE);
}
