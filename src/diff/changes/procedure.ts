import type { DiffId } from './catalogue';
import type { InBuilds } from './change';

/** A condition that must be true before the first step of a procedure. */
export interface Precondition {
  readonly what: string;
  /** A shell command that checks the condition; undefined if no command can check it. */
  readonly command?: string;
  /** The command's last line of output if the condition is true; undefined if the user must assess the output. */
  readonly prints?: string;
}

/** A shell command, and a check that it has succeeded. */
export interface Step {
  readonly what: string;
  readonly command: string;
  /** A read-only command that verifies the step. It may wait for the step to take effect. */
  readonly check: string;
  /** The last line that the check prints when all went well. */
  readonly prints: string;
}

/** Steps that update a StatefulSet and keep its data. e2e/linter/oracle runs each kind of procedure and its rollback. */
export interface ManualSteps {
  /** The rule ids of the changes that need these steps. */
  readonly ruleIds: readonly DiffId[];
  readonly before: readonly Precondition[];
  readonly steps: readonly Step[];
  /** The rollback, which works after any step. Empty if the rollback is the procedure for the opposite change. */
  readonly back: readonly Step[];
  /** Set if the steps keep the PVCs of removed pods, but do nothing to keep their data available. */
  readonly leavesDataBehind?: boolean;
  /** If set, all that the steps take from the manifests, apart from numbers and from the names of objects. */
  readonly quoted?: readonly string[];
  /** The names of the PVCs that leave the manifests, and that the steps keep from being pruned. */
  readonly keptClaims?: readonly string[];
}

/** Manual steps, with the StatefulSet that they are for. */
export interface Procedure extends ManualSteps, InBuilds {
  readonly namespace: string;
  readonly name: string;
}
