import { readFileSync } from 'fs';
import { Formatter, createFromBuffer } from '@dprint/formatter';
import { getPath } from '@dprint/typescript';

let formatter: Formatter | undefined;

/** Formats TypeScript in the style of the apps that `cdk8s init` creates. */
export function format(text: string): string {
  if (formatter === undefined) {
    formatter = createFromBuffer(readFileSync(getPath()));
    formatter.setConfig(
      { lineWidth: 120, indentWidth: 2, newLineKind: 'lf' },
      { 'quoteStyle': 'preferSingle', 'module.sortImportDeclarations': 'maintain' },
    );
  }
  return formatter.formatText({ filePath: 'main.ts', fileText: text });
}
