import { readFileSync } from 'fs';
import { Formatter, createFromBuffer } from '@dprint/formatter';
import { getPath } from '@dprint/typescript';
import * as cdk8s from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import * as library from '..';
import { Code, code, joined, source } from './code/code';

/** A statement at the top level of the program. */
export interface TopLevelStatement {
  readonly code: Code;
  /**
   * String replacements that turn the statement into JavaScript. Only the first match is replaced, which is always in
   * the signature and never in a string from the input.
   */
  readonly toJavaScript?: ReadonlyArray<readonly [typed: string, plain: string]>;
}

/** The packages that the program imports. Their names depend on which cdk8s-plus package is used. */
export interface Packages {
  readonly library: string;
  readonly plus: string;
}

/** A TypeScript program that declares the class MyChart. It can be run without a compiler, which the user may not have yet. */
export class Program {
  constructor(
    private readonly parts: readonly TopLevelStatement[],
    private readonly chartName: string,
  ) {}

  formatted(): Program {
    return new Program(
      this.parts.map((part) => ({ ...part, code: new Code(format(part.code.text), part.code.uses) })),
      this.chartName,
    );
  }

  text(packages: Packages): string {
    const start = code`const app = new App();\nnew MyChart(app, ${this.chartName});\napp.synth();\n`;
    const body = joined([...this.parts.map((part) => part.code), start], '\n');
    const usedOf = (module: object) =>
      source(
        Object.keys(module)
          .filter((name) => /^[A-Z]/.test(name) && body.uses.has(name))
          .sort()
          .join(', '),
      );
    const imports = [
      code`import { ${usedOf(cdk8s)} } from 'cdk8s';`,
      ...(body.uses.has('kplus') ? [code`import * as kplus from ${packages.plus};`] : []),
      code`import { ${usedOf(library)} } from ${packages.library};`,
      code`import { Construct } from 'constructs';`,
    ];
    return `${format(joined(imports, '\n').text)}\n${body.text}`;
  }

  /** Runs the program to construct its chart in a new App. Writes no files. */
  run(): cdk8s.Chart {
    const statements = this.parts.map(({ code: { text }, toJavaScript = [] }) =>
      toJavaScript.reduce((rest, [typed, plain]) => rest.replace(typed, plain), text),
    );
    const imported = Object.entries({ ...cdk8s, ...library, kplus }).filter(([name]) => name !== 'default');
    const load = new Function(
      ...imported.map(([name]) => name),
      `'use strict';\n${statements.join('\n')}\nreturn MyChart;`,
    );
    const MyChart = load(...imported.map(([, value]) => value));
    return new MyChart(new cdk8s.App(), this.chartName);
  }
}

let formatter: Formatter | undefined;

/** Formats TypeScript in the style of the apps that `cdk8s init` creates. */
function format(text: string): string {
  if (formatter === undefined) {
    formatter = createFromBuffer(readFileSync(getPath()));
    formatter.setConfig(
      { lineWidth: 120, indentWidth: 2, newLineKind: 'lf' },
      { 'quoteStyle': 'preferSingle', 'module.sortImportDeclarations': 'maintain' },
    );
  }
  return formatter.formatText({ filePath: 'main.ts', fileText: text });
}
