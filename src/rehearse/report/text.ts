import { type Failure, type Report, type StepReport, type Writes } from './report';
import { counted, listed } from '../../check/reports/report';
import { logged, oneLine, printable } from '../../text/printable';
import { aligned } from '../../workload/snapshots/blocks/identity-table';
import { WORD_EXPLANATION } from '../checks/words';
import { enumerated, titleOf } from '../names';
import { deleteCommand } from '../plan/cluster-refusals';
import type { LeftOutReason } from '../plan/selection';
import { STEP_TITLES } from '../step-ids';

const LEFT_OUT: Readonly<Record<LeftOutReason, string>> = {
  'kind': 'Kinds that a rehearsal does not apply',
  'namespace': 'Outside the namespaces of the StatefulSets',
  'job': 'Jobs, which run only if you name them with --job',
  'deployment': 'Deployments, which run only if you name them with --deployment',
  'suspended': 'Suspended Jobs',
  'encrypted': 'Encrypted with SOPS',
  'external-name': 'Services of the type ExternalName',
  'external-access': 'The load balancers, node ports and public names of these Services',
  'replication': 'The annotations that copy these objects to or from other namespaces',
};

/** The report for a person. It begins with what was not checked, and ends with the table and the result. */
export function reportText(report: Report): string {
  const paragraphs = [
    report.notChecked.map(oneLine),
    leftOutLines(report),
    report.checksData ? [WORD_EXPLANATION] : [],
    report.failure ? failureLines(report.failure) : [],
    report.steps.flatMap(noteLines),
    remainingLines(report),
    tableLines(report.steps),
    [resultLine(report)],
  ];
  const text = paragraphs.filter((lines) => lines.length > 0).map((lines) => lines.map(logged).join('\n'));
  return `${printable(text.join('\n\n'))}\n`;
}

export function duration(seconds: number): string {
  const whole = Math.round(seconds);
  return whole < 60 ? `${whole} s` : `${Math.floor(whole / 60)} min ${whole % 60} s`;
}

function leftOutLines({ leftOut }: Report): string[] {
  if (leftOut.length === 0) return [];
  const groups = [...Map.groupBy(leftOut, ({ reason }) => reason)];
  return ['Left out:', ...groups.map(([reason, objects]) => `  ${LEFT_OUT[reason]}: ${listed(objects.map(titleOf))}`)];
}

/** What is known about a step that Ctrl-C has ended. */
export function interruptionLines(report: StepReport, pending?: Failure): string[] {
  const writes = report.writes ? ` and ${counted(report.writes.acknowledged, 'acknowledged write')}` : '';
  return [
    `The step "${STEP_TITLES[report.step]}" was interrupted after ${duration(report.seconds ?? 0)}${writes}.`,
    ...(pending ? failureLines(pending) : []),
    ...noteLines(report),
  ];
}

function failureLines({ step, object, message, fix, timedOut, excerpts }: Failure): string[] {
  const when = timedOut ? `At the time limit of the step "${STEP_TITLES[step]}"` : `In the step "${STEP_TITLES[step]}"`;
  return [
    oneLine(`${when}, ${object ? `${titleOf(object)} ` : ''}${message}.`),
    ...(fix ? [oneLine(`  Advice: ${fix}.`)] : []),
    ...excerpts.flatMap(({ title, lines }) => [
      '',
      oneLine(`  ${title}${lines.length > 0 ? ':' : '.'}`),
      ...lines.map((line) => `    ${line}`),
    ]),
  ];
}

function noteLines({ step, notes, restarts }: StepReport): string[] {
  const ofRestarts = restarts.map(
    ({ pod, container, count }) => `The container ${container} of ${pod} restarted ${counted(count, 'time')}.`,
  );
  const all = [...notes, ...ofRestarts];
  return all.length === 0
    ? []
    : [`Notes on the step "${STEP_TITLES[step]}":`, ...all.map((note) => `  ${oneLine(note)}`)];
}

function remainingLines({ context, remainingNamespaces, retainingStorageClasses }: Report): string[] {
  const lines = retainingStorageClasses.map(
    (name) =>
      `The StorageClass ${name} retains its volumes, so delete the PersistentVolumes of this rehearsal yourself.`,
  );
  if (remainingNamespaces.length > 0) {
    lines.push(
      `The pods are still in the cluster. To delete them, run: ${deleteCommand(context, remainingNamespaces)}`,
    );
  }
  return lines.map(oneLine);
}

function tableLines(steps: readonly StepReport[]): string[] {
  const hasData = steps.some(({ words }) => words !== undefined);
  const hasWrites = steps.some(({ writes }) => writes !== undefined);
  const rows = steps.map(({ step, result, seconds, words, writes }) => [
    STEP_TITLES[step],
    result.replace('-', ' '),
    seconds === undefined ? '' : duration(seconds),
    ...(hasWrites ? writeCells(writes) : []),
    words === undefined ? '' : `every pod has ${counted(words, 'word')}`,
  ]);
  const aboutWrites = hasWrites ? ['Acknowledged', 'Lost', 'Longest pause'] : [];
  return aligned([['Step', 'Result', 'Time', ...aboutWrites, hasData ? 'Data' : ''], ...rows]);
}

function writeCells(writes: Writes | undefined): string[] {
  if (writes === undefined) return ['', '', ''];
  const { acknowledged, lost, lostOlder, longestPauseSeconds: pause } = writes;
  return [
    acknowledged === 0 ? 'no write' : counted(acknowledged, 'write'),
    `${lost ?? 'not read'}${lostOlder ? ` and ${lostOlder} older` : ''}`,
    pause < 10 ? `${pause.toFixed(1)} s` : duration(pause),
  ];
}

function resultLine({ result, statefulSets, steps, failure }: Report): string {
  const names = listed(statefulSets.map(({ namespace, name }) => `${namespace}/${name}`));
  const skipped = steps.filter((each) => each.result === 'skipped').map(({ step }) => `"${STEP_TITLES[step]}"`);
  const without = skipped.length > 0 ? `, without the step${skipped.length > 1 ? 's' : ''} ${enumerated(skipped)}` : '';
  const lost = steps.reduce((sum, { writes }) => sum + (writes?.lost ?? 0), 0);
  const losses = lost > 0 ? ` It lost ${counted(lost, 'acknowledged write')}, which --allow-lost-writes permits.` : '';
  if (result === 'passed') return `The rehearsal of ${names} passed${without}.${losses}`;
  if (result === 'failed') return `The rehearsal of ${names} failed in the step "${STEP_TITLES[failure!.step]}".`;
  return `The rehearsal of ${names} could not be finished, so it proves nothing.`;
}
