import { chartForEachNamespace } from './namespace-explicit';
import { isDeclared, isOfServerClass } from '../../model/objects/declared';
import { type PeerName, asWritten, peerNames, peerServiceNames, placeOf } from '../../model/objects/hosts/peer-names';
import type { SetView } from '../../model/objects/set-view';
import { addNew } from '../../model/values/collections';
import { shown } from '../../model/values/json';
import { explained } from '../../text/message';
import { ownNames } from '../readers/own-names';
import type { Problem, Rule } from '../rule';

type Peer = Omit<PeerName, 'ordinal'>;

interface Fault extends Pick<Problem, 'message' | 'fix' | 'correction'> {
  /** Whether the name has another namespace. */
  readonly isElsewhere?: boolean;
}

export const peerListDomain: Rule = {
  id: 'peer-list-domain',
  severity: 'warning',
  title: 'a fully qualified peer name uses the namespace of the StatefulSet and the cluster domain',
  source: 'kubernetes pkg/kubelet/kubelet_pods.go, --cluster-domain',
  set: (set, report, { clusterDomain }) => {
    const reported = new Set<string>();
    const own = ownNames(set).filter(({ service }) => service === set.serviceName);
    for (const peer of [...peerNames(set), ...peerServiceNames(set), ...own]) {
      const fault = wrongDomain(set, peer, clusterDomain) ?? misplacedFinalDot(set, peer, clusterDomain);
      if (fault === undefined || !addNew(reported, placeOf(peer))) continue;
      const { isElsewhere, ...advice } = fault;
      // A construct's members are all in its own namespace, but other manifests may join a cluster in another one.
      const severity = isElsewhere && isDeclared(set) ? 'error' : 'warning';
      report({ object: peer.object, path: peer.path, word: peer.name, severity, ...advice });
    }
  },
};

function wrongDomain(set: SetView, peer: Peer, clusterDomain: string): Fault | undefined {
  const [namespace, svc, ...labels] = peer.rest;
  if (svc !== 'svc') return undefined;
  const domain = labels.join('.');
  // Another namespace is fine if it has a StatefulSet of the same name, or if this one's namespace is omitted.
  const isElsewhere =
    set.namespace !== '' && namespace !== set.namespace && !set.all.find('StatefulSet', namespace, set.name);
  const isForeign = domain !== '' && domain !== clusterDomain;
  if (!isElsewhere && !isForeign) return undefined;

  const wrongPart = isElsewhere
    ? `namespace ${shown(namespace)}, but the StatefulSet is in ${shown(set.namespace)}`
    : `cluster domain ${shown(domain)}, but the cluster has ${shown(clusterDomain)}`;
  const message = explained(`${shown(peer.name)} has ${wrongPart}`, 'the name does not resolve');
  // The user of a server class has not written the name, and cannot change it.
  if (isElsewhere && isOfServerClass(set)) return { isElsewhere, message, fix: chartForEachNamespace(set.namespace) };
  return {
    isElsewhere,
    message,
    ...(peer.isAbsolute ? fullName(peer, isElsewhere ? set.namespace : namespace, clusterDomain) : shortName(peer)),
  };
}

/** The name without its namespace and domain. Unlike `short`, it keeps a range such as `{0...3}`. */
function withoutDomain({ name, rest, short }: Peer): string {
  return /\{\d+\.\./.test(name) ? name.slice(0, -`.${rest.join('.')}`.length) : short;
}

function shortName(peer: Peer): Pick<Fault, 'fix' | 'correction'> {
  const short = withoutDomain(peer);
  return {
    fix: `write ${short}, which resolves in the pod's own namespace under any cluster domain`,
    correction: { word: peer.name, by: short },
  };
}

function fullName(peer: Peer, namespace: string, clusterDomain: string): Pick<Fault, 'fix' | 'correction'> {
  const short = withoutDomain(peer);
  const full = `${short}.${namespace || '<namespace>'}.svc.${clusterDomain}.`;
  return {
    fix: `write ${full} with the final dot, or ${short} without one`,
    correction: namespace === '' ? undefined : { word: asWritten(peer), by: full },
  };
}

/** Reports a name such as `web-0.web.`, which is absolute although it lacks the cluster domain. */
function misplacedFinalDot(set: SetView, peer: Peer, clusterDomain: string): Fault | undefined {
  const { name, rest, isAbsolute } = peer;
  const endsEarly = rest.length === 0 || (rest.length === 1 && rest[0] === set.namespace) || rest.at(-1) === 'svc';
  if (!isAbsolute || !endsEarly) return undefined;
  return {
    message: explained(
      `${shown(asWritten(peer))} ends in a dot, but not in the cluster domain ${shown(clusterDomain)}`,
      'the search domains of the pod are not tried for such a name, so it does not resolve',
    ),
    fix: `write ${name} without the final dot`,
    correction: { word: asWritten(peer), by: name },
  };
}
