import type { SetView } from '../../model/objects/set-view';

/** Typical names of ports for traffic between members. */
export const PEER_PORT_NAME =
  /peer|cluster|gossip|raft|serf|epmd|election|quorum|transport|inter-?node|replicat|member|controller/;

/** The ports that the StatefulSet's known servers use for traffic between members. */
export function peerPortsOf(set: SetView): readonly number[] {
  return set.containers.flatMap(({ container, init }) =>
    init ? [] : (set.all.serverIn(container)?.software.peerPorts ?? []),
  );
}
