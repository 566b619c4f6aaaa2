/**
 * Runs `npm test` on an imitation of macOS: without the programs and the options that only Linux has, and with a
 * temporary folder behind a symbolic link. The kernel, the file system and the shells are still those of Linux.
 */
import { match } from 'node:assert';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { MINUTE, ROOT, succeed } from './user-start/processes';
import { workFolder } from './user-start/work-folder';
import { slowTest } from '../harness/slow-test';

const PROGRAMS = '/usr/bin';
const MISSING = ['flock', 'getent', 'nproc', 'setsid', 'sha256sum', 'shuf', 'tac', 'timeout', 'unshare'];
/** The options of GNU's programs that those of macOS lack, or read differently. */
const GNU_OPTIONS: Readonly<Record<string, string>> = { date: '-d', grep: '-P', sed: '-i', stat: '-c' };

function withoutOption(name: string, option: string): string {
  return `#!/bin/sh
for each; do [ "$each" != ${option} ] || { echo '${name}: illegal option ${option}' >&2; exit 1; }; done
exec ${PROGRAMS}/${name} "$@"
`;
}

function writePrograms(bin: string): void {
  fs.mkdirSync(bin);
  const programs = new Map(fs.readdirSync(PROGRAMS).map((name) => [name, path.join(PROGRAMS, name)]));
  for (const name of ['node', 'npm', 'npx']) programs.set(name, path.join(path.dirname(process.execPath), name));
  for (const name of MISSING) programs.delete(name);
  for (const [name, program] of programs) {
    const option = GNU_OPTIONS[name];
    if (option === undefined) fs.symlinkSync(program, path.join(bin, name));
    else fs.writeFileSync(path.join(bin, name), withoutOption(name, option), { mode: 0o755 });
  }
}

slowTest('npm test passes with the tools of macOS, and says what it has left out', async () => {
  const work = workFolder('macos');
  const [bin, temporary, link, preload] = ['bin', 'private', 'tmp', 'darwin.js'].map((name) => path.join(work, name));
  writePrograms(bin);
  fs.mkdirSync(temporary);
  fs.symlinkSync(temporary, link);
  fs.writeFileSync(preload, "require('os').type = () => 'Darwin';\n");
  const variables = [`PATH=${bin}`, `TMPDIR=${link}/`, `NODE_OPTIONS=--require "${preload}"`];
  const output = await succeed(ROOT, ['env', ...variables, 'npm', 'test'], 40 * MINUTE);
  match(output, /were left out, because they need Linux/);
  console.log(`  ${output.match(/^Tests: .*/m)}`);
});
