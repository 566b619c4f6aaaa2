import * as fc from 'fast-check';
import { ObjectSet } from '../../../src/model/objects/object-set';
import { SetView } from '../../../src/model/objects/set-view';
import { RULES } from '../../../src/rules';
import { Rule, Target } from '../../../src/rules/rule';
import { judge, judgeTogether, emptyCache } from '../../../src/rules/runner/run';
import { familiesOf } from '../../../src/rules/runner/shortcuts/families';
import { allTwins, closedFamily } from '../../../src/rules/runner/shortcuts/one-template';
import { alike, isOrdinary } from '../../../src/rules/runner/shortcuts/shape';
import { planFor } from '../../../src/rules/runner/shortcuts/similar';
import { readingsOf } from '../../../src/rules/runner/shortcuts/values-read';
import { DEFAULT_TARGET } from '../../../src/rules/runner/target';
import { validSet } from '../harness';

describe('families', () => {
  const target = { minor: 27, clusterDomain: 'cluster.local' };

  /** The peer Service of a pod. */
  const peer = (name: string, ordinal: number) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: `${name}-${ordinal}-peer`, namespace: 'prod' },
    spec: {
      ports: [{ name: 'http', port: 80, targetPort: 80 }],
      publishNotReadyAddresses: true,
      selector: { 'app': name, 'statefulset.kubernetes.io/pod-name': `${name}-${ordinal}` },
    },
  });

  /** The valid set under another name, with one field changed. */
  interface Variant {
    readonly name: string;
    readonly namespace: string;
    readonly change: number;
  }

  /** Changes of every kind: silent ones, findings of one set, and ties between sets. */
  const CHANGES: ReadonlyArray<(s: ReturnType<typeof validSet>, name: string) => void> = [
    () => undefined,
    ({ container }) => {
      container.image = 'other:1';
    },
    ({ container }, name) => {
      container.image = `${name}:1`;
    },
    ({ container }, name) => {
      container.args = [`--join=${name}-0.${name}.prod.svc.cluster.local`, `--name=${name}-2`];
    },
    ({ container }, name) => {
      container.args = [`--join=${name}-7.${name}`];
    },
    ({ container }) => {
      container.args = ['--join=db-0.db.stage.svc.cluster.local'];
    },
    ({ container }) => {
      delete container.readinessProbe;
    },
    ({ budget }) => {
      budget.spec.maxUnavailable = 0;
    },
    ({ objects }) => {
      objects.pop();
    },
    ({ objects }) => {
      objects.shift();
    },
    ({ budget }) => {
      budget.spec.selector = {};
    },
    ({ service }) => {
      service.spec.selector = { tier: 'x' };
    },
    ({ set }) => {
      set.spec.template.metadata.labels.app = 'db';
      set.spec.selector.matchLabels.app = 'db';
    },
    ({ set }) => {
      set.spec.selector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'db'] }] };
    },
    ({ set }) => {
      set.metadata.name = 'a'.repeat(53);
    },
    ({ set }) => {
      set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
    },
    ({ set }, name) => {
      set.metadata.annotations = { 'cdk8s-stateful.dev/ignore': 'readiness-probe-present: no', [name]: name };
    },
    ({ claim, container }, name) => {
      claim.metadata.name = `data-${name}`;
      container.volumeMounts[0].name = `data-${name}`;
    },
    ({ objects, service }) => {
      objects.push({ ...service, metadata: { ...service.metadata, name: `${service.metadata.name}-client` } });
    },
    ({ objects }) => {
      objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'other', namespace: 'prod' },
        spec: { selector: { x: 'y' } },
      });
    },
    ({ objects, service }) => {
      objects.push({
        ...service,
        metadata: { ...service.metadata, name: `${service.metadata.name}-np` },
        spec: { ...service.spec, clusterIP: '10.0.0.7', type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] },
      });
    },
    ({ objects }) => {
      objects.push({
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: 'prod', labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } },
      });
    },
    ({ objects }) => {
      objects.push({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'x', namespace: 'prod', labels: { app: 'web' } },
      });
    },
    ({ objects, set }) => {
      objects.push({
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata: { name: 'hpa', namespace: 'prod' },
        spec: { minReplicas: 1, maxReplicas: 9, scaleTargetRef: { kind: 'StatefulSet', name: set.metadata.name } },
      });
    },
    ({ objects }, name) => {
      for (const ordinal of [0, 7]) {
        const selector = { 'app': name, 'statefulset.kubernetes.io/pod-name': `${name}-${ordinal}` };
        objects.push({
          apiVersion: 'v1',
          kind: 'Service',
          metadata: { name: `${name}-${ordinal}`, namespace: 'prod' },
          spec: { selector, ports: [{ port: 80 }] },
        });
      }
    },
    ({ objects }) => {
      objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'one', namespace: 'prod' },
        spec: { selector: { 'statefulset.kubernetes.io/pod-name': 'db-0' } },
      });
    },
    ({ objects }, name) => {
      const selector = { 'app': name, 'apps.kubernetes.io/pod-index': '0' };
      objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'index', namespace: 'prod' },
        spec: { selector, ports: [{ port: 80 }] },
      });
    },
    ({ objects, container }, name) => {
      container.args = [
        `--peers=${[0, 1, 2].map((o) => `${name}-${o}-peer.prod.svc.cluster.local:80`).join()}`,
        '--self=$(POD_NAME)-peer:80',
      ];
      for (const ordinal of [0, 1, 2]) objects.push(peer(name, ordinal));
    },
    ({ objects, container }, name) => {
      container.args = [`--peers=${name}-0-peer:80,${name}-1-peer:80`];
      objects.push(peer(name, 0));
    },
    ({ objects }, name) => {
      objects.push({ ...peer(name, 1), metadata: { name: 'web-0-peer', namespace: 'prod' } });
    },
    ({ service, set }) => {
      service.metadata.name = set.spec.serviceName = 'web-0-peer';
    },
    ({ objects }) => {
      objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: 'db-1-peer', namespace: 'prod' },
        spec: { selector: { x: 'y' } },
      });
    },
    ({ objects }, name) => {
      objects.push({ ...peer(name, 0), spec: { ...peer(name, 0).spec, selector: { app: name } } });
    },
    ({ objects }, name) => {
      objects.push({
        ...peer(name, 0),
        spec: { ports: [{ port: 80 }], selector: { 'app': 'x', 'statefulset.kubernetes.io/pod-name': `${name}-0` } },
      });
    },
    ({ pod }) => {
      pod.setHostnameAsFQDN = true;
    },
    ({ set }) => {
      set.spec.serviceName = 'web';
    },
    ({ objects }) => {
      objects.push(coreDns('cache 30 {\n denial 0\n }'));
    },
    ({ objects }, name) => {
      objects.push(coreDns(`cache 30 {\n disable denial ${name}.prod.svc.cluster.local\n }`), {
        ...coreDns('cache 0'),
        metadata: { name, namespace: 'prod' },
      });
    },
    ({ objects }, name) => {
      objects.push(policy(name, name));
    },
    ({ objects }, name) => {
      objects.push(policy(name, name), policy(name, name));
    },
    ({ objects }, name) => {
      objects.push(policy(`Bad_${name}`, name));
    },
    ({ container }) => {
      container.args = ['--join=db-0.db.prod.svc.cluster.local', '--other=tenant-a-7.tenant-a.prod.svc'];
    },
    ({ container }, name) => {
      container.args = [`--join=old-0.${name}.prod.svc.cluster.local`];
    },
    ({ container, objects }, name) => {
      container.envFrom = [{ configMapRef: { name: `${name}-settings` } }];
      container.env = [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'shared', key: 'b' } } }];
      objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `${name}-settings`, namespace: 'stage' } });
      objects.push({
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'shared', namespace: 'prod' },
        data: { [name]: 'x' },
      });
    },
    ({ objects }, name) => {
      objects.push({
        apiVersion: 'apps/v1',
        kind: 'Statefulset',
        metadata: { name, namespace: 'prod' },
        spec: { serviceName: name },
      });
    },
    ({ objects, set, container }) => {
      set.metadata.labels = { 'app.kubernetes.io/managed-by': 'cdk8s' };
      container.envFrom = [{ secretRef: { name: 'keys' } }];
      objects.push({
        apiVersion: 'external-secrets.io/v1',
        kind: 'ExternalSecret',
        metadata: { name: 'keys', namespace: 'prod' },
      });
    },
    ({ set, container }) => {
      set.metadata.labels = { 'app.kubernetes.io/managed-by': 'cdk8s' };
      container.envFrom = [{ secretRef: { name: 'keys' } }];
    },
    ({ set }) => {
      Object.assign(set.spec, { podManagementPolicy: 'Parallel' });
      set.metadata.annotations = { 'cdk8s-stateful.dev/bootstrap': 'together' };
    },
    ({ objects }, name) => {
      objects.push({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: { name: `${name}-out`, namespace: 'prod' },
        spec: { type: 'ExternalName' },
      });
    },
  ];

  function coreDns(cache: string): any {
    return {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'coredns', namespace: 'kube-system' },
      data: { Corefile: `. {\n kubernetes cluster.local\n ${cache}\n}\n` },
    };
  }

  function policy(name: string, app: string): any {
    return {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name, namespace: 'prod' },
      spec: { podSelector: { matchLabels: { app } } },
    };
  }

  function build(variants: readonly Variant[]): any[] {
    return variants.flatMap(({ name, namespace, change }) => {
      const s = validSet(name);
      for (const { metadata } of s.objects) metadata.namespace = namespace;
      CHANGES[change](s, name);
      return s.objects;
    });
  }

  const variants = (change: fc.Arbitrary<number>) =>
    fc.array(
      fc.record({
        name: fc.constantFrom('web', 'db', 'tenant-a', 'tenant-b', 'e', 'x'.repeat(45), 'web-0', 'data'),
        namespace: fc.constantFrom('prod', 'prod', 'stage'),
        change,
      }),
      { minLength: 1, maxLength: 6 },
    );

  /** Holds sets against each other that have nothing in common: without a scope it sees them all. */
  const sameImage: Rule = {
    id: 'same-image',
    severity: 'warning',
    title: 'no two sets run one image',
    source: 'this test',
    all: ({ sets }, report) => {
      const first = new Map<string, SetView>();
      for (const set of sets) {
        const { image } = set.containers[0]?.container ?? {};
        const other = first.get(image);
        if (other) {
          report({
            object: set.object,
            set,
            path: ['spec', 'template', 'spec', 'containers', 0, 'image'],
            message: `${other.name} runs ${image} too`,
            fix: 'run another',
          });
        } else {
          first.set(image, set);
        }
      }
    },
  };
  const ALL = [...RULES, sameImage];

  const text = (judged: any[]) => judged.map(({ finding }) => JSON.stringify(finding)).sort();

  test('judging by families finds exactly what judging everything together finds', () => {
    let apart = 0;
    const change = fc.oneof({ weight: 3, arbitrary: fc.constantFrom(0, 1, 3) }, fc.nat(CHANGES.length - 1));
    fc.assert(
      fc.property(variants(change), fc.boolean(), (list, closedWorld) => {
        const objects = build(list);
        const all = new ObjectSet(objects);
        if (familiesOf(all)) apart++;
        expect(text(judge(objects, ALL, { ...target, closedWorld }))).toEqual(
          text(judgeTogether(all, ALL, { ...target, closedWorld })),
        );
      }),
      { numRuns: 300 },
    );
    expect(apart).toBeGreaterThan(50);
  });

  test('every single change is judged alike, alone and beside valid sets', () => {
    CHANGES.forEach((_, change) => {
      const objects = build([
        { name: 'tenant-a', namespace: 'prod', change: 0 },
        { name: 'tenant-b', namespace: 'prod', change },
        { name: 'tenant-c', namespace: 'prod', change },
      ]);
      for (const closedWorld of [false, true]) {
        expect(text(judge(objects, ALL, { ...target, closedWorld }))).toEqual(
          text(judgeTogether(new ObjectSet(objects), ALL, { ...target, closedWorld })),
        );
      }
    });
  });

  test.each([
    ['objects of a file', false],
    ['declarations of a chart', true],
  ])('a rule that compares two sets finds them among a thousand alike ones: %s', (_, declared) => {
    const groups = Array.from({ length: 1000 }, (_each, i) =>
      build([{ name: `tenant-${i}x`, namespace: 'prod', change: 0 }]),
    );
    const all: Rule = {
      ...sameImage,
      all: ({ sets }, report) => {
        const [a, b] = ['tenant-7x', 'tenant-990x'].map((name) => sets.find((set) => set.name === name)!);
        report({
          object: b.object,
          set: b,
          path: ['metadata', 'name'],
          message: `${a.name} and ${b.name} of ${sets.length}`,
          fix: '',
        });
      },
    };
    const found = judge(groups.flat(), [...RULES, all], target, emptyCache(), declared ? groups : []);
    expect(found.map(({ finding }) => [finding.name, finding.message])).toEqual([
      ['tenant-990x', 'tenant-7x and tenant-990x of 1000'],
    ]);
  });

  test('what is said of a set beside others does not silence what is said of its twins', () => {
    const general: Rule = {
      ...sameImage,
      id: 'general',
      scope: 'set',
      all: undefined,
      set: ({ object }, report) => report({ object, path: ['spec'], message: '', fix: '' }),
    };
    const first: Rule = {
      ...sameImage,
      id: 'first',
      severity: 'error',
      all: ({ sets: [{ object }] }, report) => report({ object, path: ['spec'], message: '', fix: '' }),
    };
    const objects = build(['tenant-a', 'tenant-b'].map((name) => ({ name, namespace: 'prod', change: 0 })));
    expect(judge(objects, [general, first], target).map(({ finding }) => [finding.ruleId, finding.name])).toEqual([
      ['general', 'tenant-a'],
      ['general', 'tenant-b'],
      ['first', 'tenant-a'],
    ]);
  });

  test('many sets of which no two are alike are judged as everything together is, in the same order', () => {
    // Own changes only: a tie between two sets would leave no families.
    const own = [0, 1, 4, 6, 7];
    const objects = build(
      Array.from({ length: 60 }, (_, i) => ({ name: `tenant-${i}x`, namespace: 'prod', change: own[i % own.length] })),
    );
    objects
      .filter(({ kind }) => kind === 'StatefulSet')
      .forEach((set, i) => {
        set.spec.template.spec.containers[0].image = `other-${i}:1`;
      });
    expect(familiesOf(new ObjectSet(objects))).toHaveLength(60);
    const found = judge(objects, RULES, target).map(({ finding }) => finding);
    expect(found).toEqual(judgeTogether(new ObjectSet(objects), RULES, target).map(({ finding }) => finding));
    expect(found.length).toBeGreaterThan(30);
  });

  test.each([2, 20])('what all of %i sets refer to is judged once', (count) => {
    const objects = build(
      Array.from({ length: count }, (_, i) => ({ name: `tenant-${i}x`, namespace: 'prod', change: 0 })),
    );
    objects
      .filter(({ kind }) => kind === 'StatefulSet')
      .forEach(({ spec }, i) => {
        spec.template.spec.containers[0].image = `other-${i}:1`;
        spec.template.spec.volumes = [{ name: 'shared', configMap: { name: 'Shared' } }];
      });
    objects.push({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'Shared', namespace: 'prod' }, data: {} });
    expect(familiesOf(new ObjectSet(objects))).toHaveLength(count);
    const found = judge(objects, RULES, target);
    expect(found.map(({ finding }) => [finding.ruleId, finding.name])).toEqual([['object-name-valid', 'Shared']]);
    expect(text(found)).toEqual(text(judgeTogether(new ObjectSet(objects), RULES, target)));
  });

  test('sets that differ by name alone are judged once', () => {
    let calls = 0;
    const counting = [
      {
        ...RULES[0],
        id: 'counting',
        all: undefined,
        set: () => {
          calls++;
        },
      },
    ];
    judge(
      build(['tenant-a', 'tenant-b', 'tenant-c'].map((name) => ({ name, namespace: 'prod', change: 0 }))),
      counting,
      target,
    );
    expect(calls).toBe(1);
  });

  test('a thousand sets with peer Services are judged once, whatever their names are', () => {
    const calls = { set: 0, all: 0 };
    const counting = [
      {
        ...RULES[0],
        id: 'counting',
        all: () => {
          calls.all++;
        },
        set: () => {
          calls.set++;
        },
      },
    ];
    const withPeers = CHANGES.findIndex((change) => String(change).includes('--self='));
    const objects = build(
      Array.from({ length: 1000 }, (_, i) => ({
        name: `tenant-${'abcdefghij'[i % 10]}${i}x`,
        namespace: 'prod',
        change: withPeers,
      })),
    );
    expect(objects).toHaveLength(6000);
    expect(judge(objects, counting, target)).toEqual([]);
    expect(calls).toEqual({ set: 1, all: 1 });
  });

  test('a peer Service that leads into another family ties the two together', () => {
    const objects = (name: string) => [
      ...build(['web', 'db'].map((of) => ({ name: of, namespace: 'prod', change: 0 }))),
      { ...peer('db', 1), metadata: { name, namespace: 'prod' } },
    ];
    expect(familiesOf(new ObjectSet(objects('db-1-peer')))).toHaveLength(2);
    expect(familiesOf(new ObjectSet(objects('web-1-peer')))).toBeUndefined();
    expect(judge(objects('db-1-peer'), RULES, target)).toEqual([]);
    expect(judge(objects('web-1-peer'), RULES, target).map(({ finding }) => finding.ruleId)).toEqual([
      'peer-service-selector',
    ]);
  });

  test('a set whose image has its name is judged by itself: rules know images by name', () => {
    let calls = 0;
    const counting = [
      {
        ...RULES[0],
        id: 'counting',
        all: undefined,
        set: () => {
          calls++;
        },
      },
    ];
    judge(build(['tenant-a', 'tenant-b'].map((name) => ({ name, namespace: 'prod', change: 2 }))), counting, target);
    expect(calls).toBe(2);
  });

  test('cluster DNS beside families is judged once, and the sets are still judged by families', () => {
    const objects = [
      ...build(['tenant-a', 'tenant-b'].map((name) => ({ name, namespace: 'prod', change: 0 }))),
      coreDns('cache 30 {\n denial 0\n }'),
    ];
    let calls = 0;
    const counting = {
      ...RULES[0],
      id: 'counting',
      all: undefined,
      set: () => {
        calls++;
      },
    };
    expect(familiesOf(new ObjectSet(objects))).toHaveLength(2);
    expect(judge(objects, [...RULES, counting], target).map(({ finding }) => finding.ruleId)).toEqual([
      'corefile-denial-zero',
    ]);
    expect(calls).toBe(1);
  });
});

describe('one template', () => {
  const target = { minor: 28, clusterDomain: 'cluster.local' };

  type Change = (s: ReturnType<typeof validSet>, name: string) => void;

  /** The objects of a valid set of that name, after a change. */
  function group(name: string, change: Change = () => undefined): any[] {
    const s = validSet(name);
    change(s, name);
    return s.objects;
  }

  const withClient: Change = ({ objects, service }, name) =>
    objects.push({ ...service, metadata: { ...service.metadata, name: `${name}-client` } });

  const CHANGES: readonly Change[] = [
    withClient,
    () => undefined,
    ({ container }) => {
      container.image = 'other:1';
    },
    ({ container }, name) => {
      container.args = [`--peer=${name}-0.${name}.prod.svc.cluster.local`];
    },
    ({ container }) => {
      container.args = ['--peer=web-0.web.prod.svc.cluster.local'];
    },
    ({ budget }) => {
      budget.spec.maxUnavailable = 0;
    },
    ({ service }) => {
      service.spec.selector = { tier: 'x' };
    },
    ({ set }) => {
      set.spec.template.metadata.labels.app = 'web';
      set.spec.selector.matchLabels.app = 'web';
    },
    ({ claim, container }) => {
      claim.metadata.name = 'data-web';
      container.volumeMounts[0].name = 'data-web';
    },
    ({ budget }) => {
      budget.metadata.name = 'shared';
    },
    ({ service, set }) => {
      service.metadata.name = 'shared';
      set.spec.serviceName = 'shared';
    },
    ({ pod }) => {
      pod.setHostnameAsFQDN = true;
    },
    ({ set }) => {
      set.metadata.annotations = { 'cdk8s-stateful.dev/members': 'quorum' };
    },
    ({ objects, service }, name) =>
      objects.push({
        ...service,
        metadata: { ...service.metadata, name: `${name}-client` },
        spec: {
          ...service.spec,
          clusterIP: undefined,
          type: 'NodePort',
          ports: [{ name: 'http', port: 80, nodePort: 30080 }],
        },
      }),
    ({ objects, service }, name) =>
      objects.push({
        ...service,
        metadata: { ...service.metadata, name: `${name}-0-peer` },
        spec: {
          ...service.spec,
          clusterIP: '10.0.0.7',
          selector: { 'statefulset.kubernetes.io/pod-name': `${name}-0` },
        },
      }),
  ];

  const texts = (judged: any[]) => judged.map(({ finding }) => JSON.stringify(finding)).sort();

  test('declarations judged as twins are judged as when all are judged together', () => {
    const names = [
      'web',
      'a',
      'data',
      'web-client',
      'x'.repeat(45),
      'north',
      'south',
      'west-1',
      'west-2',
      'queue',
      'queue-0',
    ];
    const variant = fc.record({ name: fc.constantFrom(...names), change: fc.nat(CHANGES.length - 1) });
    const template = fc
      .tuple(fc.nat(CHANGES.length - 1), fc.subarray(names, { minLength: 2, maxLength: 3 }))
      .map(([change, used]) => used.map((name) => ({ name, change })));
    let twins = 0;
    fc.assert(
      fc.property(fc.oneof(template, fc.array(variant, { minLength: 1, maxLength: 6 })), (list) => {
        const groups = list.map(({ name, change }) => group(name, CHANGES[change]));
        const closed = closedFamily(groups[0], target);
        if (groups.length > 1 && closed && allTwins(closed, groups, target)) twins++;
        const known = emptyCache();
        const together = texts(judgeTogether(new ObjectSet(groups.flat()), RULES, target));
        // Twice: what the first call has learned must not change what the second one says.
        for (let i = 0; i < 2; i++) {
          expect(texts(judge(groups.flat(), RULES, target, known, groups))).toEqual(together);
        }
      }),
      { numRuns: 300 },
    );
    expect(twins).toBeGreaterThan(10);
  });

  test('a thousand declarations of one template cost the rules one set', () => {
    let calls = 0;
    const counting = [
      {
        ...RULES[0],
        id: 'counting',
        all: undefined,
        set: () => {
          calls++;
        },
      },
    ];
    const groups = Array.from({ length: 1000 }, (_, i) => group(`tenant-${i}`));
    expect(judge(groups.flat(), counting, target, emptyCache(), groups)).toEqual([]);
    expect(calls).toBe(1);
  });

  test('a family is closed only if each of its selectors asks for the name of the set', () => {
    const closed = (change: Change) => closedFamily(group('web', change), target) !== undefined;
    expect(closed(() => undefined)).toBe(true);
    expect(
      closed(({ set }) => {
        set.spec.template.metadata.labels.tier = 'x';
        set.spec.selector.matchLabels = { tier: 'x' };
      }),
    ).toBe(false);
    expect(
      closed(({ set, service }) => {
        set.spec.template.metadata.labels.tier = 'x';
        service.spec.selector = { tier: 'x' };
      }),
    ).toBe(false);
    expect(
      closed(({ set, budget }) => {
        set.spec.template.metadata.labels.tier = 'x';
        budget.spec.selector = { matchLabels: { tier: 'x' } };
      }),
    ).toBe(false);
  });

  test.each([
    ['a set', [group('web'), group('web')]],
    ['a Service', ['web', 'web-client'].map((name) => group(name, withClient))],
  ])('two declarations that claim the name of %s are no twins', (_, groups) => {
    expect(allTwins(closedFamily(groups[0], target)!, groups, target)).toBe(false);
  });

  test.each<[string, string, Change]>([
    [
      'one port of the nodes',
      'service-allocation-unique',
      ({ objects, service }, name) =>
        objects.push({
          ...service,
          metadata: { ...service.metadata, name: `${name}-client` },
          spec: {
            ...service.spec,
            clusterIP: undefined,
            type: 'NodePort',
            ports: [{ name: 'http', port: 80, nodePort: 30080 }],
          },
        }),
    ],
    [
      'one address',
      'service-allocation-unique',
      ({ objects, service }, name) =>
        objects.push({
          ...service,
          metadata: { ...service.metadata, name: `${name}-client` },
          spec: { ...service.spec, clusterIP: '10.0.0.7' },
        }),
    ],
    [
      'one claim',
      'pvc-name-collision',
      ({ claim, container }, name) => {
        claim.metadata.name = container.volumeMounts[0].name = name === 'web' ? 'data-a' : 'data';
      },
    ],
  ])('declarations that ask for %s are told so, though each is valid by itself', (_, id, change) => {
    const groups = ['a-web', 'web'].map((name) => group(name, change));
    expect(groups.map((each) => judge(each, RULES, target, emptyCache(), [each]))).toEqual([[], []]);
    expect(judge(groups.flat(), RULES, target, emptyCache(), groups).map(({ finding }) => finding.ruleId)).toEqual([
      id,
    ]);
  });
});

describe('shape', () => {
  const target = { minor: 28, clusterDomain: 'cluster.local' };
  const shape = (name: string, object: any) => ({ set: { name, pod: {} }, objects: [object] });
  const same = (make: (name: string) => any, other = make) =>
    alike(shape('web', make('web')), shape('db', other('db')));

  test('a name is ordinary where it is far from every limit', () => {
    const ordinary = (name: string, pod: any = {}, clusterDomain = 'cluster.local') =>
      isOrdinary({ set: { name, pod }, objects: [] }, { ...target, clusterDomain });
    expect([
      ordinary('web'),
      ordinary('a'.repeat(40)),
      ordinary('a'.repeat(41)),
      ordinary('0web'),
      ordinary('web', { setHostnameAsFQDN: true }),
      ordinary('web', {}, 'd'.repeat(61)),
    ]).toEqual([true, true, false, false, false, false]);
  });

  test('two families are alike where names, labels and host names differ by the name of the set alone', () => {
    expect(
      same((name) => ({
        metadata: { name, labels: { app: name } },
        spec: { serviceName: name, selector: { matchLabels: { app: name } } },
      })),
    ).toBe(true);
    expect(same((name) => ({ metadata: { name: `${name}-client` } }))).toBe(true);
    expect(same((name) => ({ args: [`--peers=${name}-0.${name}.prod,${name}-1.${name}.prod`] }))).toBe(true);
  });

  test('a name in any other place, or another value, makes them different', () => {
    expect(same((name) => ({ image: `${name}:1` }))).toBe(false);
    expect(same((name) => ({ args: [`--dir=/data/${name}`] }))).toBe(false);
    expect(
      same(
        () => ({ spec: { replicas: 3 } }),
        () => ({ spec: { replicas: 4 } }),
      ),
    ).toBe(false);
    expect(
      same(
        () => ({ a: 1 }),
        () => ({ a: 1, b: 2 }),
      ),
    ).toBe(false);
    expect(
      same(
        () => ({ a: [1] }),
        () => ({ a: { 0: 1 } }),
      ),
    ).toBe(false);
  });

  test('the name of one set may be a word of the text of all, which is no name there', () => {
    const web = { metadata: { name: 'web-db' } };
    expect(alike(shape('web', web), shape('db', { metadata: { name: 'db-db' } }))).toBe(false);
    expect(
      alike(shape('web', { metadata: { name: 'web-a-x' } }), shape('a-a', { metadata: { name: 'a-a-a-x' } })),
    ).toBe(false);
    expect(alike(shape('web', { args: ['web-0.web and db'] }), shape('db', { args: ['db-0.db and db'] }))).toBe(false);
    expect(alike(shape('web', { args: ['web-0.web and db'] }), shape('shop', { args: ['shop-0.shop and db'] }))).toBe(
      true,
    );
  });
});

describe('similar', () => {
  const COUNT = 130;

  /** Values that sets of one template may differ in; valid ones, and some that a rule finds fault with. */
  const VALUES: ReadonlyArray<
    readonly [values: readonly unknown[], write: (s: ReturnType<typeof validSet>, value: any, name: string) => void]
  > = [
    [
      ['a:1', 'b:2', 'redis:8.2.1', 'postgres:17.2', 'quay.io/coreos/etcd:v3.6.1', 'c', 'd:latest'],
      ({ container }, value) => {
        container.image = value;
      },
    ],
    [
      [80, 8080, 2379, 0, 70_000],
      ({ container, service }, value) => {
        container.ports[0].containerPort = service.spec.ports[0].targetPort = value;
      },
    ],
    [
      [1, 5, 10, 0],
      ({ container }, value) => {
        container.readinessProbe.periodSeconds = value;
      },
    ],
    [
      ['/', '/ready', 'ready'],
      ({ container }, value) => {
        container.readinessProbe.httpGet.path = value;
      },
    ],
    [
      [3, 5, 1, 2],
      ({ set }, value) => {
        set.spec.replicas = value;
      },
    ],
    [
      ['1Gi', '20Gi', '1 Gi', '0'],
      ({ claim }, value) => {
        claim.spec.resources.requests.storage = value;
      },
    ],
    [
      [1000, 999, 0],
      ({ pod }, value) => {
        pod.securityContext.runAsUser = value;
      },
    ],
    [
      [1, 0, 3, '50%'],
      ({ budget }, value) => {
        budget.spec.maxUnavailable = value;
      },
    ],
    [
      ['0', '1', '2', '7'],
      ({ container }, value, name) => {
        container.args = [`--join=${name}-${value}.${name}.prod.svc.cluster.local`];
      },
    ],
    [
      ['a', 'undefined', '$(POD_NAME)'],
      ({ container }, value) => {
        container.env = [{ name: 'A', value }];
      },
    ],
    [
      ['/usr/share/nginx/html', '/data', 'data'],
      ({ container }, value) => {
        container.volumeMounts[0].mountPath = value;
      },
    ],
  ];

  /** Sets that differ in the chosen values, each in its own way. */
  function build(chosen: readonly number[], picks: readonly number[]): any[] {
    return Array.from({ length: COUNT }, (_each, i) => {
      const name = `tenant-${i}x`;
      const s = validSet(name);
      chosen.forEach((which, k) => {
        const [values, write] = VALUES[which];
        write(s, values[picks[(i * (k + 3)) % picks.length] % values.length], name);
      });
      return s.objects;
    }).flat();
  }

  test('many sets of one shape are judged exactly as everything together is, whatever their values are', () => {
    let planned = 0;
    const chosen = fc.uniqueArray(fc.nat(VALUES.length - 1), { minLength: 1, maxLength: 4 });
    fc.assert(
      fc.property(
        chosen,
        fc.array(fc.nat(20), { minLength: 7, maxLength: 31 }),
        fc.boolean(),
        (which, picks, isOld) => {
          const target: Target = isOld ? { minor: 28, clusterDomain: 'cluster.local' } : DEFAULT_TARGET;
          const objects = build(which, picks);
          if (
            planFor(
              new ObjectSet(objects),
              RULES.filter(({ scope }) => scope === 'set'),
              target,
            )
          ) {
            planned++;
          }
          const together = judgeTogether(new ObjectSet(objects), RULES, target);
          expect(judge(objects, RULES, target).map(({ finding }) => finding)).toEqual(
            together.map(({ finding }) => finding),
          );
        },
      ),
      { numRuns: 15 },
    );
    expect(planned).toBeGreaterThan(8);
  });

  test('a rule is asked about each set only where it reads what differs, or has found something', () => {
    const objects = build([0], [0, 1, 2, 3, 4, 5]);
    const rule = (id: string, set: Rule['set']): Rule => ({
      id,
      severity: 'warning',
      scope: 'set',
      title: '',
      source: '',
      set,
    });
    const silent = rule('reads-replicas', ({ spec }) => void spec.replicas);
    const reader = rule('reads-image', ({ containers }) => void containers[0].container.image);
    const loud = rule('loud', ({ object }, report) => report({ object, path: [], message: '', fix: '' }));
    const plan = planFor(new ObjectSet(objects), [silent, reader, loud], DEFAULT_TARGET)!;
    expect([plan.everywhere, plan.elsewhere, plan.others]).toEqual([[reader, loud], [silent], []]);
  });

  test('sets of another shape are judged by every rule', () => {
    const objects = build([0], [0, 1, 2, 3, 4, 5]);
    const other = validSet('other');
    delete other.container.readinessProbe;
    const plan = planFor(
      new ObjectSet([...objects, ...other.objects]),
      RULES.filter(({ scope }) => scope === 'set'),
      DEFAULT_TARGET,
    )!;
    expect(new Set(plan.others)).toEqual(new Set(other.objects));
  });

  test('few sets, or sets that are tied to each other, have no plan', () => {
    const rules = RULES.filter(({ scope }) => scope === 'set');
    const objects = build([0], [0, 1, 2, 3, 4, 5]);
    expect(planFor(new ObjectSet(objects.slice(0, 150)), rules, DEFAULT_TARGET)).toBeUndefined();
    const everyPod = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'all', namespace: 'prod' },
      spec: { maxUnavailable: 1, selector: {} },
    };
    expect(planFor(new ObjectSet([...objects, everyPod]), rules, DEFAULT_TARGET)).toBeUndefined();
  });
});

describe('values read', () => {
  const SHARED = { memory: '1Gi' };
  const OBJECTS = [
    { kind: 'Service', spec: { ports: [{ port: 80 }, { port: 81 }] } },
    { kind: 'StatefulSet', spec: { replicas: 3, a: SHARED, b: SHARED, none: null } },
  ];
  const rule = (all: Rule['all']): Rule => ({ id: 'probe', severity: 'warning', title: '', source: '', all });
  /** Places that a rule reads, without those that every rule reads to find the objects. */
  function read(all: Rule['all']): string[] {
    const [{ places }] = readingsOf(OBJECTS, [rule(all)], DEFAULT_TARGET);
    const [{ places: always }] = readingsOf(OBJECTS, [rule(({ sets }) => void sets.length)], DEFAULT_TARGET);
    return [...places].filter((place) => !always.has(place)).map((place) => place.replaceAll('\n', '/'));
  }

  test('a value is read, and the object that it is in is not', () => {
    expect(read(({ objects }) => void objects[1].spec.a)).toEqual([]);
    expect(read(({ objects }) => void objects[1].spec.a.memory)).toEqual(['1/spec/a/memory']);
  });

  test('who copies, loops over or prints an object reads all of it', () => {
    const ports = ['0/spec/ports/0/port', '0/spec/ports/1/port'];
    expect(read(({ services }) => void services[0].spec.ports.map(({ port }: any) => port))).toEqual(
      expect.arrayContaining(ports),
    );
    expect(read(({ services }) => void JSON.stringify(services[0].spec))).toEqual(expect.arrayContaining(ports));
    expect(read(({ services }) => void services[0].spec.ports.map((port: any) => ({ ...port })))).toEqual(
      expect.arrayContaining(ports),
    );
    expect(read(({ services }) => void services[0].spec.ports.map((port: any) => Object.entries(port)))).toEqual(
      expect.arrayContaining(ports),
    );
  });

  test('an object that stands in two places, as an anchor of YAML makes it, is read where it is asked for', () => {
    expect(read(({ objects }) => void objects[1].spec.b.memory)).toEqual(['1/spec/b/memory']);
  });

  test('a rule is silent where it finds nothing, and not where it throws', () => {
    const silent = (all: Rule['all']) => readingsOf(OBJECTS, [rule(all)], DEFAULT_TARGET)[0].silent;
    expect(silent(() => undefined)).toBe(true);
    expect(silent(({ objects: [object] }, report) => report({ object, path: [], message: '', fix: '' }))).toBe(false);
    expect(
      silent(() => {
        throw new Error('broken');
      }),
    ).toBe(false);
  });
});
