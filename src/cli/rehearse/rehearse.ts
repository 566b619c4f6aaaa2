import type { Command } from 'commander';
import type * as running from './run';
import { manualPage } from '../../text/manual';
import { addHideValues } from '../options/hide-values';
import { Exit, Terminal } from '../process/output';

const EXAMPLES = `
The steps are the first start, a deleted first pod, a rolling restart, a stop and a start of all pods, and with a
second input the update to it and another stop. This command runs kubectl, which must be on your PATH. It creates the namespaces of
the StatefulSets, refuses to run if one exists, and deletes them at the end. Use a throwaway cluster, because pods
can reach whatever their settings name. See ${manualPage('guides/rehearsing.md')}.

Exit code: 0 if every step passed, 1 if a step failed, 2 if the command could not try.

Examples:
  cdk8s-stateful rehearse dist/ --context kind-test
  cdk8s-stateful rehearse old/ dist/ --context kind-test --with test-secrets.yaml
  cdk8s-stateful rehearse dist/ --context kind-test --hard \\
    --write 'redis-cli sadd words $WORD | grep -x 1' --read 'redis-cli smembers words'`;

function collect(value: string, earlier: readonly string[] = []): string[] {
  return [...earlier, value];
}

/** Adds the `rehearse` command, which tries StatefulSets on a test cluster. */
export function addRehearse(program: Command, terminal: Terminal, ended: (exit: number) => void): void {
  const command = program
    .command('rehearse')
    .description('start StatefulSets on a throwaway cluster, restart their pods, and check that they keep their data')
    .argument('<path>', 'the manifests: a file, a directory or a glob, or - for stdin')
    .argument('[new-path]', 'the manifests of a version to update to')
    .requiredOption('--context <name>', 'the kubectl context of the test cluster; the current context is never used')
    .option(
      '--write <command>',
      'a shell command that stores the word in $WORD (twelve random letters), and fails if it cannot',
    )
    .option('--read <command>', 'a shell command that prints all stored words')
    .option('--hard', 'also write words during the steps, and delete the first pod together with its PVCs')
    .option(
      '--allow-lost-writes',
      'with --hard, pass even if all pods have lost a word that was written during the step',
    )
    .option('--skip <step>', 'leave out a step that needs manual work, such as lost-disk; can be repeated', collect)
    .option('--stateful-set <name>', 'the StatefulSet that runs the two commands, if there are several')
    .option('--container <name>', "the container that runs them (default: the pod's first container)")
    .option('--image <image>', 'run them in an ephemeral container of this image, if the server has no shell or client')
    .option('--with <path>', 'further objects to apply, such as test Secrets; can be repeated', collect)
    .option('--job <name>', 'also run this Job of the manifests; can be repeated', collect)
    .option('--deployment <name>', 'also run this Deployment of the manifests; can be repeated', collect)
    .option(
      '--namespace <name>',
      'the new namespace for objects that have none (default: the one that the manifests name, or a random one)',
    )
    .option('--storage-class <name>', 'use this StorageClass for all PVCs')
    .option('--timeout <seconds>', 'time limit for each step', '300')
    .option('--keep', 'keep the namespaces and their pods at the end')
    .option('--format <format>', 'output format: text or json', 'text')
    .option('--config <file>', 'settings file (default: .cdk8s-stateful.yaml in the working directory or above it)')
    .addHelpText('after', EXAMPLES);
  addHideValues(command);
  command.action(async (path: string, newPath: string | undefined, options: running.RehearseOptions) => {
    try {
      // Loaded on demand, so that other commands start faster.
      // eslint-disable-next-line @typescript-eslint/no-require-imports
      const { runRehearse }: typeof running = require('./run');
      ended(await runRehearse(newPath === undefined ? [path] : [path, newPath], options, terminal));
    } catch (error) {
      command.error(`error: ${(error as Error).message}`, { exitCode: Exit.UNUSABLE });
    }
  });
}
