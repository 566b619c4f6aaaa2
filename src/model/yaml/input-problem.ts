import { type Message, type SafeWording, explained } from '../../text/message';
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
  /** Without this, a report that hides values gives only the title of the rule. */
  readonly safe?: SafeWording;
  /** Set if the problem prevents an object from being read, although the other objects can be checked. */
  readonly hidesObject?: boolean;
  /** For a file that is not text because it is encrypted, the command that decrypts it. */
  readonly decryption?: string;
}

/** Marks a problem whose message and fix contain no text of the input. */
export function markedAsFreeOfInput(problem: InputProblem): InputProblem {
  return { ...problem, safe: { message: problem.message, fix: problem.fix } };
}

/** The words of a syntax error. `what` may quote the input if `safeWhat` says the same without doing so. */
export interface SyntaxWords {
  readonly what: string;
  readonly safeWhat?: string;
  /** It must not quote the input. */
  readonly fix: string;
}

export function syntaxProblem(offset: number, { what, safeWhat = what, fix }: SyntaxWords): InputProblem {
  const [message, safeMessage] = [what, safeWhat].map((each) => explained(each, 'kubectl rejects the whole file'));
  return { id: 'yaml-syntax', offset, message, fix, safe: { message: safeMessage, fix } };
}

/** Stops the reading of one document. */
export class Unreadable extends Error {
  constructor(readonly problem: InputProblem) {
    super(String(problem.message));
  }
}
