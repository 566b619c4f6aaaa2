import { acknowledged } from '../../../src/model/objects/acknowledged';
import { isCreatedElsewhere } from '../../../src/model/objects/completion/made-objects';
import { isDeclared } from '../../../src/model/objects/declared';
import { betterBudget, verdictOn } from '../../../src/model/objects/disruption/budget-verdict';
import { budgetViews, setsByNamespace } from '../../../src/model/objects/disruption/budget-view';
import {
  isMaxUnavailable,
  ordered,
  partition,
  rolls,
  podsUpdatedAtOnce,
  updateCanLoseQuorum,
} from '../../../src/model/objects/disruption/update-strategy';
import { identityOf, namespaceOf, ObjectSet } from '../../../src/model/objects/object-set';
import { ordinalRange } from '../../../src/model/objects/ordinal-range';
import {
  isHook,
  isIndependent,
  isScaledToZero,
  isTestOnlyHook,
  title,
} from '../../../src/model/objects/other-workloads';
import { RequiredObject } from '../../../src/model/objects/references';
import { fewest, most } from '../../../src/model/objects/scale';
import { LabelIndex, SelectorIndex } from '../../../src/model/objects/selector-index';
import { cleaned, workloadsOf } from '../../../src/model/objects/workloads';
import { integer } from '../../../src/model/values/json';
import { selects } from '../../../src/model/values/selector';
import { pdbPresent } from '../../../src/rules/disruption/pdb-present';
import { spreadPresent } from '../../../src/rules/disruption/spread-present';
import { intendedSet } from '../../../src/rules/readers/intended-set';
import { intendedName, isSimilarName, isTypoOf } from '../../../src/rules/readers/misspelt-names';
import { afterChange, parse, validSet } from '../../rules/harness';
import { db, rendered } from '../../support';

describe('the annotation that ignores rules', () => {
  const IGNORE = 'cdk8s-stateful.dev/ignore';

  test('is read as one "id: reason" pair on each line, and a line without a reason ignores nothing', () => {
    const object = { metadata: { annotations: { [IGNORE]: 'a-rule: one\nb-rule: two: three\nc-rule:\nno colon' } } };
    expect(['a-rule', 'b-rule', 'c-rule', 'no colon', 'd-rule'].map((id) => acknowledged(object, id))).toEqual([
      'one',
      'two: three',
      undefined,
      undefined,
      undefined,
    ]);
    expect(acknowledged({ metadata: { annotations: { [IGNORE]: 7 } } }, 'a-rule')).toBeUndefined();
  });
});

describe('evaluating a PodDisruptionBudget', () => {
  function verdict(spec: any, replicas = 3, quorum = false) {
    const s = validSet();
    s.set.spec.replicas = replicas;
    if (quorum) s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
    s.budget.spec = { selector: s.budget.spec.selector, ...spec };
    return verdictOn(budgetViews(new ObjectSet(s.objects))[0])!;
  }

  test.each([
    [{ maxUnavailable: 1 }, 3, false, 'fits'],
    [{ maxUnavailable: 0 }, 3, false, 'never'],
    [{ minAvailable: 3 }, 3, false, 'never'],
    [{ maxUnavailable: 1 }, 1, false, 'single'],
    [{ maxUnavailable: 3 }, 3, false, 'nothing'],
    [{ maxUnavailable: 2 }, 3, true, 'quorum'],
    [{ maxUnavailable: '34%' }, 3, true, 'quorum'],
    [{ maxUnavailable: 2 }, 5, true, 'fits'],
  ])('the budget %j for %d pods (quorum: %s) is classified as "%s"', (spec, replicas, quorum, outcome) => {
    expect(verdict(spec, replicas, quorum).outcome).toBe(outcome);
  });

  test('the result has the number of pods, the required and evictable pods, and the field as it was written', () => {
    expect(verdict({ minAvailable: '50%' })).toMatchObject({
      pods: 3,
      desired: 2,
      allowed: 1,
      value: '50%',
      path: ['spec', 'minAvailable'],
      written: 'minAvailable is "50%"',
    });
  });

  test('the suggested fix depends on the number of pods and on whether they form a quorum', () => {
    expect(
      [
        betterBudget(verdict({ maxUnavailable: 1 }, 1)),
        betterBudget(verdict({ maxUnavailable: 0 })),
        betterBudget(verdict({ maxUnavailable: 2 }, 5, true)),
      ].map(({ fix }) => fix),
    ).toEqual([
      'remove the PodDisruptionBudget, or write maxUnavailable: 1 and accept the outage',
      'write maxUnavailable: 1 instead',
      'write minAvailable: 3, or maxUnavailable: 1',
    ]);
    expect(betterBudget(verdict({ maxUnavailable: 1 }, 2, true)).fix).toMatch(/^run 3 members with maxUnavailable: 1/);
  });
});

describe('relating PodDisruptionBudgets to workloads', () => {
  function view(change: (s: ReturnType<typeof validSet>) => void = () => undefined) {
    const s = validSet();
    change(s);
    return budgetViews(new ObjectSet(s.objects))[0];
  }

  test('a budget lists the StatefulSets and the other workloads that it selects', () => {
    const found = view(({ objects }) =>
      objects.push({
        kind: 'Deployment',
        metadata: { name: 'x', namespace: 'prod' },
        spec: { template: { metadata: { labels: { app: 'web' } } } },
      }),
    );
    expect([
      found.name,
      found.sets.map(({ name }) => name),
      found.others.map(({ object }) => object.kind),
      found.everything,
    ]).toEqual(['web', ['web'], ['Deployment'], false]);
  });

  test('an empty selector selects all pods, and a missing selector selects none', () => {
    expect(
      view(({ budget }) => {
        budget.spec.selector = {};
      }).everything,
    ).toBe(true);
    expect(
      view(({ budget }) => {
        delete budget.spec.selector;
      }),
    ).toMatchObject({ selector: undefined, everything: false, sets: [] });
  });

  test('a budget that selects nothing is linked to the StatefulSet with its name, or to one that it would select in another namespace', () => {
    const strayed = view(({ budget }) => {
      budget.spec.selector = { matchLabels: { app: 'x' } };
    });
    expect([strayed.meant?.name, strayed.elsewhere]).toEqual(['web', undefined]);
    expect(
      view(({ budget }) => {
        budget.metadata.namespace = 'stage';
      }).elsewhere?.namespace,
    ).toBe('prod');
  });

  test('StatefulSets are grouped by namespace', () => {
    const s = validSet();
    expect(
      [...setsByNamespace(new ObjectSet([s.set, { ...s.set, metadata: { name: 'db', namespace: 'stage' } }]))].map(
        ([namespace, sets]) => [namespace, sets.length],
      ),
    ).toEqual([
      ['prod', 1],
      ['stage', 1],
    ]);
  });

  test('a budget is not evaluated if it sets both or neither of minAvailable and maxUnavailable, or an invalid value', () => {
    const verdict = (spec: any) =>
      verdictOn(
        view(({ budget }) => {
          budget.spec = { selector: budget.spec.selector, ...spec };
        }),
      );
    expect([verdict({}), verdict({ minAvailable: 1, maxUnavailable: 1 }), verdict({ maxUnavailable: 'x' })]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });
});

describe('recognizing a StatefulSet that a construct rendered', () => {
  const declared = (objects: any[]) => isDeclared(new ObjectSet(objects).sets[0]);

  test('recognizes it by its label, and does not recognize hand-written YAML', () => {
    expect(declared(Object.values(rendered(db().chart)))).toBe(true);
    expect(declared(validSet().objects)).toBe(false);
  });

  test('does not recognize a StatefulSet whose labels are not a map', () => {
    const { set, objects } = validSet();
    set.metadata.labels = 'cdk8s';
    expect(declared(objects)).toBe(false);
  });
});

describe('guessing which StatefulSet a selector without matches was meant for', () => {
  /** What the selector lacks of the pods of the sets that are there, by the name of the set that was meant. */
  function meant(selector: Record<string, string>, labels: Record<string, string>, calledLikeIt = false): unknown {
    const s = validSet();
    s.set.spec.template.metadata.labels = s.set.spec.selector.matchLabels = labels;
    const all = new ObjectSet([...s.objects, ...validSet('other').objects]);
    const found = intendedSet(
      selector,
      all,
      'prod',
      calledLikeIt ? all.sets.find(({ name }) => name === 'web') : undefined,
    );
    return found && { [found.set.name]: found.missing };
  }

  test('picks the StatefulSet that shares a label with the selector, and lists the labels that its pods lack', () => {
    expect(meant({ app: 'web', component: 'db' }, { app: 'web' })).toEqual({ web: { component: 'db' } });
  });

  test('picks none if only the label app.kubernetes.io/part-of is shared', () => {
    expect(
      meant(
        { 'app.kubernetes.io/part-of': 'shop', 'component': 'db' },
        { 'app.kubernetes.io/part-of': 'shop', 'app': 'web' },
      ),
    ).toBeUndefined();
  });

  test('picks none if the only missing label is one that is set on running pods, such as role=master', () => {
    expect(meant({ app: 'web', role: 'master' }, { app: 'web' })).toBeUndefined();
  });

  test('picks a StatefulSet whose label value differs from the selector only if it is named like the object that has the selector', () => {
    expect(meant({ app: 'redis' }, { app: 'web' })).toBeUndefined();
    expect(meant({ app: 'redis' }, { app: 'web' }, true)).toEqual({ web: { app: 'redis' } });
  });

  test('picks none if the pods have all labels of the selector', () => {
    expect(meant({ app: 'web' }, { app: 'web' })).toBeUndefined();
  });
});

describe('recognizing referenced objects that need no manifest', () => {
  const made = (kind: RequiredObject['kind'], name: string, yaml = '') =>
    isCreatedElsewhere(new ObjectSet([...validSet().objects, ...parse(yaml)]), 'prod', {
      kind,
      name,
      keys: [],
      path: [],
    });

  test('Kubernetes itself creates the default ServiceAccount, the system PriorityClasses and kube-root-ca.crt', () => {
    expect([
      made('ServiceAccount', 'default'),
      made('ServiceAccount', 'web'),
      made('PriorityClass', 'system-node-critical'),
      made('PriorityClass', 'high'),
      made('ConfigMap', 'kube-root-ca.crt'),
    ]).toEqual([true, false, true, false, true]);
  });

  test('a StatefulSet creates the PVCs of its claim templates', () => {
    expect([
      made('PersistentVolumeClaim', 'data-web-1'),
      made('PersistentVolumeClaim', 'data-db-1'),
      made('PersistentVolumeClaim', 'data'),
    ]).toEqual([true, false, false]);
  });

  test.each([
    ['{ apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: { name: keys, namespace: prod } }'],
    [
      '{ apiVersion: cert-manager.io/v1, kind: Certificate, metadata: { name: web, namespace: prod }, spec: { secretName: keys } }',
    ],
    [
      '{ apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: { name: web, namespace: prod }, spec: { target: { name: keys } } }',
    ],
  ])('a custom resource may create a Secret or ConfigMap with the name that it mentions: %s', (yaml) => {
    expect([
      made('Secret', 'keys', yaml),
      made('ConfigMap', 'keys', yaml),
      made('ServiceAccount', 'keys', yaml),
    ]).toEqual([true, true, false]);
  });

  test.each([
    [
      'storageClassName',
      '{ apiVersion: v1, kind: PersistentVolume, metadata: { name: disk-0 }, spec: { storageClassName: manual } }',
    ],
    [
      'the beta annotation',
      '{ apiVersion: v1, kind: PersistentVolume, metadata: { name: disk-0, annotations: { volume.beta.kubernetes.io/storage-class: manual } }, spec: {} }',
    ],
  ])('no StorageClass object is needed for a class that a PersistentVolume names in %s', (_, yaml) => {
    expect([made('StorageClass', 'manual', yaml), made('StorageClass', 'fast', yaml)]).toEqual([true, false]);
  });

  test('a built-in object, or a custom resource in another namespace, is not assumed to create a Secret', () => {
    expect(
      made('Secret', 'keys', '{ apiVersion: apps/v1, kind: Deployment, metadata: { name: keys, namespace: prod } }'),
    ).toBe(false);
    expect(
      made('Secret', 'keys', '{ apiVersion: v1, kind: ConfigMap, metadata: { name: keys, namespace: prod } }'),
    ).toBe(false);
    expect(
      made(
        'Secret',
        'keys',
        '{ apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: { name: keys, namespace: stage } }',
      ),
    ).toBe(false);
  });
});

describe('detecting misspelt object names', () => {
  test.each([
    ['config', 'confg', true],
    ['settings', 'setings', true],
    ['configuration', 'confguraton', true],
    ['config', 'secret', false],
    // Short words and numbers tell objects apart.
    ['dev', 'dr', false],
    ['node1', 'node2', false],
  ])('given %j and %j, the typo check returns %s', (word, other, slip) => {
    expect(isTypoOf(word, other)).toBe(slip);
    expect(isTypoOf(other, word)).toBe(slip);
  });

  test.each([
    ['redis-config', 'redisconfig', true],
    ['redis-config', 'redis-confg', true],
    ['redis-config', 'rdis-confg', false],
    ['redis-config', 'redis-secret', false],
  ])('given the names %j and %j, the check for nearly equal names returns %s', (name, other, nearly) =>
    expect(isSimilarName(name, other)).toBe(nearly),
  );

  describe('when a reference names a ConfigMap that does not exist', () => {
    /** By what the first set refers to as `name`, where a ConfigMap `there` is rendered. */
    function meant(
      name: string,
      there: string,
      change: (s: ReturnType<typeof validSet>) => void = () => undefined,
    ): string | undefined {
      const s = validSet();
      s.container.envFrom = [{ configMapRef: { name } }];
      s.objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: there, namespace: 'prod' } });
      change(s);
      return intendedName(
        { kind: 'ConfigMap', name } as Parameters<typeof intendedName>[0],
        new ObjectSet(s.objects).sets[0],
      );
    }

    test('suggests a ConfigMap with nearly the same name, unless a StatefulSet already uses it', () => {
      expect(meant('web-confg', 'web-config')).toBe('web-config');
      expect(meant('webconfig', 'web-config')).toBe('web-config');
      expect(
        meant('web-confg', 'web-config', ({ container }) =>
          container.envFrom.push({ configMapRef: { name: 'web-config' } }),
        ),
      ).toBeUndefined();
    });

    test('suggests no ConfigMap with a clearly different name or in another namespace', () => {
      expect(meant('web-secrets', 'web-config')).toBeUndefined();
      expect(
        meant('web-confg', 'web-config', ({ objects }) => {
          objects[objects.length - 1].metadata.namespace = 'stage';
        }),
      ).toBeUndefined();
    });
  });
});

describe('looking up objects in a set of manifests', () => {
  function object(apiVersion: string | undefined, kind: string, name: string, namespace?: string, spec: any = {}) {
    return { apiVersion, kind, metadata: { name, namespace }, spec };
  }

  test('finds an object by kind, namespace and name, and ignores the same kind in another API group', () => {
    const knative = object('serving.knative.dev/v1', 'Service', 'web', 'prod');
    const core = object('v1', 'Service', 'web', 'prod');
    const all = new ObjectSet([knative, core]);
    expect([all.find('Service', 'prod', 'web'), all.find('Service', 'stage', 'web'), all.services]).toEqual([
      core,
      undefined,
      [core],
    ]);
    expect(all.findAnywhere('Service', 'web')).toEqual([core]);
  });

  test('finds the objects with a given name in all namespaces', () => {
    const [a, b] = ['a', 'b'].map((namespace) => object('v1', 'ConfigMap', 'x', namespace));
    expect(new ObjectSet([a, b]).findAnywhere('ConfigMap', 'x')).toEqual([a, b]);
    expect(new ObjectSet([a, b]).findAnywhere('ConfigMap', 'y')).toEqual([]);
  });

  test('returns at most four objects from a search of all namespaces, plus the one without a namespace', () => {
    const many = [...'abcdefgh'].map((namespace) => object('v1', 'ConfigMap', 'x', namespace));
    const bare = object('v1', 'ConfigMap', 'x');
    expect(new ObjectSet([...many, bare]).findAnywhere('ConfigMap', 'x').map(namespaceOf)).toEqual([
      'a',
      'b',
      'c',
      'd',
      '',
    ]);
  });

  test('treats two objects as the same if their API group, kind, namespace and name are equal', () => {
    expect(identityOf(object('apps/v1', 'Deployment', 'x', 'p'))).toBe(
      identityOf(object('apps/v1beta1', 'Deployment', 'x', 'p')),
    );
    const identities = [
      object('apps/v1', 'Deployment', 'x', 'p'),
      object('apps/v1', 'Deployment', 'x'),
      object('example.com/v1', 'Deployment', 'x', 'p'),
      object('apps/v1', 'DaemonSet', 'x', 'p'),
    ].map(identityOf);
    expect(new Set(identities).size).toBe(4);
    expect(identityOf(object('v1', 'Namespace', 'x', 'p'))).toBe(identityOf(object('v1', 'Namespace', 'x')));
    expect([{}, null, { kind: 'X' }, { metadata: { name: 'x' } }].map(identityOf)).toEqual([
      undefined,
      undefined,
      undefined,
      undefined,
    ]);
  });

  test('matches Services and PodDisruptionBudgets with StatefulSets by selector, within one namespace', () => {
    const { objects, service, budget, set } = validSet();
    const all = new ObjectSet([
      ...objects,
      object('v1', 'Service', 'other', 'prod', { selector: { app: 'x' } }),
      object('v1', 'Service', 'away', 'stage', { selector: { app: 'web' } }),
    ]);
    expect(all.servicesSelecting('prod', { app: 'web', tier: 'x' })).toEqual([service]);
    expect(all.budgetsSelecting(all.sets[0])).toEqual([budget]);
    expect(all.setsSelectedBy('prod', { matchLabels: { app: 'web' } }).map((view) => view.object)).toEqual([set]);
    expect(all.setsSelectedBy('stage', { matchLabels: { app: 'web' } })).toEqual([]);
    expect(all.setsServedBy('prod', { app: 'web' }).map(({ name }) => name)).toEqual(['web']);
    expect(all.setsServedBy('prod', { app: 'web', tier: 'x' })).toEqual([]);
  });

  test('finds a HorizontalPodAutoscaler by its target', () => {
    const hpa = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'h', 'prod', {
      scaleTargetRef: { kind: 'StatefulSet', name: 'web' },
    });
    const all = new ObjectSet([hpa]);
    expect([
      all.autoscalerOf('HorizontalPodAutoscaler', 'prod', 'web')?.object,
      all.autoscalerOf('HorizontalPodAutoscaler', 'prod', 'db'),
    ]).toEqual([hpa, undefined]);
  });

  test('treats a missing namespace, or one that is not a string, as the empty string', () => {
    expect([{}, { metadata: { namespace: 5 } }, { metadata: { namespace: 'prod' } }].map(namespaceOf)).toEqual([
      '',
      '',
      'prod',
    ]);
  });
});

describe('the range of ordinals of a StatefulSet', () => {
  function range(spec: any, annotations?: any) {
    const s = validSet();
    Object.assign(s.set.spec, spec);
    s.set.metadata.annotations = annotations;
    return ordinalRange(new ObjectSet(s.objects).sets[0]);
  }

  test('begins at ordinals.start and has one ordinal for each replica', () => {
    expect(range({ replicas: 3 })).toEqual({ first: 0, last: 2 });
    expect(range({ replicas: 3, ordinals: { start: 5 } })).toEqual({ first: 5, last: 7 });
  });

  test('uses the maximum of the replica range in the annotation if replicas is not set', () => {
    expect(range({ replicas: undefined }, { 'cdk8s-stateful.dev/replicas': '2-4' })).toEqual({ first: 0, last: 3 });
  });

  test('is unknown if no number of replicas is given, or if it is zero', () => {
    expect([range({ replicas: undefined }), range({ replicas: 0 })]).toEqual([undefined, undefined]);
  });
});

describe('classifying workloads other than StatefulSets', () => {
  const workload = (object: any) => ({ object, namespace: '', labels: {}, podLabels: {}, bare: false });

  test('a workload counts as a workload of its own unless it has an owner reference', () => {
    const owned = (ownerReferences?: any[]) => isIndependent(workload({ metadata: { ownerReferences } }));
    expect([isIndependent(workload({})), owned([]), owned([{}])]).toEqual([true, true, false]);
  });

  test('messages name a workload by its kind and name', () => {
    expect([title(workload({ kind: 'Job', metadata: { name: 'x' } })), title(workload({ kind: 'Job' }))]).toEqual([
      'Job x',
      'Job ',
    ]);
  });

  test('a workload counts as scaled down only if replicas is the number 0', () => {
    const replicas = (value: unknown) => isScaledToZero(workload({ spec: { replicas: value } }));
    expect([replicas(0), replicas(1), replicas(null), replicas('0'), isScaledToZero(workload({}))]).toEqual([
      true,
      false,
      false,
      false,
      false,
    ]);
  });

  test("a workload with the helm.sh/hook annotation counts as a workload of its own, unless it runs only in helm test or while the release's objects do not exist", () => {
    const hook = (value: unknown) => workload({ metadata: { annotations: { 'helm.sh/hook': value } } });
    expect(
      ['test', 'test-success', 'pre-install, post-delete', 'post-upgrade', 'test,post-install', '', undefined].map(
        (value) => [isHook(hook(value)), isTestOnlyHook(hook(value)), isIndependent(hook(value))],
      ),
    ).toEqual([
      [true, true, false],
      [true, true, false],
      [true, true, false],
      [true, false, true],
      [true, false, true],
      [false, false, true],
      [false, false, true],
    ]);
  });
});

describe('the number of replicas of a StatefulSet', () => {
  function counts(spec: any, annotations?: any, hpa?: any) {
    const s = validSet();
    Object.assign(s.set.spec, spec);
    s.set.metadata.annotations = annotations;
    if (hpa) {
      s.objects.push({
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: 'h', namespace: 'prod' },
        spec: { ...hpa, scaleTargetRef: { kind: 'StatefulSet', name: 'web' } },
      });
    }
    const [set] = new ObjectSet(s.objects).sets;
    return [fewest(set), most(set)];
  }

  test('has its minimum and maximum from the HorizontalPodAutoscaler, the range in the annotation, or replicas', () => {
    expect(counts({ replicas: 3 })).toEqual([3, 3]);
    expect(counts({ replicas: undefined })).toEqual([1, 1]);
    expect(counts({ replicas: undefined }, undefined, { minReplicas: 2, maxReplicas: 9 })).toEqual([2, 9]);
    expect(counts({ replicas: undefined }, undefined, { maxReplicas: 9 })).toEqual([1, 9]);
    expect(counts({ replicas: undefined }, { 'cdk8s-stateful.dev/replicas': '3-5' })).toEqual([3, 5]);
    expect(counts({ replicas: 3 }, undefined, { minReplicas: 'x', maxReplicas: 'y' })).toEqual([1, 3]);
  });

  test('must be an integer, not a string or a fraction', () => {
    expect([integer(3), integer('3'), integer(1.5), integer(null)]).toEqual([3, undefined, undefined, undefined]);
  });
});

describe('the indexes of selectors and labels', () => {
  const COUNT = 1000;
  const numbers = Array.from({ length: COUNT }, (_, i) => i);
  const labels = (i: number) => ({ app: 'db', name: `s${i}` });
  /** Ways to ask for the pods of one set among many that share `app: db`. */
  const SELECTORS: Record<string, (i: number) => object> = {
    'one label': (i) => ({ matchLabels: { name: `s${i}` } }),
    'a label that all pods share and a unique one': (i) => ({ matchLabels: { app: 'db', name: `s${i}` } }),
    'In': (i) => ({ matchExpressions: [{ key: 'name', operator: 'In', values: [`s${i}`, 's-other'] }] }),
    'a label that all pods share and an In expression': (i) => ({
      matchLabels: { app: 'db' },
      matchExpressions: [{ key: 'name', operator: 'In', values: [`s${i}`] }],
    }),
    'a label and a NotIn expression': (i) => ({
      matchLabels: { name: `s${i}` },
      matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web'] }],
    }),
  };

  describe.each(Object.entries(SELECTORS))('given a thousand selectors, each with %s', (_, selector) => {
    test('a lookup by the labels of a pod returns only the one selector that matches', () => {
      const index = new SelectorIndex(numbers, selector, () => 'prod');
      expect(index.candidates('prod', labels(7))).toEqual([7]);
      expect(index.candidates('stage', labels(7))).toEqual([]);
    });

    test('a lookup by selector returns only the one pod that matches', () => {
      const index = new LabelIndex(numbers, labels, () => ['prod']);
      expect(index.candidates('prod', selector(7))).toEqual([7]);
      expect(index.selectedBy('prod', selector(7))).toEqual([7]);
      expect(index.selectedBy('stage', selector(7))).toEqual([]);
    });
  });

  test('find the same matches as a linear search for every combination of labels and expressions', () => {
    const pods = [{}, { a: '1' }, { a: '2' }, { a: '1', b: '1' }, { b: '1' }, { b: 1 }];
    const expressions = ['a', 'b'].flatMap((key) => [
      { key, operator: 'In', values: ['1', '2', '1'] },
      { key, operator: 'In', values: [] },
      { key, operator: 'NotIn', values: ['1'] },
      { key, operator: 'Exists' },
      { key, operator: 'DoesNotExist' },
      { key, operator: 'in', values: ['1'] },
    ]);
    const lists = [[], ...expressions.flatMap((first) => [[first], ...expressions.map((second) => [first, second])])];
    const both = [undefined, { a: '1' }, { b: '1' }, { a: '1', b: '1' }].flatMap((matchLabels) =>
      lists.map((matchExpressions) => ({ matchLabels, matchExpressions })),
    );
    const selectors = [undefined, null, {}, ...both] as any[];
    const byLabels = new LabelIndex(
      pods,
      (pod) => pod,
      () => ['prod'],
    );
    const bySelectors = new SelectorIndex(
      selectors,
      (selector) => selector,
      () => 'prod',
    );
    for (const selector of selectors) {
      expect(new Set(byLabels.selectedBy('prod', selector))).toEqual(
        new Set(pods.filter((pod) => selects(selector, pod))),
      );
    }
    for (const pod of pods) {
      const found = bySelectors.candidates('prod', pod).filter((selector) => selects(selector, pod));
      expect(found.length).toBe(new Set(found).size);
      expect(new Set(found)).toEqual(new Set(selectors.filter((selector) => selects(selector, pod))));
    }
  });
});

describe('reading a StatefulSet manifest', () => {
  function view(change: (s: ReturnType<typeof validSet>) => void = () => undefined) {
    const s = validSet();
    change(s);
    return new ObjectSet(s.objects).sets[0];
  }

  test('links the StatefulSet to its Services, its PodDisruptionBudgets and its autoscaler', () => {
    const s = validSet();
    const [set] = new ObjectSet(s.objects).sets;
    expect([set.service, set.services, set.budgets, set.autoscaler]).toEqual([
      s.service,
      [s.service],
      [s.budget],
      undefined,
    ]);
  });

  test('uses the defaults of the Kubernetes API for omitted fields', () => {
    const set = view(({ set: { spec } }) =>
      ['replicas', 'ordinals', 'podManagementPolicy'].forEach((field) => delete spec[field]),
    );
    expect([set.replicas, set.replicasWritten, set.start, set.last, set.parallel]).toEqual([1, false, 0, 0, false]);
  });

  test('derives the names of pods and PVCs from the name of the StatefulSet and ordinals.start', () => {
    const set = view(({ set: object }) => {
      object.spec.ordinals = { start: 4 };
    });
    expect([
      set.start,
      set.last,
      set.podName(4),
      set.claimName('data', 4),
      set.claimNameAt(0),
      set.claimNameAt(9),
    ]).toEqual([4, 6, 'web-4', 'data-web-4', 'data', '']);
  });

  test('lists main containers before init containers, and marks the init containers that are sidecars', () => {
    const { containers } = view(({ pod }) => {
      pod.initContainers = [{ name: 'i' }, { name: 's', restartPolicy: 'Always' }];
    });
    expect(
      containers.map(({ container, init, sidecar, path }) => [container.name, init, sidecar, path.slice(-2).join()]),
    ).toEqual([
      ['web', false, false, 'containers,0'],
      ['i', true, false, 'initContainers,0'],
      ['s', true, true, 'initContainers,1'],
    ]);
  });

  test('reads the quorum, the bootstrap mode and the replica range from annotations', () => {
    const set = view(({ set: object }) => {
      object.metadata.annotations = {
        'cdk8s-stateful.dev/members': 'quorum',
        'cdk8s-stateful.dev/bootstrap': 'together, 3',
        'cdk8s-stateful.dev/replicas': '3-5',
      };
    });
    expect([set.quorum, set.bootstrapTogether, set.range]).toEqual([true, true, [3, 5]]);
    expect([view().quorum, view().bootstrapTogether, view().range]).toEqual([false, false, undefined]);
  });

  test('treats fields of the wrong type as absent', () => {
    const set = new ObjectSet([
      {
        kind: 'StatefulSet',
        metadata: 5,
        spec: { template: 'x', selector: 7, serviceName: [], volumeClaimTemplates: {}, replicas: 'three' },
      },
    ]).sets[0];
    expect([
      set.name,
      set.namespace,
      set.serviceName,
      set.selector,
      set.containers,
      set.claims,
      set.volumes,
      set.replicas,
      set.services,
    ]).toEqual(['', '', undefined, undefined, [], [], [], 1, []]);
  });
});

describe('the findings about a missing PodDisruptionBudget and missing topology spread', () => {
  const found = (change: (s: any) => void) =>
    [pdbPresent, spreadPresent]
      .flatMap((rule) =>
        afterChange(rule, (s) => {
          s.objects.pop();
          delete s.pod.topologySpreadConstraints;
          change(s);
        }),
      )
      .map(({ severity }) => severity);

  const METRICS = 'registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.20.0';
  const AGENT = 'victoriametrics/vmagent:v1.96.0';

  test.each([
    ['kube-state-metrics shards by pod name', METRICS, ['--pod=$(POD_NAME)', '--pod-namespace=$(POD_NAMESPACE)']],
    [
      'kube-state-metrics gets its shard number from a shell',
      METRICS,
      ['sh', '-c', 'exec /kube-state-metrics --total-shards=3 --shard=${HOSTNAME##*-}'],
    ],
    [
      'vmagent shards by pod name',
      AGENT,
      ['-promscrape.cluster.membersCount=3', '-promscrape.cluster.memberNum=$(POD_NAME)'],
    ],
  ])('have only the severity info if %s, because no pod can replace another', (_, image, args) => {
    expect(
      found(({ container }) => {
        Object.assign(container, { image, args });
      }),
    ).toEqual(['info', 'info']);
  });

  test.each([
    ['all pods handle the same shard', METRICS, ['--shard=0', '--total-shards=2']],
    ['the pods are not sharded', METRICS, ['--port=8080']],
    [
      'two pods handle each shard',
      AGENT,
      ['-promscrape.cluster.memberNum=$(POD_NAME)', '-promscrape.cluster.replicationFactor=2'],
    ],
    ['the sharding flag is passed to an unknown program', 'example/db:1', ['--pod=$(POD_NAME)']],
  ])('are warnings if %s', (_, image, args) => {
    expect(
      found(({ container }) => {
        Object.assign(container, { image, args });
      }),
    ).toEqual(['warning', 'warning']);
  });

  test('are infos if each Prometheus pod keeps its own hashmod shard, and warnings if all keep the same one', () => {
    const prometheus = (regex: string) =>
      found(({ objects, container, pod }) => {
        const config = `relabel_configs: [{ source_labels: [__address__], modulus: 3, target_label: __tmp, action: hashmod }, { source_labels: [__tmp], regex: ${regex}, action: keep }]`;
        objects.push({
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'config', namespace: 'prod' },
          data: { 'prometheus.yml': config },
        });
        pod.volumes = [{ name: 'config', configMap: { name: 'config' } }];
        container.image = 'prom/prometheus:v3.5.0';
      });
    expect([prometheus('$(SHARD)'), prometheus('0')]).toEqual([
      ['info', 'info'],
      ['warning', 'warning'],
    ]);
  });
});

describe('reading the update strategy of a StatefulSet', () => {
  function of(spec: any, quorum = false) {
    const s = validSet();
    Object.assign(s.set.spec, spec);
    if (quorum) s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
    return new ObjectSet(s.objects).sets[0];
  }
  const rolling = (rollingUpdate: any) => ({ updateStrategy: { type: 'RollingUpdate', rollingUpdate } });

  test('the defaults are RollingUpdate and OrderedReady', () => {
    expect([rolls(of({ updateStrategy: undefined })), rolls(of({ updateStrategy: { type: 'OnDelete' } }))]).toEqual([
      true,
      false,
    ]);
    expect([ordered(of({ podManagementPolicy: undefined })), ordered(of({ podManagementPolicy: 'Parallel' }))]).toEqual(
      [true, false],
    );
  });

  test('a partition counts only if it is an integer and the strategy is RollingUpdate', () => {
    expect([
      partition(of(rolling({ partition: 2 }))),
      partition(of(rolling({ partition: '2' }))),
      partition(of({ updateStrategy: { type: 'OnDelete', rollingUpdate: { partition: 2 } } })),
    ]).toEqual([2, 0, 0]);
  });

  test('a percentage in maxUnavailable is rounded down, but to at least one pod', () => {
    const taken = (maxUnavailable: any) => podsUpdatedAtOnce(of({ replicas: 5, ...rolling({ maxUnavailable }) }));
    expect([taken(undefined), taken(2), taken('50%'), taken('1%'), taken('x')]).toEqual([1, 2, 2, 1, 1]);
  });

  test('maxUnavailable breaks a quorum only if the Kubernetes version applies it and it exceeds the tolerated failures', () => {
    const taken = (maxUnavailable: any, minor: number, quorum = true) =>
      updateCanLoseQuorum(of({ replicas: 3, ...rolling({ maxUnavailable }) }, quorum), minor);
    expect([taken(2, 35), taken(2, 34), taken(1, 35), taken(2, 35, false)]).toEqual([true, false, false, false]);
  });

  test('a valid maxUnavailable is a positive integer or a percentage from 1% to 100%', () => {
    expect([1, 5, '1%', '100%', 0, -1, '0%', '101%', '5', 1.5, null].map(isMaxUnavailable)).toEqual([
      true,
      true,
      true,
      true,
      false,
      false,
      false,
      false,
      false,
      false,
      false,
    ]);
  });
});

describe('finding workloads by selector', () => {
  const template = (labels: any) => ({ metadata: { labels } });
  const of = (kind: string, name: string, spec: any, metadata: any = {}) => ({
    kind,
    metadata: { name, namespace: 'prod', ...metadata },
    spec,
  });

  const all = new ObjectSet([
    ...validSet().objects,
    of('Deployment', 'api', { template: template({ app: 'api', tier: 'front' }) }),
    of('CronJob', 'cron', { jobTemplate: { spec: { template: template({ app: 'cron' }) } } }),
    of('Pod', 'bare', {}, { labels: { app: 'web' } }),
    of('Pod', 'owned', {}, { labels: { app: 'api' }, ownerReferences: [{ kind: 'ReplicaSet' }] }),
  ]);
  const selected = (selector: any, namespace = 'prod') => workloadsOf(all).selectedBy(namespace, selector).map(title);

  test('matches labels and expressions within one namespace', () => {
    expect(selected({ matchLabels: { app: 'web' } })).toEqual(['StatefulSet web', 'Pod bare']);
    expect(selected({ matchLabels: { app: 'web' } }, 'stage')).toEqual([]);
    expect(selected({ matchExpressions: [{ key: 'app', operator: 'In', values: ['api', 'cron'] }] })).toEqual([
      'Deployment api',
      'Pod owned',
      'CronJob cron',
    ]);
    expect(selected({ matchExpressions: [{ key: 'tier', operator: 'Exists' }] })).toEqual(['Deployment api']);
    expect(selected({ matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web', 'api'] }] })).toEqual([
      'CronJob cron',
    ]);
  });

  test('can search all namespaces for a matching StatefulSet', () => {
    expect(workloadsOf(all).firstSetAnywhere({ matchLabels: { app: 'web' } })?.name).toBe('web');
    expect(workloadsOf(all).firstSetAnywhere({ matchLabels: { app: 'api' } })).toBeUndefined();
  });

  test('treats a Pod without an owner as a workload of its own, but not a Pod with an owner', () => {
    const pods = workloadsOf(all)
      .selectedBy('prod', {})
      .filter(({ object }) => object.kind === 'Pod');
    expect(pods.map((pod) => [pod.object.metadata.name, isIndependent(pod), pod.bare])).toEqual([
      ['bare', true, true],
      ['owned', false, false],
    ]);
  });

  test('normalizes a selector whose fields have the wrong types', () => {
    expect(cleaned(null)).toEqual({ matchLabels: {}, matchExpressions: [] });
    expect(cleaned({ matchLabels: [], matchExpressions: [null, { key: 5, operator: 'In', values: 'x' }] })).toEqual({
      matchLabels: {},
      matchExpressions: [
        { key: 'undefined', operator: 'undefined', values: [] },
        { key: '5', operator: 'In', values: [] },
      ],
    });
  });
});
