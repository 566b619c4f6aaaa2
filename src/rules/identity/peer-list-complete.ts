import { isDeclared } from '../../model/objects/declared';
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

/** Names of lists that are meant to be part of it. */
const PART = /seed|join|contact|client/i;

export const peerListComplete: Rule = {
  id: 'peer-list-complete',
  severity: 'warning',
  scope: 'set',
  title: 'a list of member names includes every member',
  source:
    'etcd.io/docs/v3.5/op-guide/clustering (static: "--initial-cluster" is the whole cluster); zookeeper.apache.org/doc/r3.9.3/zookeeperStarted.html (server.N)',
  set: (set, report) => {
    // How many are on purpose fewer is in the declaration; an autoscaler makes another number every day.
    if (!set.replicasWritten || set.autoscaler || set.range || isDeclared(set)) return;
    for (const [first, ordinals] of lists(set)) {
      const absent = missing(set, ordinals);
      // A member that never exists is reported first.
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

/** Lists by their place: the first name, and the ordinals of this set. */
function lists(set: SetView): Array<[PodName, Set<number>]> {
  const found = new Map<string, [PodName, Set<number>]>();
  for (const peer of memberNames(set)) {
    if (namespaceOfName(set, peer) !== set.namespace || !isMembership(peer)) continue;
    // URLs that are arguments of their own make one list.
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

/** Whether what precedes a name tells that its list is the whole membership. */
export function isMembership({ context }: PodName): boolean {
  return lastOf(MEMBERSHIP, context) !== -1 && !PART.test(context);
}

/** Up to three members that a list lacks. */
function missing(set: SetView, ordinals: ReadonlySet<number>): string[] {
  const absent: string[] = [];
  // Each step finds one that is listed or one that is missing, so there are few.
  for (let ordinal = set.start; ordinal <= set.last && absent.length < 3; ordinal++) {
    if (!ordinals.has(ordinal)) absent.push(set.podName(ordinal));
  }
  return absent;
}
