import { symlinkSync } from 'fs';
import type { Json } from '../../../src/model/values/json';
import { manifest, manifestWithClaim } from '../../check/manifests';
import { diff, useEmptyDirectory, write } from '../repository';

type Files = Readonly<Record<string, string>>;

const SMALL = manifestWithClaim().replace(/storage: \w+/, 'storage: 1Gi');
const LARGE = SMALL.replace('storage: 1Gi', 'storage: 2Gi');
const NOTE = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: note, namespace: prod}\n';
const flux = (path: string): string =>
  `{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: a}, spec: {path: ${path}}}`;

function writeSides(old: Files, changed: Files): void {
  for (const [name, text] of Object.entries(old)) write({ [`old/${name}`]: text });
  for (const [name, text] of Object.entries({ ...old, ...changed })) write({ [`new/${name}`]: text });
}

async function stoppingChanges(): Promise<string[]> {
  const { changes } = JSON.parse((await diff()).out);
  return changes
    .filter(({ effect }: Json) => effect === 'hazard' || effect === 'rejected')
    .map(({ ruleId, builds }: Json) => `${ruleId} ${builds}`);
}

useEmptyDirectory();

describe('a kustomization counts as changed', () => {
  test('if two symbolic links swap their targets, although no file has changed', async () => {
    const files = { 'app/kustomization.yaml': 'resources: [.db]\npatches: [{path: .unused}]' };
    writeSides({ ...files, 'app/.small': SMALL, 'app/.large': LARGE }, {});
    symlinkSync('.small', 'old/app/.db');
    symlinkSync('.large', 'old/app/.unused');
    symlinkSync('.large', 'new/app/.db');
    symlinkSync('.small', 'new/app/.unused');
    expect(await stoppingChanges()).toEqual(['diff-vct-size new/app']);
  });

  test.each([
    ['configMapGenerator: [{name: a, files: [a.yaml]}]', ['new/a.yaml']],
    ['secretGenerator: [{name: a, files: [a.yaml]}]', ['new/a.yaml']],
    ['patches: [{path: a.yaml}]', []],
  ])('for a new comment in the file of %s only if that file is data', async (field, reviewed) => {
    const files = { 'kustomization.yaml': `resources: [db.yaml]\n${field}`, 'db.yaml': manifest(), 'a.yaml': NOTE };
    writeSides(files, { 'a.yaml': `# A comment.\n${NOTE}` });
    expect(JSON.parse((await diff()).out).notJudged.map((each: Json) => each.field)).toEqual(reviewed);
  });
});

describe('a kustomization that a new overlay includes', () => {
  const PROD = { 'prod/kustomization.yaml': 'resources: [db.yaml]', 'prod/db.yaml': SMALL };
  const STAGING = { 'staging/kustomization.yaml': 'resources: [../prod]' };

  test('is still compared by itself', async () => {
    writeSides(PROD, { ...STAGING, 'prod/db.yaml': LARGE });
    expect(await stoppingChanges()).toEqual(['diff-vct-size new/prod,new/staging']);
  });

  test('is no longer compared by itself if Flux applies the overlay in its place', async () => {
    writeSides(
      { ...PROD, 'flux.yaml': flux('./prod') },
      { ...STAGING, 'flux.yaml': flux('./staging'), 'prod/db.yaml': LARGE },
    );
    expect(await stoppingChanges()).toEqual(['diff-vct-size new/staging']);
  });
});

test('removing a needed Secret from a directory that Flux applies below a kustomization is a hazard', async () => {
  const files = {
    'db/kustomization.yaml': 'resources: [flux.yaml]',
    'db/flux.yaml': flux('./db/secrets'),
    'db/app/kustomization.yaml': 'resources: [db.yaml]',
    'db/app/db.yaml': manifest({ 'db:1.2.3': 'db:1.2.3\n          envFrom: [{secretRef: {name: auth}}]' }),
    'db/secrets/all.yaml': `${NOTE}---\n{apiVersion: v1, kind: Secret, metadata: {name: auth, namespace: prod}}`,
  };
  writeSides(files, { 'db/secrets/all.yaml': NOTE });
  expect(await stoppingChanges()).toEqual(['diff-object-removed new/db/app']);
});

describe('a change that corrects the syntax of a kustomization file', () => {
  const BROKEN = { 'app/kustomization.yaml': 'resources: [db.yaml', 'app/db.yaml': SMALL };
  const CORRECTED = { 'app/kustomization.yaml': 'resources: [db.yaml]' };

  test('passes, and is listed for review', async () => {
    writeSides(BROKEN, CORRECTED);
    const { code, out } = await diff();
    expect([code, JSON.parse(out).notJudged.map((each: Json) => each.field)]).toEqual([
      0,
      ['new/app/kustomization.yaml'],
    ]);
  });

  test('does not hide a rejected change in the files that it lists', async () => {
    writeSides(BROKEN, { ...CORRECTED, 'app/db.yaml': LARGE });
    expect(await stoppingChanges()).toEqual(['diff-vct-size new/app']);
  });

  test('is refused if the new file has a syntax error too', async () => {
    writeSides(BROKEN, { 'app/kustomization.yaml': 'resources: [[db.yaml]' });
    await expect(diff()).rejects.toThrow('the new manifests, new/app/kustomization.yaml');
  });
});

describe('under Argo CD, a file outside its kustomization', () => {
  const OLD = {
    'note': NOTE,
    'base/kustomization.yaml': 'resources: [../note]',
    'app/kustomization.yaml': 'resources: []',
  };

  test.each([
    ['stops a change that lists it', 'app', 'patches: [{path: ../note}]', 1],
    ['stops a change that brings it into an existing build', 'app', 'resources: [../base]', 1],
    ['stops a new kustomization that lists it', 'other', 'configMapGenerator: [{files: [../note]}]', 1],
    ['passes if it was listed before', 'base', 'resources: [.././note]', 0],
    ['passes in the base of a new overlay', 'other', 'resources: [../base]', 0],
  ])('%s', async (_, directory, text, code) => {
    writeSides(OLD, { [`${directory}/kustomization.yaml`]: text });
    expect((await diff({ appliedBy: 'argo-cd' })).code).toBe(code);
  });
});
