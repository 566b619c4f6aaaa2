import type { InputProblem } from './input-problem';
import { FieldPath, Json, isForeign } from '../rules/rule';

/** Rule of the notice. */
export const PLACEHOLDER = 'input-placeholder';
/** `${NAME}` and `${NAME:-x}`, as envsubst, Flux and OpenShift fill them in. */
const WITHIN = /\$\{\{?\w+(?::?[-=+?][^}]*)?\}/;
/** Signs around a whole value; what programs print in place of a missing one is no placeholder. */
const WHOLE = /^(?:\$\w+|\$\(\w+\)|__\w+__|@\w+@|%\w+%|<(?!(?:nil|null|none|no value|unknown|undefined)>)[a-z][\w .:/-]*>)$/i;
/** Words that ask whoever reads them to put something else there. */
const ASKING = /^(?:YOUR|REPLACE|CHANGE|INSERT|ENTER)_[A-Z0-9_]+$/;
/** In base 64 there is no such letter as `_`. */
const OF_BYTES = /^[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+$/;
/** Fields whose texts a shell, the kubelet or an application reads. */
const READ_LATER = new Set(['command', 'args', 'env', 'annotations']);

/** Whether a rule speaks of a value that is filled in before the object is applied, so that nothing is known of it yet. */
export function isPlaceholder(ruleId: string, object: Json, path: FieldPath): boolean {
  const value = path.reduce<Json>((at, key) => at?.[key], object);
  if (typeof value !== 'string' || isForeign(ruleId) || path.some((key) => READ_LATER.has(String(key)))) return false;
  const isOne = [WITHIN, WHOLE, ASKING].some((sign) => sign.test(value));
  return path[0] === 'data' ? object.kind === 'Secret' && (isOne || OF_BYTES.test(value)) : isOne;
}

/** What is said once of a text with placeholders. */
export function placeholderProblem(paths: readonly FieldPath[]): InputProblem {
  const fields = [...new Set(paths.map((path) => String(path.filter((key) => typeof key === 'string').at(-1))))];
  const named = fields.slice(0, 3).join(', ') + (fields.length > 3 ? ', …' : '');
  return {
    id: PLACEHOLDER,
    message: `${named} ${fields.length === 1 ? 'holds a placeholder' : 'hold placeholders'}: the final value is not checked, and no API server accepts the placeholder`,
    fix: 'check what is applied, for example: envsubst < FILE | cdk8s-stateful check -',
  };
}
