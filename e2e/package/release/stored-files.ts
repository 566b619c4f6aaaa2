// Runs the compiled command on the baseline and the accepted hazard that release 0.9.0 has written for built overlays.
import { deepStrictEqual } from 'assert';
import { spawnSync } from 'child_process';
import { cpSync } from 'fs';
import { delimiter, dirname, join, resolve } from 'path';
import type { Json } from '../../../src/model/values/json';
import { kustomizeBinary } from '../../harness/build/renderers';
import { git } from '../../linter/kustomize/commands';

const ROOT = resolve(__dirname, '../../..');
const STORED = join(ROOT, 'test/fixtures/kustomize-0.9.0');

function report(folder: string, ...args: string[]): { code: number | null; json: Json } {
  const env = { ...process.env, PATH: `${dirname(kustomizeBinary())}${delimiter}${process.env.PATH}` };
  const command = [join(ROOT, 'bin/cdk8s-stateful'), ...args, '.', '--require-build', '--format=json'];
  const { status, stdout } = spawnSync(process.execPath, command, { cwd: folder, env, encoding: 'utf8' });
  return { code: status, json: JSON.parse(stdout) };
}

function errorsOf({ findings }: Json): string[] {
  return findings
    .filter(({ severity }: Json) => severity === 'error')
    .map((each: Json) => `${each.ruleId} ${each.builds}`);
}

export function expectBaselineToHold(folder: string): void {
  cpSync(STORED, folder, { recursive: true });
  git(folder, 'init', '--quiet');
  const { code, json } = report(folder, 'check');
  deepStrictEqual([code, errorsOf(json), json.summary.builds], [0, [], ['prod', 'staging']]);
  deepStrictEqual(errorsOf(report(folder, 'check', '--no-baseline').json), ['mount-volume-exists staging']);
}

export function expectHazardToStayAccepted(folder: string): void {
  cpSync(STORED, folder, { recursive: true });
  git(folder, 'init', '--quiet');
  git(folder, 'add', '--all');
  git(folder, 'commit', '--quiet', '--message', 'old');
  cpSync(join(folder, 'prod/migrate.next'), join(folder, 'prod/migrate.yaml'));
  const { code, json } = report(folder, 'diff', '--git=HEAD');
  // The hazard of 0.9.0 is now a warning, so its annotation must neither fail the run nor be called unused.
  const reported = json.changes.map(({ severity, ruleId, name }: Json) => `${severity} ${ruleId} ${name}`);
  const aboutAcceptance = json.notices.filter((notice: string) => notice.includes('diff-job-exists'));
  deepStrictEqual([code, reported, aboutAcceptance], [0, ['warning diff-job-exists prod-migrate'], []]);
}
