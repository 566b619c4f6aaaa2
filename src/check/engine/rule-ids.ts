import { INPUT_RULES } from './input/input-rules';
import { RULES } from '../../rules/engine';
import { RETIRED_IDS } from '../../rules/retired-ids';
import { OF_DECLARATIONS, type Rule, isForeign } from '../../rules/rule';

let ours: ReadonlySet<string> | undefined;

/** All rule ids that settings and acknowledgements may refer to. `others` are the custom rules. */
export function ruleIds(others: ReadonlyArray<Pick<Rule, 'id'>> = []): ReadonlySet<string> {
  ours ??= new Set([...RULES, ...INPUT_RULES].map(({ id }) => id).concat(OF_DECLARATIONS, RETIRED_IDS));
  return others.length === 0 ? ours : new Set([...ours, ...others.map(({ id }) => id)]);
}

/**
 * Whether no rule has this id. A custom id such as `acme/x` is tolerated if no `acme/` rules are loaded, because the
 * same manifest may be checked elsewhere with those rules.
 */
export function isUnknown(id: string, known: ReadonlySet<string>): boolean {
  if (known.has(id)) return false;
  const author = id.slice(0, id.indexOf('/') + 1);
  return !isForeign(id) || [...known].some((other) => other.startsWith(author));
}
