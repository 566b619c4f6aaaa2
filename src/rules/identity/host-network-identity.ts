import { takesNodePort } from '../../model/objects/containers/container-ports';
import { mayNeedNames } from '../../model/objects/hosts/names-used';
import type { SetView } from '../../model/objects/set-view';
import { list, map, shown } from '../../model/values/json';
import { causing } from '../../text/message';
import { readsPodNameFromHost } from '../readers/host-name-uses';
import type { Rule } from '../rule';

export const hostNetworkIdentity: Rule = {
  id: 'host-network-identity',
  severity: 'warning',
  title: 'pods on the host network resolve cluster names and run on separate nodes',
  source:
    'kubernetes v1.28.15 pkg/kubelet/kuberuntime/kuberuntime_sandbox.go L101; v1.36.3 pkg/kubelet/network/dns/dns.go L305',
  set: (set, report) => {
    if (set.pod.hostNetwork !== true) return;
    const nodeDns = (set.pod.dnsPolicy ?? 'ClusterFirst') === 'ClusterFirst';
    const shared = set.replicas > 1 && !takesNodePort(set) && !hasOnePodPerNode(set);
    const reader = set.containers.find((holder) => readsPodNameFromHost(set, holder));
    if (!nodeDns && !shared && reader === undefined) return;
    report({
      object: set.object,
      path: set.podPath('hostNetwork'),
      // Only info for node agents, which nobody looks up by DNS name.
      severity: shared || reader || mayNeedNames(set) ? 'warning' : 'info',
      message: causing(
        'hostNetwork is true',
        [
          'the containers see the name of the node as their host name',
          ...(reader
            ? [`a script of container ${shown(reader.container.name)} takes that for the name of its pod`]
            : []),
          ...(nodeDns ? ['cluster names do not resolve under dnsPolicy ClusterFirst'] : []),
          ...(shared ? ['two pods on one node compete for the same ports'] : []),
        ].join(', '),
      ),
      fix: [
        reader
          ? 'let the script read a variable with fieldRef: { fieldPath: metadata.name } in place of the host name'
          : 'read the ordinal from the pod name through the downward API',
        ...(nodeDns ? ['set dnsPolicy: ClusterFirstWithHostNet'] : []),
        ...(shared ? ['require pod anti-affinity on kubernetes.io/hostname'] : []),
      ].join(', '),
    });
  },
};

function hasOnePodPerNode({ pod }: SetView): boolean {
  const required = map(map(pod.affinity).podAntiAffinity).requiredDuringSchedulingIgnoredDuringExecution;
  return list(required).some((term) => term?.topologyKey === 'kubernetes.io/hostname');
}
