// `check --synth` does the work of the validation plugin, which no cdk8s.yaml can name for both Windows and other systems.
import { readdirSync, statSync } from 'fs';
import { join } from 'path';
import { attempt } from '../process/attempt';
import { UsageError } from '../process/usage-error';

/** The manifests that the app has written. It may have chosen their extension. */
export function synthesizedFiles(): string[] {
  const folder = process.env.CDK8S_OUTDIR ?? 'dist';
  const { value: names, problem } = attempt(() => readdirSync(folder, { recursive: true, encoding: 'utf8' }));
  if (names === undefined) {
    throw new UsageError(`--synth cannot read ${folder}: ${problem}; run it after the program that calls app.synth()`);
  }
  return names
    .map((name) => join(folder, name))
    .filter((file) => /\.ya?ml$/.test(file) && statSync(file).isFile())
    .sort();
}
