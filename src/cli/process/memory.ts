import { getHeapStatistics } from 'v8';
import { UsageError } from './usage-error';
import { documents } from '../../model/yaml/documents';
import { cutList } from '../../model/yaml/large-list';

const MIB = 1024 * 1024;
/** Bytes of heap that a command needs until it has written its report. */
export interface MemoryCost {
  /** Bytes per input character. V8 uses two per character once a string has any character outside Latin-1. */
  readonly character: number;
  /** Bytes per YAML value, including its share of the findings and of the rules' caches. */
  readonly value: number;
}

/** Measured from the live heap after checking published charts, and small StatefulSets with three findings each. */
export const CHECKING: MemoryCost = { character: 2, value: 240 };
/** `adopt` needs more, because it also holds the generated code, its constructs and three copies of the manifests. */
export const ADOPTING: MemoryCost = { character: 6, value: 1300 };
/** Bytes of heap for a value of the document that is being parsed. */
const PARSING = 400;
/** The fraction of the heap that can be filled. The garbage collector needs the rest. */
const USABLE = 0.8;

/**
 * Rejects input that will not fit into the heap. Node.js would otherwise run for minutes and then abort uncatchably.
 */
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

/** The heap size for long-lived objects. V8's own limit includes the young generation, a large part of a small heap. */
export function heapLimit(): number {
  const options = [process.env.NODE_OPTIONS, ...process.execArgv].join(' ');
  const stated = [...options.matchAll(/--max[-_]old[-_]space[-_]size=([1-9]\d*)/g)].at(-1);
  return Math.min(getHeapStatistics().heap_size_limit, stated ? Number(stated[1]) * MIB : Infinity);
}

/** Splits a source into the documents and List items that are parsed one at a time. */
function parsedPieces(text: string): string[] {
  return [...documents(text)].flatMap((chunk) => cutList(chunk)?.items ?? [chunk]).map((chunk) => chunk.text);
}

function occurrences(text: string, sign: string): number {
  let count = 0;
  for (let at = text.indexOf(sign); at >= 0; at = text.indexOf(sign, at + 1)) count++;
  return count;
}
