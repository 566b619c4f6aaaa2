// Shortens a log to the lines that most likely explain a failure.

const GAP = '…';
const COMPLAINT = /\b(error|fatal|panic|critical|exception|failed|cannot|denied)\b/i;
/** Times, counters and addresses differ between repeats. The ordinal in the name of a pod is not such a number. */
const NUMBERS = /(?<![a-z]-)\b[\da-f]*\d[\da-f]*\b|(?<![a-z]-)\d+/gi;

interface FoldedLine {
  readonly text: string;
  readonly count: number;
  /** The number of the line that repeats it last. */
  readonly last: number;
}

/**
 * Shows each repeated line once. If that leaves too many, it keeps the beginning, the end, and the first complaints
 * between them, because a server often names the cause once and then repeats its effect.
 *
 * @param most the greatest number of lines, not counting those that mark a gap
 */
export function digestOf(lines: readonly string[], most: number): string[] {
  const all = folded(lines);
  const third = Math.floor(most / 3);
  const complaints = all.slice(third).filter(({ text }) => COMPLAINT.test(text));
  const newestFirst = [...all].sort((a, b) => b.last - a.last);
  const byImportance = new Set([...all.slice(0, third), ...complaints.slice(0, third), ...newestFirst]);
  const kept = new Set([...byImportance].slice(0, most));
  return all.flatMap((line, i) => {
    if (kept.has(line)) return [line.count > 1 ? `(${line.count} times) ${line.text}` : line.text];
    return i === 0 || kept.has(all[i - 1]) ? [GAP] : [];
  });
}

function folded(lines: readonly string[]): FoldedLine[] {
  const byPattern = new Map<string, FoldedLine>();
  for (const [last, text] of lines.entries()) {
    if (text.trim() === '') continue;
    const pattern = text.replace(NUMBERS, '0');
    const earlier = byPattern.get(pattern);
    byPattern.set(pattern, { text: earlier?.text ?? text, count: (earlier?.count ?? 0) + 1, last });
  }
  return [...byPattern.values()];
}
