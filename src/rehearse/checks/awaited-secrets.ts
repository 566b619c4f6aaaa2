import { type Problem, liveObject } from './live';
import { hasCondition } from '../../model/objects/conditions';
import type { ObjectSet } from '../../model/objects/object-set';
import { type AwaitedSecret, isSatisfied, wayToSupply } from '../plan/missing-objects';

/** The Secrets that pods need, and that no Job has created yet. */
export function absentSecrets(awaited: readonly AwaitedSecret[], live: ObjectSet): Problem[] {
  return awaited
    .filter((secret) => !isSatisfied(secret, live))
    .map((secret) => ({
      object: secret,
      message: `is needed by ${secret.users[0]}, but no Job has created it with the keys that the pods need`,
      fix: wayToSupply(secret),
      isOfSetup: true,
    }));
}

export function haveJobsEnded({ jobs }: AwaitedSecret, live: ObjectSet): boolean {
  return jobs.every((job) => hasCondition(liveObject(live, job), 'Complete'));
}
