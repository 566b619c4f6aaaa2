import type { ChangedLine } from './changed-lines';
import { HIDDEN } from '../../model/secrets';

/** A file as it is written, and with its secrets hidden. */
interface HiddenFile {
  readonly written: string;
  readonly shown: string;
}

/** Stands for a secret that has changed, while lines are compared. It ends with a private-use character. */
const CHANGED = `${HIDDEN}\uE000`;

/**
 * The changed lines of a file, including those in which only a secret changes. Once secrets are hidden, the two versions
 * of such a line are equal, and the reviewer would not learn which setting changes.
 */
export function linesWithChangedSecrets(
  from: HiddenFile,
  to: HiddenFile,
  compare: (from: string, to: string) => ChangedLine[],
): ChangedLine[] {
  return compare(from.shown, withChangesMarked(from, to)).map((line) => ({
    ...line,
    text: line.text.replaceAll(CHANGED, HIDDEN),
  }));
}

function withChangesMarked(from: HiddenFile, to: HiddenFile): string {
  if (!to.shown.includes(HIDDEN)) return to.shown;
  const [written, shown] = [to.written, to.shown].map((text) => text.split('\n'));
  // The lines no longer correspond if a secret spans several of them.
  if (written.length !== shown.length) return to.shown;
  const [oldWritten, oldShown] = [from.written, from.shown].map(
    (text) => new Set(text.split('\n').map((line) => line.trim())),
  );
  const hasNewSecret = (index: number): boolean =>
    oldShown.has(shown[index].trim()) && !oldWritten.has(written[index].trim());
  return shown.map((line, index) => (hasNewSecret(index) ? line.replace(HIDDEN, CHANGED) : line)).join('\n');
}
