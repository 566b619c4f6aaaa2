/** The kubelet and containerd use these fixed paths, so each node on the machine needs its own mounts for them. */
const OWN = ['var/lib/kubelet', 'var/lib/containerd', 'var/lib/cni', 'var/log/pods', 'var/log/containers'];

/**
 * A shell script that sets up a node's mounts and then execs its remaining arguments.
 *
 * $1 is the node's folder, and $2 the folder for pod logs. The parents of the mount points are tmpfs, so that nothing
 * is created on the host. Pod mounts must propagate to the node's containerd, but not to other nodes.
 * The node does not see the cgroup v2 hierarchy, because crun refuses a machine that has controllers in both versions.
 */
export const OWN_MOUNTS = `set -e
node=$1 logs=$2
shift 2
mount --make-rprivate /
while mountpoint -q /sys/fs/cgroup/unified; do umount /sys/fs/cgroup/unified; done
for above in /run /var/lib /var/log; do mount -t tmpfs -o mode=755 node "$above"; done
mkdir -p "$logs" "$node/var/log" && ln -sfn "$logs" "$node/var/log/pods"
for place in ${OWN.join(' ')}; do
  mkdir -p "$node/$place" "/$place"
  mount --bind "$node/$place" "/$place"
done
mount --make-rshared /
exec "$@"`;
