import { randomBytes } from 'crypto';
import { StepEnded, type StepRun } from './step-run';
import { WriteShell } from './write-shell';
import { type Json } from '../../model/values/json';
import { type Problem, containerStatuses, isStopping, liveObject } from '../../rehearse/checks/live';
import {
  type Answer,
  EPHEMERAL_CONTAINER,
  WORD_LENGTH,
  answerOf,
  ephemeralContainer,
  ephemeralState,
  wordOf,
  writeLoop,
} from '../../rehearse/checks/words';
import { type ObjectName } from '../../rehearse/names';
import type { DataHolder, DataPlan } from '../../rehearse/plan/data-plan';

/** A command that hangs must leave time for another try. */
const COMMAND_SECONDS = 30;
/** With `--hard`, the ephemeral container outlasts the signal to stop, so that it can write to a stopping server. */
const LINGER_SECONDS = 5;

/** Runs the user's commands in the server's container, or in an ephemeral container beside it. */
export class PodCommands {
  readonly triedWords = new Set<string>();

  constructor(private readonly plan: DataPlan) {}

  /** Each try needs a new word, because a write that has failed may still have stored its word. */
  newWord(): string {
    const word = wordOf(randomBytes(WORD_LENGTH));
    this.triedWords.add(word);
    return word;
  }

  containerOf({ container }: DataHolder): string {
    return this.plan.image === undefined ? container.name : EPHEMERAL_CONTAINER;
  }

  /** Returns a problem while the container for the commands is not running yet. */
  async exec(run: StepRun, holder: DataHolder, pod: ObjectName, command: string[]): Promise<Answer | Problem> {
    const waiting = await this.prepareContainer(run, holder, pod);
    return waiting ?? answerOf(await run.cluster.exec(pod, this.containerOf(holder), command, COMMAND_SECONDS));
  }

  /**
   * Returns nothing while the container for the commands is not running. The pod need not be ready.
   *
   * @param holders the versions that the pod may belong to, because an update can rename the container
   */
  async openWriteShell(
    run: StepRun,
    holders: readonly DataHolder[],
    name: ObjectName,
  ): Promise<WriteShell | undefined> {
    const pod = liveObject(run.live, name);
    const holder = pod && holders.find(({ container }) => isRunning(pod, container.name));
    if (!holder) return undefined;
    const state = this.plan.image === undefined ? undefined : ephemeralState(pod);
    if (state === 'absent' && !isStopping(pod)) await this.addContainer(run, holder, pod);
    if (state !== undefined) return undefined;
    const command = writeLoop(this.plan.write);
    return new WriteShell(
      (onLine) => run.cluster.startInteractive(name, this.containerOf(holder), command, onLine),
      COMMAND_SECONDS,
    );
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
    if (state === 'absent') await this.addContainer(run, holder, pod);
    return state && { object, message: 'is starting the ephemeral container for the commands' };
  }

  private addContainer({ cluster }: StepRun, { container }: DataHolder, pod: Json): Promise<void> {
    const linger = this.plan.hard ? LINGER_SECONDS : 0;
    return cluster.addEphemeralContainer(pod, ephemeralContainer(pod, container.name, this.plan.image!, linger));
  }
}

function isRunning(pod: Json, container: string): boolean {
  return containerStatuses(pod).some(({ name, state }) => name === container && state?.running);
}
