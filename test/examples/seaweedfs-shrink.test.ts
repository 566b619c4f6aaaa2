import { spawnSync } from 'child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { describeOnLinux } from '../on-linux';

const SCRIPT = readFileSync(join(__dirname, '../../examples/seaweedfs/shrink.sh'), 'utf8');

/** Answers for the servers that have a file in the folder `servers`, and fails for the others. */
const WGET = `timeout() { shift; "$@"; }
wget() { cat "servers/$(echo "$3" | cut -d/ -f3)" > "$2"; }`;

/** The IDs of the volumes of each server that answers. */
type Servers = Record<string, number[]>;

function checkDisk(files: string[], servers: Servers) {
  const folder = mkdtempSync(join(tmpdir(), 'shrink-'));
  try {
    for (const name of ['data', 'servers']) mkdirSync(join(folder, name));
    for (const file of files) writeFileSync(join(folder, 'data', file), '');
    for (const [server, ids] of Object.entries(servers)) {
      writeFileSync(join(folder, 'servers', server), JSON.stringify({ Volumes: ids.map((Id) => ({ Id })) }));
    }
    const script = `${WGET}\n${SCRIPT.replace('cd /tmp', '').replace('ls /data', 'ls data')}`;
    const env = { PATH: process.env.PATH, STAYING: 'v0 v1 v2', REMOVED: 'v3' };
    const { status, stderr } = spawnSync('sh', ['-c', script, 'shrink', 'check_disk'], { cwd: folder, env });
    return { status, log: stderr.toString() };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

describeOnLinux('the check before the example seaweedfs deletes a PVC', () => {
  const COMPLETE = { v0: [1, 2], v1: [1], v2: [2] };

  test('passes if the disk has no volume, its pod is gone, and the others have all copies', () => {
    expect(checkDisk(['lost+found', 'vol_dir.uuid'], COMPLETE)).toEqual({ status: 0, log: '' });
  });

  test.each<[string, string[], Servers, string]>([
    ['the disk has a volume', ['3.dat'], COMPLETE, 'This PVC still has data: 3.dat'],
    ['the disk has an erasure-coded shard', ['3.ec01'], COMPLETE, 'This PVC still has data: 3.ec01'],
    ['a volume has one copy', [], { ...COMPLETE, v2: [] }, 'only one copy on the pods that stay: 2'],
    ['a pod that stays does not answer', [], { v0: [1], v1: [1] }, 'servers/v2'],
    ['a revert has started its pod again', [], { ...COMPLETE, 'v3.volume:8080': [] }, 'v3 runs again'],
  ])('refuses if %s', (_, files, servers, reason) => {
    expect(checkDisk(files, servers)).toEqual({ status: 1, log: expect.stringContaining(reason) });
  });
});
