// Reports hide whatever may be a secret. A warning that a manifest holds a password needs more evidence than that.
import { type FoundSecret, locatedSecretsIn } from './in-objects';
import { isLogin, spansOfLogins } from './in-settings';
import { spansInText } from './in-text';
import { isChecksum } from './names';
import type { Span } from './spans';
import { type FieldPath, type Json, valueAt } from '../values/json';

/** Placeholders, such as `__PASSWORD__`, that are replaced before the server reads the value. */
const PLACEHOLDER =
  /^(?:[a-z-]*placeholder[a-z\d-]*|replace-[a-z-]+|<[a-z -]+>|__[A-Z_]+__|%[A-Z_]+%|@[A-Z_]+@)(?:\n|$)/;
/** Values that are not passwords: `user:` with nothing after it, and the name of a key file. */
const NO_PASSWORD = /^(?:[a-z]+:|[\w./-]+\.(?:pem|key|crt|jks|p12|keytab)(?:,[\w-]+=\S*)?)$/;
/** The passwords in the comments of the redis.conf that Redis ships. */
const EXAMPLES = ['foobared', 'somepassword', 'ffa9203c493aa99'];
/** `$NAME`, `${NAME}`, and a default that is empty or another variable. */
const VARIABLE = /\$(\w+)|\$\{\w+(?::?[-=](?:\$\w+|\$\{\w+(?::?-)?\})?|:?\?[^}]*)?\}/g;
const PRINTS_LITERAL = /\b(?:echo|printf) +(?:-n +)?["']?[^\s"'$%-]/;
/** The text before the right side of a comparison. A single `=` only compares after a shell variable and a space. */
const COMPARISON = /(?:[=!]=|=~|\$(?:\w+|\{[^}]*\}|\([^)]*\))["']? +=) *["']?$/;
const REQUEST =
  /placeholder|(?:^|[^a-z])x?(?:(?:fill|change|replace|set|fix|insert|update)(?:me|it|in|this)?|your|todo|tbd|unset|notset|undefined|none|null|empty|missing|pending|dummy|example|default|xxx+)(?:[^a-z]|$)/i;
/** How many characters on each side of a value are searched for a comparison. */
const REACH = 120;
/** The most words before the value in a commented-out setting. A comment with more words is prose. */
const WORDS_OF_SETTING = 4;

/**
 * The passwords that are written literally in a manifest.
 *
 * @param secretNames the names of the Secrets in the manifests, which variables such as `WEBHOOK_SECRET` may refer to
 */
export function literalPasswordsIn(object: Json, secretNames: ReadonlySet<string> = new Set()): FoundSecret[] {
  return locatedSecretsIn(object).filter(({ path, value, text, start }) => {
    // A value under `users` could be a role rather than a password.
    if (isLogin(String(path.at(-2)), String(path.at(-1)), text)) return false;
    if (spansOfLogins(text).some((login) => login.start === start)) return false;
    if (value !== text) return isPasswordInText(text, { start, end: start + value.length });
    const name = nameOf(object, path);
    const namesSecret = /secret$/i.test(name) && secretNames.has(value);
    return !namesSecret && !isChecksum(name, value) && !standsForPassword(value) && !isVariable(value, '');
  });
}

/** The key of a field, or the name of the variable that it is the value of. */
function nameOf(object: Json, path: FieldPath): string {
  return String(path.at(-1) === 'value' ? valueAt(object, path.slice(0, -1)).name : path.at(-1));
}

function standsForPassword(value: string): boolean {
  return PLACEHOLDER.test(value) || NO_PASSWORD.test(value);
}

function isPasswordInText(text: string, { start, end }: Span): boolean {
  const value = text.slice(start, end);
  const isNoPassword = standsForPassword(value) || isComputed(value, text) || isProse(text, { start, end });
  if (!isNoPassword && !isComparedPlaceholder(text, start)) return true;
  // A span may extend to the end of its line or beyond, so search inside it for another password.
  const from = start + 1;
  return spansInText(text.slice(from, end)).some((inner) =>
    isPasswordInText(text, { start: from + inner.start, end: from + inner.end }),
  );
}

/** Whether a script only tests that a password has been filled in. A comparison with a real password reveals it. */
function isComparedPlaceholder(text: string, start: number): boolean {
  const [, operator, word] = /^([=~\s"']*)([^"'\s;)\]]*)/.exec(text.slice(start, start + REACH))!;
  return COMPARISON.test(text.slice(Math.max(0, start - REACH), start) + operator) && isRequestForValue(word);
}

/** Whether a value such as `FILL_IN` or `change-me` asks to be replaced. */
function isRequestForValue(value: string): boolean {
  return standsForPassword(value) || (/^[a-z_<>*!:-]+$/i.test(value) && REQUEST.test(value));
}

/** Whether a shell gets the value from a command or from variables. */
function isComputed(value: string, script: string): boolean {
  const word = value.replace(/^["'\\]+/, '');
  if (/^(?:\$\(\s*[<a-z/]|`[a-z]+(?: |$))/.test(word)) return !PRINTS_LITERAL.test(word);
  return isVariable(word, script);
}

/**
 * Whether a word is only variables. Passwords may start with `$`, so a lower-case name must be assigned in `script`.
 */
function isVariable(word: string, script: string): boolean {
  const isKnown = (name?: string) =>
    name === undefined || /^[A-Z_]{2}[A-Z_\d]*$/.test(name) || script.includes(`${name}=`);
  const rest = word.replace(VARIABLE, (whole, name) => (isKnown(name) ? '' : whole));
  return rest !== word && /^["'\\:}]*$/.test(rest);
}

/**
 * Whether a value is part of a sentence in a comment, or a published example. A setting that is commented out still
 * holds its password.
 */
function isProse(text: string, { start, end }: Span): boolean {
  const before = text.slice(text.lastIndexOf('\n', start - 1) + 1, start);
  if (!/^\s*#/.test(before)) return false;
  const value = text.slice(start, end);
  if (EXAMPLES.includes(value) || (/<[\w-]+>$/.test(before) && !text.startsWith('</', end))) return true;
  const endsLine = /^["']?[ \t]*(\r?\n|$)/.test(text.slice(end, end + 80));
  const isSetting = before.trim().split(/\s+/).length <= WORDS_OF_SETTING && (endsLine || /[=:]\s*["']?$/.test(before));
  return !isSetting && /^[A-Za-z]+[.,]?$|^\S+ \S+ \S/.test(value);
}
