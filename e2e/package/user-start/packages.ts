import * as fs from 'node:fs';
import * as path from 'node:path';
import { MINUTE, ROOT, expect, succeed } from './processes';

/** Catches files that are packed by mistake. */
const LIMIT = 4_050_000;

function packed(work: string, name: string): string {
  const { version } = JSON.parse(fs.readFileSync(path.join(ROOT, 'package.json'), 'utf8'));
  const tarball = fs.readdirSync(work).find((file) => file === `${name}-${version}.tgz`);
  expect(tarball !== undefined, `${work} has no tarball of ${name}`);
  const { size } = fs.statSync(path.join(work, tarball));
  console.log(`  ${tarball}: ${size} bytes`);
  expect(size < LIMIT, `${tarball} has ${size} bytes, more than the limit of ${LIMIT}`);
  return path.join(work, tarball);
}

/** Packs this package with `npm pack` as a user would, which also builds it. */
export async function pack(work: string): Promise<string> {
  await succeed(ROOT, ['npm', 'pack', '--pack-destination', work], 10 * MINUTE);
  return packed(work, 'cdk8s-stateful');
}

/** Packs the package for the cdk8s-plus of `cdk8s init`. */
export async function packNext(work: string): Promise<string> {
  await succeed(ROOT, ['npx', 'projen', 'package:plus-33', work], 10 * MINUTE);
  return packed(work, 'cdk8s-stateful-33');
}

/**
 * Creates a repository with the files that would be committed now, because an install from Git sees only committed
 * files.
 */
export async function repository(work: string): Promise<string> {
  const copy = path.join(work, 'repository');
  const git = (...args: string[]) => succeed(copy, ['git', ...args], MINUTE);
  const listed = await succeed(ROOT, ['git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard'], MINUTE);
  for (const file of listed.split('\0').filter((name) => name !== '' && fs.existsSync(path.join(ROOT, name)))) {
    fs.cpSync(path.join(ROOT, file), path.join(copy, file));
  }
  await git('init', '--quiet');
  await git('add', '--all');
  await git('commit', '--quiet', '--message', 'the tree as it is');
  return `git+file://${copy}`;
}
