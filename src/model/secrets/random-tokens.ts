// Finds words that look randomly generated. That is weak evidence, so they are hidden but not reported as passwords.
import { BACKUP_STAMP } from './plain-values';
import { type Span, endOf, hideSpans, merged } from './spans';
import { memoized, memoizedForFiles } from '../../text/memoized';

/** The shortest token. Helm charts generate passwords of ten letters and digits. */
const SHORTEST = 10;
/** Longer than the random lower-case suffixes, up to ten characters, that Kubernetes and Kustomize add to names. */
const SHORTEST_IN_ONE_CASE = 16;
/** Longer than the ids of cloud volumes, which have 17 hexadecimal digits. */
const SHORTEST_HEX = 20;
/** A word with fewer distinct characters is not random, but a placeholder such as `xxxxxxxxxx`. */
const FEWEST_DIFFERENT = 5;
/** How many characters of context are examined on each side of a word. */
const NEAR = 80;

const WORD = /[\w+/.!#$%&*@^~-]{10,}={0,2}/g;
const LETTERS_AND_DIGITS = /[A-Za-z\d]{10,}/g;
/** The parts of a name: `parseHTTP2Frame` has four. */
const PIECE = /[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g;
const HEX = /^(?:[\da-f]+|[\dA-F]+)$/;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** A version or the date of a release within a word, as in `10.11.19-MariaDB-0+deb12u1`. Base64 has no dots. */
const VERSION = /(?:^|[-/_+])v?\d{1,4}(?:\.\d{1,4}){1,3}(?:[a-z]{1,5}\d{1,3})?(?:$|[-+~_./])|\d{4}-\d\d-\d\dT\d\d/;
const URL_OR_PASSWORD = /^\/|[!#$%&*@^]/;
const DIGEST_WORD = /checksum|digest|sha-?\d|shasum|md5|hash|commit|revision|fingerprint|thumbprint|integrity/i;
/** The end of a name whose value identifies something, or is public. */
const IDENTIFIER = /(?:name|namespace|image|tag|version|ref|handle|ca_?bundle|uu?id|(?<![a-z])id)s?$/i;
const KEY_BEFORE = /([\w./-]+)["']?(?:[:=] *| +)["']?$/;

/** Whether a key or variable of this name holds a digest, a name or an id, however random it looks. */
export function namesIdentifier(name: string): boolean {
  return IDENTIFIER.test(name) || /[a-z]I[dD]s?$/.test(name) || DIGEST_WORD.test(name);
}

/**
 * Adds the words that look like random tokens to `found`, except digests, checksums and ids.
 *
 * @param found the known secrets, which are blanked out before the search so that adjacent text stays visible
 */
export function withRandomTokens(text: string, found: readonly Span[]): readonly Span[] {
  if (text.length < SHORTEST) return found;
  const blank = (length: number): string => ' '.repeat(length);
  const tokens = randomTokensIn(hideSpans(text, found, blank).replace(BACKUP_STAMP, ({ length }) => blank(length)));
  return tokens.length === 0 ? found : merged([...found, ...tokens]);
}

const randomTokensIn = memoizedForFiles((text: string): readonly Span[] => {
  const spans: Span[] = [];
  for (const match of text.matchAll(WORD)) {
    for (const token of tokensOfWord(match[0], match.index!)) {
      if (!isExplained(text, token, { start: match.index!, end: endOf(match) })) spans.push(token);
    }
  }
  return spans;
});

/** The random tokens in a word: either the whole word, as with Base64, or parts of it, as in a URL. */
function tokensOfWord(word: string, start: number): Span[] {
  const isWhole =
    UUID.test(word) || (hasBothCases(word) && /[\d+=]/.test(word) && isUnpronounceable(word) && !isVersion(word));
  if (isWhole) return [{ start, end: start + word.length }];
  return [...word.matchAll(LETTERS_AND_DIGITS)]
    .filter(([part]) => looksRandom(part))
    .map((part) => ({ start: start + part.index!, end: start + endOf(part) }));
}

/** Most long words are the same in every workload, such as `IfNotPresent`. */
const looksRandom = memoized((part: string): boolean => {
  if (new Set(part).size < FEWEST_DIFFERENT) return false;
  if (HEX.test(part)) return part.length >= SHORTEST_HEX && /\D/.test(part);
  return (hasBothCases(part) || part.length >= SHORTEST_IN_ONE_CASE) && isUnpronounceable(part);
});

/** A token may follow an address or a version in a URL. Unlike a token, no part of a version mixes cases and digits. */
function isVersion(word: string): boolean {
  const isMixed = (part: string) => hasBothCases(part) && /\d/.test(part);
  return VERSION.test(word) && !URL_OR_PASSWORD.test(word) && !word.split(/[^A-Za-z\d]/).some(isMixed);
}

function hasBothCases(word: string): boolean {
  return /[a-z]/.test(word) && /[A-Z]/.test(word);
}

/** Whether a word is mostly unpronounceable, and switches often between letters and digits or between cases. */
function isUnpronounceable(word: string): boolean {
  const parts = word.split(/[^A-Za-z\d]+/).filter((part) => part !== '');
  const pieces = parts.flatMap((part) => part.match(PIECE)!);
  const length = parts.join('').length;
  const readable = pieces.filter(isReadable).join('').length;
  const changes = pieces.length - parts.length;
  if (pieces.length === 1) return /[^aeiouy\d]{6}/i.test(word) && vowelShare(word) < 0.25;
  return (
    length >= SHORTEST && changes >= Math.max(3, length / 8) && readable < length * (changes >= length / 3 ? 0.7 : 0.6)
  );
}

function isReadable(piece: string): boolean {
  if (/^\d/.test(piece)) return piece.length >= 4;
  return piece.length >= 3 && vowelShare(piece) >= 0.16 && !/[^aeiouy]{5}|q[^ul]|j[^aeiousdmv]/i.test(piece);
}

function vowelShare(letters: string): number {
  return (letters.match(/[aeiouy]/gi)?.length ?? 0) / letters.length;
}

/** Whether the line around a token says that it is a digest, a name or an id. */
function isExplained(text: string, token: Span, word: Span): boolean {
  const before = text.slice(Math.max(0, word.start - NEAR), word.start).replace(/^[^]*\n/, '');
  const key = KEY_BEFORE.exec(before)?.[1];
  if (key !== undefined && namesIdentifier(key)) return true;
  if (/^sha\d{3}-/.test(text.slice(word.start, word.start + 7))) return true;
  if (!HEX.test(text.slice(token.start, token.end))) return false;
  const isImageTag = /\/[\w.-]+:$/.test(before);
  const [after] = text.slice(token.end, token.end + NEAR).split('\n');
  return isImageTag || DIGEST_WORD.test(before + after);
}
