import * as fs from 'node:fs';
import * as path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { MINUTE, expect, offline, run, succeed } from './processes';
import { followReadme } from './readme';
import type * as examples from '../../../scripts/docs/synth-examples';

function manifests(folder: string): Record<string, string> {
  const files = fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => fs.statSync(path.join(folder, file)).isFile())
    .sort();
  return Object.fromEntries(files.map((file) => [file, fs.readFileSync(path.join(folder, file), 'utf8')]));
}

/** The manifests that the template declares in this checkout, by their paths below dist/. */
function declaredManifests(): Record<string, string> {
  // This module loads the built library, which may not exist before the package is packed.
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  const { synthTemplate }: typeof examples = require('../../../scripts/docs/synth-examples');
  const files = [...synthTemplate()].flatMap(([environment, texts]) =>
    [...texts].map(([file, text]) => [path.join(environment, file), text]),
  );
  return Object.fromEntries(files);
}

/** Sets up the platform template with the commands of its README. */
export async function startPlatform(work: string, tarball: string): Promise<void> {
  const { folder } = await followReadme(work, 'examples/platform-template/README.md', tarball);
  expect(
    isDeepStrictEqual(manifests(path.join(folder, 'dist')), declaredManifests()),
    'the installed template writes other manifests than it does in this checkout',
  );

  const added = await succeed(folder, ['sh', '-ec', 'git init --quiet && git add . && git ls-files'], MINUTE);
  expect(!added.includes('node_modules/'), 'Git does not ignore node_modules');
  expect(added.includes('platform/rules.js') && added.includes('dist/'), 'Git ignores the rules or dist/', added);

  const team = path.join(folder, 'teams/payments.ts');
  fs.writeFileSync(
    team,
    fs.readFileSync(team, 'utf8').replace("storageClassName: 'fast'", "storageClassName: 'local'"),
  );
  const { code, output } = await run(folder, offline(['npm', 'run', 'staging']), 3 * MINUTE);
  expect(
    code !== 0 && output.includes('error acme/storage-class'),
    `cdk8s synth takes a class that is not allowed: ${code}`,
    output,
  );
}
