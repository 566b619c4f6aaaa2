import type { CommandWord } from './container-commands';
import { type Value, valueAt } from './container-inputs';

/** Options whose value may begin with a dash and so look like another option: passwords and generated ids. */
const TAKES_ANY_TEXT = /(pass|password|encrypt|-id)$/;

/** Whether an option has this name. Programs in Go take one dash or two. */
export function isOption(option: Value, name: string): boolean {
  return option.name === name || (option.name.startsWith('--') && option.name.slice(1) === name);
}

/**
 * Parses `--name=value`, `--name value` and `-m64`. Postgres' `-c name=value` and Kafka's `--override name=value` are
 * returned as `--name`.
 */
export function optionsOf(words: readonly CommandWord[]): Value[] {
  return words.flatMap(({ word }, i) => (word.startsWith('-') ? (optionAt(words, i) ?? []) : []));
}

/** Whether a word such as `--port 1 --dir /data` is a list of options, which a script splits. */
export function hasSeveralOptions(word: string): boolean {
  return /^--[\w.-]+(?= )/.test(word) && word.includes(' --');
}

function optionAt(words: readonly CommandWord[], i: number): Value | undefined {
  const { word } = words[i];
  const [, name, attached] = /^(-[a-z](?=\d)|--?[\w.-]+)[= ]?([^]*)$/.exec(word) ?? [];
  if (name === undefined || hasSeveralOptions(word)) return undefined;
  const next = words.at(i + 1);
  const takesNext = word === name && next !== undefined && (!next.word.startsWith('-') || TAKES_ANY_TEXT.test(name));
  const place = takesNext ? next : words[i];
  if (word === '--bind') return valueAt(place, name, addressesAfter(words, i));

  const value = (takesNext ? next.word : attached).replace(/["']/g, '');
  const [, key, ofKey] = /^([\w.-]+)=([^]*)$/.exec(value) ?? [];
  if (key !== undefined && (name === '-c' || name === '--override')) return valueAt(place, `--${key}`, ofKey);
  if (key !== undefined && name === '-E') return valueAt(place, `-E${key}`, ofKey);
  return valueAt(place, name, value);
}

/** The addresses after `--bind`. Redis accepts several, and a leading dash marks an address as optional. */
function addressesAfter(words: readonly CommandWord[], option: number): string {
  const addresses: string[] = [];
  for (let i = option + 1; i < words.length && !words[i].word.startsWith('--'); i++) addresses.push(words[i].word);
  return addresses.join(' ');
}
