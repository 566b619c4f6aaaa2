import { setTimeout as sleep } from 'timers/promises';
import type { Cluster } from './cluster';
import { KubectlError } from './kubectl';
import { ObjectSet } from '../../model/objects/object-set';
import type { Json } from '../../model/values/json';
import { DeadEndTimer, deadEndsIn } from '../../rehearse/checks/dead-ends';
import { type Problem, podsOf } from '../../rehearse/checks/live';
import { type Restart, restartsIn } from '../../rehearse/checks/outcome';
import { titleOf } from '../../rehearse/names';
import type { Version } from '../../rehearse/plan/version';

const POLL_MILLISECONDS = 1000;
/** The API server of a small cluster can be too busy to answer for a moment. */
const READ_TRIES = 5;

/** Ends a step. `not-finished` says that the rehearsal cannot go on, through no fault of the server. */
export class StepEnded extends Error {
  constructor(
    readonly result: 'failed' | 'not-finished',
    readonly problem: Omit<Problem, 'object'> & Partial<Problem>,
    readonly timedOut = false,
  ) {
    super(problem.message);
  }
}

type Check = (live: ObjectSet) => readonly Problem[] | Promise<readonly Problem[]>;

/** One step while it runs: its time limit, and what it has seen of the cluster. */
export class StepRun {
  readonly notes: string[] = [];
  /** The cluster when it was last read. */
  live: ObjectSet;
  private readonly began = performance.now();
  private readonly seenPods = new Map<string, Json>();
  private readonly deadEnds = new DeadEndTimer();
  private lastTold?: string;

  /** @param before the cluster at the start of the step */
  constructor(
    readonly cluster: Cluster,
    readonly version: Version,
    readonly before: ObjectSet,
    private readonly limit: number,
    private readonly progress: (seconds: number, line: string, output?: string) => void,
  ) {
    this.live = before;
  }

  get seconds(): number {
    return (performance.now() - this.began) / 1000;
  }

  get restarts(): Restart[] {
    return restartsIn(this.seenPods.values(), this.before);
  }

  /**
   * Shows progress, but does not repeat a line.
   *
   * @param output what a command has printed, which may contain secrets
   */
  tell(line: string, output?: string): void {
    if (line !== this.lastTold) this.progress(this.seconds, line, output);
    this.lastTold = line;
  }

  /**
   * Waits until the check finds no problem.
   *
   * @param lasting for how many seconds it must find none
   * @throws StepEnded at the time limit, or at a dead end
   */
  async until(check: Check, lasting = 0): Promise<void> {
    let fineSince: number | undefined;
    for (;;) {
      await this.refresh();
      const deadEnd = this.deadEnds.firstLasting(deadEndsIn(this.version, this.live, this.before), this.seconds);
      if (deadEnd) throw new StepEnded('failed', deadEnd);

      const [problem] = await check(this.live);
      fineSince = problem ? undefined : (fineSince ?? this.seconds);
      if (fineSince !== undefined && this.seconds - fineSince >= lasting) return;
      if (problem && this.seconds >= this.limit) throw new StepEnded('failed', problem, true);
      if (problem) this.tell(`${titleOf(problem.object)} ${problem.message}`, problem.output?.text);
      await this.pause();
    }
  }

  private async refresh(): Promise<void> {
    this.live = await this.readPatiently();
    for (const pod of this.version.sets.flatMap((set) => podsOf(this.live, set))) {
      this.seenPods.set(pod.metadata.uid, pod);
    }
  }

  private async readPatiently(): Promise<ObjectSet> {
    for (let tries = 1; ; tries++) {
      try {
        return await this.cluster.read();
      } catch (error) {
        if (!(error instanceof KubectlError) || tries === READ_TRIES) throw error;
        await this.pause();
      }
    }
  }

  private pause(): Promise<void> {
    return sleep(POLL_MILLISECONDS, undefined, { signal: this.cluster.signal });
  }
}
