// `check --synth` does the work of the validation plugin, which no cdk8s.yaml can name for both Windows and other systems.
import { readdirSync, statSync } from 'fs';
import { join } from 'path';
import type { CheckResult } from '../../check/engine';
import { withDecidedSeverity } from '../../rules/runner/severity';
import { attempt } from '../process/attempt';
import { UsageError } from '../process/usage-error';

/** The files that cdk8s-cli would pass to a validation plugin. */
export function synthesizedFiles(): string[] {
  const folder = process.env.CDK8S_OUTDIR ?? 'dist';
  const { value: names, problem } = attempt(() => readdirSync(folder, { recursive: true, encoding: 'utf8' }));
  if (names === undefined) {
    throw new UsageError(`--synth cannot read ${folder}: ${problem}; run it after the program that calls app.synth()`);
  }
  return names
    .map((name) => join(folder, name))
    .filter((file) => file.endsWith('.yaml') && statSync(file).isFile())
    .sort();
}

export function withSynthSeverities(result: CheckResult): CheckResult {
  const findings = result.findings.map((finding) => withDecidedSeverity({ finding }, { synth: 'files' }).finding);
  return { ...result, findings };
}
