/**
 * A script that containerd runs in place of crun. It gives every container at least the CPU weight of a request of
 * about 100m.
 *
 * The sandbox of a pod, and a container without a request, have the lowest possible weight. On a real node they compete
 * within the cgroup of their pod. Our nodes have no such cgroups, so they would compete with every server on the
 * machine. When both cores were busy, a pod then needed more than a minute to get its sandbox.
 */
export const CRUN_WRAPPER = String.raw`#!/bin/sh
previous=
for argument; do
  if [ "$previous" = --bundle ]; then
    sed -i -E 's/"shares":[0-9]{1,2}([,}])/"shares":100\1/' "$argument/config.json"
  fi
  previous=$argument
done
exec crun "$@"
`;
