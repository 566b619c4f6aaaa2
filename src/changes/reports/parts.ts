import { subject } from '../../checker/reports/report';
import { Effect, needsPerson } from '../change';
import type { ComparedTexts, PlacedChange } from '../compare-texts';
import type { Procedure } from '../procedures';

/** Changes with the same message. */
export interface Point extends Pick<PlacedChange, 'ruleId' | 'severity' | 'effect' | 'message'> {
  readonly changes: readonly PlacedChange[];
  /** Whether somebody is needed, and no way was tried. */
  readonly untried: boolean;
}

/** A set with what belongs to it, or an object that belongs to none. */
export interface Part {
  readonly title: string;
  /** Ordinals in the order in which their pods restart, or `none`; undefined where the set itself stays as it is. */
  readonly restarts?: string;
  /** What needs a person first. */
  readonly points: readonly Point[];
  /** The way to what needs a person, where one was tried. */
  readonly procedure?: Procedure;
  /** Others that change in the same way. */
  readonly alike: readonly string[];
}

/** The worst first. */
const EFFECTS: readonly Effect[] = ['rejected', 'hazard', 'rolling-restart', 'in-place', 'none'];
const SEVERITIES = ['error', 'warning', 'info'];

/** Groups what is printed together, the worst first. */
export function partsOf({ changes, forecasts, procedures, setOf }: Pick<ComparedTexts, 'changes' | 'forecasts' | 'procedures' | 'setOf'>): Part[] {
  const orders = new Map(forecasts.map((forecast) => [subject({ kind: 'StatefulSet', ...forecast }), forecast.restarts]));
  const ways = new Map(procedures.map((procedure) => [subject({ kind: 'StatefulSet', ...procedure }), procedure]));
  const groups = new Map<string, { readonly name: string; readonly changes: PlacedChange[] }>();
  for (const change of changes) {
    const set = setOf(change);
    const whose = set ? { kind: 'StatefulSet', ...set } : change;
    const key = subject(whose);
    const group = groups.get(key);
    if (group) group.changes.push(change);
    else groups.set(key, { name: whose.name, changes: [change] });
  }
  const parts = new Map<string, Part & { readonly alike: string[] }>();
  for (const [named, group] of groups) {
    const points = pointsOf(group.changes);
    const restarts = orders.get(named);
    const key = `${named.split(' ')[0]} ${signature(group.name, restarts, points)}`;
    const known = parts.get(key);
    if (known) known.alike.push(named);
    else parts.set(key, { title: named, restarts, points, procedure: ways.get(named), alike: [] });
  }
  return [...parts.values()].sort((a, b) => rank(a.points[0]) - rank(b.points[0]));
}

function pointsOf(changes: readonly PlacedChange[]): Point[] {
  const points = new Map<string, Point & { readonly changes: PlacedChange[] }>();
  for (const change of changes) {
    const { ruleId, severity, effect, message, procedure } = change;
    const untried = needsPerson(change) && procedure.length === 0;
    const key = JSON.stringify([ruleId, severity, effect, message, untried]);
    const point = points.get(key);
    if (point) point.changes.push(change);
    else points.set(key, { ruleId, severity, effect, message, untried, changes: [change] });
  }
  return [...points.values()].sort((a, b) => rank(a) - rank(b));
}

function rank({ effect, severity }: Point): number {
  return EFFECTS.indexOf(effect) * SEVERITIES.length + SEVERITIES.indexOf(severity);
}

/** The same for sets that differ by their name alone; of what comes or goes as a whole it is enough that the worst is the same. */
function signature(name: string, restarts: string | undefined, points: readonly Point[]): string {
  const isWhole = points.every(({ changes }) => changes.every(({ path }) => path === ''));
  const said = (isWhole ? points.slice(0, 1) : points).map(({ changes, message, ...point }) => isWhole ? [point, message.replace(/ \([^)]*\)/g, '')]
    : [point, message, changes.map(({ kind, path, from, to }) => [kind, path, from, to])]);
  return ofItself(JSON.stringify([restarts, said]), name);
}

/** Replaces a name only as a whole word: `es` is part of many. */
function ofItself(text: string, name: string): string {
  const parts = text.split(name);
  return name === '' ? text : parts.reduce((found, part, i) => `${found}${i === 0 ? '' : /[a-z0-9]$/i.test(found) || /^[a-z0-9]/i.test(part) ? name : '*'}${part}`, '');
}
