// The part `kustomize-apps`: on the repositories of the part `precision`, `check` and `diff` must say the same about a
// directory as about its build, and the build of our copy must equal that of the original files.
import { deepStrictEqual, ok } from 'assert';
import { realpathSync, writeFileSync } from 'fs';
import { join } from 'path';
import { parseArgs } from 'util';
import { type Outcome, check, diff, git, kustomizeBuild, putKustomizeOnPath, switchTo } from './commands';
import { compareWithOriginals } from './same-builds';
import { inputRule } from '../../../src/check/engine/input/input-rules';
import type { Json } from '../../../src/model/values/json';
import { PLACES } from '../../harness/corpus/places';
import type { Run } from '../../harness/process/run';
import { selectTests, slowTest } from '../../harness/slow-test';
import { type Repository, SAMPLES, folderNameOf, repositoriesOf } from '../precision/repositories';

const COMMITS = 20;
/** No repository supplies more commits than this, and no more are tried in each. */
const COMMITS_OF_ONE = 2;
const TRIES = 5;

const { values, positionals } = parseArgs({ options: { roots: { type: 'boolean' } }, allowPositionals: true });
/** What has become of each app, each commit, each root, each kustomization at a root and each copy. */
const tallies = {
  apps: [] as string[],
  commits: [] as string[],
  roots: [] as string[],
  builds: [] as string[],
  copies: [] as string[],
};

function checkOut(run: Run, repository: Repository): string {
  const folder = join(run.folder.path, 'repository');
  git(
    run.folder.path,
    'clone',
    '--quiet',
    '--shared',
    '--no-checkout',
    PLACES.clonePath(folderNameOf(repository), 'precision'),
    folder,
  );
  switchTo(folder, repository.commit);
  return folder;
}

function writeBuild(folder: string, directory: string, name: string): string {
  const file = join(folder, '..', name);
  // This is only called for what we have built, which may have files outside its directory.
  writeFileSync(file, kustomizeBuild(join(folder, directory), '--load-restrictor=LoadRestrictionsNone'));
  return file;
}

/** Files that the kustomization does not list are left out, because they are not part of its build. */
function ofBuild(items: readonly Json[], directory?: string): Json[] {
  return items.filter(({ builds }) => directory === undefined || builds?.includes(directory));
}

function findingsOf({ json }: Outcome, directory?: string): string[] {
  return ofBuild(json.findings, directory)
    .filter(({ ruleId }) => inputRule(ruleId) === undefined)
    .map(
      ({ ruleId, severity, kind, namespace, name, path }) =>
        `${severity} ${ruleId} ${kind} ${namespace}/${name} ${path}`,
    )
    .sort();
}

function changesOf({ json }: Outcome, directory?: string): string[] {
  const lines = [...ofBuild(json.changes, directory), ...ofBuild(json.notJudged, directory)].map(
    ({ ruleId, effect, kind, namespace, name, path, field }) =>
      `${effect} ${ruleId} ${kind} ${namespace}/${name} ${path ?? field}`,
  );
  return [...new Set(lines)].sort();
}

/** Returns whether the app was built. */
async function compareCheck(folder: string, directory: string): Promise<boolean> {
  const ofSources = await check(folder, { paths: [directory] });
  const { builds = [], notBuilt = [] } = ofSources.json.summary;
  if (!builds.includes(directory)) {
    tallies.apps.push(
      `not built: ${notBuilt.find((each: Json) => each.directory === directory)?.cause ?? 'included by another'}`,
    );
    return false;
  }
  const piped = findingsOf(await check(folder, { paths: [writeBuild(folder, directory, 'built.yaml')] }));
  // The other files in the directory may have an object that the build refers to, so the kustomization is named alone.
  const file = git(folder, 'ls-files', `${directory}/[kK]ustomization`, `${directory}/kustomization.y*ml`).trim();
  deepStrictEqual(findingsOf(await check(folder, { paths: [file] }), directory), piped, directory);
  const isSame = findingsOf(ofSources, directory).join() === piped.join();
  tallies.apps.push(isSame ? 'the same' : 'the same only without the other files of its directory');
  return true;
}

/** Tries the last commits that have changed the directory of an app. */
async function compareDiffs(folder: string, directory: string): Promise<void> {
  const commits = git(folder, 'log', '--no-merges', `-${TRIES}`, '--format=%H %P', '--', directory).trim().split('\n');
  let compared = 0;
  for (const [commit, parent] of commits.map((line) => line.split(' '))) {
    if (parent === undefined || compared === COMMITS_OF_ONE || tallies.commits.length >= COMMITS) break;
    const files: string[] = [];
    for (const revision of [parent, commit]) {
      switchTo(folder, revision);
      // Only what our own search for addresses has let through is given to Kustomize.
      const { json } = await check(folder, { paths: [directory] });
      if (json.summary.builds?.includes(directory)) files.push(writeBuild(folder, directory, `${revision}.yaml`));
    }
    if (files.length < 2) continue;
    const piped = changesOf(await diff(folder, { git: undefined, paths: files }));
    if (piped.length === 0) continue;
    deepStrictEqual(
      changesOf(await diff(folder, { git: parent, paths: [directory] }), directory),
      piped,
      `${directory} at ${commit}`,
    );
    tallies.commits.push('the same');
    compared++;
  }
}

async function compareCopies(folder: string, directories: readonly string[]): Promise<void> {
  const results = [...(await compareWithOriginals(directories.map((each) => join(realpathSync(folder), each))))];
  tallies.copies.push(...results.map(([, likeness]) => likeness));
  deepStrictEqual(
    results.filter(([, likeness]) => likeness === 'different'),
    [],
  );
}

async function checkRoot(folder: string): Promise<void> {
  const { code, json } = await check(folder);
  const { builds = [], notBuilt = [] } = json.summary;
  const unusable = json.findings
    .filter(({ ruleId }: Json) => inputRule(ruleId)?.unusable)
    .map(({ ruleId }: Json) => ruleId);
  tallies.roots.push(code === 2 ? `exit code 2: ${[...new Set(unusable)].sort().join(', ')}` : `exit code ${code}`);
  tallies.builds.push(
    ...builds.map(() => 'built'),
    ...notBuilt.map(
      ({ cause, reason }: Json) =>
        `not built: ${cause === 'failed' ? reason.replace(/because .* lists .*, which/, 'because an entry') : cause}`,
    ),
  );
}

selectTests(positionals);
putKustomizeOnPath();
for (const repository of repositoriesOf(SAMPLES)) {
  const directories = repository.apps.flatMap((app) => ('kustomize' in app ? app.kustomize : []));
  if (directories.length === 0 && !values.roots) continue;
  slowTest(`the directories of ${repository.name} get the same results as their builds`, async (run) => {
    const folder = checkOut(run, repository);
    await compareCopies(folder, values.roots ? ['.'] : directories);
    const built = [];
    for (const directory of directories) if (await compareCheck(folder, directory)) built.push(directory);
    if (values.roots) await checkRoot(folder);
    if (built.length > 0) await compareDiffs(folder, built[0]);
  });
}

if (positionals.length === 0) {
  slowTest('some apps have been built and compared', () => {
    for (const [title, outcomes] of Object.entries(tallies)) {
      for (const [outcome, all] of Map.groupBy(outcomes, (each) => each)) {
        console.log(`${title}: ${all.length} ${outcome}`);
      }
    }
    ok(tallies.apps.includes('the same') && tallies.copies.includes('the same'));
    if (tallies.commits.length < COMMITS) {
      console.log('There are too few commits, because these clones lack the history.');
    }
  });
}
