// Hides all values in the result of a comparison. Each field is either listed here as one that quotes no manifest, such
// as an id or a position, or it passes through `SafeTexts`. So a new field is hidden unless it is safe.
import type { ComparedTexts, PlacedChange } from './compared-texts';
import type { ReportEntry } from './entry';
import { sentenceOfRule, sentenceOfTopic } from './general-sentences';
import { titleOfSet } from './parts';
import type { ReportRow } from './rows';
import { DETAILS_HIDDEN } from '../../check/engine/hiding/findings';
import {
  SHOW_VALUES,
  SafeTexts,
  attemptSecondRun,
  withMarkers,
  withoutQuotingErrors,
} from '../../check/engine/hiding/safe-texts';
import { counted } from '../../check/reports/report';
import { SOFTWARE } from '../../facts';
import { HIDDEN } from '../../model/secrets';
import type { Accept, Change, ReportedReviewEntry } from '../changes/change';
import { formatField } from '../changes/field';
import { withHiddenWords } from '../changes/field-name';
import type { Procedure } from '../changes/procedure';
import type { Forecast } from '../results/comparison';
import { TWO_MERGES } from '../stateful-sets/spec';

/** The words with which reports name a field. */
const FIELD_WORDS: ReadonlySet<string> = new Set(
  (
    'container init variable variables key pod label annotation script setting file probe probes hook the of from ' +
    'readiness liveness startup order restarts ' +
    'run by mounted in and more new'
  ).split(' '),
);
/** What a row says in place of values. */
const STATES = ['added', 'removed', 'changed', 'updated'];

const CLAUSE_END = '; ';
/** What the addresses of pods have apart from names: a scheme, an ordinal, the default domain, a port and punctuation. */
const AROUND_NAMES = /https?:\/\/|-\d{1,4}(?![\w-])|\.svc(?:\.cluster\.local)?(?![\w.-])|:\d{2,5}(?=,|$)|[.,=]/;

/**
 * @param blank the result of the same comparison for blank copies of the manifests; undefined if that failed
 * @param names the keys and strings that remain in those copies
 */
export function withoutValues(
  compared: ComparedTexts,
  blank: ComparedTexts | undefined,
  names: ReadonlySet<string>,
): ComparedTexts {
  return new ValueFilter(blank, names).of(compared);
}

class ValueFilter {
  private readonly safe: SafeTexts;
  private readonly blankChanges = new Map<string, Change>();

  constructor(
    private readonly blank: ComparedTexts | undefined,
    private readonly names: ReadonlySet<string>,
  ) {
    this.safe = new SafeTexts(names);
    this.safe.add([STATES, blank?.notices, blank?.procedures]);
    for (const each of [...(blank?.changes ?? []), ...(blank?.notJudged ?? [])]) {
      this.safe.add([each, each.message.split(CLAUSE_END)], each.name);
    }
    for (const change of blank?.changes ?? []) this.blankChanges.set(keyOf(change), change);
    for (const { from, to } of blank?.changes.filter(({ path }) => path === 'spec.replicas') ?? []) {
      this.safe.add([`replicas ${from} → ${to}`, `a majority of the ${from} members is removed at once`]);
    }
    // Which of these sentences applies depends on the settings, so the second run may not produce it.
    const memberships = SOFTWARE.flatMap(({ upgrades }) => upgrades().membership ?? []);
    this.safe.add(memberships.map(({ shrinks, grows = '' }) => [shrinks, grows].map((each) => each.split(CLAUSE_END))));
    // Nor does it see the lists of pods.
    this.safe.add(TWO_MERGES.split(CLAUSE_END));
  }

  of({
    changes,
    forecasts,
    notices,
    notJudged,
    procedures,
    entries,
    findingRuleOf,
    ...others
  }: ComparedTexts): ComparedTexts {
    // Steps that quote only names and addresses of pods are safe, even if hidden settings have selected them.
    const areNamesSafe = changes.every(
      ({ name, namespace }) => this.hasOnlyNames(name) && this.hasOnlyNames(namespace),
    );
    const safe = procedures.filter(({ quoted }) => areNamesSafe && quoted?.every((text) => this.hasOnlyNames(text)));
    this.safe.add([safe, safe.flatMap(({ before }) => before.map(({ what }) => `# ${what}`))]);
    // Steps are shown completely or not at all, because a command with a gap must not be run.
    const [shown, withheld] = [true, false].map((wanted) =>
      procedures.filter((procedure) => this.isRunnable(procedure) === wanted),
    );
    return {
      ...this.safe.data(others),
      hidesValues: true,
      changes: changes.map((change) => this.change(change, findingRuleOf?.(change))),
      forecasts: forecasts.map((forecast) => this.forecast(forecast)),
      notices: [...this.notices(notices), ...withheld.map((procedure) => this.noticeOfWithheld(procedure))],
      notJudged: notJudged.map((remark) => this.remark(remark)),
      procedures: shown,
      entries: () => withoutQuotingErrors(() => this.entries(entries())),
    };
  }

  private change(change: PlacedChange, findingRule?: string): PlacedChange {
    const { ruleId, severity, effect, page, noProcedure, accept, file, line, column } = change;
    const blank = this.blankChanges.get(keyOf(change));
    const [from, to] = (['from', 'to'] as const).map((side) =>
      change[side] === null ? null : (withMarkers(blank?.[side]) ?? HIDDEN),
    );
    const general = sentenceOfRule(findingRule ?? ruleId) + (page === undefined ? '' : `; see ${page}`);
    return {
      ...this.safe.data(change),
      ...{ ruleId, severity, effect, from, to },
      path: this.safe.name(change.path),
      message: this.message(change.message, change.name) ?? general,
      procedure: this.isRunnable(change.procedure) ? change.procedure : [],
      ...(change.fix !== undefined && { fix: this.safe.versionOf(change.fix, change.name) }),
      ...(page !== undefined && { page }),
      // This is a link to a page or the text of an `Obstacle`, which quotes no value.
      ...(noProcedure !== undefined && { noProcedure }),
      ...(accept !== undefined && { accept: this.accept(accept, change.name) }),
      ...(file !== undefined && { file, line, column }),
    };
  }

  /** The lines that accept a change hold only its id. */
  private accept({ annotation, setting, confirm }: Accept, name: string): Accept {
    const command = confirm && this.safe.versionOf(confirm, name);
    return { ...(annotation && { annotation }), ...(setting && { setting }), ...(command && { confirm: command }) };
  }

  private forecast(forecast: Forecast): Forecast {
    // These hold only the ordinals of pods.
    const { restarts, mayRestart } = forecast;
    return { ...this.safe.data(forecast), restarts, ...(mayRestart !== undefined && { mayRestart }) };
  }

  private remark(remark: ReportedReviewEntry): ReportedReviewEntry {
    const { topic, field, message, name } = remark;
    return {
      ...this.safe.data(remark),
      topic,
      field: this.safe.name(field, FIELD_WORDS),
      message: this.message(message, name) ?? sentenceOfTopic(topic),
    };
  }

  /** The safe version of a message, or of its first clauses. A later clause might mislead without those before it. */
  private message(message: string, topic: string): string | undefined {
    const whole = this.safe.versionOf(message, topic);
    if (whole !== undefined) return whole;
    const clauses = message.split(CLAUSE_END).map((clause) => this.safe.versionOf(clause, topic));
    const firstUnsafe = clauses.indexOf(undefined);
    if (firstUnsafe === 0) return undefined;
    return (firstUnsafe < 0 ? clauses : [...clauses.slice(0, firstUnsafe), DETAILS_HIDDEN]).join(CLAUSE_END);
  }

  private notices(notices: readonly string[]): string[] {
    const shown = notices.flatMap((notice) => this.safe.versionOf(notice, '') ?? []);
    const hidden = notices.length - shown.length;
    if (hidden === 0) return shown;
    return [...shown, `the text of ${counted(hidden, 'note')} is hidden, because it may quote a value; ${SHOW_VALUES}`];
  }

  private hasOnlyNames(text: string): boolean {
    return this.names.has(text) || text.split(AROUND_NAMES).every((word) => word === '' || this.names.has(word));
  }

  private isRunnable(steps: Procedure | readonly string[]): boolean {
    return !JSON.stringify(this.safe.data(steps)).includes(HIDDEN);
  }

  private noticeOfWithheld(procedure: Procedure): string {
    const title = titleOfSet(this.safe.data(procedure));
    return `there is a procedure with manual steps for ${title}, which may quote a value; ${SHOW_VALUES}`;
  }

  private entries(entries: readonly ReportEntry[]): ReportEntry[] {
    for (const entry of attemptSecondRun(() => this.blank?.entries()) ?? []) {
      // A field is safe as a whole. Its parts alone must not make other texts count as safe.
      const rows = entry.rows.map((row) => ({ ...row, field: formatField(row.field) }));
      this.safe.add([{ ...entry, rows }, entry.message.split(CLAUSE_END)], entry.owner.name);
    }
    return entries.map((entry) => this.entry(entry));
  }

  private entry(entry: ReportEntry): ReportEntry {
    const { rows, level, ruleId, topic, message, remarks, accept, shortForm, ...others } = entry;
    const safeVersion = (text: string): string | undefined => this.safe.versionOf(text, entry.owner.name);
    return {
      ...this.safe.data(others),
      ...{ level, ruleId, topic },
      rows: rows.map((row) => this.row(row, safeVersion)),
      message: this.message(message, entry.owner.name) ?? generalMessageOf(entry),
      remarks: remarks?.flatMap((remark) => safeVersion(remark) ?? []),
      accept: accept && { ...this.accept(accept, accept.object.name), object: this.safe.data(accept.object) },
      shortForm: shortForm && {
        hasValues: shortForm.hasValues,
        text: safeVersion(shortForm.text) ?? this.safe.name(shortForm.text, FIELD_WORDS),
      },
    };
  }

  private row(row: ReportRow, safeVersion: (text: string) => string | undefined): ReportRow {
    const { location, field, values, lines, hints, added, general: _withValues, ...others } = row;
    const general = `${HIDDEN} (${added === undefined ? 'changed' : 'added'})`;
    return {
      ...this.safe.data(others),
      location,
      field: withHiddenWords(field, (text) => this.safe.name(text, FIELD_WORDS)),
      values: lines.length > 0 ? `${HIDDEN} (${countsOf(lines)})` : (safeVersion(values) ?? general),
      lines: [],
      hints: hints?.flatMap((hint) => safeVersion(hint) ?? []),
      added: added && (safeVersion(added) ?? HIDDEN),
    };
  }
}

function keyOf({ kind, namespace, name, path }: Change): string {
  return JSON.stringify([kind, namespace, name, path]);
}

function generalMessageOf({ level, ruleId, topic }: ReportEntry): string {
  if (level === 'built-in') return 'scripts, settings or helper pods of the server class change';
  return ruleId === undefined ? sentenceOfTopic(topic) : sentenceOfRule(ruleId);
}

function countsOf(lines: ReportRow['lines']): string {
  const count = (sign: string, what: string): string[] => {
    const { length } = lines.filter((line) => line.sign === sign);
    return length === 0 ? [] : [`${counted(length, 'line')} ${what}`];
  };
  return [...count('-', 'removed'), ...count('+', 'added'), ...count('~', 'moved')].join(', ');
}
