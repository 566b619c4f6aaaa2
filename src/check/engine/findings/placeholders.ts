import { shellPath } from '../../../model/identity/shell-word';
import { type FieldPath, type Json, text } from '../../../model/values/json';
import type { InputProblem } from '../../../model/yaml/input-problem';
import { isForeign } from '../../../rules/rule';
import { causing } from '../../../text/message';

/** The rule id of the finding about unsubstituted placeholders. */
export const PLACEHOLDER = 'input-placeholder';
/** `${NAME}` and `${NAME:-x}`, as envsubst, Flux and OpenShift fill them in. */
const WITHIN = /\$\{\{?\w+(?::?[-=+?][^}]*)?\}/;
/** Placeholders that are a whole value, such as `$NAME` or `<name>`. Output such as `<nil>` is not a placeholder. */
const WHOLE =
  /^(?:\$\w+|\$\(\w+\)|__\w+__|@\w+@|%\w+%|<(?!(?:nil|null|none|no value|unknown|undefined)>)[a-z][\w .:/-]*>)$/i;
/** Values that the user is meant to replace, such as `YOUR_PASSWORD` and `CHANGEME-db`. */
const ASKING = /^(?:YOUR|REPLACE|CHANGE|INSERT|ENTER)_[A-Z0-9_]+$|\b(?:CHANGE|REPLACE)[-_]?ME\b/;
/** A name such as `DB_PASSWORD` in a Secret's `data` must be a placeholder, because base64 has no `_`. */
const OF_BYTES = /^[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+$/;
/** Fields where `${NAME}` may be intended, because a shell, the kubelet or an application interprets the value. */
const READ_LATER = new Set(['command', 'args', 'env', 'annotations']);

/** Whether a finding is about a value that is substituted before the apply, and so is not known yet. */
export function isPlaceholder(ruleId: string, object: Json, path: FieldPath): boolean {
  const value = path.reduce<Json>((at, key) => at?.[key], object);
  if (typeof value !== 'string' || isForeign(ruleId) || path.some((key) => READ_LATER.has(String(key)))) return false;
  // The kubelet expands this form.
  if (path.at(-1) === 'subPathExpr' && /^\$\(\w+\)$/.test(value)) return false;
  const isOne = [WITHIN, WHOLE, ASKING].some((sign) => sign.test(value));
  return path[0] === 'data' ? object.kind === 'Secret' && (isOne || OF_BYTES.test(value)) : isOne;
}

/** Whether an object is a template for people to copy, because even its name asks to be replaced. */
export function isStarter(object: Json): boolean {
  return ASKING.test(text(object.metadata?.name) ?? '');
}

/** The single problem that is reported for a source with placeholders. */
export function placeholderProblem(paths: readonly FieldPath[], build?: string, isByHand = false): InputProblem {
  const substitution = build === undefined ? 'envsubst < FILE' : `kustomize build ${shellPath(build)} | envsubst`;
  const fields = [...new Set(paths.map((path) => String(path.filter((key) => typeof key === 'string').at(-1))))];
  const named = fields.slice(0, 3).join(', ') + (fields.length > 3 ? ', …' : '');
  return {
    id: PLACEHOLDER,
    message: causing(
      `${named} ${fields.length === 1 ? 'contains a placeholder' : 'contain placeholders'}`,
      'the final value is not checked, and no API server accepts the placeholder',
    ),
    fix: isByHand
      ? 'replace the placeholders before you apply the file or a copy of it'
      : `check the manifests after substitution, for example: ${substitution} | cdk8s-stateful check -`,
  };
}
