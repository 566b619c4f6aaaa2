import { PAUSE } from '../../images/library';

/** Where one containerd keeps its files. */
export interface ContainerdPlaces {
  /** A socket path that is also visible outside the node's mount namespace. */
  readonly socket: string;
  readonly cniFolder: string;
  /** containerd creates this folder, so it must not be in the host's /opt. */
  readonly optFolder: string;
  /** The program that starts containers and exec probes. crun needs much less CPU time for that than runc. */
  readonly crun: string;
}

/** Where Debian's containernetworking-plugins package installs the CNI plugins. */
export const CNI_PLUGINS = '/usr/lib/cni';

/** `config.toml` for containerd 1.6. `root` and `state` keep their defaults, since each node has its own mounts. */
export function containerdConfig({ socket, cniFolder, optFolder, crun }: ContainerdPlaces): string {
  return `version = 2

[grpc]
address = "${socket}"

[plugins."io.containerd.internal.v1.opt"]
path = "${optFolder}"

[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${PAUSE}"
# Without CAP_SYS_RESOURCE nobody may lower a score.
restrict_oom_score_adj = true
disable_apparmor = true

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options = { BinaryName = "${crun}" }

[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "${CNI_PLUGINS}"
conf_dir = "${cniFolder}"
`;
}
