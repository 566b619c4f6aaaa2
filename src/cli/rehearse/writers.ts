import { setMaxListeners } from 'events';
import { KubectlError } from './kubectl';
import type { PodCommands } from './pod-commands';
import type { StepRun } from './step-run';
import { endsWithin, pause } from './waiting';
import type { WriteShell } from './write-shell';
import { uniqueBy } from '../../model/values/collections';
import type { StoredWord } from '../../rehearse/checks/words';
import { longestPause, secondsBetweenWrites } from '../../rehearse/checks/write-pace';
import { type ObjectName, titleOf } from '../../rehearse/names';
import type { DataHolder } from '../../rehearse/plan/data-plan';

/** After this long, a pod gets its next words through another shell. The write that hangs still counts if it succeeds. */
const HANGING_SECONDS = 10;
/**
 * Each write that still hangs in a pod multiplies that time. Stopping kubectl does not stop a command in a pod, so slow
 * commands would otherwise pile up there, until the server gets too little CPU time to become ready.
 */
const SLOWDOWN_FOR_HANGING_WRITE = 3;
/** A pod that refuses words is asked less often, because those tries take CPU time from a server that is starting. */
const SLOWDOWN_AFTER_REFUSAL = 3;
/** How long the pods get to show which of them accept words. */
const ANSWER_SECONDS = 30;
/** One refusal does not show that a pod is a replica, because a conflict or a late sync causes one too. */
const REFUSALS_OF_REPLICA = 3;
const RECONNECT_SECONDS = 1;
/** How long the last writes of a step may take to be acknowledged. */
const LAST_WRITE_SECONDS = 2;

/** Writes words to every pod of one StatefulSet while a step runs. No pod waits for another. */
export class Writers {
  readonly acknowledged: StoredWord[] = [];
  /** Whether a shell has started in any pod. */
  hasConnected = false;
  private readonly moments: number[] = [];
  private readonly accepting = new Set<ObjectName>();
  private readonly haveAccepted = new Set<ObjectName>();
  private readonly refusals = new Map<ObjectName, number>();
  private readonly pods: readonly ObjectName[];
  private readonly shells: WriteShell[] = [];
  /** The pod of each shell whose write still hangs. */
  private readonly hanging = new Map<WriteShell, ObjectName>();
  private readonly ending = new AbortController();
  private loops: Promise<unknown> = Promise.resolve();

  /** @param holders the StatefulSet after the step and before it, which differ in an update */
  constructor(
    private readonly commands: PodCommands,
    private readonly run: StepRun,
    private readonly holders: readonly DataHolder[],
    private readonly step: string,
  ) {
    this.pods = uniqueBy(
      holders.flatMap(({ set }) => set.pods),
      titleOf,
    );
    // The writer of each pod listens to these signals.
    setMaxListeners(0, this.ending.signal, run.cluster.signal);
  }

  get longestPause(): number {
    return longestPause(this.moments);
  }

  /** Returns when the shells are open, so that the first moments of the step get their writes. */
  async start(): Promise<void> {
    const { pods } = this;
    const shells = await Promise.all(pods.map((pod) => this.connect(pod)));
    this.moments.push(this.run.seconds);
    this.loops = Promise.all(pods.map((pod, i) => this.keepWriting(pod, shells[i])));
    // An error must not end the process before its clean-up, so stop() throws it.
    this.loops.catch(() => undefined);
  }

  /** Waits until the pods have shown which of them accept words. */
  async acceptingPods(): Promise<ObjectName[]> {
    const deadline = this.run.seconds + Math.min(ANSWER_SECONDS, this.run.secondsLeft / 4);
    const isUnknown = (pod: ObjectName) => !this.haveAccepted.has(pod) && this.refusalsOf(pod) < REFUSALS_OF_REPLICA;
    while ((this.pods.some(isUnknown) || this.haveAccepted.size === 0) && this.run.seconds < deadline) {
      this.run.cluster.signal.throwIfAborted();
      await pause(secondsBetweenWrites(0, 1));
    }
    return [...this.haveAccepted];
  }

  async stop(): Promise<void> {
    if (this.isEnding) return;
    this.moments.push(this.run.seconds);
    this.ending.abort();
    try {
      await endsWithin(LAST_WRITE_SECONDS, this.loops);
    } finally {
      this.noteHangingWrites();
      for (const shell of this.shells) shell.stop();
    }
    await this.loops;
  }

  private noteHangingWrites(): void {
    for (const { name } of new Set(this.hanging.values())) {
      this.run.notChecked.push(
        `${name} got fewer words during the step "${this.step}", because a write never returned. Give the command of --write a time limit.`,
      );
    }
  }

  private get isEnding(): boolean {
    return this.ending.signal.aborted;
  }

  private async keepWriting(pod: ObjectName, first: WriteShell | undefined): Promise<void> {
    for (let shell = first; !this.isEnding; shell = await this.connect(pod)) {
      if (shell) await this.writeThrough(shell, pod);
      this.accepting.delete(pod);
      await pause(RECONNECT_SECONDS, this.ending.signal);
    }
  }

  private async connect(pod: ObjectName): Promise<WriteShell | undefined> {
    if (this.isEnding) return undefined;
    try {
      const shell = await this.commands.openWriteShell(this.run, this.holders, pod);
      if (shell === undefined) return undefined;
      this.shells.push(shell);
      if (this.isEnding || !(await shell.started)) shell.stop();
      else this.hasConnected = true;
      return shell;
    } catch (error) {
      // The pod may have gone since the cluster was last read.
      if (error instanceof KubectlError) return undefined;
      throw error;
    }
  }

  /** Returns when the shell has ended or hangs. */
  private async writeThrough(shell: WriteShell, pod: ObjectName): Promise<void> {
    while (!shell.hasEnded && !this.isEnding) {
      const began = this.run.seconds;
      const writing = this.write(shell, pod);
      if (!(await endsWithin(this.timeoutFor(pod), writing))) {
        this.hanging.set(shell, pod);
        void writing.then(() => {
          this.hanging.delete(shell);
          shell.stop();
        });
        return;
      }
      const sharing = this.accepting.has(pod) ? this.accepting.size : SLOWDOWN_AFTER_REFUSAL;
      const next = began + secondsBetweenWrites(this.acknowledged.length, sharing);
      await pause(next - this.run.seconds, this.ending.signal);
    }
  }

  private timeoutFor(pod: ObjectName): number {
    const hangingWrites = [...this.hanging.values()].filter((each) => each === pod).length;
    return HANGING_SECONDS * SLOWDOWN_FOR_HANGING_WRITE ** hangingWrites;
  }

  private async write(shell: WriteShell, pod: ObjectName): Promise<void> {
    const word = this.commands.newWord();
    const isAcknowledged = await shell.write(word);
    if (isAcknowledged) {
      this.accepting.add(pod);
      this.haveAccepted.add(pod);
      const hadFirstPodStopped = this.run.isGone(this.pods[0]);
      this.acknowledged.push({ word, step: this.step, acceptedBy: pod.name, hadFirstPodStopped });
      if (!this.isEnding) this.moments.push(this.run.seconds);
    } else {
      this.accepting.delete(pod);
      this.refusals.set(pod, this.refusalsOf(pod) + 1);
    }
  }

  private refusalsOf(pod: ObjectName): number {
    return this.refusals.get(pod) ?? 0;
  }
}
