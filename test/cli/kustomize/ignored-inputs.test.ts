import { execFileSync } from 'child_process';
import { chmodSync } from 'fs';
import { delimiter, resolve } from 'path';
import { Texts } from '../../../src/check/engine';
import { DiskTree } from '../../../src/cli/kustomize/disk-tree';
import { explainIgnoredInputs } from '../../../src/cli/kustomize/ignored-inputs';
import { check, useEmptyDirectory, write } from '../repository';

useEmptyDirectory();

test.each([
  ['*.env', 'envs: [login.env]', 'the build needs app/login.env, which Git ignores and this checkout does not have'],
  [
    'secrets/',
    'files: [key=secrets/key]',
    'the build needs app/secrets/key, which Git ignores and this checkout does not have',
  ],
  ['*.env', 'files: [password=FAKE-password]', undefined],
  ['*', 'files: [password=FAKE-password]', undefined],
])('if Git ignores %s, a generator with %s fails with the reason %j', (ignored, input, reason) => {
  const [file, text] = ['app/kustomization.yaml', `secretGenerator: [{name: login, ${input}}]`];
  execFileSync('git', ['init', '--quiet']);
  write({ '.gitignore': ignored, [file]: text });
  const texts = new Texts();
  texts.add({ file, text });
  const [top] = texts.builds(new DiskTree(['app'])).kustomizations.tops;
  expect(explainIgnoredInputs(top)?.reason).toBe(reason);
});

describe('a build that misses an ignored file', () => {
  const path = process.env.PATH;
  afterEach(() => (process.env.PATH = path));
  const logged = (error: string) => `E0102 09:17:56.159233   31796 run.go:72] "command failed" err="${error}"`;

  test.each([
    ['error: loading KV pairs: env source files: [login.env]', 'which Git ignores'],
    [logged('loading KV pairs: env source files: [login.env]'), 'which Git ignores'],
    [logged('json: unknown field \\"sortOptions\\"'), 'is too old'],
  ])('and prints %s is reported with %j', async (printed, expected) => {
    execFileSync('git', ['init', '--quiet']);
    write({
      '.gitignore': '*.env',
      'app/kustomization.yaml': '{resources: [a.yaml], secretGenerator: [{name: login, envs: [login.env]}]}',
      'app/a.yaml': '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}',
      'bin/kustomize': `#!/bin/sh\nprintf '%s\\n' '${printed}' >&2\nexit 1\n`,
    });
    chmodSync('bin/kustomize', 0o755);
    process.env.PATH = resolve('bin') + delimiter + path;
    expect((await check({ paths: ['app'], build: true, format: 'text' })).out).toContain(expected);
  });
});
