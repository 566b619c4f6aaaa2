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
import { judge } from '../../../src/rules/runner/run';
import type { SeverityContext } from '../../../src/rules/runner/severity';
import { DEFAULT_TARGET } from '../../../src/rules/runner/target';
import { afterChange, findings, markAsDeclared, validSet } from '../harness';

describe('pdb-counts-ready', () => {
  test('reports minReadySeconds with a PodDisruptionBudget as info, because a node drain does not wait for it', () => {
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

  test('reports a StatefulSet only once when two PodDisruptionBudgets select it', () => {
    expect(
      afterChange(pdbCountsReady, ({ set, budget, objects }) => {
        set.spec.minReadySeconds = 30;
        objects.push(budget);
      }),
    ).toHaveLength(1);
  });

  test('accepts a minReadySeconds that is 0 or not a number, and a StatefulSet without a PodDisruptionBudget', () => {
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

  test('reports a minAvailable that equals the minReplicas of the HorizontalPodAutoscaler', () => {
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

  test.each([
    ['HorizontalPodAutoscaler', { minReplicas: 2, maxReplicas: 2 }, 2, ['pdb-never-evictable error']],
    ['HorizontalPodAutoscaler', { minReplicas: 1, maxReplicas: 3 }, 3, ['pdb-never-evictable error']],
    ['HorizontalPodAutoscaler', { minReplicas: 2, maxReplicas: 3 }, 2, ['pdb-hpa warning']],
    ['HorizontalPodAutoscaler', { minReplicas: 2 }, 2, ['pdb-hpa warning']],
    ['ScaledObject', { minReplicaCount: 0, maxReplicaCount: 1 }, 1, ['pdb-never-evictable error']],
    ['ScaledObject', { minReplicaCount: 0 }, 1, ['pdb-hpa warning']],
  ])('offers a higher minimum only if the maximum allows it: %s %j', (kind, range, minAvailable, expected) => {
    const { set, budget, objects } = validSet();
    const { metadata, spec } = autoscaler(1);
    delete set.spec.replicas;
    budget.spec = { selector: budget.spec.selector, minAvailable };
    const apiVersion = kind === 'ScaledObject' ? 'keda.sh/v1alpha1' : 'autoscaling/v2';
    objects.push({ apiVersion, kind, metadata, spec: { scaleTargetRef: spec.scaleTargetRef, ...range } });
    const found = (context?: SeverityContext) =>
      judge(objects, [pdbHpa, pdbNeverEvictable], DEFAULT_TARGET, undefined, context).map(({ finding }) => finding);
    expect(found().map(({ ruleId, severity }) => `${ruleId} ${severity}`)).toEqual(expected);
    expect(found({ isSynth: true })).toEqual(found());
  });

  test('compares minAvailable with the minReplicas of the autoscaler, even if spec.replicas is higher', () => {
    expect(
      scaled({ minAvailable: 2 }, 2, (set) => {
        set.spec.replicas = 5;
      }),
    ).toHaveLength(1);
    expect(scaled({ minAvailable: 1 }, undefined)).toHaveLength(1);
  });

  test('accepts maxUnavailable, and a minAvailable below the minReplicas of the autoscaler', () => {
    expect(scaled({ minAvailable: 2 }, 3)).toEqual([]);
    expect(scaled({ maxUnavailable: 1 }, 3)).toEqual([]);
  });

  test('leaves a StatefulSet without an autoscaler to pdb-never-evictable', () => {
    expect(
      afterChange(pdbHpa, ({ budget }) => {
        budget.spec = { selector: budget.spec.selector, minAvailable: 3 };
      }),
    ).toEqual([]);
  });
});

describe('pdb-never-evictable', () => {
  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbNeverEvictable, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  test('reports a PodDisruptionBudget that allows no eviction, which makes node drains hang', () => {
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

  test('reports a minAvailable that covers all replicas after rounding up, and a maxUnavailable of zero', () => {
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

  test('reports minAvailable: 1 for a single replica, also when replicas is not set', () => {
    expect(budget({ minAvailable: 1 }, null)).toHaveLength(1);
    expect(budget({ minAvailable: 1 }, 1)[0].fix).toBe(
      'remove the PodDisruptionBudget, or write maxUnavailable: 1 and accept the outage',
    );
  });

  test('suggests a budget that keeps a majority running when a PodDisruptionBudget blocks every eviction from a quorum', () => {
    expect(budget({ minAvailable: 5 }, 5, 'quorum')[0].fix).toBe('write minAvailable: 3, or maxUnavailable: 1');
    expect(budget({ minAvailable: 2 }, 2, 'quorum')[0].fix).toContain('run 3 members with maxUnavailable: 1');
  });

  test('accepts a PodDisruptionBudget that allows at least one eviction', () => {
    for (const given of [
      { minAvailable: 2 },
      { minAvailable: '66%' },
      { maxUnavailable: '1%' },
      { maxUnavailable: 3 },
    ]) {
      expect(budget(given)).toEqual([]);
    }
  });

  test('ignores a StatefulSet with zero replicas, and a budget whose minAvailable and maxUnavailable are both set, both unset or malformed', () => {
    expect(budget({ minAvailable: 3 }, 0)).toEqual([]);
    for (const given of [{ minAvailable: 3, maxUnavailable: 0 }, {}, { minAvailable: '3' }, { minAvailable: -1 }]) {
      expect(budget(given)).toEqual([]);
    }
  });

  test('counts the pods of two StatefulSets together when one PodDisruptionBudget selects both', () => {
    const both = (minAvailable: number) =>
      afterChange(pdbNeverEvictable, (s) => {
        s.objects.push({ ...s.set, metadata: { name: 'other', namespace: 'prod' } });
        s.budget.spec = { selector: s.budget.spec.selector, minAvailable };
      });
    expect(both(3)).toEqual([]);
    expect(both(6)).toHaveLength(1);
  });

  test('can be acknowledged by an annotation on the StatefulSet that the PodDisruptionBudget selects', () => {
    expect(
      afterChange(pdbNeverEvictable, (s) => {
        s.budget.spec.maxUnavailable = 0;
        s.set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'pdb-never-evictable: drained by hand' };
      }),
    ).toEqual([]);
  });
});

describe('pdb-no-protection', () => {
  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbNoProtection, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  test('reports a PodDisruptionBudget that allows all pods to be evicted at once', () => {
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

  test('reports a maxUnavailable that covers all replicas, as a number or as a rounded-up percentage', () => {
    for (const maxUnavailable of [3, 9, '100%', '67%']) expect(budget({ maxUnavailable })).toHaveLength(1);
  });

  test('accepts a PodDisruptionBudget that keeps at least one pod', () => {
    for (const given of [
      { minAvailable: 1 },
      { minAvailable: '1%' },
      { maxUnavailable: 2 },
      { maxUnavailable: '66%' },
    ]) {
      expect(budget(given)).toEqual([]);
    }
  });

  test('ignores a budget that lets all pods be evicted for a single replica or a quorum, which pdb-single-replica and pdb-quorum report', () => {
    expect(budget({ maxUnavailable: 1 }, 1)).toEqual([]);
    expect(budget({ maxUnavailable: '100%' }, 3, 'quorum')).toEqual([]);
  });
});

describe('pdb-not-for-rollouts', () => {
  const second = (objects: any[], change: (set: any) => void = () => {}) => {
    const set = JSON.parse(JSON.stringify(objects[1]));
    set.metadata.name = 'other';
    change(set);
    objects.push(set);
    return set;
  };

  test('notes that a PodDisruptionBudget shared by two StatefulSets limits only evictions, not their rolling updates', () => {
    const [finding, ...others] = afterChange(pdbNotForRollouts, ({ objects }) => {
      second(objects);
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'info',
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toContain(
      'one PodDisruptionBudget selects the pods of StatefulSets "web", "other": it limits only evictions',
    );
  });

  test('accepts two StatefulSets if the PodDisruptionBudget selects only one, because their labels or namespaces differ', () => {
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

  test('leaves a PodDisruptionBudget that also selects a Deployment to pdb-selector-exact', () => {
    expect(
      afterChange(pdbNotForRollouts, ({ objects }) => {
        second(objects);
        second(objects).kind = 'Deployment';
      }),
    ).toEqual([]);
  });
});

describe('pdb-percent-rounding', () => {
  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbPercentRounding, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  test('reports a minAvailable percentage and says how many pods it rounds to', () => {
    const [finding, ...others] = budget({ minAvailable: '50%' });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'info',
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

  test('reports a maxUnavailable percentage, which is also rounded up', () => {
    expect(budget({ maxUnavailable: '34%' })[0].message).toContain('1 of 3 pods must stay and 2 may be evicted');
  });

  test('accepts an integer minAvailable', () => {
    expect(budget({ minAvailable: 2 })).toEqual([]);
  });

  test('leaves a percentage that blocks all evictions, protects no pod or breaks a quorum to other rules', () => {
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

  test('ignores a percentage in a PodDisruptionBudget for a Deployment', () => {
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
  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbQuorum, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  const quorum = (given: any, replicas: any = 3) => budget(given, replicas, 'quorum');

  test('reports a PodDisruptionBudget that allows two of three quorum members to be evicted', () => {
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

  test('reports a minAvailable or maxUnavailable that allows two of four quorum members to be evicted', () => {
    expect(quorum({ minAvailable: '50%' }, 4)).toHaveLength(1);
    expect(quorum({ maxUnavailable: 2 }, 4)).toHaveLength(1);
  });

  test('reports minAvailable: 0 for a quorum', () => {
    expect(quorum({ minAvailable: 0 })).toHaveLength(1);
  });

  test('reports a PodDisruptionBudget that allows an eviction from a quorum of two, and suggests a third member', () => {
    const [finding] = quorum({ maxUnavailable: 1 }, 2);
    expect(finding.fix).toBe(
      'run 3 members with maxUnavailable: 1, because 2 members lose their quorum if either is evicted; ' +
        'or choose a value explicitly and acknowledge the finding',
    );
    expect(quorum({ minAvailable: 2 }, 2)).toEqual([]);
  });

  test('accepts a PodDisruptionBudget that keeps a majority of the members', () => {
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

  test('ignores a single member, and members that do not form a quorum', () => {
    expect(quorum({ maxUnavailable: 1 }, 1)).toEqual([]);
    expect(budget({ maxUnavailable: 2 })).toEqual([]);
  });

  test('reports one PodDisruptionBudget for two quorums if either could lose its majority', () => {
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
  const budget = (given: any, replicas: any = 3, members = 'independent') =>
    afterChange(pdbSingleReplica, (s) => {
      delete s.budget.spec.maxUnavailable;
      Object.assign(s.budget.spec, given);
      s.set.spec.replicas = replicas;
      s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': members };
    });

  test('reports a PodDisruptionBudget that allows the only pod to be evicted', () => {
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

  test("accepts a budget for a single replica if this library's constructs generated the StatefulSet", () => {
    expect(
      afterChange(pdbSingleReplica, ({ set }) => {
        set.spec.replicas = 1;
        markAsDeclared(set);
      }),
    ).toEqual([]);
  });

  test('reports a budget that lets the only pod be evicted through maxUnavailable: 1% or minAvailable: 0, or when replicas defaults to 1', () => {
    expect(budget({ maxUnavailable: '1%' }, 1)).toHaveLength(1);
    expect(budget({ minAvailable: 0 }, 1)).toHaveLength(1);
    expect(budget({ maxUnavailable: 1 }, null)).toHaveLength(1);
  });

  test('leaves a PodDisruptionBudget that blocks the eviction of the only pod to pdb-never-evictable', () => {
    expect(budget({ minAvailable: 1 }, 1)).toEqual([]);
  });

  test('ignores a StatefulSet with zero or two replicas', () => {
    for (const replicas of [0, 2]) expect(budget({ maxUnavailable: 1 }, replicas)).toEqual([]);
  });
});

describe('pdb-some-field', () => {
  test('reports a PodDisruptionBudget with neither minAvailable nor maxUnavailable, which blocks every eviction', () => {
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

  test.each([
    ['StatefulSet', 0, false, 'info'],
    ['StatefulSet', 0, true, 'error'],
    ['Deployment', 0, false, 'info'],
    ['Deployment', 0, true, 'error'],
    ['Deployment', 1, false, 'error'],
  ])('a budget over a %s with %d replicas (autoscaled: %s) is an %s', (kind, replicas, isScaled, severity) => {
    const found = afterChange(pdbSomeField, ({ set, budget, objects }) => {
      delete budget.spec.maxUnavailable;
      set.kind = kind;
      set.spec.replicas = replicas;
      const spec = { scaleTargetRef: { kind, name: 'web' } };
      if (isScaled) {
        objects.push({ apiVersion: 'keda.sh/v1alpha1', kind: 'ScaledObject', metadata: set.metadata, spec });
      }
    });
    expect(found.map((finding) => finding.severity)).toEqual([severity]);
  });

  test('reports a null maxUnavailable, and a spec that is not an object', () => {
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

  test('says that a budget with neither minAvailable nor maxUnavailable will block evictions later if it selects no pods yet', () => {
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

  test('accepts maxUnavailable: 0, and does not mistake it for a missing field', () => {
    expect(
      afterChange(pdbSomeField, ({ budget }) => {
        budget.spec.maxUnavailable = 0;
      }),
    ).toEqual([]);
  });
});

describe('pdb-unhealthy-policy', () => {
  test('reports a missing unhealthyPodEvictionPolicy as info, because the default can block node drains', () => {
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

  test('accepts the default IfHealthyBudget when it is set explicitly', () => {
    expect(
      afterChange(pdbUnhealthyPolicy, ({ budget }) => {
        budget.spec.unhealthyPodEvictionPolicy = 'IfHealthyBudget';
      }),
    ).toEqual([]);
  });

  test('ignores a PodDisruptionBudget that selects no StatefulSet', () => {
    expect(
      afterChange(pdbUnhealthyPolicy, ({ budget }) => {
        budget.spec = { selector: { matchLabels: { app: 'api' } }, maxUnavailable: 1 };
      }),
    ).toEqual([]);
  });

  test('reports several PodDisruptionBudgets without unhealthyPodEvictionPolicy in one finding that names them all', () => {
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

describe('pdb-unhealthy-policy for a single pod', () => {
  const withBudget = (fields: object, replicas = 1) =>
    afterChange(pdbUnhealthyPolicy, ({ set, budget }) => {
      set.spec.replicas = replicas;
      budget.spec = { selector: budget.spec.selector, ...fields };
    });

  test('warns that IfHealthyBudget keeps a broken single pod on its node', () => {
    expect(withBudget({ maxUnavailable: 1, unhealthyPodEvictionPolicy: 'IfHealthyBudget' })).toMatchObject([
      {
        severity: 'warning',
        kind: 'PodDisruptionBudget',
        path: 'spec.unhealthyPodEvictionPolicy',
        message:
          'unhealthyPodEvictionPolicy is IfHealthyBudget, and there is only one pod: a drain can evict that pod while it is ready, but not while it is broken, so a crash loop blocks the drain of its node',
        fix: 'write unhealthyPodEvictionPolicy: AlwaysAllow',
      },
    ]);
  });

  test.each([{ maxUnavailable: 1 }, { maxUnavailable: '25%' }, { minAvailable: 0 }, { minAvailable: '0%' }])(
    'reports %j without a policy, as a warning in place of the info',
    (fields) => {
      expect(withBudget(fields)).toMatchObject([
        { severity: 'warning', message: expect.stringContaining('is not set, which means') },
      ]);
    },
  );

  test.each<[string, object, number]>([
    ['AlwaysAllow', { maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' }, 1],
    ['a single pod that may never be evicted', { minAvailable: 1 }, 1],
    ['several pods', { maxUnavailable: 1 }, 3],
    ['no pods', { maxUnavailable: 1 }, 0],
  ])('gives no warning for %s', (_, fields, replicas) => {
    expect(withBudget(fields, replicas).filter(({ severity }) => severity !== 'info')).toEqual([]);
  });
});

describe('quorum-size', () => {
  const members = (replicas: unknown, quorum = true) =>
    afterChange(quorumSize, ({ set }) => {
      set.spec.replicas = replicas;
      if (quorum) set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
    });

  test('accepts a quorum of three, five or seven members, and any number of replicas that do not form a quorum', () => {
    expect([3, 5, 7].flatMap((n) => members(n))).toEqual([]);
    expect(members(1000, false)).toEqual([]);
    expect(members('x')).toEqual([]);
  });

  test('warns of a quorum of 1,000 members', () => {
    expect(members(1000)).toEqual([
      expect.objectContaining({
        severity: 'warning',
        message: '1000 members decide by majority: every write waits for 501 of them',
      }),
    ]);
  });

  test('reports an even number of quorum members as info', () => {
    expect(members(4)).toEqual([
      expect.objectContaining({
        severity: 'info',
        message:
          '4 members tolerate the loss of 1, and so do 3: the extra member can fail too, but adds no fault tolerance',
        fix: 'run 3 or 5 members; if the cluster is already running, see node_modules/cdk8s-stateful/docs/reference/hazards.md#change-the-members',
      }),
    ]);
  });
});
