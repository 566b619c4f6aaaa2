/** What must hold before the first step. */
export interface Precondition {
  readonly what: string;
  /** How it is seen; undefined where no command can tell. */
  readonly command?: string;
  /** The last line that the command prints where it holds; undefined where somebody has to judge it. */
  readonly prints?: string;
}

/** A command for a shell, and how its success is seen. */
export interface Step {
  readonly what: string;
  readonly command: string;
  /** A command to look with, which may wait. */
  readonly check: string;
  /** The last line that the check prints when all went well. */
  readonly prints: string;
}

/** A way from the old set to the new one that keeps its data. The oracle runs each kind of it, there and back. */
export interface ManualSteps {
  /** The changes that need it. */
  readonly ruleIds: readonly string[];
  readonly before: readonly Precondition[];
  readonly steps: readonly Step[];
  /** From whichever step. Empty where the way back is the procedure for the opposite change. */
  readonly back: readonly Step[];
}

/** Manual steps, with the StatefulSet that they are for. */
export interface Procedure extends ManualSteps {
  readonly namespace: string;
  readonly name: string;
}
