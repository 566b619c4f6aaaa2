import { DeliveredSet } from './delivered-set';
import { Fate } from './fate';
import { Named, Result, result } from './result';

/** What has happened to the PVCs and pods of a StatefulSet. */
export interface Seen {
  readonly claims: Fate;
  readonly pods: Fate;
}

/** The expected outcome. It includes the pods only if the StatefulSet still exists at the end. */
export type Promised = Pick<Seen, 'claims'> & Partial<Seen>;

/** An event in the life of a StatefulSet that a GitOps tool manages. */
export interface Happening {
  readonly id: string;
  readonly what: string;
  readonly act: (fixture: DeliveredSet) => Promise<void>;
  /** The expected outcome for a StatefulSet with `untracked: true`. */
  readonly untracked: Promised;
}

/**
 * One event applied to one StatefulSet. The StatefulSet, its namespace and its Application are all named after the
 * case.
 */
export interface ClaimCase extends Named {
  readonly happening: Happening;
  /** The prop of the same name. */
  readonly untracked?: boolean;
  readonly promised: Promised;
}

export const HAPPENINGS: readonly Happening[] = [
  {
    id: 'orphan',
    what: 'StatefulSet is recreated with `--cascade=orphan`',
    act: (fixture) => fixture.orphan(),
    // The pods keep running, and the new StatefulSet adopts them.
    untracked: { claims: 'kept', pods: 'kept' },
  },
  {
    id: 'recreate',
    what: 'StatefulSet is recreated to change an immutable field',
    act: (fixture) => fixture.recreate(),
    untracked: { claims: 'kept', pods: 'kept' },
  },
  {
    id: 'out',
    what: 'StatefulSet is removed from git',
    act: (fixture) => fixture.takeOut(),
    untracked: { claims: 'kept' },
  },
  {
    id: 'application',
    what: 'app is deleted',
    act: (fixture) => fixture.deleteApplication(),
    untracked: { claims: 'kept' },
  },
];

/**
 * Each event runs with the defaults and with both values of `untracked`. Under label tracking, the StatefulSet with
 * `untracked: false` must lose its PVCs, or the other cases would prove nothing.
 */
export function claimCases(tracksByLabel: boolean): ClaimCase[] {
  return HAPPENINGS.flatMap((happening): ClaimCase[] => {
    const { id, what, untracked: kept } = happening;
    const event = { what, happening };
    return [
      {
        ...event,
        name: `${id}-tracked`,
        subject: 'untracked: false',
        untracked: false,
        promised: tracksByLabel ? { claims: 'deleted' } : kept,
      },
      { ...event, name: `${id}-untracked`, subject: 'untracked: true', untracked: true, promised: kept },
      // The pods have the label too, so Argo CD prunes them while they have no owner.
      { ...event, name: `${id}-default`, subject: 'default', promised: tracksByLabel ? { claims: 'kept' } : kept },
    ];
  });
}

/** Compares what has happened to the PVCs and pods with the expected outcome. */
export function judged(each: ClaimCase, seen: Seen): Result {
  const wrong = (['claims', 'pods'] as const).filter((kind) => (each.promised[kind] ?? seen[kind]) !== seen[kind]);
  return result(
    each,
    `claims ${seen.claims}, pods ${seen.pods}`,
    wrong.map((kind) => `${kind} are ${seen[kind]}, and not ${each.promised[kind]}`),
  );
}
