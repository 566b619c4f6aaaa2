import { existsSync, readFileSync } from 'fs';
import { join, resolve } from 'path';

const ROOT = resolve(__dirname, '../../..');
const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));

const FILES = {
  tarball: { path: `dist/js/cdk8s-stateful@${version}.jsii.tgz`, task: 'package:js' },
  wheel: { path: `dist/python/cdk8s_stateful-${version}-py3-none-any.whl`, task: 'package:python' },
  sdist: { path: `dist/python/cdk8s_stateful-${version}.tar.gz`, task: 'package:python' },
} as const;

/**
 * The path of a file that a release publishes.
 *
 * @throws if it has not been packed
 */
export function packedFile(kind: keyof typeof FILES): string {
  const { path, task } = FILES[kind];
  if (!existsSync(join(ROOT, path))) throw new Error(`${path} is missing; run "npx projen ${task}" first`);
  return join(ROOT, path);
}
