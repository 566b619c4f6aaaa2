import type { Cluster } from './cluster';
import { DataCheck } from './data-check';
import { failureOf } from './failure';
import { KubectlError } from './kubectl';
import { outlastLivenessProbes, requireServedServices } from './late-checks';
import { type Quote, StepEnded, StepRun } from './step-run';
import { type Step, stepsOf } from './steps';
import { ObjectSet } from '../../model/objects/object-set';
import { isSame } from '../../model/values/json';
import { ServiceHistory } from '../../rehearse/checks/endpoints';
import { PodHistory } from '../../rehearse/checks/order';
import { outcomeOf, replacesNoPod } from '../../rehearse/checks/outcome';
import { pendingIn } from '../../rehearse/checks/pending';
import { WORD_EXPLANATION } from '../../rehearse/checks/words';
import type { DataHolder } from '../../rehearse/plan/data-plan';
import type { Plan } from '../../rehearse/plan/plan';
import type { Quoting } from '../../rehearse/report/quoting';
import { type Failure, type Report, type StepReport } from '../../rehearse/report/report';
import { duration, interruptionLines } from '../../rehearse/report/text';
import { STEP_TITLES } from '../../rehearse/step-ids';

/** A pod without a strict readiness probe may be ready for a moment before it crashes. */
const READY_SECONDS = 2;
/** After Ctrl-C, the logs may delay the clean-up by this long. */
const LAST_LOGS_SECONDS = 5;

export interface RehearsalOptions {
  /** The time limit of each step, in seconds. */
  readonly limit: number;
  readonly quoting: Quoting;
  readonly progress: (line: string) => void;
}

/** Runs the steps of a plan in namespaces that exist already, until one of them does not pass. */
export class Rehearsal {
  private readonly data?: DataCheck;
  private readonly steps: readonly Step[];
  private readonly services = new ServiceHistory();
  private readonly notChecked: string[] = [];
  /** The cluster at the end of the last step. */
  private live = new ObjectSet([]);
  private failure?: Failure;

  constructor(
    private readonly plan: Plan,
    private readonly cluster: Cluster,
    private readonly options: RehearsalOptions,
  ) {
    this.data = plan.data && new DataCheck(plan.data);
    this.steps = stepsOf(plan);
  }

  async run(): Promise<Pick<Report, 'result' | 'steps' | 'failure' | 'notChecked'>> {
    const { steps } = this;
    if (this.data) this.options.progress(WORD_EXPLANATION);
    const reports: StepReport[] = [];
    for (const [i, step] of steps.entries()) {
      if (this.failure) {
        reports.push({ step: step.id, result: 'not-run', notes: [], restarts: [] });
      } else if (step.skipped) {
        reports.push({
          step: step.id,
          result: 'skipped',
          notes: this.plan.skipped.includes(step.id) ? [] : [step.skipped],
          restarts: [],
        });
      } else {
        this.options.progress(`Step ${i + 1} of ${steps.length}: ${STEP_TITLES[step.id]}`);
        reports.push(await this.runStep(step));
      }
    }
    const has = (wanted: StepReport['result']) => reports.some(({ result }) => result === wanted);
    const result = has('failed') ? 'failed' : has('not-finished') ? 'not-finished' : 'passed';
    return { result, steps: reports, failure: this.failure, notChecked: [...new Set(this.notChecked)] };
  }

  private async runStep(step: Step): Promise<StepReport> {
    const { limit, progress } = this.options;
    const quoting = (): Quoting => this.options.quoting.including(run.live.ofKind('Secret'));
    const tell = (seconds: number, line: string, quote?: Quote) => {
      const lines = quote ? quoting().lastLines(quote.text).slice(-quote.lines) : [];
      const quoted = quote && lines.length > 0 ? `; ${quote.introduction}: ${lines.join(' ')}` : '';
      progress(`  ${duration(seconds).padStart(10)}  ${line}${quoted}`);
    };
    const run = new StepRun(this.cluster, step.version, this.live, limit, tell);
    const reportAs = (result: StepReport['result'], words?: number): StepReport => {
      this.notChecked.push(...run.notChecked);
      run.tell(result.replace('-', ' '));
      return {
        step: step.id,
        result,
        seconds: Math.round(run.seconds),
        words,
        writes: run.writes,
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
      if (this.cluster.signal.aborted) await this.tellInterruption(report, run, quoting());
      const failure = await failureOf(step.id, ended, run, quoting(), this.data?.triedWords);
      const isOfPod = ended.result === 'failed' && failure.object?.kind === 'Pod';
      const fix = failure.fix ?? (isOfPod && (await step.explain?.(run, this.data)));
      const advice = [fix, isOfPod && step.wayOut].filter(Boolean);
      this.failure = { ...failure, fix: advice.join('; ') || undefined };
      return report;
    }
  }

  /** The clean-up deletes the logs and takes a while, so this cannot wait for the report. */
  private async tellInterruption(report: StepReport, run: StepRun, quoting: Quoting): Promise<void> {
    const { pending: problem, version, live } = run;
    const source = { cluster: this.cluster.forSeconds(LAST_LOGS_SECONDS), version, live };
    const pending =
      problem && (await failureOf(report.step, { problem, timedOut: false }, source, quoting, this.data?.triedWords));
    for (const line of ['', ...interruptionLines(report, pending), '']) this.options.progress(line);
  }

  /** Returns the number of words that every pod has printed. */
  private async actAndCheck(step: Step, run: StepRun): Promise<number | undefined> {
    const history = new PodHistory();
    const stopWatching = await this.cluster.watchPods(2 * this.options.limit, (change) => history.add(change));
    try {
      if (step.id === 'start') await this.whenPodsAreAllowed(run);
      const words = await this.actWithData(step, run);
      const { restarts } = run;
      await this.checkLate(step, run);
      // The commands may have crashed a server.
      await run.until((live) => pendingIn(step.version, live));
      if (!isSame(restarts, run.restarts)) await this.data?.checkAgain(run, this.holdersIn(step), STEP_TITLES[step.id]);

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

  private async actWithData(step: Step, run: StepRun): Promise<number | undefined> {
    const act = async () => {
      await step.act(run, this.data);
      await run.until((live) => pendingIn(step.version, live), READY_SECONDS);
    };
    const holders = this.holdersIn(step);
    const title = STEP_TITLES[step.id];
    if (this.plan.data?.hard && step.id !== 'start') await this.data!.writeDuring(run, holders, title, act);
    else await act();
    return this.data?.check(run, holders, title);
  }

  private holdersIn({ version }: Step): readonly DataHolder[] {
    return this.plan.data?.holders[this.plan.versions.indexOf(version)] ?? [];
  }

  private async checkLate(step: Step, run: StepRun): Promise<void> {
    const isLastOfVersion =
      step === this.steps.filter(({ version, skipped }) => version === step.version && !skipped).at(-1);
    // Only after its last step do the pods of an update certainly run with its ConfigMaps.
    const checksProbes = step.version === this.plan.versions[0] ? step.id === 'start' : isLastOfVersion;
    if (checksProbes) this.notChecked.push(...(await outlastLivenessProbes(run)));
    this.services.add(step.version, run.live);
    if (isLastOfVersion) await requireServedServices(run, this.services);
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
