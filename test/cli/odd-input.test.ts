import { execFileSync, spawn } from 'child_process';
import { lstatSync, mkdirSync, readFileSync, symlinkSync } from 'fs';
import { check, diff, useEmptyDirectory, write } from './repository';
import { attempt } from '../../src/cli/process/attempt';
import { testOnLinux } from '../on-linux';
import { validSet } from '../rules/harness';

const yamlOf = (objects: readonly object[]): string => objects.map((each) => JSON.stringify(each)).join('\n---\n');
const VALID = `---\n${yamlOf(validSet().objects)}`;
const WRONG_LABEL =
  'apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  ports: [{port: 1}]\n  selector: {app: "a b"}\n';

const ruleIdsIn = async (): Promise<string[]> =>
  JSON.parse((await check()).out).findings.map(({ ruleId }: { ruleId: string }) => ruleId);

useEmptyDirectory();

describe('check', () => {
  testOnLinux('exits with 2 for an empty pipe, which a failed command leaves', async () => {
    execFileSync('mkfifo', ['pipe']);
    spawn('sh', ['-c', ': > pipe']);
    const { code, out } = await check({ paths: ['pipe'] });
    expect(code).toBe(2);
    expect(out).toContain('the pipe is empty');
  });

  testOnLinux('records a baseline in the file that a symbolic link points to', async () => {
    write({ 'app/a.yaml': VALID });
    await check({ paths: ['app'], baseline: 'shared.jsonl', recordBaseline: true });
    symlinkSync('shared.jsonl', 'link.jsonl');
    write({ 'app/b.yaml': VALID.replace(/"image":"[^"]*"/, '"image":"web"').replaceAll('prod', 'test') });
    await check({ paths: ['app'], baseline: 'link.jsonl', recordBaseline: true });
    expect(lstatSync('link.jsonl').isSymbolicLink()).toBe(true);
    expect(readFileSync('shared.jsonl', 'utf8')).toContain('b.yaml');
  });

  test('says that a file cannot be written if that is what failed', () => {
    const denied = () => {
      throw Object.assign(new Error('EACCES'), { code: 'EACCES' });
    };
    expect(attempt(denied, 'written').problem).toBe('it cannot be written: permission denied');
  });

  test('gives GitHub the path from the root of the repository, and the place and the rule in the message', async () => {
    write({ 'db/a.yaml': WRONG_LABEL + VALID });
    mkdirSync('.git');
    process.chdir('db');
    const { out } = await check({ format: 'github', minSeverity: 'error' });
    expect(out).toMatch(
      /^::error file=db\/a\.yaml,line=6,col=3,title=field-values::db\/a\.yaml:6:3: Service .* \(field-values\)$/m,
    );
  });

  test('doubles the braces in the messages of SARIF', async () => {
    write({ 'a.yaml': WRONG_LABEL + VALID });
    const [{ results }] = JSON.parse((await check({ format: 'sarif', minSeverity: 'error' })).out).runs;
    expect(results[0].message.text).toContain('{{"app":"a b"}}');
  });

  test.each<[string, string, boolean]>([
    ['encrypted', 'sops: {version: 3.10.2}\n', false],
    ['not encrypted', '', true],
  ])('judges the ciphertext in the selector of a Service that is %s accordingly', async (_, sops, isReported) => {
    write({ 'a.yaml': WRONG_LABEL.replace('a b', 'ENC[AES256_GCM,data:AAAA,type:str]') + sops + VALID });
    expect((await ruleIdsIn()).includes('field-values')).toBe(isReported);
  });

  test.each<[string, boolean]>([
    ['prod', false],
    ['elsewhere', true],
  ])(
    'puts a Service without a namespace into %s, the destination of its Application',
    async (namespace, isReported) => {
      const [first, second] = [validSet('web'), validSet('other')];
      delete first.objects.find(({ kind }) => kind === 'Service').metadata.namespace;
      for (const { metadata } of second.objects) metadata.namespace = 'test';
      const spec = { source: { path: 'web' }, destination: { namespace } };
      const application = { apiVersion: 'argoproj.io/v1alpha1', kind: 'Application', metadata: { name: 'web' }, spec };
      write({
        'web/all.yaml': yamlOf(first.objects),
        'other/all.yaml': yamlOf(second.objects),
        'argo.yaml': yamlOf([application]),
      });
      expect((await ruleIdsIn()).includes('governing-service-namespace')).toBe(isReported);
    },
  );
});

describe('diff', () => {
  test.each<[string, string, boolean]>([
    ['was empty before', '', false],
    ['had an object', '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}', true],
  ])('suspects a failed command only if need be, for an empty file that %s', async (_, old, isNoted) => {
    write({ 'old/a.yaml': VALID, 'new/a.yaml': VALID, 'old/dns.yaml': old, 'new/dns.yaml': '' });
    expect((await diff({ format: 'text' })).out.includes('helm template has failed')).toBe(isNoted);
  });

  test('does not suspect a failed command if the empty chart of a CoreDnsPatch is new', async () => {
    write({ 'old/a.yaml': VALID, 'new/a.yaml': VALID, 'new/cluster-dns.k8s.yaml': '' });
    expect(await diff({ format: 'text' })).toEqual({ code: 0, out: expect.not.stringContaining('helm template') });
  });

  testOnLinux('escapes the line breaks in the name of a file that it cannot read', async () => {
    const name = 'x\n::error::marker\n.yaml';
    write({ 'old.yaml': VALID, [name]: 'a: [' });
    await expect(diff({ paths: ['old.yaml', name] })).rejects.toThrow('x\\n::error::marker\\n.yaml');
  });

  test('writes no command of a CI log into its Markdown', async () => {
    write({ 'old/a.yaml': VALID, 'new/##[error]a.yaml': VALID.replace(/"replicas":\d+/, '"replicas":1') });
    const { out } = await diff({ format: 'markdown' });
    expect(out).toContain('[error]a.yaml');
    expect(out).not.toContain('##[error]');
  });
});
