import { spawnSync } from 'child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'fs';
import { join } from 'path';
import { stripVTControlCharacters } from 'util';
import { PythonVisitor, translateTypeScript } from 'jsii-rosetta';
import { asStatements } from './examples';

const ROOT = join(__dirname, '../..');
/** Declares what the snippets name that do not import it, for their translation too. */
const FIXTURE = 'rosetta/default.ts-fixture';

interface Snippet {
  readonly file: string;
  readonly line: number;
  readonly code: string;
}

function files(dir: string, ending: RegExp): string[] {
  return readdirSync(join(ROOT, dir))
    .filter((name) => name !== 'node_modules')
    .flatMap((name) => {
      const path = join(dir, name);
      return statSync(join(ROOT, path)).isDirectory() ? files(path, ending) : ending.test(name) ? [path] : [];
    });
}

/** Fenced `ts` blocks of Markdown, including those in a list item, and `@example` blocks of doc comments. */
function snippets(): Snippet[] {
  // Pages for contributors show files of this repository, which import their neighbours.
  const forUsers = files('docs', /\.md$/).filter((file) => !file.startsWith(join('docs', 'contributing')));
  const fenced = ['README.md', ...forUsers, ...files('examples', /\.md$/)].flatMap((file) => {
    const text = readFileSync(join(ROOT, file), 'utf8');
    return [...text.matchAll(/^ *```ts\n([\s\S]*?)^ *```$/gm)].map((m) => ({
      file,
      line: text.slice(0, m.index).split('\n').length,
      code: asStatements(m[1]),
    }));
  });
  const documented = files('src', /\.ts$/).flatMap((file) => {
    const text = readFileSync(join(ROOT, file), 'utf8');
    return [...text.matchAll(/@example\n([\s\S]*?)(?=\n\s*\*\s*@|\n\s*\*\/)/g)].map((m) => ({
      file,
      line: text.slice(0, m.index).split('\n').length,
      code: m[1].replace(/^\s*\* ?/gm, ''),
    }));
  });
  return [...fenced, ...documented];
}

test('every TypeScript snippet of the documentation compiles', () => {
  const found = snippets();
  expect(found.length).toBeGreaterThan(5);
  // Below the root, where their imports are found.
  mkdirSync(join(ROOT, '.cache'), { recursive: true });
  const folder = mkdtempSync(join(ROOT, '.cache/snippets-'));
  try {
    for (const { file, line, code } of found) {
      writeFileSync(
        join(folder, `${file.replace(/[/\\]/g, '_')}-${line}.ts`),
        /^ *import /m.test(code) ? code : `{\n${code}\n}\nexport {};`,
      );
    }
    copyFileSync(join(ROOT, FIXTURE), join(folder, 'fixture.ts'));
    const compilerOptions = {
      noEmit: true,
      strict: true,
      skipLibCheck: true,
      target: 'es2025',
      // The snippets import the source, which uses the features of Node 26.
      lib: ['esnext'],
      module: 'nodenext',
      types: ['jest', 'node'],
      paths: { 'cdk8s-stateful': [join(ROOT, 'src')] },
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
    const { status, stdout } = spawnSync('npx --no -- tsc --singleThreaded', {
      cwd: folder,
      encoding: 'utf8',
      shell: true,
    });
    expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
  } finally {
    rmSync(folder, { recursive: true });
  }
}, 60_000);

test('every example in the README and in doc comments can be translated to Python by jsii-rosetta', () => {
  const shown = snippets().filter(({ file }) => file === 'README.md' || file.startsWith('src/'));
  expect(shown.length).toBeGreaterThan(3);
  const contents = shown
    .map(({ file, line, code }) => `// ${file}:${line}\n{\n${code.replace(/^import .*$/gm, '')}}\n`)
    .join('');
  const { diagnostics } = translateTypeScript({ fileName: 'examples.ts', contents }, new PythonVisitor());
  expect(diagnostics.map(({ formattedMessage }) => stripVTControlCharacters(formattedMessage))).toEqual([]);
}, 120_000);
