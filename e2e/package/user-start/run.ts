/**
 * Tests a user's first steps with each way to install the package. Each runs in its own folder, and without a network
 * after the install.
 *
 * - `readme` runs the commands of the README in a clone. With `--fresh`, that clone is also installed, tested and
 *   built, which takes minutes.
 * - `tarball` installs into the app of `cdk8s init typescript-app` and synthesizes it with cdk8s-cli. `main.ts` is the
 *   README's quick start, or the file named by USER_START_MAIN. The app's own test must pass.
 * - `oldest` does the same with the oldest versions that package.json allows.
 * - `plus-33` installs cdk8s-stateful-33 into the unchanged app, and expects the same bytes.
 * - `toolchain` follows the guide that replaces ts-node in that app, and expects the same bytes.
 * - `module` installs into an empty folder, and runs an app that is an ES module.
 * - `git` installs into an empty folder from the repository.
 * - `platform` sets up `examples/platform-template` in an empty folder with the commands of its README.
 * - `eslint` adds typescript-eslint, ts-node and ts-jest to the app of our `init`.
 * - `pnpm` and `yarn` install and build that app, and expect the same bytes as with npm.
 * - `workflow` commits it with custom rules, and runs its workflow in a clone.
 * - `clusters` follows the advice for two clusters in it, and runs its workflow.
 *
 * Arguments choose among these by name. `--keep` leaves the temporary directory in place.
 * `--packed` takes the tarball in dist/js instead of packing one, and `--tarball FILE` takes that file,
 * such as an earlier release.
 */
import * as fs from 'node:fs';
import * as path from 'node:path';
import { parseArgs } from 'node:util';
import {
  NO_UPGRADE_CHECK,
  Versions,
  createApp,
  current,
  expectSet,
  install,
  manifests,
  ours,
  passOwnTest,
} from './apps';
import { startFromGit, startInEmptyFolder } from './empty-folder';
import { initApp } from './new-app';
import { pack, packNext, repository } from './packages';
import { startPlatform } from './platform';
import { MINUTE, ROOT, expect, offline, run, succeed } from './processes';
import { startByReadme } from './readme';
import { PACKAGE_MANAGERS, addTools, buildWith } from './team-tools';
import { switchToolchain } from './toolchain';
import { workFolder } from './work-folder';
import { runForTwoClusters, runWithOwnRules } from './workflow';
import { selectTests, shared, slowTest } from '../../harness/slow-test';
import { packedFile } from '../release/packed-files';

const NAME = 'cdk8s-stateful';
const PLUS = 'cdk8s-plus-28';
const PLUS_NEXT = 'cdk8s-plus-33';
const RULE = 'sts-name-max-52';
const DECLARATION = /(new (?:\w+\.)?StatefulWorkload\(\s*\w+,\s*)'([^']+)'/;
const TOO_LONG = 'a'.repeat(53);

interface Quickstart {
  readonly source: string;
  /** Path of the construct: `chart/set`. */
  readonly chart: string;
  readonly set: string;
}

function quickstart(): Quickstart {
  const other = process.env.USER_START_MAIN;
  const readme = () =>
    /<!-- quick-start -->\s*```ts\n([\s\S]*?)```/.exec(fs.readFileSync(path.join(ROOT, 'README.md'), 'utf8'))?.[1];
  const source = other ? fs.readFileSync(other, 'utf8') : readme();
  expect(source !== undefined, 'README.md has no ```ts block right after <!-- quick-start -->');
  const set = DECLARATION.exec(source)?.[2];
  const chart = /new \w+\(app, '([^']+)'/.exec(source)?.[1];
  expect(set !== undefined && chart !== undefined, 'the quick start declares no StatefulWorkload in a chart of `app`');
  return { source, chart, set };
}

const synth = () => offline(['npx', 'cdk8s', 'synth', NO_UPGRADE_CHECK]);

/** What is installed into the app of `cdk8s init`. */
interface Installed {
  readonly tarball: string;
  readonly name: string;
  readonly plus: string;
  readonly versions: Versions;
}

/** Runs the quick start in the app of `cdk8s init`, and returns the manifests that it wrote. */
async function startInTemplate(app: string, { tarball, name, plus, versions }: Installed): Promise<string> {
  const { source, set } = quickstart();
  createApp(app, tarball, name, versions);
  await install(app);
  fs.rmSync(path.join(app, 'dist'), { recursive: true, force: true });
  fs.writeFileSync(
    path.join(app, 'main.ts'),
    source.replaceAll(`'${PLUS}'`, `'${plus}'`).replaceAll(`'${NAME}'`, `'${name}'`),
  );
  await succeed(app, synth(), 3 * MINUTE);
  await expectSet(app, set);
  // Compiling also checks the types against the oldest peer dependencies and the other cdk8s-plus version.
  await succeed(app, offline(['npm', 'run', 'compile']), 3 * MINUTE);
  // Test named imports from an ES module, because Node.js finds those names by scanning the source of the package's
  // entry point.
  fs.writeFileSync(
    path.join(app, 'names.mjs'),
    `import { StatefulWorkload, ClaimTemplate } from '${name}';\nconsole.log(StatefulWorkload.name, ClaimTemplate.name);\n`,
  );
  const output = await succeed(app, ['node', 'names.mjs'], MINUTE);
  expect(output.trim() === 'StatefulWorkload ClaimTemplate', 'the names are not those of the classes', output);
  return [...manifests(app).values()].join('---\n');
}

async function refuse(app: string): Promise<void> {
  const { source, chart } = quickstart();
  const before = manifests(app).size;
  fs.writeFileSync(path.join(app, 'main.ts'), source.replace(DECLARATION, `$1'${TOO_LONG}'`));
  const { code, output } = await run(app, synth(), 3 * MINUTE);
  expect(code !== 0 && code !== null, `cdk8s synth exited with ${code}`, output);
  for (const text of [RULE, `[${chart}/${TOO_LONG}]`]) {
    expect(output.includes(text), `the refusal does not name ${text}`, output);
  }
  const line = output.split('\n').find((l) => l.includes(RULE));
  console.log(`  exit code ${code}; ${line?.trim()}`);
  expect(before > 0 && manifests(app).size === 0, 'a refused synth left manifests in dist/');
}

/** The oldest versions that the peer ranges admit. */
function oldest(): Versions {
  return Object.fromEntries(
    Object.entries(ours().peerDependencies).map(([name, range]) => [name, range.replace('^', '')]),
  );
}

function declareTestsOfNewApp(work: string, tarball: () => Promise<string>): void {
  const installed = shared(async () => {
    const app = path.join(work, 'my-app');
    await initApp(app, await tarball());
    await install(app);
    return app;
  });
  const renderedWithNpm = shared(async () => {
    await succeed(await installed(), synth(), 3 * MINUTE);
    return [...manifests(await installed()).values()].join('---\n');
  });

  slowTest('workflow: a new app with custom rules, in a clone', async () => runWithOwnRules(work, await installed()));
  slowTest('clusters: a new app for two clusters', async () => runForTwoClusters(work, await installed()));
  for (const [title, manager] of Object.entries(PACKAGE_MANAGERS)) {
    slowTest(`${manager.command}: a new app, installed with ${title}`, async () => {
      const rendered = await buildWith(path.join(work, title.replace(' ', '-')), manager, await tarball());
      expect(rendered === (await renderedWithNpm()), `${title} renders other bytes than npm`, rendered);
    });
  }
  // This test is the last one, because it changes the installed app.
  slowTest('eslint: a new app with typescript-eslint, ts-node and ts-jest', async () => addTools(await installed()));
}

function declareTests(): void {
  const flag = { type: 'boolean' } as const;
  const { values, positionals } = parseArgs({
    options: { fresh: flag, keep: flag, packed: flag, tarball: { type: 'string' } },
    allowPositionals: true,
  });
  const work = workFolder('user-start');
  const app = path.join(work, 'app');
  const tarball = shared(() => {
    if (values.tarball) return path.resolve(values.tarball);
    return values.packed ? packedFile('tarball') : pack(work);
  });
  const published = async (versions: Versions) => ({ tarball: await tarball(), name: NAME, plus: PLUS, versions });

  selectTests(positionals.map((name) => `${name}:`));
  let text: string | undefined;
  slowTest('readme: the commands of the README, in a clone', async () =>
    startByReadme(path.join(work, 'Jürgen Müller', 'my code'), values.fresh ? undefined : await tarball()),
  );
  slowTest('tarball: the quick start in the app of cdk8s init', async () => {
    text = await startInTemplate(app, await published(current(PLUS)));
    if (!process.env.USER_START_MAIN) await passOwnTest(app);
    await refuse(app);
  });
  slowTest('oldest: the same with the oldest peers', async () => {
    const same = await startInTemplate(app, await published(oldest()));
    expect(text === undefined || text === same, 'the oldest peers render other bytes', same);
  });
  slowTest('plus-33: cdk8s-stateful-33 in the app as cdk8s init gives it', async () => {
    // Packing the usual package also compiles the sources.
    await tarball();
    const same = await startInTemplate(app, {
      tarball: await packNext(work),
      name: `${NAME}-33`,
      plus: PLUS_NEXT,
      versions: current(PLUS_NEXT),
    });
    expect(text === undefined || text === same, 'cdk8s-plus-33 renders other bytes', same);
  });
  slowTest('toolchain: the app of cdk8s init, changed as the guides say', async () => {
    const before = await startInTemplate(app, await published(current(PLUS)));
    await switchToolchain(app);
    expect([...manifests(app).values()].join('---\n') === before, 'the new tools render other bytes');
  });
  slowTest('module: an ES module in an empty folder', async () => startInEmptyFolder(work, await tarball()));
  slowTest('git: an empty folder, from the repository', async () => startFromGit(work, await repository(work)));
  slowTest('platform: the platform template, by its README', async () =>
    startPlatform(path.join(work, 'platform'), await tarball()),
  );
  declareTestsOfNewApp(work, tarball);
}

declareTests();
