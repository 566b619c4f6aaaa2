import { pdbNamespace } from '../../../src/rules/disruption/pdb-namespace';
import { pdbOverlap } from '../../../src/rules/disruption/pdb-overlap';
import { pdbPresent } from '../../../src/rules/disruption/pdb-present';
import { pdbSelectorEmpty } from '../../../src/rules/disruption/pdb-selector-empty';
import { pdbSelectorExact } from '../../../src/rules/disruption/pdb-selector-exact';
import { pdbSelectorMatches } from '../../../src/rules/disruption/pdb-selector-matches';
import { pdbSelectorNull } from '../../../src/rules/disruption/pdb-selector-null';
import { pdbUnmanagedPods } from '../../../src/rules/disruption/pdb-unmanaged-pods';
import { judge } from '../../../src/rules/runner/run';
import { afterChange, findings, markAsDeclared, validSet } from '../harness';

const workload = (kind: string, labels: any, namespace = 'prod') => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'api', namespace },
  spec: { template: { metadata: { labels } } },
});

describe('pdb-namespace', () => {
  test('the valid set passes', () => {
    expect(findings(pdbNamespace, validSet().objects)).toEqual([]);
  });

  test('fails a budget in another namespace than the pods that it selects', () => {
    const [finding, ...others] = afterChange(pdbNamespace, ({ budget }) => {
      budget.metadata.namespace = 'staging';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'metadata.namespace',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the PodDisruptionBudget is in namespace "staging", but the pods of StatefulSet "web", which it is meant to select, are in namespace "prod": ' +
        'it protects nothing',
    );
    expect(finding.fix).toBe('write namespace: prod');
  });

  test('fails with a warning a budget that leaves the namespace out where the set does not, and the other way round', () => {
    expect(
      afterChange(pdbNamespace, ({ budget }) => {
        delete budget.metadata.namespace;
      }),
    ).toMatchObject([{ severity: 'warning' }]);
    expect(
      afterChange(pdbNamespace, ({ set }) => {
        delete set.metadata.namespace;
      }),
    ).toMatchObject([{ severity: 'warning' }]);
    expect(
      afterChange(pdbNamespace, ({ budget }) => {
        delete budget.metadata.namespace;
      })[0].message,
    ).toContain('is in the namespace that is chosen when you apply');
    expect(
      afterChange(pdbNamespace, ({ set }) => {
        delete set.metadata.namespace;
      })[0].fix,
    ).toBe('leave the namespace out, as the StatefulSet does');
  });

  test('fails with an error where a construct declared the set: then one namespace was meant for both', () => {
    expect(
      afterChange(pdbNamespace, ({ set, budget }) => {
        markAsDeclared(set);
        delete budget.metadata.namespace;
      }),
    ).toMatchObject([{ severity: 'error' }]);
  });

  test('the set can acknowledge it, as the budget is about the set', () => {
    expect(
      afterChange(pdbNamespace, ({ set, budget }) => {
        budget.metadata.namespace = 'staging';
        set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'pdb-namespace: moves next week' };
      }),
    ).toEqual([]);
  });

  test('two namespaces with a set and a budget each pass', () => {
    const staging = validSet().objects;
    for (const object of staging) object.metadata.namespace = 'staging';
    expect(findings(pdbNamespace, [...validSet().objects, ...staging])).toEqual([]);
  });

  test('a budget without a namespace passes where the set has none either', () => {
    const bare = validSet().objects;
    for (const object of bare) delete object.metadata.namespace;
    expect(findings(pdbNamespace, bare)).toEqual([]);
  });

  test('a budget of a Deployment passes although a set of another namespace has the same labels', () => {
    expect(
      afterChange(pdbNamespace, ({ budget, objects }) => {
        budget.metadata.namespace = 'staging';
        objects.push({
          kind: 'Deployment',
          metadata: { name: 'web', namespace: 'staging' },
          spec: { template: { metadata: { labels: { app: 'web' } } } },
        });
      }),
    ).toEqual([]);
  });
});

describe('pdb-overlap', () => {
  test('the valid set passes', () => {
    expect(findings(pdbOverlap, validSet().objects)).toEqual([]);
  });

  const another = (change: (budget: any) => void = () => {}) =>
    afterChange(pdbOverlap, ({ budget, objects }) => {
      const copy = JSON.parse(JSON.stringify(budget));
      copy.metadata.name = 'web-2';
      change(copy);
      objects.push(copy);
    });

  test('fails two budgets over the same pods, which no eviction survives', () => {
    const [finding, ...others] = another();
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      name: 'web-2',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'PodDisruptionBudgets "web", "web-2" all select the pods of StatefulSet "web": ' +
        'the API server fails every eviction of these pods with an internal error, so node drains hang',
    );
  });

  test('fails two budgets that select the same pods in different words', () => {
    expect(
      another((budget) => {
        budget.spec.selector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['db', 'web'] }] };
      }),
    ).toHaveLength(1);
    expect(
      another((budget) => {
        budget.spec.selector = { matchExpressions: [{ key: 'tier', operator: 'DoesNotExist' }] };
      }),
    ).toHaveLength(1);
  });

  test('budgets of other pods and of another namespace pass', () => {
    expect(
      another((budget) => {
        budget.spec.selector = { matchLabels: { app: 'web', tier: 'front' } };
      }),
    ).toEqual([]);
    expect(
      another((budget) => {
        budget.metadata.namespace = 'staging';
      }),
    ).toEqual([]);
    expect(
      another((budget) => {
        budget.spec.selector = null;
      }),
    ).toEqual([]);
  });

  test('two thousand sets with two budgets each that share a label are judged one by one', () => {
    const objects = Array.from({ length: 2000 }, (_, i) => {
      const metadata = { name: `web-${i}`, namespace: 'prod' };
      const labels = { app: 'web', instance: String(i) };
      const budget = {
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget',
        metadata,
        spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
      };
      return [
        budget,
        budget,
        { kind: 'StatefulSet', metadata, spec: { replicas: 3, template: { metadata: { labels } } } },
      ];
    }).flat();
    expect(findings(pdbOverlap, objects)).toHaveLength(2000);
  }, 5000);

  test('fails once where two sets have one name too', () => {
    const found = afterChange(pdbOverlap, ({ set, budget, objects }) =>
      objects.push(structuredClone(set), structuredClone(budget)),
    );
    expect(found.map(({ name }) => name)).toEqual(['web']);
  });
});

describe('pdb-present', () => {
  test('the valid set passes', () => {
    expect(findings(pdbPresent, validSet().objects)).toEqual([]);
  });

  const autoscaler = (minReplicas: any) => ({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'scale', namespace: 'prod' },
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'web' }, minReplicas, maxReplicas: 9 },
  });

  test('fails a set of three replicas that no budget selects', () => {
    const [finding, ...others] = afterChange(pdbPresent, ({ objects }) => {
      objects.pop();
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'warning',
      kind: 'StatefulSet',
      path: 'spec.replicas',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'no PodDisruptionBudget selects the 3 pods: draining several nodes may evict all of them at once',
    );
  });

  test('a cache that begins empty, and a set for one machine, are as well without a budget: an information', () => {
    const severity = (change: (s: any) => void) =>
      afterChange(pdbPresent, (s) => {
        s.objects.pop();
        change(s);
      }).map((finding) => finding.severity);
    expect(
      severity(({ set, container }) => {
        delete set.spec.volumeClaimTemplates;
        container.image = 'memcached:1.6';
      }),
    ).toEqual(['info']);
    expect(
      severity(({ container }) => {
        container.imagePullPolicy = 'Never';
      }),
    ).toEqual(['info']);
    expect(
      severity(({ set, container }) => {
        delete set.spec.volumeClaimTemplates;
        container.image = 'redis:8.2';
      }),
    ).toEqual(['warning']);
  });

  test('a single replica and none pass without a budget', () => {
    for (const replicas of [0, 1, undefined, '3']) {
      expect(
        afterChange(pdbPresent, ({ objects, set }) => {
          objects.pop();
          set.spec.replicas = replicas;
        }),
      ).toEqual([]);
    }
  });

  test('an autoscaled set is judged by its minimum', () => {
    const scaled = (min: any) =>
      afterChange(pdbPresent, ({ objects }) => {
        objects.pop();
        objects.push(autoscaler(min));
      });
    expect(scaled(2)).toHaveLength(1);
    expect(scaled(1)).toEqual([]);
    expect(scaled(undefined)).toEqual([]);
  });

  test('a budget that selects by an expression passes, and so does one that selects everything', () => {
    for (const selector of [
      { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'db'] }] },
      { matchExpressions: [{ key: 'app', operator: 'Exists' }] },
      {},
    ]) {
      expect(
        afterChange(pdbPresent, ({ budget }) => {
          budget.spec.selector = selector;
        }),
      ).toEqual([]);
    }
  });

  test('a set whose budget selects nothing is left to the rule that speaks of that budget', () => {
    expect(
      afterChange(pdbPresent, ({ budget }) => {
        budget.metadata.namespace = 'other';
      }),
    ).toEqual([]);
    expect(
      afterChange(pdbPresent, ({ budget }) => {
        budget.spec.selector = { matchLabels: { app: 'wbe' } };
      }),
    ).toEqual([]);
  });

  test('fails the one of two sets that a budget of the same namespace leaves out', () => {
    const found = afterChange(pdbPresent, ({ objects }) => {
      objects.push({
        kind: 'StatefulSet',
        metadata: { name: 'db', namespace: 'prod' },
        spec: { replicas: 3, template: { metadata: { labels: { app: 'db' } } } },
      });
    });
    expect(found).toMatchObject([{ name: 'db' }]);
  });
});

describe('pdb-selector-empty', () => {
  test('the valid set passes', () => {
    expect(findings(pdbSelectorEmpty, validSet().objects)).toEqual([]);
  });

  const selector = (given: any) =>
    afterChange(pdbSelectorEmpty, ({ budget }) => {
      budget.spec.selector = given;
    });

  test('fails an empty selector, which counts every pod of the namespace', () => {
    const [finding, ...others] = selector({});
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('selects every pod of the namespace');
    expect(finding.fix).toBe('copy the selector of the StatefulSet, which for "web" is {"matchLabels":{"app":"web"}}');
  });

  test('fails a selector with empty parts', () => {
    for (const given of [{ matchLabels: {} }, { matchLabels: null, matchExpressions: [] }]) {
      expect(selector(given)).toHaveLength(1);
    }
  });

  test('an expression without labels passes, and so does a missing selector', () => {
    for (const given of [{ matchExpressions: [{ key: 'app', operator: 'Exists' }] }, null, undefined]) {
      expect(selector(given)).toEqual([]);
    }
  });

  test('an empty selector in a namespace without a set passes', () => {
    expect(
      afterChange(pdbSelectorEmpty, ({ budget }) => {
        budget.spec.selector = {};
        budget.metadata.namespace = 'staging';
      }),
    ).toEqual([]);
  });
});

describe('pdb-selector-exact', () => {
  test('the valid set passes', () => {
    expect(findings(pdbSelectorExact, validSet().objects)).toEqual([]);
  });

  test('fails a budget that counts the pods of a Deployment with those of the set', () => {
    const [finding, ...others] = afterChange(pdbSelectorExact, ({ objects }) => {
      objects.push(workload('Deployment', { app: 'web', tier: 'front' }));
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the selector {"matchLabels":{"app":"web"}} matches the pods of StatefulSet "web" and of Deployment "api": ' +
        'the PodDisruptionBudget counts them together, so healthy pods of one workload allow the eviction of pods of the other',
    );
  });

  test('fails with three names and a number where there are more', () => {
    expect(
      afterChange(pdbSelectorExact, ({ objects }) => {
        for (let i = 0; i < 5; i++) objects.push(workload('Deployment', { app: 'web' }));
      })[0].message,
    ).toContain('Deployment "api", Deployment "api", Deployment "api" and 2 more');
  });

  test('a Deployment with other labels, in another namespace or shut out by an expression passes', () => {
    expect(
      afterChange(pdbSelectorExact, ({ objects }) => {
        objects.push(workload('Deployment', { app: 'api' }), workload('Deployment', { app: 'web' }, 'staging'));
      }),
    ).toEqual([]);
    expect(
      afterChange(pdbSelectorExact, ({ objects, budget }) => {
        objects.push(workload('Deployment', { app: 'web', tier: 'front' }));
        budget.spec.selector.matchExpressions = [{ key: 'tier', operator: 'DoesNotExist' }];
      }),
    ).toEqual([]);
  });

  test('a budget over Deployments only passes', () => {
    expect(
      afterChange(pdbSelectorExact, ({ objects, budget }) => {
        budget.spec.selector = { matchLabels: { app: 'api' } };
        objects.push(workload('Deployment', { app: 'api' }), workload('Deployment', { app: 'api' }));
      }),
    ).toEqual([]);
  });

  test('a bare pod under maxUnavailable is left to its own rule, and fails under an integer minAvailable', () => {
    const pod = { kind: 'Pod', metadata: { name: 'debug', namespace: 'prod', labels: { app: 'web' } } };
    expect(
      afterChange(pdbSelectorExact, ({ objects }) => {
        objects.push(pod);
      }),
    ).toEqual([]);
    expect(
      afterChange(pdbSelectorExact, ({ objects, budget }) => {
        delete budget.spec.maxUnavailable;
        budget.spec.minAvailable = 2;
        objects.push(pod);
      }),
    ).toHaveLength(1);
  });

  test('beside a workload that is scaled to zero it is a warning', () => {
    const beside = (replicas: number) =>
      afterChange(pdbSelectorExact, ({ set, objects }) =>
        objects.push({
          apiVersion: 'apps/v1',
          kind: 'Deployment',
          metadata: { name: 'old', namespace: 'prod' },
          spec: { replicas, template: { metadata: set.spec.template.metadata } },
        }),
      ).map(({ severity }) => severity);
    expect([beside(0), beside(1)]).toEqual([['info'], ['error']]);
  });

  test('a pod of helm test passes, and a Job of another hook is a warning', () => {
    const hook = (event: string) =>
      afterChange(pdbSelectorExact, ({ objects }) =>
        objects.push({
          kind: 'Job',
          metadata: { name: 'hook', namespace: 'prod', annotations: { 'helm.sh/hook': event } },
          spec: { template: { metadata: { labels: { app: 'web' } } } },
        }),
      ).map(({ severity }) => severity);
    expect([hook('test'), hook('pre-upgrade')]).toEqual([[], ['warning']]);
  });
});

describe('pdb-selector-matches', () => {
  test('the valid set passes', () => {
    expect(findings(pdbSelectorMatches, validSet().objects)).toEqual([]);
  });

  const selector = (given: any, ...more: any[]) =>
    afterChange(pdbSelectorMatches, ({ budget, objects }) => {
      budget.spec.selector = given;
      objects.push(...more);
    });

  test('fails a selector that matches no pod template', () => {
    const [finding, ...others] = selector({ matchLabels: { app: 'wbe' } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the selector {"matchLabels":{"app":"wbe"}} matches no pod template in this namespace: the PodDisruptionBudget counts 0 pods and protects nothing',
    );
    expect(finding.fix).toBe('copy the selector of the StatefulSet, which for "web" is {"matchLabels":{"app":"web"}}');
  });

  test('fails a selector whose labels match and whose expression does not', () => {
    expect(
      selector({ matchLabels: { app: 'web' }, matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web'] }] }),
    ).toHaveLength(1);
  });

  test('the budget of a Deployment, DaemonSet, ReplicaSet, CronJob or Pod beside the set passes', () => {
    for (const kind of ['Deployment', 'DaemonSet', 'ReplicaSet']) {
      expect(selector({ matchLabels: { app: 'api' } }, workload(kind, { app: 'api' }))).toEqual([]);
    }
    expect(
      selector(
        { matchLabels: { app: 'api' } },
        { kind: 'Pod', metadata: { namespace: 'prod', labels: { app: 'api' } } },
      ),
    ).toEqual([]);
    expect(
      selector(
        { matchLabels: { app: 'api' } },
        {
          kind: 'CronJob',
          metadata: { namespace: 'prod' },
          spec: { jobTemplate: { spec: { template: { metadata: { labels: { app: 'api' } } } } } },
        },
      ),
    ).toEqual([]);
  });

  test('a budget in a namespace without a set passes, as its pods may come from elsewhere', () => {
    expect(
      findings(pdbSelectorMatches, [
        { kind: 'PodDisruptionBudget', metadata: { name: 'x' }, spec: { selector: { matchLabels: { a: 'b' } } } },
      ]),
    ).toEqual([]);
  });

  test('an empty selector, a missing one and the wrong namespace are left to their own rules', () => {
    for (const given of [{}, null, undefined, 'app=web', []]) expect(selector(given)).toEqual([]);
    expect(
      afterChange(pdbSelectorMatches, ({ budget, objects }) => {
        budget.metadata.namespace = 'staging';
        objects.push(workload('StatefulSet', { app: 'api' }, 'staging'));
      }),
    ).toEqual([]);
  });

  test('a selector that looks like no set may be for a workload from elsewhere: a warning, and an error in a closed world', () => {
    const strange = (name: string, labels: any) => {
      const s = validSet();
      Object.assign(s.budget, {
        metadata: { name, namespace: 'prod' },
        spec: { ...s.budget.spec, selector: { matchLabels: labels } },
      });
      return [false, true].map(
        (closedWorld) =>
          judge(s.objects, [pdbSelectorMatches], { minor: 28, clusterDomain: 'cluster.local', closedWorld })[0].finding
            .severity,
      );
    };
    expect(strange('api', { component: 'api' })).toEqual(['warning', 'error']);
    expect(strange('web', { component: 'api' })).toEqual(['error', 'error']);
    expect(strange('api', { app: 'api' })).toEqual(['error', 'error']);
  });

  test('the selector of a set whose own template lacks the label is left to the rule about that', () => {
    expect(
      afterChange(pdbSelectorMatches, ({ set }) => {
        set.spec.template.metadata.labels = {};
      }),
    ).toEqual([]);
  });
});

describe('pdb-selector-null', () => {
  test('the valid set passes', () => {
    expect(findings(pdbSelectorNull, validSet().objects)).toEqual([]);
  });

  const selector = (given: any) =>
    afterChange(pdbSelectorNull, ({ budget }) => {
      budget.spec.selector = given;
    });

  test('fails a missing selector, which selects no pod', () => {
    const [finding, ...others] = selector(undefined);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'error',
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the selector is missing, which selects no pod: the PodDisruptionBudget protects nothing',
    );
    expect(finding.fix).toBe('copy the selector of StatefulSet "web": {"matchLabels":{"app":"web"}}');
  });

  test('from a set without a selector there is nothing to copy, so the labels of its pods are asked for', () => {
    expect(
      afterChange(pdbSelectorNull, ({ budget, set }) => {
        delete budget.spec.selector;
        delete set.spec.selector;
      }).map(({ fix }) => fix),
    ).toEqual([
      'write matchLabels with the labels of the pods of StatefulSet "web", even if Kustomize adds those labels, because it does not add them to this selector',
    ]);
  });

  test('fails null, text, a list and a budget without a spec', () => {
    for (const given of [null, 'app=web', []]) expect(selector(given)).toHaveLength(1);
    expect(
      afterChange(pdbSelectorNull, ({ budget }) => {
        delete budget.spec;
      }),
    ).toHaveLength(1);
  });

  test('an empty selector passes, as it selects everything', () => {
    expect(selector({})).toEqual([]);
  });
});

describe('pdb-unmanaged-pods', () => {
  test('the valid set passes', () => {
    expect(findings(pdbUnmanagedPods, validSet().objects)).toEqual([]);
  });

  const pod = (metadata: any = {}) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'debug', namespace: 'prod', labels: { app: 'web' }, ...metadata },
  });

  test('fails a bare pod under maxUnavailable', () => {
    const [finding, ...others] = afterChange(pdbUnmanagedPods, ({ objects }) => {
      objects.push(pod());
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      severity: 'warning',
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('matches Pod "debug", which no controller owns');
  });

  test('fails a bare pod under a percentage and passes one under an integer minAvailable', () => {
    const min = (minAvailable: any) =>
      afterChange(pdbUnmanagedPods, ({ objects, budget }) => {
        delete budget.spec.maxUnavailable;
        Object.assign(budget.spec, { minAvailable });
        objects.push(pod());
      });
    expect(min('50%')).toHaveLength(1);
    expect(min(2)).toEqual([]);
  });

  test('an owned pod, a pod with other labels and a pod of another namespace pass', () => {
    for (const metadata of [
      { ownerReferences: [{ kind: 'StatefulSet', name: 'web' }] },
      { labels: { app: 'api' } },
      { labels: 'web' },
      { namespace: 'staging' },
    ]) {
      expect(
        afterChange(pdbUnmanagedPods, ({ objects }) => {
          objects.push(pod(metadata));
        }),
      ).toEqual([]);
    }
  });

  test('a pod of helm test passes', () => {
    expect(
      afterChange(pdbUnmanagedPods, ({ objects }) =>
        objects.push({
          kind: 'Pod',
          metadata: {
            name: 'hook',
            namespace: 'prod',
            labels: { app: 'web' },
            annotations: { 'helm.sh/hook': 'test' },
          },
        }),
      ),
    ).toEqual([]);
  });
});
