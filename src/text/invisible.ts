/** Characters that look like a space or are invisible. They are usually pasted from web pages or word processors. */
const SPACES = '\\u00a0\\u1680\\u2000-\\u200a\\u202f\\u205f\\u3000';
const NOTHING = '\\u00ad\\u061c\\u180e\\u200b-\\u200f\\u202a-\\u202e\\u2060-\\u206f\\ufeff';
const SPACE = new RegExp(`[${SPACES}]`, 'g');
const EMPTY = new RegExp(`[${NOTHING}]`, 'g');
const INVISIBLE = new RegExp(`[${SPACES}${NOTHING}]`, 'g');

/** Text that is ASCII apart from invisible characters. In other scripts and in emoji, those can be intentional. */
const TECHNICAL = new RegExp(`^[\\t-\\r -~${SPACES}${NOTHING}]*$`);

const NAMES: Readonly<Record<string, string>> = {
  '\u00a0': 'no-break space',
  '\u202f': 'narrow no-break space',
  '\u200b': 'zero-width space',
  '\u2060': 'word joiner',
  '\u00ad': 'soft hyphen',
  '\ufeff': 'byte order mark',
};

/** The index of the first invisible character; -1 without one. */
export function invisibleAt(text: string): number {
  return text.search(INVISIBLE);
}

export function isTechnical(text: string): boolean {
  return TECHNICAL.test(text);
}

/** Describes an invisible character, for example as `no-break space (U+00A0)`. */
export function nameOf(letter: string): string {
  return `${NAMES[letter] ?? (letter.search(SPACE) < 0 ? 'zero-width character' : 'non-standard space')} (U+${letter.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')})`;
}

/** Replaces unusual spaces with ASCII spaces, and removes zero-width characters. */
export function typed(text: string): string {
  return text.replace(SPACE, ' ').replace(EMPTY, '');
}

/** Replaces invisible characters with JSON escapes such as `\u00a0`. */
export function revealed(text: string): string {
  return text.replace(INVISIBLE, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
