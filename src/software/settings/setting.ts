/** What a server reads as the value of a setting. */
export type SettingKind =
  | 'switch'
  /** One of `words`. */
  | 'choice'
  /** Any number of `words`, with spaces between them. */
  | 'choices'
  | 'integer'
  | 'real'
  | 'octal'
  /** Bytes, with an optional unit. */
  | 'size'
  | 'size-or-percent'
  /** The server reports it, and refuses every value. */
  | 'read-only'
  /** Anything else, of which nothing is known. */
  | 'text';

export interface KnownSetting {
  readonly name: string;
  readonly kind: SettingKind;
  /** The limits of a number as the server prints them, in `unit`. */
  readonly min?: string;
  readonly max?: string;
  /** What a number without a unit counts, such as `8kB` or `ms`. */
  readonly unit?: string;
  readonly words?: readonly string[];
  /** Further words that the server accepts, but does not list. */
  readonly unlisted?: readonly string[];
}

/** Why a server does not start with a value. */
export interface InvalidValue {
  /** What it reads instead, as in "yes or no". */
  readonly expected: string;
  /** Other spellings of the value, the most likely first. The server need not accept them. */
  readonly respellings?: readonly string[];
}

/** How a server reads values. Returns undefined for one that it accepts, and for one that only the running server can judge. */
export type ValueReader = (setting: KnownSetting, value: string) => InvalidValue | undefined;

const YES = ['on', 'yes', 'true', 'enabled', 'enable', 'y', '1'];
const NO = ['off', 'no', 'false', 'disabled', 'disable', 'none', 'n', '0'];

/** The words that mean the same as `true` or `off` in other programs. */
export function synonymsOf(value: string): readonly string[] {
  return [YES, NO].find((words) => words.includes(value.toLowerCase())) ?? [];
}

/** `a, b or c`. */
export function oneOf(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
}

/** Postgres and Redis both ignore the case of a word. */
export function choiceRefusal({ words = [], unlisted = [] }: KnownSetting, value: string): InvalidValue | undefined {
  if ([...words, ...unlisted].some((word) => word.toLowerCase() === value.toLowerCase())) return undefined;
  return { expected: oneOf(words.map((word) => word || "''")), respellings: synonymsOf(value) };
}
