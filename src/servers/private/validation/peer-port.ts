import { acceptableError } from './warning';
import { type Listening, admitsEveryPod, admittingEveryPod } from '../../../model/objects/network/network-policies';
import { PEER_PORT_OPEN } from '../../../rules/rule';
import type { SynthCheck } from '../../../workload/stages/problem';
import type { ServerSet } from '../server-set';

/** Without `clientPorts`, the listed clients would reach the peer port too. */
const ADD_POLICY =
  "call workload.addNetworkPolicy({ clients, clientPorts: ['client'] }), whose clients must list every client that connect() does not configure";
const SET_TLS = 'or set tls, but only on a new cluster, because it cannot be turned on in place';

/**
 * Reports an etcd whose password any pod can get around. The class adds no NetworkPolicy by itself: one that admits
 * every client would defeat a default-deny policy, and one that admits only those of `connect()` would lock others out.
 */
export function peerPortCheck({ scope, workload, tlsSecret, password }: ServerSet, peer: Listening): SynthCheck {
  return (app) => {
    // With Credentials.none(), the user has already accepted that every pod has full access.
    if (tlsSecret || !password) return [];
    const policies = app.policiesOf(scope, workload.metadata.namespace, workload.podMetadata.toJson()?.labels ?? {});
    const containers = workload._internals.pod.spec().containers.map((container) => ({ container }));
    if (!admitsEveryPod({ containers }, policies, peer)) return [];
    const opening = admittingEveryPod({ containers }, policies, peer).map(({ metadata }) => metadata?.name);
    return [
      acceptableError(PEER_PORT_OPEN, {
        field: 'tls',
        message: `the password does not protect the peer port ${peer.port}, so every pod in the cluster can talk to etcd as if it were a member`,
        fix: adviceFor(opening),
      }),
    ];
  };
}

/** @param opening the names of the policies that open the port. Policies add up, so a further one would not close it. */
function adviceFor(opening: readonly string[]): string {
  if (opening.length > 0) {
    return `the NetworkPolicy ${opening.join(' and ')} admits every pod to the port, so remove that rule, or those clients from addNetworkPolicy() or restrictNetwork(); then ${ADD_POLICY}; ${SET_TLS}`;
  }
  return `${ADD_POLICY}; ${SET_TLS}; if a policy outside this app closes the port, name that policy as the reason when you accept this`;
}
