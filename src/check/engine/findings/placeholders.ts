import { shellPath } from '../../../model/identity/shell-word';
import {
  awaitsSubstitution,
  hasCiphertext,
  placeholderTestFor,
} from '../../../model/objects/completion/replaced-values';
import { type FieldPath, type Json, text, valueAt } from '../../../model/values/json';
import { unresolvedTokenIn } from '../../../model/values/placeholders';
import type { InputProblem } from '../../../model/yaml/input-problem';
import { isForeign } from '../../../rules/rule';
import { causing } from '../../../text/message';

/** The rule id of the finding about unsubstituted placeholders. */
export const PLACEHOLDER = 'input-placeholder';
/** Values that the user is meant to replace, such as `YOUR_PASSWORD` and `CHANGEME-db`. */
const ASKING = /^(?:YOUR|REPLACE|CHANGE|INSERT|ENTER)_[A-Z0-9_]+$|\b(?:CHANGE|REPLACE)[-_]?ME\b/;
/** A name such as `DB_PASSWORD` in a Secret's `data` must be a placeholder, because base64 has no `_`. */
const OF_BYTES = /^[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+$/;

/** Whether a finding is about a value that is substituted before the apply, and so is not known yet. */
export function isPlaceholder(ruleId: string, object: Json, path: FieldPath): boolean {
  const isByHand = (value: string): boolean => ASKING.test(value) || (path[0] === 'data' && OF_BYTES.test(value));
  const isFilledInLater = placeholderTestFor(object, path);
  // SOPS only decrypts objects with the field `sops`, whose ciphertext is not judged in the first place.
  const isOne = (value: unknown): boolean =>
    (isFilledInLater(value) && !hasCiphertext(value)) || isByHand(text(value) ?? '');
  // No substitution gives a token its value, and the rule missing-value says what does.
  const hasToken = unresolvedTokenIn(text(valueAt(object, path)) ?? '') !== undefined;
  return !isForeign(ruleId) && !hasToken && awaitsSubstitution(object, path, isOne);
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
