import { execFileSync } from 'child_process';
import { symlinkSync } from 'fs';
import { resolve } from 'path';
import { manifest, manifestWithClaim } from '../../check/manifests';
import { sampledTest } from '../../sample';
import { diff, useEmptyDirectory, write } from '../repository';

function commit(files: Record<string, string>): void {
  write(files);
  const settings = ['user.name=a', 'user.email=a@example.com', 'commit.gpgsign=false'].flatMap((each) => ['-c', each]);
  for (const args of [['init'], ['add', '.'], ['commit', '-m', 'first']]) {
    execFileSync('git', [...settings, ...args], { stdio: 'pipe' });
  }
}

describe('diff --git', () => {
  useEmptyDirectory();
  const GIT = { git: 'HEAD', paths: ['.'] };

  sampledTest.each([
    'kind: Job\nspec: [\n',
    'kind: {{ .kind }}\nspec: {}\n',
    'apiVersion: v1\nmetadata: {name: a}\ndata: {}\n',
    'kind: \0\0\0',
  ])('names the broken file %j and compares the rest, unless the change touches it', async (broken) => {
    commit({ 'db.yaml': manifestWithClaim(), 'job.yaml': broken });
    const { code, out } = await diff(GIT);
    expect(code).toBe(0);
    expect(JSON.parse(out).notices).toEqual([expect.stringContaining('only the rest was compared: job.yaml')]);
    write({ 'db.yaml': manifestWithClaim({ 'replicas: 3': 'replicas: 2' }) });
    expect((await diff(GIT)).code).toBe(1);
    write({ 'job.yaml': `# changed\n${broken}` });
    await expect(diff(GIT)).rejects.toThrow('the new manifests, job.yaml');
  });

  test.each([
    ['real', 'link/dist'],
    ['real', 'link/dist/db.yaml'],
    ['real', 'link/dist/*.yaml'],
    ['real/dist', 'link'],
  ])('follows a symbolic link from outside the repository to %s in the absolute path of %s', async (target, path) => {
    write({ 'real/.keep': '' });
    symlinkSync(target, 'link', 'dir');
    const paths = [resolve(path)];
    process.chdir('real');
    commit({ 'dist/db.yaml': manifestWithClaim() });
    expect((await diff({ ...GIT, paths })).code).toBe(0);
    write({ 'dist/db.yaml': manifestWithClaim({ 'replicas: 3': 'replicas: 2' }) });
    expect((await diff({ ...GIT, paths })).code).toBe(1);
  });

  test('refuses an unchanged template once the values of its chart change', async () => {
    commit({ 'db.yaml': manifest(), 'chart/templates/a.yaml': 'kind: {{ .kind }}', 'chart/values.yaml': 'size: 1' });
    expect((await diff(GIT)).code).toBe(0);
    write({ 'chart/values.yaml': 'size: 2' });
    await expect(diff(GIT)).rejects.toThrow('this is a template');
  });

  test('refuses a broken file if there is nothing else to compare', async () => {
    commit({ 'job.yaml': 'kind: Job\nspec: [\n' });
    await expect(diff(GIT)).rejects.toThrow('this is not valid YAML');
  });

  test('does not stop for a new error that a kustomization corrects', async () => {
    commit({ 'db.yaml': manifest(), 'kustomization.yaml': 'resources: [db.yaml]' });
    write({ 'db.yaml': `${manifest()}          volumeMounts: [{name: a, mountPath: /a}]` });
    expect((await diff(GIT)).code).toBe(1);
    const patch =
      '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {template: {spec: {volumes: [{name: a, emptyDir: {}}]}}}}';
    write({ 'kustomization.yaml': 'resources: [db.yaml]\npatches: [{path: patch.yaml}]', 'patch.yaml': patch });
    expect((await diff(GIT)).code).toBe(0);
  });
});

describe('a field that kubectl refuses', () => {
  useEmptyDirectory();
  const withField = (field: string): string => manifest({ 'replicas: 3': `replicas: 3\n  ${field}: 1` });
  const SECRET = `${manifest()}---\napiVersion: v1\nkind: Secret\nmetadata: {name: a}\n`;

  test.each([
    ['in a StatefulSet', manifest(), withField('partition')],
    ['in place of another one', withField('paused'), withField('partition')],
    ['in a Service', manifest(), manifest({ 'clusterIP: None': 'clusterIP: None\n  port: 1' })],
    ['in a new object', manifest(), `${SECRET}stringdata: {a: b}`],
  ])('is a hazard that can be accepted if it is new %s', async (_, old, next) => {
    write({ 'old/db.yaml': old, 'new/db.yaml': next });
    const { code, out } = await diff();
    const hazards = JSON.parse(out).changes.filter(({ effect }: any) => effect === 'hazard');
    expect([code, hazards.map(({ ruleId }: any) => ruleId)]).toEqual([1, ['diff-unknown-field']]);
    write({ '.cdk8s-stateful.yaml': `acceptedHazards: {${hazards[0].accept.setting.replace('<reason>', 'dropped')}}` });
    expect((await diff()).code).toBe(0);
  });

  test.each([
    ['only changes its value', withField('partition').replace('partition: 1', 'partition: 2')],
    ['is removed', manifest()],
  ])('is no hazard if it %s', async (_, next) => {
    write({ 'old/db.yaml': withField('partition'), 'new/db.yaml': next });
    expect((await diff()).code).toBe(0);
  });

  test.each(['stringdata: {a: tulip}', 'a: tulip'])('does not reveal its value if a Secret gets %s', async (field) => {
    write({ 'old/db.yaml': SECRET, 'new/db.yaml': SECRET + field });
    const { out } = await diff({ format: 'text', all: true });
    expect(out).toContain('diff-unknown-field');
    expect(out).not.toContain('tulip');
  });
});
