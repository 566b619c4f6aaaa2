/** Type-checks and lints every source with one TypeScript program: tsc and eslint as two commands would each compute all types. */
import { resolve } from 'node:path';
import { loadESLint } from 'eslint';
import * as ts from 'typescript';

const ROOT = resolve(__dirname, '..');
const FORMAT: ts.FormatDiagnosticsHost = { getCanonicalFileName: (name) => name, getCurrentDirectory: () => ROOT, getNewLine: () => '\n' };

function createProgram(): ts.Program {
  const config = ts.readJsonConfigFile(resolve(ROOT, 'tsconfig.check.json'), ts.sys.readFile);
  const { fileNames, options, errors } = ts.parseJsonSourceFileConfigFileContent(config, ts.sys, ROOT);
  const host = { ...ts.createCompilerHost(options), jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors };
  return ts.createProgram({ rootNames: fileNames, options, host, configFileParsingDiagnostics: errors });
}

function typeErrors(program: ts.Program): number {
  const diagnostics = ts.getPreEmitDiagnostics(program);
  process.stdout.write(ts.formatDiagnostics(diagnostics, FORMAT));
  return diagnostics.length;
}

async function lintProblems(program: ts.Program): Promise<number> {
  const ESLint = await loadESLint({ useFlatConfig: false });
  const eslint = new ESLint({ cwd: ROOT, overrideConfig: { parserOptions: { project: null, programs: [program] } } });
  const results = await eslint.lintFiles([...program.getRootFileNames()]);
  const problems = results.reduce((sum, { messages }) => sum + messages.length, 0);
  if (problems > 0) console.log(`${await (await eslint.loadFormatter()).format(results)}\nnpm run eslint fixes the formatting`);
  return problems;
}

async function main(): Promise<void> {
  const program = createProgram();
  if (typeErrors(program) + await lintProblems(program) > 0) process.exitCode = 1;
}

void main();
