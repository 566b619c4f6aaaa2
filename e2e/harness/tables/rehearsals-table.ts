// Writes the table of docs/measured/rehearsals.md from the ledger.
import { Guide, guideWith, markdownTable } from './guide-section';
import { bringFiles } from '../../../scripts/owned-files';
import type { Failure, Report, StepReport } from '../../../src/rehearse/report/report';
import { duration } from '../../../src/rehearse/report/text';
import { STEP_TITLES, StepId } from '../../../src/rehearse/step-ids';
import { Ledger, REHEARSALS_SECTION, Tested } from '../ledger/ledger';

const COMMAND = 'npx tsx e2e/harness/tables/rehearsals-table.ts';
const STEPS: readonly StepId[] = ['delete-first-pod', 'rolling-restart', 'stop-and-start', 'lost-disk'];

export interface RecordedRun extends Pick<Report, 'result' | 'steps' | 'notChecked'> {
  readonly date: string;
  readonly cpus: number;
  /** The machine's load average over the five minutes before the end of the run. */
  readonly load: number;
  readonly seconds: number;
  readonly options: readonly string[];
  readonly failure?: Pick<Failure, 'step' | 'object' | 'message'>;
}

interface RehearsalRecord extends Tested {
  readonly title: string;
  readonly runs: readonly RecordedRun[];
}

export function rehearsalsPage(): Guide {
  const records = Object.values(new Ledger().of<RehearsalRecord>(REHEARSALS_SECTION));
  const rows = records.flatMap(({ title, runs, release }) =>
    runs.map((run) => [...rowOf(title, run), release ?? 'before 0.12.0']),
  );
  const titles = STEPS.map((id) => capitalized(STEP_TITLES[id]));
  return guideWith(
    '../measured/rehearsals.md',
    'generated runs',
    markdownTable(['Server', 'Result', ...titles, 'Time', 'Load', 'Version'], rows),
  );
}

export function writeRehearsalsPage(check = false): number {
  return bringFiles([rehearsalsPage()], COMMAND, check);
}

function rowOf(title: string, { options, result, steps, seconds, load }: RecordedRun): string[] {
  const server = [capitalized(title), ...options.map((option) => `\`${option}\``)].join(', ');
  const cells = STEPS.map((id) => cellOf(steps.find(({ step }) => step === id)!));
  return [server, result, ...cells, duration(seconds), String(load)];
}

function cellOf({ result, writes }: StepReport): string {
  if (writes === undefined) return result.replace('-', ' ');
  const { acknowledged, lost = '?', lostOlder, longestPauseSeconds } = writes;
  const cell = `${lost} of ${acknowledged}${lostOlder ? ` and ${lostOlder} older` : ''}, ${Math.round(longestPauseSeconds)} s`;
  return result === 'failed' ? `**failed:** ${cell}` : cell;
}

function capitalized(text: string): string {
  return text.replace(/^./, (letter) => letter.toUpperCase());
}

if (require.main === module) process.exitCode = writeRehearsalsPage(process.argv.includes('--check'));
