import { PodCommands } from './pod-commands';
import { StepEnded, type StepRun } from './step-run';
import { Writers } from './writers';
import { counted } from '../../check/reports/report';
import { isCutOff } from '../../rehearse/checks/connection';
import { type Problem, isReady, liveObject } from '../../rehearse/checks/live';
import type { MissingWords } from '../../rehearse/checks/missing-words';
import { ReadBack } from '../../rehearse/checks/read-back';
import {
  type Answer,
  type ExpectedWords,
  type StoredWord,
  faultOfCommand,
  outputOf,
  shellCommand,
} from '../../rehearse/checks/words';
import { type ObjectName, enumerated, titleOf } from '../../rehearse/names';
import type { DataHolder, DataPlan } from '../../rehearse/plan/data-plan';
import type { ExpectedSet } from '../../rehearse/plan/expected-set';

/**
 * A pod that needs longer than this to catch up gets a note. With `--allow-lost-writes`, words count as lost when no pod
 * has caught up with any of them for this long.
 */
const CATCH_UP_SECONDS = 30;
/** The time that writing a word and reading it back always gets. */
const LEAST_SECONDS = 10;
/** A container that is just restarting cannot run a shell either, so one failure proves nothing. */
const SHELL_TRIES = 3;

/** Writes words, and makes sure after each step that every pod prints all words so far. */
export class DataCheck {
  private readonly wordsOf = new Map<DataHolder, readonly StoredWord[]>();
  private readonly commands: PodCommands;
  private readonly original: DataHolder;
  /** The writers of the current step. */
  private writersOf = new Map<DataHolder, Writers>();

  constructor(private readonly plan: DataPlan) {
    this.commands = new PodCommands(plan);
    this.original = plan.holders[0][0];
  }

  /** Writes to the holders for as long as the work takes. A StatefulSet gets no words during its first start. */
  async writeDuring(
    run: StepRun,
    holders: readonly DataHolder[],
    step: string,
    work: () => Promise<void>,
  ): Promise<void> {
    this.writersOf = new Map();
    for (const holder of holders) {
      const before = this.wordsOf.has(holder) ? holder : this.original;
      if (titleOf(before.set) === titleOf(holder.set)) {
        this.writersOf.set(holder, new Writers(this.commands, run, [holder, before], step));
      } else {
        run.notChecked.push(
          `${titleOf(holder.set)} is new, so it was not asked for the words that were written during the update.`,
        );
      }
    }
    const all = [...this.writersOf.values()];
    try {
      await Promise.all(all.map((writers) => writers.start()));
      await work();
    } finally {
      await Promise.all(all.map((writers) => writers.stop()));
      const acknowledged = all.flatMap((writers) => writers.acknowledged).length;
      const pauses = all.length > 0 ? all.map(({ longestPause }) => longestPause) : [Math.round(run.seconds)];
      run.writes = { acknowledged, longestPauseSeconds: Math.max(...pauses) };
      if (acknowledged === 0) run.notChecked.push(`No write succeeded during the step "${step}".`);
    }
    if (all.some(({ hasConnected }) => !hasConnected)) {
      const message = 'kubectl could not keep a shell open in any pod, so no word could be written';
      throw new StepEnded('not-finished', { message, fix: 'check that kubectl exec --stdin works in this cluster' });
    }
  }

  /** The writers of the current step for each StatefulSet. There are none without `--hard`. */
  get writersOfSets(): Map<ExpectedSet, Writers> {
    return new Map([...this.writersOf].map(([{ set }, writers]) => [set, writers]));
  }

  get triedWords(): ReadonlySet<string> {
    return this.commands.triedWords;
  }

  /** Reads the words once more, without writing another. */
  async checkAgain(run: StepRun, holders: readonly DataHolder[], step: string): Promise<void> {
    for (const holder of holders) {
      const words = this.wordsOf.get(holder)!;
      await this.read(run, holder, { older: words, during: [], after: [] }, step);
    }
  }

  /** Writes one more word, and reads all of them. Returns how many words the first of the holders has. */
  async check(run: StepRun, holders: readonly DataHolder[], step: string): Promise<number> {
    for (const holder of holders) {
      if (!this.wordsOf.has(holder)) await this.whenShellRuns(run, holder);
      const accepted = {
        // After an update, the server and its copy begin with the words from before it.
        older: this.wordsOf.get(holder) ?? this.wordsOf.get(this.original) ?? [],
        during: this.writersOf.get(holder)?.acknowledged ?? [],
        after: [],
      };
      // If the pods have used up the time limit, a single attempt would blame one that is only catching up.
      run.reserve(LEAST_SECONDS);
      const word = await this.write(run, holder).catch(async (error) => {
        throw await this.withAdviceAboutData(error, run, holder, accepted, step);
      });
      this.wordsOf.set(holder, await this.read(run, holder, { ...accepted, after: [{ word, step }] }, step));
    }
    return this.wordsOf.get(holders[0])!.length;
  }

  /**
   * Members may refuse to join a first pod that has started with stale data. The step then fails before any word is
   * read, so this reads that pod alone.
   */
  async adviceAboutFirstPod(run: StepRun): Promise<string | undefined> {
    for (const [holder, { acknowledged }] of this.writersOf) {
      const [first] = holder.set.pods;
      if (!run.isGone(first) || !isReady(liveObject(run.live, first))) continue;
      const readBack = await this.readOnce(run, holder, [first], { older: [], during: acknowledged, after: [] });
      const advice = readBack.missingWords.adviceAboutFirstPod;
      if (advice) return advice;
    }
    return undefined;
  }

  /** A write that used to work may fail because the data is gone, which only reading can show. */
  private async withAdviceAboutData(
    error: unknown,
    run: StepRun,
    holder: DataHolder,
    accepted: ExpectedWords,
    step: string,
  ): Promise<unknown> {
    const hasFailedEverywhere = error instanceof StepEnded && error.result === 'failed' && error.timedOut;
    if (!hasFailedEverywhere || accepted.older.length === 0) return error;
    const readBack = await this.readOnce(run, holder, holder.set.pods, accepted);
    countLosses(run, readBack.missingWords);
    const fix = readBack.adviceAboutRefusedWrites(step) ?? error.problem.fix;
    return new StepEnded(error.result, { ...error.problem, fix }, error.timedOut);
  }

  /** Reads each pod once after a step has failed. */
  private async readOnce(
    run: StepRun,
    holder: DataHolder,
    pods: readonly ObjectName[],
    expected: ExpectedWords,
  ): Promise<ReadBack> {
    const readBack = new ReadBack(pods, expected, this.triedWords);
    for (const pod of pods) {
      // Another error must not replace the failure of the step.
      const answer = await this.commands.exec(run, holder, pod, shellCommand(this.plan.read)).catch(() => undefined);
      if (answer !== undefined && !('object' in answer)) readBack.add(pod, answer, run.seconds);
    }
    return readBack;
  }

  private async whenShellRuns(run: StepRun, holder: DataHolder): Promise<void> {
    const [pod] = holder.set.pods;
    let tries = 0;
    await run.until(async () => {
      const answer = await this.commands.exec(run, holder, pod, shellCommand('true'));
      if ('object' in answer) return [answer];
      if (answer.hasStarted) return [];
      const problem = {
        object: pod,
        message: `cannot run sh in its container ${this.commands.containerOf(holder)}`,
        isOfSetup: true,
      };
      if (isCutOff(answer) || ++tries < SHELL_TRIES) return [problem];
      const fix = 'pass --image with an image that has a shell and a client for the server';
      throw new StepEnded('not-finished', {
        ...problem,
        fix,
        output: { title: 'kubectl printed', text: answer.stderr },
      });
    });
  }

  private async write(run: StepRun, holder: DataHolder): Promise<string> {
    let written: string | undefined;
    await run.until(async () => {
      const { word, refusals } = await this.writeToAnyPod(run, holder);
      written = word;
      return refusals;
    });
    return written!;
  }

  /** Asks one pod after the other to store a word, until one does. */
  private async writeToAnyPod(run: StepRun, holder: DataHolder): Promise<{ word?: string; refusals: Problem[] }> {
    const refusals: Problem[] = [];
    for (const pod of holder.set.pods) {
      const word = this.commands.newWord();
      const answer = await this.commands.exec(run, holder, pod, shellCommand(this.plan.write, word));
      if ('object' in answer) return { refusals: [answer] };
      if (answer.exitCode === 0) {
        run.tell(`${pod.name} has accepted the word ${word}`);
        return { word, refusals: [] };
      }
      requireUsable('--write', pod, answer);
      const others = holder.set.pods.length > 1 ? ', and so does every other pod' : '';
      refusals.push({
        object: pod,
        message: `fails the command of --write${others}`,
        output: outputOf('--write', answer),
        isOfSetup: isCutOff(answer),
      });
    }
    return { refusals };
  }

  /** Returns the words that every pod has. */
  private async read(run: StepRun, holder: DataHolder, expected: ExpectedWords, step: string): Promise<StoredWord[]> {
    const readBack = new ReadBack(holder.set.pods, expected, this.commands.triedWords);
    const began = run.seconds;
    // A first reading cannot tell an allowed loss from a slow replica, or from a full page of results.
    if (this.plan.allowLostWrites) run.reserve(CATCH_UP_SECONDS);
    try {
      await run.until(async () => {
        if (this.plan.hard && readBack.needsPageTest) {
          const { word } = await this.writeToAnyPod(run, holder);
          if (word) readBack.beginPageTest({ word, step });
        }
        const problems = await this.readPods(run, holder, readBack);
        const hasSettled = run.seconds - readBack.changedAt >= CATCH_UP_SECONDS || run.secondsLeft <= 0;
        return this.plan.allowLostWrites && hasSettled && readBack.lacksOnlyAllowedWrites ? [] : problems;
      });
    } finally {
      countLosses(run, readBack.missingWords);
    }
    run.notes.push(...catchUpNotes(readBack, began));
    const lost = new Set(readBack.missingWords.onNoPod);
    if (lost.size > 0) run.notes.push(lossNote(readBack.missingWords));
    return readBack.words.filter((word) => !lost.has(word));
  }

  private async readPods(run: StepRun, holder: DataHolder, readBack: ReadBack): Promise<Problem[]> {
    const waiting: Problem[] = [];
    const read = async (pod: ObjectName) => {
      const answer = await this.commands.exec(run, holder, pod, shellCommand(this.plan.read));
      if ('object' in answer) waiting.push(answer);
      else if (!readBack.add(pod, answer, run.seconds)) requireUsable('--read', pod, answer);
    };
    const { unproven } = readBack;
    for (const pod of unproven) await read(pod);
    // A pod that had every word may since have copied the data of one that lacks some.
    if (readBack.missingWords.podsDiffer) {
      for (const pod of holder.set.pods.filter((each) => !unproven.includes(each))) await read(pod);
    }
    return [...waiting, ...readBack.problems];
  }
}

function countLosses(run: StepRun, { lost }: MissingWords): void {
  if (run.writes === undefined || lost === undefined) return;
  const { lost: ofOtherHolders = 0 } = run.writes;
  run.writes = { ...run.writes, lost: ofOtherHolders + lost.during.length, lostOlder: lost.older.length };
}

function catchUpNotes({ lastToCatchUp }: ReadBack, began: number): string[] {
  if (lastToCatchUp === undefined || lastToCatchUp.at - began <= CATCH_UP_SECONDS) return [];
  const seconds = Math.round(lastToCatchUp.at - began);
  return [`${lastToCatchUp.pod.name} was ready, but needed ${seconds} seconds to catch up with the accepted words.`];
}

function lossNote({ onNoPod: lost, staleFirstPod }: MissingWords): string {
  const acceptors = enumerated([...new Set(lost.flatMap(({ acceptedBy }) => acceptedBy ?? []))].sort());
  const loss = `The server lost ${counted(lost.length, 'write')} that ${acceptors} had acknowledged.`;
  return staleFirstPod ? `${loss} ${staleFirstPod}.` : loss;
}

function requireUsable(option: string, object: ObjectName, answer: Answer): void {
  const fault = faultOfCommand(option, answer);
  if (fault) throw new StepEnded('not-finished', { object, ...fault, output: outputOf(option, answer) });
}
