import type { Position } from './source';
import { docsUrl } from '../rules/engine';
import type { Finding } from '../rules/finding';
import type { FieldPath, Json } from '../rules/rule';
import { formatPath } from '../rules/values/json';

type Said = Pick<Finding, 'ruleId' | 'severity' | 'message' | 'fix' | 'acknowledgeable'>;
export type Name = Pick<Finding, 'kind' | 'namespace' | 'name'>;
export type Place = Position & Pick<Finding, 'file'>;

const text = (value: unknown) => typeof value === 'string' ? value : '';

/** Kind and name of an object; without the namespace if no source states one. */
export function named(object: Json, isOpen = false): Name {
  return { kind: text(object?.kind), namespace: isOpen ? '' : text(object?.metadata?.namespace), name: text(object?.metadata?.name) };
}

/** A finding about an object, or about a text that holds none. */
export function made(object: Json, path: FieldPath, said: Said, place: Place | undefined): Finding {
  const { ruleId, severity, message, fix, acknowledgeable } = said;
  return {
    ruleId,
    severity,
    message,
    fix,
    apiVersion: text(object?.apiVersion),
    ...named(object),
    path: formatPath(path),
    acknowledgeable,
    ...place,
    docsUrl: docsUrl(ruleId),
  };
}
