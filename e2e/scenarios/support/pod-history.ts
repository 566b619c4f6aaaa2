import { Pod, podOf } from './pod';
import { Change, Follow } from '../../harness/control-plane/follow';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { waitFor } from '../../harness/process/wait';
import { Context } from '../runner/context';

/** Seconds by which a watch may be late on a busy machine. */
const LIMIT = 30;

export type Happened = 'created' | 'ready' | 'ending' | 'deleted';

/** Records the events of a StatefulSet's pods, in the order in which the API server reports them. */
export class PodHistory {
  /**
   * Starts a watch, which stops at the latest when the scenario ends.
   *
   * @param set name of the StatefulSet
   * @param endings whether to record an event such as `ending 0` when a pod starts to terminate
   */
  public static async start(
    context: Pick<Context, 'client' | 'path' | 'atEnd'>,
    set: string,
    endings = false,
  ): Promise<PodHistory> {
    const history = new PodHistory(set, endings);
    context.atEnd(async () => history.stop());
    history.follow = await Follow.start(context.client, context.path('pods'), (object, change) =>
      history.see(object, change),
    );
    // The watch first reports the existing pods, which are not new events.
    history.events.length = 0;
    return history;
  }

  /** For example `created 0`, `ready 0`. */
  public readonly events: string[] = [];
  private readonly wereReady = new Set<string>();
  private readonly wereEnding = new Set<string>();
  private follow?: Follow;

  private constructor(
    private readonly set: string,
    private readonly endings: boolean,
  ) {}

  /**
   * Waits for this number of events, and stops the watch. The wait is needed because a watch lags behind a GET.
   *
   * @throws an error that lists the events so far, if too few arrive in time
   */
  public async whenRecorded(events: number, seconds = LIMIT): Promise<readonly string[]> {
    await waitFor(`the watch to tell of ${events} events`, seconds, () => {
      if (this.events.length < events) throw new Error(this.events.join(', ') || 'no event');
      return true;
    });
    return this.stop();
  }

  public stop(): readonly string[] {
    this.follow?.stop();
    return this.events;
  }

  /** Records the events that one notification of the watch implies. */
  public see(object: KubernetesObject, change: Change): void {
    if (!object.metadata.ownerReferences?.some(({ kind, name }: any) => kind === 'StatefulSet' && name === this.set)) {
      return;
    }
    const pod = podOf(object);
    if (change === 'DELETED') return this.tell('deleted', pod);
    if (change === 'ADDED') this.tell('created', pod);
    if (this.endings && pod.ending && !this.wereEnding.has(pod.uid)) {
      this.wereEnding.add(pod.uid);
      this.tell('ending', pod);
    }
    if (!pod.ready || this.wereReady.has(pod.uid)) return;
    this.wereReady.add(pod.uid);
    this.tell('ready', pod);
  }

  private tell(happened: Happened, { ordinal }: Pod): void {
    this.events.push(`${happened} ${ordinal}`);
  }
}

/** The expected events if each pod is replaced only after the previous pod is ready. */
export function replacedInOrder(ordinals: readonly number[]): string[] {
  return ordinals.flatMap((ordinal) => [`deleted ${ordinal}`, `created ${ordinal}`, `ready ${ordinal}`]);
}
