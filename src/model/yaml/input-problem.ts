import type { Message } from '../../text/message';
import type { Subjects } from '../values/subjects';

/** A problem found while reading an input file, before any rule runs. */
export interface InputProblem {
  /** The rule id of the resulting finding: see `input-rules.ts`. */
  readonly id: string;
  /** What was read and what happens when it is applied. */
  readonly message: Message;
  /** What to write instead. */
  readonly fix: string;
  /** The offset of the problem in the input; absent if it concerns the whole input. */
  readonly offset?: number;
  readonly subjects?: Subjects;
  /** Set if the problem prevents an object from being read, although the other objects can be checked. */
  readonly hidesObject?: boolean;
}

/** Stops the reading of one document. */
export class Unreadable extends Error {
  constructor(readonly problem: InputProblem) {
    super(String(problem.message));
  }
}
