// The checks that need time, and therefore run once for each version instead of after every step.
import { StepEnded, type StepRun } from './step-run';
import { type ServiceHistory, absentPorts } from '../../rehearse/checks/endpoints';
import { type LivenessProbe, LivenessWatch, livenessProbesOf } from '../../rehearse/checks/liveness';
import { titleOf } from '../../rehearse/names';
import { duration } from '../../rehearse/report/text';

/** How long a ready server may take to label its pods. */
const LABEL_SECONDS = 60;

/** Lets the pods run until each liveness probe could have failed. Returns what the time limit has left unchecked. */
export async function outlastLivenessProbes(run: StepRun): Promise<string[]> {
  const probes = run.version.sets.flatMap(livenessProbesOf);
  const watches = new Set(probes.map((probe) => new LivenessWatch(probe, run.live, run.seconds)));
  const notChecked: string[] = [];
  if (watches.size === 0) return notChecked;
  await run.until((live) => {
    for (const watch of watches) {
      const [killed] = watch.killedContainers(live);
      if (killed) throw new StepEnded('failed', killed);
      const needed = watch.secondsLeft(live, run.seconds);
      const isTooLong = needed > 0 && needed >= run.secondsLeft;
      if (isTooLong) notChecked.push(uncheckedProbe(watch.probe, run.seconds + needed));
      if (isTooLong || needed <= 0) watches.delete(watch);
    }
    return [...watches].map(({ probe }) => ({
      object: probe.set,
      message: `keeps running for ${duration(probe.seconds)}, until the liveness probe of ${probe.container} could have failed`,
    }));
  });
  return notChecked;
}

function uncheckedProbe({ set, container, seconds }: LivenessProbe, stepSeconds: number): string {
  const limit = 60 * Math.ceil(stepSeconds / 60 + 1);
  return `The liveness probe of the container ${container} in ${titleOf(set)} was not checked, because it can take ${duration(seconds)} to fail. Pass --timeout ${limit} to check it.`;
}

/** Fails if a Service has had no endpoint after any step. */
export async function requireServedServices(run: StepRun, history: ServiceHistory): Promise<void> {
  const deadline = run.seconds + LABEL_SECONDS;
  await run.until((live) => {
    history.add(run.version, live);
    const problems = [...history.neverServed(run.version, live), ...absentPorts(run.version, live)];
    if (problems.length > 0 && run.seconds >= deadline) throw new StepEnded('failed', problems[0]);
    return problems;
  });
  run.notes.push(...history.notes(run.version, run.live));
}
