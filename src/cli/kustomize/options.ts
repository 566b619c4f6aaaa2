import type { Command } from 'commander';

/** The command-line options that concern Kustomize. */
export interface BuildArguments {
  /** False for `--no-build`. */
  readonly build?: boolean;
  readonly requireBuild?: boolean;
  readonly allowExternal?: boolean;
  readonly buildTimeout?: string;
}

export const DEFAULT_BUILD_SECONDS = 60;

/** No setting has these effects, because the settings file may come from the same stranger as the manifests. */
export function addBuildOptions(command: Command): void {
  command
    .option(
      '--require-build',
      'exit with 2 if a kustomization cannot be built, unless the setting allowUnbuilt names it',
    )
    .option('--no-build', 'do not run Kustomize, and read the files of a kustomization as they are written')
    .option('--allow-external', 'let a kustomization use remote addresses and paths outside the repository')
    .option(
      '--build-timeout <seconds>',
      `time limit for building one kustomization (default: ${DEFAULT_BUILD_SECONDS})`,
    );
}
