import { mistypedPlaceholders, ordinaryPlaceholders } from '../../../model/identity/template';
import { POD_FILE_LITERALS, POD_FILE_PLACEHOLDER } from '../../../rules/rule';
import { differsByTypo } from '../../../text/nearest';
import type { DeclarationProblem } from '../../stages/problem';

const WARNING = { severity: 'warning', acknowledgeable: true } as const;
/** The warning about a typo suggests listing `{ordinal + 1}`, so an offset may have spaces. */
const WORD_IN_BRACES = /^\{[^{}\s]+( ?[+-] ?\d+)?\}$/;

/**
 * Reports words in braces that `addPodFile()` may treat differently from what the user means.
 *
 * @param templates the template of one file and those of its overrides
 */
export function braceProblems(
  field: string,
  templates: readonly string[],
  literals: readonly string[] | undefined,
): DeclarationProblem[] {
  const ineffective = (literals ?? []).filter((entry) => !WORD_IN_BRACES.test(entry));
  if (ineffective.length > 0) return [withoutBraces(field, ineffective)];
  const typos = mistypedPlaceholders(templates.join('\n'), differsByTypo);
  const ofTypos = [...typos]
    .filter(([text]) => !literals?.includes(text))
    .map(([text, meant]) => ({
      ...WARNING,
      ruleId: POD_FILE_PLACEHOLDER,
      field,
      message: `${text} is not a placeholder, so every pod gets it as it is written`,
      fix: `write ${meant}, or list ${text} in literals`,
    }));
  // A user who has stated literals, even none, has looked at the braces.
  const ordinary = literals ? [] : ordinaryPlaceholders(templates.join('\n'));
  return ordinary.length === 0 ? ofTypos : [...ofTypos, undecided(field, ordinary)];
}

function withoutBraces(field: string, entries: readonly string[]): DeclarationProblem {
  return {
    field: `${field}.literals`,
    message: `only a word in braces is kept for the program, so listing ${entries.map((entry) => JSON.stringify(entry)).join(', ')} has no effect`,
    fix: "write one word for each entry, with its braces, as in literals: ['{host}']",
  };
}

function undecided(field: string, words: readonly string[]): DeclarationProblem {
  const all = words.map((word) => `'${word}'`).join(', ');
  return {
    ruleId: POD_FILE_LITERALS,
    acknowledgeable: true,
    field,
    message: `the template has ${words.join(', ')}, which the synth would replace, but many programs fill in such words themselves, and would silently get a wrong file`,
    fix: `to have the synth replace every placeholder, pass the option literals: []; to keep words for the program, list them, as in literals: [${all}]`,
  };
}
