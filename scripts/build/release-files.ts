// Writes the files from which the release workflow takes the version, the tag and the release notes.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const ROOT = resolve(__dirname, '../..');

/** The content of each file, by its name in dist/. Throws unless the changelog begins with this version. */
export function releaseFiles(version: string, changelog: string): Record<string, string> {
  const [, newestSection = ''] = changelog.split(/^## /m);
  const [heading, ...notes] = newestSection.split('\n');
  if (heading !== version) throw new Error(`the first section of CHANGELOG.md must be "## ${version}"`);
  return { 'version.txt': version, 'releasetag.txt': `v${version}`, 'changelog.md': `${notes.join('\n').trim()}\n` };
}

if (require.main === module) {
  const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');
  const files = releaseFiles(JSON.parse(read('package.json')).version, read('CHANGELOG.md'));
  mkdirSync(join(ROOT, 'dist'), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(ROOT, 'dist', name), text);
}
