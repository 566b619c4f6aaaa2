import { pdbCountsReady } from '../../../src/rules/disruption/pdb-counts-ready';
import { pdbHpa } from '../../../src/rules/disruption/pdb-hpa';
import { pdbNeverEvictable } from '../../../src/rules/disruption/pdb-never-evictable';
import { pdbNoProtection } from '../../../src/rules/disruption/pdb-no-protection';
import { pdbNotForRollouts } from '../../../src/rules/disruption/pdb-not-for-rollouts';
import { pdbPercentRounding } from '../../../src/rules/disruption/pdb-percent-rounding';
import { pdbQuorum } from '../../../src/rules/disruption/pdb-quorum';
import { pdbSingleReplica } from '../../../src/rules/disruption/pdb-single-replica';
import { pdbSomeField } from '../../../src/rules/disruption/pdb-some-field';
import { pdbUnhealthyPolicy } from '../../../src/rules/disruption/pdb-unhealthy-policy';
import { quorumSize } from '../../../src/rules/disruption/quorum-size';
import { afterChange, findings, markAsDeclared, validSet } from '../harness';

describe('pdb-counts-ready', () => {
  test('the valid set passes', () => {
    expect(findings(pdbCountsReady, validSet().objects)).toEqual([]);
  });

  test('fails minReadySeconds under a budget with an information, as a drain does not wait for it', () => {
    const [finding, ...others] = afterChange(pdbCountsReady, ({ set }) => {
      set.spec.minReadySeconds = 30;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'info',
      kind: 'StatefulSet',
      path: 'spec.minReadySeconds',
      acknowledgeable: true,
    });
    expect(finding.fix).toBe('make the readiness probe fail until the member has caught up');
  });

  test('fails once where two budgets select the set', () => {
    expect(
      afterChange(pdbCountsReady, ({ set, budget, objects }) => {
        set.spec.minReadySeconds = 30;
        objects.push(budget);
      }),
    ).toHaveLength(1);
  });

  test('0 seconds, junk and a set without a budget pass', () => {
    for (const seconds of [0, null, '30']) {
      expect(
        afterChange(pdbCountsReady, ({ set }) => {
          set.spec.minReadySeconds = seconds;
        }),
      ).toEqual([]);
    }
    expect(
      afterChange(pdbCountsReady, ({ set, objects }) => {
        set.spec.minReadySeconds = 30;
        objects.pop();
      }),
    ).toEqual([]);
  });
});

describe('pdb-hpa', () => {
  test('the valid set passes', () => {
    expect(findings(pdbHpa, validSet().objects)).toEqual([]);
  });

  const autoscaler = (minReplicas: any) => ({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'scale', namespace: 'prod' },
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'web' }, minReplicas, maxReplicas: 9 },
  });

  const scaled = (given: any, minReplicas: any, change: (set: any) => void = () => {}) =>
    afterChange(pdbHpa, ({ set, budget, objects }) => {
      budget.spec = { selector: budget.spec.selector, ...given };
      objects.push(autoscaler(minReplicas));
      change(set);
    });

  test('fails minAvailable at the minimum of the autoscaler', () => {
    const [finding, ...others] = scaled({ minAvailable: 3 }, 3);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'warning',
      kind: 'PodDisruptionBudget',
      path: 'spec.minAvailable',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'minAvailable is 3 and HorizontalPodAutoscaler "scale" can scale down to 3 pods: at that scale no pod can be evicted and node drains hang',
    );
  });

  test('fails it although more replicas are written, as the autoscaler goes below them', () => {
    expect(
      scaled({ minAvailable: 2 }, 2, (set) => {
        set.spec.replicas = 5;
      }),
    ).toHaveLength(1);
    expect(scaled({ minAvailable: 1 }, undefined)).toHaveLength(1);
  });

  test('minAvailable below the minimum and maxUnavailable pass', () => {
    expect(scaled({ minAvailable: 2 }, 3)).toEqual([]);
    expect(scaled({ maxUnavailable: 1 }, 3)).toEqual([]);
  });

  test('a set without an autoscaler is left to the rule on budgets that allow nothing', () => {
    expect(
      afterChange(pdbHpa, ({ budget }) => {
        budget.spec = { selector: budget.spec.selector, minAvailable: 3 };
      }),
    ).toEqual([]);
  });
});

describe('pdb-never-evictable', () => {
  test('the valid set passes', () => {
    expect(findings(pdbNeverEvictable, validSet().objects)).toEqual([]);
  });

  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbNeverEvictable, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  test('fails a budget that keeps every pod, which hangs node drains', () => {
    const [finding, ...others] = budget({ minAvailable: 3 });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec.minAvailable',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'minAvailable is 3: 3 of 3 pods must stay healthy, so no pod can ever be evicted; node drains and cluster autoscalers hang',
    );
    expect(finding.fix).toBe('write maxUnavailable: 1 instead');
  });

  test('fails 99 of 3, 100%, 67% of 3, 51% of 2, and maxUnavailable 0 and 0%', () => {
    for (const given of [
      { minAvailable: 99 },
      { minAvailable: '100%' },
      { minAvailable: '67%' },
      { maxUnavailable: 0 },
      { maxUnavailable: '0%' },
    ]) {
      expect(budget(given)).toHaveLength(1);
    }
    expect(budget({ minAvailable: '51%' }, 2)).toHaveLength(1);
  });

  test('fails minAvailable 1 of a single replica, which is the default number of replicas', () => {
    expect(budget({ minAvailable: 1 }, null)).toHaveLength(1);
    expect(budget({ minAvailable: 1 }, 1)[0].fix).toBe(
      'remove the PodDisruptionBudget, or write maxUnavailable: 1 and accept the outage',
    );
  });

  test('fails a quorum with a fix that keeps its majority', () => {
    expect(budget({ minAvailable: 5 }, 5, 'quorum')[0].fix).toBe('write minAvailable: 3, or maxUnavailable: 1');
    expect(budget({ minAvailable: 2 }, 2, 'quorum')[0].fix).toContain('run 3 members with maxUnavailable: 1');
  });

  test('a budget that allows one eviction passes', () => {
    for (const given of [
      { minAvailable: 2 },
      { minAvailable: '66%' },
      { maxUnavailable: '1%' },
      { maxUnavailable: 3 },
    ]) {
      expect(budget(given)).toEqual([]);
    }
  });

  test('no replicas, both fields, neither field and a malformed value are left to others', () => {
    expect(budget({ minAvailable: 3 }, 0)).toEqual([]);
    for (const given of [{ minAvailable: 3, maxUnavailable: 0 }, {}, { minAvailable: '3' }, { minAvailable: -1 }]) {
      expect(budget(given)).toEqual([]);
    }
  });

  test('the pods of two sets under one budget are counted together', () => {
    const both = (minAvailable: number) =>
      afterChange(pdbNeverEvictable, (s) => {
        s.objects.push({ ...s.set, metadata: { name: 'other', namespace: 'prod' } });
        s.budget.spec = { selector: s.budget.spec.selector, minAvailable };
      });
    expect(both(3)).toEqual([]);
    expect(both(6)).toHaveLength(1);
  });

  test('the set can acknowledge it, as the budget is about the set', () => {
    expect(
      afterChange(pdbNeverEvictable, (s) => {
        s.budget.spec.maxUnavailable = 0;
        s.set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'pdb-never-evictable: drained by hand' };
      }),
    ).toEqual([]);
  });
});

describe('pdb-no-protection', () => {
  test('the valid set passes', () => {
    expect(findings(pdbNoProtection, validSet().objects)).toEqual([]);
  });

  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbNoProtection, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  test('fails a budget that lets every pod go', () => {
    const [finding, ...others] = budget({ minAvailable: 0 });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'warning',
      kind: 'PodDisruptionBudget',
      path: 'spec.minAvailable',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'minAvailable is 0: all 3 pods may be evicted at once, so the PodDisruptionBudget protects nothing',
    );
  });

  test('fails as many as there are replicas, more, 100% and what rounds up to all', () => {
    for (const maxUnavailable of [3, 9, '100%', '67%']) expect(budget({ maxUnavailable })).toHaveLength(1);
  });

  test('a budget that keeps one pod passes', () => {
    for (const given of [
      { minAvailable: 1 },
      { minAvailable: '1%' },
      { maxUnavailable: 2 },
      { maxUnavailable: '66%' },
    ]) {
      expect(budget(given)).toEqual([]);
    }
  });

  test('a single replica and a quorum are left to their own rules', () => {
    expect(budget({ maxUnavailable: 1 }, 1)).toEqual([]);
    expect(budget({ maxUnavailable: '100%' }, 3, 'quorum')).toEqual([]);
  });
});

describe('pdb-not-for-rollouts', () => {
  test('the valid set passes', () => {
    expect(findings(pdbNotForRollouts, validSet().objects)).toEqual([]);
  });

  const second = (objects: any[], change: (set: any) => void = () => {}) => {
    const set = JSON.parse(JSON.stringify(objects[1]));
    set.metadata.name = 'other';
    change(set);
    objects.push(set);
    return set;
  };

  test('fails one budget over two sets, whose rollouts it does not hold apart', () => {
    const [finding, ...others] = afterChange(pdbNotForRollouts, ({ objects }) => {
      second(objects);
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'warning',
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toContain(
      'one PodDisruptionBudget selects the pods of StatefulSets "web", "other": it limits only evictions',
    );
  });

  test('two sets with other labels or in other namespaces pass', () => {
    expect(
      afterChange(pdbNotForRollouts, ({ objects }) => {
        second(objects, (set) => {
          set.spec.template.metadata.labels = { app: 'db' };
        });
      }),
    ).toEqual([]);
    expect(
      afterChange(pdbNotForRollouts, ({ objects }) => {
        second(objects, (set) => {
          delete set.metadata.namespace;
        });
      }),
    ).toEqual([]);
  });

  test('a budget that selects another workload too is left to the rule that says so', () => {
    expect(
      afterChange(pdbNotForRollouts, ({ objects }) => {
        second(objects);
        second(objects).kind = 'Deployment';
      }),
    ).toEqual([]);
  });
});

describe('pdb-percent-rounding', () => {
  test('the valid set passes', () => {
    expect(findings(pdbPercentRounding, validSet().objects)).toEqual([]);
  });

  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbPercentRounding, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  test('fails a percentage with what it rounds to', () => {
    const [finding, ...others] = budget({ minAvailable: '50%' });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'warning',
      kind: 'PodDisruptionBudget',
      path: 'spec.minAvailable',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'minAvailable is "50%": percentages are rounded up, so 2 of 3 pods must stay and 1 may be evicted; ' +
        'the rounding changes with the number of replicas',
    );
    expect(finding.fix).toBe('write maxUnavailable: 1 instead');
  });

  test('fails a percentage of maxUnavailable, which rounds up too', () => {
    expect(budget({ maxUnavailable: '34%' })[0].message).toContain('1 of 3 pods must stay and 2 may be evicted');
  });

  test('integers pass', () => {
    expect(budget({ minAvailable: 2 })).toEqual([]);
  });

  test('a percentage that comes to all, to nothing or below a quorum is left to the rule that says so', () => {
    for (const given of [
      { minAvailable: '100%' },
      { minAvailable: '0%' },
      { maxUnavailable: '100%' },
      { minAvailable: '101%' },
    ]) {
      expect(budget(given)).toEqual([]);
    }
    expect(budget({ maxUnavailable: '34%' }, 3, 'quorum')).toEqual([]);
    expect(budget({ maxUnavailable: '50%' }, 1)).toEqual([]);
  });

  test('a percentage on pods of a Deployment passes', () => {
    expect(
      afterChange(pdbPercentRounding, (s) => {
        s.budget.spec = { maxUnavailable: '25%', selector: { matchLabels: { app: 'api' } } };
        s.objects.push({
          kind: 'Deployment',
          metadata: { namespace: 'prod' },
          spec: { template: { metadata: { labels: { app: 'api' } } } },
        });
      }),
    ).toEqual([]);
  });
});

describe('pdb-quorum', () => {
  test('the valid set passes', () => {
    expect(findings(pdbQuorum, validSet().objects)).toEqual([]);
  });

  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbQuorum, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  const quorum = (given: any, replicas: any = 3) => budget(given, replicas, 'quorum');

  test('fails a budget that lets two of three members go', () => {
    const [finding, ...others] = quorum({ maxUnavailable: '34%' });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec.maxUnavailable',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'maxUnavailable is "34%": 2 of 3 pods may be evicted at once, but the 3 members of StatefulSet "web" need 2 for a majority: ' +
        'a node drain can cost them their quorum',
    );
    expect(finding.fix).toBe('write minAvailable: 2, or maxUnavailable: 1');
  });

  test('fails half of four members in either field', () => {
    expect(quorum({ minAvailable: '50%' }, 4)).toHaveLength(1);
    expect(quorum({ maxUnavailable: 2 }, 4)).toHaveLength(1);
  });

  test('fails all members at once', () => {
    expect(quorum({ minAvailable: 0 })).toHaveLength(1);
  });

  test('fails every budget of two members that allows an eviction, and asks for a third member', () => {
    const [finding] = quorum({ maxUnavailable: 1 }, 2);
    expect(finding.fix).toBe(
      'run 3 members with maxUnavailable: 1, because 2 members lose their quorum if either is evicted; ' +
        'or choose a value explicitly and acknowledge the finding',
    );
    expect(quorum({ minAvailable: 2 }, 2)).toEqual([]);
  });

  test('a budget that keeps the majority passes', () => {
    for (const given of [
      { minAvailable: 2 },
      { maxUnavailable: 1 },
      { minAvailable: '51%' },
      { maxUnavailable: '33%' },
    ]) {
      expect(quorum(given)).toEqual([]);
    }
    expect(quorum({ maxUnavailable: 2 }, 5)).toEqual([]);
    expect(quorum({ maxUnavailable: '34%' }, 7)).toEqual([]);
  });

  test('a single member and members that form no quorum pass', () => {
    expect(quorum({ maxUnavailable: 1 }, 1)).toEqual([]);
    expect(budget({ maxUnavailable: 2 })).toEqual([]);
  });

  test('fails one budget over two quorums that lets all evictions hit one of them', () => {
    const both = (given: any) =>
      afterChange(pdbQuorum, (s) => {
        s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
        s.objects.push({ ...s.set, metadata: { ...s.set.metadata, name: 'other' } });
        s.budget.spec = { selector: s.budget.spec.selector, ...given };
      });
    expect(both({ minAvailable: 4 })[0].fix).toBe('write maxUnavailable: 1 instead');
    expect(both({ minAvailable: 5 })).toEqual([]);
  });
});

describe('pdb-single-replica', () => {
  test('the valid set passes', () => {
    expect(findings(pdbSingleReplica, validSet().objects)).toEqual([]);
  });

  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbSingleReplica, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  test('fails a budget that allows the outage of the only pod', () => {
    const [finding, ...others] = budget({ maxUnavailable: 1 }, 1);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'info',
      kind: 'PodDisruptionBudget',
      path: 'spec.maxUnavailable',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'maxUnavailable is 1 for the only pod: the PodDisruptionBudget allows that pod to be evicted, so it does not prevent an outage during a node drain',
    );
  });

  test('a declaration is warned, since it has the choice in a word', () => {
    expect(
      afterChange(pdbSingleReplica, ({ set }) => {
        set.spec.replicas = 1;
        markAsDeclared(set);
      }),
    ).toMatchObject([{ severity: 'warning' }]);
  });

  test('fails any percentage and minAvailable 0, and the default of one replica', () => {
    expect(budget({ maxUnavailable: '1%' }, 1)).toHaveLength(1);
    expect(budget({ minAvailable: 0 }, 1)).toHaveLength(1);
    expect(budget({ maxUnavailable: 1 }, null)).toHaveLength(1);
  });

  test('a budget that blocks the drain is left to its own rule', () => {
    expect(budget({ minAvailable: 1 }, 1)).toEqual([]);
  });

  test('two replicas and none pass', () => {
    for (const replicas of [0, 2]) expect(budget({ maxUnavailable: 1 }, replicas)).toEqual([]);
  });
});

describe('pdb-some-field', () => {
  test('the valid set passes', () => {
    expect(findings(pdbSomeField, validSet().objects)).toEqual([]);
  });

  test('fails a budget with neither field, which blocks every eviction', () => {
    const [finding, ...others] = afterChange(pdbSomeField, ({ budget }) => {
      delete budget.spec.maxUnavailable;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('the PodDisruptionBudget blocks every eviction');
  });

  test('fails null values and a spec that is no object', () => {
    expect(
      afterChange(pdbSomeField, ({ budget }) => {
        budget.spec.maxUnavailable = null;
      }),
    ).toHaveLength(1);
    expect(
      afterChange(pdbSomeField, ({ budget }) => {
        budget.spec = 'none';
      }),
    ).toHaveLength(1);
  });

  test('fails one that selects nothing for what comes once it does, since it blocks nothing until then', () => {
    const message = (selector: any) =>
      afterChange(pdbSomeField, ({ budget }) => {
        delete budget.spec.maxUnavailable;
        budget.spec.selector = selector;
      }).map((finding) => finding.message);
    const later =
      'neither minAvailable nor maxUnavailable is set: once the PodDisruptionBudget selects pods, it blocks their eviction, so node drains hang';
    for (const selector of [undefined, null, { matchLabels: { app: 'other' } }]) {
      expect(message(selector)).toEqual([later]);
    }
    const now =
      'neither minAvailable nor maxUnavailable is set: the PodDisruptionBudget blocks every eviction, so node drains hang';
    for (const selector of [{}, { matchLabels: { app: 'web' } }]) expect(message(selector)).toEqual([now]);
  });

  test('a value of 0 passes, as it is a value', () => {
    expect(
      afterChange(pdbSomeField, ({ budget }) => {
        budget.spec.maxUnavailable = 0;
      }),
    ).toEqual([]);
  });
});

describe('pdb-unhealthy-policy', () => {
  test('the valid set passes', () => {
    expect(findings(pdbUnhealthyPolicy, validSet().objects)).toEqual([]);
  });

  test('fails a missing policy with an information, as the default may block drains', () => {
    const [finding, ...others] = afterChange(pdbUnhealthyPolicy, ({ budget }) => {
      delete budget.spec.unhealthyPodEvictionPolicy;
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'info',
      kind: 'PodDisruptionBudget',
      path: 'spec.unhealthyPodEvictionPolicy',
      acknowledgeable: true,
    });
    expect(finding.fix).toContain('AlwaysAllow');
  });

  test('the default passes when it is written', () => {
    expect(
      afterChange(pdbUnhealthyPolicy, ({ budget }) => {
        budget.spec.unhealthyPodEvictionPolicy = 'IfHealthyBudget';
      }),
    ).toEqual([]);
  });

  test('a budget that selects no set passes', () => {
    expect(
      afterChange(pdbUnhealthyPolicy, ({ budget }) => {
        budget.spec = { selector: { matchLabels: { app: 'api' } }, maxUnavailable: 1 };
      }),
    ).toEqual([]);
  });

  test('many budgets are one finding, which names the others', () => {
    const objects = ['a', 'b', 'c'].flatMap((name) => {
      const made = validSet(name);
      delete made.budget.spec.unhealthyPodEvictionPolicy;
      return made.objects;
    });
    const found = findings(pdbUnhealthyPolicy, objects);
    expect(found).toMatchObject([{ name: 'a', kind: 'PodDisruptionBudget', severity: 'info' }]);
    expect(found[0].message).toMatch(/; the same applies to 2 more: "b", "c"$/);
  });
});

describe('quorum-size', () => {
  const members = (replicas: unknown, quorum = true) =>
    afterChange(quorumSize, ({ set }) => {
      set.spec.replicas = replicas;
      if (quorum) set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
    });

  test('three, five and seven voting members are accepted, and any number that does not vote', () => {
    expect([3, 5, 7].flatMap((n) => members(n))).toEqual([]);
    expect(members(1000, false)).toEqual([]);
    expect(members('x')).toEqual([]);
  });

  test('fails a thousand voting members with a warning', () => {
    expect(members(1000)).toEqual([
      expect.objectContaining({
        severity: 'warning',
        message: '1000 members decide by majority: every write waits for 501 of them',
      }),
    ]);
  });

  test('an even number is an information', () => {
    expect(members(4)).toEqual([
      expect.objectContaining({
        severity: 'info',
        message:
          '4 members tolerate the loss of 1, and so do 3: the extra member can fail too, but adds no fault tolerance',
        fix: 'run 3 or 5 members',
      }),
    ]);
  });
});
