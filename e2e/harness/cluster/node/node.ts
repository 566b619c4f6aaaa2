import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { cniConfig } from './cni-config';
import { containerdConfig } from './containerd-config';
import { CRUN_WRAPPER } from './crun-wrapper';
import { importImage, whenContainerdAnswers } from './ctr';
import { kubeletConfig } from './kubelet-config';
import { OWN_MOUNTS } from './own-mounts';
import { kubernetesBinary } from '../../build/kubernetes-binary';
import { ClusterVersion } from '../../build/programs';
import { kubeconfig, kubelet } from '../../control-plane/access';
import { ControlPlane } from '../../control-plane/control-plane';
import { Processes, RunningProcess } from '../../process/processes';
import { GROUP_LABEL, NodePlan, ZONE_LABEL, SYSTEM } from '../nodes';

/** kubeadm's control plane taint, which reserves the system node for CoreDNS. */
const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane=:NoSchedule';

/** Many nodes share a few cores, so their programs should not spend time on idle threads and garbage collection. */
const WITH_LESS_CPU = ['env', 'GOMAXPROCS=1', 'GOGC=300'];

/** The resources and settings that all nodes share. */
export interface NodeHost {
  readonly processes: Processes;
  /** The folder of the cluster. */
  readonly folder: string;
  readonly resolvConf: string;
  readonly version: ClusterVersion;
}

/** A containerd and a kubelet in a mount namespace of their own. */
export class Node {
  /** Starts containerd with the images of these archives. */
  public static async start(host: NodeHost, plan: NodePlan, archives: readonly string[]): Promise<Node> {
    const folder = join(host.folder, plan.name);
    const node = new Node(host, plan, folder);
    await whenContainerdAnswers(node.containerd, node.socket);
    for (const archive of archives) await importImage(node.socket, archive);
    return node;
  }

  /** The node's containerd socket. */
  public readonly socket: string;
  private readonly containerd: RunningProcess;

  private constructor(
    private readonly host: NodeHost,
    private readonly plan: NodePlan,
    private readonly folder: string,
  ) {
    this.socket = join(folder, 'containerd.sock');
    const cniFolder = join(folder, 'cni');
    mkdirSync(cniFolder, { recursive: true });
    writeFileSync(join(cniFolder, '10-pods.conflist'), JSON.stringify(cniConfig(plan)));
    const config = join(folder, 'containerd.toml');
    const crun = join(folder, 'crun');
    writeFileSync(crun, CRUN_WRAPPER, { mode: 0o755 });
    writeFileSync(config, containerdConfig({ socket: this.socket, cniFolder, optFolder: join(folder, 'opt'), crun }));
    const mounts = ['-c', OWN_MOUNTS, 'node', folder, join(host.folder, 'logs', plan.name)];
    this.containerd = host.processes.start(`${plan.name}-containerd`, 'unshare', [
      '--mount',
      'sh',
      ...mounts,
      ...WITH_LESS_CPU,
      'containerd',
      '--config',
      config,
    ]);
  }

  public get group(): string {
    return this.plan.group;
  }

  /** Starts the kubelet, which registers the node. */
  public join(plane: ControlPlane): void {
    const { resolvConf, processes, version } = this.host;
    const { name, address, zone, group } = this.plan;
    const [config, access] = [join(this.folder, 'kubelet.json'), join(this.folder, 'kubelet.kubeconfig')];
    writeFileSync(access, kubeconfig(plane.accessOf(kubelet(name))), { mode: 0o600 });
    const places = { containerdSocket: this.socket, resolvConf, pluginFolder: join(this.folder, 'plugins') };
    writeFileSync(config, JSON.stringify(kubeletConfig(this.plan, places), undefined, 2));
    processes.start(`${name}-kubelet`, 'nsenter', [
      `--target=${this.containerd.pid}`,
      '--mount',
      ...WITH_LESS_CPU,
      kubernetesBinary('kubelet', version),
      `--config=${config}`,
      `--kubeconfig=${access}`,
      `--hostname-override=${name}`,
      `--node-ip=${address}`,
      // Each kubelet would collect statistics for the containers of all nodes every ten seconds, and no test reads them.
      '--housekeeping-interval=2m',
      `--node-labels=${ZONE_LABEL}=${zone},${GROUP_LABEL}=${group}`,
      ...(group === SYSTEM ? [`--register-with-taints=${CONTROL_PLANE}`] : []),
    ]);
  }
}
