// The most common app, run as an app of `init` runs it: under tsx, and then through `check --synth`.
import { copyFileSync, mkdirSync, symlinkSync } from 'fs';
import { join, resolve } from 'path';
import { cpuOfScript } from './checker/cpu';
import { cachedFolder, runTool } from '../e2e/harness/build/cached-folder';
import { TOOLS } from '../scripts/build/app-toolchain';

const ROOT = resolve(__dirname, '..');
const PEERS = ['cdk8s', 'cdk8s-plus-28', 'constructs'];
/** The oldest version that a new app can have. */
const TSX = `tsx@${TOOLS.tsx.replace('^', '')}`;
/** The type check that comes before these steps does not depend on our package. */
const BOTH_STEPS = 'cd "$1" && export CDK8S_OUTDIR=dist && "$2" --require tsx/cjs main.ts && "$2" "$3" check --synth';

function installedTsx(): string {
  const folder = cachedFolder('npm/tsx', TSX, (target) => {
    mkdirSync(target);
    runTool('npm', 'install', '--prefix', target, '--ignore-scripts', '--no-audit', TSX);
  });
  return join(folder, 'node_modules', 'tsx');
}

/**
 * Writes the app into a new folder, and runs it once to fill the cache of tsx.
 *
 * @param library the folder of the compiled package
 * @returns a function that runs both steps, and returns their seconds of CPU
 */
export function commonApp(folder: string, library: string): () => number {
  const modules = join(folder, 'node_modules');
  mkdirSync(modules, { recursive: true });
  copyFileSync(join(__dirname, 'apps', 'postgres-and-redis.ts'), join(folder, 'main.ts'));
  symlinkSync(library, join(modules, 'cdk8s-stateful'));
  symlinkSync(installedTsx(), join(modules, 'tsx'));
  for (const peer of PEERS) symlinkSync(join(ROOT, 'node_modules', peer), join(modules, peer));
  const command = join(library, 'bin', 'cdk8s-stateful');
  const run = () => cpuOfScript(`(${BOTH_STEPS}) >&2`, folder, process.execPath, command);
  run();
  return run;
}
