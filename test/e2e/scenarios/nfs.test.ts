import { spawnSync } from 'child_process';
import { writeFileSync } from 'fs';
import { PrivateFolder } from '../../../e2e/harness/process/private-folder';
import { Context, NotStarted } from '../../../e2e/scenarios/runner/context';
import { writeRelay } from '../../../e2e/scenarios/support/nfs/relay';

describe('mounting an NFS volume in an e2e scenario', () => {
  let folder: PrivateFolder;
  let context: Context;

  beforeEach(() => {
    folder = new PrivateFolder();
    context = new Context('shop', undefined as any, undefined as any, () => undefined);
    writeRelay(context, folder.file('relay'), () => '  its last line');
  });

  afterEach(async () => {
    await context.end();
    folder.remove();
  });

  /** Mounts as a kubelet does, with a line of shell in the place of each program that would reach the guest. @returns the exit code */
  function mount(programs: { readonly busybox: string; readonly sshfs: string }): number | null {
    for (const [name, line] of Object.entries(programs)) {
      writeFileSync(folder.file(name), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
    }
    return spawnSync(folder.file('relay'), ['server:/redis', '/volume', '-o', 'hard'], {
      env: { PATH: `${folder.path}:${process.env.PATH}` },
    }).status;
  }

  test.each([
    [
      'in sshfs: read: Connection reset by peer',
      { busybox: 'echo ok', sshfs: 'echo read: Connection reset by peer >&2; exit 1' },
    ],
    ['in the guest: No such file or directory', { busybox: 'echo No such file or directory', sshfs: 'true' }],
  ])(
    'if the mount fails "%s", the scenario stops waiting for pods, reports that reason and is not retried',
    async (reason, programs) => {
      expect(mount(programs)).toBe(32);
      const error = await context.started('six pods', 720, () => false).catch((thrown) => thrown);
      expect(error.message).toBe(
        `the mount of server:/redis has failed ${reason}\nthe end of the NFS server's log:\n  its last line`,
      );
      expect(error).not.toBeInstanceOf(NotStarted);
    },
  );

  test('a mount that succeeds lets the scenario go on', async () => {
    expect(mount({ busybox: 'echo ok', sshfs: 'true' })).toBe(0);
    let asked = 0;
    await expect(context.started('six pods', 720, () => ++asked > 1)).resolves.toBe(true);
  });
});
