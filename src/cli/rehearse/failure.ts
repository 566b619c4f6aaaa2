// Collects what the cluster can say about a step that has ended early.
import { KubectlError } from './kubectl';
import type { StepEnded, StepRun } from './step-run';
import type { Json } from '../../model/values/json';
import { deniedStartHint } from '../../rehearse/report/denied-start';
import { type LogSource, evidenceFor } from '../../rehearse/report/evidence';
import { digestOf } from '../../rehearse/report/log-digest';
import type { Quoting } from '../../rehearse/report/quoting';
import type { Excerpt, Failure } from '../../rehearse/report/report';
import type { StepId } from '../../rehearse/step-ids';

/** These numbers of lines keep a report within two screens. The logs of the failed pod share theirs. */
const LINES = { ofPod: 21, ofPeer: 7, ofOutputBesideLogs: 3 };

export async function failureOf(
  step: StepId,
  ended: Pick<StepEnded, 'problem' | 'timedOut'>,
  run: Pick<StepRun, 'cluster' | 'version' | 'live'>,
  quoting: Quoting,
  words?: ReadonlySet<string>,
): Promise<Failure> {
  const { object, message, fix, output } = ended.problem;
  const { events = [], logs = [], peerLogs = [] } = object ? evidenceFor(object, run.version.sets, run.live) : {};
  const excerpts: Excerpt[] = [];
  if (output) {
    const lines = quoting.lastLines(output.text);
    excerpts.push({ title: output.title, lines: logs.length > 0 ? lines.slice(-LINES.ofOutputBesideLogs) : lines });
  }
  if (events.length > 0) excerpts.push({ title: 'Events', lines: events.map((event) => eventLine(event, quoting)) });
  let hint: string | undefined;
  for (const source of logs) {
    const excerpt = await logExcerpt(source, Math.floor(LINES.ofPod / logs.length), run, quoting, words);
    hint ??= deniedStartHint(source, excerpt.lines, run.live);
    excerpts.push(excerpt);
  }
  for (const source of peerLogs) excerpts.push(await logExcerpt(source, LINES.ofPeer, run, quoting, words));
  const name = object && { kind: object.kind, namespace: object.namespace, name: object.name };
  const advice = hint && fix ? `${hint}; otherwise ${fix}` : (hint ?? fix);
  return { step, object: name, message, fix: advice, timedOut: ended.timedOut, excerpts };
}

function eventLine({ reason, message = '', count = 1 }: Json, quoting: Quoting): string {
  return `${reason}${count > 1 ? ` (${count} times)` : ''}: ${quoting.lastLines(message).join(' ')}`;
}

async function logExcerpt(
  source: LogSource,
  most: number,
  { cluster }: Pick<StepRun, 'cluster'>,
  quoting: Quoting,
  words?: ReadonlySet<string>,
): Promise<Excerpt> {
  const log = `the log of the container ${source.container} in ${source.pod}${source.previous ? ', before its restart' : ''}`;
  try {
    const { beginning, end } = await cluster.log(source);
    const first = quoting.lines(beginning);
    const lines = digestOf(end === undefined ? first : withoutLinesNearCuts(first, quoting.lines(end)), most, words);
    return { title: lines.length > 0 ? `From ${log}` : `There is nothing in ${log}`, lines };
  } catch (error) {
    if (!(error instanceof KubectlError) && !cluster.signal.aborted) throw error;
    return { title: `kubectl could not read ${log}`, lines: [] };
  }
}

/** Leaves out the lines near the two cuts of a long log, where a part of a secret would not have been recognized. */
function withoutLinesNearCuts(beginning: readonly string[], end: readonly string[]): string[] {
  return [...beginning.slice(0, Math.floor(beginning.length / 2)), ...end.slice(Math.floor(end.length / 2))];
}
