import { ChildProcess, spawn } from 'child_process';
import { once } from 'events';
import { join } from 'path';
import { runTool } from '../../harness/build/cached-folder';
import { within } from '../../harness/process/wait';
import { assertLoopbackAlone } from '../../workload/gitops/loopback-alone';

const GATEWAY = '10.244.0.1';
/** Seconds for an answer on a busy machine. */
const PATIENCE = 120;

export interface Port {
  readonly port: number;
  readonly protocol: 'TCP' | 'UDP';
}

export interface Target extends Port {
  readonly address: string;
}

/** Hosts in network namespaces of their own. The namespace of this process routes between them, as a node does. */
export class Network {
  private readonly hosts = new Map<string, ChildProcess>();

  public constructor() {
    assertLoopbackAlone();
    // With a rate limit for ICMP, most rejected connections would get no answer.
    runTool('sysctl', '-qw', 'net.ipv4.ip_forward=1', 'net.ipv4.icmp_ratemask=0');
  }

  public async addHost(address: string, ports: readonly Port[]): Promise<void> {
    const link = `host${this.hosts.size}`;
    const host = spawn('unshare', ['--net', process.execPath, join(__dirname, 'host.mjs')], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    this.hosts.set(address, host);
    await within(PATIENCE, `the host ${address} to start`, once(host, 'message'));
    configure(process.pid, [
      `link add ${link} up type veth peer name eth0 netns ${host.pid}`,
      `address add ${GATEWAY} peer ${address} dev ${link}`,
    ]);
    configure(host.pid!, [
      'link set eth0 up',
      `address add ${address} peer ${GATEWAY} dev eth0`,
      `route add default via ${GATEWAY}`,
    ]);
    await this.ask(address, 'listen', ports);
  }

  /** Translates the address of a Service before the policies apply, as kube-proxy does. */
  public addService({ address, port, protocol }: Target, pod: string, targetPort: number): void {
    const packets = ['--destination', address, '--protocol', protocol, '--destination-port', `${port}`];
    runTool(
      'iptables',
      '--table',
      'nat',
      '--append',
      'PREROUTING',
      ...packets,
      '--jump',
      'DNAT',
      '--to',
      `${pod}:${targetPort}`,
    );
  }

  /** Policies do not apply to a connection that the kernel remembers from before. */
  public forgetConnections(): void {
    runTool('conntrack', '--flush');
  }

  /** The targets that answer the host with this address. */
  public async reachedFrom<T extends Target>(address: string, targets: readonly T[]): Promise<T[]> {
    const answers = await this.ask(address, 'reaches', targets);
    return targets.filter((_, i) => answers[i]);
  }

  public stop(): void {
    for (const host of this.hosts.values()) host.kill();
  }

  private async ask(address: string, action: 'listen' | 'reaches', targets: readonly Port[]): Promise<boolean[]> {
    const host = this.hosts.get(address)!;
    host.send({ action, targets });
    const [answers] = await within(PATIENCE, `the host ${address} to answer`, once(host, 'message'));
    return answers;
  }
}

/** Runs commands of `ip` in the network namespace of a process. */
function configure(pid: number, commands: readonly string[]): void {
  for (const command of commands) runTool('nsenter', '--net', `--target=${pid}`, 'ip', ...command.split(' '));
}
