import { getHeapStatistics } from 'v8';
import { UsageError } from './usage-error';
import { documents } from '../model/yaml/documents';
import { cutList } from '../model/yaml/large-list';

const MIB = 1024 * 1024;
/** Bytes of heap that a command needs until it has written its report. */
export interface MemoryCost {
  /** For each character of the input. A text takes two as soon as one of its characters is not in Latin-1. */
  readonly character: number;
  /** For each value, with its share of the findings and of what the rules remember. */
  readonly value: number;
}

/** From the live heap after a run on published charts, and on small StatefulSets with three findings each. */
export const CHECKING: MemoryCost = { character: 2, value: 240 };
/** `adopt` also holds the program, its constructs and three renderings. */
export const ADOPTING: MemoryCost = { character: 6, value: 1300 };
/** Bytes of heap for a value of the document that is being parsed. */
const PARSING = 400;
/** The garbage collector needs the rest. */
const USABLE = 0.8;

/** Refuses texts that will not fit into the heap: Node would work for minutes and then abort, which no program can catch. */
export function requireMemory(texts: readonly string[], heap = heapLimit(), cost = CHECKING): void {
  const length = texts.reduce((sum, text) => sum + text.length, 0);
  const alwaysFits = length * (cost.character + cost.value + PARSING) <= heap * USABLE;
  if (alwaysFits) return;
  let values = 0;
  let mostAtOnce = 0;
  for (const piece of texts.flatMap(parsedPieces)) {
    const count = Math.max(occurrences(piece, ':'), occurrences(piece, ','));
    values += count;
    mostAtOnce = Math.max(mostAtOnce, count);
  }
  const needed = (length * cost.character + values * cost.value + mostAtOnce * PARSING) / USABLE;
  if (needed <= heap) return;
  const mib = (bytes: number) => Math.ceil(bytes / MIB);
  throw new UsageError(
    `${mib(length)} MiB of manifests need about ${mib(needed)} MiB of memory, ` +
      `but Node.js is limited to ${mib(heap)} MiB; pass fewer files at a time, ` +
      `or set NODE_OPTIONS=--max-old-space-size=${mib(needed * 1.5)}`,
  );
}

/** The room for objects that last. V8's own figure includes the space for new objects, which is a large part of a small heap. */
export function heapLimit(): number {
  const options = [process.env.NODE_OPTIONS, ...process.execArgv].join(' ');
  const stated = [...options.matchAll(/--max[-_]old[-_]space[-_]size=([1-9]\d*)/g)].at(-1);
  return Math.min(getHeapStatistics().heap_size_limit, stated ? Number(stated[1]) * MIB : Infinity);
}

/** The parts of a text that are parsed one at a time. */
function parsedPieces(text: string): string[] {
  return [...documents(text)].flatMap((chunk) => cutList(chunk)?.items ?? [chunk]).map((chunk) => chunk.text);
}

function occurrences(text: string, sign: string): number {
  let count = 0;
  for (let at = text.indexOf(sign); at >= 0; at = text.indexOf(sign, at + 1)) count++;
  return count;
}
