import { spawnSync } from 'child_process';
import { accessSync, constants, existsSync } from 'fs';
import { delimiter, join } from 'path';
import { CGROUPS } from './namespaces';
import { CNI_PLUGINS } from './node/containerd-config';

/** The properties of a host that a cluster depends on. Tests pass a fake. */
export interface Machine {
  readonly platform: NodeJS.Platform;
  readonly uid: number | undefined;
  /** The output of `go version`, or undefined if Go is not installed. */
  readonly go: string | undefined;
  /** Whether the cgroup v1 controllers are mounted. */
  readonly cgroupV1: boolean;
  /** Whether a program is on the PATH, or an absolute path exists. */
  has(programOrFile: string): boolean;
}

/** The required programs and files, each with its Debian package. */
export const PACKAGES: ReadonlyMap<string, string> = new Map([
  ['containerd', 'containerd'],
  ['ctr', 'containerd'],
  ['crun', 'crun'],
  [`${CNI_PLUGINS}/bridge`, 'containernetworking-plugins'],
  ['iptables', 'iptables'],
  ['conntrack', 'conntrack'],
  ['ip', 'iproute2'],
  ['sysctl', 'procps'],
  ['/bin/busybox', 'busybox-static'],
  ['unshare', 'util-linux'],
  ['nsenter', 'util-linux'],
]);

/** The oldest Go version that builds all programs. */
const GO = [1, 26];

/** The Debian packages that still need to be installed, without duplicates. */
export function missingPackages(machine: Machine, packages: ReadonlyMap<string, string> = PACKAGES): string[] {
  return [...new Set([...packages].filter(([program]) => !machine.has(program)).map(([, name]) => name))];
}

/** The reasons why a cluster cannot run on a machine. */
export function obstacles(machine: Machine): string[] {
  if (machine.platform !== 'linux') {
    return [`this is ${machine.platform}, and nodes need Linux: their namespaces are those of its kernel`];
  }
  const missing = missingPackages(machine);
  return [
    ...(machine.uid === 0 ? [] : ['root is needed: namespaces, mounts and containers are made']),
    ...(recentGo(machine.go)
      ? []
      : [
          `Go ${GO.join('.')} or later is needed to build Kubernetes, and ${machine.go?.trim() ?? 'there is none'}: see https://go.dev/dl`,
        ]),
    ...(machine.cgroupV1
      ? []
      : [`cgroup v1 is needed below ${CGROUPS}: the test cluster does not support cgroup v2 alone`]),
    ...(missing.length === 0 || machine.has('apt-get')
      ? []
      : [`apt-get is needed to install ${missing.join(', ')}, or these by hand`]),
  ];
}

function recentGo(version: string | undefined): boolean {
  const [, major, minor] = /go(\d+)\.(\d+)/.exec(version ?? '') ?? [];
  return Number(major) > GO[0] || (Number(major) === GO[0] && Number(minor) >= GO[1]);
}

/** Combines the unmet requirements into one error message. */
export function refusal(problems: readonly string[]): string {
  return [
    'a cluster cannot be started here:',
    ...problems.map((problem) => `- ${problem}`),
    'The scenarios run on any other cluster too: E2E_KUBECONFIG=FILE npm run test:e2e',
  ].join('\n');
}

export const THIS_MACHINE: Machine = {
  platform: process.platform,
  uid: process.getuid?.(),
  get go() {
    const { status, stdout } = spawnSync('go', ['version'], { encoding: 'utf8' });
    return status === 0 ? stdout : undefined;
  },
  cgroupV1: existsSync(join(CGROUPS, 'memory', 'cgroup.procs')),
  has: (name) => (name.startsWith('/') ? existsSync(name) : inPath(name)),
};

function inPath(program: string): boolean {
  return (process.env.PATH ?? '').split(delimiter).some((folder) => {
    try {
      accessSync(join(folder, program), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}
