import { execFileSync } from 'child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { parseArgs } from 'util';
import { cpuOf, cpuOfScript } from './cpu';
import { SHAPES, manifestFile } from './manifests';
import { requireCompiled } from './programs';
import { extract } from '../../e2e/package/release/released-sources';
import { commitOf } from '../../e2e/package/release/releases';
import { median } from '../median';

const ROOT = resolve(__dirname, '..', '..');

/** Compiles a release with the dependencies of this clone, once, and returns the path of its command. */
function commandOf(release: string): string {
  const folder = join(ROOT, '.cache', 'released-commands', commitOf(release));
  if (!existsSync(folder)) {
    const incomplete = `${folder}-incomplete`;
    rmSync(incomplete, { recursive: true, force: true });
    mkdirSync(incomplete, { recursive: true });
    extract(release, incomplete);
    symlinkSync(join(ROOT, 'node_modules'), join(incomplete, 'node_modules'));
    execFileSync('npm', ['run', 'compile'], { cwd: incomplete, stdio: ['ignore', 'ignore', 'inherit'] });
    renameSync(incomplete, folder);
  }
  return join(folder, 'bin', 'cdk8s-stateful');
}

/** The manifests of the benchmark get one info. Without any finding, `check` need not search them for secrets. */
function inputsOf(count: number): Array<readonly [title: string, file: string]> {
  const files = SHAPES.map((shape) => [shape, manifestFile(count, shape)] as const);
  const [, template] = files[0];
  const withoutFindings = template.replace(/\.yaml$/, '-without-findings.yaml');
  writeFileSync(withoutFindings, readFileSync(template, 'utf8').replace(/^.*app\.kubernetes\.io\/instance.*\n/gm, ''));
  return [...files, ['without findings', withoutFindings]];
}

/** The two versions take turns in going first, and the ratio is computed within each pair. */
function ratiosFor(file: string, released: string, rounds: number): number[] {
  const args = ['check', file, '--format', 'json'];
  const ofRelease = (): number => cpuOfScript('"$@" > /dev/null', process.execPath, released, ...args);
  return Array.from({ length: rounds }, (_, round) => {
    const before = round % 2 === 0 ? ofRelease() : undefined;
    const ours = cpuOf(...args);
    return ours / (before ?? ofRelease());
  });
}

function main(): void {
  const options = { release: { type: 'string' }, n: { type: 'string' }, rounds: { type: 'string' } } as const;
  const { release = '0.8.0', n = '1000', rounds = '7' } = parseArgs({ options }).values;
  requireCompiled();
  const released = commandOf(release);
  for (const [title, file] of inputsOf(Number(n))) {
    const ratios = ratiosFor(file, released, Number(rounds));
    const range = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`;
    console.log(`${n} workloads, ${title}: ${median(ratios).toFixed(2)} times the CPU of ${release} (${range})`);
  }
}

main();
