// Compares the compiled package with every release: its API by jsii-diff, and the pods and identity snapshots that released programs render with it.
import { deepStrictEqual, ok } from 'assert';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'fs';
import { createRequire, runMain } from 'module';
import { join, resolve } from 'path';
import { Yaml } from 'cdk8s';
import { helperDeclarations } from './helper-declarations';
import { jobDeclarations } from './job-declarations';
import { networkDeclarations } from './network-declarations';
import { peerDeclarations } from './peer-declarations';
import { platformDeclarations } from './platform-declarations';
import { podFileDeclarations } from './pod-file-declarations';
import { jobNamesOf, podsOf } from './pods';
import { protectedDeclarations } from './protected-declarations';
import { Program, Rendering, releasedRenderings, renderingsOf, withoutWarnings } from './released-renderings';
import { extract, releasedLibrary } from './released-sources';
import { commitOf, RELEASES } from './releases';
import { rootDeclarations } from './root-declarations';
import { Library, serverDeclarations } from './server-declarations';
import {
  expectBaselineToHold,
  expectHazardToStayAccepted,
  expectOverlapToStayAccepted,
  expectRejectionToStayAccepted,
  expectUnbuiltToStayAllowed,
} from './stored-files';
import { v1Declarations } from './v1-declarations';
import { v2Declarations } from './v2-declarations';
import { compareTexts } from '../../../src/diff/pipeline/compare-texts';
import { assetsNamed } from '../../../src/io/assets';
import { cachedFolder, runTool } from '../../harness/build/cached-folder';
import { selectTests, slowTest } from '../../harness/slow-test';

/** For each release with the server classes: a program that uses what it added. */
const PROGRAMS: Readonly<Record<string, Program>> = {
  '0.3.0': serverDeclarations,
  '0.4.0': v1Declarations,
  '0.5.0': v2Declarations,
  '0.6.0': platformDeclarations,
  '0.7.0': networkDeclarations,
  '0.8.0': podFileDeclarations,
  '0.9.0': jobDeclarations,
  '0.10.0': peerDeclarations,
  '0.11.0': rootDeclarations,
  '0.12.0': protectedDeclarations,
  '0.13.0': helperDeclarations,
};
/** The programs whose identity snapshots are compared too. */
const WITH_SNAPSHOTS: readonly Program[] = [
  platformDeclarations,
  podFileDeclarations,
  jobDeclarations,
  peerDeclarations,
  rootDeclarations,
  protectedDeclarations,
  helperDeclarations,
];
const hasCompleteSnapshots = (release: string) => RELEASES.indexOf(release) >= RELEASES.indexOf('0.6.0');
const ROOT = resolve(__dirname, '../../..');
/** The folder is inside this package, so that an example can import the compiled library by its name. */
const WORK = join(ROOT, '.cache', 'releases');
const bin = (name: string) => join(ROOT, 'node_modules', '.bin', name);

/** The programs that the users of a release could write: its own, and those of the releases before it. */
function programsOf(release: string): Program[] {
  return RELEASES.slice(0, RELEASES.indexOf(release) + 1).flatMap((version) => PROGRAMS[version] ?? []);
}

/** The folder of a release, with the assembly that jsii compiles from it. */
function compiled(release: string): string {
  const folder = join(WORK, release, 'package');
  extract(release, folder, 'src', 'package.json', 'tsconfig.json', 'README.md');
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

/** @returns how many pod templates were compared */
function compareExamples(release: string): number {
  const examples = join(WORK, release, 'examples');
  extract(release, join(WORK, release), 'examples');
  let compared = 0;
  for (const name of readdirSync(examples)) {
    const [main, manifests, dist] = ['main.ts', 'manifests', 'dist'].map((file) => join(examples, name, file));
    if (!existsSync(main) || !existsSync(manifests)) continue;
    synthesize(main, dist);
    const released = podsOf(objectsIn(manifests));
    deepStrictEqual({ [name]: podsOf(objectsIn(dist), released) }, { [name]: released });
    compared += Object.keys(released).length;
  }
  ok(compared > 0, `${release} has no example with a StatefulSet`);
  return compared;
}

/** What `diff` lists for review when only the version of the library changes. */
function fieldsToReview(before: any[], after: any[]): unknown[] {
  const [old, next] = [before, after].map((bare) => ({ loaded: [], bare }));
  return compareTexts(old, next, 34, undefined, assetsNamed).notJudged.map(({ field }) => field);
}

const currentRenderings = new Map<Program, Rendering[]>();

/** What a program renders with the compiled package. Several releases are compared with that, so it is rendered once. */
function renderedNow(program: Program): Rendering[] {
  if (!currentRenderings.has(program)) {
    currentRenderings.set(program, renderingsOf(program, createRequire(__filename)(ROOT)));
  }
  return currentRenderings.get(program)!;
}

/** Runs the same declarations with the sources of a release and with the compiled package. */
function compareClasses(release: string, programs: readonly Program[]): string {
  const released = programs.flatMap((program) => releasedRenderings(release, program));
  const current = programs.flatMap(renderedNow);
  let templates = 0;
  for (const [index, { name, objects: before }] of released.entries()) {
    const after = current[index].objects;
    const expected = podsOf(before);
    deepStrictEqual({ [name]: podsOf(after, expected) }, { [name]: expected });
    deepStrictEqual({ [name]: jobNamesOf(after) }, { [name]: jobNamesOf(before) });
    if (release === RELEASES.at(-1)) deepStrictEqual({ [name]: fieldsToReview(before, after) }, { [name]: [] });
    templates += Object.keys(expected).length;
  }
  return `${released.length} declarations of the server classes render the same ${templates} pod templates`;
}

type Snapshot = Record<'name' | 'text' | 'json', string>;

/** Compares a snapshot with that of 0.6.0, apart from the corrections for which the changelog tells users to update theirs. */
function expectSameSnapshot(current: Snapshot, released: Snapshot): void {
  // A drain may now evict a single pod that is not ready.
  const withNewPolicy = (old: string) =>
    old.replace(/( of 1: a drain may take 1(?:, a majority is 1)?) \(IfHealthyBudget\)/g, '$1 (AlwaysAllow)');
  const expected = { ...released, text: withNewPolicy(released.text), json: withNewPolicy(released.json) };
  if (!current.text.includes('external host name')) return deepStrictEqual(current, expected);

  // Each external Service now has its own entry, with its host name.
  const isExternal = ({ label, values }: any) => label === 'Service' && values[0].includes('-external.');
  const otherFacts = ({ json }: Snapshot) =>
    JSON.parse(json).map((set: any) => ({ ...set, facts: set.facts.filter((fact: any) => !isExternal(fact)) }));
  deepStrictEqual({ [current.name]: otherFacts(current) }, { [current.name]: otherFacts(expected) });
}

/** Users store these snapshots in their tests, which would fail after the update if a single character changed. */
function compareSnapshots(release: string): string {
  const programs = programsOf(release).filter((program) => WITH_SNAPSHOTS.includes(program));
  const snapshotsOf = (library: Library) =>
    programs
      .flatMap((program) => program(library))
      .map(({ name, declare }) => {
        const { text, json } = library.IdentitySnapshot.complete(declare().node.root);
        return { name, text, json };
      });
  const released = withoutWarnings(() => snapshotsOf(releasedLibrary(release)));
  const current = withoutWarnings(() => snapshotsOf(createRequire(__filename)(ROOT)));
  const expectSame = release === '0.6.0' ? expectSameSnapshot : deepStrictEqual<Snapshot>;
  released.forEach((snapshot, index) => expectSame(current[index], snapshot));
  return `${released.length} declarations have the same complete snapshot, apart from its announced corrections`;
}

ok(existsSync(join(ROOT, '.jsii')), 'there is no compiled package: run npx projen compile');
rmSync(WORK, { recursive: true, force: true });
process.once('exit', () => rmSync(WORK, { recursive: true, force: true }));
selectTests(process.argv.slice(2));

for (const release of RELEASES) {
  slowTest(`${release}: the API is compatible`, () => {
    // Few releases have such a file, and jsii-diff does without one that is missing.
    const exceptions = join(__dirname, `${release}.compatignore`);
    runTool(bin('jsii-diff'), '--error-on=all', '--ignore-file', exceptions, compiled(release), ROOT);
  });
  slowTest(`${release}: its examples render the same pod templates`, (_run, context) => {
    context.diagnostic(`${compareExamples(release)} pod templates`);
  });
  if (release in PROGRAMS) {
    slowTest(`${release}: the server classes render the same pod templates`, (_run, context) => {
      context.diagnostic(compareClasses(release, programsOf(release)));
    });
  }
  if (hasCompleteSnapshots(release)) {
    slowTest(`${release}: the complete snapshots are the same`, (_run, context) => {
      context.diagnostic(compareSnapshots(release));
    });
  }
}

slowTest('0.9.0: its baseline of built overlays still holds', (run) => expectBaselineToHold(run.folder.path));
slowTest('0.9.0: its accepted change of a Job is still accepted', (run) => expectHazardToStayAccepted(run.folder.path));
slowTest('0.10.0: its setting allowUnbuilt still holds', (run) => expectUnbuiltToStayAllowed(run.folder.path));
slowTest('0.10.0: its accepted rejection is still accepted', (run) => expectRejectionToStayAccepted(run.folder.path));
slowTest('0.11.0: its accepted overlap is still accepted', (run) => expectOverlapToStayAccepted(run.folder.path));
slowTest('0.12.0: deletionProtection renders the same policies, StatefulSets and Namespaces', () => {
  const isOfProtection = ({ kind }: any) => /^(ValidatingAdmissionPolicy|StatefulSet|Namespace)/.test(kind);
  const [released, current] = [
    releasedRenderings('0.12.0', protectedDeclarations),
    renderedNow(protectedDeclarations),
  ].map((renderings) => renderings.flatMap(({ objects }) => objects.filter(isOfProtection)));
  deepStrictEqual(released.length, 9);
  deepStrictEqual(current, released);
});
slowTest('0.13.0: every Job keeps its name', () => {
  const namesIn = (renderings: readonly Rendering[]) =>
    renderings.flatMap(({ objects }) =>
      objects.filter(({ kind }) => kind === 'Job').map(({ metadata }) => metadata.name),
    );
  const programs = programsOf('0.13.0');
  const released = namesIn(programs.flatMap((program) => releasedRenderings('0.13.0', program)));
  ok(released.some((name) => name.includes('-backup-bind-')));
  deepStrictEqual(namesIn(programs.flatMap(renderedNow)), released);
});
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
