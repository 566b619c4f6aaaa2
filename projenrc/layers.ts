import { javascript } from 'projen';

/** A folder of `src`, and the folders or files of `src` that it may import besides its own. */
type AllowedImports = Record<string, readonly string[]>;

const FOUNDATION = ['text', 'facts', 'model', 'rules'];
const CHECK_LOGIC = ['check/engine', 'check/reports'];
/** The folders of `diff`. Each imports only those that come before it. */
const DIFF_FOLDERS = [
  'changes',
  'manifests',
  'data',
  'results',
  'pods',
  'apply',
  'stateful-sets',
  'other-workloads',
  'claims',
  'services',
  'network-policies',
  'budgets',
  'server-classes',
  'dns',
  'gitops',
  'reports',
  'builds',
  'copies',
  'pipeline',
];
const DIFF_LOGIC = DIFF_FOLDERS.map((folder) => `diff/${folder}`);
const REHEARSAL_IMPORTS = [...FOUNDATION, ...CHECK_LOGIC, 'workload/snapshots/blocks'];

/** Each folder imports only folders that come before it. `adopt` runs programs, so it may import the whole library. */
const TOP_LEVEL: AllowedImports = {
  text: [],
  facts: ['text'],
  model: ['text', 'facts'],
  io: ['text', 'model'],
  rules: ['text', 'facts', 'model'],
  workload: [...FOUNDATION, 'io'],
  servers: [...FOUNDATION, 'io', 'workload'],
  dns: [...FOUNDATION, 'io', 'workload'],
  check: [...FOUNDATION, 'io'],
  diff: [...FOUNDATION, 'io', 'check'],
  adopt: [...FOUNDATION, 'workload', 'check', 'diff', 'index.ts'],
  // The commands import no construct, so that only `adopt` pays for loading cdk8s.
  cli: [...FOUNDATION, 'io', 'dns/advice', ...CHECK_LOGIC, ...DIFF_LOGIC, 'adopt/index.ts', 'rehearse'],
};

/** The folders of `workload`. Each imports only those that come before it. */
const WORKLOAD_FOLDERS = [
  'values',
  'stages',
  'props',
  'defaults',
  'identity',
  'claims',
  'pod',
  'services',
  'jobs',
  'budget',
  'stateful-set',
  'snapshots',
  'fast-app',
];

/** The folders of `servers/private`. Each imports only those that come before it. */
const SERVER_FOLDERS = [
  'tokens',
  'definition',
  'schedules',
  'buckets',
  'validation',
  'core',
  'helpers',
  'clients',
  'backups',
  'restores',
  'databases',
  'metrics',
  'kafka',
  'mysql',
  'nats',
  'postgres',
  'redis',
];

/** These files are pure too. They turn a plain model into a part of a manifest. */
const SPEC_FILES = 'src/workload/**/*-spec.ts';

/** These folders are pure. A subfolder among them may import less than the folder that contains it. */
const PURE_SUBFOLDERS: AllowedImports = {
  'model/identity': [],
  'model/corefile': [],
  'model/values': ['text', 'facts', 'model/identity'],
  'model/yaml': ['text', 'model/values'],
  'model/secrets': ['text', 'model/values'],
  'model/objects': ['text', 'facts', 'model/identity', 'model/corefile', 'model/values'],
  'model/paths': ['facts', 'model/objects', 'model/values'],
  'model/dns-keys': ['model/corefile', 'model/objects', 'model/values', 'model/yaml'],
  'rules/readers': ['text', 'facts', 'model'],
  'rules/fields': ['text', 'model', 'rules/readers'],
  'rules/runner': [
    'text',
    'model',
    'rules/readers',
    'rules/fields',
    'rules/rule.ts',
    'rules/finding.ts',
    'rules/details.ts',
  ],
  'workload/snapshots/blocks': ['model'],
  'rehearse': REHEARSAL_IMPORTS,
  'dns/advice': [
    'model/corefile',
    'model/identity',
    'model/objects/hosts/cluster-dns-config.ts',
    'model/objects/storage/keep-annotations.ts',
    'model/dns-keys',
    'model/values/json.ts',
  ],
  'cli/templates': ['text'],
  'cli/registry': ['text', 'facts', 'model'],
  ...eachImports(CHECK_LOGIC, ['text', 'model', 'rules']),
  ...eachImportsEarlier(DIFF_LOGIC, [...FOUNDATION, ...CHECK_LOGIC, 'diff/manifest-change.ts']),
};

const FORBIDDEN_IMPORTS = [
  ...noLaterFolders('workload', WORKLOAD_FOLDERS),
  ...noLaterFolders('servers/private', SERVER_FOLDERS),
  {
    target: ['./scripts', './projenrc'],
    from: ['./e2e', './test', './bench'],
    message: 'Tests use the build and the generators, never the other way round.',
  },
  {
    target: [
      './src/rules/!(engine).ts',
      './src/rules/{constraints,identity,ordering,storage,disruption,pod,dns,startup}/**',
    ],
    from: './src/rules/runner',
    message: 'A rule must not depend on the runner. Only engine.ts imports both.',
  },
  {
    target: './src/rules',
    from: ['./src/model/yaml', './src/model/secrets'],
    message: 'Rules read parsed objects with their real values.',
  },
  {
    target: './src/{workload,dns,check,diff}/*/**/*.ts',
    from: [
      './src/workload/{fast-app/fast-app,snapshots/identity-snapshot,budget/pod-disruption-budget,stateful-workload}.ts',
      './src/{dns,check,diff}/{core-dns-patch,manifest-assertions,manifest-checker,manifest-diff,manifest-validation}.ts',
    ],
    message: 'Internals may import public props and values, but not the classes that are built from them.',
  },
];

/** Forbids each of the folders in `parent` to import one that comes after it. */
function noLaterFolders(parent: string, folders: readonly string[]) {
  return folders.slice(0, -1).map((folder, index) => ({
    target: `./src/${parent}/${folder}`,
    from: folders.slice(index + 1).map((later) => `./src/${parent}/${later}`),
    message: `A folder of ${parent} imports only those that come before it in projenrc/layers.ts.`,
  }));
}

/** The folders may import each other, and `imports`. */
function eachImports(folders: readonly string[], imports: readonly string[]): AllowedImports {
  return Object.fromEntries(folders.map((folder) => [folder, [...folders, ...imports]]));
}

/** Each folder may import the folders before it, and `imports`. */
function eachImportsEarlier(folders: readonly string[], imports: readonly string[]): AllowedImports {
  return Object.fromEntries(folders.map((folder, index) => [folder, [...folders.slice(0, index), ...imports]]));
}

/** Makes the linter enforce the layers that ARCHITECTURE.md describes. */
export function enforceLayers(eslint: javascript.Eslint, plusPackage: string): void {
  const zones = Object.entries({ ...TOP_LEVEL, ...PURE_SUBFOLDERS }).map(([folder, imports]) => ({
    target: `./src/${folder}`,
    from: './src',
    except: [...new Set([folder, ...imports])].map((path) => `./${path}`),
    message: `See projenrc/layers.ts for what ${folder} may import.`,
  }));
  eslint.addRules({ 'import/no-restricted-paths': ['error', { zones: [...zones, ...FORBIDDEN_IMPORTS] }] });
  enforcePurity(eslint, plusPackage);
  enforcePodPlaces(eslint);
}

/** Code that spells out the pod template of a CronJob has its own list of workloads, and such lists drift apart. */
function enforcePodPlaces(eslint: javascript.Eslint): void {
  const selector = 'Identifier[name="jobTemplate"], Literal[value=/jobTemplate/]';
  const message = 'Ask model/objects/pod-places.ts where the pods of a workload are.';
  eslint.addOverride({
    files: ['src/rules/**/*.ts', 'src/diff/**/*.ts'],
    rules: { 'no-restricted-syntax': ['error', { selector, message }] },
  });
}

/** Pure code gives the same bytes for the same input, so it uses no constructs, files, clock or randomness. */
function enforcePurity(eslint: javascript.Eslint, plusPackage: string): void {
  const constructs = ['cdk8s', plusPackage, 'constructs'];
  const system = ['fs', 'path', 'os', 'process', 'child_process', 'node:fs', 'node:crypto'];
  const allButHashes = { name: 'crypto', allowImportNames: ['createHash'] };
  const globals = ['process', 'Date', 'performance', 'setTimeout', 'setInterval', 'fetch', 'require'];
  eslint.addOverride({
    files: [...[...FOUNDATION, ...Object.keys(PURE_SUBFOLDERS)].map((folder) => `src/${folder}/**/*.ts`), SPEC_FILES],
    rules: {
      'no-restricted-imports': ['error', { paths: [...constructs, ...system, allButHashes] }],
      'no-restricted-globals': ['error', ...globals],
      'no-restricted-properties': ['error', { object: 'Math', property: 'random' }],
    },
  });
}
