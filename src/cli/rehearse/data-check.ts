import { randomBytes } from 'crypto';
import { StepEnded, type StepRun } from './step-run';
import { type Problem, liveObject } from '../../rehearse/checks/live';
import {
  type Answer,
  EPHEMERAL_CONTAINER,
  type StoredWord,
  answerOf,
  ephemeralContainer,
  ephemeralState,
  faultOfCommand,
  missingWords,
  outputOf,
  shellCommand,
  wordOf,
} from '../../rehearse/checks/words';
import type { ObjectName } from '../../rehearse/names';
import type { DataHolder, DataPlan } from '../../rehearse/plan/data-plan';

const WORD_LENGTH = 12;
/** A command that hangs must leave time for another try. */
const COMMAND_SECONDS = 30;
/** A container that is just restarting cannot run a shell either, so one failure proves nothing. */
const SHELL_TRIES = 3;

/** Writes a word after each step, and makes sure that every pod prints all words so far. */
export class DataCheck {
  private readonly wordsOf = new Map<DataHolder, readonly StoredWord[]>();

  constructor(private readonly plan: DataPlan) {}

  /** Returns how many words each of the holders has. */
  async run(run: StepRun, holders: readonly DataHolder[], step: string): Promise<number> {
    const [[original]] = this.plan.holders;
    for (const holder of holders) {
      if (!this.wordsOf.has(holder)) await this.whenShellRuns(run, holder);
      // After an update, the server and its copy begin with the words from before it.
      const earlier = this.wordsOf.get(holder) ?? this.wordsOf.get(original) ?? [];
      this.wordsOf.set(holder, [...earlier, { word: await this.write(run, holder), step }]);
      await this.read(run, holder);
    }
    return this.wordsOf.get(holders[0])!.length;
  }

  private async whenShellRuns(run: StepRun, holder: DataHolder): Promise<void> {
    const [pod] = holder.set.pods;
    let tries = 0;
    await run.until(async () => {
      const answer = await this.exec(run, holder, pod, shellCommand('true'));
      if ('object' in answer) return [answer];
      if (answer.hasStarted) return [];
      const problem = { object: pod, message: `cannot run sh in its container ${this.containerOf(holder)}` };
      if (answer.exitCode === undefined || ++tries < SHELL_TRIES) return [problem];
      const fix = 'pass --image with an image that has a shell and a client for the server';
      throw new StepEnded('not-finished', {
        ...problem,
        fix,
        output: { title: 'kubectl printed', text: answer.stderr },
      });
    });
  }

  /** Each try has a new word, because a write that has failed may still have stored its word. */
  private async write(run: StepRun, holder: DataHolder): Promise<string> {
    let word = '';
    await run.until(async () => {
      const refusals: Problem[] = [];
      for (const pod of holder.set.pods) {
        word = wordOf(randomBytes(WORD_LENGTH));
        const answer = await this.exec(run, holder, pod, shellCommand(this.plan.write, word));
        if ('object' in answer) return [answer];
        if (answer.exitCode === 0) {
          run.tell(`${pod.name} has accepted the word ${word}`);
          return [];
        }
        requireUsable('--write', pod, answer);
        const others = holder.set.pods.length > 1 ? ', and so does every other pod' : '';
        refusals.push({
          object: pod,
          message: `fails the command of --write${others}`,
          output: outputOf('--write', answer),
        });
      }
      return refusals;
    });
    return word;
  }

  private async read(run: StepRun, holder: DataHolder): Promise<void> {
    const unproven = new Set(holder.set.pods);
    await run.until(async () => {
      const problems: Problem[] = [];
      for (const pod of unproven) {
        const problem = await this.readFrom(run, holder, pod);
        if (problem) problems.push(problem);
        else unproven.delete(pod);
      }
      return problems;
    });
  }

  private async readFrom(run: StepRun, holder: DataHolder, pod: ObjectName): Promise<Problem | undefined> {
    const answer = await this.exec(run, holder, pod, shellCommand(this.plan.read));
    if ('object' in answer) return answer;
    const missing = missingWords(pod, this.wordsOf.get(holder)!, answer);
    if (missing) requireUsable('--read', pod, answer);
    return missing;
  }

  /** Returns a problem while the container for the commands is not running yet. */
  private async exec(run: StepRun, holder: DataHolder, pod: ObjectName, command: string[]): Promise<Answer | Problem> {
    const waiting = await this.prepareContainer(run, holder, pod);
    return waiting ?? answerOf(await run.cluster.exec(pod, this.containerOf(holder), command, COMMAND_SECONDS));
  }

  private async prepareContainer(run: StepRun, holder: DataHolder, object: ObjectName): Promise<Problem | undefined> {
    const { image } = this.plan;
    if (image === undefined) return undefined;
    const pod = liveObject(run.live, object);
    if (pod === undefined) return { object, message: 'is gone' };
    const state = ephemeralState(pod);
    if (state === 'unusable') {
      const fix = 'pass --image with an image that the cluster can pull, and that has sh and sleep';
      throw new StepEnded('not-finished', { object, message: `cannot run an ephemeral container of ${image}`, fix });
    }
    if (state === 'absent') {
      await run.cluster.addEphemeralContainer(pod, ephemeralContainer(pod, holder.container.name, image));
    }
    return state && { object, message: 'is starting the ephemeral container for the commands' };
  }

  private containerOf({ container }: DataHolder): string {
    return this.plan.image === undefined ? container.name : EPHEMERAL_CONTAINER;
  }
}

function requireUsable(option: string, object: ObjectName, answer: Answer): void {
  const fault = faultOfCommand(option, answer);
  if (fault) throw new StepEnded('not-finished', { object, ...fault, output: outputOf(option, answer) });
}
