import type { ChangedLine } from './changed-lines';

/** The changed lines that a report has room for, and a sentence about the others. */
export interface FewLines {
  readonly shown: readonly ChangedLine[];
  readonly rest?: string;
}

/** An old line and the new line in its place. One of them may be missing. */
interface LinePair {
  readonly old?: ChangedLine;
  next?: ChangedLine;
}

/** Shortens a long list. The new lines are what will run, so they get at least half of the room, each below the line that it replaces. */
export function fewLines(all: readonly ChangedLine[], most: number): FewLines {
  if (all.length <= most + 1) return { shown: all };
  const pairs = pairsOf(all);
  const oldCount = all.filter(({ sign }) => sign === '-').length;
  const withNew = pairs.filter(({ next }) => next !== undefined).slice(0, Math.max(most / 2, most - oldCount));
  const oldLines = new Set([...withNew, ...pairs].flatMap(({ old }) => old ?? []));
  const keptOld = [...oldLines].slice(0, most - withNew.length);
  const kept = new Set([...keptOld, ...withNew.map(({ next }) => next)]);
  const shown = pairs.flatMap(({ old, next }) => [old ?? [], next ?? []].flat()).filter((line) => kept.has(line));
  const counts = [
    [oldCount - keptOld.length, 'old'],
    [all.length - oldCount - withNew.length, 'new'],
  ].filter(([count]) => count !== 0);
  return { shown, rest: `… and ${counts.map((each) => each.join(' more ')).join(' and ')} lines (see --all)` };
}

function pairsOf(lines: readonly ChangedLine[]): LinePair[] {
  const pairs: LinePair[] = [];
  let unpaired = 0;
  for (const line of lines) {
    if (line.sign === '-') {
      if (line.startsRun) unpaired = pairs.length;
      pairs.push({ old: line });
    } else {
      if (unpaired === pairs.length) pairs.push({});
      pairs[unpaired++].next = line;
    }
  }
  return pairs;
}
