import * as fs from 'node:fs';
import * as path from 'node:path';
import { parseAllDocuments } from 'yaml';
import { MINUTE, ROOT, expect, offline, succeed } from './processes';

const TEMPLATE = path.join(ROOT, 'node_modules/cdk8s-cli/templates/typescript-app');
/** Without this flag, every synth asks a registry for a newer cdk8s-cli. */
export const NO_UPGRADE_CHECK = '--check-upgrade=false';

/** Versions by package name. */
export type Versions = Readonly<Record<string, string>>;

function read(file: string): string {
  return fs.readFileSync(file, 'utf8');
}

/** The manifest of this package. */
export function ours(): { readonly devDependencies: Versions; readonly peerDependencies: Versions } {
  return JSON.parse(read(path.join(ROOT, 'package.json')));
}

/** The app's other dependencies, in the versions that this repository uses. */
export function current(plus: string): Versions {
  return Object.fromEntries(['cdk8s', plus, 'constructs'].map((name) => [name, ours().devDependencies[name]]));
}

/** Writes the app of `cdk8s init` with these packages. Packages that are already installed there are kept. */
export function createApp(
  app: string,
  tarball: string,
  name = 'cdk8s-stateful',
  versions = current('cdk8s-plus-28'),
): void {
  createPlainApp(app, { ...versions, [name]: `file:${tarball}` });
}

/** Writes the app of `cdk8s init` with only these dependencies. */
export function createPlainApp(app: string, dependencies: Versions): void {
  fs.mkdirSync(app, { recursive: true });
  for (const file of ['cdk8s.yaml', 'tsconfig.json', 'jest.config.js']) {
    fs.copyFileSync(path.join(TEMPLATE, file), path.join(app, file));
  }
  const manifest = JSON.parse(read(path.join(TEMPLATE, 'package.json')));
  manifest.name = 'user-start';
  manifest.dependencies = dependencies;
  manifest.devDependencies['cdk8s-cli'] = ours().devDependencies['cdk8s-cli'];
  fs.writeFileSync(path.join(app, 'package.json'), JSON.stringify(manifest, undefined, 2));
}

export async function install(app: string, ...packages: string[]): Promise<void> {
  await succeed(app, ['npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', ...packages], 10 * MINUTE);
}

/** Installs programs into a new folder. Without a package.json, npm would install into a parent folder that has one. */
export async function installTools(folder: string, ...packages: string[]): Promise<void> {
  fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync(path.join(folder, 'package.json'), '{}');
  await install(folder, ...packages);
}

/** The contents of the synthesized manifests, by file name. */
export function manifests(app: string): ReadonlyMap<string, string> {
  const dist = path.join(app, 'dist');
  const files = fs.existsSync(dist)
    ? fs
        .readdirSync(dist)
        .filter((file) => file.endsWith('.k8s.yaml'))
        .sort()
    : [];
  return new Map(files.map((file) => [file, read(path.join(dist, file))]));
}

/**
 * Checks that the test from `cdk8s init` passes after `npm test -- -u` has recorded its snapshot, as the README
 * describes, and that it then compares the manifests with that snapshot.
 */
export async function passOwnTest(app: string): Promise<void> {
  fs.copyFileSync(path.join(TEMPLATE, 'main.test.ts'), path.join(app, 'main.test.ts'));
  await succeed(app, offline(['npm', 'test', '--', '-u']), 3 * MINUTE);
  const output = await succeed(app, offline(['npm', 'test', '--', '--ci']), 3 * MINUTE);
  expect(/Snapshots: +1 passed/.test(output), 'the test of the app compares no snapshot', output);
}

/**
 * Asserts that the app has synthesized the StatefulSet and its related objects, and that `check` finds no error in
 * them.
 */
export async function expectSet(
  app: string,
  set: string,
  command: readonly string[] = ['npx', 'cdk8s-stateful'],
): Promise<void> {
  const objects: any[] = [...manifests(app).values()].flatMap((text) =>
    parseAllDocuments(text).map((document) => document.toJS()),
  );
  const listed = objects.map((o) => `${o.kind}/${o.metadata.name}`).join(' ');
  console.log(`  ${listed}`);
  const find = (kind: string) => objects.find((o) => o.kind === kind && o.metadata.name === set);
  for (const kind of ['StatefulSet', 'Service', 'PodDisruptionBudget']) {
    expect(find(kind), `no ${kind}/${set} among ${listed}`);
  }
  expect(find('Service').spec.clusterIP === 'None', `Service/${set} is not headless`);
  expect(find('StatefulSet').spec.serviceName === set, `StatefulSet/${set} names another Service`);
  const checked = await succeed(app, offline([...command, 'check', 'dist']), MINUTE);
  expect(/\b0 errors\b/.test(checked), 'check says nothing of errors', checked);
}
