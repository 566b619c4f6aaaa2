import type { Part, Point } from './parts';
import { counted } from '../../checker/reports/report';
import type { Json } from '../../rules/rule';
import { shown } from '../../rules/values/json';
import type { ComparedTexts, PlacedChange } from '../compare-texts';

/** What is written, and where to. */
export interface ChangesReport extends ComparedTexts {
  readonly minor: number;
  /** Whether the user stated the version. */
  readonly isChosen: boolean;
  readonly colours: boolean;
  /**
   * Columns of the reader's terminal.
   *
   * @default - no terminal: lines are as long as they are
   */
  readonly width?: number;
}

/** How much there is of each kind, and among how many sets. */
export interface Totals {
  readonly counts: string;
  readonly seen: string;
}

export function totalsOf({ changes, forecasts, sets }: ChangesReport, parts: readonly Part[]): Totals {
  const count = (effect: string) =>
    parts.reduce((sum, { points, alike }) => sum + points.filter((point) => point.effect === effect).length * (1 + alike.length), 0);
  const restarting = forecasts.filter(({ restarts }) => restarts !== 'none').length;
  const changing = new Set(changes.filter(({ kind }) => kind === 'StatefulSet').map(({ namespace, name }) => `${namespace}/${name}`)).size;
  return {
    counts: `${counted(count('rejected'), 'refusal')}, ${counted(count('hazard'), 'hazard')}, ${counted(restarting, 'rolling restart')}`,
    seen: `${changing} of ${counted(sets, 'StatefulSet')} ${changing === 1 ? 'changes' : 'change'}`,
  };
}

/** What a point says. */
export function messageOf({ message, untried }: Point): string {
  return untried ? `${message}; no procedure was tried` : message;
}

/** The field and its two values; the object alone where it comes or goes as a whole. */
export function changed({ kind, name, path, from, to }: PlacedChange, set: string): readonly [field: string, values: string] {
  const field = [kind === 'StatefulSet' ? '' : name === set ? kind : `${kind} ${name}`, path].filter(Boolean).join(' ') || kind;
  if (from === null && to === null) return [field, ''];
  const [was, is] = own(from, to);
  return [field, from === null ? `new: ${shown(to)}` : to === null ? `gone: ${shown(from)}` : `${shown(was)} → ${shown(is)}`];
}

/** Of two lists what only one of them has: a command has more arguments than a line can show. */
function own(from: Json, to: Json): readonly [Json, Json] {
  if (!Array.isArray(from) || !Array.isArray(to)) return [from, to];
  const [was, is] = [from, to].map((items) => new Set(items.map((item) => JSON.stringify(item))));
  const [gone, added] = [from.filter((item) => !is.has(JSON.stringify(item))), to.filter((item) => !was.has(JSON.stringify(item)))];
  return gone.length + added.length === 0 ? [from, to] : [gone, added];
}

/** `file:line:column`; empty for an object without a source. */
export function placeOf({ file, line, column }: PlacedChange): string {
  return file === undefined ? '' : `${file}:${line}:${column}`;
}

