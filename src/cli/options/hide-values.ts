import type { Command } from 'commander';

/** Adds the flags that override `hideValues` in the settings. */
export function addHideValues(command: Command): void {
  command
    .option(
      '--hide-values',
      'quote nothing from Secrets, ConfigMaps, variables, commands or annotations; use it if the manifests contain real secrets',
    )
    .option(
      '--no-hide-values',
      'quote values and hide only recognized secrets, even for pipes, for uncommitted files, and with the setting hideValues',
    );
}
