import { deepStrictEqual, notStrictEqual, strictEqual } from 'assert';
import { Size } from 'cdk8s';
import { ClaimRetention } from '../../../src';
import { Scenario } from '../runner/scenario';
import { LiveSet } from '../support/live-set';
import { memberSet } from '../support/member-set';
import { followProcedure } from '../support/printed-procedure';

const LOGS = '/logs';

export const secondVolume: Scenario = {
  name: 'second-volume',
  description:
    "diff's manual steps add a volume claim template and keep the data, although the StatefulSet owns its PVCs",
  run: async (context) => {
    const declare = (hasLogs: boolean) =>
      context.synth((chart) => {
        const workload = memberSet(chart, { untracked: true, claimRetention: { whenDeleted: ClaimRetention.DELETE } });
        if (hasLogs) workload.containers[0].mount(LOGS, workload.claim('logs', { storage: Size.gibibytes(1) }));
        return workload;
      });
    const [old, now] = [declare(false), declare(true)];
    const set = await LiveSet.start(context, old);
    const before = await set.pods();
    for (const pod of before) await set.write(pod, 'record', `written by ${pod.uid}`);

    await followProcedure(context, old, now);

    const after = await set.whenComplete();
    deepStrictEqual(
      await Promise.all(after.map((pod) => set.read(pod, 'record'))),
      before.map(({ uid }) => `written by ${uid}`),
    );
    for (const [i, pod] of after.entries()) {
      notStrictEqual(pod.uid, before[i].uid);
      await context.exec(pod.name, ['sh', '-c', `echo kept > ${LOGS}/line`]);
    }
    await set.remove(after[0]);
    const { name } = await set.whenReplaced(after[0]);
    strictEqual((await context.exec(name, ['cat', `${LOGS}/line`])).trim(), 'kept');
  },
};
