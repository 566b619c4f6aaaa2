import { manualPage } from '../../text/manual';
import type { Condition, Setting, Sourced, Tagged } from '../fact';

/** A setting that is present: an option, or a variable or key that is not empty. */
export interface Present extends Setting {
  /** If set, only matching values count as present. */
  readonly value?: RegExp;
}

/** A setting without which a server does not start, or its members form no cluster. */
export interface Requirement extends Tagged, Condition {
  /** The name of the setting in messages, such as "superuser password". */
  readonly what: string;
  /** Any one of these settings satisfies the requirement. */
  readonly anyOf: readonly Present[];
  /** The requirement applies only if all of these settings are present. */
  readonly given?: readonly Present[];
  /** The requirement applies only if the server's command line matches. */
  readonly commandLine?: RegExp;
  /** The requirement is waived if this matches anywhere in the pod or its ConfigMaps, such as in a mount path. */
  readonly mentioned?: RegExp;
  /** The script that enforces the requirement. If absent, the server in the official image enforces it itself. */
  readonly by?: 'entry point' | 'bitnami';
  /** The requirement applies only while the volumes are empty. */
  readonly atFirstStart?: boolean;
  /** The requirement applies only if the StatefulSet has several pods. */
  readonly several?: boolean;
  /** The requirement applies only if no other workload can be part of the server's cluster. */
  readonly alone?: boolean;
  /** The requirement applies only if this port is not bound to loopback. */
  readonly exposed?: number;
  /** What happens if the setting is missing. */
  readonly outcome: string;
  readonly fix: string;
}

/** A setting with the addresses of the other members. */
export interface MemberList extends Setting, Sourced {
  /** What happens if the list of members to join names only one pod. Absent if one pod may be enough. */
  readonly onlyOne?: { readonly outcome: string; readonly isTolerable?: boolean };
  /** Set if each member must find itself in the list. */
  readonly namesEach?: FixedMembers;
}

/** The cases in which a list of members is fixed. Its setting defaults to that of the list. */
export interface FixedMembers extends Condition, Sourced {
  readonly setting?: Setting;
}

/** A server that writes the IP addresses of its members to its volume, and does not look them up again. */
export interface StoredAddresses extends Condition, Sourced {
  /** The setting whose value is stored. Without one, the server stores IP addresses whatever is set. */
  readonly setting?: Setting;
  /** Set if the server stores the IP address of a name in `setting`, and that of its pod if `setting` is absent. */
  readonly onlyAddresses?: true;
  /** What happens when pods get new addresses, if the members do find each other again. */
  readonly outcome?: string;
  /** The file in which the server stores the addresses. */
  readonly file: string;
  readonly fix: string;
}

/** The fix for a server that stores only IP addresses. `announce` says how to make it use that of the Service. */
export function ownService(announce: string): string {
  const page = manualPage('guides/cluster-dns.md#switch-a-running-cluster');
  return `give each pod its own ClusterIP Service, as addPeerServices() does, and ${announce}; for a cluster that is already running, see ${page}`;
}

export const EXITS = 'it exits at every start';
export const EXITS_WHILE_EMPTY = 'the image exits instead of creating the database';
export const SEPARATE_SERVERS = 'each pod runs a separate server with its own data';
/** The `source` for findings about loopback addresses in a member list, which holds for any server. */
export const LOOPBACK_IS_THE_POD =
  'kubernetes.io/docs/concepts/workloads/pods, Pod networking: localhost is the pod itself';
/** The `onlyOne` outcome for servers that remember the other members once they have joined. */
export const NO_JOIN_MEANWHILE = { outcome: 'while that pod is down, no new pod can join', isTolerable: true };
/** The values that Bitnami's scripts treat as true. */
export const YES = /^(yes|true|1)$/i;

/** Variables, each of which the entry point also reads from the file that `NAME_FILE` names. */
export function variableOrFile(...names: string[]): Present {
  return { settings: names.flatMap((name) => [name, `${name}_FILE`]) };
}

/** The suggested fix for a missing password variable. */
export function fromSecret(name: string): string {
  return `set the environment variable ${name} with valueFrom.secretKeyRef`;
}

/** Two variables that are only accepted together. */
export function pair(
  first: string,
  second: string,
  rest: Pick<Requirement, 'by' | 'source'>,
  ...others: Present[]
): Requirement[] {
  return [
    [first, second],
    [second, first],
  ].map(([given, missing]) => ({
    what: `${missing}, although ${given} is set`,
    given: [variableOrFile(given)],
    anyOf: [variableOrFile(missing), ...others],
    outcome: EXITS,
    fix: fromSecret(missing),
    ...rest,
  }));
}

/** Bitnami's images demand a password, or a switch that allows none. */
export function bitnamiPassword(
  names: readonly string[],
  source: string,
  switchName = 'ALLOW_EMPTY_PASSWORD',
): Requirement {
  return {
    what: 'password',
    by: 'bitnami',
    anyOf: [variableOrFile(...names), { ...variableOrFile(switchName), value: YES }],
    outcome: EXITS,
    fix: fromSecret(names[0]),
    source,
  };
}

/** ZooKeeper can add members at run time, if that is turned on. */
export const IN_ZOOKEEPER_SERVERS: FixedMembers = {
  unless: /dynamicConfigFile|reconfig/i,
  source: 'apache/zookeeper QuorumPeer.java (start): "My id N not in the peer list"',
};
