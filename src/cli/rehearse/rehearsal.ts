import type { Cluster } from './cluster';
import { DataCheck } from './data-check';
import { failureOf } from './failure';
import { KubectlError } from './kubectl';
import { StepEnded, StepRun } from './step-run';
import { type Step, stepsOf } from './steps';
import { ObjectSet } from '../../model/objects/object-set';
import { PodHistory } from '../../rehearse/checks/order';
import { outcomeOf, replacesNoPod } from '../../rehearse/checks/outcome';
import { pendingIn } from '../../rehearse/checks/pending';
import type { Plan } from '../../rehearse/plan/plan';
import type { Quoting } from '../../rehearse/report/quoting';
import { type Failure, type Report, STEP_TITLES, type StepReport } from '../../rehearse/report/report';
import { duration } from '../../rehearse/report/text';

/** A pod without a strict readiness probe may be ready for a moment before it crashes. */
const READY_SECONDS = 2;

export interface RehearsalOptions {
  /** The time limit of each step, in seconds. */
  readonly limit: number;
  readonly quoting: Quoting;
  readonly progress: (line: string) => void;
}

/** Runs the steps of a plan in namespaces that exist already, until one of them does not pass. */
export class Rehearsal {
  private readonly data?: DataCheck;
  /** The cluster at the end of the last step. */
  private live = new ObjectSet([]);
  private failure?: Failure;

  constructor(
    private readonly plan: Plan,
    private readonly cluster: Cluster,
    private readonly options: RehearsalOptions,
  ) {
    this.data = plan.data && new DataCheck(plan.data);
  }

  async run(): Promise<Pick<Report, 'result' | 'steps' | 'failure'>> {
    const steps = stepsOf(this.plan.versions);
    const reports: StepReport[] = [];
    for (const [i, step] of steps.entries()) {
      if (this.failure) {
        reports.push({ step: step.id, result: 'not-run', notes: [], restarts: [] });
      } else if (step.skipped) {
        reports.push({ step: step.id, result: 'skipped', notes: [step.skipped], restarts: [] });
      } else {
        this.options.progress(`Step ${i + 1} of ${steps.length}: ${STEP_TITLES[step.id]}`);
        reports.push(await this.runStep(step));
      }
    }
    const has = (wanted: StepReport['result']) => reports.some(({ result }) => result === wanted);
    const result = has('failed') ? 'failed' : has('not-finished') ? 'not-finished' : 'passed';
    return { result, steps: reports, failure: this.failure };
  }

  private async runStep(step: Step): Promise<StepReport> {
    const { limit, progress, quoting } = this.options;
    const tell = (seconds: number, line: string, output = '') => {
      const printed = quoting
        .lastLines(output)
        .slice(-1)
        .map((last) => `; the command printed: ${last}`);
      progress(`  ${duration(seconds).padStart(10)}  ${line}${printed.join('')}`);
    };
    const run = new StepRun(this.cluster, step.version, this.live, limit, tell);
    const reportAs = (result: StepReport['result'], words?: number): StepReport => {
      run.tell(result.replace('-', ' '));
      return {
        step: step.id,
        result,
        seconds: Math.round(run.seconds),
        words,
        notes: run.notes,
        restarts: run.restarts,
      };
    };
    try {
      const words = await this.actAndCheck(step, run);
      this.live = run.live;
      return reportAs('passed', words);
    } catch (error) {
      const ended = this.endedBy(error);
      const report = reportAs(ended.result);
      this.failure = await failureOf(step.id, ended, run, quoting);
      return report;
    }
  }

  /** Returns the number of words that every pod has printed. */
  private async actAndCheck(step: Step, run: StepRun): Promise<number | undefined> {
    const history = new PodHistory();
    const stopWatching = await this.cluster.watchPods(2 * this.options.limit, (change) => history.add(change));
    try {
      if (step.id === 'start') await this.whenPodsAreAllowed(run);
      await step.act(run);
      await run.until((live) => pendingIn(step.version, live), READY_SECONDS);
      const holders = this.plan.data?.holders[this.plan.versions.indexOf(step.version)] ?? [];
      const words = await this.data?.run(run, holders, STEP_TITLES[step.id]);
      // The commands may have crashed a server.
      if (this.data) await run.until((live) => pendingIn(step.version, live));

      const observed = { before: run.before, after: run.live, history };
      const outcomes = step.version.sets.map((set) => outcomeOf(set, step.effectOn(set), observed));
      run.notes.push(...outcomes.flatMap(({ notes }) => notes));
      if (replacesNoPod(step.version.sets, observed)) run.notes.push('The update has replaced no pod.');
      const [problem] = outcomes.flatMap(({ problems }) => problems);
      if (problem) throw new StepEnded('failed', problem);
      return words;
    } finally {
      stopWatching();
    }
  }

  /** The API server rejects pods until a controller has given their namespace its ServiceAccount. */
  private whenPodsAreAllowed(run: StepRun): Promise<void> {
    const accounts = this.plan.namespaces.map(({ metadata }) => ({
      kind: 'ServiceAccount',
      namespace: metadata.name,
      name: 'default',
    }));
    return run.until(async () => {
      const live = await this.cluster.read(['serviceaccounts']);
      const absent = accounts.filter(({ kind, namespace, name }) => !live.find(kind, namespace, name));
      return absent.map((object) => ({ object, message: 'has not been created' }));
    });
  }

  private endedBy(error: unknown): StepEnded {
    if (this.cluster.signal.aborted) return new StepEnded('not-finished', { message: 'the rehearsal was interrupted' });
    if (error instanceof StepEnded) return error;
    if (!(error instanceof KubectlError)) throw error;
    return new StepEnded('not-finished', {
      message: error.message,
      output: { title: 'It printed', text: error.ended.stderr },
    });
  }
}
