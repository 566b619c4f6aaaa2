import type { SetView } from '../../../model/objects/set-view';
import { type FieldPath, type Json, isSet, map, shown } from '../../../model/values/json';

export type SecurityLevel = 'baseline' | 'restricted';

/** The Pod Security Standard that a Namespace enforces. */
export interface Policy {
  readonly level: SecurityLevel;
  /** The minor version of the standard that is enforced. It is never above the API server's version. */
  readonly version: number;
  /** The minor version of the API server, which drops unsupported fields before admission. */
  readonly server: number;
}

/** A field that violates a Pod Security check, by having a forbidden value or by being missing. */
export interface Breach {
  readonly path: FieldPath;
  /** Names the offender for the message, with details if needed: `container "db" does not drop ALL`. */
  readonly text: string;
}

/** A check of the Pod Security admission. */
export interface PodSecurityCheck {
  /** The name of the check in the API server's error messages. */
  readonly reason: string;
  /** The only level that has this check. @default - both levels */
  readonly level?: SecurityLevel;
  /** The first minor version that has this check. @default - all versions */
  readonly since?: number;
  readonly breaches: (set: SetView, policy: Policy) => readonly Breach[];
  /** What to write instead. */
  readonly fix: string;
}

/** The pod or one of its containers, with its security context. */
export interface SecurityContextHolder {
  readonly who: string;
  /** The securityContext; empty where there is none. */
  readonly context: Json;
  /** Path of the securityContext. */
  readonly path: FieldPath;
}

export const podHolder = (set: SetView): SecurityContextHolder => ({
  who: 'pod',
  context: map(set.pod.securityContext),
  path: set.podPath('securityContext'),
});

export const containerHolders = (set: SetView): SecurityContextHolder[] =>
  set.containers.map(({ container, path }) => ({
    who: `container ${shown(container.name)}`,
    context: map(container.securityContext),
    path: [...path, 'securityContext'],
  }));

export const holders = (set: SetView): SecurityContextHolder[] => [podHolder(set), ...containerHolders(set)];

/** Returns a breach for each security context in which `field` is set to a value that `wrong` matches. */
export function forbidden(
  among: readonly SecurityContextHolder[],
  field: string,
  wrong: (value: any) => unknown,
  named = true,
): Breach[] {
  return among
    .filter(({ context }) => isSet(context[field]) && wrong(context[field]))
    .map(({ who, context, path }) => ({
      path: [...path, field],
      text: named ? `${who}: ${shown(context[field])}` : who,
    }));
}

/** The values that `version` allows, given groups of values that each start with the version that added them. */
export const allowedValues = (
  version: number,
  ...added: ReadonlyArray<readonly [since: number, ...values: string[]]>
): string[] => added.flatMap(([since, ...values]) => (since <= version ? values : []));

/** Whether the pod runs in a user namespace, and this version of the standard relaxes checks for such pods. */
export const isExemptByUserNamespace = ({ pod }: SetView, { version }: Policy): boolean =>
  version >= 35 && pod.hostUsers === false;

/** Whether this version of the standard treats the pod as a Windows pod. Only `os.name` counts, not a node selector. */
export const isWindowsPod = ({ pod }: SetView, { version }: Policy): boolean =>
  version >= 25 && map(pod.os).name === 'windows';
