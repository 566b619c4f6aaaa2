import { existsSync, readFileSync } from 'fs';
import { join } from 'path';
import { chooseParts } from '../../e2e/harness/all/choose';
import { GROUPS, PARTS, Part } from '../../projenrc/test-parts';

const ROOT = join(__dirname, '../..');

describe('the command line of npm run test:all', () => {
  const parts: Part[] = [
    { name: 'dns', about: '', commands: [['run-dns']] },
    { name: 'oracle', about: '', commands: [['run-oracle', '--all']] },
  ];
  const groups = [{ name: 'linter', about: '', parts: ['oracle', 'dns'] }];
  const commands = (...args: string[]) =>
    chooseParts(parts, groups, args).flatMap((part) => part.commands.map((words) => words.join(' ')));

  test('runs every test suite if none is named', () => {
    expect(commands()).toEqual(['run-dns', 'run-oracle --all']);
  });

  test('runs the named test suites in the order given', () => {
    expect(commands('oracle', 'dns')).toEqual(['run-oracle --all', 'run-dns']);
  });

  test('runs the test suites of a group', () => {
    expect(commands('linter')).toEqual(['run-oracle --all', 'run-dns']);
  });

  test('runs a test suite once if its group is named too', () => {
    expect(commands('dns', 'linter')).toEqual(['run-dns', 'run-oracle --all']);
  });

  test('passes options, and any arguments after "--", on to the named test suite', () => {
    expect(commands('oracle', '--parts', 'dns')).toEqual(['run-oracle --all --parts dns']);
    expect(commands('dns', '--', 'oracle')).toEqual(['run-dns oracle']);
  });

  test('knows which test suites have got arguments, because only a whole run is recorded', () => {
    const hasArguments = (...args: string[]) => chooseParts(parts, groups, args)[0].hasArguments;
    expect([hasArguments('oracle'), hasArguments('oracle', '--seed', '1')]).toEqual([false, true]);
  });

  test('refuses an unknown test suite and lists those that exist', () => {
    expect(() => commands('dns', 'orcale')).toThrow(
      'there is no group or part "orcale"; choose from linter, dns, oracle',
    );
  });

  test.each([[['--seed', '1']], [['linter', '--seed', '1']], [['dns', 'oracle', '--seed', '1']]])(
    'refuses the arguments %j, because options require exactly one named test suite',
    (args) => {
      expect(() => commands(...args)).toThrow(
        '"--seed 1" can be passed to one part only; write the name of that part before it',
      );
    },
  );
});

describe('the test suites of npm run test:all', () => {
  test('refer only to script files that exist', () => {
    const scripts = PARTS.flatMap(({ commands }) => commands.flat()).filter((word) => word.endsWith('.ts'));
    expect(scripts).toContain('e2e/package/release/compat.ts');
    expect(scripts.filter((file) => !existsSync(join(ROOT, file)))).toEqual([]);
  });

  test('are all in a group, and the groups list nothing else', () => {
    expect(new Set(GROUPS.flatMap(({ parts }) => parts))).toEqual(new Set(PARTS.map(({ name }) => name)));
  });

  test('are not hidden by a group with the same name', () => {
    expect(PARTS.filter((part) => GROUPS.some(({ name }) => name === part.name))).toEqual([]);
  });

  test('have their groups in the table of CONTRIBUTING.md', () => {
    const text = readFileSync(join(ROOT, 'CONTRIBUTING.md'), 'utf8');
    expect(GROUPS.map(({ name }) => name).filter((name) => !text.includes(`\`${name}\``))).toEqual([]);
  });
});
