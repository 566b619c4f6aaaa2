import { distance } from './distance';

/** The most ids to suggest when several contain the given word. */
const NAMED = 4;
/** For a suggestion, two swapped characters count as two wrong ones. */
const SWAP_COST = 2;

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
    const apart = distance(word, other, limit, SWAP_COST);
    if (apart < limit) [best, limit] = [other, apart];
  }
  return best;
}

/** Whether two words differ by one character, or by a swap of adjacent characters. */
export function differsByTypo(a: string, b: string): boolean {
  return distance(a, b, 2) === 1;
}
