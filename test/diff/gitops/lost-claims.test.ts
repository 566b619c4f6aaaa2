import { DEFAULT_SETTINGS } from '../../../src/check/engine';
import { compareBuilds, needsManualSteps } from '../../../src/diff/pipeline';
import type { Files } from '../../check/kustomize/sources';
import { builtSide } from '../built-side';
import { rendering } from '../short-set';

const yaml = (...objects: object[]): string => objects.map((object) => JSON.stringify(object)).join('\n---\n');
const claim = (annotations: object = {}, namespace: string | null = 'prod'): string =>
  yaml({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'files', namespace: namespace ?? undefined, annotations },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });
const WEB = { 'apps/web/web.yaml': yaml({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'web' } }) };
const syncOptions = (options: string): object => ({ 'argocd.argoproj.io/sync-options': options });
const PRUNING = { automated: { prune: true } };

const argo = (kind: string, name: string, spec: object): object => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind,
  metadata: { name },
  spec,
});
const application = (name: string, path: string, more: object = {}): object =>
  argo('Application', name, { source: { path }, syncPolicy: PRUNING, ...more });
const applicationSet = (generator: object, name: string, path: string, more: object = {}): object =>
  argo('ApplicationSet', 'apps', {
    generators: [generator],
    template: { metadata: { name }, spec: { source: { path }, syncPolicy: PRUNING } },
    ...more,
  });
const flux = (name: string, path: string, more: object = {}): object => ({
  apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
  kind: 'Kustomization',
  metadata: { name },
  spec: { path, prune: true, ...more },
});
const directories = (...paths: string[]) => ({
  git: { directories: paths.map((path) => ({ path: path.replace('!', ''), exclude: path.startsWith('!') })) },
});
const elements = (...apps: string[]) => ({ list: { elements: apps.map((app) => ({ app })) } });
const APPS = directories('apps/*');

const repository = (appliers: object[], folder = 'apps/shop', data = claim()): Files => ({
  ...WEB,
  'cluster/apps.yaml': yaml(...appliers),
  [`${folder}/db.yaml`]: data,
});

/** The same verdict is expected while values are hidden. */
function verdictOf(old: Files, next: Files): string {
  const verdicts = [false, true].map((hideValues) => {
    const options = { minor: 34, settings: { ...DEFAULT_SETTINGS, hideValues } };
    const { changes, notJudged } = compareBuilds(builtSide(old), builtSide(next), options);
    const stops = changes.filter(needsManualSteps).map(({ ruleId, name }) => `${ruleId} ${name}`);
    return stops.join(', ') || (notJudged.some(({ topic }) => topic === 'data') ? 'review' : 'passes');
  });
  return [...new Set(verdicts)].join(' or ');
}

const STOP = 'diff-claim-removed apps';

describe('a folder with a PVC that is renamed under an ApplicationSet', () => {
  const afterRename = (set: object, data?: string): string =>
    verdictOf(repository([set], 'apps/shop', data), repository([set], 'apps/store', data));
  const matrix = { matrix: { generators: [{ clusters: {} }, APPS] } };

  test.each<[string, object, string, string]>([
    [STOP, APPS, '{{path.basename}}', '{{path}}'],
    [STOP, APPS, 'prod-{{ .path.basenameNormalized }}', '{{ .path.path }}'],
    [STOP, APPS, '{{path[1]}}', 'apps/{{path.basename}}'],
    [STOP, APPS, '{{ index .path.segments 1 | lower }}', '{{.path.path}}'],
    [STOP, APPS, '{{ .path.path | replace "/" "-" }}', '{{.path.path}}'],
    [STOP, directories('*/*', '!cluster/*'), '{{path.basename}}', '{{path}}'],
    [STOP, { git: { ...APPS.git, pathParamPrefix: 'app' } }, '{{app.path.basename}}', '{{app.path}}'],
    [STOP, directories('apps/**'), '{{path.basename}}', '{{path}}'],
    [STOP, directories('apps/*o*'), '{{path.basename}}', '{{path}}'],
    [STOP, directories('apps/[r-t]*'), '{{path.basename}}', '{{path}}'],
    [STOP, directories('apps/s???'), '{{path.basename}}', '{{path}}'],
    ['passes', directories('apps/[^s]*'), '{{path.basename}}', '{{path}}'],
    ['passes', directories('apps/*', '!apps/*o*'), '{{path.basename}}', '{{path}}'],
    [STOP, matrix, '{{name}}-{{path.basename}}', '{{path}}'],
    ['passes', directories('apps/*', '!apps/s*'), '{{path.basename}}', '{{path}}'],
    ['passes', directories('other/*'), '{{path.basename}}', '{{path}}'],
    ['review', APPS, '{{ .path.basename | trunc 1 }}', '{{.path.path}}'],
    ['review', { git: { files: [{ path: 'apps/*/config.json' }] } }, '{{path.basename}}', '{{path}}'],
    ['review', { plugin: {} }, '{{app}}', 'apps/{{app}}'],
  ])('gives "%s" with the generator %j, the name %s and the path %s', (expected, generator, name, path) => {
    expect(afterRename(applicationSet(generator, name, path))).toBe(expected);
  });

  test.each<[string, object, object]>([
    [STOP, {}, syncOptions('Prune=false')],
    ['passes', {}, syncOptions('Delete=false')],
    ['passes', { preserveResourcesOnDeletion: true }, {}],
    ['review', { applicationsSync: 'create-update' }, {}],
  ])('gives "%s" with the policy %j and the annotations %j', (expected, syncPolicy, annotations) => {
    const set = applicationSet(APPS, '{{path.basename}}', '{{path}}', { syncPolicy });
    expect(afterRename(set, claim(annotations))).toBe(expected);
  });

  test('passes if it only moves, so that its Application keeps its name', () => {
    const set = applicationSet(directories('apps/*', 'data/*'), '{{path.basename}}', '{{path}}');
    expect(verdictOf(repository([set]), repository([set], 'data/shop'))).toBe('passes');
  });
});

describe('a changed ApplicationSet', () => {
  const ofList = (generator: object, name = '{{app}}') => applicationSet(generator, name, 'apps/{{app}}');
  const BOTH = elements('shop', 'web');
  const inClusters = (stage: string) => ({
    matrix: { generators: [BOTH, { clusters: { selector: { matchLabels: { stage } } } }] },
  });

  test.each<[string, string, object, object]>([
    ['loses the element with the PVC', STOP, ofList(BOTH), ofList(elements('web'))],
    ['loses another element', 'passes', ofList(BOTH), ofList(elements('shop'))],
    ['has its elements in another order', 'passes', ofList(BOTH), ofList(elements('web', 'shop'))],
    ['gives the names a prefix', STOP, ofList(BOTH), ofList(BOTH, 'prod-{{app}}')],
    ['selects other elements', STOP, ofList(BOTH), ofList({ ...BOTH, selector: { matchLabels: { app: 'web' } } })],
    ['switches to Go templates', 'passes', ofList(BOTH), applicationSet(BOTH, '{{ .app }}', 'apps/{{ .app }}')],
    [
      'finds the same names as directories',
      'passes',
      ofList(BOTH),
      applicationSet(APPS, '{{path.basename}}', '{{path}}'),
    ],
    [
      'excludes the directory',
      STOP,
      ofList(BOTH),
      applicationSet(directories('apps/*', '!apps/shop'), '{{path[1]}}', '{{path}}'),
    ],
    ['gets a generator that is not read', 'review', ofList(BOTH), ofList({ plugin: {} })],
    [
      'selects other clusters',
      'review',
      ofList(inClusters('a'), '{{name}}-{{app}}'),
      ofList(inClusters('b'), '{{name}}-{{app}}'),
    ],
  ])('that %s gives "%s"', (_, expected, old, next) => {
    expect(verdictOf(repository([old]), repository([next]))).toBe(expected);
  });
});

describe('an Application or a Flux Kustomization that stays', () => {
  const MANUAL = { syncPolicy: {} };
  const to = (namespace: string) => ({ destination: { namespace } });

  test.each<[string, string, object, object, string?]>([
    ['points elsewhere', STOP, application('apps', 'apps/shop'), application('apps', 'apps/web')],
    [
      'points elsewhere without pruning',
      'passes',
      application('apps', 'apps/shop'),
      application('apps', 'apps/web', MANUAL),
    ],
    [
      'leaves a protected PVC',
      'passes',
      application('apps', 'apps/shop'),
      application('apps', 'apps/web'),
      claim(syncOptions('Prune=false')),
    ],
    [
      'leaves a PVC that only has Delete=false',
      STOP,
      application('apps', 'apps/shop'),
      application('apps', 'apps/web'),
      claim(syncOptions('Delete=false')),
    ],
    ['points out of the input', 'review', application('apps', 'apps/shop'), application('apps', 'elsewhere')],
    [
      'no longer recurses',
      STOP,
      application('apps', '', { source: { path: 'apps', directory: { recurse: true } } }),
      application('apps', 'apps'),
    ],
    [
      'gets another destination for the PVC',
      STOP,
      application('apps', 'apps/shop', to('a')),
      application('apps', 'apps/shop', to('b')),
      claim({}, null),
    ],
    [
      'gets a destination that the PVC overrides',
      'passes',
      application('apps', 'apps/shop', to('a')),
      application('apps', 'apps/shop', to('b')),
    ],
    ['narrows its path', STOP, flux('apps', './apps'), flux('apps', './apps/web')],
    ['widens its path', 'passes', flux('apps', './apps/shop'), flux('apps', './apps')],
    ['gets another targetNamespace', STOP, flux('apps', './apps'), flux('apps', './apps', { targetNamespace: 'b' })],
  ])('and %s gives "%s"', (_, expected, old, next, ...[data]) => {
    expect(verdictOf(repository([old], 'apps/shop', data), repository([next], 'apps/shop', data))).toBe(expected);
  });

  test.each<[string, object, object, object]>([
    [STOP, {}, {}, {}],
    [STOP, {}, { prune: false }, {}],
    ['passes', { prune: false }, { prune: false }, {}],
    ['passes', {}, {}, { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' }],
  ])('gives "%s" if its folder moves to another one, with %j, then %j, and %j', (expected, old, next, annotations) => {
    const before = repository([flux('apps', './apps', old)], 'apps/shop', claim(annotations));
    const after = repository([flux('apps', './apps', next), flux('shop', './data')], 'data', claim(annotations));
    expect(verdictOf(before, after)).toBe(expected);
  });

  test.each<[string, object]>([
    [STOP, { exclude: 'shop/*' }],
    [STOP, { exclude: '*db.yaml' }],
    [STOP, { include: '{web/*,other.yaml}' }],
    ['passes', { exclude: 'web/*' }],
    ['passes', { include: '*.yaml' }],
    ['passes', { include: '{*.yaml}' }],
    ['passes', { include: '{*.yml,*.yaml}' }],
  ])('gives "%s" if its directory gets %j', (expected, patterns) => {
    const taking = (more: object): Files =>
      repository([application('apps', '', { source: { path: 'apps', directory: { recurse: true, ...more } } })]);
    expect(verdictOf(taking({}), taking(patterns))).toBe(expected);
  });

  test('passes if it follows its folder', () => {
    expect(verdictOf(repository([flux('apps', './apps/shop')]), repository([flux('apps', './data')], 'data'))).toBe(
      'passes',
    );
  });

  test('is a hazard if it loses a Kustomization that has a PVC', () => {
    const withChildIn = (folder: string): Files => ({
      ...repository([flux('apps', './first'), flux('other', './second')]),
      'first/web.yaml': WEB['apps/web/web.yaml'].replace('"web"', '"first"'),
      [`${folder}/shop.yaml`]: yaml(flux('shop', './apps/shop')),
    });
    expect(verdictOf(withChildIn('first'), withChildIn('second'))).toBe(STOP);
  });

  test('is not mistaken for its namesake in the folder of another cluster', () => {
    const clusters = (folder: string): Files => ({
      ...WEB,
      'clusters/a/apps.yaml': yaml(flux('apps', './apps/web')),
      'clusters/b/apps.yaml': yaml(flux('apps', './data')),
      'data/web.yaml': WEB['apps/web/web.yaml'].replace('"web"', '"data"'),
      [`${folder}/db.yaml`]: claim(),
    });
    expect(verdictOf(clusters('data'), clusters('data/shop'))).toBe('passes');
    expect(verdictOf(clusters('data'), clusters('apps/web'))).toBe(STOP);
  });
});

describe('what only the controller or the version of Argo CD decides', () => {
  const generating = (syncPolicy: object, more: object = {}) =>
    applicationSet(APPS, '', '', {
      template: { metadata: { name: '{{path.basename}}' }, spec: { source: { path: '{{path}}' }, syncPolicy } },
      ...more,
    });
  const PRESERVING = { syncPolicy: { preserveResourcesOnDeletion: true } };
  const FINALIZERS = { finalizers: ['resources-finalizer.argocd.argoproj.io'] };

  test.each<[string, string, object, string]>([
    [
      'review',
      'a patch that prunes',
      generating({}, { templatePatch: 'spec: {syncPolicy: {automated: {prune: true}}}' }),
      'apps/web',
    ],
    ['passes', 'a patch of labels', generating({}, { templatePatch: 'metadata: {labels: {a: b}}' }), 'apps/web'],
    [
      'review',
      'a patch with a finalizer',
      generating({}, { ...PRESERVING, templatePatch: yaml({ metadata: FINALIZERS }) }),
      'apps/store',
    ],
    ['review', 'Delete=false for all objects', generating({ syncOptions: ['Delete=false'] }), 'apps/store'],
    ['review', 'Prune=false for all objects', generating({ ...PRUNING, syncOptions: ['Prune=false'] }), 'apps/web'],
    [STOP, 'only Delete=false for all objects', generating({ ...PRUNING, syncOptions: ['Delete=false'] }), 'apps/web'],
  ])('gives "%s" for %s, if the PVC moves', (expected, _, set, folder) => {
    const shop =
      folder === 'apps/web' ? { 'apps/shop/a.yaml': WEB['apps/web/web.yaml'].replace('"web"', '"a"') } : undefined;
    expect(verdictOf({ ...repository([set]), ...shop }, { ...repository([set], folder), ...shop })).toBe(expected);
  });

  test.each([
    ['review', ['Delete=false']],
    [STOP, ['Prune=false']],
  ])('gives "%s" if an Application with the sync options %j is removed', (expected, options) => {
    const removed = {
      ...application('apps', 'apps/shop', { syncPolicy: { syncOptions: options } }),
      metadata: { name: 'apps', ...FINALIZERS },
    };
    const web = application('web', 'apps/web');
    expect(verdictOf(repository([removed, web]), repository([web]))).toBe(expected);
  });
});

describe('a StatefulSet with a volume claim template', () => {
  const MOVED = 'diff-namespace apps';
  const database = (namespace?: string): string => yaml(rendering({ metadata: { namespace } })[0]);
  const to = (namespace: string, name = 'apps', path = 'apps/shop') =>
    application(name, path, { destination: { namespace }, syncPolicy: {} });
  const into = (targetNamespace?: string) => flux('apps', './apps/shop', { targetNamespace });

  test.each<[string, string, object[], object[], string?]>([
    ['another destination', MOVED, [to('a')], [to('b')]],
    ['another targetNamespace', MOVED, [into('a')], [into('b')]],
    ['a targetNamespace that overrides its own', MOVED, [into()], [into('b')], 'prod'],
    ['a renamed Application with another destination', MOVED, [to('a')], [to('b', 'shop')]],
    ['another destination in only one of two clusters', MOVED, [to('a'), to('a', 'far')], [to('b'), to('a', 'far')]],
    ['a destination that its own namespace overrides', 'passes', [to('a')], [to('b')], 'prod'],
    ['its own namespace as the targetNamespace', 'passes', [into()], [into('prod')], 'prod'],
    ['a second Application for another namespace', 'passes', [to('a')], [to('a'), to('b', 'copy')]],
    ['a renamed Application with the same destination', 'review', [to('a')], [to('a', 'shop')]],
  ])('that gets %s gives "%s"', (_, expected, old, next, ...[namespace]) => {
    const [before, after] = [old, next].map((appliers) => repository(appliers, 'apps/shop', database(namespace)));
    expect(verdictOf(before, after)).toBe(expected);
  });

  test.each([
    [MOVED, 'b'],
    ['passes', 'a'],
  ])('gives "%s" if it moves from the namespace a to an Application for %s, without pruning', (expected, namespace) => {
    const appliers = [to('a', 'apps', 'apps/web'), to(namespace, 'data', 'data')];
    const other = { 'data/a.yaml': WEB['apps/web/web.yaml'].replace('"web"', '"a"') };
    const [before, after] = ['apps/web', 'data'].map((folder) => ({
      ...repository(appliers, folder, database()),
      ...other,
    }));
    expect(verdictOf(before, after)).toBe(expected);
  });

  test('is a hazard if its folder is renamed, and an ApplicationSet names the namespace after that', () => {
    const spec = { source: { path: '{{path}}' }, destination: { namespace: '{{path.basename}}' } };
    const set = applicationSet(APPS, '', '', { template: { metadata: { name: '{{path.basename}}' }, spec } });
    expect(verdictOf(repository([set], 'apps/shop', database()), repository([set], 'apps/store', database()))).toBe(
      MOVED,
    );
  });
});
