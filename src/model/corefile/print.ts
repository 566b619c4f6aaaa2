import { Corefile } from './cst';

/** A replacement of source text. */
export interface Splice {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Applies splices to the source. They must not overlap; those at the same offset keep their order. */
export function print(file: Corefile, splices: readonly Splice[] = []): string {
  const ordered = [...splices].sort((a, b) => a.start - b.start);
  let text = '';
  let at = 0;
  for (const splice of ordered) {
    text += file.source.slice(at, splice.start) + splice.text;
    at = splice.end;
  }
  return text + file.source.slice(at);
}
