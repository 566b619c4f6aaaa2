import type { FinishedCase } from '../../harness/slow-test';

/** Identifies a case by its subject and by what is done to it. */
export interface Named {
  /** The name of the case, for `--only`. */
  readonly name: string;
  readonly subject: string;
  readonly what: string;
}

/** Its `seen` is the state at the end, such as `claims kept, pods kept`. */
export type Result = Named & FinishedCase;

/** @param wrong each difference from the expected outcome */
export function result({ name, subject, what }: Named, seen: string, wrong: readonly string[]): Result {
  return { name, subject, what, seen, passed: wrong.length === 0, ...(wrong.length > 0 && { why: wrong.join('; ') }) };
}

/** The result of a case that ended with an error. */
export function failed(named: Named, error: Error): Result {
  return result(named, '-', [error.message]);
}
