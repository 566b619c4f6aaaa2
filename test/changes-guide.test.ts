import { execFileSync, spawnSync } from 'child_process';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { delimiter, join } from 'path';
import { Command } from 'commander';
import { parse } from 'yaml';
import { manifest } from './checker/manifests';
import { compiled } from './compiled';
import { MARKER } from '../src/changes/reports/markdown';
import { addDiff } from '../src/cli/diff';

const text = readFileSync(join(__dirname, '../docs/guides/changes.md'), 'utf8');
const [github, gitlab] = [...text.matchAll(/^```yaml\n([\s\S]*?)^```$/gm)].map(([, block]) => parse(block));
const CLI = compiled("import './src/cli/main';");

let folder: string;
beforeEach(() => { folder = mkdtempSync(join(tmpdir(), 'guide-')); });
afterEach(() => rmSync(folder, { recursive: true }));

/** Runs a script beside a program that writes down how it was called, and answers as the service would. */
function calls(script: string, program: string, answer: string, env: Record<string, string>, comment = `${MARKER}\nx`): string[] {
  writeFileSync(join(folder, 'comment.md'), comment);
  writeFileSync(join(folder, program), `#!/bin/sh\necho "$*" >> ${folder}/calls\ncat ${folder}/answer\n`);
  chmodSync(join(folder, program), 0o755);
  writeFileSync(join(folder, 'answer'), answer);
  writeFileSync(join(folder, 'calls'), '');
  execFileSync('bash', ['-e', '-o', 'pipefail', '-c', script], { cwd: folder, env: { ...process.env, ...env, PATH: `${folder}${delimiter}${process.env.PATH}` } });
  return readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n');
}

test('every call of the guide has options that exist', () => {
  const program = new Command();
  addDiff(program, () => undefined, () => undefined);
  const options = [...text.matchAll(/npx cdk8s-stateful diff\b([^\n|>]*)/g)].flatMap(([, words]) => words.match(/--[\w-]+/g) ?? []);
  expect(options.length).toBeGreaterThan(3);
  expect(options.filter((option) => !program.commands[0].options.some(({ long }) => long === option))).toEqual([]);
});

/** Runs the steps of a job in the clone of a repository whose second commit changes the set, and which has no `dist`. */
function pullRequest(steps: readonly string[], cloneOptions: string, changes: Record<string, string>): { status: number | null; comment: string } {
  const npx = `case $1 in cdk8s) mkdir dist && cp source dist/db.yaml;; cdk8s-stateful) shift; exec "${process.execPath}" "${CLI}" "$@";; *) exit 9;; esac`;
  for (const [name, script] of [['npm', 'touch installed'], ['npx', `test -f installed || exit 9\n${npx}`]]) writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  writeFileSync(join(folder, 'old'), manifest());
  writeFileSync(join(folder, 'new'), manifest(changes));
  const commit = (file: string) => `cp ../${file} source; git add .; git -c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -qm ${file}`;
  const base = execFileSync('sh', ['-ec', `git init -q -b main origin; cd origin; ${commit('old')}; git rev-parse HEAD; git checkout -qb change; ${commit('new')}
    git clone -q ${cloneOptions} "file://$PWD" ../clone`], { cwd: folder, encoding: 'utf8' }).trim();
  const job = { RUNNER_TEMP: folder, TMPDIR: folder, GITHUB_BASE_REF: 'main', CI_MERGE_REQUEST_DIFF_BASE_SHA: base };
  const cwd = join(folder, 'clone');
  const { status } = spawnSync('bash', ['-ec', steps.join('\n')], { cwd, env: { ...process.env, ...job, PATH: `${folder}${delimiter}${process.env.PATH}` } });
  return { status, comment: readFileSync(join(cwd, 'comment.md'), 'utf8') };
}

describe.each([
  // GitHub gives each step a shell of its own.
  ['GitHub', github.jobs.changes.steps.slice(0, -1).flatMap(({ run }: { run?: string }) => run ? `(${run})` : []), ''],
  ['GitLab', gitlab.changes.script, '--depth 1'],
])('the job of %s renders base and head', (_, steps, cloneOptions) => {
  test('and passes with a comment about the restart for a new image', () => {
    expect(pullRequest(steps, cloneOptions, { 'db:1.2.3': 'db:1.2.4' })).toEqual({
      status: 0, comment: expect.stringContaining('`"example.org/db:1.2.3" → "example.org/db:1.2.4"` (`dist/db.yaml:31`)'),
    });
  });

  test('and fails with a comment for an immutable field', () => {
    expect(pullRequest(steps, cloneOptions, { 'serviceName: db': 'serviceName: other' })).toEqual({ status: 1, comment: expect.stringContaining(`${MARKER}\n**1 refusal, `) });
  });
});

test('the job of GitHub writes one comment, renews it, and writes none where nothing was compared', () => {
  const { run } = github.jobs.changes.steps.at(-1);
  const env = { COMMENTS: 'repos/a/b/issues/1/comments', GITHUB_REPOSITORY: 'a/b' };
  expect(calls(run, 'gh', '', env).at(-1)).toBe('api repos/a/b/issues/1/comments -F body=@comment.md --silent');
  expect(calls(run, 'gh', '77\n78\n', env).at(-1)).toBe('api -X PATCH repos/a/b/issues/comments/77 -F body=@comment.md --silent');
  expect(calls(run, 'gh', '', env, '')).toEqual(['']);
  expect(run).toContain(`startswith("${MARKER}")`);
});

test('the job of GitLab does the same', () => {
  const script = gitlab.changes.after_script.join('\n');
  const env = { CI_API_V4_URL: 'https://gitlab.example.org/api/v4', CI_PROJECT_ID: '5', CI_MERGE_REQUEST_IID: '6', NOTES_TOKEN: 't' };
  const notes = 'https://gitlab.example.org/api/v4/projects/5/merge_requests/6/notes';
  expect(calls(script, 'curl', '[{"id":1,"body":"hello"}]', env).at(-1)).toMatch(new RegExp(`-X POST --data-urlencode body@comment.md ${notes}$`));
  expect(calls(script, 'curl', JSON.stringify([{ id: 9, body: `${MARKER}\nold` }]), env).at(-1)).toMatch(new RegExp(`-X PUT --data-urlencode body@comment.md ${notes}/9$`));
  expect(calls(script, 'curl', '', env, '')).toEqual(['']);
});
