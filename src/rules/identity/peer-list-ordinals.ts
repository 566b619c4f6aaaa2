import { isMembership } from './peer-list-complete';
import { isDeclared } from '../../model/objects/declared';
import { type PodName, memberNames, placeOf } from '../../model/objects/hosts/peer-names';
import { ordinalRange } from '../../model/objects/ordinal-range';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { SPEC } from '../constraints/rows';
import type { Rule } from '../rule';

export const peerListOrdinals: Rule = {
  id: 'peer-list-ordinals',
  severity: 'error',
  proof: 'in-use',
  title: 'a peer name in a container, or in a ConfigMap that it reads, names an ordinal that exists',
  source: 'cozystack/etcd-operator#351: a static peer list that expects members which are gone',
  dependsOn: [`${SPEC}.{replicas,ordinals}`],
  set: (set, report) => {
    const range = ordinalRange(set);
    if (!range) return;
    // If a field has several wrong names, prefer to report one that is in a list of all members.
    const counted = (peer: PodName) => isMembership(peer) || isDeclared(set);
    const reported = new Map<string, PodName>();
    for (const peer of memberNames(set)) {
      const {
        ordinal,
        rest: [namespace, svc],
      } = peer;
      // Skip external names such as web-0.web.example.com, and other namespaces such as web-0.web.other.svc.
      const own =
        namespace === undefined ||
        (namespace === set.namespace && (svc === undefined || svc === 'svc')) ||
        (!set.namespace && svc === 'svc');
      if (!own || (ordinal >= range.first && ordinal <= range.last)) continue;
      const before = reported.get(placeOf(peer));
      if (!before || (!counted(before) && counted(peer))) reported.set(placeOf(peer), peer);
    }
    for (const peer of reported.values()) {
      report({
        object: peer.object,
        path: peer.path,
        word: peer.name,
        // A nonexistent pod in a seed list or a script may be harmless.
        severity: counted(peer) ? 'error' : 'warning',
        message: explained(
          `${shown(peer.name)} names ordinal ${peer.ordinal}, but the StatefulSet has ordinals ${range.first} to ${range.last}`,
          `the member never exists, ${counted(peer) ? 'so the list counts a voter that never answers' : 'so requests to it get no answer'}`,
        ),
        fix: `use only ordinals ${range.first} to ${range.last}, or generate the list from the replicas`,
      });
    }
  },
};
