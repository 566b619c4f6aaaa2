import { list, map, shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { type Rule, since } from '../rule';

/** The first container to request a host port, and whether its hostPort is explicit or defaulted by hostNetwork. */
interface Claim {
  readonly container: unknown;
  readonly written: boolean;
}

export const hostPortUnique: Rule = {
  id: 'host-port-unique',
  severity: 'error',
  title: 'no two ports of a pod use the same host port',
  source:
    'kubernetes v1.36.3 pkg/apis/core/validation/validation.go L3417 (AccumulateUniqueHostPorts), L3831; pkg/apis/core/v1/defaults.go (defaultHostNetworkPorts)',
  rejected: since(34),
  set: (set, report) => {
    const hostNetwork = set.pod.hostNetwork === true;
    let ofPod: Map<string, Claim> | undefined;
    for (const { container, path, init } of set.containers) {
      // Init containers run one at a time, so the API server checks each separately. That includes sidecars.
      let seen = init ? undefined : ofPod;
      list(container.ports).forEach((each, i) => {
        const { hostPort, containerPort, protocol, hostIP } = map(each);
        // With hostNetwork, hostPort defaults to containerPort. The default is applied to the pod, not the template.
        const number = hostPort || (hostNetwork ? containerPort : undefined);
        if (!number) return;
        const written = Boolean(hostPort);
        const key = `${protocol || 'TCP'}/${hostIP ?? ''}/${number}`;
        seen ??= new Map();
        const first = seen.get(key);
        if (!first) {
          seen.set(key, { container: container.name, written });
          return;
        }
        report({
          object: set.object,
          path: [...path, 'ports', i, written ? 'hostPort' : 'containerPort'],
          rejected: written && first.written ? undefined : false,
          rejectsPods: true,
          message: explained(
            `host port ${shown(number)} is requested twice, by container ${shown(first.container)} and by container ${shown(container.name)}`,
            'the pod cannot be created',
          ),
          fix: written
            ? 'write another hostPort, or leave it out, because a Service needs only containerPort'
            : 'write another containerPort, because on the host network all containers share the ports of the node',
        });
      });
      if (!init) ofPod = seen;
    }
  },
};
