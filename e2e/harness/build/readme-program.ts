import { readFileSync } from 'fs';
import { createRequire } from 'module';
import { resolve } from 'path';
import { compileFunction } from 'vm';
import { App, Chart } from 'cdk8s';
import { transformSync } from 'esbuild';
import * as library from '../../../src';

/** The README's quick-start code, up to the line that creates the App. */
export function readmeProgram(): string {
  const readme = readFileSync(resolve(__dirname, '../../../README.md'), 'utf8');
  return /<!-- quick-start -->\s*```ts\n([^]*?)\nconst app = /.exec(readme)![1];
}

/** Runs code such as the README's quick start, and adds its `MyChart` to an app. */
export function declareProgram(app: App, program: string, namespace: string): Chart {
  const { code } = transformSync(program.replace("'prod'", `'${namespace}'`), { loader: 'ts', format: 'cjs' });
  const module = { exports: {} as any };
  const load = (name: string): unknown => (name === 'cdk8s-stateful' ? library : createRequire(__filename)(name));
  compileFunction(code, ['require', 'module'])(load, module);
  return new module.exports.MyChart(app, 'readme');
}
