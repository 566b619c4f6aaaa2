import * as fs from 'node:fs';
import * as path from 'node:path';
import { windowsNode } from './windows-node';
import { debianRoot } from '../../harness/build/debian-root';
import { MINUTE, Outcome, expect, run, succeed } from '../user-start/processes';

/** Debian 13 has Wine 10. */
const WINE = { name: 'wine', commands: ['install_packages wine wine64'] };

/** Mounts the work folder at /mnt and Node at /opt, and runs a line of shell in the root file system of Wine. */
const ENTER = `root=$1 work=$2 node=$3; shift 3
mount --bind "$work" "$root/mnt"
mount --bind -o ro "$node" "$root/opt"
mount --rbind /dev "$root/dev"
mount -t proc proc "$root/proc"
mount -t tmpfs tmpfs "$root/tmp"
exec chroot "$root" "$@"`;

const VARIABLES = [
  'PATH=/usr/bin',
  'HOME=/mnt',
  'XDG_RUNTIME_DIR=/mnt',
  'LANG=C.UTF-8',
  'WINEDEBUG=-all',
  'WINEDLLOVERRIDES=mscoree,mshtml=',
  'WINEPATH=Z:\\opt',
  'CI=true',
  'FORCE_COLOR=0',
  'CDK8S_CHECK_UPGRADE=false',
  'npm_config_update_notifier=false',
  'npm_config_offline=true',
];

/** The cmd.exe of Wine with Windows' Node. It has no network, and sees only the work folder of this machine. */
export class Wine {
  public static async start(work: string): Promise<Wine> {
    const wine = new Wine(work, debianRoot(WINE), windowsNode());
    const { code, output } = await wine.inside(work, 'wineboot --init && wineserver --wait');
    expect(code === 0, 'Wine does not start', output);
    return wine;
  }

  private constructor(
    private readonly work: string,
    private readonly root: string,
    private readonly node: string,
  ) {
    fs.writeFileSync(path.join(work, 'enter.sh'), ENTER);
  }

  /** Runs a line in cmd.exe. It goes through a batch file, so that nothing quotes it again. */
  public run(folder: string, line: string): Promise<Outcome> {
    fs.writeFileSync(path.join(this.work, 'line.cmd'), `@echo off\r\n${line}\r\n`);
    // Under Wine, Node cannot write to a Unix pipe.
    const shell = "wine cmd /c 'Z:\\mnt\\line.cmd' > ~/output 2>&1; code=$?; cat ~/output; exit $code";
    return this.inside(folder, shell, line);
  }

  public async succeed(folder: string, line: string): Promise<string> {
    const { code, output } = await this.run(folder, line);
    expect(code === 0, `${line} exited with ${code}`, output);
    return output;
  }

  /** Downloads the packages for Windows with the npm of this machine, and lets that of Windows write their .cmd files. */
  public async install(folder: string, ...packages: string[]): Promise<void> {
    const options = ['--os=win32', '--cpu=x64', '--ignore-scripts', '--no-bin-links', '--no-fund'];
    await succeed(folder, ['npm', 'install', ...options, ...packages], 10 * MINUTE);
    await this.succeed(folder, 'npm rebuild --ignore-scripts');
  }

  private inside(folder: string, shell: string, shown: string = shell): Promise<Outcome> {
    const namespaces = ['unshare', '--mount', '--net', '--pid', '--fork', '--kill-child'];
    const enter = ['sh', '-e', 'enter.sh', this.root, this.work, this.node];
    const env = ['env', '-i', `--chdir=${path.join('/mnt', path.relative(this.work, folder))}`, ...VARIABLES];
    return run(this.work, [...namespaces, ...enter, ...env, 'sh', '-c', shell], 10 * MINUTE, shown);
  }
}
