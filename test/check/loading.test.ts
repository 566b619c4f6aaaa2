import * as fc from 'fast-check';
import { Check } from '../../src/check/engine/check';
import { itemsOf } from '../../src/check/engine/input/list-items';
import { load } from '../../src/check/engine/input/load';
import { isList, kindProblems } from '../../src/check/engine/input/missing-kind';
import { joinOmitted } from '../../src/check/engine/input/namespaces';
import { PositionFinder } from '../../src/check/engine/input/place';
import { Lines } from '../../src/check/engine/input/source';
import { Texts } from '../../src/check/engine/input/texts';
import { DEFAULT_SETTINGS } from '../../src/check/engine/settings/settings';
import { partsOf } from '../../src/text/message';

describe('reading the items of a List', () => {
  test('returns an object that is not a List as the only item', () => {
    expect(itemsOf({ kind: 'A' })).toEqual([{ object: { kind: 'A' }, path: [] }]);
  });

  test('returns each item with its path, including the items of nested Lists', () => {
    const [a, b] = [{ kind: 'A' }, { kind: 'B' }];
    expect(itemsOf({ kind: 'List', items: [a, { kind: 'List', items: [b] }] })).toEqual([
      { object: a, path: ['items', 0] },
      { object: b, path: ['items', 1, 'items', 0] },
    ]);
  });

  test('gives an item of a PodList the kind and apiVersion that it omits', () => {
    expect(
      itemsOf({ apiVersion: 'v1', kind: 'PodList', items: [{ x: 1 }, { kind: 'B' }] }).map(({ object }) => object),
    ).toEqual([{ x: 1, apiVersion: 'v1', kind: 'Pod' }, { kind: 'B' }]);
    expect(itemsOf({ apiVersion: 'v1', kind: 'List', items: [{ x: 1 }] }).map(({ object }) => object)).toEqual([
      { x: 1 },
    ]);
  });

  test('returns no object for a value that is not a mapping', () => {
    for (const junk of [null, undefined, 3, 'x', [], { kind: 'List', items: [null, 3, []] }]) {
      expect(itemsOf(junk)).toEqual([]);
    }
  });

  test('treats an object whose kind ends in List but that has no items as an ordinary object', () => {
    expect(itemsOf({ kind: 'AllowList', spec: {} })).toEqual([{ object: { kind: 'AllowList', spec: {} }, path: [] }]);
  });
});

describe('loading a YAML file', () => {
  const kinds = (text: string) =>
    load({ file: 'x.yaml', text }).objects.map(
      ({ object, path }) => `${object.kind} ${object.metadata?.name}${path.length > 0 ? ` ${path.join('.')}` : ''}`,
    );
  const problems = (text: string) =>
    load({ file: 'x.yaml', text }).problems.map(({ problem: { id, offset } }) => ({ id, offset }));

  test('ignores documents that have no kind, are sequences or are empty', () => {
    expect(
      kinds('replicaCount: 1\n---\n- hosts: all\n---\n# nothing\n---\nkind: Service\nmetadata: {name: a}\n'),
    ).toEqual(['Service a']);
    expect(problems('replicaCount: 1\n---\n- hosts: all\n---\n# nothing\n')).toEqual([]);
  });

  test('returns the items of a List as objects, including those of nested Lists', () => {
    expect(
      kinds(
        'kind: List\nitems:\n- {kind: A, metadata: {name: a}}\n- kind: List\n  items: [{kind: B, metadata: {name: b}}]\n',
      ),
    ).toEqual(['A a items.0', 'B b items.1.items.0']);
  });

  test('gives an item of a StatefulSetList the kind and apiVersion that it omits', () => {
    const { objects } = load({
      file: 'x.yaml',
      text: 'apiVersion: apps/v1\nkind: StatefulSetList\nitems:\n- metadata: {name: a}\n- {kind: Service, apiVersion: v1}\n',
    });
    expect(objects.map(({ object }) => [object.apiVersion, object.kind])).toEqual([
      ['apps/v1', 'StatefulSet'],
      ['v1', 'Service'],
    ]);
  });

  test('treats an object that has a field named items but is not a List as one object', () => {
    expect(kinds('kind: Playlist\nmetadata: {name: a}\nitems: 3\n')).toEqual(['Playlist a']);
  });

  test('returns two separate objects for two aliases of one anchor', () => {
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

  test('still returns the other documents if one is invalid YAML', () => {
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
    ['the syntax of another template engine', 'kind: Service\n{% if x %}\n', 14],
  ])('reports one problem and returns no object for a template with %s', (_, text, offset) => {
    expect(problems(`${text}---\nkind: B\n---\n{{ more }}\n`)).toEqual([{ id: 'yaml-template', offset }]);
    expect(kinds(`${text}---\nkind: B\n`)).toEqual([]);
  });

  test.each([
    ['an ApplicationSet', 'kind: ApplicationSet\nname: "{{path}}"\npath: apps/{{.path}}\npatch: |\n  {{- if .a }}\n'],
    [
      'an alert with quoted actions',
      `kind: PrometheusRule\nsummary: '{{ $labels.pod }} is "down"'\nb: ["{{ $value }}"]\n`,
    ],
  ])('reports a typo in %s at its own position', (_, text) => {
    expect(problems(`${text}a: b: c\n`)).toEqual([{ id: 'yaml-syntax', offset: text.length + 4 }]);
  });

  test('takes an ApplicationSet with the actions of Helm for a template', () => {
    expect(problems('kind: ApplicationSet\n{{- if .Values.a }}\n')).toEqual([{ id: 'yaml-template', offset: 21 }]);
  });

  test('does not take a file for a template because a ConfigMap value contains braces', () => {
    const text =
      'kind: ConfigMap\nmetadata: {name: rules}\ndata:\n  rules.yaml: |\n    summary: "{{ $labels.instance }} is down"\n  line: "{{ $value }}"\n';
    expect([kinds(text), problems(text)]).toEqual([['ConfigMap rules'], []]);
  });

  test('ignores the NOTES section in the output of helm install --dry-run', () => {
    const text =
      'NAME: db\nLAST DEPLOYED: Tue Nov 24 10:00:00 2026\nNAMESPACE: default\nSTATUS: pending-install\nREVISION: 1\nHOOKS:\nMANIFEST:\n' +
      '---\n# Source: db/templates/svc.yaml\nkind: Service\nmetadata: {name: db}\n\nNOTES:\n1. Run: kubectl get svc {{ nothing }}\n\t* and more\n';
    expect([kinds(text), problems(text)]).toEqual([['Service db'], []]);
  });

  test('reports a duplicate key, a document that is plain text, and content after a document end marker', () => {
    expect(problems('kind: A\nkind: B\n')).toEqual([{ id: 'yaml-duplicate-key', offset: 8 }]);
    expect(problems('---\nError: chart not found, said helm\n---\nhello\n')).toEqual([
      { id: 'yaml-syntax', offset: 42 },
    ]);
    expect(problems('kind: A\n...\nkind: B\n')).toEqual([{ id: 'yaml-document-end', offset: 12 }]);
  });

  test('reports a List whose kind is not a string, and its item without a kind', () => {
    expect(problems('apiVersion: v1\nkind: 5\nitems:\n- metadata: {name: a}\n').map(({ id }) => id)).toEqual([
      'input-kind',
      'input-kind',
    ]);
  });

  test('reports two objects without --- between them once, and suggests adding the separator', () => {
    const text =
      'apiVersion: v1\nkind: Service\nmetadata: {name: a}\napiVersion: v1\nkind: Secret\nmetadata: {name: b, name: c}\n';
    expect(load({ file: 'x.yaml', text }).problems.map(({ problem: { offset, fix } }) => [offset, fix])).toEqual([
      [49, 'add a line with --- above this one'],
      [97, 'remove one of the two'],
    ]);
  });

  test('reports each missing --- between three objects', () => {
    expect(problems('kind: A\nmetadata: {}\n'.repeat(3)).map(({ offset }) => offset)).toEqual([21, 42]);
  });
});

describe('documents with a missing or wrong kind', () => {
  const SET = { apiVersion: 'apps/v1', metadata: { name: 'db' }, spec: { serviceName: 'db', template: {} } };
  const reported = (value: unknown) =>
    [...kindProblems(value)].map(({ path, message, fix }) => `${path.join('.')}: ${partsOf(message).what}; ${fix}`);

  test('an object without a kind is reported, and the fix names the kind if its fields reveal it', () => {
    expect(reported(SET)).toEqual([': this looks like a Kubernetes object but has no kind; write kind: StatefulSet']);
    expect(reported({ apiVersion: 'v1', metadata: { name: 'a' }, data: {} })).toEqual([
      ': this looks like a Kubernetes object but has no kind; add a kind field after apiVersion',
    ]);
    expect(reported({ ...SET, kind: '' })).toHaveLength(1);
    expect(reported({ ...SET, apiVersion: undefined })).toHaveLength(1);
  });

  test('a misspelled kind key, such as Kind, is named in the message', () => {
    expect(reported({ ...SET, Kind: 'StatefulSet' })).toEqual([
      'Kind: the key "Kind" is not "kind"; write kind: StatefulSet',
    ]);
    expect(reported({ ...SET, '\u200bkind': 'StatefulSet' })[0]).toContain('is not "kind"');
  });

  test('a List with a misspelled or missing kind is reported, and so are its items without a kind', () => {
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

  test('check reports objects that are wrapped in the kind Lists, in a bare YAML sequence, or in a List without an items array', () => {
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
    ['the values file of a Helm chart', { replicaCount: 3, metadata: { labels: {} }, spec: { a: 1 } }],
    ['a Chart.yaml', { apiVersion: 'v2', name: 'db', version: '1.2.3', dependencies: [{ name: 'a' }] }],
    ['the data sources of Grafana', { apiVersion: 1, datasources: [{ name: 'a' }] }],
    ['an unrelated file with a field named items', { items: [{ a: 1 }] }],
    ['a YAML sequence', [1, { a: 1 }]],
    ['an object that has a kind', { ...SET, kind: 'StatefulSet' }],
    ['nothing', null],
  ])('no missing kind is reported for %s', (_, value) => {
    expect(reported(value)).toEqual([]);
  });

  test('a List is recognized by its kind in any case, or by having both items and an apiVersion', () => {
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

describe('objects without a namespace', () => {
  const object = (kind: string, namespace?: string) => ({
    kind,
    metadata: { name: 'a', ...(namespace !== undefined && { namespace }) },
  });
  const joined = (...objects: any[]) => {
    const given = joinOmitted(objects);
    return objects.map((one) => [one.metadata?.namespace, given.has(one)]);
  };

  test('are assumed to be in default if another object is in default', () => {
    expect(joined(object('A'), object('B', 'default'), object('C', 'prod'), object('D', ''))).toEqual([
      ['default', true],
      ['default', false],
      ['prod', false],
      ['default', true],
    ]);
  });

  test('are assumed to be in the namespace of the other objects, if those all use the same one', () => {
    expect(joined(object('A'), object('B', 'prod'), object('C', 'prod'), object('Namespace', 'x'))).toEqual([
      ['prod', true],
      ['prod', false],
      ['prod', false],
      ['x', false],
    ]);
  });

  test('take the namespace of the matching StatefulSet or governing Service, whatever other objects use', () => {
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

  test('get no namespace if the other objects use several namespaces or none', () => {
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
  ])('get no namespace if they are of the cluster-scoped kind %s', (kind) => {
    expect(joined(object(kind), object('B', 'default'))[0]).toEqual([undefined, false]);
  });

  test('are assigned one in a copy of their metadata, not in the original, and are assigned none if they have no metadata', () => {
    const metadata = { name: 'a' };
    expect(
      joined({ kind: 'A', metadata }, { kind: 'B', metadata: null }, { kind: 'C' }, object('D', 'default')).map(
        ([namespace]) => namespace,
      ),
    ).toEqual(['default', undefined, undefined, 'default']);
    expect(metadata).toEqual({ name: 'a' });
  });
});

describe('check, given variations of a valid StatefulSet, Service and PodDisruptionBudget,', () => {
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

  test('reports nothing for the unchanged manifests', () => {
    expect(verdict(VALID)).toEqual([]);
  });

  test.each<[title: string, text: string, expected: string[], minor?: number]>([
    // Selectors by expressions.
    [
      'a PodDisruptionBudget that selects with the operator In',
      changed([BUDGET, 'selector: { matchExpressions: [{ key: app, operator: In, values: [db, old] }] } }\n']),
      [],
    ],
    [
      'a PodDisruptionBudget that selects with the operator Exists',
      changed([BUDGET, 'selector: { matchExpressions: [{ key: app, operator: Exists }] } }\n']),
      [],
    ],
    [
      'a PodDisruptionBudget that selects all pods except those with one label',
      changed([BUDGET, 'selector: { matchExpressions: [{ key: tier, operator: DoesNotExist }] } }\n']) + API,
      ['warning pdb-selector-exact PodDisruptionBudget'],
    ],
    [
      'a PodDisruptionBudget whose expression excludes the pods',
      changed([
        BUDGET,
        'selector: { matchLabels: { app: db }, matchExpressions: [{ key: app, operator: NotIn, values: [db] }] } }\n',
      ]),
      ['warning pdb-selector-matches PodDisruptionBudget'],
    ],
    [
      'a PodDisruptionBudget whose selector has empty lists',
      changed([BUDGET, 'selector: { matchLabels: {}, matchExpressions: [] } }\n']),
      ['warning pdb-selector-empty PodDisruptionBudget'],
    ],
    [
      'a StatefulSet that selects with matchExpressions',
      VALID.replace(
        '  selector: { matchLabels: { app: db } }\n',
        '  selector: { matchExpressions: [{ key: app, operator: In, values: [db] }] }\n',
      ),
      [],
    ],
    [
      'a StatefulSet whose selector has an operator in lower case',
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
      'a List whose Service has a cluster IP',
      `apiVersion: v1\nkind: List\nitems:\n${asItems(changed(['clusterIP: None', 'clusterIP: 10.0.0.7, publishNotReadyAddresses: true']), '')}`,
      ['warning governing-service-headless Service'],
    ],
    [
      'labels that use a YAML anchor and a merge key',
      changed(
        ['matchLabels: { app: db } }\n  template', 'matchLabels: &own { app: db } }\n  template'],
        ['labels: { app: db }', 'labels: { <<: *own, tier: x }'],
      ),
      [],
    ],
    // Namespaces: an omitted one is the only one that others name, or default among several, and open otherwise.
    ['objects that all omit the namespace', inNamespaces('', '', ''), []],
    ['a Service in default beside objects without a namespace', inNamespaces('default', '', ''), []],
    ['a StatefulSet in default beside objects without a namespace', inNamespaces('', 'default', ''), []],
    ['a Service that omits the namespace of the other objects', inNamespaces('', 'prod', 'prod'), []],
    ['a StatefulSet that omits the namespace of the other objects', inNamespaces('prod', '', ''), []],
    ['a PodDisruptionBudget that omits the namespace of the other objects', inNamespaces('prod', 'prod', ''), []],
    [
      'a Service without a namespace, when an unrelated object is in another namespace',
      inNamespaces('', 'prod', 'prod') + ELSEWHERE,
      [],
    ],
    [
      'a StatefulSet without a namespace, when an unrelated object is in another namespace',
      inNamespaces('prod', '', '') + ELSEWHERE,
      [],
    ],
    [
      'a PodDisruptionBudget without a namespace, when an unrelated object is in another namespace',
      inNamespaces('prod', 'prod', '') + ELSEWHERE,
      [],
    ],
    [
      'a Service without a namespace beside StatefulSets in two namespaces',
      `${inNamespaces('', 'prod', 'prod')}---\n${inNamespaces('stage', 'stage', 'stage')}`,
      ['warning governing-service-namespace StatefulSet'],
    ],
    [
      'a PodDisruptionBudget without a namespace beside StatefulSets in two namespaces',
      `${inNamespaces('prod', 'prod', '')}---\n${inNamespaces('stage', 'stage', 'stage')}`,
      ['warning pdb-namespace PodDisruptionBudget'],
    ],
    [
      'a Service in another namespace',
      inNamespaces('stage', 'prod', 'prod'),
      ['warning governing-service-namespace StatefulSet'],
    ],
    [
      'a PodDisruptionBudget in another namespace',
      inNamespaces('prod', 'prod', 'stage'),
      ['warning pdb-namespace PodDisruptionBudget'],
    ],
    ['the same name in two namespaces', `${VALID}---\n${inNamespaces('stage', 'stage', 'stage')}`, []],
    [
      'the same name twice, once with the namespace and once without it',
      `${inNamespaces('', '', '')}---\n${inNamespaces('default', 'default', 'default')}`,
      ['warning duplicate-object StatefulSet'],
    ],
    // Several sets.
    [
      'two StatefulSets with the same labels',
      `${VALID}---\n${twin}`,
      [
        'warning workload-selector-overlap StatefulSet',
        'info pdb-not-for-rollouts PodDisruptionBudget',
        'warning workload-selector-overlap StatefulSet',
        'error pdb-overlap PodDisruptionBudget',
        'error pdb-overlap PodDisruptionBudget',
        'info pdb-not-for-rollouts PodDisruptionBudget',
      ],
    ],
    // Versions of the API.
    ['a StatefulSet of apps/v1beta1', changed(['apps/v1', 'apps/v1beta1']), ['error api-version-served StatefulSet']],
    [
      'a PodDisruptionBudget of policy/v1beta1',
      changed(['policy/v1', 'policy/v1beta1']),
      ['error pdb-api-version PodDisruptionBudget'],
    ],
    [
      'a Knative Service with the same name',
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
      'a quoted number in a PodDisruptionBudget',
      changed(['maxUnavailable: 1', 'maxUnavailable: "1"']),
      ['error pdb-value-format PodDisruptionBudget'],
    ],
    // Percentages.
    ...(
      [
        ['33%', 'info pdb-percent-rounding'],
        ['34%', 'info pdb-percent-rounding'],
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
    [
      'a PodDisruptionBudget in which one of minAvailable and maxUnavailable is null',
      changed(['maxUnavailable: 1', 'maxUnavailable: 1, minAvailable: null']),
      [],
    ],
    [
      'a PodDisruptionBudget with a null selector',
      changed([BUDGET, 'selector: null }\n']),
      ['warning pdb-selector-null PodDisruptionBudget'],
    ],
    [
      'a null clusterIP',
      changed(['clusterIP: None', 'clusterIP: null']),
      ['warning governing-service-headless Service'],
    ],
    [
      'null labels in the pod template',
      changed(['labels: { app: db }', 'labels: null']),
      ['error selector-matches-template StatefulSet'],
    ],
    ['a null serviceName', changed(['serviceName: db', 'serviceName: null']), ['warning service-name-set StatefulSet']],
    ['manifests without ports', changed(['ports: [{ name: sql, port: 5432 }]', 'ports: []']), []],
    [
      'a Service whose selector is written like that of a Deployment',
      changed(['selector: { app: db }', 'selector: { matchLabels: { app: db } }']),
      ['error text-fields Service'],
    ],
  ])('reports exactly the expected findings for %s', (_, text, expected, ...[minor]) => {
    expect(verdict(text, minor)).toEqual(expected);
  });
});

describe('converting an offset to a line and column', () => {
  test('counts lines and columns from 1, and treats CRLF as one line ending', () => {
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

  test('agrees with the number of line feeds before the offset in any text', async () => {
    await fc.assert(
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

describe('reading several files', () => {
  const read = (...given: ReadonlyArray<readonly [file: string, text: string]>) => {
    const texts = new Texts();
    for (const [file, text] of given) texts.add({ file, text });
    texts.settle();
    return texts;
  };
  const reported = (texts: Texts) =>
    [...texts.findings(new PositionFinder())].map(({ ruleId, file, line }) => `${file}:${line} ${ruleId}`);

  test('returns their objects in order, each with its file', () => {
    const { loaded, unusable } = read(['a.yaml', 'kind: A\n---\nkind: B\n'], ['b.yaml', 'kind: C\n']);
    expect(loaded.map(({ object, source }) => `${source.file} ${object.kind}`)).toEqual([
      'a.yaml A',
      'a.yaml B',
      'b.yaml C',
    ]);
    expect(unusable).toBe(false);
  });

  test('reports invalid YAML with its position, and still returns the other objects', () => {
    const texts = read(['a.yaml', 'kind: A\n---\na: b: c\n'], ['b.yaml', 'kind: B\n']);
    expect([texts.unusable, texts.loaded.length, reported(texts)]).toEqual([true, 2, ['a.yaml:3 yaml-syntax']]);
  });

  test('does not return the patches of a kustomization as objects', () => {
    const texts = read(
      ['kustomization.yaml', 'patches: [{path: p.yaml}]\n'],
      ['p.yaml', 'kind: A\n'],
      ['a.yaml', 'kind: A\n'],
    );
    expect(texts.loaded.map(({ source }) => source.file)).toEqual(['a.yaml']);
    expect(reported(texts)).toEqual(['kustomization.yaml:1 input-kustomization']);
  });

  test('reports that the files contain no object', () => {
    expect(reported(read(['a.yaml', '# nothing\n']))).toEqual(['a.yaml:1 input-without-objects']);
  });
});
