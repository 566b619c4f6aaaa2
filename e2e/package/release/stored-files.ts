// Runs the compiled command on the baselines, settings and accepted changes that users of earlier releases have stored.
import { deepStrictEqual } from 'assert';
import { spawnSync } from 'child_process';
import { cpSync, rmSync } from 'fs';
import { delimiter, dirname, join, resolve } from 'path';
import type { Json } from '../../../src/model/values/json';
import { kustomizeBinary } from '../../harness/build/renderers';
import { git } from '../../linter/kustomize/commands';

const ROOT = resolve(__dirname, '../../..');

/** Makes the folder a repository whose only commit has the stored files of a release. */
function checkOut(release: string, folder: string): void {
  cpSync(join(ROOT, `test/fixtures/kustomize-${release}`), folder, { recursive: true });
  git(folder, 'init', '--quiet');
  git(folder, 'add', '--all');
  git(folder, 'commit', '--quiet', '--message', 'old');
}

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
  checkOut('0.9.0', folder);
  const { code, json } = report(folder, 'check');
  deepStrictEqual([code, errorsOf(json), json.summary.builds], [0, [], ['prod', 'staging']]);
  deepStrictEqual(errorsOf(report(folder, 'check', '--no-baseline').json), ['mount-volume-exists staging']);
}

export function expectHazardToStayAccepted(folder: string): void {
  checkOut('0.9.0', folder);
  cpSync(join(folder, 'prod/migrate.next'), join(folder, 'prod/migrate.yaml'));
  const { code, json } = report(folder, 'diff', '--git=HEAD');
  // The hazard of 0.9.0 is now a warning, so its annotation must neither fail the run nor be called unused.
  const reported = json.changes.map(({ severity, ruleId, name }: Json) => `${severity} ${ruleId} ${name}`);
  const aboutAcceptance = json.notices.filter((notice: string) => notice.includes('diff-job-exists'));
  deepStrictEqual([code, reported, aboutAcceptance], [0, ['warning diff-job-exists prod-migrate'], []]);
}

export function expectUnbuiltToStayAllowed(folder: string): void {
  checkOut('0.10.0', folder);
  const { code, json } = report(folder, 'check');
  deepStrictEqual([code, errorsOf(json), json.summary.builds], [0, [], ['prod']]);
  rmSync(join(folder, '.cdk8s-stateful.yaml'));
  deepStrictEqual(report(folder, 'check').code, 2);
}

export function expectRejectionToStayAccepted(folder: string): void {
  checkOut('0.10.0', folder);
  cpSync(join(folder, 'prod/uploads.next'), join(folder, 'prod/uploads.yaml'));
  const { code, json } = report(folder, 'diff', '--git=HEAD');
  const reported = json.changes.map(({ effect, name, accepted }: Json) => [effect, name, accepted !== undefined]);
  const ofAnnotation = ['none', 'uploads', false];
  deepStrictEqual([code, reported], [0, [ofAnnotation, ['rejected', 'uploads', true]]]);
}

export function expectOverlapToStayAccepted(folder: string): void {
  checkOut('0.11.0', folder);
  cpSync(join(folder, 'prod/cache.next'), join(folder, 'prod/cache.yaml'));
  const { code, json } = report(folder, 'diff', '--git=HEAD');
  const hazards = json.changes.filter(({ effect }: Json) => effect === 'hazard');
  const reported = hazards.map(({ ruleId, accepted }: Json) => [ruleId, accepted !== undefined]);
  deepStrictEqual([code, reported], [0, [['diff-pods-overlap', true]]]);
}
