import { mkdirSync, symlinkSync } from 'fs';
import { relative, resolve } from 'path';
import * as fc from 'fast-check';
import type { CheckArguments } from '../../../src/cli/check/run-check';
import type { Json } from '../../../src/model/values/json';
import { sampleSize } from '../../sample';
import { check, useEmptyDirectory, write } from '../repository';

const NOTE = '{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}';
/** There is no Kustomize on the PATH, so this is the cause for a kustomization that would be built. */
const ALLOWED = 'no-program';
const APP = 'workspace/app/prod';

/** The paths that the kustomization in `APP` may name, and what follows from each. */
const TARGETS = {
  'note': ALLOWED,
  '../note': ALLOWED,
  '../.git/note': 'outside',
  '../.GIT/note': 'outside',
  'to-git/note': 'outside',
  'nested/.git/note': 'outside',
  '../../note': 'outside',
  'to-outside': 'outside',
  '../../other/note': 'outside',
  '../../other/.git/note': 'outside',
};
const FIELDS = [
  'resources: [PATH]',
  'patches: [{path: PATH}]',
  'configMapGenerator: [{name: a, files: [PATH]}]',
  'generators: ["{apiVersion: builtin, kind: SecretGenerator, envs: [PATH]}"]',
];
const POSITIONS = ['.', 'workspace', 'workspace/app', APP];

async function causes(args: Partial<CheckArguments> = {}): Promise<string[]> {
  const { summary } = JSON.parse((await check({ build: true, ...args })).out);
  return summary.notBuilt.map(({ cause }: Json) => cause);
}

useEmptyDirectory();

describe('a kustomization', () => {
  const path = process.env.PATH;
  afterEach(() => (process.env.PATH = path));
  beforeEach(() => {
    process.env.PATH = '.';
    for (const folder of ['.', 'app', 'app/.git', 'app/prod', 'app/prod/nested/.git', 'other', 'other/.git']) {
      write({ [`workspace/${folder}/note`]: NOTE });
    }
    symlinkSync('../.git', `${APP}/to-git`);
    symlinkSync('../../note', `${APP}/to-outside`);
  });

  test.each([
    ['no repository', 'workspace/empty'],
    ['another repository', 'workspace/.git'],
  ])('in a clone inside %s stays in that clone, wherever the arguments are', async (_, directory) => {
    mkdirSync(directory);
    const root = process.cwd();
    const cases = fc.record({
      target: fc.constantFrom(...Object.entries(TARGETS)),
      field: fc.constantFrom(...FIELDS),
      start: fc.constantFrom(...POSITIONS, 'workspace/other'),
      argument: fc.constantFrom(...POSITIONS, `${APP}/kustomization.yaml`),
      others: fc.subarray(['workspace/other']),
      isAbsolute: fc.boolean(),
    });
    await fc.assert(
      fc.property(cases, async ({ target: [written, cause], field, start, argument, others, isAbsolute }) => {
        write({ [resolve(root, APP, 'kustomization.yaml')]: field.replace('PATH', written) });
        process.chdir(resolve(root, start));
        const absolute = [argument, ...others].map((each) => resolve(root, each));
        const paths = isAbsolute ? absolute : absolute.map((each) => relative('.', each) || '.');
        expect(await causes({ paths })).toEqual([cause]);
      }),
      { numRuns: sampleSize(200) },
    );
  });

  test('cannot read .git with --allow-external, or from outside the repository', async () => {
    write({ 'kustomization.yaml': 'resources: [workspace/app/.git/note]' });
    expect([await causes(), await causes({ allowExternal: true })]).toEqual([['outside'], ['outside']]);
  });

  test('is not built if a symbolic link leads to it from a repository below the argument', async () => {
    write({ 'private/kustomization.yaml': 'resources: []' });
    symlinkSync('../../private', 'workspace/app/link');
    expect(await causes({ paths: ['workspace'] })).toEqual(['outside']);
  });

  test('in a submodule may use the files of its superproject', async () => {
    write({ [`${APP}/nested/kustomization.yaml`]: 'resources: [../note]' });
    expect(await causes()).toEqual(['outside']);
    write({ 'workspace/app/.gitmodules': '[submodule "a"]\n\tpath = prod/nested\n' });
    expect(await causes()).toEqual([ALLOWED]);
  });

  test.each(['../vendor', '../vendor/base'])(
    'that lists %s needs a submodule that is not checked out',
    async (base) => {
      write({ [`${APP}/kustomization.yaml`]: `resources: [${base}]`, 'workspace/app/.gitmodules': 'path = vendor' });
      mkdirSync('workspace/app/vendor');
      expect(await causes()).toEqual(['submodule']);
    },
  );
});

describe('a file in .git', () => {
  const BROKEN = '[http]\n\theader = marker: a\n';

  test.each([
    ['db.yaml', '.git/a.yaml', '.'],
    ['db.yaml', '.git/a.yaml', 'db.yaml'],
    ['db.yaml', '.git/a.yaml', '*.yaml'],
    ['kustomization.yaml', '.git/a.yaml', '.'],
    ['directory', '.git', '.'],
  ])('is not read through the link %s to %s with the argument %s', async (link, target, argument) => {
    write({ '.git/a.yaml': BROKEN });
    symlinkSync(target, link);
    const { out } = await check({ paths: [argument], format: 'text' });
    expect(out).toContain('a symbolic link leads into .git');
    expect(out).not.toContain('marker');
  });

  test.each(['.git/rendered', 'annexed.yaml'])('is read with the argument %s', async (argument) => {
    write({ '.git/rendered/a.yaml': BROKEN, '.git/annex/objects/a': BROKEN });
    symlinkSync('.git/annex/objects/a', 'annexed.yaml');
    expect((await check({ paths: [argument], format: 'text' })).out).toContain('marker');
  });
});
