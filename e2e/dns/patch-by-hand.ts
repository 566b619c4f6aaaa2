import { ok, strictEqual } from 'assert';
import { writeFileSync } from 'fs';
import { join } from 'path';
import { ran } from '../../test/cli/terminal';
import type { Shell } from '../linter/procedures/shell';

/** `corefile patch` calls the saved output FILE. */
export const SAVED_OUTPUT = 'FILE';

/**
 * Runs `corefile patch`, and saves its output in the shell's directory.
 *
 * @param files the input files, by name
 * @returns the command that it prints
 */
export async function printedCommand(
  shell: Shell,
  options: string,
  files: Record<string, string> = {},
): Promise<string> {
  const { status, out, err } = await ran(`corefile patch ${options}`, files);
  strictEqual(status, 0, err);
  writeFileSync(join(shell.folder, SAVED_OUTPUT), out);
  const command = /^apply: (kubectl .*)$/m.exec(err)?.[1];
  ok(command, `no command is printed:\n${err}`);
  return command;
}

/** Runs `corefile patch`, and then the command that it prints. */
export async function patchByHand(shell: Shell, options: string, files?: Record<string, string>): Promise<void> {
  await shell.succeed(`set -e; ${await printedCommand(shell, options, files)}`);
}
