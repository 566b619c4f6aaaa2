// Collects what the cluster can say about a step that has ended early.
import { KubectlError } from './kubectl';
import type { StepEnded, StepRun } from './step-run';
import type { Json } from '../../model/values/json';
import { type LogSource, evidenceFor } from '../../rehearse/report/evidence';
import type { Quoting } from '../../rehearse/report/quoting';
import type { Excerpt, Failure, StepId } from '../../rehearse/report/report';

export async function failureOf(step: StepId, ended: StepEnded, run: StepRun, quoting: Quoting): Promise<Failure> {
  const { object, message, fix, output } = ended.problem;
  const excerpts: Excerpt[] = output ? [{ title: output.title, lines: quoting.lastLines(output.text) }] : [];
  if (object) {
    const { events, logs } = evidenceFor(object, run.version.sets, run.live);
    if (events.length > 0) excerpts.push({ title: 'Events', lines: events.map((event) => eventLine(event, quoting)) });
    for (const source of logs) excerpts.push(await logExcerpt(source, run, quoting));
  }
  const name = object && { kind: object.kind, namespace: object.namespace, name: object.name };
  return { step, object: name, message, fix, timedOut: ended.timedOut, excerpts };
}

function eventLine({ reason, message = '', count = 1 }: Json, quoting: Quoting): string {
  return `${reason}${count > 1 ? ` (${count} times)` : ''}: ${quoting.lastLines(message).join(' ')}`;
}

async function logExcerpt(source: LogSource, { cluster }: StepRun, quoting: Quoting): Promise<Excerpt> {
  const log = `the log of the container ${source.container} in ${source.pod}${source.previous ? ', before its restart' : ''}`;
  try {
    const lines = quoting.lastLines(await cluster.log(source));
    return { title: lines.length > 0 ? `The end of ${log}` : `There is nothing in ${log}`, lines };
  } catch (error) {
    if (!(error instanceof KubectlError) && !cluster.signal.aborted) throw error;
    return { title: `kubectl could not read ${log}`, lines: [] };
  }
}
