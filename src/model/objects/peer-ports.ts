import type { SetView } from './set-view';
import { serverOf } from '../../software';
import { text } from '../values/json';

/** What the ports are called where members talk to each other. */
export const PEER_PORT_NAME =
  /peer|cluster|gossip|raft|serf|epmd|election|quorum|transport|inter-?node|replicat|member|controller/;

/** Where members of the servers of a set are known to talk to each other. */
export function peerPortsOf(set: SetView): readonly number[] {
  return set.containers.flatMap(({ container, init }) =>
    init ? [] : (serverOf(text(container.image) ?? '')?.software.peerPorts ?? []),
  );
}
