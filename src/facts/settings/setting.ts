/** The type of a setting's value. */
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
  /** The server reports the setting, but rejects any attempt to set it. */
  | 'read-only'
  /** Any other setting, whose syntax is unknown. */
  | 'text';

export interface KnownSetting {
  readonly name: string;
  readonly kind: SettingKind;
  /** The limits of a number as the server prints them, in `unit`. */
  readonly min?: string;
  readonly max?: string;
  /** The default unit of a number, such as `8kB` or `ms`. */
  readonly unit?: string;
  readonly words?: readonly string[];
  /** Further words that the server accepts, but does not list. */
  readonly unlisted?: readonly string[];
}

/** Why a server does not start with a value. */
export interface InvalidValue {
  /** A description of the valid values, such as "yes or no". */
  readonly expected: string;
  /** Other spellings of the value, the most likely first. The server need not accept them. */
  readonly respellings?: readonly string[];
}

/** Validates a value. Returns undefined if the server accepts it, or if only the running server can check it. */
export type ValueReader = (setting: KnownSetting, value: string) => InvalidValue | undefined;

const YES = ['on', 'yes', 'true', 'enabled', 'enable', 'y', '1'];
const NO = ['off', 'no', 'false', 'disabled', 'disable', 'none', 'n', '0'];

/** The other spellings of a boolean value, such as `on` and `yes` for `true`. */
export function synonymsOf(value: string): readonly string[] {
  return [YES, NO].find((words) => words.includes(value.toLowerCase())) ?? [];
}

/** Joins words as `a, b or c`. */
export function oneOf(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
}

/** Checks a value against a setting's choices. Postgres and Redis both ignore case. */
export function choiceRefusal({ words = [], unlisted = [] }: KnownSetting, value: string): InvalidValue | undefined {
  if ([...words, ...unlisted].some((word) => word.toLowerCase() === value.toLowerCase())) return undefined;
  return { expected: oneOf(words.map((word) => word || "''")), respellings: synonymsOf(value) };
}
