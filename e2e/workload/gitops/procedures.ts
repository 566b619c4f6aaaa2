import { App, Controller } from './controller';
import { failed, Named, Result, result } from './result';
import { Tool } from './tools';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { Case, untracked } from '../../linter/procedures/cases';
import { Shell } from '../../linter/procedures/shell';
import { Delivery, Trial } from '../../linter/procedures/trial';

export function procedureNamed({ name, what }: Case): Named {
  return { name: `procedure-${name}`, subject: 'procedure', what };
}

/**
 * Runs the manual steps that `diff` prints, in the guide's order: pause, merge, run the steps, resume. Then it does the
 * same for the rollback.
 */
export async function runProcedure(
  plane: ControlPlane,
  tool: Tool,
  controller: Controller,
  each: Case,
): Promise<Result> {
  try {
    const trial = (what: Case) => new Trial(plane, what, (shell) => new ByGitOps(tool, controller, each.name, shell));
    const isStopped = tool.tracksByLabel && (await trial(each).isStoppedByTracking());
    const seen = isStopped
      ? `stops at its conditions; if untracked: ${await trial(untracked(each)).run()}`
      : await trial(each).run();
    return result(procedureNamed(each), seen, []);
  } catch (error) {
    return failed(procedureNamed(each), error as Error);
  }
}

class ByGitOps implements Delivery {
  /** Empty for Argo CD 3, which needs no tracking setting, and for Flux, which runs without Argo CD. */
  public readonly tracking = '';
  private app!: App;

  public constructor(
    private readonly tool: Tool,
    private readonly controller: Controller,
    private readonly name: string,
    private readonly shell: Shell,
  ) {}

  public async install(objects: readonly KubernetesObject[]): Promise<void> {
    this.app = await this.controller.create(this.name, objects);
    await this.app.whenSettled();
  }

  public async pause(): Promise<void> {
    await this.shell.succeed(this.tool.pause(this.name));
    await this.app.refresh();
  }

  public merge(objects: readonly KubernetesObject[]): Promise<void> {
    return this.app.commit(objects);
  }

  public async afterStep(): Promise<void> {
    await this.app.refresh();
  }

  public async resume(): Promise<void> {
    await this.shell.succeed(this.tool.resume(this.name));
    await this.app.whenSettled();
  }
}
