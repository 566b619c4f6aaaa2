import type { Chunk } from './documents';

/** A `List` manifest split into pieces that can each be parsed as a YAML document. */
export interface CutList {
  /** The text before and after the items. */
  readonly around: readonly Chunk[];
  /** Sequences of one item each. */
  readonly items: readonly Chunk[];
}

/** Documents shorter than this are parsed whole. */
const LARGE = 1 << 20;

/**
 * Splits a large list (`kubectl get -o yaml`) at the dashes of its items, so that it need not be parsed all at once.
 * This works because in block style every line of an item is indented further than its dash. Undefined if the document
 * is not clearly such a list.
 */
export function cutList({ text, start }: Chunk): CutList | undefined {
  if (text.length < LARGE) return undefined;
  const key = /^items:[ \t]*\r?\n(?=( *)- )/m.exec(text);
  if (key === null) return undefined;
  const dash = `\n${key[1]}- `;
  const piece = (from: number, to: number): Chunk => ({ text: text.slice(from, to), start: start + from });
  const items: Chunk[] = [];
  const end = endOfItems(text, key.index + key[0].length);
  let from = key.index + key[0].length;
  for (let at = text.indexOf(dash, from); at >= 0 && at < end; at = text.indexOf(dash, from)) {
    items.push(piece(from, at + 1));
    from = at + 1;
  }
  items.push(piece(from, end));
  return { around: [piece(0, key.index), piece(end, text.length)], items };
}

/** The offset of the next top-level key after `items`: a line that starts with no space, dash or comment. */
function endOfItems(text: string, from: number): number {
  const next = /\n(?=[^\s#-])/g;
  next.lastIndex = from;
  const found = next.exec(text);
  return found === null ? text.length : found.index + 1;
}
