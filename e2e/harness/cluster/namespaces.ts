/** The folder in which each cgroup v1 controller has its hierarchy. */
export const CGROUPS = '/sys/fs/cgroup';

/** Shell code that moves its own process into a new cgroup named $1 under every controller. */
const OWN_GROUP = `for controller in ${CGROUPS}/*/; do
  group=$controller$1
  mkdir "$group" 2>/dev/null || continue
  # A new group of cpuset has no processor, and takes no process.
  for file in cpuset.cpus cpuset.mems; do [ ! -e "$group/$file" ] || cat "$controller$file" >"$group/$file"; done
  echo $$ >"$group/cgroup.procs"
done`;

/** containerd puts all pods into one group. With the default weight they would together get as much CPU as one thread of a kubelet. */
const WEIGHT_OF_PODS = `mkdir "${CGROUPS}/cpu/$1/k8s.io"
echo 16384 >"${CGROUPS}/cpu/$1/k8s.io/cpu.shares"`;

/** Mounts the cluster's cgroup over the root of each hierarchy, so that all new cgroups are created below it. */
const GROUP_AS_ROOT = `for controller in ${CGROUPS}/*/; do
  [ ! -d "$controller$1" ] || mount --bind "$controller$1" "$controller"
done`;

/** Killing `unshare` kills PID 1 of the new namespace (`--kill-child`), and with it every other process there. */
const UNSHARE = 'unshare --net --mount --pid --cgroup --fork --kill-child --mount-proc --propagation private';

/** The script for PID 1 of the namespace, which must reap orphaned processes. */
const FIRST = `${GROUP_AS_ROOT}
shift
"$@" &
while kill -0 $! 2>/dev/null; do wait; done`;

/**
 * The arguments for `sh` that run a program in new, isolated network, mount, PID and cgroup namespaces.
 *
 * @param cgroup the name of the cgroup for all its processes, including pods
 */
export function inOwnNamespaces(cgroup: string, program: readonly string[]): string[] {
  return [
    '-c',
    `set -e\n${OWN_GROUP}\n${WEIGHT_OF_PODS}\nexec ${UNSHARE} -- sh -c '${FIRST}' first "$@"`,
    'namespaces',
    cgroup,
    ...program,
  ];
}
