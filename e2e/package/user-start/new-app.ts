import * as fs from 'node:fs';
import * as path from 'node:path';
import { MINUTE, expect, offline, succeed } from './processes';

/** Writes the app of `init workload` with the command in a tarball, and puts that tarball into the app. */
export async function initApp(app: string, tarball: string): Promise<void> {
  const unpacked = `${app}-command`;
  fs.mkdirSync(unpacked, { recursive: true });
  await succeed(unpacked, ['tar', '-xf', tarball], MINUTE);
  await succeed(unpacked, ['node', 'package/bin/cdk8s-stateful', 'init', 'workload', '--out', app], MINUTE);
  fs.copyFileSync(tarball, path.join(app, path.basename(tarball)));
}

/** Copies an installed app without its packages and its manifests, and commits it. */
export async function committedCopy(app: string, copy: string): Promise<void> {
  const isSource = (file: string) => !['node_modules', 'dist'].includes(path.relative(app, file));
  fs.cpSync(app, copy, { recursive: true, filter: isSource });
  fs.symlinkSync(path.join(app, 'node_modules'), path.join(copy, 'node_modules'));
  await succeed(copy, ['git', 'init', '--quiet', '--initial-branch', 'main'], MINUTE);
  await synthAndCommit(copy);
}

export async function synthAndCommit(app: string): Promise<void> {
  await succeed(app, offline(['npm', 'run', 'synth']), 3 * MINUTE);
  await commit(app);
}

export async function commit(app: string): Promise<void> {
  await succeed(app, ['sh', '-ec', 'git add . && git commit --quiet --message change'], MINUTE);
}

export function write(app: string, file: string, text: string): void {
  fs.mkdirSync(path.dirname(path.join(app, file)), { recursive: true });
  fs.writeFileSync(path.join(app, file), text);
}

export function edit(app: string, file: string, from: string | RegExp, to: string): void {
  const before = fs.readFileSync(path.join(app, file), 'utf8');
  const after = before.replace(from, () => to);
  expect(after !== before, `${file} does not contain ${from}`, before);
  write(app, file, after);
}

/** The synth checks the types with TypeScript 7, and other tools get the API of version 6. */
export async function expectBothCompilers(app: string): Promise<void> {
  // An npm script finds this file, whichever package manager has written it.
  const command = await succeed(app, ['node_modules/.bin/tsc', '--version'], MINUTE);
  expect(command.startsWith('Version 7.'), 'tsc is not TypeScript 7', command);
  const api = await succeed(app, ['node', '-p', "typeof require('typescript').createProgram"], MINUTE);
  expect(api.trim() === 'function', 'the package typescript lacks the API of the compiler', api);
}
