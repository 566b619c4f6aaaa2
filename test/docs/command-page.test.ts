import { readFileSync } from 'fs';
import { join } from 'path';
import { Command, Option } from 'commander';
import { commandPage, commandSection } from '../../scripts/docs/command-page';
import { run } from '../../src/cli/program';

const PAGE = readFileSync(join(__dirname, '../../docs/reference/commands.md'), 'utf8');

/** What the real program prints for `--help` after these words. */
async function helpOf(words: readonly string[]): Promise<string> {
  const written: string[] = [];
  const unused = jest.fn();
  const out = (text: string) => written.push(text);
  await run([...words, '--help'], { out, err: unused, readFile: unused, readStdin: unused, writeFiles: unused });
  return written.join('');
}

function matchesOf(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, match]) => match);
}

/** Each command of the real program with its options, found by following the help. */
async function commandsInHelp(words: readonly string[] = []): Promise<Array<[string, string[]]>> {
  const help = await helpOf(words);
  const [, list] = help.split('\nCommands:\n');
  if (list === undefined) {
    return [[words.join(' '), matchesOf(help, /^ {2}(--[a-z-]+)/gm)]];
  }
  const names = matchesOf(list, /^ {2}([a-z]+)/gm).filter((name) => name !== 'help');
  return (await Promise.all(names.map((name) => commandsInHelp([...words, name])))).flat();
}

describe('the reference page of the commands', () => {
  test('is up to date (to update it, run scripts/docs/command-page.ts)', () => {
    expect(PAGE).toBe(commandPage());
  });

  test('has the same commands and options as the help of the program', async () => {
    const [, ...sections] = PAGE.split(/^## /m);
    const inTableOf = (name: string) =>
      matchesOf(
        sections.find((section) => section.startsWith(`${name}\n`))!,
        /^\| `(--[a-z-]+)/gm,
      );
    const listed = sections.map((section) => {
      const [name] = section.split('\n');
      const [, first, exceptions] = /has the options of \[`(.*?)`\](.*)/.exec(section) ?? [];
      const shared = first ? inTableOf(first).filter((option) => !exceptions.includes(`\`${option}\``)) : [];
      return [name, [...shared, ...inTableOf(name)]];
    });
    expect(listed).toContainEqual(['init', ['--out']]);
    expect(listed).toEqual(await commandsInHelp());
  });

  test('shows the arguments, defaults, choices and examples of a command, and leaves out hidden options', () => {
    const command = new Command('cdk8s-stateful')
      .command('group')
      .command('try')
      .description('try a <thing>')
      .argument('<paths...>', 'files, or the output of `a | b --c`')
      .requiredOption('--context <name>', 'the cluster')
      .option('--keep', 'keep $WORD, unless --mode is set', false)
      .addOption(new Option('--mode <mode>', 'how to try').choices(['fast', 'slow']).default('slow'))
      .addOption(new Option('--internal', 'not for users').hideHelp())
      .addHelpText('after', '\nExamples:\n  try a\n\n  try b \\\n    --keep\n\nExit code: 0 with --keep.');
    expect(commandSection(command).split('\n')).toEqual([
      '## group try',
      '',
      'Try a \\<thing>.',
      '',
      '```text',
      'cdk8s-stateful group try [options] <paths...>',
      '```',
      '',
      '| Argument | Description |',
      '|---|---|',
      '| `paths` | Files, or the output of `a \\| b --c` |',
      '',
      '| Option | Description |',
      '|---|---|',
      '| `--context <name>` | The cluster (required) |',
      '| `--keep` | Keep `$WORD`, unless `--mode` is set |',
      '| `--mode <mode>` | How to try (one of `fast`, `slow`; default: `slow`) |',
      '',
      'Examples:',
      '',
      '```text',
      'try a',
      '',
      'try b \\',
      '  --keep',
      '```',
      '',
      'Exit code: 0 with `--keep`.',
    ]);
  });
});
