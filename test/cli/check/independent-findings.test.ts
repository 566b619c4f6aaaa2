import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join, relative } from 'path';
import * as fc from 'fast-check';
import { pages } from '../../../scripts/docs/rule-page';
import { Check, mergedForPrinting } from '../../../src/check/engine';
import { type CheckArguments, runCheck } from '../../../src/cli/check/run-check';
import { CLUSTER_SCOPED, RULES } from '../../../src/rules/engine';
import type { Finding } from '../../../src/rules/finding';
import { manifest, manifestWithClaim } from '../../check/manifests';
import { page } from '../../rules/page';
import { sample, sampleSize, seed } from '../../sample';

const BASELINE = '.cdk8s-stateful-baseline.jsonl';
const SETTINGS = '.cdk8s-stateful.yaml';
const IDS = RULES.map(({ id }) => id).filter((id) => pages().includes(id));

let root: string;
let stderr: jest.SpyInstance;
const start = process.cwd();

beforeEach(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'independent-')));
  process.chdir(root);
  stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => {
  stderr.mockRestore();
  process.chdir(start);
  rmSync(root, { recursive: true });
});

function write(name: string, text: string): void {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), text);
}

const yamlOf = (objects: readonly any[]): string => objects.map((each) => `${JSON.stringify(each)}\n`).join('---\n');

async function printed(args: Partial<CheckArguments>): Promise<{ code: number; text: string }> {
  let text = '';
  const code = await runCheck({ paths: ['.'], format: 'json', minSeverity: 'info', ...args }, (more) => (text += more));
  return { code, text };
}

async function check(args: Partial<CheckArguments> = {}): Promise<{ code: number; findings: Finding[] }> {
  const { code, text } = await printed(args);
  return { code, findings: JSON.parse(text).findings };
}

/** The incorrect example of a rule's page, in namespaces of its own. */
function appOf(id: string, prefix: string, annotations: object = {}): any[] {
  return page(id).incorrect.objects.map((object) => {
    if (CLUSTER_SCOPED.has(object.kind)) return object;
    const { metadata = {} } = object;
    const namespace = `${prefix}${metadata.namespace ?? ''}`;
    return {
      ...object,
      metadata: { ...metadata, namespace, annotations: { ...metadata.annotations, ...annotations } },
    };
  });
}

describe.each(sample(IDS, 20))('the findings of %s about a second app', (id) => {
  test('stay as they are if those about the first are suppressed, acknowledged or recorded', async () => {
    const [first, second] = [appOf(id, 'a'), appOf(id, 'b').filter(({ kind }) => !CLUSTER_SCOPED.has(kind))];
    const isOfSecond = ({ ruleId, file }: Finding): boolean => ruleId === id && file === 'b.yaml';
    const summarized = (findings: readonly Finding[]): unknown[] =>
      findings.filter(isOfSecond).map(({ severity, kind, name, path }) => [severity, kind, name, path]);
    const now = async (): Promise<unknown[]> => summarized((await check({ paths: ['a.yaml', 'b.yaml'] })).findings);
    const each = new Check();
    for (const [file, objects] of [
      ['a.yaml', first],
      ['b.yaml', second],
    ] as const) {
      write(file, yamlOf(objects));
      each.add({ file, text: yamlOf(objects) });
    }
    const all = each.runWithoutMerging();
    const expected = summarized(mergedForPrinting({ ...all, findings: all.findings.filter(isOfSecond) }).findings);

    write(SETTINGS, JSON.stringify({ suppressions: [{ rule: id, file: 'a.yaml', reason: 'known' }] }));
    expect(await now()).toEqual(expected);
    rmSync(SETTINGS);

    await check({ paths: ['a.yaml', 'b.yaml'], recordBaseline: true });
    if (!all.unusable) {
      write(BASELINE, readFileSync(BASELINE, 'utf8').replace(/^.*"b\.yaml".*\n/gm, ''));
      expect(await now()).toEqual(expected);
      rmSync(BASELINE);
    }

    // This rule looks into other namespaces, so the second app's finding is about the first app's StatefulSet too.
    if (id === 'pdb-namespace') return;
    write('a.yaml', yamlOf(appOf(id, 'a', { 'cdk8s-stateful.dev/ignore': `${id}: known` })));
    expect(await now()).toEqual(expected);
  });
});

test('the order of the files, the working directory and the spelling of a path change no result', async () => {
  const FOLDERS = ['kind/prod', 'minikube', 'apps', 'apps/kind'];
  const SPELLINGS: ReadonlyArray<(file: string) => string> = [
    (file) => file,
    (file) => relative('.', file),
    (file) => `./${relative('.', file)}`,
    (file) => `${dirname(file)}/../${relative(dirname(dirname(file)), file)}`,
    (file) => join(root, 'link', relative(root, file)),
  ];
  symlinkSync(root, join(root, 'link'), 'junction');
  for (const folder of FOLDERS) mkdirSync(join(root, folder), { recursive: true });
  const resultOf = async (paths: string[]): Promise<unknown> => {
    const { code, findings } = await check({ paths, maxWarnings: '0' });
    return [
      code,
      findings.map((each) => JSON.stringify({ ...each, file: each.file && realpathSync(each.file) })).sort(),
    ];
  };
  const numbers = fc.iterator(fc.noBias(fc.nat(1000)), { minLength: Infinity });
  const property = fc.property(fc.subarray(IDS, { minLength: 2, maxLength: 4 }), numbers, async (ids, stream) => {
    const one = <T>(items: readonly T[]): T => items[stream.next().value! % items.length];
    const objects = ids.flatMap((id) => appOf(id, one(['a', 'b', 'c'])));
    const names = objects.map((_, i) => `${one(FOLDERS)}/${i}.yaml`);
    names.forEach((name, i) => write(name, yamlOf([objects[i]])));
    const files = names.map((name) => join(root, name));
    process.chdir(root);
    const expected = await resultOf(files);

    process.chdir(one(FOLDERS));
    const shuffled = files.map((file) => [stream.next().value!, file] as const).sort(([a], [b]) => a - b);
    expect(await resultOf(shuffled.map(([, file]) => one(SPELLINGS)(file)))).toEqual(expected);
  });
  await fc.assert(property, { numRuns: sampleSize(100), seed: seed(), endOnFailure: true });
}, 300_000);

describe('two StatefulSets that each lack a Secret', () => {
  const RULE = 'referenced-objects-exist';
  const lacking = (name: string): string =>
    `${manifest()}          envFrom: [{secretRef: {name: db}}]\n`.replace(/\bdb\b/g, name);
  const reported = async (args?: Partial<CheckArguments>): Promise<string[]> =>
    (await check(args)).findings
      .filter(({ ruleId }) => ruleId === RULE)
      .map(({ name, message }) => `${name}: ${message}`);

  beforeEach(() => {
    write('a.yaml', lacking('cache'));
    write('b.yaml', lacking('queue'));
    write(SETTINGS, `severities: {${RULE}: error}\n`);
  });

  test.each([false, true])('are printed as one finding that names both (hideValues: %s)', async (hideValues) => {
    expect(await reported({ hideValues })).toEqual([
      expect.stringMatching(/^cache: .*; the same applies to 1 more: Secret "queue"$/),
    ]);
  });

  test('fail the run if only the first is suppressed', async () => {
    write(SETTINGS, `severities: {${RULE}: error}\nsuppressions: [{rule: ${RULE}, reason: by hand, name: cache}]\n`);
    expect((await check()).code).toBe(1);
    expect(await reported()).toEqual([expect.stringMatching(/^queue: .*the pods cannot start$/)]);
  });

  test('are both covered by a baseline of release 0.8.0, which names only the first, even after it is pruned', async () => {
    const field = 'spec.template.spec.containers.cache.envFrom[0].secretRef.name';
    const entry = { file: 'a.yaml', rule: RULE, object: 'StatefulSet prod/cache', field };
    write(BASELINE, `{"version":1}\n${JSON.stringify(entry)}\n`);
    expect(await reported()).toEqual([]);
    await check({ pruneBaseline: true });
    expect([await reported(), (await check()).code]).toEqual([[], 0]);
  });

  test('do not hide a third one once they are recorded', async () => {
    await check({ recordBaseline: true });
    expect(JSON.parse((await printed({})).text).summary).toMatchObject({ errors: 0, warnings: 0, infos: 0 });
    write('c.yaml', lacking('store'));
    expect(await reported()).toEqual([expect.stringMatching(/^store: /)]);
  });
});

describe('the path of a file', () => {
  const severityIn = async (file: string): Promise<string | undefined> => {
    write(file, manifest());
    return (await check({ paths: [file] })).findings.find(({ ruleId }) => ruleId === 'pdb-present')?.severity;
  };

  test('names a local cluster only below the root of its repository', async () => {
    write('kind/clone/.git/HEAD', '');
    expect(await severityIn('kind/clone/prod/db.yaml')).toBe('warning');
    expect(await severityIn('kind/clone/minikube/base/db.yaml')).toBe('info');
  });

  test('is named by --verbose as the step that changed a severity', async () => {
    write('kind/db.yaml', manifest());
    write(SETTINGS, 'severities: {pdb-present: error}\n');
    const notes = async (verbose: boolean) =>
      (await printed({ format: 'text', verbose })).text.match(/severity: .*?,/g);
    expect(await notes(false)).toBeNull();
    expect((await notes(true))!.slice(0, 2)).toEqual([
      'severity: the step local-cluster changed it from warning to info,',
      'severity: the step settings changed it from info to error,',
    ]);
  });
});

test('a finding that is printed in place of a recorded one points at its field', () => {
  const app = (name: string): string => manifestWithClaim().replaceAll('db', name);
  const check = new Check();
  for (const name of ['one', 'two']) check.add({ file: `${name}.yaml`, text: app(name) });
  const all = check.runWithoutMerging();
  const { findings } = mergedForPrinting({ ...all, findings: all.findings.filter(({ name }) => name === 'two') });
  expect(findings.find(({ ruleId }) => ruleId === 'vct-type-written')).toMatchObject({ line: 36, column: 7 });
});
