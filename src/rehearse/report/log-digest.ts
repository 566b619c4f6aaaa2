// Shortens a log to the lines that most likely explain a failure.
import { WORD_LENGTH } from '../checks/words';

/** A longer line takes several rows of a screen. */
const COLUMNS = 160;
const GAP = '…';
const COMPLAINT = /\b(error|fatal|panic|critical|exception|failed|cannot|denied)\b/i;
/** Times, counters and addresses differ between repeats. The ordinal in the name of a pod is not such a number. */
const NUMBERS = /(?<![a-z]-)\b[\da-f]*\d[\da-f]*\b|(?<![a-z]-)\d+/gi;
/** A server may log each word that it accepts or refuses. */
const WORDS = new RegExp(`\\b[a-z]{${WORD_LENGTH}}\\b`, 'g');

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
 * @param most the greatest number of rows, not counting those that mark a gap
 */
export function digestOf(lines: readonly string[], most: number): string[] {
  const all = folded(lines);
  const third = Math.floor(most / 3);
  const beginning = fitting(all, third);
  const complaints = all.slice(beginning.length).filter(({ text }) => COMPLAINT.test(text));
  const newestFirst = [...all].sort((a, b) => b.last - a.last);
  const byImportance = new Set([...beginning, ...fitting(complaints, third), ...newestFirst]);
  const kept = new Set(fitting([...byImportance], most));
  return all.flatMap((line, i) => {
    if (kept.has(line)) return [line.count > 1 ? `(${line.count} times) ${line.text}` : line.text];
    return i === 0 || kept.has(all[i - 1]) ? [GAP] : [];
  });
}

/** The first lines that fit into the rows, but at least one. */
function fitting(lines: readonly FoldedLine[], rows: number): FoldedLine[] {
  let used = 0;
  return lines.filter(({ text }, i) => {
    used += Math.ceil(text.length / COLUMNS);
    return i === 0 || used <= rows;
  });
}

function folded(lines: readonly string[]): FoldedLine[] {
  const byPattern = new Map<string, FoldedLine>();
  for (const [last, text] of lines.entries()) {
    if (text.trim() === '') continue;
    const pattern = text.replace(NUMBERS, '0').replace(WORDS, '0');
    const earlier = byPattern.get(pattern);
    byPattern.set(pattern, { text: earlier?.text ?? text, count: (earlier?.count ?? 0) + 1, last });
  }
  return [...byPattern.values()];
}
