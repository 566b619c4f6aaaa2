import type { Command } from 'commander';
import type * as running from './list-rules';
import { COVERED_VERSIONS } from '../options/covered-versions';
import { Exit } from '../process/output';

interface RulesOptions {
  readonly format: string;
  readonly kubernetesVersion?: string;
  readonly config?: string;
}

export function addRules(program: Command, out: (text: string) => void): void {
  const command = program
    .command('rules')
    .description('list every rule')
    .option('--format <format>', 'output format: text or json', 'text')
    .option(
      '--kubernetes-version <version>',
      `mark what the API server of this Kubernetes version rejects; ${COVERED_VERSIONS} (default: the newest known version)`,
    )
    .option(
      '--config <file>',
      'settings file that lists your own rules (default: .cdk8s-stateful.yaml in the working directory or above it)',
    );
  command.action((options: RulesOptions) => {
    try {
      // Loaded on demand, so that --help does not have to load the rules.
      // eslint-disable-next-line @typescript-eslint/no-require-imports
      const { listRules }: typeof running = require('./list-rules');
      out(listRules(options.format, options.kubernetesVersion, options.config));
    } catch (error) {
      command.error(`error: ${(error as Error).message}`, { exitCode: Exit.UNUSABLE });
    }
  });
}
