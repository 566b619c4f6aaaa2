/**
 * The edit distance. Results of `enough` or more may be inexact.
 *
 * @param swapCost how many edits it takes to swap two adjacent characters
 */
export function distance(a: string, b: string, enough: number, swapCost = 1): number {
  if (Math.abs(a.length - b.length) >= enough) return enough;
  let [before, row]: number[][] = [[], Array.from({ length: b.length + 1 }, (_, i) => i)];
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swapped = isSwap ? before[j - 2] + swapCost : Infinity;
      next.push(Math.min(row[j] + 1, next[j - 1] + 1, row[j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1), swapped));
    }
    [before, row] = [row, next];
  }
  return row[b.length];
}
