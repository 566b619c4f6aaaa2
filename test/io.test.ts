import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { isWithin, writeAll } from '../src/io/files';
import { loadModule } from '../src/io/module-file';

describe('the file helpers', () => {
  const folder = mkdtempSync(join(tmpdir(), 'files-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  test('treat a path as within a directory only if it is that directory or below it', () => {
    expect([
      isWithin('dist', 'dist'),
      isWithin('dist', 'dist/a/b'),
      isWithin('dist', './x/../dist/a'),
      isWithin('dist', 'dist/..a'),
    ]).toEqual([true, true, true, true]);
    expect([
      isWithin('dist', 'dist2'),
      isWithin('dist', '.'),
      isWithin('dist', '..'),
      isWithin('/a/dist', '/a'),
    ]).toEqual([false, false, false, false]);
  });

  test('create the output directory if necessary, and overwrite existing files', () => {
    const into = join(folder, 'new', 'one');
    expect(writeAll(into, [{ fileName: 'a', text: '1' }])).toEqual([join(into, 'a')]);
    writeAll(into, [
      { fileName: 'a', text: '2' },
      { fileName: 'b', text: '3' },
    ]);
    expect(readdirSync(into).map((name) => readFileSync(join(into, name), 'utf8'))).toEqual(['2', '3']);
  });

  test('fail with a clear message if the output directory or one of its parents is a file', () => {
    const file = join(writeAll(join(folder, 'plain'), [{ fileName: 'a', text: '1' }])[0]);
    for (const into of [file, join(file, 'b')]) {
      expect(() => writeAll(into, [{ fileName: 'c', text: '2' }])).toThrow(
        `${into} is not a directory, or one of its parents is a file`,
      );
    }
  });

  test('leave no file behind if one of the files cannot be written', () => {
    const into = join(folder, 'blocked');
    mkdirSync(join(into, '.b.draft'), { recursive: true });
    expect(() =>
      writeAll(into, [
        { fileName: 'a', text: '1' },
        { fileName: 'b', text: '2' },
      ]),
    ).toThrow('EISDIR');
    expect(existsSync(join(into, 'a'))).toBe(false);
    expect(readdirSync(into).filter((name) => name !== '.b.draft')).toEqual([]);
  });
});

describe('loading a JavaScript module', () => {
  let folder: string;
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'module-file-'));
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  const load = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return loadModule(join(folder, name));
  };

  test('returns its exports', () => {
    expect(load('a.js', 'module.exports = 3;')).toEqual({ exported: 3 });
  });

  test.each([
    ['b.js', 'module.exports = ;', /^it cannot be loaded: .*; correct the error that this message describes$/],
    [
      'c.js',
      "\nthrow new Error('no budgets\\nat all');",
      /^it cannot be loaded: no budgets \(line 2\); correct the error that this message describes$/,
    ],
    ['d.js', "require('./gone');", /^it cannot be loaded: Cannot find module '.\/gone'/],
  ])('reports a problem for the file %s with the content %j', (name, text, problem) => {
    expect(load(name, text)).toEqual({ problem: expect.stringMatching(problem) });
  });

  // Jest compiles TypeScript itself, so these files fail until a compiler has marked the process.
  describe('a file in TypeScript that Node cannot load', () => {
    const MARK = 'CDK8S_STATEFUL_TEST_COMPILER';
    const RULE = `if (!process.env.${MARK}) throw new Error('no such export');\nmodule.exports = process.env.${MARK};`;
    const TSX = { 'tsx/cjs.js': `process.env.${MARK} = 'tsx';` };
    const TS_NODE = { 'ts-node/index.js': `exports.register = () => { process.env.${MARK} = 'ts-node'; };` };
    const BROKEN_TS_NODE = { 'ts-node/index.js': "throw new TypeError('no fileExists');" };
    afterEach(() => {
      delete process.env[MARK];
    });

    const loadBeside = (packages: Record<string, string>) => {
      const project = mkdtempSync(join(folder, 'project-'));
      for (const [file, text] of Object.entries(packages)) {
        mkdirSync(dirname(join(project, 'node_modules', file)), { recursive: true });
        writeFileSync(join(project, 'node_modules', file), text);
      }
      writeFileSync(join(project, 'rule.ts'), RULE);
      return loadModule(join(project, 'rule.ts'));
    };

    test.each([
      ['tsx', 'tsx', TSX],
      ['ts-node', 'ts-node', TS_NODE],
      ['tsx', 'both compilers', { ...TSX, ...BROKEN_TS_NODE }],
    ] as const)('is loaded with %s if the project has %s', (exported, _, packages) => {
      expect(loadBeside(packages)).toEqual({ exported });
    });

    test('is not blamed if the compiler cannot start', () => {
      expect(loadBeside(BROKEN_TS_NODE)).toEqual({
        problem: "ts-node cannot start: TypeError: no fileExists; install a current tsx in the file's project",
      });
    });

    test('needs a compiler in the project', () => {
      expect(loadBeside({})).toEqual({
        problem: expect.stringMatching(/^it cannot be loaded: no such export.*, or install tsx in the file's project/),
      });
    });
  });

  test('reports a file that does not exist', () => {
    expect(loadModule(join(folder, 'gone.js'))).toEqual({
      problem: `there is no such file: ${join(folder, 'gone.js')}; correct its path`,
    });
  });
});
