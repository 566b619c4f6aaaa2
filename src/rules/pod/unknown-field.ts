import { isDeclared, isFromCdk8s } from '../../model/objects/declared';
import type { ObjectSet } from '../../model/objects/object-set';
import { type Json, formatPath } from '../../model/values/json';
import { explained } from '../../text/message';
import { type UnknownField, unknownFields } from '../fields/known-fields';
import type { Rule, Problem } from '../rule';

/**
 * Fields with their own rule. `template-hostname-override` reports this one in every version, so upgrading is no fix.
 */
const OWN_RULE = new Set(['spec.template.spec.hostnameOverride']);

export const unknownField: Rule = {
  id: 'unknown-field',
  severity: 'warning',
  stopsChange: 'rejected',
  title: 'the API server knows every field',
  source:
    '/openapi/v3 of kube-apiserver v1.28.15 and v1.36.3; kubernetes v1.28.15 staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go (fieldValidation)',
  all: (all, report, target) => {
    let declared: ReadonlySet<Json> | undefined;
    for (const object of all.objects) {
      for (const field of unknownFields(object, target)) {
        if (OWN_RULE.has(formatPath(field.path))) continue;
        const isInNoVersion = field.since === undefined && field.until === undefined;
        const severity = isInNoVersion && (declared ??= objectsOfConstructs(all)).has(object) ? 'error' : 'warning';
        report({ object, path: field.path, severity, ...words(object, field, target.minor) });
      }
    }
  },
};

/** In these objects, an unknown field comes from a JSON patch that the author means to take effect. */
function objectsOfConstructs({ sets }: ObjectSet): ReadonlySet<Json> {
  const related = sets.filter(isDeclared).flatMap((set) => [set.object, ...set.services, ...set.budgets]);
  return new Set(related.filter(isFromCdk8s));
}

function words(
  object: Json,
  { path, since, enabled, until, meant }: UnknownField,
  minor: number,
): Pick<Problem, 'message' | 'fix' | 'correction'> {
  const field = formatPath(path.slice(-1));
  const dropped = (start: string) =>
    explained(`${start} the API server drops it`, `kubectl refuses to apply the ${object.kind}`);
  if (since !== undefined) {
    return {
      message: dropped(`${field} was added in Kubernetes 1.${since}: in 1.${minor}`),
      fix: fixOfNewField(since, enabled),
    };
  }
  if (until !== undefined) {
    return { message: dropped(`${field} was removed in Kubernetes 1.${until}:`), fix: 'remove it' };
  }

  const holder = path.length === 1 ? `a ${object.kind}` : formatPath(path.slice(0, -1));
  const message = dropped(`${field} is not a field of ${holder}:`);
  if (meant === undefined) return { message, fix: 'remove it' };
  if (!isBeside(meant, path)) return { message, fix: `move it to ${formatPath(meant)}, or remove it` };
  const key = formatPath(meant.slice(-1));
  return { message, fix: `did you mean ${key}? Otherwise remove it`, correction: { key } };
}

function fixOfNewField(since: number, enabled: number | undefined): string {
  if (enabled === undefined) return `remove it, or target Kubernetes 1.${since} or later`;
  if (enabled === Infinity) return 'remove it, because later versions also drop it unless you turn on its feature gate';
  return `remove it, or target Kubernetes 1.${enabled} or later, which has its feature gate on`;
}

function isBeside(a: UnknownField['path'], b: UnknownField['path']): boolean {
  return a.length === b.length && a.slice(0, -1).every((key, i) => key === b[i]);
}
