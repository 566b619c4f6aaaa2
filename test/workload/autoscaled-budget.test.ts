import { ApiObject, JsonPatch } from 'cdk8s';
import { Disruption, Members, type StatefulWorkload, type StatefulWorkloadProps } from '../../src';
import { db, mistakes } from '../support';

function autoscaled(props: StatefulWorkloadProps, min = 3, max = 9): StatefulWorkload {
  const { chart, workload } = db({ replicas: undefined, autoscale: { min, max }, ...props });
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' };
  const spec = { scaleTargetRef, minReplicaCount: min, maxReplicaCount: max };
  new ApiObject(chart, 'Scaler', { apiVersion: 'keda.sh/v1alpha1', kind: 'ScaledObject', spec });
  return workload;
}

const aboutBudget = (workload: StatefulWorkload) =>
  mistakes(workload).filter(({ ruleId }) => ruleId.startsWith('pdb-') || ruleId === 'autoscaler-budget');

describe('a budget that is computed for the minimum of autoscale', () => {
  test.each([
    [Disruption.keepMajority(), 3, 'evict 7 at once, although 5 should stay', 1],
    [Disruption.keepMajority(), 5, 'evict 6 at once, although 5 should stay', 2],
    [Disruption.keepAtLeastPercent(60), 3, 'evict 7 at once, although 6 should stay', 1],
    [Disruption.blockDrains('by hand'), 3, 'evict 6 at once, although 9 should stay', 0],
    [Disruption.blockDrains('by hand'), 1, 'evict 8 at once, although 9 should stay', 0],
    [Disruption.blockDrains('by hand'), 0, 'evict 8 at once, although 9 should stay', 0],
  ])('gets an error if it keeps too few of nine pods, and none after the fix (%#)', (disruption, min, text, spare) => {
    const [error] = aboutBudget(autoscaled({ disruption }, min));
    expect(error).toMatchObject({ ruleId: 'autoscaler-budget', severity: 'error' });
    expect(error.message).toContain(text);
    expect(error.fix).toContain(`Disruption.atMost(${spare})`);

    const fixed = autoscaled({ disruption: Disruption.atMost(spare) }, min);
    if (spare === 0) fixed.acknowledge('pdb-never-evictable', 'by hand');
    expect(aboutBudget(fixed)).toEqual([]);
    expect(fixed.budget!.toJson().spec.maxUnavailable).toBe(spare);
  });

  test.each([
    [Disruption.keepAtLeast(2), 3, 9],
    [Disruption.atMostPercent(30), 3, 9],
    [Disruption.keepMajority(), 4, 5],
  ])('gets no warning if it holds at every size (%#)', (disruption, min, max) => {
    expect(aboutBudget(autoscaled({ disruption }, min, max))).toEqual([]);
  });

  test('gets no warning once a patch has made it a percentage', () => {
    const workload = autoscaled({ disruption: Disruption.keepAtLeastPercent(60) });
    workload.budget!.addJsonPatch(JsonPatch.replace('/spec/minAvailable', '60%'));
    expect(aboutBudget(workload)).toEqual([]);
  });
});

describe('the budget of an autoscaled quorum', () => {
  const members = Members.quorum();

  test.each([Disruption.keepMajority(), Disruption.keepAtLeast(2)])(
    'gets one warning for a fixed minAvailable (%#)',
    (disruption) => {
      const message = expect.stringContaining(
        'autoscaled to 9 pods, 7 may be evicted at once, but its 9 voters need 5',
      );
      const warning = { ruleId: 'pdb-quorum', severity: 'warning', message, fix: 'write maxUnavailable: 1 instead' };
      expect(aboutBudget(autoscaled({ members, disruption }))).toMatchObject([warning]);

      const scaledElsewhere = db({ replicas: undefined, autoscale: { min: 3, max: 9 }, members, disruption });
      expect(aboutBudget(scaledElsewhere.workload)).toMatchObject([warning]);
    },
  );

  test('gets a warning for a percentage that fails only inside the range', () => {
    const workload = autoscaled({ members });
    expect(aboutBudget(workload)).toEqual([]);
    workload.budget!.addJsonPatch(JsonPatch.replace('/spec/maxUnavailable', '30%'));
    expect(aboutBudget(workload)).toMatchObject([
      { message: expect.stringContaining('to 4 pods, 2 may be evicted') },
      { ruleId: 'pdb-percent-rounding' },
    ]);
  });
});
