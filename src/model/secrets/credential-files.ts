// In a file such as `users.acl` or `auth.conf`, any word may be a password. So everything is hidden that is not clearly
// the name of a setting or an ordinary value.
import { isPasswordName } from './names';
import { looksLikeSetting } from './plain-values';
import { type Span, endOf } from './spans';

/** Words in lower case, upper case or camel case. A password with a digit or a symbol does not match. */
const NAME = /[A-Za-z]{1,30}(?:[._-][A-Za-z]{1,30}){0,9}/.source;
/** A name that has several words, because a single one at the start of a line may be a password. */
const LONG_NAME = /[a-z]{1,30}(?:[._][a-z]{1,30}){1,9}/.source;

/** What precedes the value in a line: `name = `, `name: `, `<name>` or `long_name `. */
const BEFORE_VALUE = new RegExp(
  `^[\\s-]*(?:["']?(${NAME})["']?(?:[ \\t]*=(?![=\\s]*$)|:(?=\\s|$))|<(${NAME})>|(${LONG_NAME})(?=\\s+\\S))\\s*`,
);
const DIRECTIVE = new RegExp(`^\\s*(${NAME})\\s+(\\S+)$`);
const END_TAG = /<\/[\w.-]+>$/;
/** A line without a value: brackets, the header of a section or block, or an end tag. */
const ONLY_STRUCTURE = new RegExp(`^\\s*(?:[\\][{}(),;]*|\\[${NAME}\\]|${NAME} ?\\{|</${NAME}>)$`);

/**
 * Finds what to hide in a file whose name or form suggests credentials.
 *
 * @param fileName the key of the file, which is the name of a value that stands alone
 */
export function spansInCredentials(text: string, fileName: string): Span[] {
  // In a file of one word, an equals sign may be part of the password.
  const isOneWord = !/\s/.test(text.trim()) && !fileName.includes('.');
  if (isOneWord && !looksLikeSetting(text)) return [{ start: 0, end: text.length }];
  return [...text.matchAll(/.+/g)].flatMap((match) => {
    const value = secretOfLine(match[0].trimEnd(), fileName);
    return value === undefined ? [] : { start: match.index! + value.start, end: match.index! + value.end };
  });
}

function secretOfLine(line: string, fileName: string): Span | undefined {
  if (ONLY_STRUCTURE.test(line)) return undefined;
  const isShown = (name: string, value: string): boolean => looksLikeSetting(value) && !isPasswordName(name);
  const setting = BEFORE_VALUE.exec(line);
  if (setting === null) {
    const [, name = fileName, value = line] = DIRECTIVE.exec(line) ?? [];
    return isShown(name, value) ? undefined : { start: 0, end: line.length };
  }
  const name = setting[1] ?? setting[2] ?? setting[3];
  const value = line.slice(endOf(setting)).replace(END_TAG, '');
  if (/^[[{]?$/.test(value) || isShown(name, value)) return undefined;
  return { start: endOf(setting), end: endOf(setting) + value.length };
}
