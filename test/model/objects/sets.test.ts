import { acknowledged } from '../../../src/model/objects/acknowledged';
import { betterBudget, verdictOn } from '../../../src/model/objects/budget-verdict';
import { budgetViews, setsByNamespace } from '../../../src/model/objects/budget-view';
import { isDeclared } from '../../../src/model/objects/declared';
import { intendedSet } from '../../../src/model/objects/intended-set';
import { isCreatedElsewhere } from '../../../src/model/objects/made-objects';
import { intendedName, isSimilarName, isTypoOf } from '../../../src/model/objects/misspelt-names';
import { identityOf, namespaceOf, ObjectSet } from '../../../src/model/objects/object-set';
import { ordinalRange } from '../../../src/model/objects/ordinal-range';
import { isHook, isIndependent, isParked, isTestOnlyHook, title } from '../../../src/model/objects/other-workloads';
import { RequiredObject } from '../../../src/model/objects/references';
import { fewest, integer, most } from '../../../src/model/objects/scale';
import { LabelIndex, SelectorIndex } from '../../../src/model/objects/selector-index';
import {
  isMaxUnavailable,
  ordered,
  partition,
  rolls,
  takenDown,
  takesQuorum,
} from '../../../src/model/objects/update-strategy';
import { cleaned, workloadsOf } from '../../../src/model/objects/workloads';
import { selects } from '../../../src/model/values/selector';
import { pdbPresent } from '../../../src/rules/disruption/pdb-present';
import { spreadPresent } from '../../../src/rules/disruption/spread-present';
import { afterChange, parse, validSet } from '../../rules/harness';
import { db, rendered } from '../../support';

describe('acknowledged', () => {
  const IGNORE = 'cdk8s-stateful.dev/ignore';

  test('a reason stands on a separate line behind the id', () => {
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

describe('budget verdict', () => {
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
  ])('%j of %d members, a quorum: %s: %s', (spec, replicas, quorum, outcome) => {
    expect(verdict(spec, replicas, quorum).outcome).toBe(outcome);
  });

  test('numbers and words of the verdict are those of the budget', () => {
    expect(verdict({ minAvailable: '50%' })).toMatchObject({
      pods: 3,
      desired: 2,
      allowed: 1,
      value: '50%',
      path: ['spec', 'minAvailable'],
      written: 'minAvailable is "50%"',
    });
  });

  test('what to write instead fits the set', () => {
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

describe('budget view', () => {
  function view(change: (s: ReturnType<typeof validSet>) => void = () => undefined) {
    const s = validSet();
    change(s);
    return budgetViews(new ObjectSet(s.objects))[0];
  }

  test('a budget knows the sets and the other workloads that it selects', () => {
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

  test('a selector that is empty selects everything, one that is missing nothing', () => {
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

  test('a budget that selects nothing was meant for the set of its name, or for the one of another namespace that it would select', () => {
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

  test('sets are listed by their namespace', () => {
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

  test('no verdict is given on pods of other workloads, and on both fields or none', () => {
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

describe('declared', () => {
  const declared = (objects: any[]) => isDeclared(new ObjectSet(objects).sets[0]);

  test('a set that a construct declared is known by its label, YAML from elsewhere is not', () => {
    expect(declared(Object.values(rendered(db().chart)))).toBe(true);
    expect(declared(validSet().objects)).toBe(false);
  });

  test('labels that are junk tell nothing', () => {
    const { set, objects } = validSet();
    set.metadata.labels = 'cdk8s';
    expect(declared(objects)).toBe(false);
  });
});

describe('intended set', () => {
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

  test('the set with which a selector shares a label of its own was meant, and what is missing keeps it away', () => {
    expect(meant({ app: 'web', component: 'db' }, { app: 'web' })).toEqual({ web: { component: 'db' } });
  });

  test('a label that all of an application share means no set', () => {
    expect(
      meant(
        { 'app.kubernetes.io/part-of': 'shop', 'component': 'db' },
        { 'app.kubernetes.io/part-of': 'shop', 'app': 'web' },
      ),
    ).toBeUndefined();
  });

  test('a state that a program writes on running pods is not missing', () => {
    expect(meant({ app: 'web', role: 'master' }, { app: 'web' })).toBeUndefined();
  });

  test('another value of a label means the set that is called like the selecting object', () => {
    expect(meant({ app: 'redis' }, { app: 'web' })).toBeUndefined();
    expect(meant({ app: 'redis' }, { app: 'web' }, true)).toEqual({ web: { app: 'redis' } });
  });

  test('pods that carry all of it are not meant by a slip', () => {
    expect(meant({ app: 'web' }, { app: 'web' })).toBeUndefined();
  });
});

describe('made objects', () => {
  const made = (kind: RequiredObject['kind'], name: string, yaml = '') =>
    isCreatedElsewhere(new ObjectSet([...validSet().objects, ...parse(yaml)]), 'prod', {
      kind,
      name,
      keys: [],
      path: [],
    });

  test('the API server makes some objects by itself', () => {
    expect([
      made('ServiceAccount', 'default'),
      made('ServiceAccount', 'web'),
      made('PriorityClass', 'system-node-critical'),
      made('PriorityClass', 'high'),
      made('ConfigMap', 'kube-root-ca.crt'),
    ]).toEqual([true, false, true, false, true]);
  });

  test('a set makes its claims', () => {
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
  ])('a custom resource makes a Secret: %s', (yaml) => {
    expect([
      made('Secret', 'keys', yaml),
      made('ConfigMap', 'keys', yaml),
      made('ServiceAccount', 'keys', yaml),
    ]).toEqual([true, true, false]);
  });

  test.each([
    [
      'the field',
      '{ apiVersion: v1, kind: PersistentVolume, metadata: { name: disk-0 }, spec: { storageClassName: manual } }',
    ],
    [
      'the older annotation',
      '{ apiVersion: v1, kind: PersistentVolume, metadata: { name: disk-0, annotations: { volume.beta.kubernetes.io/storage-class: manual } }, spec: {} }',
    ],
  ])('a class that a volume made by hand carries in %s needs no object', (_, yaml) => {
    expect([made('StorageClass', 'manual', yaml), made('StorageClass', 'fast', yaml)]).toEqual([true, false]);
  });

  test('an object of the API itself, and a resource of another namespace, make nothing', () => {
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

describe('misspelt names', () => {
  test.each([
    ['config', 'confg', true],
    ['settings', 'setings', true],
    ['configuration', 'confguraton', true],
    ['config', 'secret', false],
    // Short words and numbers tell objects apart.
    ['dev', 'dr', false],
    ['node1', 'node2', false],
  ])('%j for %j is a slip: %s', (word, other, slip) => {
    expect(isTypoOf(word, other)).toBe(slip);
    expect(isTypoOf(other, word)).toBe(slip);
  });

  test.each([
    ['redis-config', 'redisconfig', true],
    ['redis-config', 'redis-confg', true],
    ['redis-config', 'rdis-confg', false],
    ['redis-config', 'redis-secret', false],
  ])('%j and %j are nearly one name: %s', (name, other, nearly) => expect(isSimilarName(name, other)).toBe(nearly));

  describe('the object that a reference was to name', () => {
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

    test('has nearly its name, and is referred to by no set', () => {
      expect(meant('web-confg', 'web-config')).toBe('web-config');
      expect(meant('webconfig', 'web-config')).toBe('web-config');
      expect(
        meant('web-confg', 'web-config', ({ container }) =>
          container.envFrom.push({ configMapRef: { name: 'web-config' } }),
        ),
      ).toBeUndefined();
    });

    test('is none of another name or another namespace', () => {
      expect(meant('web-secrets', 'web-config')).toBeUndefined();
      expect(
        meant('web-confg', 'web-config', ({ objects }) => {
          objects[objects.length - 1].metadata.namespace = 'stage';
        }),
      ).toBeUndefined();
    });
  });
});

describe('object set', () => {
  function object(apiVersion: string | undefined, kind: string, name: string, namespace?: string, spec: any = {}) {
    return { apiVersion, kind, metadata: { name, namespace }, spec };
  }

  test('objects are found by kind, namespace and name, and a kind of another API group is another kind', () => {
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

  test('an object is found in whatever namespace it is', () => {
    const [a, b] = ['a', 'b'].map((namespace) => object('v1', 'ConfigMap', 'x', namespace));
    expect(new ObjectSet([a, b]).findAnywhere('ConfigMap', 'x')).toEqual([a, b]);
    expect(new ObjectSet([a, b]).findAnywhere('ConfigMap', 'y')).toEqual([]);
  });

  test('of many in many namespaces a few are enough, and the one without a namespace', () => {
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

  test('two objects are one to the API server if group, kind, namespace and name are the same', () => {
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

  test('Services, budgets and sets are found by what selects what, within a namespace', () => {
    const { objects, service, budget, set } = validSet();
    const all = new ObjectSet([
      ...objects,
      object('v1', 'Service', 'other', 'prod', { selector: { app: 'x' } }),
      object('v1', 'Service', 'away', 'stage', { selector: { app: 'web' } }),
    ]);
    expect(all.servicesSelecting('prod', { app: 'web', tier: 'x' })).toEqual([service]);
    expect(all.budgetsSelecting('prod', { app: 'web' })).toEqual([budget]);
    expect(all.setsSelectedBy('prod', { matchLabels: { app: 'web' } }).map((view) => view.object)).toEqual([set]);
    expect(all.setsSelectedBy('stage', { matchLabels: { app: 'web' } })).toEqual([]);
    expect(all.setsServedBy('prod', { app: 'web' }).map(({ name }) => name)).toEqual(['web']);
    expect(all.setsServedBy('prod', { app: 'web', tier: 'x' })).toEqual([]);
  });

  test('an autoscaler is found by its target', () => {
    const hpa = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'h', 'prod', {
      scaleTargetRef: { kind: 'StatefulSet', name: 'web' },
    });
    const all = new ObjectSet([hpa]);
    expect([all.autoscalerOf('StatefulSet', 'prod', 'web'), all.autoscalerOf('StatefulSet', 'prod', 'db')]).toEqual([
      hpa,
      undefined,
    ]);
  });

  test('a namespace that is omitted or no text is the empty one', () => {
    expect([{}, { metadata: { namespace: 5 } }, { metadata: { namespace: 'prod' } }].map(namespaceOf)).toEqual([
      '',
      '',
      'prod',
    ]);
  });
});

describe('ordinal range', () => {
  function range(spec: any, annotations?: any) {
    const s = validSet();
    Object.assign(s.set.spec, spec);
    s.set.metadata.annotations = annotations;
    return ordinalRange(new ObjectSet(s.objects).sets[0]);
  }

  test('ordinals run from the start, as many as there are replicas', () => {
    expect(range({ replicas: 3 })).toEqual({ first: 0, last: 2 });
    expect(range({ replicas: 3, ordinals: { start: 5 } })).toEqual({ first: 5, last: 7 });
  });

  test('a declared range counts with its most', () => {
    expect(range({ replicas: undefined }, { 'cdk8s-stateful.dev/replicas': '2-4' })).toEqual({ first: 0, last: 3 });
  });

  test('nobody can tell where the number is written nowhere, or the set is scaled to zero', () => {
    expect([range({ replicas: undefined }), range({ replicas: 0 })]).toEqual([undefined, undefined]);
  });
});

describe('other workloads', () => {
  const workload = (object: any) => ({ object, namespace: '', labels: {}, bare: false });

  test('a workload stands for itself unless another object owns it', () => {
    const owned = (ownerReferences?: any[]) => isIndependent(workload({ metadata: { ownerReferences } }));
    expect([isIndependent(workload({})), owned([]), owned([{}])]).toEqual([true, true, false]);
  });

  test('a message calls it by kind and name', () => {
    expect([title(workload({ kind: 'Job', metadata: { name: 'x' } })), title(workload({ kind: 'Job' }))]).toEqual([
      'Job x',
      'Job ',
    ]);
  });

  test('it is parked where it says that it has no pods', () => {
    const replicas = (value: unknown) => isParked(workload({ spec: { replicas: value } }));
    expect([replicas(0), replicas(1), replicas(null), replicas('0'), isParked(workload({}))]).toEqual([
      true,
      false,
      false,
      false,
      false,
    ]);
  });

  test('a hook of Helm is one by its annotation, and stands apart where it never runs beside the set but for a test', () => {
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

describe('scale', () => {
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

  test('the fewest and the most members are those of the autoscaler, of the declared range, or the replicas', () => {
    expect(counts({ replicas: 3 })).toEqual([3, 3]);
    expect(counts({ replicas: undefined })).toEqual([1, 1]);
    expect(counts({ replicas: undefined }, undefined, { minReplicas: 2, maxReplicas: 9 })).toEqual([2, 9]);
    expect(counts({ replicas: undefined }, undefined, { maxReplicas: 9 })).toEqual([1, 9]);
    expect(counts({ replicas: undefined }, { 'cdk8s-stateful.dev/replicas': '3-5' })).toEqual([3, 5]);
    expect(counts({ replicas: 3 }, undefined, { minReplicas: 'x', maxReplicas: 'y' })).toEqual([1, 3]);
  });

  test('an integer is one without quotes', () => {
    expect([integer(3), integer('3'), integer(1.5), integer(null)]).toEqual([3, undefined, undefined, undefined]);
  });
});

describe('selector index', () => {
  const COUNT = 1000;
  const numbers = Array.from({ length: COUNT }, (_, i) => i);
  const labels = (i: number) => ({ app: 'db', name: `s${i}` });
  /** Ways to ask for the pods of one set among many that share `app: db`. */
  const SELECTORS: Record<string, (i: number) => object> = {
    'a label': (i) => ({ matchLabels: { name: `s${i}` } }),
    'a label that all have, and one of its own': (i) => ({ matchLabels: { app: 'db', name: `s${i}` } }),
    'In': (i) => ({ matchExpressions: [{ key: 'name', operator: 'In', values: [`s${i}`, 's-other'] }] }),
    'a label that all have, and In': (i) => ({
      matchLabels: { app: 'db' },
      matchExpressions: [{ key: 'name', operator: 'In', values: [`s${i}`] }],
    }),
    'a label, and NotIn': (i) => ({
      matchLabels: { name: `s${i}` },
      matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['web'] }],
    }),
  };

  describe.each(Object.entries(SELECTORS))('a selector with %s', (_, selector) => {
    test('is one of few that are looked at for the labels that it matches, among a thousand', () => {
      const index = new SelectorIndex(numbers, selector, () => 'prod');
      expect(index.candidates('prod', labels(7))).toEqual([7]);
      expect(index.candidates('stage', labels(7))).toEqual([]);
    });

    test('finds its pods among few', () => {
      const index = new LabelIndex(numbers, labels, () => ['prod']);
      expect(index.candidates('prod', selector(7))).toEqual([7]);
      expect(index.selectedBy('prod', selector(7))).toEqual([7]);
      expect(index.selectedBy('stage', selector(7))).toEqual([]);
    });
  });

  test('whatever a selector says, an index finds what a walk over everything finds', () => {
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

describe('set view', () => {
  function view(change: (s: ReturnType<typeof validSet>) => void = () => undefined) {
    const s = validSet();
    change(s);
    return new ObjectSet(s.objects).sets[0];
  }

  test('a set knows the objects around it', () => {
    const s = validSet();
    const [set] = new ObjectSet(s.objects).sets;
    expect([set.service, set.services, set.budgets, set.autoscaler]).toEqual([
      s.service,
      [s.service],
      [s.budget],
      undefined,
    ]);
  });

  test('defaults are those of the API', () => {
    const set = view(({ set: { spec } }) =>
      ['replicas', 'ordinals', 'podManagementPolicy'].forEach((field) => delete spec[field]),
    );
    expect([set.replicas, set.replicasWritten, set.start, set.last, set.parallel]).toEqual([1, false, 0, 0, false]);
  });

  test('names come from the set, ordinals from its start', () => {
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

  test('main containers come before init containers, and a sidecar is distinguished from a plain one', () => {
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

  test('intent is read from annotations', () => {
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

  test('a manifest full of junk is read as an empty one', () => {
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

describe('shards', () => {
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
    ['kube-state-metrics that knows its pod', METRICS, ['--pod=$(POD_NAME)', '--pod-namespace=$(POD_NAMESPACE)']],
    [
      'kube-state-metrics whose number a shell puts in',
      METRICS,
      ['sh', '-c', 'exec /kube-state-metrics --total-shards=3 --shard=${HOSTNAME##*-}'],
    ],
    [
      'vmagent that knows its pod',
      AGENT,
      ['-promscrape.cluster.membersCount=3', '-promscrape.cluster.memberNum=$(POD_NAME)'],
    ],
  ])(
    'neither budget nor spread helps the pods of %s: each does a part of its own, which is an information',
    (_, image, args) => {
      expect(
        found(({ container }) => {
          Object.assign(container, { image, args });
        }),
      ).toEqual(['info', 'info']);
    },
  );

  test.each([
    ['all do the same shard', METRICS, ['--shard=0', '--total-shards=2']],
    ['each does everything', METRICS, ['--port=8080']],
    [
      'two do each part',
      AGENT,
      ['-promscrape.cluster.memberNum=$(POD_NAME)', '-promscrape.cluster.replicationFactor=2'],
    ],
    ['the option is that of another program', 'example/db:1', ['--pod=$(POD_NAME)']],
  ])('pods stand in for each other where %s: a warning', (_, image, args) => {
    expect(
      found(({ container }) => {
        Object.assign(container, { image, args });
      }),
    ).toEqual(['warning', 'warning']);
  });

  test('a Prometheus that keeps the targets of its own number is a shard, and one that keeps those of a number for all is none', () => {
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

describe('update strategy', () => {
  function of(spec: any, quorum = false) {
    const s = validSet();
    Object.assign(s.set.spec, spec);
    if (quorum) s.set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
    return new ObjectSet(s.objects).sets[0];
  }
  const rolling = (rollingUpdate: any) => ({ updateStrategy: { type: 'RollingUpdate', rollingUpdate } });

  test('an update rolls and pods start in order where nothing else is said', () => {
    expect([rolls(of({ updateStrategy: undefined })), rolls(of({ updateStrategy: { type: 'OnDelete' } }))]).toEqual([
      true,
      false,
    ]);
    expect([ordered(of({ podManagementPolicy: undefined })), ordered(of({ podManagementPolicy: 'Parallel' }))]).toEqual(
      [true, false],
    );
  });

  test('a partition counts for an update that rolls', () => {
    expect([
      partition(of(rolling({ partition: 2 }))),
      partition(of(rolling({ partition: '2' }))),
      partition(of({ updateStrategy: { type: 'OnDelete', rollingUpdate: { partition: 2 } } })),
    ]).toEqual([2, 0, 0]);
  });

  test('a percentage rounds down, to one at least', () => {
    const taken = (maxUnavailable: any) => takenDown(of({ replicas: 5, ...rolling({ maxUnavailable }) }));
    expect([taken(undefined), taken(2), taken('50%'), taken('1%'), taken('x')]).toEqual([1, 2, 2, 1, 1]);
  });

  test('a quorum is taken where the field is in force and more go than it tolerates', () => {
    const taken = (maxUnavailable: any, minor: number, quorum = true) =>
      takesQuorum(of({ replicas: 3, ...rolling({ maxUnavailable }) }, quorum), minor);
    expect([taken(2, 35), taken(2, 34), taken(1, 35), taken(2, 35, false)]).toEqual([true, false, false, false]);
  });

  test('what a server that knows the field takes is a number from 1 on, or 1% to 100%', () => {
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

describe('workloads', () => {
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

  test('workloads are found by labels and expressions, in their namespace', () => {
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

  test('a set is found in whatever namespace it is', () => {
    expect(workloadsOf(all).firstSetAnywhere({ matchLabels: { app: 'web' } })?.name).toBe('web');
    expect(workloadsOf(all).firstSetAnywhere({ matchLabels: { app: 'api' } })).toBeUndefined();
  });

  test('what another object owns speaks through it, and a pod that nobody owns is bare', () => {
    const pods = workloadsOf(all)
      .selectedBy('prod', {})
      .filter(({ object }) => object.kind === 'Pod');
    expect(pods.map((pod) => [pod.object.metadata.name, isIndependent(pod), pod.bare])).toEqual([
      ['bare', true, true],
      ['owned', false, false],
    ]);
  });

  test('junk in a selector is cleaned away', () => {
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
