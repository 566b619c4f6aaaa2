// Compares the compiled package with the last release: its API by jsii-diff, and the objects and identity snapshots that
// its programs render. It also opens the files that users of all releases have stored.
import { deepStrictEqual, ok } from 'assert';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'fs';
import { createRequire, runMain } from 'module';
import { join, resolve } from 'path';
import { Yaml } from 'cdk8s';
import { applyChecklist } from './checklist';
import { type IntendedDifference, type Difference, differencesBetween } from './differences';
import { INTENDED_DIFFERENCES } from './intended-differences';
import { Rendering, releasedRenderings, renderingsOf, withoutWarnings } from './released-renderings';
import { extract } from './released-sources';
import { LAST_RELEASE, commitOf } from './releases';
import {
  expectBaselineToHold,
  expectHazardToStayAccepted,
  expectOverlapToStayAccepted,
  expectRejectionToStayAccepted,
  expectUnbuiltToStayAllowed,
} from './stored-files';
import { cachedFolder, runTool } from '../../harness/build/cached-folder';
import { selectTests, slowTest } from '../../harness/slow-test';

const ROOT = resolve(__dirname, '../../..');
/** The folder is inside this package, so that an example can import the compiled library by its name. */
const WORK = join(ROOT, '.cache', 'releases');
const bin = (name: string) => join(ROOT, 'node_modules', '.bin', name);

/** The folder of a release, with the assembly that jsii compiles from it. */
function compiled(release: string): string {
  const folder = join(WORK, release, 'package');
  extract(release, folder, 'src', 'package.json', 'tsconfig.json', 'README.md');
  // The commands are no part of the API, and do not compile with our versions of commander and tar.
  rmSync(join(folder, 'src', 'cli'), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'));
  const cache = cachedFolder('released-api', commitOf(release), (target) => {
    runTool(bin('jsii'), '--no-fix-peer-dependencies', folder);
    mkdirSync(target);
    copyFileSync(join(folder, '.jsii'), join(target, '.jsii'));
  });
  copyFileSync(join(cache, '.jsii'), join(folder, '.jsii'));
  return folder;
}

function objectsIn(folder: string): any[] {
  return readdirSync(folder).flatMap((name) => Yaml.load(join(folder, name)));
}

/** Runs an example as the main module of this process, because a new process takes seconds to load cdk8s-plus. */
function synthesize(main: string, outdir: string): void {
  process.env.CDK8S_OUTDIR = outdir;
  try {
    withoutWarnings(() => runMain(main));
  } finally {
    delete process.env.CDK8S_OUTDIR;
  }
}

const seen = new Set<IntendedDifference>();

function isIntended(difference: Difference): boolean {
  const entry = INTENDED_DIFFERENCES.find(
    ({ place, holds = () => true }) => place.test(difference.place) && holds(difference),
  );
  if (entry) seen.add(entry);
  return entry !== undefined;
}

/** Fails with the first program that has each unintended difference. */
function expectOnlyIntended(programs: ReadonlyArray<readonly [name: string, before: any[], after: any[]]>): void {
  const unintended = new Map<string, object>();
  for (const [program, before, after] of programs) {
    for (const difference of differencesBetween(before, after).filter((each) => !isIntended(each))) {
      if (!unintended.has(difference.place)) unintended.set(difference.place, { program, ...difference });
    }
  }
  deepStrictEqual([...unintended.values()], []);
}

/** @returns how many examples were compared */
function compareExamples(): number {
  const examples = join(WORK, LAST_RELEASE, 'examples');
  extract(LAST_RELEASE, join(WORK, LAST_RELEASE), 'examples');
  applyChecklist(examples);
  const names = readdirSync(examples).filter((name) =>
    ['main.ts', 'manifests'].every((file) => existsSync(join(examples, name, file))),
  );
  expectOnlyIntended(
    names.map((name) => {
      const [main, manifests, dist] = ['main.ts', 'manifests', 'dist'].map((file) => join(examples, name, file));
      synthesize(main, dist);
      return [name, objectsIn(manifests), objectsIn(dist)];
    }),
  );
  return names.length;
}

let current: Rendering[] | undefined;

/** What each declaration renders with the last release, and with the compiled package. */
function renderingPairs(): Array<[Rendering, Rendering]> {
  current ??= renderingsOf(createRequire(__filename)(ROOT));
  return releasedRenderings().map((released, index) => [released, current![index]]);
}

ok(existsSync(join(ROOT, '.jsii')), 'there is no compiled package: run npx projen compile');
rmSync(WORK, { recursive: true, force: true });
process.once('exit', () => rmSync(WORK, { recursive: true, force: true }));
selectTests(process.argv.slice(2));

slowTest(`${LAST_RELEASE}: the API is compatible, apart from the listed exceptions`, () => {
  const exceptions = join(__dirname, `${LAST_RELEASE}.compatignore`);
  runTool(bin('jsii-diff'), '--error-on=all', '--ignore-file', exceptions, compiled(LAST_RELEASE), ROOT);
});
slowTest(`${LAST_RELEASE}: its examples and declarations have exactly the intended differences`, (_run, context) => {
  const examples = compareExamples();
  const pairs = renderingPairs();
  expectOnlyIntended(pairs.map(([before, after]) => [before.name, before.objects, after.objects]));
  deepStrictEqual(
    INTENDED_DIFFERENCES.filter((entry) => !seen.has(entry)),
    [],
  );
  ok(examples > 0);
  context.diagnostic(`${examples} examples and ${pairs.length} declarations`);
});
// Users store these snapshots in their tests, which would fail after the update if a single character changed.
slowTest(`${LAST_RELEASE}: the complete snapshots are the same`, () => {
  for (const [before, after] of renderingPairs()) {
    deepStrictEqual({ [after.name]: after.snapshot }, { [before.name]: before.snapshot });
  }
});

slowTest('0.9.0: its baseline of built overlays still holds', (run) => expectBaselineToHold(run.folder.path));
slowTest('0.9.0: its accepted change of a Job is still accepted', (run) => expectHazardToStayAccepted(run.folder.path));
slowTest('0.10.0: its setting allowUnbuilt still holds', (run) => expectUnbuiltToStayAllowed(run.folder.path));
slowTest('0.10.0: its accepted rejection is still accepted', (run) => expectRejectionToStayAccepted(run.folder.path));
slowTest('0.11.0: its accepted overlap is still accepted', (run) => expectOverlapToStayAccepted(run.folder.path));
slowTest('every class of the package has the type tag by which other languages find it', () => {
  const { types, version } = JSON.parse(readFileSync(join(ROOT, '.jsii'), 'utf8'));
  const library = createRequire(__filename)(ROOT);
  const classes = Object.values<any>(types).filter(({ kind }) => kind === 'class');
  const tagOf = (name: string) => Object.getOwnPropertyDescriptor(library[name], Symbol.for('jsii.rtti'))?.value;
  ok(classes.some(({ name }) => name === 'StatefulWorkload'));
  deepStrictEqual(
    classes.map(({ name }) => tagOf(name)),
    classes.map(({ fqn }) => ({ fqn, version })),
  );
});
