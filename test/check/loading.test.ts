import * as fc from 'fast-check';
import { Check } from '../../src/check/engine/check';
import { itemsOf } from '../../src/check/engine/list-items';
import { load } from '../../src/check/engine/load';
import { isList, kindProblems } from '../../src/check/engine/missing-kind';
import { joinOmitted } from '../../src/check/engine/namespaces';
import { PositionFinder } from '../../src/check/engine/place';
import { DEFAULT_SETTINGS } from '../../src/check/engine/settings';
import { Lines } from '../../src/check/engine/source';
import { Texts } from '../../src/check/engine/texts';
import { partsOf } from '../../src/text/message';

describe('list items', () => {
  test('an object that is not a list is itself', () => {
    expect(itemsOf({ kind: 'A' })).toEqual([{ object: { kind: 'A' }, path: [] }]);
  });

  test('items are reported with the way to them, those of lists in lists too', () => {
    const [a, b] = [{ kind: 'A' }, { kind: 'B' }];
    expect(itemsOf({ kind: 'List', items: [a, { kind: 'List', items: [b] }] })).toEqual([
      { object: a, path: ['items', 0] },
      { object: b, path: ['items', 1, 'items', 0] },
    ]);
  });

  test('an item of a typed list that says neither kind nor apiVersion has those of the list', () => {
    expect(
      itemsOf({ apiVersion: 'v1', kind: 'PodList', items: [{ x: 1 }, { kind: 'B' }] }).map(({ object }) => object),
    ).toEqual([{ x: 1, apiVersion: 'v1', kind: 'Pod' }, { kind: 'B' }]);
    expect(itemsOf({ apiVersion: 'v1', kind: 'List', items: [{ x: 1 }] }).map(({ object }) => object)).toEqual([
      { x: 1 },
    ]);
  });

  test('what is not a mapping holds no object', () => {
    for (const junk of [null, undefined, 3, 'x', [], { kind: 'List', items: [null, 3, []] }]) {
      expect(itemsOf(junk)).toEqual([]);
    }
  });

  test('an object whose kind ends in List and that has no items is not a list', () => {
    expect(itemsOf({ kind: 'AllowList', spec: {} })).toEqual([{ object: { kind: 'AllowList', spec: {} }, path: [] }]);
  });
});

describe('load', () => {
  const kinds = (text: string) =>
    load({ file: 'x.yaml', text }).objects.map(
      ({ object, path }) => `${object.kind} ${object.metadata?.name}${path.length > 0 ? ` ${path.join('.')}` : ''}`,
    );
  const problems = (text: string) =>
    load({ file: 'x.yaml', text }).problems.map(({ problem: { id, offset } }) => ({ id, offset }));

  test('documents without a kind, lists and empty ones are not objects and no problem', () => {
    expect(
      kinds('replicaCount: 1\n---\n- hosts: all\n---\n# nothing\n---\nkind: Service\nmetadata: {name: a}\n'),
    ).toEqual(['Service a']);
    expect(problems('replicaCount: 1\n---\n- hosts: all\n---\n# nothing\n')).toEqual([]);
  });

  test('the items of a List are objects, lists in lists too', () => {
    expect(
      kinds(
        'kind: List\nitems:\n- {kind: A, metadata: {name: a}}\n- kind: List\n  items: [{kind: B, metadata: {name: b}}]\n',
      ),
    ).toEqual(['A a items.0', 'B b items.1.items.0']);
  });

  test('an item of a typed list that says neither kind nor apiVersion has those of the list', () => {
    const { objects } = load({
      file: 'x.yaml',
      text: 'apiVersion: apps/v1\nkind: StatefulSetList\nitems:\n- metadata: {name: a}\n- {kind: Service, apiVersion: v1}\n',
    });
    expect(objects.map(({ object }) => [object.apiVersion, object.kind])).toEqual([
      ['apps/v1', 'StatefulSet'],
      ['v1', 'Service'],
    ]);
  });

  test('an object with items that is not a list is one object', () => {
    expect(kinds('kind: Playlist\nmetadata: {name: a}\nitems: 3\n')).toEqual(['Playlist a']);
  });

  test('two aliases of one anchor are two objects', () => {
    const { objects } = load({
      file: 'x.yaml',
      text: 'x: &x {kind: A, metadata: {name: a}}\nkind: List\nitems: [*x, *x]\n',
    });
    expect(objects.map(({ path }) => path)).toEqual([
      ['items', 0],
      ['items', 1],
    ]);
    expect(objects[0].object).not.toBe(objects[1].object);
  });

  test('what cannot be read leaves the rest readable', () => {
    expect(kinds('kind: A\nmetadata: {name: a}\n---\na: b: c\n---\nkind: B\nmetadata: {name: b}\n')).toEqual([
      'A a',
      'B b',
    ]);
    expect(problems('kind: A\n---\na: b: c\n---\nkind: B\n')).toEqual([{ id: 'yaml-syntax', offset: 16 }]);
  });

  test.each([
    ['control lines', '{{- if .Values.enabled }}\nkind: Service\n{{- end }}\n', 0],
    ['an unquoted value', 'kind: Service\nmetadata:\n  name: {{ .Release.Name }}\n', 32],
    ['a quoted name', 'kind: Service\nmetadata:\n  name: "{{ .Release.Name }}-db"\n', 33],
    ['another engine', 'kind: Service\n{% if x %}\n', 14],
  ])('a template is one problem and no object: %s', (_, text, offset) => {
    expect(problems(`${text}---\nkind: B\n---\n{{ more }}\n`)).toEqual([{ id: 'yaml-template', offset }]);
    expect(kinds(`${text}---\nkind: B\n`)).toEqual([]);
  });

  test('braces in the text of an application are no template', () => {
    const text =
      'kind: ConfigMap\nmetadata: {name: rules}\ndata:\n  rules.yaml: |\n    summary: "{{ $labels.instance }} is down"\n  line: "{{ $value }}"\n';
    expect([kinds(text), problems(text)]).toEqual([['ConfigMap rules'], []]);
  });

  test('the notes behind what helm install --dry-run prints are no YAML and no problem', () => {
    const text =
      'NAME: db\nLAST DEPLOYED: Tue Nov 24 10:00:00 2026\nNAMESPACE: default\nSTATUS: pending-install\nREVISION: 1\nHOOKS:\nMANIFEST:\n' +
      '---\n# Source: db/templates/svc.yaml\nkind: Service\nmetadata: {name: db}\n\nNOTES:\n1. Run: kubectl get svc {{ nothing }}\n\t* and more\n';
    expect([kinds(text), problems(text)]).toEqual([['Service db'], []]);
  });

  test('a key that appears twice, a text in the place of an object and an unread rest are reported', () => {
    expect(problems('kind: A\nkind: B\n')).toEqual([{ id: 'yaml-duplicate-key', offset: 8 }]);
    expect(problems('---\nError: chart not found, said helm\n---\nhello\n')).toEqual([
      { id: 'yaml-syntax', offset: 42 },
    ]);
    expect(problems('kind: A\n...\nkind: B\n')).toEqual([{ id: 'yaml-document-end', offset: 12 }]);
  });

  test('a list whose kind is not a string is reported, and so is its item without a kind', () => {
    expect(problems('apiVersion: v1\nkind: 5\nitems:\n- metadata: {name: a}\n').map(({ id }) => id)).toEqual([
      'input-kind',
      'input-kind',
    ]);
  });

  test('two objects without --- between them are one problem, whose fix keeps both', () => {
    const text =
      'apiVersion: v1\nkind: Service\nmetadata: {name: a}\napiVersion: v1\nkind: Secret\nmetadata: {name: b, name: c}\n';
    expect(load({ file: 'x.yaml', text }).problems.map(({ problem: { offset, fix } }) => [offset, fix])).toEqual([
      [49, 'add a line with --- above this one'],
      [97, 'remove one of the two'],
    ]);
  });

  test('each missing --- of three joined objects is reported', () => {
    expect(problems('kind: A\nmetadata: {}\n'.repeat(3)).map(({ offset }) => offset)).toEqual([21, 42]);
  });
});

describe('missing kind', () => {
  const SET = { apiVersion: 'apps/v1', metadata: { name: 'db' }, spec: { serviceName: 'db', template: {} } };
  const reported = (value: unknown) =>
    [...kindProblems(value)].map(({ path, message, fix }) => `${path.join('.')}: ${partsOf(message).what}; ${fix}`);

  test('an object that lost its kind is reported, with the kind where its fields say it', () => {
    expect(reported(SET)).toEqual([': this looks like a Kubernetes object but has no kind; write kind: StatefulSet']);
    expect(reported({ apiVersion: 'v1', metadata: { name: 'a' }, data: {} })).toEqual([
      ': this looks like a Kubernetes object but has no kind; add a kind field after apiVersion',
    ]);
    expect(reported({ ...SET, kind: '' })).toHaveLength(1);
    expect(reported({ ...SET, apiVersion: undefined })).toHaveLength(1);
  });

  test('a key that only looks like kind is named', () => {
    expect(reported({ ...SET, Kind: 'StatefulSet' })).toEqual([
      'Kind: the key "Kind" is not "kind"; write kind: StatefulSet',
    ]);
    expect(reported({ ...SET, '\u200bkind': 'StatefulSet' })[0]).toContain('is not "kind"');
  });

  test('a list of another kind, or of none, is reported, and so are its items without a kind', () => {
    expect(reported({ apiVersion: 'v1', kind: 'list', items: [{ ...SET, kind: 'StatefulSet' }] })).toEqual([
      'kind: kind is "list", which the API does not have; write kind: List',
    ]);
    expect(reported({ apiVersion: 'v1', items: [SET] })).toEqual([
      ': this looks like a Kubernetes object but has no kind; write kind: List',
      'items.0: this looks like a Kubernetes object but has no kind; write kind: StatefulSet',
    ]);
    expect(reported({ apiVersion: 'apps/v1', kind: 'StatefulSetList', items: [{ metadata: { name: 'a' } }] })).toEqual(
      [],
    );
  });

  test('objects that stand under another kind of v1, in no list or in a document of their own list are reported', () => {
    const set = { ...SET, kind: 'StatefulSet' };
    expect(reported({ apiVersion: 'v1', kind: 'Lists', items: [set] })).toEqual([
      'kind: kind is "Lists", which the API does not have; write kind: List',
    ]);
    expect(reported([set])).toEqual([
      ': this document is a list of objects, but a document must be a single object; replace each dash with ---, or put the list under items: in an object with kind: List',
    ]);
    expect(reported({ apiVersion: 'v1', kind: 'List', items: set })).toEqual([
      'items: items of the List is not a list; write the objects under items:, each after a dash',
    ]);
    expect(reported({ apiVersion: 'v1', kind: 'List', item: [set] })).toEqual([
      ': the List has no items; write the objects under items:, each after a dash',
    ]);
    expect(reported({ apiVersion: 'v1', kind: 'List', items: null })).toEqual([]);
  });

  test.each([
    ['values of a chart', { replicaCount: 3, metadata: { labels: {} }, spec: { a: 1 } }],
    ['a chart', { apiVersion: 'v2', name: 'db', version: '1.2.3', dependencies: [{ name: 'a' }] }],
    ['data sources of Grafana', { apiVersion: 1, datasources: [{ name: 'a' }] }],
    ['a file with items of its own', { items: [{ a: 1 }] }],
    ['a list', [1, { a: 1 }]],
    ['an object', { ...SET, kind: 'StatefulSet' }],
    ['nothing', null],
  ])('%s is no object that lost its kind', (_, value) => {
    expect(reported(value)).toEqual([]);
  });

  test('a list is known by its kind, in whatever case, and by its items alone where an apiVersion stands beside them', () => {
    const given = [
      { kind: 'List', items: [] },
      { kind: 'list', items: [] },
      { apiVersion: 'v1', items: [] },
      { items: [] },
      { kind: 'Playlist', items: [] },
      { kind: 'List' },
    ];
    expect(given.map((value) => isList(value))).toEqual([true, true, true, false, false, false]);
  });
});

describe('namespaces', () => {
  const object = (kind: string, namespace?: string) => ({
    kind,
    metadata: { name: 'a', ...(namespace !== undefined && { namespace }) },
  });
  const joined = (...objects: any[]) => {
    const given = joinOmitted(objects);
    return objects.map((one) => [one.metadata?.namespace, given.has(one)]);
  };

  test('an omitted namespace is `default` where another object says so', () => {
    expect(joined(object('A'), object('B', 'default'), object('C', 'prod'), object('D', ''))).toEqual([
      ['default', true],
      ['default', false],
      ['prod', false],
      ['default', true],
    ]);
  });

  test('an omitted namespace is the only one that others name', () => {
    expect(joined(object('A'), object('B', 'prod'), object('C', 'prod'), object('Namespace', 'x'))).toEqual([
      ['prod', true],
      ['prod', false],
      ['prod', false],
      ['x', false],
    ]);
  });

  test('an omitted namespace is that of the Service that a set asks for, or of the set that asks, whatever others name', () => {
    const set = (namespace?: string) => ({ ...object('StatefulSet', namespace), spec: { serviceName: 'a' } });
    expect(joined(set(), object('Service', 'prod'), object('A', 'monitoring'), object('B'))).toEqual([
      ['prod', true],
      ['prod', false],
      ['monitoring', false],
      ['prod', true],
    ]);
    expect(joined(set('prod'), object('Service'), object('A', 'default'))).toEqual([
      ['prod', false],
      ['prod', true],
      ['default', false],
    ]);
  });

  test('an omitted namespace stays open where several are named, or none', () => {
    expect(joined(object('A'), object('B', 'prod'), object('C', 'stage'))).toEqual([
      [undefined, false],
      ['prod', false],
      ['stage', false],
    ]);
    expect(joined(object('A'), object('B'))).toEqual([
      [undefined, false],
      [undefined, false],
    ]);
  });

  test.each([
    'Namespace',
    'StorageClass',
    'PersistentVolume',
    'ClusterRoleBinding',
    'ValidatingWebhookConfiguration',
    'CustomResourceDefinition',
  ])('a %s has no namespace', (kind) => {
    expect(joined(object(kind), object('B', 'default'))[0]).toEqual([undefined, false]);
  });

  test('metadata that two objects share, or that are none, are left as they are', () => {
    const metadata = { name: 'a' };
    expect(
      joined({ kind: 'A', metadata }, { kind: 'B', metadata: null }, { kind: 'C' }, object('D', 'default')).map(
        ([namespace]) => namespace,
      ),
    ).toEqual(['default', undefined, undefined, 'default']);
    expect(metadata).toEqual({ name: 'a' });
  });
});

describe('shapes', () => {
  /** A set of three members without any finding, as text; the parts in capitals may be replaced. */
  const VALID = `apiVersion: v1
kind: Service
metadata: { name: db, namespace: prod }
spec: { clusterIP: None, selector: { app: db }, ports: [{ name: sql, port: 5432 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: prod }
spec:
  serviceName: db
  replicas: 3
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: db } } }
      containers:
        - name: db
          image: example.org/db:1.2.3
          ports: [{ name: sql, containerPort: 5432 }]
          readinessProbe: { tcpSocket: { port: sql } }
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates: [{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: db, namespace: prod }
spec: { unhealthyPodEvictionPolicy: AlwaysAllow, maxUnavailable: 1, selector: { matchLabels: { app: db } } }
`;

  /** Names another namespace. */
  const ELSEWHERE = '---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: other, namespace: stage }\n';

  /** The text with parts replaced, the last place of each if it stands there several times. */
  function changed(...changes: ReadonlyArray<readonly [from: string, to: string]>): string {
    return changes.reduce((text, [from, to]) => {
      const at = text.lastIndexOf(from);
      if (at < 0) throw new Error(`${from} is not in the text`);
      return text.slice(0, at) + to + text.slice(at + from.length);
    }, VALID);
  }

  /** Severity and rule of every finding. */
  function verdict(text: string, minor?: number): string[] {
    const check = new Check(
      minor === undefined
        ? DEFAULT_SETTINGS
        : { ...DEFAULT_SETTINGS, target: { clusterDomain: 'cluster.local', minor } },
    );
    check.add({ file: 'x.yaml', text });
    return check.run().findings.map(({ severity, ruleId, kind }) => `${severity} ${ruleId} ${kind}`);
  }

  /** The Service, the set and the budget in these namespaces; an empty one is left out. */
  function inNamespaces(...names: readonly [service: string, set: string, budget: string]): string {
    const left = [...names];
    return VALID.replace(/, namespace: prod/g, () => {
      const name = left.shift();
      return name ? `, namespace: ${name}` : '';
    });
  }

  const BUDGET = 'selector: { matchLabels: { app: db } } }\n';
  const API =
    '---\n{ apiVersion: apps/v1, kind: Deployment, metadata: { name: api, namespace: prod }, spec: { replicas: 2, selector: { matchLabels: { app: api } }, ' +
    'template: { metadata: { labels: { app: api } } } } }\n';
  const asItems = (text: string, indent: string) =>
    text
      .split('---\n')
      .map((one) => `${indent}- ${one.trim().replace(/\n/g, `\n${indent}  `)}\n`)
      .join('');
  const twin = VALID.replace(/\bdb\b/g, 'db2').replace(/app: db2/g, 'app: db');

  test('the text that all others differ from has no finding', () => {
    expect(verdict(VALID)).toEqual([]);
  });

  test.each<[title: string, text: string, expected: string[], minor?: number]>([
    // Selectors by expressions.
    [
      'a budget that selects by In',
      changed([BUDGET, 'selector: { matchExpressions: [{ key: app, operator: In, values: [db, old] }] } }\n']),
      [],
    ],
    [
      'a budget that selects by Exists',
      changed([BUDGET, 'selector: { matchExpressions: [{ key: app, operator: Exists }] } }\n']),
      [],
    ],
    [
      'a budget of everything but one label',
      changed([BUDGET, 'selector: { matchExpressions: [{ key: tier, operator: DoesNotExist }] } }\n']) + API,
      ['error pdb-selector-exact PodDisruptionBudget'],
    ],
    [
      'a budget whose expression excludes the pods',
      changed([
        BUDGET,
        'selector: { matchLabels: { app: db }, matchExpressions: [{ key: app, operator: NotIn, values: [db] }] } }\n',
      ]),
      ['error pdb-selector-matches PodDisruptionBudget'],
    ],
    [
      'a budget with empty lists',
      changed([BUDGET, 'selector: { matchLabels: {}, matchExpressions: [] } }\n']),
      ['error pdb-selector-empty PodDisruptionBudget'],
    ],
    [
      'a set that selects by expressions',
      VALID.replace(
        '  selector: { matchLabels: { app: db } }\n',
        '  selector: { matchExpressions: [{ key: app, operator: In, values: [db] }] }\n',
      ),
      [],
    ],
    [
      'a set with an operator in lower case',
      VALID.replace(
        '  selector: { matchLabels: { app: db } }\n',
        '  selector: { matchExpressions: [{ key: app, operator: in, values: [db] }] }\n',
      ),
      ['error selector-valid StatefulSet'],
    ],
    // Lists, anchors and merge keys.
    ['a List', `apiVersion: v1\nkind: List\nitems:\n${asItems(VALID, '')}`, []],
    [
      'a List in a List',
      `apiVersion: v1\nkind: List\nitems:\n- apiVersion: v1\n  kind: List\n  items:\n${asItems(VALID, '  ')}`,
      [],
    ],
    [
      'a List whose Service has an address',
      `apiVersion: v1\nkind: List\nitems:\n${asItems(changed(['clusterIP: None', 'clusterIP: 10.0.0.7, publishNotReadyAddresses: true']), '')}`,
      ['error governing-service-headless Service'],
    ],
    [
      'labels by anchor and merge key',
      changed(
        ['matchLabels: { app: db } }\n  template', 'matchLabels: &own { app: db } }\n  template'],
        ['labels: { app: db }', 'labels: { <<: *own, tier: x }'],
      ),
      [],
    ],
    // Namespaces: an omitted one is the only one that others name, or default among several, and open otherwise.
    ['no namespace anywhere', inNamespaces('', '', ''), []],
    ['a Service in default, the others open', inNamespaces('default', '', ''), []],
    ['a set in default, the others open', inNamespaces('', 'default', ''), []],
    ['a Service without the one that others name', inNamespaces('', 'prod', 'prod'), []],
    ['a set without the one that others name', inNamespaces('prod', '', ''), []],
    ['a budget without the one that others name', inNamespaces('prod', 'prod', ''), []],
    ['a Service that leaves it open', inNamespaces('', 'prod', 'prod') + ELSEWHERE, []],
    ['a set that leaves it open', inNamespaces('prod', '', '') + ELSEWHERE, []],
    ['a budget that leaves it open', inNamespaces('prod', 'prod', '') + ELSEWHERE, []],
    [
      'a Service that leaves it open among sets of two namespaces',
      `${inNamespaces('', 'prod', 'prod')}---\n${inNamespaces('stage', 'stage', 'stage')}`,
      ['warning governing-service-namespace StatefulSet'],
    ],
    [
      'a budget that leaves it open among sets of two namespaces',
      `${inNamespaces('prod', 'prod', '')}---\n${inNamespaces('stage', 'stage', 'stage')}`,
      ['warning pdb-namespace PodDisruptionBudget'],
    ],
    ['a Service elsewhere', inNamespaces('stage', 'prod', 'prod'), ['error governing-service-namespace StatefulSet']],
    ['a budget elsewhere', inNamespaces('prod', 'prod', 'stage'), ['error pdb-namespace PodDisruptionBudget']],
    ['one name in two namespaces', `${VALID}---\n${inNamespaces('stage', 'stage', 'stage')}`, []],
    [
      'one name in one namespace, once said and once left out',
      `${inNamespaces('', '', '')}---\n${inNamespaces('default', 'default', 'default')}`,
      ['error duplicate-object StatefulSet'],
    ],
    // Several sets.
    [
      'two sets with the labels of one',
      `${VALID}---\n${twin}`,
      [
        'error workload-selector-overlap StatefulSet',
        'warning pdb-not-for-rollouts PodDisruptionBudget',
        'error workload-selector-overlap StatefulSet',
        'error pdb-overlap PodDisruptionBudget',
        'error pdb-overlap PodDisruptionBudget',
        'warning pdb-not-for-rollouts PodDisruptionBudget',
      ],
    ],
    // Versions of the API.
    ['a set of apps/v1beta1', changed(['apps/v1', 'apps/v1beta1']), ['error api-version-served StatefulSet']],
    [
      'a budget of policy/v1beta1',
      changed(['policy/v1', 'policy/v1beta1']),
      ['error pdb-api-version PodDisruptionBudget'],
    ],
    [
      'a Service of Knative by the same name',
      changed(['apiVersion: v1\nkind', 'apiVersion: serving.knative.dev/v1\nkind']),
      ['warning governing-service-exists StatefulSet'],
    ],
    // Sidecars and init containers.
    [
      'a port of a sidecar',
      changed(
        ['port: 5432 }]', 'port: 5432 }, { name: m, port: 9000, targetPort: metrics }]'],
        [
          '      containers:',
          '      initContainers: [{ name: m, image: x:1, restartPolicy: Always, ports: [{ name: metrics, containerPort: 9000 }] }]\n      containers:',
        ],
      ),
      [],
      31,
    ],
    [
      'a port of an init container',
      changed(
        ['port: 5432 }]', 'port: 5432 }, { name: m, port: 9000, targetPort: metrics }]'],
        [
          '      containers:',
          '      initContainers: [{ name: m, image: x:1, ports: [{ name: metrics, containerPort: 9000 }] }]\n      containers:',
        ],
      ),
      ['warning headless-target-port-exists Service'],
      31,
    ],
    [
      'an ephemeral container',
      changed(['      containers:', '      ephemeralContainers: [{ name: debug, image: x:1 }]\n      containers:']),
      ['error template-pod-valid StatefulSet'],
    ],
    ['no ephemeral container', changed(['      containers:', '      ephemeralContainers: []\n      containers:']), []],
    // Numbers in quotes.
    [
      'a quoted port of a Service',
      changed(['name: sql, port: 5432', 'name: sql, port: "5432"']),
      ['error integer-fields Service'],
    ],
    [
      'a quoted port of a container',
      changed(['containerPort: 5432', 'containerPort: "5432"']),
      ['error container-port-valid StatefulSet'],
    ],
    [
      'a quoted budget',
      changed(['maxUnavailable: 1', 'maxUnavailable: "1"']),
      ['error pdb-value-format PodDisruptionBudget'],
    ],
    // Percentages.
    ...(
      [
        ['33%', 'warning pdb-percent-rounding'],
        ['34%', 'warning pdb-percent-rounding'],
        ['67%', 'warning pdb-no-protection'],
        ['0%', 'error pdb-never-evictable'],
        ['101%', 'error pdb-value-format'],
        ['1.5', 'error pdb-value-format'],
        ['-1', 'error pdb-value-format'],
      ] as const
    ).map(([value, rule]): [string, string, string[]] => [
      `maxUnavailable: ${value}`,
      changed(['maxUnavailable: 1', `maxUnavailable: ${value}`]),
      [`${rule} PodDisruptionBudget`],
    ]),
    // Nothing in the place of something.
    ['a budget with the other field null', changed(['maxUnavailable: 1', 'maxUnavailable: 1, minAvailable: null']), []],
    [
      'a budget with a null selector',
      changed([BUDGET, 'selector: null }\n']),
      ['error pdb-selector-null PodDisruptionBudget'],
    ],
    ['a null address', changed(['clusterIP: None', 'clusterIP: null']), ['warning governing-service-headless Service']],
    [
      'null labels of the template',
      changed(['labels: { app: db }', 'labels: null']),
      ['error selector-matches-template StatefulSet'],
    ],
    ['a null serviceName', changed(['serviceName: db', 'serviceName: null']), ['error service-name-set StatefulSet']],
    ['no ports', changed(['ports: [{ name: sql, port: 5432 }]', 'ports: []']), []],
    [
      'a Service that selects as a Deployment does',
      changed(['selector: { app: db }', 'selector: { matchLabels: { app: db } }']),
      ['error text-fields Service'],
    ],
  ])('%s', (_, text, expected, ...[minor]) => {
    expect(verdict(text, minor)).toEqual(expected);
  });
});

describe('source', () => {
  test('lines and columns count from 1, and CRLF ends one line', () => {
    const lines = new Lines('ab\r\nc\n\nd');
    expect([0, 2, 4, 6, 7].map((offset) => lines.at(offset))).toEqual([
      { line: 1, column: 1 },
      { line: 1, column: 3 },
      { line: 2, column: 1 },
      { line: 3, column: 1 },
      { line: 4, column: 1 },
    ]);
    expect([1, 2, 3, 4, 5].map((number) => lines.line(number))).toEqual(['ab', 'c', '', 'd', '']);
  });

  test('an offset is as many lines down as there are line feeds before it', () => {
    fc.assert(
      fc.property(
        fc.array(fc.constantFrom('a', '\n', '\r\n', 'é')).map((parts) => parts.join('')),
        fc.nat(),
        (text, at) => {
          const offset = at % (text.length + 1);
          const before = text.slice(0, offset).split('\n');
          expect(new Lines(text).at(offset)).toEqual({
            line: before.length,
            column: before[before.length - 1].length + 1,
          });
        },
      ),
    );
  });
});

describe('texts', () => {
  const read = (...given: ReadonlyArray<readonly [file: string, text: string]>) => {
    const texts = new Texts();
    for (const [file, text] of given) texts.add({ file, text });
    texts.settle();
    return texts;
  };
  const reported = (texts: Texts) =>
    [...texts.findings(new PositionFinder())].map(({ ruleId, file, line }) => `${file}:${line} ${ruleId}`);

  test('objects of several texts are there in their order, each with its text', () => {
    const { loaded, unusable } = read(['a.yaml', 'kind: A\n---\nkind: B\n'], ['b.yaml', 'kind: C\n']);
    expect(loaded.map(({ object, source }) => `${source.file} ${object.kind}`)).toEqual([
      'a.yaml A',
      'a.yaml B',
      'b.yaml C',
    ]);
    expect(unusable).toBe(false);
  });

  test('a text that cannot be read leaves the others, and is reported with its place', () => {
    const texts = read(['a.yaml', 'kind: A\n---\na: b: c\n'], ['b.yaml', 'kind: B\n']);
    expect([texts.unusable, texts.loaded.length, reported(texts)]).toEqual([true, 2, ['a.yaml:3 yaml-syntax']]);
  });

  test('patches of a kustomization are no objects', () => {
    const texts = read(
      ['kustomization.yaml', 'patches: [{path: p.yaml}]\n'],
      ['p.yaml', 'kind: A\n'],
      ['a.yaml', 'kind: A\n'],
    );
    expect(texts.loaded.map(({ source }) => source.file)).toEqual(['a.yaml']);
    expect(reported(texts)).toEqual(['kustomization.yaml:1 input-kustomization']);
  });

  test('texts without an object are reported', () => {
    expect(reported(read(['a.yaml', '# nothing\n']))).toEqual(['a.yaml:1 input-without-objects']);
  });
});
