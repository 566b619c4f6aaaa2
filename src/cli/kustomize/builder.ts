import { availableParallelism } from 'os';
import { type BuildableTree, DiskTree } from './disk-tree';
import { explainIgnoredInputs } from './ignored-inputs';
import { type BuildArguments, DEFAULT_BUILD_SECONDS } from './options';
import { type Limits, type Program, findProgram, runBuild } from './program';
import { type Extent, TemporaryCopies } from './temporary-copies';
import { type Outcome, isNotBuiltReason } from '../../check/engine/kustomize/builds';
import { valuesOf } from '../../check/engine/kustomize/documents';
import { failureOf, faultOf, withoutLogFormat } from '../../check/engine/kustomize/failure';
import { type Kustomization, isComponent, yamlFilesOf } from '../../check/engine/kustomize/kustomization';
import {
  COMPONENT,
  type NotBuiltReason,
  TURNED_OFF,
  reasonNotToBuild,
  hugeAliasesIn,
} from '../../check/engine/kustomize/not-built';
import { attempt } from '../process/attempt';
import { withChildCleanup } from '../process/child-programs';
import { requireMemory } from '../process/memory';
import type { Progress } from '../process/progress';
import { UsageError } from '../process/usage-error';

const MIB = 1024 * 1024;
const LARGEST_OUTPUT = 64 * MIB;
/** Each build may need a few hundred megabytes. */
const MOST_AT_ONCE = 8;
/** The longest delay of a timer is about 24 days. */
const MOST_SECONDS = 86_400;
const NO_PROGRAM: NotBuiltReason = { cause: 'no-program', reason: 'neither kustomize nor kubectl is on the PATH' };

/** A kustomization to build, and the tree that has its files. */
export interface Job {
  readonly top: Kustomization;
  readonly tree: BuildableTree;
  /** Whether the tool that applies it builds an empty kustomization, which Kustomize itself refuses. */
  readonly mayBeEmpty?: boolean;
}

/** Builds kustomizations with the real program, unless that is unsafe or impossible. */
export class Builder {
  private readonly limits: Limits;
  private readonly outputs: string[] = [];

  /** @throws UsageError if the options are invalid */
  constructor(
    private readonly args: BuildArguments,
    private readonly progress?: Progress,
  ) {
    if (args.build === false && args.requireBuild) {
      throw new UsageError('--no-build and --require-build cannot be used together; pass only one of them');
    }
    const seconds = Number(args.buildTimeout ?? DEFAULT_BUILD_SECONDS);
    if (!(seconds > 0 && seconds <= MOST_SECONDS)) {
      throw new UsageError(
        `--build-timeout ${args.buildTimeout} is not a number of seconds up to a day; write for example 120`,
      );
    }
    this.limits = { seconds, bytes: LARGEST_OUTPUT, allowsExternal: args.allowExternal === true };
  }

  /** The files on disk that the kustomizations at these paths may use. */
  diskTree(paths: readonly string[]): DiskTree {
    return new DiskTree(this.limits.allowsExternal ? [] : paths.filter((path) => path !== '-'));
  }

  /** Returns the outcome of each job, in the same order. */
  async build(jobs: readonly Job[]): Promise<Outcome[]> {
    if (jobs.length === 0) return [];
    const program = findProgram();
    const copies = new TemporaryCopies(this.limits.allowsExternal);
    const outcomes: Outcome[] = [];
    // All workers take their jobs from the one iterator.
    const queue = jobs.entries();
    const work = async (): Promise<void> => {
      for (const [index, job] of queue) {
        this.progress?.show(`building ${index + 1} of ${jobs.length}: ${job.top.folder}`);
        outcomes[index] = await this.outcomeOf(job, program, copies);
      }
    };
    const workers = Math.min(availableParallelism(), MOST_AT_ONCE);
    await withChildCleanup(
      () => Promise.all(Array.from({ length: workers }, work)),
      () => copies.remove(),
    );
    requireMemory(this.outputs);
    return outcomes;
  }

  private async outcomeOf(job: Job, program: Program | undefined, copies: TemporaryCopies): Promise<Outcome> {
    const notBuiltReason = this.whyNotBuildable(job.top);
    if (program === undefined) return notBuiltReason ?? NO_PROGRAM;
    if (notBuiltReason === undefined) return this.run(program, job, copies, 'whole');
    if (notBuiltReason.cause !== 'unknown-files' || !mayHaveSyntaxError(job.top)) return notBuiltReason;
    const trial = await this.run(program, job, copies, 'syntax');
    return isNotBuiltReason(trial) && trial.fault?.kind === 'syntax' ? trial : notBuiltReason;
  }

  private whyNotBuildable(top: Kustomization): NotBuiltReason | undefined {
    if (isComponent(top)) return COMPONENT;
    return this.args.build === false ? TURNED_OFF : reasonNotToBuild(top, this.limits.allowsExternal);
  }

  private async run(program: Program, job: Job, copies: TemporaryCopies, extent: Extent): Promise<Outcome> {
    const { value: prepared, problem } = attempt(() => copies.prepare(job.top, job.tree, extent));
    if (prepared === undefined) {
      return { cause: 'interrupted', reason: `temporary files cannot be written (${problem})` };
    }
    if (prepared === 'too-large') return { cause: prepared, reason: 'the files are too large for the temporary copy' };
    const run = await runBuild(program, prepared.directory, this.limits);
    switch (run.end) {
      case 'done':
        this.outputs.push(run.output);
        return { text: run.output, sourceOf: prepared.sourceOf };
      case 'failed':
        return outcomeOfFailure(job, withoutLogFormat(run.message));
      case 'interrupted':
        return { cause: run.end, reason: 'the program could not be started, or was killed' };
      case 'too-slow':
        return { cause: run.end, reason: `the build did not finish within ${this.limits.seconds} s` };
      case 'too-large':
        return { cause: run.end, reason: `the build prints more than ${LARGEST_OUTPUT / MIB} MiB` };
    }
  }
}

/** A file that we cannot parse is probably broken, but only Kustomize's own parser can prove that. */
function mayHaveSyntaxError(top: Kustomization): boolean {
  return hugeAliasesIn(top) === undefined && yamlFilesOf(top).some(({ text }) => valuesOf(text) === undefined);
}

function outcomeOfFailure({ top, mayBeEmpty }: Job, message: string): Outcome {
  const notBuiltReason = failureOf(top, message);
  const fault = notBuiltReason.cause === 'failed' ? faultOf(top, message) : undefined;
  if (fault?.kind === 'missing') return { ...notBuiltReason, ...explainIgnoredInputs(top), fault };
  return mayBeEmpty && fault?.kind === 'empty' ? { text: '', sourceOf: () => undefined } : { ...notBuiltReason, fault };
}
