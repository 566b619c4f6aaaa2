import { readFileSync } from 'fs';
import { join } from 'path';
import { parse } from 'yaml';

function workflow(name: string): any {
  return parse(readFileSync(join(__dirname, `../../.github/workflows/${name}.yml`), 'utf8'));
}

/** The command of each step, or its action without the version. */
function stepsOf({ steps }: any): string[] {
  return steps.map(({ run, uses }: any) => run ?? uses.split('@')[0]);
}

test.each(['build', 'package-checks', 'smoke'])('a push to main starts the workflow %s', (name) => {
  expect(workflow(name).on.push.branches).toEqual(['main']);
});

test('a pull request runs the parts of test:all that .ci/run runs whole, except those that GitHub cannot run, and four more', () => {
  const script = readFileSync(join(__dirname, '../../.ci/run'), 'utf8');
  const whole = [...script.matchAll(/npm run test:all -- ((?:[a-z][a-z-]* ?)+)$/gm)].flatMap(([, names]) =>
    names.split(' '),
  );
  const { on, jobs } = workflow('package-checks');
  expect(on).toHaveProperty('pull_request');
  const onlyOnGitHub = ['plus-lines', 'plus-next', 'templates', 'python'];
  expect([...jobs.part.strategy.matrix.part, 'cgroups', 'corpus'].sort()).toEqual([...whole, ...onlyOnGitHub].sort());
});

describe('a release', () => {
  const { on, jobs } = workflow('release');

  test('waits for the smoke suite and for all other checks', () => {
    expect(jobs.release.needs).toEqual(['smoke', 'test-all']);
    expect(workflow('test-all').on).toHaveProperty('workflow_call');
  });

  test('is only started by hand', () => {
    expect(Object.keys(on)).toEqual(['workflow_dispatch']);
  });

  test('publishes to GitHub, npm and PyPI only', () => {
    const publishers = Object.keys(jobs).filter((name) => name.startsWith('release_'));
    expect(publishers.sort()).toEqual(['release_github', 'release_npm', 'release_pypi']);
  });

  test('builds both packages and tests them before it hands them to the publishing jobs', () => {
    expect(stepsOf(jobs.release).filter((step) => /projen|upload-artifact/.test(step))).toEqual([
      'npx projen release',
      'npx projen package:python',
      'npx projen test:packages',
      'actions/upload-artifact',
    ]);
  });

  test.each(['npm', 'pypi'])('uploads the tested files to %s without checking out or packing anything', (registry) => {
    expect(stepsOf(jobs[`release_${registry}`]).filter((step) => !step.startsWith('actions/setup-'))).toEqual([
      'actions/download-artifact',
      'cd dist && setfacl --restore=permissions-backup.acl',
      expect.stringMatching(`^npx '-p' 'publib@[\\d.]+' 'publib-${registry}'$`),
    ]);
  });
});
