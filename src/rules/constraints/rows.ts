import { addNew } from '../../model/values/collections';
import type { Correction } from '../../model/values/correction';
import { type Json, isSet, map, shown, text } from '../../model/values/json';
import type { Constraint, FieldContext, ValueRow, OfValue } from '../fields/constraint';
import type { Rule } from '../rule';

/** Common prefixes for the `field` of a constraint. */
export const SPEC = 'StatefulSet.spec';
export const POD = `${SPEC}.template.spec`;
export const CONTAINER = `${POD}.{containers,initContainers}[]`;
/** Matches the security context of the pod and of each container. */
export const SECURITY_CONTEXT = `${POD}{,.containers[],.initContainers[]}.securityContext`;
/** The container fields that pass settings to the program that it runs. */
export const SETTINGS = `${CONTAINER}.{command,args,env,envFrom}`;
export const PROBE = `${CONTAINER}.{startupProbe,livenessProbe,readinessProbe}`;
export const CLAIM = `${SPEC}.volumeClaimTemplates[]`;
export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
export const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
/** The terms below a pod affinity or anti-affinity. */
export const POD_TERMS = `{${REQUIRED}[],${PREFERRED}[].podAffinityTerm}`;

/** Common phrases for the `effect` of a constraint. */
export const NO_POD = 'the pod cannot be created';
export const NO_SET = 'the API server rejects the StatefulSet';
export const NO_SERVICE = 'the API server rejects the Service';

interface ConstraintRule extends Pick<Rule, 'id' | 'title' | 'source' | 'rejected' | 'failsStart'> {
  /** @default 'error' */
  readonly severity?: Rule['severity'];
  /** The default `effect` (what breaks) for rows that do not set their own. */
  readonly effect?: string;
  /** The default `when` condition for rows that do not set their own. */
  readonly when?: Constraint['when'];
  readonly rows: readonly Constraint[];
}

/** Builds a rule from a table in which each row constrains one field. */
export function constraintRule({ effect, when, rows, ...rule }: ConstraintRule): Rule {
  return { severity: 'error', ...rule, constraints: rows.map((row) => ({ effect, when, ...row })) };
}

/** The `accepts` and `fix` of an enum field. Include '' if the API server treats it as the default. */
export function among(...allowed: readonly string[]): Pick<ValueRow, 'accepts' | 'fix'> {
  return { accepts: (value) => allowed.includes(value), fix: `write ${allowed.filter(Boolean).join(' or ')}` };
}

/** Corrects a value to the allowed value that differs only in case, or else to the first allowed value. */
export function toOneOf(...allowed: readonly string[]): OfValue<Correction> {
  return (value, { key }) => ({
    set: { [key]: allowed.find((word) => word.toLowerCase() === text(value)?.toLowerCase()) ?? allowed[0] },
  });
}

export const never = () => false;
export const isFilled = (value: string | readonly unknown[]) => value.length > 0;
export const isNotNegative = (value: number) => value >= 0;

/** Returns the names in `fields` that are set in `value`. */
export const setFields = (value: Json, fields: readonly string[]) => fields.filter((field) => isSet(value[field]));

/** The indexes of keys that duplicate an earlier key. Undefined keys are ignored. */
export function repeated(keys: readonly unknown[]): number[] {
  if (keys.length < 2) return [];
  const seen = new Set<unknown>();
  return keys.flatMap((key, i) => (key !== undefined && !addNew(seen, key) ? i : []));
}

/** Whether the object belongs to a StatefulSet. */
export const ofSet = (at: FieldContext) => at.set !== undefined;

/** The pod spec that contains the field being checked. */
export const podOf = ({ object }: FieldContext): Json => object.spec.template.spec;
/** The container or volume that contains the field being checked. */
export const entryOf = (at: FieldContext): Json => map(podOf(at)[at.path[3]][at.path[4]]);
/** Names the enclosing container for a message, for example `container "db"`. */
export const containerAt = (at: FieldContext) => `container ${shown(entryOf(at).name)}`;
export const isInit = ({ path }: FieldContext) => path[3] === 'initContainers';
/** The quoted name of the enclosing volume claim template, for a message. */
export const claimAt = ({ set, path }: FieldContext) => shown(set!.claimNameAt(Number(path[2])));
