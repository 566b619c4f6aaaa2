import { CDK8S_APP } from './cdk8s-app';
import { NAMESPACE, chartModule, createSecretCommand } from './example';
import { RENOVATE_CONFIG } from './renovate';
import { type Template, type TemplateServer, isServer } from './server';
import { REHEARSE_SCRIPT, workloadModule } from './workload';
import { manualPage } from '../../text/manual';

/** The fields of this library's package.json that a generated app needs. */
export interface Library {
  readonly name: string;
  readonly version: string;
  readonly peerDependencies: Readonly<Record<string, string>>;
}

export interface AppFile {
  /** The path relative to the app's folder, with forward slashes. */
  readonly fileName: string;
  readonly text: string;
}

/** The parameters from which an app is generated. */
export interface AppPlan {
  /** The name of the app's npm package, its chart and its manifest file. */
  readonly name: string;
  readonly server: Template;
  readonly library: Library;
  /** Where npm takes the library from: a version, a path or a repository. */
  readonly from: string;
}

/** Matches Git dependencies, which npm 12 installs only if `allow-git` permits it. */
const FROM_GIT = /^(git[+:@]|github:|gitlab:|bitbucket:|ssh:|[\w-]+\/[\w.-]+(#|$))|\.git(#|$)/;

const TEST = 'names, Services, volumes, PodDisruptionBudgets and start order stay the same';

const TEST_OUTDIR = `// Importing main.ts synthesizes the app. In a test, that must not overwrite dist/.
// With this directory, a CoreDnsPatch does not write its files either.
process.env.CDK8S_OUTDIR = 'node_modules/.cache/test-dist';
`;

/**
 * The lines of .gitignore. The guides tell users to save the two YAML files, which can contain Secrets.
 *
 * Nothing emits JavaScript, so every such file is the user's own. `dist/` is committed, so that `diff --git` has
 * something to compare with.
 */
const IGNORED = ['node_modules', 'tsconfig.tsbuildinfo', 'running.yaml', 'helm-records.yaml'];

/** The lines of .gitattributes. */
export const GIT_ATTRIBUTES = [
  // Git for Windows would give CRLF to the scripts and settings that an app reads into its manifests.
  { line: '* text=auto eol=lf', purpose: 'get the same manifests on Windows' },
  // Most lines of these files are our scripts.
  { line: 'dist/** linguist-generated gitlab-generated', purpose: 'fold dist/ in pull requests' },
];

export const WORKFLOW_FILE = '.github/workflows/ci.yml';
export const RENOVATE_FILE = 'renovate.json';
export const PNPM_FILE = 'pnpm-workspace.yaml';

/** The files of an app: those of `cdk8s init`, with a server in the chart and our rules in every synth. */
export function appFiles(plan: AppPlan): AppFile[] {
  const { library, from } = plan;
  const files: Record<string, string> = {
    'main.ts': main(plan),
    'main.test.ts': test(library.name),
    '__snapshots__/main.test.ts.snap': snapshot(plan.server),
    'package.json': manifest(plan),
    'cdk8s.yaml': CDK8S_APP['cdk8s.yaml'],
    'tsconfig.json': CDK8S_APP['tsconfig.json'],
    'jest.config.js': `${TEST_OUTDIR}\n${CDK8S_APP['jest.config.js']}`,
    [PNPM_FILE]: CDK8S_APP[PNPM_FILE],
    '.gitignore': IGNORED.map((line) => `${line}\n`).join(''),
    '.gitattributes': GIT_ATTRIBUTES.map(({ line }) => `${line}\n`).join(''),
    [WORKFLOW_FILE]: workflowFor(),
    // Its rules find only the versions of server classes.
    ...(isServer(plan.server) && { [RENOVATE_FILE]: RENOVATE_CONFIG }),
    'help': nextSteps(plan),
    ...(FROM_GIT.test(from) ? { '.npmrc': 'allow-git=root\n' } : {}),
  };
  return Object.entries(files).map(([fileName, text]) => ({ fileName, text }));
}

function main({ name, server, library }: AppPlan): string {
  const module = isServer(server) ? serverModule(server, library) : workloadModule(library.name, plusOf(library));
  return `${module}\nconst app = new App();\nnew MyChart(app, '${name}');\napp.synth();\n`;
}

/** The package of cdk8s-plus that this build of the library is compiled against. */
function plusOf({ peerDependencies }: Library): string {
  return Object.keys(peerDependencies).find((name) => name.startsWith('cdk8s-plus-'))!;
}

function serverModule(server: TemplateServer, library: Library): string {
  const page = manualPage(`software/${server.id}.md`);
  const comment = `/**\n * ${server.about}.\n *\n * All settings, and how to change them: ${page}\n */\n`;
  return chartModule(server, {
    packageName: library.name,
    plusName: plusOf(library),
    cdk8s: 'App, Chart',
    comment,
  }).replace(/^( *)version: /m, (line, indent) => `${indent}// renovate: image=${server.repository}\n${line}`);
}

function test(packageName: string): string {
  const imports = [
    "import { Testing } from 'cdk8s';",
    `import { IdentitySnapshot } from '${packageName}';`,
    "import { MyChart } from './main';",
  ];
  return `${imports.join('\n')}

test('${TEST}', () => {
  const chart = new MyChart(Testing.app(), 'test-chart');
  expect(IdentitySnapshot.complete(chart).text).toMatchSnapshot();
});
`;
}

/** The snapshot file in Jest's format, so that even the first test run has something to compare with, also in CI. */
function snapshot({ identities }: Template): string {
  const escaped = (text: string) => text.replace(/[\\`]|\$\{/g, '\\$&');
  return [
    '// Jest Snapshot v1, https://jestjs.io/docs/snapshot-testing\n',
    `exports[\`${TEST} 1\`] = \`\n"${escaped(identities)}"\n\`;\n`,
  ].join('\n');
}

function manifest({ name, server, library, from }: AppPlan): string {
  const { devDependencies, allowScripts, ...rest } = JSON.parse(CDK8S_APP['package.json']);
  const dependencies = Object.fromEntries(
    Object.entries({ ...library.peerDependencies, [library.name]: from }).sort(([a], [b]) => (a < b ? -1 : 1)),
  );
  const scripts = isServer(server) ? rest.scripts : { ...rest.scripts, rehearse: REHEARSE_SCRIPT };
  return `${JSON.stringify({ ...rest, name, scripts, dependencies, devDependencies, allowScripts }, undefined, 2)}\n`;
}

/**
 * The GitHub Actions workflow that docs/guides/ci.md shows.
 *
 * @param below the app and its path in the repository, unless it is at the root
 */
export function workflowFor(below?: { readonly name: string; readonly directory: string }): string {
  if (below === undefined) return `name: ci\n${WORKFLOW}`;
  const defaults = `defaults:\n  run: { working-directory: ${JSON.stringify(below.directory)} }\n`;
  return `name: ${JSON.stringify(below.name)}\n${defaults}${WORKFLOW}`;
}

const WORKFLOW = `\
on:
  push: { branches: [main] }
  pull_request:
permissions:
  contents: read
jobs:
  manifests:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7.0.1
        with: { fetch-depth: 0 }
      - uses: actions/setup-node@v7.2.0
        with: { node-version: 26 }
      - run: npm ci
      - run: npm run build
      - run: npx cdk8s-stateful check dist/ --format github --require-build
      - name: dist/ is committed and up to date
        run: git add --intent-to-add dist/ && git diff --exit-code --stat dist/
      - name: the update puts no data at risk
        if: \${{ !github.event.created }} # the first push has nothing to compare with
        env:
          BASE: \${{ github.event_name == 'push' && github.event.before || 'HEAD^' }}
        run: npx cdk8s-stateful diff --git "$BASE" dist/ --require-build
`;

/** The commands to run after `init`, each with a description. */
export function nextSteps({ name, server, from }: AppPlan): string {
  const createSecret = isServer(server) ? createSecretCommand(server) : undefined;
  const steps: ReadonlyArray<readonly [command: string, does: string]> = [
    [
      'npm install',
      FROM_GIT.test(from)
        ? 'takes a few minutes, because npm builds the library from git'
        : 'installs cdk8s, jest and the library',
    ],
    ['npm test', 'compares names, volumes and start order with the snapshot'],
    ['npm run synth', `checks the manifests and writes dist/${name}.k8s.yaml; commit that too`],
    ...(isServer(server)
      ? []
      : [['npm run rehearse -- --context NAME', 'tries restarts on a throwaway cluster, such as kind'] as const]),
    [`kubectl create namespace ${NAMESPACE}`, 'if it does not exist yet'],
    ...(createSecret === undefined ? [] : [[createSecret, ''] as const]),
    ['kubectl apply -f dist/', `starts ${server.title}`],
  ];
  const width = Math.max(...steps.filter(([, does]) => does !== '').map(([command]) => command.length));
  return steps.map(([command, does]) => `  ${does === '' ? command : `${command.padEnd(width)}   ${does}`}\n`).join('');
}
