import { type Concern, listed } from './concern';
import { harmless } from './harmless';
import type { ContainerSide } from './set-update';
import { isLogSetting } from './variables';
import type { Json } from '../../rules/rule';
import { list } from '../../rules/values/json';
import { normalScript } from '../../rules/values/shell-script';
import { dataMounts } from '../data/volumes';
import { isSame } from '../differences';

/** The name of an option. A word such as `-pSecret` is none, because a part of it is a value. */
const OPTION = /^(?:--[A-Za-z][\w.-]*(?==|$)|-[A-Za-z][\w.-]*(?==)|-[A-Za-z]$|-[a-z]+(?:[.-][a-z]+)+$)/;
/** Options whose value is a setting of its own, as in `postgres -c work_mem=8MB`. */
const CARRIES_SETTING = /^-[cE]$/;

/** Reviews `command` and `args`. It names options, and never their values. */
export function reviewCommand(old: ContainerSide, next: ContainerSide): Concern[] {
  const [from, to] = [wordsOf(old.container), wordsOf(next.container)];
  if (isSame(from, to)) return harmless('sameResult');

  const [oldOptions, newOptions] = [optionsIn(from), optionsIn(to)];
  const changed = [...new Set([...oldOptions.keys(), ...newOptions.keys()])].filter(
    (name) => !isSame(oldOptions.get(name), newOptions.get(name)),
  );
  if (changed.length > 0 && changed.every((name) => isLogOption(name, oldOptions, newOptions))) {
    return harmless('diagnostics');
  }

  const fields = ['command', 'args'].filter((field) => !isSame(old.container[field], next.container[field]));
  const field = `${next.title}, ${fields.join(' and ')}`;
  const names = changed.filter((name) => name !== '');
  const what = names.length === 0 ? 'changes' : `changes in ${listed(names)}`;
  const isScript = fields.some((each) => [old, next].some(({ container }) => list(container[each]).some(hasSpaces)));
  if (!changed.includes('') && !isScript) {
    const risk = 'the program may refuse an option, or treat its data or its clients differently';
    return [{ topic: 'settings', field, message: `${what}; ${risk}` }];
  }
  const risk =
    dataMounts(next.config).length > 0
      ? 'a new command runs with write access to the data'
      : 'a new command runs, and the pod does not work if it fails';
  return [{ topic: 'command', field, message: `${what}; ${risk}` }];
}

/** The words of the command line, with scripts split into their words and without their comments. */
function wordsOf(container: Json): string[] {
  // A command replaces the entry point of the image, and arguments do not, so it matters whether there is one.
  const start = list(container.command).length > 0 ? ['command:'] : [];
  const words = [...list(container.command), ...list(container.args)].map(String);
  return [...start, ...words.flatMap((word) => (hasSpaces(word) ? scriptWords(word) : word))];
}

function scriptWords(script: string): string[] {
  // The comment makes the parser normalise every script, also one that has no comment of its own.
  return normalScript(`${script}\n#`).split(/\s+/).filter(Boolean);
}

function hasSpaces(word: unknown): boolean {
  return /\s/.test(String(word));
}

/** The values of each option. All other words are listed under the empty name. */
function optionsIn(words: readonly string[]): Map<string, string[]> {
  const options = new Map<string, string[]>();
  let awaitsValue = '';
  for (const word of words) {
    const option = OPTION.exec(word)?.[0];
    const setting = CARRIES_SETTING.test(awaitsValue) ? /^[a-z][\w.]*(?==)/.exec(word)?.[0] : undefined;
    const name = option ?? setting ?? (CARRIES_SETTING.test(awaitsValue) ? '' : awaitsValue);
    if (!CARRIES_SETTING.test(word) && options.get(name)?.push(word) === undefined) options.set(name, [word]);
    awaitsValue = option === word ? word : '';
  }
  return options;
}

function isLogOption(name: string, ...sides: ReadonlyArray<ReadonlyMap<string, string[]>>): boolean {
  // A program may not know an option that is new, so only another value is harmless.
  return isLogSetting(name) && sides.every((options) => options.has(name));
}
