import { execFileSync } from 'child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join, relative } from 'path';
import { scriptOutsidePod } from './script-text';

const SCRIPT = scriptOutsidePod('restore/restore-once.sh');

/** What the serving pod answers a new pod whose disk still has the file that an earlier pod downloaded. */
function answerToKeep(variables: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'restore-'));
  try {
    writeFileSync(join(folder, 'attempt-1'), 'abc source 2026-01-01 00:00 UTC\n');
    const env = {
      PATH: process.env.PATH,
      GATEWAY_INTERFACE: 'CGI/1.1',
      QUERY_STRING: 'keep-abc',
      ATTEMPT: '1',
      RESTORE_SOURCE: 'source',
      BACKUP_FILE: join(folder, 'data'),
      ...variables,
    };
    const output = execFileSync('sh', ['-c', SCRIPT.replace('/receipt/', `${folder}/`)], { env, encoding: 'utf8' });
    return output.split('\r\n\r\n')[1];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test('the restore pod tells a server pod to keep a backup file that it has already downloaded', () => {
  expect(answerToKeep({})).toBe('done\n');
});

test('when restoring from a running server, the restore pod makes a new copy instead of reusing a downloaded one, which may be outdated', () => {
  expect(answerToKeep({ ON_DEMAND: 'copy' })).toBe('wait Waiting for the copy.\n');
});

/** Runs `serve` with a stand-in for httpd, which prints its folder and then the file that it would serve. */
function served(temporaryFolder: string): { folder: string; content: string } {
  const pod = mkdtempSync(join(tmpdir(), 'restore-'));
  try {
    for (const name of ['tmp', 'shm']) mkdirSync(join(pod, name));
    writeFileSync(join(pod, 'attempt-1'), 'none source 2026-01-01 00:00 UTC\n');
    writeFileSync(join(pod, 'data'), 'the backup');
    writeFileSync(join(pod, 'httpd'), '#!/bin/sh\ndirname "$5"; find "$5" -maxdepth 1 -type l -exec cat {} +\n', {
      mode: 0o755,
    });
    const text = SCRIPT.replace('/receipt/', `${pod}/`)
      .replace('. /scripts/volume-lock.sh', 'lock_volume() { :; }')
      .replaceAll('/dev/shm', join(pod, 'shm'));
    const env = {
      PATH: `${pod}:${process.env.PATH}`,
      TMPDIR: join(pod, temporaryFolder),
      ATTEMPT: '1',
      BACKUP_FILE: join(pod, 'data'),
    };
    const output = execFileSync('sh', ['-c', text, 'script', 'serve', '8080'], { env, encoding: 'utf8' });
    const [, folder, content] = output.split('\n');
    return { folder: relative(pod, folder), content };
  } finally {
    rmSync(pod, { recursive: true });
  }
}

describe('the restore pod', () => {
  test('serves the backup from a temporary folder', () => {
    expect(served('tmp')).toEqual({ folder: 'tmp', content: 'the backup' });
  });

  test('serves the backup from shared memory if it cannot create a temporary folder', () => {
    expect(served('missing')).toEqual({ folder: 'shm', content: 'the backup' });
  });
});
