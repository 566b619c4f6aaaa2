import { check, useEmptyDirectory, write } from './repository';
import { manifest } from '../check/manifests';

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
  ['CHANGEME', 'CHANGEME', [0, 'warning']],
  ['REPLACE_ME-db', '5432', [0, 'warning']],
  ['db', 'CHANGEME', [1, 'error']],
  ['${NAME}', '5432', [1, 'error']],
])('a Service named %s with the port %s gets one finding about placeholders', async (name, port, expected) => {
  write({ 'a.yaml': `apiVersion: v1\nkind: Service\nmetadata: {name: "${name}"}\nspec: {ports: [{port: ${port}}]}` });
  expect(await severitiesOf('input-placeholder', {})).toEqual(expected);
});
