import * as fs from 'node:fs';
import * as path from 'node:path';
import { Outcome, expect } from './user-start/processes';

const INCLUDED = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ${'a'.repeat(53)} }
spec:
  selector: { matchLabels: { app: a } }
  template:
    metadata: { labels: { app: a } }
    spec: { containers: [{ name: a, image: example.com/a:1 }] }
`;

/** A line for main.ts, and what a command must print when it fails on that. LINE stands for the number of the line. */
interface Mistake {
  readonly code: string;
  readonly reported: string;
}

export const INCLUDED_ERROR: Mistake = {
  code: "new (require('cdk8s').Include)(new Chart(app, 'other'), 'file', { url: `${__dirname}/included.yaml` });",
  reported: 'error sts-name-max-52',
};
export const TYPE_ERROR: Mistake = {
  code: "export const count: number = 'three';",
  reported: 'main.ts(LINE,14): error TS2322',
};
export const EXCEPTION: Mistake = { code: "if (app.outdir) throw new Error('mistake');", reported: 'main.ts:LINE:' };

/** Puts a mistake before the `app.synth()` of an app, and expects a command to fail on it. The app is then restored. */
export async function expectCaught(app: string, mistake: Mistake, command: () => Promise<Outcome>): Promise<void> {
  const [main, included] = ['main.ts', 'included.yaml'].map((file) => path.join(app, file));
  const sound = fs.readFileSync(main, 'utf8');
  const reported = mistake.reported.replace('LINE', String(sound.split('\n').indexOf('app.synth();') + 1));
  fs.writeFileSync(included, INCLUDED);
  fs.writeFileSync(
    main,
    sound.replace('app.synth();', (synth) => `${mistake.code}\n${synth}`),
  );
  try {
    const { code, output } = await command();
    expect(code !== 0 && output.includes(reported), `expected a failure with "${reported}", and got ${code}`, output);
  } finally {
    fs.writeFileSync(main, sound);
    fs.rmSync(included);
  }
}
