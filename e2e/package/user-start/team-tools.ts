// A new app with the linter and the package managers of a team, as docs/reference/app-tools.md describes them.
import * as fs from 'node:fs';
import * as path from 'node:path';
import { expectSet, install, installTools, manifests } from './apps';
import { edit, expectBothCompilers, initApp, write } from './new-app';
import { MINUTE, expect, offline, run, succeed } from './processes';
import { JEST_TRANSFORM } from '../../../scripts/build/app-toolchain';
import { pageBlock } from '../../scenarios/servers/faults/page-commands';

const PAGE = '../reference/app-tools.md';

export interface PackageManager {
  readonly command: string;
  /** The package of npm that has the command. */
  readonly from: string;
  /** The block of the page that comes before the install. */
  readonly preparation?: string;
  readonly installOptions?: string;
}

export const PACKAGE_MANAGERS: Readonly<Record<string, PackageManager>> = {
  'pnpm': { command: 'pnpm', from: 'pnpm@12.31.0' },
  // On a busy machine, Yarn 1 takes slow unpacking for a timeout.
  'Yarn 1': { command: 'yarn', from: 'yarn@1.22.22', installOptions: '--ignore-engines --network-timeout 600000' },
  'Yarn 4': { command: 'yarn', from: '@yarnpkg/cli-dist@4.19.0', preparation: 'yarn' },
};

/** Adds the tools that load the API of the compiler to an installed app, and runs each. */
export async function addTools(app: string): Promise<void> {
  await succeed(app, ['sh', '-ec', pageBlock(PAGE, 'eslint')], 10 * MINUTE);
  write(app, 'careless.ts', 'export const anything: any = 1;\n');
  const { code, output } = await run(app, offline(['npx', 'eslint', 'careless.ts']), 3 * MINUTE);
  expect(code === 1 && output.includes('no-explicit-any'), `ESLint exited with ${code} for an any`, output);

  await install(app, '--save-dev', 'ts-node@10', 'ts-jest@29');
  await succeed(app, offline(['npx', 'ts-node', 'main.ts']), 3 * MINUTE);
  await expectSet(app, 'alerts');
  edit(app, 'jest.config.js', JEST_TRANSFORM, '"ts-jest"');
  const tested = await succeed(app, offline(['npm', 'test']), 3 * MINUTE);
  expect(/Snapshots: +1 passed/.test(tested), 'ts-jest compares no snapshot', tested);
  await expectBothCompilers(app);
}

/** Installs and builds a new app with another package manager, and returns its manifests. */
export async function buildWith(work: string, manager: PackageManager, tarball: string): Promise<string> {
  const [tools, app] = ['tools', 'my-app'].map((name) => path.join(work, name));
  await installTools(tools, manager.from);
  await initApp(app, tarball);

  // Yarn has its own default for the registry.
  const registry = (await succeed(app, ['npm', 'config', 'get', 'registry'], MINUTE)).trim();
  const variables = [`YARN_NPM_REGISTRY_SERVER=${registry}`, `npm_config_registry=${registry}`];
  // With CI set, pnpm and Yarn 4 would refuse to write a first lock file.
  const shell = (line: string) => [
    ...['env', '-u', 'CI', 'YARN_ENABLE_TELEMETRY=0', ...variables],
    ...['sh', '-ec', `PATH="$0:$PATH"\n${line}`, path.join(tools, 'node_modules/.bin')],
  ];
  if (manager.preparation) await succeed(app, shell(pageBlock(PAGE, manager.preparation)), MINUTE);
  await succeed(app, shell(`${manager.command} install ${manager.installOptions ?? ''}`), 15 * MINUTE);
  const built = await succeed(app, offline(shell(`${manager.command} run build`)), 5 * MINUTE);
  expect(/Snapshots: +1 passed/.test(built) && built.includes('0 errors, 0 warnings'), 'the build skips a step', built);
  await expectBothCompilers(app);
  expect(!fs.existsSync(path.join(app, 'package-lock.json')), 'npm has installed the app');
  return [...manifests(app).values()].join('---\n');
}
