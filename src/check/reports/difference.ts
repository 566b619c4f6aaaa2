/** The placeholder for an object's own name. No message contains this character. */
const ITSELF = '\0';

/**
 * The part of a message that differs from one already printed, with one word of context before it. Empty if the
 * messages differ only in the names of their objects.
 */
export function difference(printed: string, printedOf: string, text: string, of: string): string {
  const before = wordsOf(printed, printedOf);
  const own = wordsOf(text, of);
  if (own.join(' ') === before.join(' ')) return '';
  let start = 0;
  while (start < own.length && own[start] === before[start]) start++;
  if (start === own.length) return text;
  let end = own.length;
  while (end > start && own[end - 1] === before[before.length - own.length + end - 1]) end--;
  // If the difference ends with a number, include the next word, as in "3 replicas".
  if (/^\d+$/.test(own[end - 1]) && own[end] !== 'is') end++;
  return text
    .split(' ')
    .slice(Math.max(start - 1, 0), end)
    .join(' ')
    .replace(/[,:;]$/, '');
}

/** Replaces the object's name in a text with a placeholder. */
export function withNamePlaceholder(text: string, name: string): string {
  return name === '' ? text : text.split(`"${name}"`).join(ITSELF);
}

/** Splits a message into words and masks the object's name. A name with spaces is kept, so that no word moves. */
function wordsOf(text: string, name: string): string[] {
  return (name.includes(' ') ? text : withNamePlaceholder(text, name)).split(' ');
}
