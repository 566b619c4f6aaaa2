// Shortens a log to the lines that most likely explain a failure.

/** A longer line takes several rows of a screen. */
const COLUMNS = 160;
const GAP = '…';
const COMPLAINT = /\b(error|fatal|panic|critical|exception|failed|cannot|denied)\b/i;
/** A server loses writes without any error when another member takes over. */
const TAKEOVER = /\b(promoted|demoted|elected|diverged|forked off)\b/i;
/** Times, counters and addresses differ between repeats. The ordinal in the name of a pod is not such a number. */
const NUMBERS = /(?<![a-z]-)\b[\da-f]*\d[\da-f]*\b|(?<![a-z]-)\d+/gi;

interface FoldedLine {
  readonly text: string;
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

/**
 * Keeps the beginning of a log, its end, and the takeovers and errors between them, because a server often names the cause
 * once and then repeats its effect. Each line stays at its own place, so the last of several similar ones is what counts.
 *
 * @param most the greatest number of rows, not counting those that mark a gap
 * @param words the rehearsal's words, which a server may log one by one
 */
export function digestOf(lines: readonly string[], most: number, words: ReadonlySet<string> = new Set()): string[] {
  const all = folded(lines, words);
  const third = Math.floor(most / 3);
  const beginning = fitting(
    all.filter(({ isFirst }) => isFirst),
    third,
  );
  const later = all.filter((line) => line.isLast && !beginning.includes(line));
  const telling = [TAKEOVER, COMPLAINT].flatMap((pattern) => later.filter(({ text }) => pattern.test(text)));
  const byImportance = new Set([...later.slice(-1), ...beginning, ...fitting(telling, third), ...later.reverse()]);
  const kept = new Set(fitting([...byImportance], most));
  const distinct = all.filter((line) => line.isLast || kept.has(line));
  return distinct.flatMap((line, i) => {
    if (kept.has(line)) return [line.text];
    return i === 0 || kept.has(distinct[i - 1]) ? [GAP] : [];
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

/** Leaves the first and the last of the lines that are similar. */
function folded(lines: readonly string[], words: ReadonlySet<string>): FoldedLine[] {
  const withoutWords = (text: string) => text.replace(/[a-z]+/g, (letters) => (words.has(letters) ? '' : letters));
  const entries = lines
    .filter((text) => text.trim() !== '')
    .map((text) => ({ text, pattern: withoutWords(text).replace(NUMBERS, '0') }));
  const byPattern = Map.groupBy(entries, ({ pattern }) => pattern);
  return entries.flatMap((entry) => {
    const similar = byPattern.get(entry.pattern)!;
    const [isFirst, isLast] = [entry === similar[0], entry === similar.at(-1)];
    const text = isFirst ? entry.text : `(last of ${similar.length} similar) ${entry.text}`;
    return isFirst || isLast ? [{ text, isFirst, isLast }] : [];
  });
}
