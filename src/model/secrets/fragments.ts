import { spellings } from './known-values';
import { Span, endOf } from './spans';

/** A quoted value in a message. A truncated value ends with an ellipsis instead of the closing quote. */
export const QUOTATION = /"…?((?:[^"\\…]|\\[^…])*)\\?(?:…"?|"|$)/g;
/** Up to this many characters at the edge of a quoted value may match a secret by chance, unless it was truncated. */
const BY_CHANCE = 3;

/** Finds the secrets that occur in `text` as whole words, however short they are. */
export function wholeWords(text: string, secrets: readonly string[]): Span[] {
  const spans: Span[] = [];
  for (const secret of secrets.flatMap(spellings)) {
    for (let start = text.indexOf(secret); start >= 0; start = text.indexOf(secret, start + secret.length)) {
      const end = start + secret.length;
      if (!/\w/.test(text.charAt(start - 1) + text.charAt(end))) spans.push({ start, end });
    }
  }
  return spans;
}

/** Finds parts of secrets in the quoted values of a message, since messages truncate long values at either end. */
export function quotedPieces(message: string, secrets: readonly string[]): Span[] {
  const spans: Span[] = [];
  const spelt = secrets.flatMap(spellings);
  for (const match of message.matchAll(QUOTATION)) {
    const [whole, quoted] = match;
    const isKey = /^:\S/.test(message.slice(endOf(match), endOf(match) + 2));
    if (isKey) continue;
    const start = match.index! + whole.indexOf(quoted, 1);
    const end = start + quoted.length;
    const least = whole.includes('…') ? 1 : BY_CHANCE + 1;
    for (const secret of spelt) {
      if (secret.includes(quoted)) {
        spans.push({ start, end });
      } else {
        spans.push(
          { start, end: start + overlap(secret, quoted, least) },
          { start: end - overlap(quoted, secret, least), end },
        );
      }
    }
  }
  return spans;
}

/** The length of the longest suffix of `first` that is a prefix of `second`, or 0 if it is below `least`. */
function overlap(first: string, second: string, least: number): number {
  for (let length = Math.min(first.length, second.length); length >= least; length--) {
    if (first.endsWith(second.slice(0, length))) return length;
  }
  return 0;
}
