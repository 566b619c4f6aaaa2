import type { Part, Entry } from './parts';
import { shortenDigests } from './values';
import { counted } from '../../checker/reports/report';
import { type Change, needsManualSteps } from '../change';
import type { ComparedTexts } from '../compare-texts';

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

/** Leaves out the objects in which only labels change. If something reads such a label, it is listed for review. */
export function withoutRelabelledObjects(report: ChangesReport): ChangesReport {
  const objectOf = ({ kind, namespace, name }: Change): string => `${kind}/${namespace}/${name}`;
  const isLabel = ({ ruleId, path }: Change): boolean =>
    ruleId === 'diff-metadata' && path.startsWith('metadata.labels');
  const withOtherChanges = new Set(report.changes.filter((change) => !isLabel(change)).map(objectOf));
  return { ...report, changes: report.changes.filter((change) => withOtherChanges.has(objectOf(change))) };
}

export function totalsOf({ changes, forecasts, sets }: ChangesReport, parts: readonly Part[]): Totals {
  const count = (effect: string) => countEntries(parts, (entry) => entry.effect === effect && needsManualSteps(entry));
  const restarting = forecasts.filter(({ restarts }) => restarts !== 'none').length;
  const possible = forecasts.filter(({ mayRestart }) => mayRestart !== undefined).length;
  const changing = new Set(
    changes.filter(({ kind }) => kind === 'StatefulSet').map(({ namespace, name }) => `${namespace}/${name}`),
  ).size;
  return {
    counts: `${counted(count('rejected'), 'rejected change')}, ${counted(count('hazard'), 'hazard')}, ${counted(restarting, 'rolling restart')}${possible === 0 ? '' : ` and ${possible} possible`}`,
    seen: `${changing} of ${counted(sets, 'StatefulSet')} changed`,
  };
}

/** The message of an entry. */
export function messageOf({ message, lacksProcedure }: Entry): string {
  return shortenDigests(lacksProcedure ? `${message}; there are no tested steps for this change` : message);
}

/** What exit code 0 means here; undefined if something needs manual steps. It is never "safe": manifests do not show everything. */
export function verdictOf({ changes, notJudged }: ChangesReport, parts: readonly Part[]): string | undefined {
  if (changes.some(needsManualSteps)) return undefined;
  const accepted = countEntries(parts, (entry) => entry.accepted !== undefined);
  const found = accepted === 0 ? 'no hazard found' : `${counted(accepted, 'hazard')} accepted, no others found`;
  const open = notJudged.length === 0 ? '' : `, but ${counted(notJudged.length, 'change')} to review`;
  return found + open;
}

/** The ways to accept the hazard of an entry: where to write, and what. */
export function acceptLines({ accept, changes }: Entry): Array<{ readonly where: string; readonly line: string }> {
  const lines = [];
  if (accept?.annotation !== undefined) {
    lines.push({
      where: `to accept it, add this to the annotations of the ${changes[0].kind}`,
      line: accept.annotation,
    });
  }
  if (accept?.setting !== undefined) {
    lines.push({
      where: `${lines.length > 0 ? 'or add this' : 'to accept it, add this'} to acceptedHazards in .cdk8s-stateful.yaml`,
      line: accept.setting,
    });
  }
  return lines;
}

function countEntries(parts: readonly Part[], counts: (entry: Entry) => boolean): number {
  return parts.reduce(
    (sum, { entries, sameChanges }) => sum + entries.filter(counts).length * (1 + sameChanges.length),
    0,
  );
}
