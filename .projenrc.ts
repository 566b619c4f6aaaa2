import { JsonPatch, TaskShell, cdk8s, javascript, release, typescript } from 'projen';
import { enforceLayers } from './projenrc/layers';
import { addPackageChecks } from './projenrc/package-checks';
import { PACKAGE_STEPS, publishTestedFiles } from './projenrc/publishing';
import { requireBeforeRelease } from './projenrc/release-checks';
import { addScheduledTests } from './projenrc/scheduled-tests';
import { addSmokeTests } from './projenrc/smoke-tests';
import { DENIED_SCRIPTS } from './scripts/build/app-toolchain';

/** The version that the next release publishes. See docs/contributing/releasing.md. */
const VERSION = '0.17.0';
/** The cdk8s-plus line that the published package is built on. */
const PLUS = '28';
/** The cdk8s-plus line that `cdk8s init` gives today; the same sources are compiled and tested against it. */
const PLUS_NEXT = 'cdk8s-plus-33@2.5.63';
const WORKFLOW_NODE = '26.x';

const project = new cdk8s.ConstructLibraryCdk8s({
  name: 'cdk8s-stateful',
  description:
    'StatefulSets for cdk8s with matching Services, volumes and budgets, classes for Postgres, Redis and other servers, and a linter for manifests and their changes',
  keywords: [
    'cdk',
    'cdk8s',
    'kubernetes',
    'statefulset',
    'headless-service',
    'volumeclaimtemplates',
    'poddisruptionbudget',
    'coredns',
  ],
  author: 'The cdk8s-stateful authors',
  authorAddress: 'cdk8s-stateful@users.noreply.github.com',
  authorOrganization: true,
  repositoryUrl: 'https://github.com/cdk8s-stateful/cdk8s-stateful.git',
  license: 'Apache-2.0',
  copyrightOwner: 'The cdk8s-stateful authors',
  defaultReleaseBranch: 'main',

  // The oldest that the package works with; what it is built and tested with stands among devDeps.
  cdk8sVersion: '2.68.12',
  constructsVersion: '10.4.2',
  jsiiVersion: '~6.0.25',
  // jsii and typescript-eslint load the compiler's API, which TypeScript 7 lacks. Version 7 checks the types.
  typescriptVersion: '~6.0.3',
  // jsii accepts no `lib` between es2023 and esnext. With `nodenext`, CommonJS may require ES modules.
  tsconfig: { compilerOptions: { lib: ['esnext'], module: 'nodenext' } },
  minNodeVersion: '26.0.0',
  packageManager: javascript.NodePackageManager.NPM,
  projenVersion: '0.105.31',
  projenrcTs: true,
  runner: typescript.TypeScriptRunner.tsx(),
  githubOptions: { mergify: false, pullRequestLint: false },
  pullRequestTemplate: false,
  depsUpgradeOptions: { workflow: false },
  buildWorkflowOptions: {
    mutableBuild: false,
    workflowTriggers: { push: { branches: ['main'] }, pullRequest: {}, workflowDispatch: {} },
  },
  postBuildSteps: PACKAGE_STEPS,
  workflowNodeVersion: WORKFLOW_NODE,
  releaseTrigger: release.ReleaseTrigger.workflowDispatch(),
  jsiiReleaseVersion: '0.2.1061',
  sampleCode: false,

  bin: { 'cdk8s-stateful': 'bin/cdk8s-stateful' },
  // jsii requires that dependencies which are no jsii modules ship inside the package.
  bundledDeps: [
    '@dprint/formatter@0.6.0',
    '@dprint/typescript@0.101.0',
    '@jest/diff-sequences@30.5.0',
    'commander@15.1.0',
    'js-yaml@5.7.1',
    'picomatch@4.0.7',
    'tar@8.2.9',
  ],
  peerDeps: [`cdk8s-plus-${PLUS}@^2.3.4`],
  peerDependencyOptions: { pinnedDevDependency: false },
  devDeps: [
    'cdk8s@2.70.154',
    'constructs@10.8.1',
    `cdk8s-plus-${PLUS}@2.5.6`,
    PLUS_NEXT,
    'cdk8s-cli@2.207.105',
    // An ES module, which the jest of an app cannot require. scripts/build/inlined-packages.ts puts it into a chunk.
    '@exodus/bytes@1.16.0',
    // The tests read our YAML with a second parser, and the generator of the templates writes as cdk8s-cli does.
    'yaml@2.9.1',
    'fast-check@5.0.1',
    'dns-packet@5.6.1',
    'esbuild@0.28.2',
    'rollup@5.2.1',
    '@swc/core@1.16.32',
    '@swc/jest@0.2.39',
    '@typescript/native@npm:typescript@7.1.2',
    '@types/dns-packet@5.6.5',
    '@types/picomatch@4.0.3',
    '@types/sarif@2.1.7',
    'eslint-import-resolver-typescript@4.4.6',
    'eslint-plugin-import@2.32.0',
    'jsii-pacmak@1.145.0',
    'jsii-diff@1.143.0',
  ],
  publishToPypi: { distName: 'cdk8s-stateful', module: 'cdk8s_stateful' },
  npmignoreEnabled: false,
  npmAccess: javascript.NpmAccess.PUBLIC,

  jestOptions: {
    jestVersion: '^30.0.0',
    updateSnapshot: javascript.UpdateSnapshot.NEVER,
    passWithNoTests: false,
    coverageText: false,
    jestConfig: {
      testMatch: ['<rootDir>/test/**/*.test.ts'],
      moduleNameMapper: { '^cdk8s-stateful$': '<rootDir>/src' },
      // The sources of a release, which some suites unpack there, are a package of the same name.
      modulePathIgnorePatterns: ['<rootDir>/.cache/'],
      setupFiles: ['<rootDir>/test/seed.ts', '<rootDir>/test/quiet.ts'],
      setupFilesAfterEnv: ['<rootDir>/test/build-folders.ts'],
      testPathIgnorePatterns: [
        '/node_modules/',
        '<rootDir>/test/cgroups/',
        '<rootDir>/test/corpus/',
        '<rootDir>/test/linux/',
      ],
      // The build turns coverage on. A run of one file could not reach the thresholds.
      collectCoverage: false,
      collectCoverageFrom: ['src/**/*.ts'],
      coverageProvider: 'babel',
      coverageReporters: ['text-summary', 'lcov'],
      coverageThreshold: { statements: 94, branches: 88, functions: 94, lines: 95 },
      // jest leaves one core idle, which on two cores is half of the machine.
      maxWorkers: '100%',
      workerIdleMemoryLimit: '1500MB',
      // A worker leaves no handle open, but on a busy machine it needs more than half a second to free its heap.
      workerGracefulExitTimeout: 5000,
      // Looking up a global is slow in jest's sandbox, and the rules use these in their inner loops.
      sandboxInjectedGlobals: ['Array', 'JSON', 'Map', 'Math', 'Number', 'Object', 'Reflect', 'Set', 'String'],
      // Some tests start programs or try thousands of cases; the limit is for those that hang.
      testTimeout: 60_000,
    },
  },
  typecheckTests: true,
  prettier: true,
  prettierOptions: { settings: { printWidth: 120, singleQuote: true, quoteProps: javascript.QuoteProps.CONSISTENT } },
  eslintOptions: { dirs: ['src'], devdirs: ['test', 'examples', 'scripts', 'bench', 'e2e'] },
});

// Another version of Prettier may lay the code out differently. projen adds these without versions, so they follow it.
project.addDevDeps('prettier@3.10.3', 'eslint-plugin-prettier@5.5.7', 'eslint-config-prettier@10.3.0', 'tsx@4.23.18');
// Prettier formats the TypeScript that people write. Scripts write these files, and projen writes the JSON.
for (const pattern of [
  '*.json',
  '*.md',
  '*.yaml',
  '*.yml',
  'src/rules/fields/known.ts',
  'src/facts/settings/known-*.ts',
  'src/cli/templates/servers.ts',
  'src/cli/templates/cdk8s-app.ts',
]) {
  project.prettier!.addIgnorePattern(pattern);
}
// This repository has the same tools with install scripts as a new app.
project.package.addField('allowScripts', DENIED_SCRIPTS);
// The npm package needs Node alone; the Python package needs Python (`npx projen package-all`).
project.packageTask.reset();
project.packageTask.spawn(project.tasks.tryFind('package:js')!);
// What runs, what compilers and jsii read, and the manual, which messages refer to and check --explain prints from.
project.package.addField('files', [
  '.jsii',
  'API.md',
  'CHANGELOG.md',
  'SECURITY.md',
  'assets/',
  'bin/',
  'docs/README.md',
  'docs/diff-ids.md',
  'docs/plus-33.md',
  'docs/published-manifests.md',
  'docs/rules.md',
  'docs/software.md',
  'docs/stability.md',
  'docs/tested.md',
  'docs/api/',
  'docs/guides/',
  'docs/images/',
  'docs/reference/',
  'docs/rules/',
  'docs/software/',
  'lib/',
]);
project.gitignore.exclude('.jsii.tabl.json', '/examples/*/dist/', '/.cache/');
// jsii-pacmak writes it when it packs for Python; what is packed stands in `files`.
project.gitignore.exclude('/.npmignore');
for (const files of ['/docs/api/*.md', '/e2e/**/go.mod', '/e2e/**/go.sum', '/e2e/**/package-lock.json']) {
  project.annotateGenerated(files);
}
project.npmrc.addConfig('omit-lockfile-registry-resolved', 'true');

// The package can be required by its own name, so that the examples read as a user would write them.
project.package.addField('exports', {
  '.': { types: './lib/index.d.ts', default: './lib/index.js' },
  './package.json': './package.json',
  './.jsii': './.jsii',
});

// jsii would have the oldest of the peers installed; the part user-start of test:all compiles and runs against them.
project.compileTask.reset('node scripts/build/jsii.js --silence-warnings reserved-word missing-dev-dependency');
// jsii leaves the output of deleted sources in place, and it would be packed.
// An install from git compiles on the user's machine, whose shell may have no rm.
project.compileTask.prependExec('rm -rf lib', { shell: TaskShell.projen() });
// Sources inside every file would triple what is installed and read at each start.
for (const option of ['inlineSourceMap', 'inlineSources']) {
  project.tsconfig!.file.addDeletionOverride(`compilerOptions.${option}`);
}
// Packing builds first, and so does the `npm install` that npm runs in its clone of a Git dependency. A script named
// `prepare` would do the same, but npm warns about it whenever the tarball is installed.
for (const event of ['postprepare', 'prepack']) project.package.setScript(event, 'node scripts/build/prepare.js');

// --- commands -------------------------------------------------------------------------------------------------
const script = (file: string) => `node --require tsx/cjs ${file}`;
// Without "$@", projen appends the arguments unquoted, and the shell splits them again.
const scriptWithArgs = (file: string) => `${script(file)} "$@"`;
project.compileTask.exec(script('scripts/build/chunks.ts'));
const synth = project.addTask('synth', {
  description: 'Synthesize every example; --all prints the identity table of each',
  receiveArgs: true,
});
// The examples use the package as it is published, which is built only if a source has changed.
synth.exec('node scripts/build/prepare.js');
synth.exec(scriptWithArgs('scripts/docs/synth-examples.ts'), { receiveArgs: true });
project.addTask('bench', {
  description: 'Compare with cdk8s-plus and raw objects; --check fails on a missed goal',
  exec: scriptWithArgs('bench/run.ts'),
  receiveArgs: true,
});
project.addTask('bench:release', {
  description: 'Compare the cost of a synth with that of the last release',
  exec: scriptWithArgs('bench/release.ts'),
  receiveArgs: true,
});
project.addTask('bench:backups', {
  description: 'Compare the time of backups with that of the last release; needs root and Linux',
  exec: `${script('e2e/servers/round-trips/run.ts')} --speed "$@"`,
  receiveArgs: true,
});
project.addTask('bench:apps', {
  description: 'Compare the synth and the test of a new app with those of `cdk8s init`; --check fails on a missed goal',
  exec: scriptWithArgs('bench/apps/run.ts'),
  receiveArgs: true,
});
project.addTask('bench:checker', {
  description: 'Compare check with kube-score and kubeconform; --check fails on a missed goal',
  exec: scriptWithArgs('bench/checker/run.ts'),
  receiveArgs: true,
});
project.addTask('test:all', {
  description: 'Run the checks that `npm test` leaves out, or only the named groups and parts; --help lists them',
  exec: scriptWithArgs('e2e/harness/all/run.ts'),
  receiveArgs: true,
});
project.addTask('corpus:fetch', {
  description: 'Fetch the public manifests, policies and histories that some parts of test:all read',
  exec: scriptWithArgs('e2e/harness/corpus/run.ts'),
  receiveArgs: true,
});
const allTests = addScheduledTests(project.github!, WORKFLOW_NODE);
const smokeTests = addSmokeTests(project.github!, WORKFLOW_NODE);
addPackageChecks(project.github!, WORKFLOW_NODE);
requireBeforeRelease(project.github!, [smokeTests, allTests]);

// --- releases -------------------------------------------------------------------------------------------------
// Users build the package from a clone, so the version is committed. projen would derive it from tags during a release,
// and reset it to 0.0.0 afterwards.
project.package.addVersion(VERSION);
const bump = project.tasks.tryFind('bump')!;
bump.description = 'Write the tag and the release notes of the committed version into dist/';
bump.reset(script('scripts/build/release-files.ts'));
const unbump = project.tasks.tryFind('unbump')!;
unbump.description = 'Does nothing, because a release does not change the version';
unbump.reset();
// Only projen's own `bump` runs this package.
project.deps.removeDependency('commit-and-tag-version');
// projen skips these tasks after a commit named "chore(release):", but the workflow always reads their files.
for (const task of ['bump', 'release']) {
  project.tryFindObjectFile('.projen/tasks.json')!.addDeletionOverride(`tasks.${task}.condition`);
}
// Every slow test must have passed with this version, also those that GitHub's runners cannot run.
project.tasks.tryFind('release')!.prependExec(`${script('e2e/harness/all/run.ts')} --stale --check`);
// projen would compare with whatever a registry has under our name.
project.tasks.tryFind('compat')!.reset(script('e2e/package/release/compat.ts'));
project.addTask('test:packages', {
  description: 'Test the files in dist/ that a release publishes, without packing them again',
  steps: [
    { exec: script('e2e/package/release/same-tarball.ts') },
    { exec: `${script('e2e/package/user-start/run.ts')} tarball --packed` },
    { exec: `${script('e2e/package/python.ts')} --packed` },
  ],
});
publishTestedFiles(project.github!);

// --- Python ---------------------------------------------------------------------------------------------------
// Its package page and docstrings show the examples in Python; one that does not translate fails here.
const packagePython = project.tasks.tryFind('package:python')!;
packagePython.reset('jsii-rosetta extract --strict');
packagePython.exec(script('scripts/build/package-python.ts'));
project.gitignore.exclude('/examples/python/.venv/', '__pycache__/', '.pytest_cache/');

const real = (name: string, file: string, description: string) =>
  project.addTask(name, { description, exec: scriptWithArgs(file), receiveArgs: true });
real(
  'e2e:up',
  'e2e/harness/cluster/up.ts',
  'Start a whole Kubernetes, three nodes for each scenario at once; needs root, Linux and Go',
);
real('e2e:down', 'e2e/harness/cluster/down.ts', 'End the cluster that e2e:up has started');
real('e2e:kubectl', 'e2e/harness/cluster/kubectl.ts', 'kubectl in the cluster that e2e:up has started');
real(
  'test:e2e',
  'e2e/scenarios/runner/run.ts',
  'Run the scenarios on a whole Kubernetes, or on that of E2E_KUBECONFIG',
);
real(
  'test:smoke',
  'e2e/servers/smoke/run.ts',
  'Run every server class with its default image on the cluster of --kubeconfig',
);

project.tasks.tryFind('docgen')!.exec(script('scripts/docs/api-page.ts'));
project.addTask('package:plus-33', {
  description: 'Pack cdk8s-stateful-33, the same sources for apps with the cdk8s-plus of `cdk8s init`',
  exec: scriptWithArgs('scripts/build/package-plus-33.ts'),
  receiveArgs: true,
});

// --- examples, benchmarks and scripts are type-checked like the tests -----------------------------------------
const NAMING = ['examples', 'scripts', 'bench', 'e2e'];
for (const dir of NAMING) {
  // For editors, which look for the nearest one.
  const config = new javascript.TypescriptConfig(project, {
    fileName: `${dir}/tsconfig.json`,
    include: ['**/*.ts'],
    compilerOptions: { noEmit: true, rootDir: '..', paths: { 'cdk8s-stateful': ['../src'] } },
  });
  config.addExtends(project.tsconfig!);
}

// One program for the type check, which would read the sources and the peers once for each folder.
const EVERYTHING = 'tsconfig.check.json';
new javascript.TypescriptConfig(project, {
  fileName: EVERYTHING,
  include: ['.projenrc.ts', ...['projenrc', 'src', 'test', ...NAMING].map((dir) => `${dir}/**/*.ts`)],
  compilerOptions: {
    noEmit: true,
    declaration: false,
    rootDir: '.',
    isolatedModules: true,
    paths: { 'cdk8s-stateful': ['./src'] },
  },
}).addExtends(project.tsconfig!);

const SOURCES = ['.projenrc.ts', 'projenrc', 'src', 'test', ...NAMING];
project.addTask('lint', {
  description: 'Type-check and lint everything; `eslint` fixes the formatting',
  env: { ESLINT_USE_FLAT_CONFIG: 'false', NODE_NO_WARNINGS: '1' },
  steps: [
    { exec: `tsc --singleThreaded -p ${EVERYTHING}` },
    { exec: `eslint --max-warnings=0 --cache --cache-location=.cache/eslint --ext=.ts ${SOURCES.join(' ')}` },
  ],
});
project.testTask.reset(scriptWithArgs('scripts/test/run.ts'), { receiveArgs: true });
// `npm test` is meant to be quick, so the build adds all cases, coverage and `lint`. projen locks that task, hence the patch.
project
  .tryFindObjectFile('.projen/tasks.json')!
  .patch(
    JsonPatch.test('/tasks/build/steps/4/spawn', 'test'),
    JsonPatch.add('/tasks/build/steps/4/args', ['--coverage']),
    JsonPatch.add('/tasks/build/steps/4', { spawn: 'lint' }),
    JsonPatch.add('/tasks/build/env', { ALL_CASES: '1' }),
  );

// `lint` checks the types, so the tests only need them removed, which swc does much faster than ts-jest.
project.deps.removeDependency('ts-jest');
// jest cannot require an ES module, so swc also turns these packages into CommonJS.
const ES_MODULES = ['@exodus/bytes', 'commander', 'fast-check', 'pure-rand'].join('|');
project.jest!.config.transform = {
  '\\.ts$': ['@swc/jest', { jsc: { parser: { syntax: 'typescript' }, target: 'es2022' } }],
  [`/node_modules/(${ES_MODULES})/.+\\.js$`]: ['@swc/jest', { jsc: { target: 'es2022' } }],
};
project.jest!.config.transformIgnorePatterns = [`/node_modules/(?!(${ES_MODULES})/)`];

// Tests name the package like the examples do; without this they would read what the last build left in lib/.
project.tryFindObjectFile('test/tsconfig.json')!.addOverride('compilerOptions.paths', { 'cdk8s-stateful': ['../src'] });
const eslintrc = project.tryFindObjectFile('.eslintrc.json')!;
eslintrc.addOverride('settings.import/resolver.typescript.project', EVERYTHING);
eslintrc.addOverride('parserOptions.projectService', undefined);
eslintrc.addOverride('parserOptions.project', EVERYTHING);

// --- lint rules -----------------------------------------------------------------------------------------------
project.eslint?.addRules({
  '@typescript-eslint/no-unused-expressions': 'error',
  // The compiler finds these.
  'import/no-unresolved': 'off',
  'no-bitwise': 'off',
  'max-lines': ['error', { max: 560, skipBlankLines: true, skipComments: true }],
});
enforceLayers(project.eslint!, `cdk8s-plus-${PLUS}`);
// A test file holds a whole subject. Each of its `describe` blocks names its own fixtures.
project.eslint?.addOverride({
  files: ['*.test.ts'],
  rules: {
    'max-lines': ['error', { max: 1000, skipBlankLines: true, skipComments: true }],
    '@typescript-eslint/no-shadow': 'off',
  },
});

// projen's own shell takes a program that a signal has killed for a success, so a check that ran out of memory would pass.
project.tasks.shell = TaskShell.system();

project.synth();
