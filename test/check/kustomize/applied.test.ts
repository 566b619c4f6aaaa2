import { type Files, fill } from './sources';
import { Texts } from '../../../src/check/engine';
import { manifest } from '../manifests';

const object = (apiVersion: string, kind: string, spec: string): string =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: a}, spec: ${spec}}`;
const flux = (path: string): string => object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', `{path: ${path}}`);
const argo = (spec: string): string => object('argoproj.io/v1alpha1', 'Application', spec);
const argoSet = (directories: string, path: string): string =>
  object(
    'argoproj.io/v1alpha1',
    'ApplicationSet',
    `{generators: [{git: {directories: ${directories}}}], template: {spec: {source: {path: '${path}'}}}}`,
  );

function groupsOf(files: Files): string[] {
  const texts = fill(new Texts(), files);
  texts.settle();
  return texts.groups.flatMap(({ kind, folder }) => (folder === undefined ? [] : `${kind} ${folder}`));
}

describe('a kustomization that another one includes', () => {
  const withObject = (text: string): Files => ({
    'copy/apps/prod/kustomization.yaml': 'resources: [db.yaml]',
    'copy/apps/prod/db.yaml': manifest(),
    'copy/apps/staging/kustomization.yaml': 'resources: [../prod]',
    'copy/cluster/apps.yaml': text,
  });

  test.each([
    flux('./apps/prod'),
    flux('/apps/prod/'),
    argo('{source: {path: apps/prod}}'),
    argo('{sources: [{chart: a}, {path: apps/prod}]}'),
    argoSet('[{path: apps/*}]', '{{ .path.path }}'),
    argoSet('[{path: "*"}]', '{{path}}/prod'),
  ])('is built too if %s names it', (text) => {
    expect(groupsOf(withObject(text))).toEqual(['not-built copy/apps/prod', 'not-built copy/apps/staging']);
  });

  test.each([
    flux('./apps/staging'),
    flux('./'),
    flux('./prod'),
    argoSet('[{path: apps/*}, {path: apps/prod, exclude: true}]', '{{path}}'),
    object('example.com/v1', 'Application', '{source: {path: apps/prod}}'),
  ])('is not built for %s', (text) => {
    expect(groupsOf(withObject(text))).toEqual(['not-built copy/apps/staging']);
  });
});

test.each([
  [flux('./db/secrets/all'), 'loose db/secrets/all'],
  [flux('./db/secrets'), 'loose db/secrets'],
  [argo('{source: {path: db/secrets/all}}'), 'loose db/secrets/all'],
  [argo('{source: {path: db/secrets, directory: {recurse: true}}}'), 'loose db/secrets'],
  [argo('{source: {path: db/secrets}}'), 'unlisted db'],
  [flux('./db'), 'unlisted db'],
])('with %s, a file below a kustomization that does not list it is in the group "%s"', (text, group) => {
  const files = {
    'db/kustomization.yaml': 'resources: [apply.yaml]',
    'db/apply.yaml': text,
    'db/secrets/all/auth.yaml': '{apiVersion: v1, kind: Secret, metadata: {name: auth}}',
  };
  expect(groupsOf(files)).toEqual([group, 'not-built db']);
});
