import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { HEADLESS, object, statefulSet } from '../../rehearse/fixtures';
import { ran } from '../terminal';

/** Notes its arguments, and answers with the file `cluster`. It fails if that file is absent. */
const KUBECTL = `#!/bin/sh
PATH=/usr/bin:/bin
cd "$(dirname "$0")"
echo "$*" >>calls
cat cluster 2>/dev/null || { echo 'error: context "test" does not exist' >&2; exit 1; }
`;

const { PATH } = process.env;
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'rehearse-'));
  writeFileSync(join(folder, 'kubectl'), KUBECTL, { mode: 0o755 });
  // No real kubectl can run.
  process.env.PATH = folder;
});
afterEach(() => {
  process.env.PATH = PATH;
  rmSync(folder, { recursive: true });
});

function file(name: string, ...items: object[]): string {
  writeFileSync(join(folder, name), JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  return join(folder, name);
}

function calls(): string[] {
  return existsSync(join(folder, 'calls')) ? readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n') : [];
}

describe('rehearse', () => {
  test.each([
    ['', "required option '--context <name>' not specified"],
    ['--context=', '--context is empty'],
    ['--context test --timeout soon', '--timeout soon is not a number of seconds'],
    ['--context test --format yaml', '--format yaml is not known'],
    ['--context test --with absent.yaml', 'absent.yaml: there is no such file or directory'],
  ])('exits with 2 before it runs kubectl if its options are "%s"', async (options, words) => {
    const { status, err } = await ran(`rehearse ${file('app.json', statefulSet())} ${options}`);
    expect([status, calls()]).toEqual([2, []]);
    expect(err).toContain(words);
  });

  test('reports all refusals at once, and only reads from the cluster of the named context', async () => {
    file('cluster', object('Namespace', 'prod', { metadata: { namespace: undefined } }));
    const set = statefulSet({ pod: { hostNetwork: true, serviceAccountName: 'db' } });
    const { status, out, err } = await ran(`rehearse ${file('app.json', set, HEADLESS)} --context test`);
    expect([status, out]).toEqual([2, '']);
    expect(err.split('\n').map((line) => line.split(': ').slice(0, 2).join(': '))).toEqual([
      'error: StatefulSet prod/db',
      'error: ServiceAccount prod/db',
      'error: Namespace prod',
      'error: StatefulSet prod/db',
      'note: nothing in the cluster was changed',
      '',
    ]);
    expect(calls()).toEqual([expect.stringMatching(/^--context=test get namespaces,\S+ --output=json$/)]);
  });

  test('says why kubectl cannot read the cluster', async () => {
    const { status, err } = await ran(`rehearse ${file('app.json', statefulSet())} --context test`);
    expect(status).toBe(2);
    expect(err).toContain('--context test: kubectl cannot read the cluster (error: context "test" does not exist)');
  });

  test('says that kubectl is missing', async () => {
    rmSync(join(folder, 'kubectl'));
    const { status, err } = await ran(`rehearse ${file('app.json', statefulSet())} --context test`);
    expect(status).toBe(2);
    expect(err).toContain('this command needs the program kubectl, which was not found');
  });

  test('asks for the output of Kustomize in place of a kustomization', async () => {
    writeFileSync(join(folder, 'kustomization.yaml'), 'namespace: staging\nresources: [app.json]\n');
    file('app.json', statefulSet());
    const { status, err } = await ran(`rehearse ${folder} --context test`);
    expect([status, calls()]).toEqual([2, []]);
    expect(err).toContain('kubectl kustomize DIRECTORY | cdk8s-stateful rehearse -');
  });
});
