import { spawnSync } from 'child_process';
import { stringify } from 'yaml';
import { writeAll } from '../../src/io/files';
import { compiled } from '../compiled';
import { kubeadm } from '../model/corefile/corefiles';

describe('output to a full disk', () => {
  const main = compiled("import './src/cli/main';");
  const FAILED = {
    status: 2,
    stderr: 'error: the output cannot be written: no space is left on the device; the output so far is incomplete\n',
  };

  function run(args: string, input = '') {
    const { status, stderr } = spawnSync('bash', ['-c', `"${process.execPath}" "${main}" ${args} > /dev/full`], {
      input,
      encoding: 'utf8',
    });
    return { status, stderr };
  }

  test('fails with 2 and one line', () => {
    expect(run('rules')).toEqual(FAILED);
  });

  test('tells nothing of a change to cluster DNS that the disk did not take', () => {
    const configMap = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'coredns', namespace: 'kube-system' },
      data: { Corefile: kubeadm('cache 30') },
    };
    expect(
      run('corefile patch --platform kubeadm --kubernetes-version 1.31 --for redis.prod -', stringify(configMap)),
    ).toEqual(FAILED);
  });
});

test.each(['/proc/none', '/proc/none/below'])(
  'writing into %s fails at once, since the file system takes no folders',
  (folder) => {
    expect(() => writeAll(folder, [{ fileName: 'a', text: '1' }])).toThrow(
      "ENOENT: no such file or directory, mkdir '/proc/none'",
    );
  },
);
