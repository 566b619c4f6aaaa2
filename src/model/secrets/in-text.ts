// Finds secrets in scripts, configuration files and URLs. Repetition is bounded, so that matching takes linear time.
import { spansInCode, stringsOfExpression } from './in-code';
import { spansInCommand } from './in-commands';
import { spansInSettings } from './in-settings';
import { isPasswordName, isSecretName } from './names';
import { withRandomTokens } from './random-tokens';
import { Span, endOf, hideSpans, merged } from './spans';
import { namesUsers, pairAt } from './user-pairs';
import { columnOfKey, enclosedAt, lineAt, scalarAt, unlessOrdinary, valuesAfter, wordAt } from './value-extent';
import { memoizedForFiles } from '../../text/memoized';

const TOKEN_PREFIX = /gh[pousr]_|github_pat_|glpat-|xox[abprs]-|sk_live_|hvs\.|AKIA|eyJ/;
/** Matches a plain name, path or image reference. Most values are one of these and need no further search. */
const ONE_NAME = /^[\w./-]*(?::v?\d+\.[\w.-]*)?$/;

const LONGEST_HEADER = 1000;

/** Secrets that are recognized by their format. Each pattern ends with a group that captures the secret. */
const BY_FORM = [
  /:\/\/[^\s:/"']{0,200}:(?!(?:80|443|\d{4}|27017)[/,]|\d{1,5},)((?:(?!:\/\/)\S){1,500})(?=@)/g,
  /\b(?:https?|nats|rediss?):\/\/([^\s:/@]{8,500})(?=@)/g,
  // Connection strings without a scheme, Oracle connection strings, and lines of .pgpass.
  /\w:(?!\/\/)([^\s:,]{1,200})(?=@(?:(?:tcp|unix)?\(|(?!sha\d)[\w.-]+[:/]))/g,
  /:oracle:\w+:\w+\/(\S{1,200})(?=@)/g,
  /\b(?:sqlplus|sqlldr|rman|expdp|impdp)(?:[ "',]{1,9}(?:-\w+|target)){0,5}[ "',]{1,9}(?:userid=)?[\w$#{}]{1,80}\/(\S{1,200}(?=@)|\S{0,200}[^\s"',\]])/g,
  /:(?:\d{4}|\*):(?:[a-z_][\w-]*|\*):(?:[a-z_][\w-]*|\*):([^\s"']+)/g,
  /\b(?:Bearer|Basic) +(?![a-z]+\b)([\w.~+/=-]{6,})/g,
  /PRIVATE KEY-----((?:[^-]|-(?!----))+)/g,
  new RegExp(`(?<![\\w-])((?:${TOKEN_PREFIX.source})[\\w.-]{16,})`, 'g'),
  /(?:hooks\.slack\.com\/services|discord\.com\/api\/webhooks)\/([\w/-]+)/g,
  /[?&](?:sig|signature|key|X-Amz-Signature)=([^\s&"']+)/g,
  // rclone's name for the key of an Azure account.
  /(?:^|\\n)[ \t]*key ?= ?([^\s\\"']+)/gm,
];

/** A name and the separator before its value: `a=`, `a = `, `a: `, `"a":`, `${a:-`, `${a:=`, `<a>`. */
const ASSIGNMENT =
  /(?<![\w./-])([\w./-]{2,200})(?:(?:\\?["'])?[ \t]{0,40}(=>?(?!=)|:[-=](?!\}))[ \t]*|(\\?["'] ?:[ \t]*|:[ \t\u00a0]+|:(?=\\?["'][^\s,]|\r?\n))|(>))/g;
/** A line of a configuration file that has a name and one value. */
const DIRECTIVE = /^[ \t]*([a-z][\w.-]{1,80})[ \t]+(?![{[=]$)(?=(?:\S+|"[^"\n]*");?[ \t]*$)/gim;
/** Matches a nested structure after a key. The structure's own keys determine which values are secret. */
const STRUCTURE = /^(?:\[? ?\{\s*(?:\\?["'])?\w+(?:\\?["'])?:|\s*\n[\s-]*["']?[\w./-]+["']?:\s|\{?\s*$|\{\}|\[\])/;

/** Matches a block after `=`, as in HCL and TOML. */
const BLOCK = /^\{(?:[ \t]*\r?\n|\s*["']?[\w.-]+["']? ?[=:] )/;
/** A string on the line after `=`. */
const STRING_BELOW = /\\?\r?\n[ \t]*(?=["'].*["'][,;]?[ \t]*$)|\\\r?\n[ \t]*/my;
/** Where the next setting begins on the same line, as in `Password=a;Encrypt=true` or `password=a port=1`. */
const NEXT_SETTING = /[;,&]? (?=[A-Za-z][a-z]{2,}[\w.-]*=[^=\s])|[;,&](?=[A-Za-z][a-z]{2,}[\w. -]{0,40}=[^=\s])/;

/** Finds the secrets in `text` that can be recognized by a name, a command or their format. */
export const spansInText = memoizedForFiles((text: string): readonly Span[] => {
  if (ONE_NAME.test(text) && !TOKEN_PREFIX.test(text)) return [];
  return merged([
    ...spansInCommand(text),
    ...spansInSettings(text),
    ...spansInCode(text),
    ...BY_FORM.flatMap((form) =>
      valuesAfter(form, text, (match) => ({ start: endOf(match) - match[1].length, end: endOf(match) })),
    ),
    ...valuesAfter(ASSIGNMENT, text, (match) => unlessOrdinary(match[1], text, assigned(text, match))),
    ...valuesAfter(DIRECTIVE, text, (match) =>
      isSecretName(match[1]) ? unlessOrdinary(match[1], text, wordAt(text, endOf(match))) : undefined,
    ),
  ]);
});

/** A script, a configuration file or a URL without its secrets. */
export function hideInText(text: string): string {
  return hideSpans(text, withRandomTokens(text, spansInText(text)));
}

function assigned(text: string, match: RegExpExecArray): Span | undefined {
  const [, name, , colon, tag] = match;
  const start = endOf(match);
  if (!isSecretName(name)) {
    const mayHoldPair = tag === undefined && (namesUsers(name) || /^[A-Z][A-Z\d_]+$/.test(name));
    return mayHoldPair ? pairAt(name, text, start) : undefined;
  }
  const before = text[match.index - 1];
  if (tag !== undefined) return before === '<' && !name.startsWith('/') ? upTo(/<(?!!)/g, text, start) : undefined;
  if (colon !== undefined) {
    if (STRUCTURE.test(text.slice(start, start + 100))) return undefined;
    const list = text[start] === '[' ? enclosedAt(text, start) : undefined;
    return valueOfQuotedHeader(text, match) ?? list ?? scalarAt(text, start, match.index);
  }
  const isDefaultOfVariable = text.startsWith('${', match.index - 2) && !/["'\\]/.test(text[start]);
  if (isDefaultOfVariable) return upTo(/\}(?=$|[\s"';@/)])|$/gm, text, start);
  if (before === '?' || before === '&') return upTo(/&[\w.-]+=|["']?(?:\s|$)/g, text, start);
  if (!isPasswordName(name) && BLOCK.test(text.slice(start, start + 100))) return undefined;
  return (
    enclosedAt(text, start) ??
    stringsOfExpression(text, start) ??
    stringBelow(text, start) ??
    beforeNextSetting(text, assignedOnLine(text, match))
  );
}

function stringBelow(text: string, start: number): Span | undefined {
  STRING_BELOW.lastIndex = start;
  return STRING_BELOW.test(text) ? lineAt(text, STRING_BELOW.lastIndex) : undefined;
}

/** Ends a value that has no quotes of its own where the name of another setting begins. */
function beforeNextSetting(text: string, { start, end }: Span): Span {
  const length = /["']/.test(text[start - 1]) ? -1 : text.slice(start, end).search(NEXT_SETTING);
  return { start, end: length < 0 ? end : start + length };
}

function assignedOnLine(text: string, match: RegExpExecArray): Span {
  const [name, start, before] = [match[1], endOf(match), text[match.index - 1]];
  // A value in an argument or a file may contain spaces, but after an upper-case variable a space may start a command.
  const isWholeLine = columnOfKey(text, match.index) !== undefined && /[a-z]/.test(name) && !/["'$]/.test(text[start]);
  return isWholeLine ? upTo(/ --?[a-z]|(?: \\|["'],?)?$/gim, text, start) : assignedWord(text, start, before);
}

/** In `-H "Authorization: Bearer x" -X GET`, the secret starts after `Bearer` and ends at the closing quote. */
function valueOfQuotedHeader(text: string, match: RegExpExecArray): Span | undefined {
  const quote = /\\?["']$/.exec(text.slice(Math.max(0, match.index - 2), match.index))?.[0];
  if (quote === undefined || !match[3].startsWith(':')) return undefined;
  const [rest] = text.slice(endOf(match), endOf(match) + LONGEST_HEADER).split('\n', 1);
  const length = rest.indexOf(quote);
  const value = rest.slice(0, length);
  const endsWord = length >= 0 && /^(?:$|[\s,;)\]])/.test(rest.slice(length + quote.length));
  // The quote may also be escaped, or belong to a command within the value.
  if (!endsWord || /\\$|\$\([^)]*$/.test(value)) return undefined;
  const scheme = /^(?:Bearer|Basic|Token|ApiKey) +/i.exec(value)?.[0] ?? '';
  return { start: endOf(match) + scheme.length, end: endOf(match) + length };
}

/** In `"--password=a b"` the value ends with the quotes that were opened before its name. */
function assignedWord(text: string, start: number, before: string): Span {
  if (before === '"' && !/["'$\\]/.test(text[start])) return upTo(/(?<!\\)"|$/gm, text, start);
  return text.startsWith('{{', start) ? lineAt(text, start) : wordAt(text, start);
}

function upTo(end: RegExp, text: string, start: number): Span {
  end.lastIndex = start;
  return { start, end: end.exec(text)?.index ?? text.length };
}
