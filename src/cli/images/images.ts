import type { Command } from 'commander';
import type * as running from './run-images';
import { Exit, Terminal } from '../process/output';

const EXAMPLES = `
This command runs crane, which must be on your PATH, and which uses your Docker logins. It is the only command
that contacts a registry. The section goes to stdout, and all messages to stderr. No file is written.
For images that already have facts, it reports where the registry's answer differs from them.

Exit code: 0 if every image was read and agrees with its facts, 1 if not (the other images are still printed),
2 for invalid input or arguments, or if crane is missing.

Examples:
  cdk8s-stateful images dist/
  helm template my-release ./chart | cdk8s-stateful images -`;

/** Adds the `images` command, which asks registries for the facts about images. */
export function addImages(program: Command, terminal: Terminal, ended: (exit: number) => void): void {
  const command = program
    .command('images')
    .description(
      "ask the registry for the user and the volumes of your StatefulSets' images, and print them as settings",
    )
    .argument('<paths...>', 'the manifests: files, directories or globs, or - for stdin')
    .option('--config <file>', 'settings file (default: .cdk8s-stateful.yaml in the working directory or above it)')
    .option('--timeout <seconds>', 'time limit for each image, including the download of its layers', '120')
    .addHelpText('after', EXAMPLES);
  command.action(async (paths: string[], options: Omit<running.ImagesArguments, 'paths'>) => {
    try {
      // Loaded on demand, so that other commands start faster.
      // eslint-disable-next-line @typescript-eslint/no-require-imports
      const { runImages }: typeof running = require('./run-images');
      ended(await runImages({ paths, ...options }, terminal));
    } catch (error) {
      command.error(`error: ${(error as Error).message}`, { exitCode: Exit.UNUSABLE });
    }
  });
}
