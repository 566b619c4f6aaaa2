import type { OtherPeers } from './other-peers';

/** An invalid request for a name or address of a StatefulSet. */
export interface IdentityProblem {
  readonly ruleId: string;
  /** The method call that caused the problem. */
  readonly field: string;
  /** What was given and what breaks. */
  readonly message: string;
  /** What to write instead. */
  readonly fix: string;
}

/** Observes which names of a StatefulSet the user's code requests, since those names must stay valid. */
export interface IdentityWatch {
  /** The lists that `otherPeers()` was called for, by their text for a shell. */
  readonly otherPeerLists: ReadonlyMap<string, OtherPeers>;
  /** Called when a string is derived from the number of members. */
  derived(what: string): void;
  /** Called for a list of the initial members, with the texts by which its last member can be recognized. */
  listedAtBootstrap(texts: readonly string[]): void;
  /** Called when a string needs the pod's own name at run time. */
  own(): void;
  /** Called when a string needs the kubelet to expand the pod's name or ordinal. */
  ownByKubelet(): void;
  /** Called when a string needs a shell to expand the pod's name or ordinal. */
  ownInShell(result: string): void;
  /** Called when a list without the pod itself is requested. */
  otherPeers(result: string, peers: OtherPeers): void;
  /** Called when the name of a peer Service is requested. */
  peer(what: string): void;
  /** Called when the DNS names for a certificate are requested. */
  certificate(): void;
  /** Called when the SRV name of a port is requested. */
  srv(port: string, protocol: string): void;
  /** Called for an invalid request. The user's code then gets a stand-in value, only so that it can continue. */
  refused(refusal: IdentityProblem): void;
}
