import { manifest, manifestWithClaim } from '../../check/manifests';
import { check, diff, useEmptyDirectory, write } from '../repository';

const TYPO = manifest({ 'clusterIP: None': 'clusterIP: none' });
const MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n';
const BESIDE = { 'kustomization.yaml': 'resources: [map.yaml]', 'map.yaml': MAP };
const LISTED = { 'kustomization.yaml': 'resources: [db.yaml]' };
const COMPONENT = { 'kustomization.yaml': 'kind: Component\nresources: [db.yaml]' };

const patch = (kind: string, spec: string): string =>
  `apiVersion: apps/v1\nkind: ${kind}\nmetadata: {name: db}\nspec: {${spec}}\n`;

function writeIn(folder: string, files: Readonly<Record<string, string>>): void {
  write(Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text])));
}

async function severitiesOf(ruleId: string, args: Parameters<typeof check>[0]): Promise<Array<number | string>> {
  const { code, out } = await check(args);
  const findings: Array<{ ruleId: string; severity: string }> = JSON.parse(out).findings;
  return [code, ...findings.filter((finding) => finding.ruleId === ruleId).map(({ severity }) => severity)];
}

useEmptyDirectory();

describe.each([false, true])('check with hideValues: %s', (hideValues) => {
  test.each([
    ['a file that its kustomization lists', LISTED, ['app'], [1, 'error']],
    ['a file without a kustomization', {}, ['app'], [1, 'error']],
    ['a file that its kustomization does not list', BESIDE, ['app'], [0, 'warning']],
    ['such a file if the user names it', BESIDE, ['app', './app/db.yaml'], [1, 'error']],
    ['a component that nothing includes', COMPONENT, ['.'], [0, 'warning']],
    ['such a component if the user names the file', COMPONENT, ['.', 'app/db.yaml'], [1, 'error']],
    ['an included component', { ...COMPONENT, '../b/kustomization.yaml': 'components: [../app]' }, ['.'], [1, 'error']],
  ])('decides the severity of a mistake in %s', async (_, files, paths, expected) => {
    writeIn('app', { ...files, 'db.yaml': TYPO });
    expect(await severitiesOf('cluster-ip-none-case', { paths, hideValues })).toEqual(expected);
  });

  test.each([
    ['neither a selector nor an image', 'template: {spec: {containers: [{name: db}]}}', 0],
    ['only a number of replicas', 'replicas: 2', 0],
    ['an image', 'template: {spec: {containers: [{name: db, image: "db:1"}]}}', 1],
    ['a selector', 'selector: {matchLabels: {app: db}}', 1],
  ])('decides whether a named StatefulSet with %s fails', async (_, spec, code) => {
    write({ 'patch.yaml': patch('StatefulSet', spec) });
    expect((await check({ paths: ['patch.yaml'], hideValues })).code).toBe(code);
  });
});

test.each([
  ['its kustomization lists', LISTED, [1, 'error']],
  ['its kustomization does not list', BESIDE, [0, 'warning']],
  ['only an unused component lists', COMPONENT, [0, 'warning']],
  [
    'an overlay and an unused component list',
    { ...COMPONENT, '../b/kustomization.yaml': 'resources: [../app/db.yaml]' },
    [1, 'error'],
  ],
])('check decides the severity of an object without a kind in a file that %s', async (_, files, expected) => {
  writeIn('app', { ...files, 'db.yaml': 'apiVersion: apps/v1\nmetadata: {name: db}\nspec: {replicas: 2}\n' });
  expect(await severitiesOf('input-kind', {})).toEqual(expected);
});

test('a syntax error in a file that its kustomization does not list still makes check exit with 2', async () => {
  writeIn('app', { ...BESIDE, 'db.yaml': 'kind: Service\na: b: c\n' });
  expect(await severitiesOf('yaml-syntax', {})).toEqual([2, 'error']);
});

test.each([
  ['CHANGEME', 'CHANGEME', [0, 'warning']],
  ['REPLACE_ME-db', '5432', [0, 'warning']],
  ['db', 'CHANGEME', [1, 'error']],
  ['${NAME}', '5432', [1, 'error']],
])('a Service named %s with the port %s gets one finding about placeholders', async (name, port, expected) => {
  write({ 'a.yaml': `apiVersion: v1\nkind: Service\nmetadata: {name: "${name}"}\nspec: {ports: [{port: ${port}}]}` });
  expect(await severitiesOf('input-placeholder', {})).toEqual(expected);
});

describe.each([false, true])('diff with hideValues: %s', (hideValues) => {
  const resized = manifestWithClaim().replace('1Gi', '2Gi');

  test.each([
    ['a listed file', LISTED, LISTED, 1],
    ['a file that its kustomization does not list', BESIDE, BESIDE, 0],
    ['a component that nothing includes', COMPONENT, COMPONENT, 0],
    ['a file that is no longer listed', LISTED, BESIDE, 1],
    ['a file that is now listed', BESIDE, LISTED, 1],
  ])('decides whether a rejected change in %s stops', async (_, before, after, code) => {
    writeIn('old', { ...before, 'db.yaml': manifestWithClaim() });
    writeIn('new', { ...after, 'db.yaml': resized });
    expect((await diff({ hideValues })).code).toBe(code);
  });

  test.each([
    ['a rejection', resized],
    ['a new error', manifestWithClaim({ 'port: 5432}': 'port: 70000}' })],
  ])('%s in an unlisted file is a warning without manual steps', async (_, next) => {
    writeIn('old', { ...BESIDE, 'db.yaml': manifestWithClaim() });
    writeIn('new', { ...BESIDE, 'db.yaml': next });
    const { code, out } = await diff({ hideValues, format: 'text', steps: true });
    expect([code, out.includes('kubectl')]).toEqual([0, false]);
    expect(out.replace(/\s+/g, ' ')).toMatch(/1 warning.*no overlay in the input uses it/);
  });

  test('a hazard for the data in an unlisted file still stops the change', async () => {
    const postgres = (version: string) =>
      manifestWithClaim({ 'example.org/db:1.2.3': `postgres:${version}` }).replace(
        '/data}',
        '/var/lib/postgresql/data}',
      );
    writeIn('old', { ...BESIDE, 'db.yaml': postgres('16.4') });
    writeIn('new', { ...BESIDE, 'db.yaml': postgres('17.2') });
    expect((await diff({ hideValues })).code).toBe(1);
  });

  test.each([
    ['both versions are partial', patch('StatefulSet', 'serviceName: a'), 0],
    ['the old version was whole', manifest().split('---\n')[1].replace('namespace: prod', ''), 1],
  ])('decides whether a rejected change of a named patch stops if %s', async (_, old, code) => {
    write({ 'old.yaml': old, 'new.yaml': patch('StatefulSet', 'serviceName: b') });
    expect((await diff({ paths: ['old.yaml', 'new.yaml'], hideValues })).code).toBe(code);
  });
});

describe('a component that no kustomization includes', () => {
  const flux = (components: string): string =>
    `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: a}, spec: {path: ./apps/web, components: [${components}]}}`;
  const argo = (kind: string, spec: string): string =>
    `{apiVersion: argoproj.io/v1alpha1, kind: ${kind}, metadata: {name: a}, spec: ${spec}}`;
  const source = (path: string): string => `{path: "${path}", kustomize: {components: [../../parts/db]}}`;
  const generators = '[{git: {directories: [{path: apps/*}]}}]';

  test.each([
    ['Flux adds it', 1, flux('../../parts/db')],
    ['Flux adds a component that includes it', 1, flux('../../parts/all')],
    ['an Application adds it', 1, argo('Application', `{source: ${source('apps/web')}}`)],
    [
      'an ApplicationSet adds it',
      1,
      argo('ApplicationSet', `{generators: ${generators}, template: {spec: {source: ${source('{{path}}')}}}}`),
    ],
    ['Flux adds another one', 0, flux('../../parts/other')],
  ])('if %s, a mistake and a rejected change in it exit with %d', async (_, code, object) => {
    const files = {
      'apply.yaml': object,
      'apps/web/kustomization.yaml': 'resources: [map.yaml]',
      'apps/web/map.yaml': MAP,
      'parts/all/kustomization.yaml': 'kind: Component\ncomponents: [../db]',
      'parts/db/kustomization.yaml': COMPONENT['kustomization.yaml'],
    };
    writeIn('old', { ...files, 'parts/db/db.yaml': manifestWithClaim() });
    writeIn('new', { ...files, 'parts/db/db.yaml': manifestWithClaim().replace('1Gi', '2Gi') });
    writeIn('typo', { ...files, 'parts/db/db.yaml': TYPO });
    expect([(await diff()).code, (await check({ paths: ['typo'] })).code]).toEqual([code, code]);
  });
});
