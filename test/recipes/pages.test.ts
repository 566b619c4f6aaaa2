import { readFileSync } from 'fs';
import { join } from 'path';
import * as cdk8s from 'cdk8s';
import * as ts from 'typescript';
import { declareNamed } from '../../e2e/scenarios/named/declaration';
import * as library from '../../src';
import { chart, yaml } from '../support';

const MODULES: Readonly<Record<string, object>> = { 'cdk8s': cdk8s, 'cdk8s-stateful': library };

/** Runs the first program of a server's page. */
function yamlOfPage(software: library.Software): string {
  const [, program] = /```ts\n([^]*?)```/.exec(readFileSync(join(__dirname, '../../docs/software', `${software}.md`), 'utf8'))!;
  const code = ts.transpile(program, { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.CommonJS });
  const exported: Record<string, typeof cdk8s.Chart> = {};
  new Function('require', 'exports', code)((name: string) => MODULES[name], exported);
  return yaml(new exported.MyChart(cdk8s.Testing.app(), 'page'));
}

describe.each(Object.values(library.Software))('the first program on the page of %s', (software) => {
  test('renders the golden file, apart from the name of its Secret', () => {
    expect(yamlOfPage(software).replaceAll(`name: ${software}-password`, `name: ${software}`)).toBe(readFileSync(join(__dirname, `${software}.k8s.yaml`), 'utf8'));
  });

  test('renders the same as the declaration that scenarios use', () => {
    const scope = chart();
    declareNamed(scope, software);
    expect(yaml(scope)).toBe(yamlOfPage(software));
  });
});
