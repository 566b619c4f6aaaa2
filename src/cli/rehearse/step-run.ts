import type { Cluster } from './cluster';
import { pause } from './waiting';
import { ObjectSet } from '../../model/objects/object-set';
import type { Json } from '../../model/values/json';
import { type DeadEnd, DeadEndTimer, deadEndsIn } from '../../rehearse/checks/dead-ends';
import { LIVE_RESOURCES, type Problem, liveObject, podsOf } from '../../rehearse/checks/live';
import { type Restart, restartsIn } from '../../rehearse/checks/outcome';
import { ProbeFailures } from '../../rehearse/checks/probe-failures';
import { Waits, usualSecondsToStop } from '../../rehearse/checks/waits';
import { type ObjectName, titleOf } from '../../rehearse/names';
import type { Version } from '../../rehearse/plan/version';
import type { Writes } from '../../rehearse/report/report';

const POLL_SECONDS = 1;
/** A probe's script often ends with a summary, after the line with the cause. */
const PROBE_LINES = 5;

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

function endedBy(problem: Problem, timedOut: boolean): StepEnded {
  return new StepEnded(problem.isOfSetup ? 'not-finished' : 'failed', problem, timedOut);
}

/** Text from the cluster for a line of progress. It may contain secrets. */
export interface Quote {
  readonly introduction: string;
  readonly text: string;
  /** How many of its last lines are shown. */
  readonly lines: number;
}

type Check = (live: ObjectSet) => readonly Problem[] | Promise<readonly Problem[]>;

/** One step while it runs: its time limit, and what it has seen of the cluster. */
export class StepRun {
  readonly notes: string[] = [];
  readonly notChecked: string[] = [];
  writes?: Writes;
  /** The cluster when it was last read. */
  live: ObjectSet;
  /** What the step is waiting for. */
  pending?: Problem;
  private readonly began = performance.now();
  private readonly seenPods = new Map<string, Json>();
  private readonly deadEnds = new DeadEndTimer();
  private readonly probeFailures = new ProbeFailures();
  private readonly waits = new Waits();
  private lastTold?: string;

  /** @param before the cluster at the start of the step */
  constructor(
    readonly cluster: Cluster,
    readonly version: Version,
    readonly before: ObjectSet,
    private limit: number,
    private readonly progress: (seconds: number, line: string, quote?: Quote) => void,
  ) {
    this.live = before;
  }

  get seconds(): number {
    return (performance.now() - this.began) / 1000;
  }

  get secondsLeft(): number {
    return this.limit - this.seconds;
  }

  get restarts(): Restart[] {
    return restartsIn(this.seenPods.values(), this.before);
  }

  /**
   * Shows progress, but does not repeat a line.
   *
   * @param output what a command has printed, which may contain secrets
   */
  tell(line: string, output = ''): void {
    if (line !== this.lastTold) {
      this.progress(this.seconds, line, { introduction: 'the command printed', text: output, lines: 1 });
    }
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
      const deadEnds = deadEndsIn(this.version, this.live, this.before);
      const deadEnd = this.deadEnds.firstLasting(deadEnds, this.seconds);
      if (deadEnd) throw endedBy(deadEnd, false);

      const [problem] = await check(this.live);
      // A command that Ctrl-C has ended says nothing about the server.
      this.cluster.signal.throwIfAborted();
      this.pending = problem;
      this.waits.record(problem, this.live, this.seconds);
      fineSince = problem ? undefined : (fineSince ?? this.seconds);
      if (fineSince !== undefined && this.seconds - fineSince >= lasting) return;
      if (problem && this.secondsLeft <= 0) throw this.endAtTimeLimit(problem, deadEnds);
      if (problem) {
        this.tell(
          `${titleOf(problem.object)} ${problem.message}`,
          problem.object.kind === 'Pod' ? problem.output?.text : undefined,
        );
      }
      this.tellProbeFailures();
      await pause(POLL_SECONDS, this.cluster.signal);
    }
  }

  /** Whether the object that had this name at the start of the step no longer exists. It may have a successor. */
  isGone(object: ObjectName): boolean {
    return liveObject(this.live, object)?.metadata.uid !== liveObject(this.before, object)?.metadata.uid;
  }

  untilGone(objects: readonly ObjectName[]): Promise<void> {
    const remaining = () => objects.filter((object) => !this.isGone(object));
    return this.until(() =>
      remaining().map((object) => ({
        object,
        message: 'is being deleted',
        usualSeconds: usualSecondsToStop(liveObject(this.live, object)),
      })),
    );
  }

  /** Raises the time limit if fewer seconds are left. */
  reserve(seconds: number): void {
    this.limit = Math.max(this.limit, this.seconds + seconds);
  }

  /**
   * Like `until()`, but goes on after these seconds even if the check still finds a problem. The server is not to blame
   * for such a wait, so it does not count towards the time limit.
   */
  async atMost(seconds: number, check: Check): Promise<void> {
    const { secondsLeft } = this;
    const end = this.seconds + seconds;
    this.limit = Infinity;
    await this.until((live) => (this.seconds < end ? check(live) : []));
    this.limit = this.seconds + secondsLeft;
  }

  /** A short time limit must turn neither a fault of the test cluster nor a slow step into a fault of the server. */
  private endAtTimeLimit(problem: Problem, deadEnds: readonly DeadEnd[]): StepEnded {
    const ofSetup = deadEnds.find(({ isOfSetup }) => isOfSetup);
    if (deadEnds.length > 0 || !this.waits.isAdvancing) return endedBy(ofSetup ?? problem, true);
    const message = 'the step had only run out of time, and no pod had taken unusually long';
    return new StepEnded('not-finished', { message, fix: 'run the rehearsal again with a higher --timeout' }, true);
  }

  private tellProbeFailures(): void {
    for (const { pod, text } of this.probeFailures.newIn(this.live, this.seconds)) {
      this.progress(this.seconds, `${titleOf(pod)} keeps failing a probe`, {
        introduction: 'the last failure was',
        lines: PROBE_LINES,
        text,
      });
    }
  }

  private async refresh(): Promise<void> {
    const secrets = this.version.awaitedSecrets.length > 0 ? ['secrets'] : [];
    this.live = await this.cluster.read([...LIVE_RESOURCES, ...secrets]);
    for (const pod of this.version.sets.flatMap((set) => podsOf(this.live, set))) {
      this.seenPods.set(pod.metadata.uid, pod);
    }
  }
}
