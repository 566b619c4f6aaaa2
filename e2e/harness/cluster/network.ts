import { spawnSync } from 'child_process';
import { mkdirSync, writeFileSync } from 'fs';
import { basename, join } from 'path';
import { NodePlan } from './nodes';
import { API_SERVER, SERVICE_CIDR, UPSTREAM } from '../control-plane/addresses';

/** The values that every kubelet sets. These sysctls are not namespaced, so the host's values must be protected. */
const KUBELET_SYSCTLS = {
  'vm/overcommit_memory': 1,
  'vm/panic_on_oom': 0,
  'kernel/panic': 10,
  'kernel/panic_on_oops': 1,
  'kernel/keys/root_maxkeys': 1_000_000,
  'kernel/keys/root_maxbytes': 25_000_000,
};
const FORWARDING = ['net.ipv4.ip_forward=1', 'net.bridge.bridge-nf-call-iptables=1'];

function run(program: string, ...args: readonly string[]): void {
  const { status, stderr, error } = spawnSync(program, args, { encoding: 'utf8' });
  if (error || status !== 0) throw new Error(`${program} ${args.join(' ')}: ${error?.message ?? stderr.trim()}`);
}

/** Sets up this process's new network namespace, which has no interface to the outside. */
export function setUpNetwork(nodes: readonly NodePlan[]): void {
  run('ip', 'link', 'set', 'lo', 'up');
  for (const address of [API_SERVER, UPSTREAM, ...nodes.map((node) => node.address)]) {
    run('ip', 'address', 'add', `${address}/32`, 'dev', 'lo');
  }
  // Packets to a Service IP need a route before kube-proxy's rules can redirect them to a pod.
  run('ip', 'route', 'add', SERVICE_CIDR, 'dev', 'lo', 'src', API_SERVER);
  run('sysctl', '-qw', ...FORWARDING);
}

/** Bind-mounts plain files over the sysctls that kubelets change, so that the host's values stay as they are. */
export function keepKernelSettings(folder: string): void {
  mkdirSync(join(folder, 'sysctl'));
  for (const [setting, value] of Object.entries(KUBELET_SYSCTLS)) {
    const file = join(folder, 'sysctl', basename(setting));
    // No kubelet rewrites a file that has this value. Another kubelet could otherwise read it while it is empty, and exit.
    writeFileSync(file, `${value}\n`);
    run('mount', '--bind', file, join('/proc/sys', setting));
  }
}
