import { bracedWords, mistypedPlaceholders } from '../../../model/identity/template';
import { POD_FILE_LITERALS, POD_FILE_PLACEHOLDER } from '../../../rules/rule';
import { differsByTypo } from '../../../text/nearest';
import type { DeclarationProblem } from '../../stages/problem';

const WARNING = { severity: 'warning', acknowledgeable: true } as const;

/**
 * Warns about words in braces that `addPodFile()` may treat differently from what the user means.
 *
 * @param templates the template of one file and those of its overrides
 */
export function braceProblems(
  field: string,
  templates: readonly string[],
  literals: readonly string[] | undefined,
): DeclarationProblem[] {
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
  const mixed = literals ? [] : templates.flatMap((template) => mixedBraces(field, template, typos));
  return [...ofTypos, ...mixed.slice(0, 1)];
}

/** The message does not quote the unknown word, because it may be a part of a password. */
function mixedBraces(field: string, template: string, typos: ReadonlyMap<string, string>): DeclarationProblem[] {
  const words = bracedWords(template);
  const unknown = words.find(({ text, isPlaceholder }) => !isPlaceholder && !typos.has(text));
  const replaced = [...new Set(words.filter(({ isPlaceholder }) => isPlaceholder).map(({ text }) => text))];
  if (unknown === undefined || replaced.length === 0) return [];
  const line = template.slice(0, unknown.index).split('\n').length;
  return [
    {
      ...WARNING,
      ruleId: POD_FILE_LITERALS,
      field,
      message: `line ${line} has a word in braces that is not a placeholder, so the program seems to fill in such words itself, but the synth replaces ${replaced.join(', ')} before the program reads the file`,
      fix: `list the words that belong to the program, as in literals: ['${replaced.at(-1)}']; or write literals: [] if all of them are meant for the synth`,
    },
  ];
}
