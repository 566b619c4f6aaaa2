/** A placeholder for a name; no text contains it. */
const ITSELF = '\0';

/**
 * How a text differs from one that was printed in full: the words from the first difference to the last, and the word before them.
 * Empty if they differ only in the names of their objects.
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
  // A number says nothing without what is counted.
  if (/^\d+$/.test(own[end - 1]) && own[end] !== 'is') end++;
  return text
    .split(' ')
    .slice(Math.max(start - 1, 0), end)
    .join(' ')
    .replace(/[,:;]$/, '');
}

/** Replaces the object's name in a text with a placeholder. */
export function ofItself(text: string, name: string): string {
  return name === '' ? text : text.split(`"${name}"`).join(ITSELF);
}

/** As many words as the text has, since no name has a blank. */
function wordsOf(text: string, name: string): string[] {
  return (name.includes(' ') ? text : ofItself(text, name)).split(' ');
}
