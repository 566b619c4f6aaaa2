import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { stringify } from 'yaml';
import { runDiff } from '../../../src/cli/diff/run-diff';
import { UsageError } from '../../../src/cli/process/usage-error';
import { rendering } from '../../diff/short-set';

const OTHER = 'apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: other\n';
const setOf = (image: string) => stringify(rendering({ image, at: '/var/lib/postgresql/data' })[0]);
const [OLD, NEW] = [setOf('postgres:16.4'), setOf('postgres:17.2')];
const DRY_RUN = `NAME: a\nLAST DEPLOYED: today\nMANIFEST:\n---\n${OTHER.replace('other', 'a')}\nNOTES:\nEnjoy: it: all\n`;

let notices: string[] = [];

/** Compares two folders, each with an ordinary manifest beside the given files, and keeps the notices of the report. */
async function exitCode(...sides: Array<Record<string, string>>): Promise<number> {
  const top = mkdtempSync(join(tmpdir(), 'diff-'));
  const paths = sides.map((files, i) => {
    const folder = join(top, String(i));
    mkdirSync(folder);
    for (const [name, text] of Object.entries({ 'other.yaml': OTHER, ...files })) {
      writeFileSync(join(folder, name), text);
    }
    return folder;
  });
  try {
    return await runDiff({ paths, format: 'json' }, (report) => ({ notices } = JSON.parse(report)));
  } catch (error) {
    if (error instanceof UsageError) return 2;
    throw error;
  } finally {
    rmSync(top, { recursive: true });
  }
}

describe.each<[string, (set: string) => string]>([
  ['carriage returns as line endings', (set) => `${OTHER}---\n${set}`.replaceAll('\n', '\r')],
  ["carriage returns and Helm's comments", (set) => `---\n# Source: db.yaml\n${set}`.replaceAll('\n', '\r')],
  ['an object after a document end marker', (set) => `${OTHER}...\n${set}`],
  ['a missing separator', (set) => set + OTHER.replace('other', 'last')],
  ['a Markdown fence', (set) => `\`\`\`yaml\n${set}\`\`\`\n`],
])('diff, given a manifest file with %s,', (_, spoil) => {
  test('passes the repair with a note, and exits with 2 while the defect stays', async () => {
    const old = { 'db.yaml': spoil(OLD) };
    expect([await exitCode(old, { 'db.yaml': spoil(NEW) }), await exitCode(old, { 'db.yaml': NEW })]).toEqual([2, 0]);
    expect(notices[0]).toContain('were not compared, because their old version is invalid');
  });
});

describe.each<[string, (set: string) => string]>([
  ['terminal color codes', (set) => set.replace(/^( *)(\w+):/gm, '$1\u001b[36m$2\u001b[0m:')],
  ['the whole manifest in quotes', (set) => JSON.stringify(set)],
  ['keys in capitals', (set) => set.replace(/^\w/gm, (letter) => letter.toUpperCase())],
  ['the line markers of a patch', (set) => set.replace(/^(?=.)/gm, '+')],
  ['only a Git LFS pointer', () => 'version https://git-lfs.github.com/spec/v1\noid sha256:0\nsize 1\n'],
])('diff, given the output of another program with %s,', (_, spoil) => {
  test('exits with 2 if the old file has the defect, whether or not the new file has it too', async () => {
    const old = { 'db.yaml': spoil(OLD) };
    expect([await exitCode(old, { 'db.yaml': NEW }), await exitCode(old, { 'db.yaml': spoil(NEW) })]).toEqual([2, 2]);
  });
});

test.each([
  ['apiVersion:', 'apiVerion:'],
  ['  name: db', '  nmae: db'],
])('diff passes the repair of a misspelt %j with a note, and exits with 2 while it stays', async (right, wrong) => {
  const old = { 'db.yaml': OLD.replace(right, wrong) };
  expect(await exitCode(old, { 'db.yaml': NEW.replace(right, wrong) })).toBe(2);
  expect(await exitCode(old, { 'db.yaml': OLD })).toBe(0);
  expect(notices).toContainEqual(expect.stringContaining('were not compared, because their old version is invalid'));
});

test('diff exits with 2 if an old manifest file contains an HTTP error page', async () => {
  expect(await exitCode({ 'db.yaml': '404 page not found' }, { 'db.yaml': NEW })).toBe(2);
});

test('diff compares the manifests that follow the notes of a Helm dry run', async () => {
  const [old, next] = [OLD, NEW].map((set) => ({ 'db.yaml': `${DRY_RUN}---\n${set}` }));
  expect(await exitCode(old, next)).toBe(1);
});

test('diff skips YAML files that are not manifests, such as Helm values, even if the new version of a skipped file is a manifest', async () => {
  const values = { 'values.yaml': 'image:\n  tag: 1\n', 'config.yaml': 'level: info\n' };
  expect(await exitCode(values, { ...values, 'config.yaml': OTHER.replace('other', 'config') })).toBe(0);
});

const below = (key: string) => stringify({ [key]: [rendering({})[0]] });

test.each([
  'Error: template: db/templates/sts.yaml:3: nil pointer\n',
  'WARNING: Kubernetes configuration file is group-readable\nError: Chart.yaml file is missing\n',
  'Error: execution error at (db/templates/a.yaml:1:4): a password is required\n\nUse --debug flag to render out invalid YAML\n',
  'error: accumulating resources: accumulation err\n',
  below('objects'),
  below('items'),
])('diff exits with 2 if a file in either directory contains %j', async (text) => {
  expect([await exitCode({ 'db.yaml': text }, {}), await exitCode({}, { 'db.yaml': text })]).toEqual([2, 2]);
});

test.each([
  ['values.yaml', 'kind: StatefulSet\nreplicas: 1\n', 'skipped'],
  ['values-prod.yaml', 'kind: StatefulSet\nreplicas: {{ x }}\n', 'skipped'],
  ['db.values.yaml', 'kind: StatefulSet\ningress:\n  apiVersion: ""\n', 'skipped'],
  ['prod.yaml', 'kind: StatefulSet\nreplicas: 1\n', 'skipped'],
  ['en.yaml', 'Error: Something went wrong\nerror: "failed: try again"\n', 'skipped'],
  ['values.yaml', below('objects'), 'not compared'],
  ['prod.yaml', below('extraDeploy'), 'not compared'],
])(
  'diff prints one note about the file %s with the content %j, whichever directory has it',
  async (name, text, word) => {
    const file = { [name]: text };
    for (const sides of [
      [file, {}],
      [{}, file],
      [file, file],
    ]) {
      expect(await exitCode(...sides)).toBe(0);
      expect(notices.map((notice) => notice.replace(/,.*[\\/]/, ' '))).toEqual([`${word} ${name}`]);
    }
  },
);

test.each<[Record<string, string>, Record<string, string>, string[]]>([
  [{ 'db.yaml': '' }, {}, ['empty db.yaml']],
  [{}, { 'db.yaml': '' }, ['empty db.yaml']],
  [{ 'db.yaml': '' }, { 'db.yaml': '' }, []],
])('diff notes an empty file only if one side has it, as for %j and %j', async (old, next, expected) => {
  expect(await exitCode(old, next)).toBe(0);
  expect(notices.map((notice) => notice.replace(/,.*[\\/]/, ' '))).toEqual(expected);
});

test('diff compares a manifest even if its file is named values.yaml', async () => {
  expect(await exitCode({ 'values.yaml': OLD }, { 'values.yaml': NEW })).toBe(1);
});
