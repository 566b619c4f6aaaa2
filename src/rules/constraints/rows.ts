import { addNew } from '../../model/values/collections';
import type { Correction } from '../../model/values/correction';
import { type Json, isSet, map, shown, text } from '../../model/values/json';
import type { Constraint, FieldContext, ValueRow, OfValue } from '../fields/constraint';
import type { Rule } from '../rule';

/** Paths that many rows start with. */
export const SPEC = 'StatefulSet.spec';
export const POD = `${SPEC}.template.spec`;
export const CONTAINER = `${POD}.{containers,initContainers}[]`;
/** That of the pod, and that of each container. */
export const SECURITY_CONTEXT = `${POD}{,.containers[],.initContainers[]}.securityContext`;
/** Where a container passes settings to its server. */
export const SETTINGS = `${CONTAINER}.{command,args,env,envFrom}`;
export const PROBE = `${CONTAINER}.{startupProbe,livenessProbe,readinessProbe}`;
export const CLAIM = `${SPEC}.volumeClaimTemplates[]`;
export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
export const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
/** The terms below a pod affinity or anti-affinity. */
export const POD_TERMS = `{${REQUIRED}[],${PREFERRED}[].podAffinityTerm}`;

/** Effects that many rules have. */
export const NO_POD = 'the pod cannot be created';
export const NO_SET = 'the API server rejects the StatefulSet';
export const NO_SERVICE = 'the API server rejects the Service';

interface ConstraintRule extends Pick<Rule, 'id' | 'title' | 'source' | 'rejected'> {
  /** @default 'error' */
  readonly severity?: Rule['severity'];
  /** What breaks, for the rows that do not say it. */
  readonly effect?: string;
  /** Where the rows hold that do not say it. */
  readonly when?: Constraint['when'];
  readonly rows: readonly Constraint[];
}

/** A rule that consists of rows. */
export function constraintRule({ effect, when, rows, ...rule }: ConstraintRule): Rule {
  return { severity: 'error', scope: 'set', ...rule, constraints: rows.map((row) => ({ effect, when, ...row })) };
}

/** Predicate and fix for one of a few words. List '' where the API server takes it for the default. */
export function among(...allowed: readonly string[]): Pick<ValueRow, 'accepts' | 'fix'> {
  return { accepts: (value) => allowed.includes(value), fix: `write ${allowed.filter(Boolean).join(' or ')}` };
}

/** Corrects a word to the allowed one that differs from it by case alone, or else to the first. */
export function toOneOf(...allowed: readonly string[]): OfValue<Correction> {
  return (value, { key }) => ({
    set: { [key]: allowed.find((word) => word.toLowerCase() === text(value)?.toLowerCase()) ?? allowed[0] },
  });
}

export const never = () => false;
export const isFilled = (value: string | readonly unknown[]) => value.length > 0;
export const isNotNegative = (value: number) => value >= 0;

/** Those of the fields that an object sets. */
export const setFields = (value: Json, fields: readonly string[]) => fields.filter((field) => isSet(value[field]));

/** Indexes of the keys that repeat an earlier one; undefined repeats nothing. */
export function repeated(keys: readonly unknown[]): number[] {
  if (keys.length < 2) return [];
  const seen = new Set<unknown>();
  return keys.flatMap((key, i) => (key !== undefined && !addNew(seen, key) ? i : []));
}

/** Whether the object belongs to a StatefulSet. */
export const ofSet = (at: FieldContext) => at.set !== undefined;

/** The pod spec around a place below `POD`. */
export const podOf = ({ object }: FieldContext): Json => object.spec.template.spec;
/** The container or the volume around a place. */
export const entryOf = (at: FieldContext): Json => map(podOf(at)[at.path[3]][at.path[4]]);
/** `container "db"`, for a place below `CONTAINER`. */
export const containerAt = (at: FieldContext) => `container ${shown(entryOf(at).name)}`;
export const isInit = ({ path }: FieldContext) => path[3] === 'initContainers';
/** `"data"`, for a place below `CLAIM`. */
export const claimAt = ({ set, path }: FieldContext) => shown(set!.claimNameAt(Number(path[2])));
