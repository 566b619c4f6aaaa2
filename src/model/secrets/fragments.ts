import { spellings } from './known-values';
import { Span, endOf } from './spans';

/** A value as a message quotes it; one that is cut ends with an ellipsis in place of its quote. */
export const QUOTATION = /"…?((?:[^"\\…]|\\[^…])*)\\?(?:…"?|"|$)/g;
/** So few characters at the edge of a quotation are those of a secret by chance, unless the quotation was cut there. */
const BY_CHANCE = 3;

/** Where these secrets stand in a text as whole words, however short they are. */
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

/** Where the quotations of a message hold a piece of one of these secrets: messages cut long values, at either end. */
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

/** How many characters end the first text and start the second; 0 if they are fewer than `least`. */
function overlap(first: string, second: string, least: number): number {
  for (let length = Math.min(first.length, second.length); length >= least; length--) {
    if (first.endsWith(second.slice(0, length))) return length;
  }
  return 0;
}
