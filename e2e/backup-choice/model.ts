/**
 * What a bucket should tell a server that has no data. The model knows what has really happened, and never reads the
 * name of a file.
 */

/** The life of some data, from an empty start or from a user's choice of other data. A restore continues a history. */
export class History {
  /**
   * @param database shared by all histories that descend from one empty start
   * @param start the backup that the user has chosen, if it is in the server's folder
   */
  public constructor(
    public readonly database: symbol,
    public readonly start?: Backup,
  ) {}
}

export interface Backup {
  readonly kind: 'backup';
  readonly cluster: string;
  readonly history: History;
  readonly content: string;
  /** Set when the backup arrives in the bucket. */
  file?: string;
}

/** A user has replaced the data with a backup, with the data of `restoreFrom`, or with data that was set aside. */
export interface Choice {
  readonly kind: 'choice';
  readonly cluster: string;
  readonly history: History;
  /** For an undo, the rollback that had set the data aside. */
  readonly undoes?: Choice;
}

/** A server has restored the newest backup by itself. */
export interface Restore {
  readonly kind: 'restore';
  readonly cluster: string;
  readonly history: History;
  readonly backup: Backup;
}

export type Event = Backup | Choice | Restore;
type Write = Backup | Choice;

/** What a server does when it has no data. */
export type Expectation =
  | { readonly does: 'start empty' }
  | { readonly does: 'restore'; readonly history: History; readonly backup: Backup }
  | { readonly does: 'wait'; readonly because: 'histories compete' | 'the data has no backup' };

export class BucketModel {
  /** All events in the order in which they happened. A backup happens when its dump is made. */
  private readonly events: Event[] = [];
  private readonly noted = new Set<Event>();

  /** @param hasFile whether the server's folder has this file now */
  public constructor(private readonly hasFile: (file: string) => boolean) {}

  public add<T extends Event>(event: T): T {
    this.events.push(event);
    return event;
  }

  /** Records that the server has had its chance to tell the bucket about this event. */
  public noteReached(event: Choice | Restore): void {
    this.noted.add(event);
  }

  /** The backups that are in the bucket, the oldest first. */
  public get backups(): Backup[] {
    return this.known.filter((event) => event.kind === 'backup');
  }

  /** What `restoreNewest()` must do in this cluster. */
  public expectation(cluster: string): Expectation {
    const writes = this.known.filter(isWrite);
    const last = writes.at(-1);
    if (!last) return { does: 'start empty' };
    const isOvertaken = last.cluster !== cluster && writes.some((write) => write.cluster === cluster);
    if (isOvertaken || this.isContested(this.known)) return { does: 'wait', because: 'histories compete' };
    return this.continuation(this.known);
  }

  /** The newest backup of each history that a user has left, and of the last history. */
  public get irreplaceable(): Backup[] {
    const histories = new Set(this.known.filter(isWrite).map(({ history }) => history));
    return [...histories].flatMap((history) => this.newestOf(history) ?? []);
  }

  /** The events that the bucket shows. */
  private get known(): Event[] {
    return this.events.filter((event) => (event.kind === 'backup' ? this.exists(event) : this.noted.has(event)));
  }

  private exists({ file }: Backup): boolean {
    return file !== undefined && this.hasFile(file);
  }

  private newestOf(history: History, events: readonly Event[] = this.known): Backup | undefined {
    const own = events.filter((event) => event.kind === 'backup').filter((backup) => backup.history === history);
    return own.at(-1) ?? this.startOf(history);
  }

  private startOf({ start }: History): Backup | undefined {
    return start && this.exists(start) ? start : undefined;
  }

  /** The last history among these events, with its newest backup. */
  private continuation(events: readonly Event[]): Expectation {
    const last = events.filter(isWrite).at(-1);
    const undone = last?.kind === 'choice' ? last.undoes : undefined;
    const relevant = undone ? before(undone, events) : events;
    // A server that has started empty and made no backup is unknown to the bucket, also after a return to its data.
    if (undone && !relevant.some(({ history }) => history === last!.history)) return this.continuation(relevant);
    const backup = last && this.newestOf(last.history, relevant);
    if (!backup) return { does: 'wait', because: 'the data has no backup' };
    return { does: 'restore', history: last.history, backup };
  }

  /** Whether two databases or two clusters have written since the user last said which data is the right one. */
  private isContested(events: readonly Event[]): boolean {
    const writes = sinceLastChoice(events);
    const backups = writes.flatMap((write) => {
      if (write.kind === 'backup') return write;
      return write.undoes ? [] : (this.startOf(write.history) ?? []);
    });
    if (new Set(backups.map(({ history }) => history.database)).size > 1) return true;
    // A new choice may ignore what other clusters have written. An undo takes that choice back.
    const continuations = writes.flatMap((write): Write[] => {
      if (write.kind === 'backup') return [write];
      return write.undoes ? [write.undoes, write] : [];
    });
    return continuations.some((write) => this.ignoresOtherCluster(write, events));
  }

  /** Whether the bucket shows that another cluster has written something that this write does not build on. */
  private ignoresOtherCluster(write: Write, events: readonly Event[]): boolean {
    const earlier = before(write, events);
    const previous = earlier.filter(isWrite).at(-1);
    if (!previous || previous.cluster === write.cluster) return false;
    const own = earlier.filter(({ cluster }) => cluster === write.cluster).at(-1);
    if (own?.kind !== 'restore') return own !== undefined;
    // A cluster that has restored a backup builds on all that was written until then, except for newer backups.
    const isAfter = (event: Event) => this.events.indexOf(previous) > this.events.indexOf(event);
    return isAfter(own) || (previous.kind === 'backup' && isAfter(own.backup));
  }
}

function isWrite(event: Event): event is Write {
  return event.kind !== 'restore';
}

function before(event: Event, events: readonly Event[]): Event[] {
  return events.slice(0, Math.max(0, events.indexOf(event)));
}

/** The last choice and the writes after it. An undo is no new choice: it continues from where its rollback began. */
function sinceLastChoice(events: readonly Event[]): Write[] {
  const writes = events.filter(isWrite);
  const choice = writes.filter((write) => write.kind === 'choice').at(-1);
  if (!choice) return writes;
  const resumed = choice.undoes ? sinceLastChoice(before(choice.undoes, events)) : [];
  return [...resumed, ...writes.slice(writes.indexOf(choice))];
}
