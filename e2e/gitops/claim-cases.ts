import { DeliveredSet } from './delivered-set';
import { Fate } from './fate';
import { Named, Result, result } from './result';

/** What has become of the objects that a set has made. */
export interface Seen {
  readonly claims: Fate;
  readonly pods: Fate;
}

/** Pods are promised something where the set is there at the end. */
export type Promised = Pick<Seen, 'claims'> & Partial<Seen>;

/** Something that happens to a set under GitOps. */
export interface Happening {
  readonly id: string;
  readonly what: string;
  readonly act: (fixture: DeliveredSet) => Promise<void>;
  /** Of the set with `untracked: true`. */
  readonly untracked: Promised;
}

/** One set to which it happens; its namespace and its Application have the name of the case too. */
export interface ClaimCase extends Named {
  readonly happening: Happening;
  readonly untracked: boolean;
  readonly promised: Promised;
}

export const HAPPENINGS: readonly Happening[] = [
  {
    id: 'orphan',
    what: 'StatefulSet is recreated with `--cascade=orphan`',
    act: (fixture) => fixture.orphan(),
    // They go on, and the new set takes them.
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

/** Each happening twice. Under label tracking the set without `untracked` must lose its claims, or the other one shows nothing. */
export function claimCases(tracksByLabel: boolean): ClaimCase[] {
  return HAPPENINGS.flatMap((happening): ClaimCase[] => {
    const { id, what, untracked: kept } = happening;
    return [
      {
        name: `${id}-default`,
        subject: 'default',
        what,
        happening,
        untracked: false,
        promised: tracksByLabel ? { claims: 'deleted' } : kept,
      },
      { name: `${id}-untracked`, subject: 'untracked: true', what, happening, untracked: true, promised: kept },
    ];
  });
}

/** Holds what has become of claims and pods against what is promised. */
export function judged(each: ClaimCase, seen: Seen): Result {
  const wrong = (['claims', 'pods'] as const).filter((kind) => (each.promised[kind] ?? seen[kind]) !== seen[kind]);
  return result(
    each,
    `claims ${seen.claims}, pods ${seen.pods}`,
    wrong.map((kind) => `${kind} are ${seen[kind]}, and not ${each.promised[kind]}`),
  );
}
