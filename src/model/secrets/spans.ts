/** What is printed in place of a secret, whatever its length. */
export const HIDDEN = '[hidden]';

/** A range of offsets in a string. `end` is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Sorts spans, joins those that touch or overlap, and drops empty ones. */
export function merged(spans: readonly Span[]): Span[] {
  const result: Span[] = [];
  for (const span of spans.filter(({ start, end }) => start < end).sort((a, b) => a.start - b.start)) {
    const last = result.at(-1);
    if (last === undefined || last.end < span.start) result.push(span);
    else result[result.length - 1] = { start: last.start, end: Math.max(last.end, span.end) };
  }
  return result;
}

/** Clips spans to a range and makes their offsets relative to its start. The spans must already be merged. */
export function within(spans: readonly Span[], { start, end }: Span): Span[] {
  const result: Span[] = [];
  for (let i = firstEndingAfter(spans, start); i < spans.length && spans[i].start < end; i++) {
    result.push({ start: Math.max(spans[i].start, start) - start, end: Math.min(spans[i].end, end) - start });
  }
  return result;
}

/** The index of the first of the sorted spans that ends after `offset`, or `spans.length` if none does. */
export function firstEndingAfter(spans: readonly Span[], offset: number): number {
  let [low, high] = [0, spans.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (spans[middle].end <= offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Replaces each span of `text` with a marker, which is `[hidden]` by default. */
export function hideSpans(text: string, spans: readonly Span[], marker = (_length: number): string => HIDDEN): string {
  let result = '';
  let from = 0;
  for (const { start, end } of merged(spans)) {
    result += text.slice(from, start) + marker(end - start);
    from = end;
  }
  return result + text.slice(from);
}

export function endOf(match: RegExpMatchArray): number {
  return match.index! + match[0].length;
}
