import type { Condition, Setting, Sourced, Tagged } from '../fact';

/** A setting that is present: an option, or a variable or key that is not empty. */
export interface Present extends Setting {
  /** The values that count, if not all. */
  readonly value?: RegExp;
}

/** A setting without which a server does not start, or its members form no cluster. */
export interface Requirement extends Tagged, Condition {
  /** What it is, as in "has no superuser password". */
  readonly what: string;
  /** Any one of these is enough. */
  readonly anyOf: readonly Present[];
  /** Only if all of these are present. */
  readonly given?: readonly Present[];
  /** Only if the server's command line matches. */
  readonly commandLine?: RegExp;
  /** Not if this occurs anywhere in the pod or its ConfigMaps, such as in the path of a mount. */
  readonly mentioned?: RegExp;
  /** Who demands it. By default the server in the project's own image, however it is started. */
  readonly by?: 'entry point' | 'bitnami';
  /** Only while the volumes are empty. */
  readonly atFirstStart?: boolean;
  /** Only if the set has several pods. */
  readonly several?: boolean;
  /** Only if no other workload can be part of the cluster. */
  readonly alone?: boolean;
  /** Only if this port is not bound to loopback. */
  readonly exposed?: number;
  /** What happens without it. */
  readonly outcome: string;
  readonly fix: string;
}

/** A setting with the addresses of the other members. */
export interface MemberList extends Setting, Sourced {
  /** For a list of members to join: what happens if it names only one pod. Absent where one pod may be all that the list needs. */
  readonly onlyOne?: { readonly outcome: string; readonly bearable?: boolean };
}

/** A server that writes the IP addresses of its members to its volume, and does not look them up again. */
export interface StoredAddresses extends Condition, Sourced {
  /** The setting whose value is stored. Without one, the server stores IP addresses whatever is set. */
  readonly setting?: Setting;
  /** Where it keeps them. */
  readonly file: string;
  readonly fix: string;
}

export const EXITS = 'it exits at every start';
export const EXITS_WHILE_EMPTY = 'the image exits instead of creating the database';
export const SEPARATE_SERVERS = 'each pod runs a separate server with its own data';
/** The source for a list of members on loopback, which needs no fact about the server. */
export const LOOPBACK_IS_THE_POD =
  'kubernetes.io/docs/concepts/workloads/pods, Pod networking: localhost is the pod itself';
/** For servers that remember the other members once they have joined. */
export const NO_JOIN_MEANWHILE = { outcome: 'while that pod is down, no new pod can join', bearable: true };
/** What Bitnami's scripts take for yes. */
export const YES = /^(yes|true|1)$/i;

/** Variables, each of which the entry point also reads from the file that `NAME_FILE` names. */
export function variableOrFile(...names: string[]): Present {
  return { settings: names.flatMap((name) => [name, `${name}_FILE`]) };
}

/** How to give a variable a password. */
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
