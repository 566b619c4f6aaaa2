import { mkdirSync, readdirSync, rmSync } from 'fs';
import { join } from 'path';
import { App as CdkApp, Yaml } from 'cdk8s';
import type { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import type { App, Controller } from '../controller';

export type Program = (app: CdkApp) => void;

/** Synthesizes one app and deploys it with a tool. */
export interface Pipeline {
  /** Deploys the program, which must succeed. */
  deploy(program: Program): Promise<void>;
  /** Tries to deploy the program, and returns the tool's error if it reports one. */
  attempt(program: Program): Promise<string | undefined>;
  /** Returns to the program that `deploy` was last called with. */
  rollBack(): Promise<void>;
  /** Deletes the app if it still exists. */
  deleteApp(): Promise<void>;
}

/** Runs a program with an empty output directory, and returns the objects that it has written. */
export function synthesize(program: Program, outdir: string): KubernetesObject[] {
  rmSync(outdir, { recursive: true, force: true });
  mkdirSync(outdir, { recursive: true });
  const app = new CdkApp({ outdir });
  program(app);
  app.synth();
  return readdirSync(outdir).flatMap((file) => Yaml.load(join(outdir, file)));
}

/** Under Argo CD and Flux, a deployment is a commit, and a rollback is its revert. */
export class GitOpsPipeline implements Pipeline {
  private app?: App;
  private committed?: Program;
  private deployed?: Program;

  public constructor(
    private readonly controller: Controller,
    private readonly name: string,
    private readonly outdir: string,
  ) {}

  public async deploy(program: Program): Promise<void> {
    const error = await this.attempt(program);
    // The tools also retry by themselves, for example after a conflict with a controller.
    const lastError = error && (await this.attempt(program));
    if (lastError !== undefined) throw new Error(`the deployment fails: ${lastError}`);
    this.deployed = program;
  }

  public async attempt(program: Program): Promise<string | undefined> {
    if (program !== this.committed) {
      const objects = synthesize(program, this.outdir);
      if (this.app) await this.app.commit(objects);
      else this.app = await this.controller.create(this.name, objects);
      this.committed = program;
    }
    return this.app!.sync();
  }

  /** Waits until the tool calls the app synced. */
  public whenSettled(): Promise<void> {
    return this.app!.whenSettled();
  }

  public rollBack(): Promise<void> {
    return this.deploy(this.deployed!);
  }

  public async deleteApp(): Promise<void> {
    await this.app?.delete();
    this.app = undefined;
    this.committed = undefined;
  }
}
