import { type KnownSettings, knownSettings } from './known-settings';
import type { KnownSetting } from '../../../facts/settings/setting';
import { sizeMistake } from '../../../facts/settings/sizes';
import { versionOf } from '../../../facts/upgrades/version';
import { isFilledInLater } from '../../../model/values/placeholders';
import { closest, differsByTypo } from '../../../text/nearest';

/** The server that gets a setting. */
export interface SettingTarget {
  readonly id: string;
  readonly title: string;
  readonly version: string;
  /** Whether another image or a module may bring further settings. */
  readonly isExtended?: boolean;
}

export interface SettingMistake {
  readonly message: string;
  readonly fix: string;
  /** The value that was probably meant, which the server accepts. */
  readonly meant?: string;
}

/** Explains why the server cannot read a setting. Undefined if the setting is valid, or if that is uncertain. */
export function settingMistake(target: SettingTarget, name: string, value: string): SettingMistake | undefined {
  const known = knownSettings(target.id, versionOf(target.version)!);
  const setting = known?.settings.get(name.toLowerCase());
  if (known && !setting) return nameMistake(target, known, name.toLowerCase());
  if (isFilledInLater(value)) return undefined;
  if (known && setting) return valueMistake(target, known, setting, value);
  const size = sizeMistake(target.id, name, value);
  return size && described(target, value, size);
}

/** Reports an unknown setting name. If our list of names may be incomplete, it reports only obvious misspellings. */
function nameMistake(target: SettingTarget, known: KnownSettings, name: string): SettingMistake | undefined {
  if (known.foreign.test(name)) return undefined;
  const names = [...known.settings.keys()];
  const message = known.earlierPatch
    ? `${target.title} ${known.earlierPatch} has no setting with this name; unless it was added by ${target.version}, the server does not start`
    : `${target.title} ${target.version} has no setting with this name, so the server does not start`;
  const isCertain = known.isSameLine && !target.isExtended;
  const [otherVersion] = known.versionsWith(name);
  if (otherVersion !== undefined) {
    return isCertain
      ? { message, fix: `leave it out, or use a version that has it, such as ${otherVersion}` }
      : undefined;
  }
  const misspelt = misspeltOf(name, names);
  if (misspelt !== undefined) return { message, fix: `write ${misspelt}` };
  if (!isCertain) return undefined;
  const similar = closest(name, names, name.length / 3);
  return { message, fix: `leave it out, or write a name from its manual${similar ? `, such as ${similar}` : ''}` };
}

/** Finds the word that differs from `given` only by one typo or by its separators. */
export function misspeltOf(given: string, words: readonly string[]): string | undefined {
  const letters = (word: string) => word.toLowerCase().replace(/[-_ ]/g, '');
  // Real names may differ in their first letter or in a digit alone, such as `set-…` and `zset-…`, or `…-ipv4` and `…-ipv6`.
  const outline = (word: string) => word.toLowerCase().replace(/(?<=.)\D/g, '');
  return (
    words.find((word) => letters(word) === letters(given)) ??
    words.find((word) => outline(word) === outline(given) && differsByTypo(given.toLowerCase(), word.toLowerCase()))
  );
}

/**
 * Reports an invalid value. A version that our list does not cover may accept more, so there it needs an obvious
 * correction.
 */
function valueMistake(
  target: SettingTarget,
  { readValue, isSameLine }: KnownSettings,
  setting: KnownSetting,
  value: string,
): SettingMistake | undefined {
  const refusal = readValue(setting, value);
  if (refusal === undefined) return undefined;
  // A value from a newer version can look like a misspelling, such as `allkeys-lrm` for `allkeys-lru`.
  const misspelt = isSameLine ? misspeltOf(value, setting.words ?? []) : undefined;
  const spellings = [...(refusal.respellings ?? []), misspelt];
  const meant = spellings.find((each) => each && readValue(setting, each) === undefined);
  if (meant === undefined && !isSameLine) return undefined;
  return described(target, value, { outcome: 'does not start', expected: refusal.expected, meant });
}

function described(
  { title }: SettingTarget,
  value: string,
  { outcome, expected, meant }: { outcome: string; expected: string; meant?: string },
): SettingMistake {
  return {
    message: `with ${JSON.stringify(value)}, ${title} ${outcome}: it expects ${expected}`,
    fix: meant === undefined ? 'correct the value, or leave the setting out' : `write '${meant}'`,
    meant,
  };
}
