// Writes the table of docs/measured/rehearsals.md from the records of the scenarios.
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { Guide, guideWith, markdownTable } from './guide-section';
import type { Failure, Report, StepReport } from '../../../src/rehearse/report/report';
import { duration } from '../../../src/rehearse/report/text';
import { STEP_TITLES, StepId } from '../../../src/rehearse/step-ids';

const RECORDS = resolve(__dirname, '../../../docs/measured/rehearsals');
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

interface RehearsalRecord {
  readonly title: string;
  readonly runs: readonly RecordedRun[];
}

export function writeRecord(id: string, record: RehearsalRecord): void {
  mkdirSync(RECORDS, { recursive: true });
  writeFileSync(join(RECORDS, `${id}.json`), `${JSON.stringify(record, undefined, 2)}\n`);
  writeFileSync(...rehearsalsPage());
}

export function rehearsalsPage(): Guide {
  const records = readdirSync(RECORDS)
    .sort()
    .map((file): RehearsalRecord => JSON.parse(readFileSync(join(RECORDS, file), 'utf8')));
  const rows = records.flatMap(({ title, runs }) => runs.map((run) => rowOf(title, run)));
  const titles = STEPS.map((id) => capitalized(STEP_TITLES[id]));
  return guideWith(
    '../measured/rehearsals.md',
    'generated runs',
    markdownTable(['Server', 'Result', ...titles, 'Time', 'Load'], rows),
  );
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
