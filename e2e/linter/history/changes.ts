import { execFileSync } from 'child_process';
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'fs';
import { basename, join } from 'path';
import type { ChartRepository, ManifestRepository } from './repositories';
import type { DiffArguments } from '../../../src/cli/diff/run-diff';
import { cachedFolder } from '../../harness/build/cached-folder';
import { helmBinary } from '../../harness/build/renderers';

/** A change from the history of a public repository. */
export interface RealChange {
  readonly id: string;
  /** Puts its files into the working directory, and returns the arguments with which a user would compare them. */
  readonly prepare: () => Omit<DiffArguments, 'format'>;
}

export function git(...args: readonly string[]): string {
  return execFileSync('git', args, { encoding: 'utf8', maxBuffer: Infinity, stdio: ['ignore', 'pipe', 'pipe'] });
}

/** The working directory must be a clone of the repository. No change is left out. */
export function changesOfManifests({ name, head, files, application, count }: ManifestRepository): RealChange[] {
  const log = git(
    'log',
    '--first-parent',
    '-m',
    '--no-renames',
    '--name-only',
    '--format=>%H',
    `-${count * 2}`,
    head,
    '--',
    ...files,
  );
  const changes = log
    .split('>')
    .slice(1)
    .flatMap((entry) => {
      const [commit, ...paths] = entry.split('\n').filter(Boolean);
      const folders = new Set(paths.flatMap((path) => application.exec(path)?.[0] ?? []));
      return placesOfApplications([...folders], commit).map((places): RealChange => ({
        id: `${name} ${commit.slice(0, 10)} ${places.at(-1)}`,
        prepare: () => {
          checkOut(commit, places);
          return { git: `${commit}^`, paths: places };
        },
      }));
    });
  return changes.slice(0, count);
}

/** The working directory must be a clone of the repository. */
export function changesOfCharts({ name, head, charts, countPerChart }: ChartRepository): RealChange[] {
  return charts.flatMap((chart) => {
    const tags = git('tag', '--merged', head, '--sort=version:refname', '--list', `${chart}-[0-9]*`).trim().split('\n');
    const releases = tags.slice(-countPerChart - 1);
    return releases.slice(1).map((release, i): RealChange => ({
      id: `${name} ${release}`,
      prepare: () => ({ paths: [rendered(chart, releases[i]), rendered(chart, release)], appliedBy: 'helm' }),
    }));
  });
}

/** The folder of each application; or its old and its new folder, if the commit moves it under the same name. */
function placesOfApplications(folders: readonly string[], commit: string): string[][] {
  const names = new Set(folders.map((folder) => basename(folder)));
  return [...names].flatMap((name) => {
    const namesakes = folders.filter((folder) => basename(folder) === name);
    if (namesakes.length === 1) return [namesakes];
    const removed = namesakes.filter((folder) => git('ls-tree', commit, '--', folder) === '');
    const others = namesakes.filter((folder) => !removed.includes(folder));
    return removed.length === 1 && others.length === 1
      ? [[...removed, ...others]]
      : namesakes.map((folder) => [folder]);
  });
}

function checkOut(commit: string, folders: readonly string[]): void {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
  git('read-tree', '--empty');
  // Other files are not read, and a mirror may lack the large ones.
  const manifests = git('ls-tree', '-r', '-z', '--name-only', commit, '--', ...folders)
    .split('\0')
    .filter((path) => /\.(ya?ml|json)$|Kustomization$/i.test(path));
  if (manifests.length > 0) git('--literal-pathspecs', 'checkout', commit, '--', ...manifests);
}

/** The file with the output of `helm template`. The library chart is taken from the same commit, not from a registry. */
function rendered(chart: string, tag: string): string {
  const folder = cachedFolder('history/chart', git('rev-parse', `${tag}^{commit}`) + chart, (target) => {
    rmSync('charts', { recursive: true, force: true });
    git('checkout', tag, '--', `charts/${chart}`, 'charts/common');
    cpSync('charts/common', `charts/${chart}/charts/common`, { recursive: true });
    const manifests = execFileSync(helmBinary(), [
      'template',
      'db',
      `charts/${chart}`,
      '--namespace=prod',
      '--skip-schema-validation',
    ]);
    mkdirSync(target, { recursive: true });
    writeFileSync(join(target, 'manifests.yaml'), manifests);
  });
  return join(folder, 'manifests.yaml');
}
