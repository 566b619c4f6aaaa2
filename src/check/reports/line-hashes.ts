/** How many characters from the start of a line are hashed. */
export const LENGTH = 100;
const FACTOR = 37;
/** The character code that is hashed to mark the end of the file. */
const END = 0xffff;
const HALF = 2 ** 32;

/**
 * The hashes by which GitHub recognizes these lines after they have moved. Each covers the first characters from the line's start,
 * ignoring white space within lines, and has a counter for equal hashes.
 *
 * @see github/codeql-action src/fingerprints.ts (hash), which warns of any other value
 */
export function lineHashes(text: string, lines: ReadonlySet<number>): ReadonlyMap<number, string> {
  const found = new Map<number, string>();
  const seen = new Map<string, number>();
  const hash = new RollingHash();
  const last = Math.max(0, ...lines);
  /** The start of each line, as a count of hashed characters. Lines from index `begun` on have no hash yet. */
  const open: number[] = [];
  let line = 0;
  let begun = 0;
  let isStart = true;
  const add = (letter: number) => {
    hash.add(letter);
    if (open.length === begun || hash.count - open[begun] < LENGTH) return;
    const value = hash.toString();
    const times = (seen.get(value) ?? 0) + 1;
    seen.set(value, times);
    line++;
    begun++;
    if (lines.has(line)) found.set(line, `${value}:${times}`);
  };
  const letterAt = (at: number) => (at < text.length ? text.charCodeAt(at) : at === text.length ? END : 0);
  for (let at = 0; line < last && at <= text.length + LENGTH; at++) {
    const letter = letterAt(at);
    const isSkipped = letter === 0x20 || letter === 0x09 || (letter === 0x0a && at > 0 && letterAt(at - 1) === 0x0d);
    if (isSkipped) continue;
    if (isStart && at <= text.length) open.push(hash.count);
    isStart = letter === 0x0a || letter === 0x0d;
    add(letter === 0x0d ? 0x0a : letter);
  }
  return found;
}

/** A 64-bit hash of the last LENGTH characters. It is kept in two halves, because a number has only 53 exact bits. */
class RollingHash {
  /** The number of characters added so far. */
  count = 0;
  private high = 0;
  private low = 0;
  private readonly window = new Uint16Array(LENGTH);
  /** The weight of a character when it leaves the window: FACTOR to the power of LENGTH. */
  private readonly leaving = BigInt.asUintN(64, BigInt(FACTOR) ** BigInt(LENGTH));
  private readonly leavingHigh = Number(this.leaving >> 32n);
  private readonly leavingLow = Number(this.leaving & 0xffffffffn);

  add(letter: number): void {
    const at = this.count++ % LENGTH;
    const gone = this.window[at];
    this.window[at] = letter;
    const low = this.low * FACTOR + letter - this.leavingLow * gone;
    const carry = Math.floor(low / HALF);
    this.low = low - carry * HALF;
    const high = this.high * FACTOR + carry - ((this.leavingHigh * gone) % HALF);
    this.high = high - Math.floor(high / HALF) * HALF;
  }

  toString(): string {
    const low = this.low.toString(16);
    return this.high === 0 ? low : this.high.toString(16) + low.padStart(8, '0');
  }
}
