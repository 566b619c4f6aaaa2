/**
 * Writes `cdk8s-stateful-33`, the package for apps with the cdk8s-plus that `cdk8s init` gives: the same sources compiled
 * against its types.
 *
 * The tarball goes into dist/js, or into the folder that is named.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { bundledFolders, ignoreUnusedFiles } from './bundled-dependencies';
import { finishPackage } from './chunks';

const ROOT = resolve(__dirname, '../..');
const PACKAGE = 'cdk8s-stateful';
const PUBLISHED = 'cdk8s-plus-28';
const NEXT = 'cdk8s-plus-33';
/** The oldest that the suite passes with. */
const PEER = '^2.3.5';
/** What cdk8s-plus-33 declares for every pod by itself, and jsii lets nobody declare again; the older line lacks it. */
const INHERITED =
  /\n {2}\/\*\*(?:(?!\*\/)[^])*\*\/\n {2}readonly (?:enableServiceLinks|shareProcessNamespace)\?: boolean;\n/g;
/** Below the repository, where compilers find what is installed there. */
const WORK = join(ROOT, 'dist/plus-33');

const read = (file: string) => readFileSync(join(ROOT, file), 'utf8');

/** What npm, jsii and compilers read. Only names differ. */
function manifest(): object {
  const {
    name,
    peerDependencies: { cdk8s, constructs },
    jsii,
    ...rest
  } = JSON.parse(read('package.json'));
  // Of the repository alone: nothing is built or tested in this package.
  for (const field of ['scripts', 'devDependencies', 'overrides', 'jest', '//']) delete rest[field];
  const { python } = jsii.targets;
  return {
    ...rest,
    name: `${name}-33`,
    peerDependencies: { cdk8s, constructs, [NEXT]: PEER },
    jsii: {
      ...jsii,
      targets: { python: { distName: `${python.distName}-33`, module: `${python.module}_33` } },
    },
  };
}

function run(command: string, args: readonly string[], cwd: string): void {
  const { status, error } = spawnSync(command, args, { cwd, stdio: 'inherit' });
  if (error) throw error;
  if (status !== 0) throw new Error(`${command} ${args.join(' ')} exited with ${status}`);
}

function writeSources(): void {
  rmSync(WORK, { recursive: true, force: true });
  cpSync(join(ROOT, 'src'), join(WORK, 'src'), { recursive: true });
  for (const name of readdirSync(join(WORK, 'src'), { recursive: true, encoding: 'utf8' }).filter((file) =>
    file.endsWith('.ts'),
  )) {
    const file = join(WORK, 'src', name);
    const text = readFileSync(file, 'utf8');
    writeFileSync(
      file,
      text.replaceAll(PUBLISHED, NEXT).replace(`node_modules/${PACKAGE}/`, `node_modules/${PACKAGE}-33/`),
    );
  }
  const props = join(WORK, 'src/workload/stateful-workload-props.ts');
  writeFileSync(props, readFileSync(props, 'utf8').replace(INHERITED, ''));
  for (const file of ['tsconfig.json', 'API.md', 'CHANGELOG.md', 'LICENSE', 'SECURITY.md', 'assets', 'bin', 'docs']) {
    cpSync(join(ROOT, file), join(WORK, file), { recursive: true });
  }
  // Links lead from the root of the repository, as in every README of a package.
  writeFileSync(join(WORK, 'README.md'), read('docs/plus-33.md').replaceAll('](../', ']('));
  writeFileSync(join(WORK, 'package.json'), JSON.stringify(manifest(), undefined, 2));
}

/** npm packs them only from the node_modules of the package itself. */
function copyBundledDependencies(): void {
  for (const folder of bundledFolders(ROOT)) {
    cpSync(join(ROOT, folder), join(WORK, folder), { recursive: true });
    ignoreUnusedFiles(join(WORK, folder));
  }
}

async function main(destination: string): Promise<void> {
  writeSources();
  copyBundledDependencies();
  run(process.execPath, [require.resolve('./jsii.js'), '--silence-warnings=reserved-word'], WORK);
  await finishPackage(WORK);
  mkdirSync(destination, { recursive: true });
  run('npm', ['pack', '--pack-destination', destination], WORK);
  rmSync(WORK, { recursive: true });
  console.log(
    readdirSync(destination)
      .filter((file) => file.startsWith(`${PACKAGE}-33`))
      .map((file) => join(destination, file))
      .join('\n'),
  );
}

if (require.main === module) void main(resolve(process.argv[2] ?? join(ROOT, 'dist/js')));
