import * as fs from 'node:fs';
import * as path from 'node:path';
import { MINUTE, ROOT, expect, offline, run } from './processes';
import { followReadme } from './readme';

const EXAMPLE = path.join(ROOT, 'examples/platform-template');

function manifests(folder: string): Record<string, string> {
  const files = fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => fs.statSync(path.join(folder, file)).isFile())
    .sort();
  return Object.fromEntries(files.map((file) => [file, fs.readFileSync(path.join(folder, file), 'utf8')]));
}

/** Sets up the platform template with the commands of its README. */
export async function startPlatform(work: string, tarball: string): Promise<void> {
  const folder = await followReadme(work, 'examples/platform-template/README.md', tarball);
  expect(
    JSON.stringify(manifests(path.join(folder, 'dist'))) === JSON.stringify(manifests(path.join(EXAMPLE, 'dist'))),
    'the template writes other manifests than are committed',
  );

  const team = path.join(folder, 'teams/payments.ts');
  fs.writeFileSync(
    team,
    fs.readFileSync(team, 'utf8').replace("storageClassName: 'fast'", "storageClassName: 'local'"),
  );
  const { code, output } = await run(folder, offline(['npm', 'run', 'staging']), 3 * MINUTE);
  expect(
    code !== 0 && output.includes('acme/storage-class (error)'),
    `cdk8s synth takes a class that is not allowed: ${code}`,
    output,
  );
}
