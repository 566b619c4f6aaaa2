import { mayBeDeclared } from '../../model/objects/declared';
import {
  type PodName,
  MEMBERSHIP,
  lastOf,
  memberNames,
  namespaceOfName,
  placeOf,
} from '../../model/objects/peer-names';
import { voterCount } from '../../model/objects/server-conditions';
import type { SetView } from '../../model/objects/set-view';
import { shown } from '../../model/values/json';
import { causing } from '../../text/message';
import type { Rule } from '../rule';

/** Matches settings, such as seed lists, that need to name only some of the members. */
const PART = /seed|join|contact|client/i;

export const peerListComplete: Rule = {
  id: 'peer-list-complete',
  severity: 'warning',
  title: 'a list of member names includes every member',
  source:
    'etcd.io/docs/v3.5/op-guide/clustering (static: "--initial-cluster" is the whole cluster); zookeeper.apache.org/doc/r3.9.3/zookeeperStarted.html (server.N)',
  set: (set, report) => {
    // Skip StatefulSets without a fixed number of replicas, and constructs, which may list fewer members on purpose.
    if (!set.replicasWritten || set.autoscaler || set.range || mayBeDeclared(set)) return;
    for (const [first, ordinals] of lists(set)) {
      const absent = missing(set, ordinals);
      // `peer-list-ordinals` reports a list that names a nonexistent ordinal, so skip such lists here.
      if (
        ordinals.size < 2 ||
        absent.length === 0 ||
        [...ordinals].some((ordinal) => ordinal < set.start || ordinal > set.last)
      ) {
        continue;
      }
      if (ordinals.size === voterCount(set)) continue;
      report({
        object: first.object,
        path: first.path,
        word: first.name,
        message: causing(
          `the list names ${ordinals.size} of the ${set.replicas} members and lacks ${absent.join(', ')}`,
          'the members calculate their quorum from the list, and a member that is not in it is rejected or never joins',
        ),
        fix: `add ${absent.join(', ')} (for example ${shown(first.short.replace(/^[^.]+/, absent[0]))}), or generate the list from the replicas`,
      });
    }
  },
};

/** Groups the pod names by the member list that they are in. Returns the first name and the ordinals of each list. */
function lists(set: SetView): Array<[PodName, Set<number>]> {
  const found = new Map<string, [PodName, Set<number>]>();
  for (const peer of memberNames(set)) {
    if (namespaceOfName(set, peer) !== set.namespace || !isMembership(peer)) continue;
    // URLs that are passed as separate arguments form one list.
    const place =
      typeof peer.path.at(-1) === 'number' && /^(\w+|\S*:\d+) https?:\/\/$/.test(peer.context)
        ? placeOf({ ...peer, path: peer.path.slice(0, -1) })
        : placeOf(peer);
    const entry = found.get(place) ?? [peer, new Set<number>()];
    found.set(place, entry);
    entry[1].add(peer.ordinal);
  }
  return [...found.values()];
}

/** Whether the text before a pod name shows that it is in a list of all members, rather than in a seed list. */
export function isMembership({ context }: PodName): boolean {
  return lastOf(MEMBERSHIP, context) !== -1 && !PART.test(context);
}

/** Up to three members that a list lacks. */
function missing(set: SetView, ordinals: ReadonlySet<number>): string[] {
  const absent: string[] = [];
  // The loop is short even for huge replica counts: each step finds a listed ordinal or one of three missing ones.
  for (let ordinal = set.start; ordinal <= set.last && absent.length < 3; ordinal++) {
    if (!ordinals.has(ordinal)) absent.push(set.podName(ordinal));
  }
  return absent;
}
