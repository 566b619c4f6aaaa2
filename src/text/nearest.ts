/** The most ids to suggest when several contain the given word. */
const NAMED = 4;

/** The message suffix `, for example x`, with the most similar known id or else the ids that contain the word. */
export function nearest(id: string, known: Iterable<string>): string {
  const all = [...known];
  const best = closest(id, all, id.length / 2);
  const named = best ? [best] : all.filter((other) => id !== '' && `-${other}-`.includes(`-${id}-`)).slice(0, NAMED);
  return named.length === 0 ? '' : `, for example ${named.join(', ')}`;
}

/** The known word with the smallest edit distance from `word`, if that distance is below `limit`. */
export function closest(word: string, known: Iterable<string>, limit: number): string | undefined {
  let best: string | undefined;
  for (const other of known) {
    const apart = distance(word, other, limit);
    if (apart < limit) [best, limit] = [other, apart];
  }
  return best;
}

/** Whether two words differ by one character, or by a swap of adjacent characters. */
export function differsBySlip(a: string, b: string): boolean {
  const at = [...a].findIndex((letter, i) => letter !== b[i]);
  const swapped = at >= 0 && at + 1 < a.length && `${a.slice(0, at)}${a[at + 1]}${a[at]}${a.slice(at + 2)}` === b;
  return swapped || distance(a, b, 2) === 1;
}

/** The Levenshtein distance. Results of `enough` or more may be inexact. */
function distance(a: string, b: string, enough: number): number {
  if (Math.abs(a.length - b.length) >= enough) return enough;
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      next.push(Math.min(row[j] + 1, next[j - 1] + 1, row[j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1)));
    }
    row = next;
  }
  return row[b.length];
}
