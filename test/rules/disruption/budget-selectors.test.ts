import { pdbNamespace } from '../../../src/rules/disruption/pdb-namespace';
import { pdbOverlap } from '../../../src/rules/disruption/pdb-overlap';
import { pdbPresent } from '../../../src/rules/disruption/pdb-present';
import { pdbSelectorEmpty } from '../../../src/rules/disruption/pdb-selector-empty';
import { pdbSelectorExact } from '../../../src/rules/disruption/pdb-selector-exact';
import { pdbSelectorMatches } from '../../../src/rules/disruption/pdb-selector-matches';
import { pdbSelectorNull } from '../../../src/rules/disruption/pdb-selector-null';
import { pdbUnmanagedPods } from '../../../src/rules/disruption/pdb-unmanaged-pods';
import { judge } from '../../../src/rules/runner/run';
import { afterChange, findings, markAsDeclared, validSet, UNPROVEN, severityOf } from '../harness';

const workload = (kind: string, labels: any, namespace = 'prod') => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'api', namespace },
  spec: { template: { metadata: { labels } } },
});

describe('pdb-namespace', () => {
  test('reports a PodDisruptionBudget in a different namespace from the pods that it is meant to select', () => {
    const [finding, ...others] = afterChange(pdbNamespace, ({ budget }) => {
      budget.metadata.namespace = 'staging';
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ...UNPROVEN,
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

  test('only warns when just one of the PodDisruptionBudget and the StatefulSet has a namespace', () => {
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

  test("reports a PodDisruptionBudget without a namespace as an error if this library's constructs generated the StatefulSet", () => {
    expect(
      afterChange(pdbNamespace, ({ set, budget }) => {
        markAsDeclared(set);
        delete budget.metadata.namespace;
      }),
    ).toMatchObject([{ severity: 'error' }]);
  });

  test('can be acknowledged by an annotation on the StatefulSet that the PodDisruptionBudget is meant for', () => {
    expect(
      afterChange(pdbNamespace, ({ set, budget }) => {
        budget.metadata.namespace = 'staging';
        set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'pdb-namespace: moves next week' };
      }),
    ).toEqual([]);
  });

  test('accepts two namespaces that each have a StatefulSet and its PodDisruptionBudget', () => {
    const staging = validSet().objects;
    for (const object of staging) object.metadata.namespace = 'staging';
    expect(findings(pdbNamespace, [...validSet().objects, ...staging])).toEqual([]);
  });

  test('accepts a PodDisruptionBudget without a namespace if the StatefulSet has none either', () => {
    const bare = validSet().objects;
    for (const object of bare) delete object.metadata.namespace;
    expect(findings(pdbNamespace, bare)).toEqual([]);
  });

  test('accepts the PodDisruptionBudget of a Deployment even if a StatefulSet in another namespace has the same labels', () => {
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
  test('two budgets over a StatefulSet without pods block no drain, so they are an info', () => {
    const found = afterChange(pdbOverlap, ({ set, budget, objects }) => {
      set.spec.replicas = 0;
      objects.push({ ...budget, metadata: { ...budget.metadata, name: 'second' } });
    });
    expect(found.map(({ severity }) => severity)).toEqual(['info']);
  });

  const another = (change: (budget: any) => void = () => {}) =>
    afterChange(pdbOverlap, ({ budget, objects }) => {
      const copy = JSON.parse(JSON.stringify(budget));
      copy.metadata.name = 'web-2';
      change(copy);
      objects.push(copy);
    });

  test('reports two PodDisruptionBudgets that select the same pods, which makes every eviction fail', () => {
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

  test('reports two PodDisruptionBudgets that select the same pods with different selectors', () => {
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

  test('accepts a second PodDisruptionBudget that selects other pods or is in another namespace', () => {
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

  test('reports one overlap for each of 2,000 StatefulSets that share a label and have two PodDisruptionBudgets each', () => {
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
        { ...budget, metadata: { ...metadata, name: `second-${i}` } },
        { kind: 'StatefulSet', metadata, spec: { replicas: 3, template: { metadata: { labels } } } },
      ];
    }).flat();
    expect(findings(pdbOverlap, objects)).toHaveLength(2000);
  }, 5000);

  test('reports the overlap only once when the StatefulSet is also defined twice', () => {
    const found = afterChange(pdbOverlap, ({ set, budget, objects }) =>
      objects.push(structuredClone(set), { ...budget, metadata: { ...budget.metadata, name: 'second' } }),
    );
    expect(found.map(({ name }) => name)).toEqual(['second']);
  });

  test('does not report two copies of one PodDisruptionBudget, which become a single object', () => {
    expect(afterChange(pdbOverlap, ({ budget, objects }) => objects.push(structuredClone(budget)))).toEqual([]);
  });
});

describe('pdb-present', () => {
  const autoscaler = (minReplicas: any) => ({
    apiVersion: 'autoscaling/v2',
    kind: 'HorizontalPodAutoscaler',
    metadata: { name: 'scale', namespace: 'prod' },
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'web' }, minReplicas, maxReplicas: 9 },
  });

  test('reports a StatefulSet of three replicas that no PodDisruptionBudget selects', () => {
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

  test('lowers the severity to info for Memcached without storage, and for manifests that are meant for a single-node cluster', () => {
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

  test('accepts a StatefulSet with at most one replica and no PodDisruptionBudget', () => {
    for (const replicas of [0, 1, undefined, 'three']) {
      expect(
        afterChange(pdbPresent, ({ objects, set }) => {
          objects.pop();
          set.spec.replicas = replicas;
        }),
      ).toEqual([]);
    }
  });

  test('reports an autoscaled StatefulSet without a PodDisruptionBudget only if minReplicas is above 1', () => {
    const scaled = (min: any) =>
      afterChange(pdbPresent, ({ objects }) => {
        objects.pop();
        objects.push(autoscaler(min));
      });
    expect(scaled(2)).toHaveLength(1);
    expect(scaled(1)).toEqual([]);
    expect(scaled(undefined)).toEqual([]);
  });

  test('accepts a PodDisruptionBudget that selects the pods by matchExpressions or by an empty selector', () => {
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

  test('stays silent when a PodDisruptionBudget exists but has the wrong namespace or selector, which other rules report', () => {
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

  test('given two StatefulSets in one namespace, reports only the one that no PodDisruptionBudget selects', () => {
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
  const selector = (given: any) =>
    afterChange(pdbSelectorEmpty, ({ budget }) => {
      budget.spec.selector = given;
    });

  test('reports an empty selector, which counts every pod of the namespace', () => {
    const [finding, ...others] = selector({});
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ...UNPROVEN,
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toContain('selects every pod of the namespace');
    expect(finding.fix).toBe('copy the selector of the StatefulSet, which for "web" is {"matchLabels":{"app":"web"}}');
  });

  test('reports a selector whose matchLabels and matchExpressions are empty', () => {
    for (const given of [{ matchLabels: {} }, { matchLabels: null, matchExpressions: [] }]) {
      expect(selector(given)).toHaveLength(1);
    }
  });

  test('accepts a selector with only matchExpressions, and a missing selector', () => {
    for (const given of [{ matchExpressions: [{ key: 'app', operator: 'Exists' }] }, null, undefined]) {
      expect(selector(given)).toEqual([]);
    }
  });

  test('ignores an empty selector in a namespace without a StatefulSet', () => {
    expect(
      afterChange(pdbSelectorEmpty, ({ budget }) => {
        budget.spec.selector = {};
        budget.metadata.namespace = 'staging';
      }),
    ).toEqual([]);
  });
});

describe('pdb-selector-exact', () => {
  test('reports a PodDisruptionBudget that selects the pods of both a StatefulSet and a Deployment', () => {
    const [finding, ...others] = afterChange(pdbSelectorExact, ({ objects }) => {
      objects.push(workload('Deployment', { app: 'web', tier: 'front' }));
    });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ...UNPROVEN,
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the selector {"matchLabels":{"app":"web"}} matches the pods of StatefulSet "web" and of Deployment "api": ' +
        'the PodDisruptionBudget counts them together, so healthy pods of one workload allow the eviction of pods of the other',
    );
  });

  describe('beside pods whose controller has no replicas', () => {
    const template = { metadata: { labels: { app: 'web' } } };
    const job = { ...workload('Job', { app: 'web' }), apiVersion: 'batch/v1' };
    const daemonSet = workload('DaemonSet', { app: 'web' });
    const cronJob = { ...job, kind: 'CronJob', spec: { jobTemplate: { spec: { template } } } };
    const beside = (other: object, limit: object, matchExpressions: object[] = [], rule = pdbSelectorExact) =>
      afterChange(rule, ({ objects, budget }) => {
        budget.spec = { ...limit, selector: { matchLabels: { app: 'web' }, matchExpressions } };
        objects.push(other);
      });

    test.each([
      [job, { maxUnavailable: 1 }],
      [job, { minAvailable: '50%' }],
      [cronJob, { maxUnavailable: 1 }],
      [daemonSet, { maxUnavailable: 1 }],
    ])('says that no eviction is allowed, and stays a warning (%#)', (other, limit) => {
      expect(beside(other, limit)).toMatchObject([
        { severity: 'warning', message: expect.stringContaining('allows no eviction, and node drains hang') },
      ]);
    });

    test('says that the pods are counted together if minAvailable is a number', () => {
      expect(beside(job, { minAvailable: 2 })).toMatchObject([
        {
          message: expect.stringContaining('counts them together'),
          fix: 'select a label that only the pods of the StatefulSet have, or add { key: batch.kubernetes.io/job-name, operator: DoesNotExist } to matchExpressions',
        },
      ]);
    });

    test.each([
      ['batch.kubernetes.io/job-name', 'DoesNotExist', job],
      ['job-name', 'DoesNotExist', cronJob],
      ['batch.kubernetes.io/controller-uid', 'DoesNotExist', cronJob],
      ['pod-template-generation', 'DoesNotExist', daemonSet],
      ['pod-template-hash', 'DoesNotExist', workload('Deployment', { app: 'web' })],
      ['statefulset.kubernetes.io/pod-name', 'Exists', job],
    ])('is cured by the expression %s %s, whose label Kubernetes adds', (key, operator, other) => {
      for (const rule of [pdbSelectorExact, pdbSelectorMatches, pdbPresent]) {
        expect(beside(other, { maxUnavailable: 1 }, [{ key, operator }], rule)).toEqual([]);
      }
    });

    test('is cured by excluding the name of the Job, but not that of another', () => {
      const without = (name: string) => [{ key: 'job-name', operator: 'NotIn', values: [name] }];
      expect(['api', 'other'].map((name) => beside(job, { maxUnavailable: 1 }, without(name)).length)).toEqual([0, 1]);
    });

    test('is not cured by the label of a Job with manualSelector, whose pods do not get it', () => {
      const manual = { ...job, spec: { ...job.spec, manualSelector: true } };
      expect(beside(manual, { maxUnavailable: 1 }, [{ key: 'job-name', operator: 'DoesNotExist' }])).toHaveLength(1);
    });
  });

  test('names three Deployments and counts the rest when the PodDisruptionBudget of a StatefulSet also selects five Deployments', () => {
    expect(
      afterChange(pdbSelectorExact, ({ objects }) => {
        for (let i = 0; i < 5; i++) objects.push(workload('Deployment', { app: 'web' }));
      })[0].message,
    ).toContain('Deployment "api", Deployment "api", Deployment "api" and 2 more');
  });

  test('accepts a Deployment that has other labels, is in another namespace or is excluded by matchExpressions', () => {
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

  test('ignores a PodDisruptionBudget that selects only Deployments', () => {
    expect(
      afterChange(pdbSelectorExact, ({ objects, budget }) => {
        budget.spec.selector = { matchLabels: { app: 'api' } };
        objects.push(workload('Deployment', { app: 'api' }), workload('Deployment', { app: 'api' }));
      }),
    ).toEqual([]);
  });

  test('reports a budget that also selects a standalone Pod if it has an integer minAvailable, and leaves a budget with maxUnavailable to pdb-unmanaged-pods', () => {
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

  test('reports only info when the PodDisruptionBudget of a StatefulSet also selects a Deployment that is scaled to zero', () => {
    const beside = (replicas: number) =>
      afterChange(pdbSelectorExact, ({ set, objects }) =>
        objects.push({
          apiVersion: 'apps/v1',
          kind: 'Deployment',
          metadata: { name: 'old', namespace: 'prod' },
          spec: { replicas, template: { metadata: set.spec.template.metadata } },
        }),
      ).map(severityOf);
    expect([beside(0), beside(1)]).toEqual([['info'], ['unproven']]);
  });

  test('accepts a budget that also selects the Job of a Helm test hook, and only warns if the Job is a pre-upgrade hook', () => {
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
  const selector = (given: any, ...more: any[]) =>
    afterChange(pdbSelectorMatches, ({ budget, objects }) => {
      budget.spec.selector = given;
      objects.push(...more);
    });

  test('reports a selector that matches no pod template', () => {
    const [finding, ...others] = selector({ matchLabels: { app: 'wbe' } });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ...UNPROVEN,
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the selector {"matchLabels":{"app":"wbe"}} matches no pod template in this namespace: the PodDisruptionBudget counts 0 pods and protects nothing',
    );
    expect(finding.fix).toBe('copy the selector of the StatefulSet, which for "web" is {"matchLabels":{"app":"web"}}');
  });

  test('reports a selector whose matchLabels match the pods but whose matchExpressions do not', () => {
    expect(
      selector({ matchLabels: { app: 'web' }, matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web'] }] }),
    ).toHaveLength(1);
  });

  test('accepts a PodDisruptionBudget that selects a Deployment, DaemonSet, ReplicaSet, CronJob or Pod instead', () => {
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

  test('ignores a PodDisruptionBudget in a namespace without a StatefulSet, because its pods may be defined elsewhere', () => {
    expect(
      findings(pdbSelectorMatches, [
        { kind: 'PodDisruptionBudget', metadata: { name: 'x' }, spec: { selector: { matchLabels: { a: 'b' } } } },
      ]),
    ).toEqual([]);
  });

  test('leaves an empty selector, a missing selector and a wrong namespace to other rules', () => {
    for (const given of [{}, null, undefined, 'app=web', []]) expect(selector(given)).toEqual([]);
    expect(
      afterChange(pdbSelectorMatches, ({ budget, objects }) => {
        budget.metadata.namespace = 'staging';
        objects.push(workload('StatefulSet', { app: 'api' }, 'staging'));
      }),
    ).toEqual([]);
  });

  test('only warns of a budget that selects no pods if its name and label keys resemble no StatefulSet, unless the manifests are declared to be complete', () => {
    const strange = (name: string, labels: any) => {
      const s = validSet();
      Object.assign(s.budget, {
        metadata: { name, namespace: 'prod' },
        spec: { ...s.budget.spec, selector: { matchLabels: labels } },
      });
      return [false, true].map((closedWorld) =>
        severityOf(
          judge(s.objects, [pdbSelectorMatches], { minor: 28, clusterDomain: 'cluster.local', closedWorld })[0].finding,
        ),
      );
    };
    expect(strange('api', { component: 'api' })).toEqual(['warning', 'error']);
    expect(strange('web', { component: 'api' })).toEqual(['unproven', 'error']);
    expect(strange('api', { app: 'api' })).toEqual(['unproven', 'error']);
  });

  test("stays silent when the pod template does not match its own StatefulSet's selector, which another rule reports", () => {
    expect(
      afterChange(pdbSelectorMatches, ({ set }) => {
        set.spec.template.metadata.labels = {};
      }),
    ).toEqual([]);
  });
});

describe('pdb-selector-null', () => {
  const selector = (given: any) =>
    afterChange(pdbSelectorNull, ({ budget }) => {
      budget.spec.selector = given;
    });

  test('reports a missing selector, which selects no pod', () => {
    const [finding, ...others] = selector(undefined);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      ...UNPROVEN,
      kind: 'PodDisruptionBudget',
      path: 'spec.selector',
      acknowledgeable: true,
    });
    expect(finding.message).toBe(
      'the selector is missing, which selects no pod: the PodDisruptionBudget protects nothing',
    );
    expect(finding.fix).toBe('copy the selector of StatefulSet "web": {"matchLabels":{"app":"web"}}');
  });

  test('suggests selecting by the pod labels when neither the PodDisruptionBudget nor the StatefulSet has a selector', () => {
    expect(
      afterChange(pdbSelectorNull, ({ budget, set }) => {
        delete budget.spec.selector;
        delete set.spec.selector;
      }).map(({ fix }) => fix),
    ).toEqual([
      'write matchLabels with the labels of the pods of StatefulSet "web", even if Kustomize adds those labels, because it does not add them to this selector',
    ]);
  });

  test('reports a selector that is null, a string or a list, and a PodDisruptionBudget without a spec', () => {
    for (const given of [null, 'app=web', []]) expect(selector(given)).toHaveLength(1);
    expect(
      afterChange(pdbSelectorNull, ({ budget }) => {
        delete budget.spec;
      }),
    ).toHaveLength(1);
  });

  test('accepts an empty selector, which selects every pod', () => {
    expect(selector({})).toEqual([]);
  });
});

describe('pdb-unmanaged-pods', () => {
  const pod = (metadata: any = {}) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'debug', namespace: 'prod', labels: { app: 'web' }, ...metadata },
  });

  test('reports a Pod without a controller that is selected by a PodDisruptionBudget with maxUnavailable', () => {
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

  test('reports a Pod without a controller if minAvailable is a percentage, but not if it is an integer', () => {
    const min = (minAvailable: any) =>
      afterChange(pdbUnmanagedPods, ({ objects, budget }) => {
        delete budget.spec.maxUnavailable;
        Object.assign(budget.spec, { minAvailable });
        objects.push(pod());
      });
    expect(min('50%')).toHaveLength(1);
    expect(min(2)).toEqual([]);
  });

  test('ignores a Pod that has an owner, has other labels or is in another namespace', () => {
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

  test('ignores the Pod of a Helm test hook', () => {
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
