import { manifest, manifestWithClaim } from './manifests';
import { Check } from '../../src/check/engine/check';
import type { Finding } from '../../src/rules/finding';
import { sample, sampledTest } from '../sample';

type Files = Record<string, string>;

function findings(rule: string, files: Files): Finding[] {
  const check = new Check();
  for (const [file, text] of Object.entries(files)) check.add({ file, text });
  return check.run().findings.filter(({ ruleId }) => ruleId === rule);
}

const overlaid = (base: string, overlay: string): Files => ({
  'base/kustomization.yaml': 'resources: [db.yaml]',
  'base/db.yaml': base,
  'prod/kustomization.yaml': overlay.startsWith('resources') ? overlay : `resources: [../base]\n${overlay}`,
  'prod/scale/kustomization.yaml': 'kind: Component\nreplicas: [{name: db, count: 5}]',
});
const withField = (field: string): string => manifest({ 'db:1.2.3': `db:1.2.3\n          ${field}` });
const withHost = (host: string): string => withField(`env: [{name: PEER_URL, value: "http://${host}:5432"}]`);
const unplaced = (text: string): string => text.replaceAll('  namespace: prod\n', '');
const merge = (fields: string, kind = 'StatefulSet'): string =>
  `patches: [{patch: "{kind: ${kind}, metadata: {name: db}, ${fields}}"}]`;
const scale = (target: string): string =>
  `patches: [{target: ${target}, patch: "[{op: replace, path: /spec/replicas, value: 5}]"}]`;

const BUDGET = `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: db, namespace: prod}
spec: {minAvailable: 3, selector: {matchLabels: {app: db}}}
`;
const BLOCKED = manifest() + BUDGET;
const UNTAGGED = manifestWithClaim({ 'example.org/db:1.2.3': 'postgres' });
const TYPO = manifest({ 'clusterIP: None': 'clusterIP: none' });

describe('a finding in Kustomize sources', () => {
  sampledTest.each([
    ['pdb-never-evictable', 'replicas: [{name: db, count: 5}]', BLOCKED],
    ['pdb-never-evictable', 'components: [scale]', BLOCKED],
    ['pdb-never-evictable', merge('spec: {replicas: 5}'), BLOCKED],
    ['pdb-never-evictable', merge('$patch: delete', 'PodDisruptionBudget'), BLOCKED],
    ['pdb-never-evictable', merge('spec: {minAvailable: null, maxUnavailable: 1}', 'PodDisruptionBudget'), BLOCKED],
    ['pdb-never-evictable', scale('{group: apps, name: "d.*"}'), BLOCKED],
    ['pdb-never-evictable', scale('{kind: StatefulSet, labelSelector: "app in (a, db),!canary"}'), BLOCKED],

    [
      'pdb-never-evictable',
      'transformers: ["{apiVersion: builtin, kind: ReplicaCountTransformer, replica: {name: db, count: 5}}"]',
      BLOCKED,
    ],
    [
      'pdb-never-evictable',
      'replacements: [{sourceValue: "5", targets: [{select: {kind: StatefulSet}, fieldPaths: [spec.replicas]}]}]',
      BLOCKED,
    ],
    [
      'pdb-never-evictable',
      'replacements: [{source: {name: unread}, targets: [{select: {kind: StatefulSet}, fieldPaths: [spec.replicas]}]}]',
      BLOCKED,
    ],
    ['image-tag-fixed', 'images: [{name: postgres, newTag: "17.2"}]', UNTAGGED],
    ['governing-service-namespace', 'namespace: shop', manifest({ 'namespace: prod': 'namespace: other' })],
    ['peer-list-domain', 'namespace: shop', withHost('db-0.db.shop.svc.cluster.local')],
    ['governing-service-exists', 'nameSuffix: -eu', manifest({ 'serviceName: db': 'serviceName: db-eu' })],
    [
      'selector-matches-template',
      merge('spec: {template: {metadata: {labels: {app: x}}}}'),
      manifest({ 'matchLabels: {app: db}': 'matchLabels: {app: x}' }),
    ],
    [
      'mount-volume-exists',
      merge('spec: {template: {spec: {volumes: [{name: a, emptyDir: {}}]}}}'),
      withField('volumeMounts: [{name: a, mountPath: /a}]'),
    ],
    [
      'referenced-objects-exist',
      'namespace: prod\nsecretGenerator: [{name: auth}]',
      withField('envFrom: [{secretRef: {name: auth}}]'),
    ],
    [
      'env-reference-defined',
      'vars: [{name: NAMESPACE, objref: {kind: Service, name: db}}]',
      withField('env: [{name: A, value: $(NAMESPACE)}]'),
    ],
    ['pdb-present', 'resources: [../base, ../../unread]', manifestWithClaim()],
    ['pdb-selector-matches', 'helmCharts: [{name: cache}]', manifest() + BUDGET.replace('app: db', 'app: cache')],
  ])('of %s is left out if the overlay has %s', (rule, overlay, base) => {
    expect(findings(rule, overlaid(base, ''))).toHaveLength(1);
    expect(findings(rule, overlaid(base, overlay))).toEqual([]);
  });

  test.each([
    ['pdb-never-evictable', 'namespace: shop\nnamePrefix: eu-\ncommonLabels: {tier: a}', BLOCKED],
    ['pdb-never-evictable', 'replicas: [{name: db, count: 2}]', BLOCKED],
    ['pdb-never-evictable', scale('{labelSelector: app!=db}'), BLOCKED],
    ['pdb-never-evictable', 'resources: [../base, ../../unread]', BLOCKED],
    ['governing-service-headless', 'namePrefix: eu-', withHost('db-0.db').replace('  clusterIP: None\n', '')],
    ['image-tag-fixed', 'images: [{name: redis, newTag: "8.0"}]', UNTAGGED],
    ['image-tag-fixed', merge('spec: {template: {spec: {containers: [{name: helper, image: busybox}]}}}'), UNTAGGED],
    ['cluster-ip-none-case', 'transformers: [unread.yaml]', TYPO],
    ['duplicate-object', 'namespace: shop', BLOCKED + BUDGET],
    ['stateful-set-kind', 'namespace: shop', manifest({ 'apiVersion: apps/v1\n': '' })],
  ])('of %s stays if the overlay has %s', (rule, overlay, base) => {
    expect(findings(rule, overlaid(base, overlay)).map(({ file }) => file)).toEqual(['base/db.yaml']);
  });

  test('is reported once if only some of the overlays correct it', () => {
    const others = {
      'dev/kustomization.yaml': 'resources: [../base]',
      'qa/kustomization.yaml': 'resources: [../base]',
    };
    expect(findings('pdb-never-evictable', { ...overlaid(BLOCKED, 'components: [scale]'), ...others })).toHaveLength(1);
  });

  test('stays if only another app of the same kustomization has a base that was not read', () => {
    const files = overlaid(manifestWithClaim(), 'resources: [../base, ../other]');
    expect(findings('pdb-present', { ...files, 'other/kustomization.yaml': 'resources: [unread]' })).toHaveLength(1);
  });

  test.each([
    'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec: {path: ./prod, images: [{name: postgres, newTag: "17.2"}]}',
    'apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec: {source: {path: prod, kustomize: {images: ["postgres:17.2"]}}}',
  ])('is left out if a GitOps tool corrects it with %j', (object) => {
    expect(findings('image-tag-fixed', { ...overlaid(UNTAGGED, ''), 'cluster/db.yaml': object })).toEqual([]);
  });

  test.each<[string, Files]>([
    ['another variant', { 'b/kustomization.yaml': 'resources: [db.yaml]', 'b/db.yaml': manifest() }],
    ['a file that is not listed', { 'base/old.yaml': manifest() }],
    ['an example outside of the kustomizations', { 'docs/db.yaml': manifest() }],
  ])('never calls an object a duplicate of one in %s', (_, files) => {
    expect(findings('duplicate-object', { ...overlaid(manifest(), ''), ...files })).toEqual([]);
  });

  test.each([
    ['namespace: shop', []],
    ['', []],
    ['namespace: store', ['write db.store.svc, unless you mean another installation']],
  ])('never takes the namespace of a Service from another app, if the overlay has %j', (overlay, fixes) => {
    const files = {
      ...overlaid(unplaced(withHost('db.shop.svc')), overlay),
      'logs.yaml': manifest().replaceAll('db', 'logs'),
    };
    expect(findings('service-host-namespace', files).map(({ fix }) => fix.split(';')[0])).toEqual(fixes);
  });

  test('stays if a field of the kustomization has a value of the wrong type', () => {
    const fields =
      'namespace namePrefix labels commonLabels patches patchesStrategicMerge patchesJson6902 images replicas replacements vars transformers components configMapGenerator';
    for (const field of sample(fields.split(' '), 2)) {
      for (const value of [
        'null',
        '3',
        '[null, 3, [], {}]',
        '{a: b}',
        '[{name: [], path: 3, targets: [null], patch: "[null]"}]',
      ]) {
        expect(findings('cluster-ip-none-case', overlaid(TYPO, `${field}: ${value}`))).toHaveLength(1);
      }
    }
  });
});

test.each([
  'patchesJson6902: [{target: {kind: StatefulSet}, path: unread.json}]',
  'transformers: ["{apiVersion: example.com/v1, kind: Plugin}"]',
  'components: [../../alerts]',
])('an error is only an info if the overlay has "%s", which cannot be read', (overlay) => {
  expect(findings('pdb-never-evictable', overlaid(BLOCKED, overlay))).toMatchObject([
    {
      severity: 'info',
      message: expect.stringMatching(/^unless a part of the kustomization that was not read corrects it, /),
    },
  ]);
});

test.each([0, 1])('a base with %i replicas keeps its error if the overlay adds members', (replicas) => {
  const base = manifest({ 'replicas: 3': `replicas: ${replicas}`, 'serviceName: db': 'serviceName: gone' });
  expect(findings('governing-service-exists', overlaid(base, 'replicas: [{name: db, count: 3}]'))).toMatchObject([
    { severity: 'error' },
  ]);
});
