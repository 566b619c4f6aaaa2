import { execFileSync } from 'child_process';
import { Texts } from '../../../src/check/engine';
import { DiskTree } from '../../../src/cli/kustomize/disk-tree';
import { explainIgnoredInputs } from '../../../src/cli/kustomize/ignored-inputs';
import { useEmptyDirectory, write } from '../repository';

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
