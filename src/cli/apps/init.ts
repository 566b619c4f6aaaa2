import type { Command } from 'commander';
import type * as running from './run-init';
import { Exit } from '../process/output';

const EXAMPLES = `
init never overwrites a file. If one of its files already exists, it creates nothing and exits with 2.

Examples:
  cdk8s-stateful init
  cdk8s-stateful init workload
  cdk8s-stateful init postgres --out database`;

/** Adds the `init` command, which creates a cdk8s app with one workload or server. */
export function addInit(program: Command, out: (text: string) => void): void {
  const command = program
    .command('init')
    .description('create a cdk8s app with a StatefulWorkload, or with a server such as Postgres')
    .argument('[software]', '"workload", or the name of a server; leave it out to list all names')
    .option('--out <directory>', 'directory for the app', '.')
    .addHelpText('after', EXAMPLES);
  command.action((software: string | undefined, { out: folder }: { readonly out: string }) => {
    try {
      // Loaded on demand, so that other commands do not have to load the app templates.
      // eslint-disable-next-line @typescript-eslint/no-require-imports
      const { listServers, runInit }: typeof running = require('./run-init');
      out(software === undefined ? listServers() : runInit(software, folder));
    } catch (error) {
      command.error(`error: ${(error as Error).message}`, { exitCode: Exit.UNUSABLE });
    }
  });
}
