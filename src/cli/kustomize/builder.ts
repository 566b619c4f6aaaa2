import { availableParallelism } from 'os';
import { type BuildableTree, DiskTree } from './disk-tree';
import { type BuildArguments, DEFAULT_BUILD_SECONDS } from './options';
import { type Limits, type Program, findProgram, runBuild } from './program';
import { TemporaryCopies } from './temporary-copies';
import type { Outcome } from '../../check/engine/kustomize/builds';
import { failureOf } from '../../check/engine/kustomize/failure';
import { type Kustomization, isComponent } from '../../check/engine/kustomize/kustomization';
import { COMPONENT, type Hindrance, TURNED_OFF, hindranceIn } from '../../check/engine/kustomize/not-built';
import { attempt } from '../attempt';
import { leavingNoProgram } from '../child-programs';
import { requireMemory } from '../memory';
import type { Progress } from '../progress';
import { UsageError } from '../usage-error';

const MIB = 1024 * 1024;
const LARGEST_OUTPUT = 64 * MIB;
/** Each build may need a few hundred megabytes. */
const MOST_AT_ONCE = 8;
/** The longest delay of a timer is about 24 days. */
const MOST_SECONDS = 86_400;
const NO_PROGRAM: Hindrance = { cause: 'no-program', reason: 'neither kustomize nor kubectl is on the PATH' };

/** A kustomization to build, and the tree that has its files. */
export interface Job {
  readonly top: Kustomization;
  readonly tree: BuildableTree;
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
        outcomes[index] = this.hindranceOf(job.top) ?? (program ? await this.run(program, job, copies) : NO_PROGRAM);
      }
    };
    const workers = Math.min(availableParallelism(), MOST_AT_ONCE);
    await leavingNoProgram(
      () => Promise.all(Array.from({ length: workers }, work)),
      () => copies.remove(),
    );
    requireMemory(this.outputs);
    return outcomes;
  }

  private hindranceOf(top: Kustomization): Hindrance | undefined {
    if (isComponent(top)) return COMPONENT;
    return this.args.build === false ? TURNED_OFF : hindranceIn(top, this.limits.allowsExternal);
  }

  private async run(program: Program, { top, tree }: Job, copies: TemporaryCopies): Promise<Outcome> {
    const { value: prepared, problem } = attempt(() => copies.prepare(top, tree));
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
        return failureOf(top, run.message);
      case 'interrupted':
        return { cause: run.end, reason: 'the program could not be started, or was killed' };
      case 'too-slow':
        return { cause: run.end, reason: `the build did not finish within ${this.limits.seconds} s` };
      case 'too-large':
        return { cause: run.end, reason: `the build prints more than ${LARGEST_OUTPUT / MIB} MiB` };
    }
  }
}
