import { type ReportEntry, LEVELS, type EntryOwner, isStopping } from './entry';
import type { ReportRow } from './rows';
import { subject } from '../../check/reports/report';
import { push } from '../../model/objects/selector-index';
import type { Forecast } from '../engine/comparison';

/** The entries of a StatefulSet with what belongs to it, or of an object that belongs to none. */
export interface ReportPart {
  readonly owner: EntryOwner;
  /** Undefined where the StatefulSet itself stays as it is. */
  readonly forecast?: Forecast;
  /** The worst first. Those with the same message are joined, apart from the harmless ones. */
  readonly entries: readonly ReportEntry[];
  /** Others that change in the same way. */
  readonly sameChanges: readonly EntryOwner[];
}

/** Groups what is printed together, the worst first. */
export function partsOf(
  entries: readonly ReportEntry[],
  report: { readonly forecasts: readonly Forecast[]; readonly showsAll?: boolean },
): ReportPart[] {
  const forecasts = new Map(report.forecasts.map((forecast) => [titleOfSet(forecast), forecast]));
  const byOwner = new Map<string, ReportEntry[]>();
  for (const entry of entries) {
    // The message of the built-in parts only sums up their rows.
    const isSummary = report.showsAll && entry.level === 'built-in';
    push(byOwner, subject(entry.owner), isSummary ? { ...entry, message: '' } : entry);
  }

  const parts = new Map<string, ReportPart & { readonly sameChanges: EntryOwner[] }>();
  for (const [title, own] of byOwner) {
    const forecast = forecasts.get(title);
    if (!report.showsAll && isOnlyRelabelled(own, forecast)) continue;
    const sorted = own.sort(worstFirst).map(withoutOwnName);
    const part = { owner: own[0].owner, forecast, entries: joined(sorted), sameChanges: [] };
    const key = signature(part);
    const known = parts.get(key);
    if (known) known.sameChanges.push(part.owner);
    else parts.set(key, part);
  }
  return withoutRepeatedLines([...parts.values()].sort((a, b) => worstFirst(a.entries[0], b.entries[0])));
}

/** StatefulSets that share a file have the same list of changed lines, which only the first one shows. */
function withoutRepeatedLines(parts: readonly ReportPart[]): ReportPart[] {
  const firstOwners = new Map<ReportRow['lines'], EntryOwner>();
  const once = (row: ReportRow, owner: EntryOwner): ReportRow => {
    if (row.lines.length === 0) return row;
    const first = firstOwners.get(row.lines) ?? owner;
    firstOwners.set(row.lines, first);
    return first === owner ? row : { ...row, lines: [], values: `the same lines as for ${subject(first)}` };
  };
  return parts.map((part) => ({
    ...part,
    entries: part.entries.map((entry) => ({ ...entry, rows: entry.rows.map((row) => once(row, part.owner)) })),
  }));
}

export function titleOfSet({ namespace, name }: Pick<EntryOwner, 'namespace' | 'name'>): string {
  return subject({ kind: 'StatefulSet', namespace, name });
}

/** A new version of a chart changes a label of every object. If something reads such a label, it is listed for review. */
function isOnlyRelabelled(entries: readonly ReportEntry[], forecast?: Forecast): boolean {
  return entries.every(({ gist }) => gist?.text === 'labels') && (forecast?.restarts ?? 'none') === 'none';
}

function worstFirst(a: ReportEntry, b: ReportEntry): number {
  return LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level) || (a.order ?? 0) - (b.order ?? 0);
}

/** Joins the entries of which the same is said. A risk that an earlier entry has is not repeated. */
function joined(entries: readonly ReportEntry[]): ReportEntry[] {
  const result: ReportEntry[] = [];
  const rowsByKey = new Map<string, ReportRow[]>();
  const risks = new Set<string>();
  for (const entry of entries) {
    const { level, message, ruleId, accept, remarks, order } = entry;
    const standsAlone =
      level === 'harmless' ||
      (level === 'review' && entry.rows.some(({ lines, hints = [] }) => lines.length + hints.length > 0));
    const key = JSON.stringify([level, message, ruleId, accept, remarks, order]);
    const known = standsAlone ? undefined : rowsByKey.get(key);
    if (known !== undefined) {
      known.push(...entry.rows);
      continue;
    }
    const rows = [...entry.rows];
    if (!standsAlone) rowsByKey.set(key, rows);
    // Without values, the message is what says how the field changes.
    const isRisk =
      level === 'review' && !entry.isSpecific && rows.every(({ values, lines }) => values !== '' || lines.length > 0);
    const sentences = [
      ...new Set(rows.flatMap(({ hints = [] }) => hints)),
      isRisk && risks.has(message) ? '' : message,
    ];
    result.push({ ...entry, rows, message: sentences.filter(Boolean).join('; ') });
    if (isRisk) risks.add(message);
  }
  return result;
}

/** The heading already names the object. Under a StatefulSet the name stays, because other objects are listed there too. */
function withoutOwnName(entry: ReportEntry): ReportEntry {
  if (entry.owner.kind === 'StatefulSet') return entry;
  const title = `${entry.owner.kind} ${entry.owner.name}`;
  const shortened = (field: string): string => {
    if (field === title) return 'this object';
    return field.startsWith(`${title}, `) ? field.slice(title.length + 2) : field;
  };
  return { ...entry, rows: entry.rows.map((row) => ({ ...row, field: shortened(row.field) })) };
}

/** The same for objects that differ by their name alone. Hazards are not compared like that, because each has its own line to accept it. */
function signature({ owner, forecast, entries }: ReportPart): string {
  const shown = entries.map(({ level, message, remarks, rows }) => [
    level,
    message,
    remarks,
    rows.map(({ field, values, lines }) => [field, values, lines]),
  ]);
  const text = JSON.stringify([owner.kind, forecast?.restarts, forecast?.mayRestart, shown]);
  const accepts = entries.filter(isStopping).flatMap(({ accept }) => accept ?? []);
  return withoutName(text, owner.name) + JSON.stringify(accepts);
}

/** Replaces a name only as a whole word: `es` is part of many. */
function withoutName(text: string, name: string): string {
  if (name === '') return text;
  const pieces = text.split(name);
  const isInWord = (i: number) => /[a-z0-9]/i.test(pieces[i - 1].slice(-1) + pieces[i].charAt(0));
  return pieces.reduce((result, piece, i) => result + (isInWord(i) ? name : '*') + piece);
}
