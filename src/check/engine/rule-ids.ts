import { INPUT_RULES } from './input-rules';
import { RULES } from '../../rules/engine';
import { OF_DECLARATIONS, type Rule, isForeign } from '../../rules/rule';

let ours: ReadonlySet<string> | undefined;

/** Every id that a finding can carry and that somebody may name; `others` are custom rules. */
export function ruleIds(others: ReadonlyArray<Pick<Rule, 'id'>> = []): ReadonlySet<string> {
  ours ??= new Set([...RULES, ...INPUT_RULES].map(({ id }) => id).concat(OF_DECLARATIONS));
  return others.length === 0 ? ours : new Set([...ours, ...others.map(({ id }) => id)]);
}

/** Whether no rule has this id. The id of an organisation whose rules are not loaded may still be valid: a manifest is checked in many places. */
export function isUnknown(id: string, known: ReadonlySet<string>): boolean {
  if (known.has(id)) return false;
  const author = id.slice(0, id.indexOf('/') + 1);
  return !isForeign(id) || [...known].some((other) => other.startsWith(author));
}
