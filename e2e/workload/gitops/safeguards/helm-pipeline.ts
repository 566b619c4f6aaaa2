import { deepStrictEqual } from 'assert';
import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Pipeline, Program, synthesize } from './pipeline';
import type { ControlPlane } from '../../../harness/control-plane/control-plane';
import type { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { Shell } from '../../../linter/procedures/shell';
import { filledIn, pageBlock } from '../../../scenarios/servers/faults/page-commands';
import { HelmVersion, helmOf } from '../../adopt/helm-release';

const CURE = /Run '(kubectl .*?)' and try again/;
const MISSES_KEPT_OBJECT = /no \w+ with the name ".*" found/;

/** The release `shop` of the real Helm, run by a user who does what the messages and the manual say. */
export class HelmPipeline implements Pipeline {
  public readonly shell: Shell;
  /** The flags of each upgrade. */
  public flags: string[];
  /** The commands that the guard has printed. */
  public readonly cures: string[] = [];
  private deployed?: { readonly program: Program; readonly revision: number };

  public constructor(
    private readonly plane: ControlPlane,
    private readonly namespace: string,
    public readonly version: HelmVersion,
  ) {
    this.flags = version === 3 ? ['--take-ownership'] : ['--take-ownership', '--force-conflicts'];
    this.shell = new Shell(plane, plane.folder.file('releases', namespace));
    this.shell.define('helm', `'${helmOf(version)}' "$@"`);
    const chart = join(this.shell.folder, 'dist');
    mkdirSync(chart);
    writeFileSync(join(chart, 'Chart.yaml'), 'apiVersion: v2\nname: shop\nversion: 1.0.0\n');
  }

  public get automaticRollback(): string {
    return this.version === 3 ? '--atomic' : '--rollback-on-failure';
  }

  public synth(program: Program): KubernetesObject[] {
    return synthesize(program, join(this.shell.folder, 'dist', 'templates'));
  }

  public async deploy(program: Program): Promise<void> {
    const error = await this.attempt(program);
    if (error !== undefined) throw new Error(`the upgrade fails: ${error}`);
    this.deployed = { program, revision: Math.max(...(await this.revisions())) };
  }

  public async attempt(program: Program): Promise<string | undefined> {
    this.synth(program);
    const upgrade = `upgrade --install shop dist ${this.flags.join(' ')}`;
    const revisions = await this.revisions();
    const error = await this.helm(upgrade);
    const cure = CURE.exec(error ?? '')?.[1];
    if (cure === undefined) return error;
    deepStrictEqual(await this.revisions(), revisions, 'Helm has recorded a revision although the guard failed');
    this.cures.push(cure);
    await this.shell.succeed(cure);
    return this.helm(upgrade);
  }

  public async rollBack(): Promise<void> {
    const { program, revision } = this.deployed!;
    const error = await this.helm(`rollback shop ${revision}`);
    if (error === undefined) return;
    if (this.version !== 3 || !MISSES_KEPT_OBJECT.test(error)) throw new Error(`the rollback fails: ${error}`);
    // This is the way out that docs/reference/helm.md gives.
    await this.deploy(program);
  }

  /** Helm fails if the API server refuses a deletion. The user then tries again. */
  public async deleteApp(): Promise<void> {
    await this.helm('uninstall shop');
  }

  /** Runs Helm in the namespace of the release, and returns its error if it fails. */
  public async helm(args: string): Promise<string | undefined> {
    const { code, stderr } = await this.shell.run(`helm -n ${this.namespace} ${args}`);
    return code === 0 ? undefined : stderr;
  }

  /** @param page a path from docs/guides */
  public runPage(page: string, block: string): Promise<void> {
    const commands = filledIn(pageBlock(`../guides/${page}`, block), this.namespace, {});
    return this.shell.succeed(`set -e\n${this.version === 3 ? commands.replace(' --force-conflicts', '') : commands}`);
  }

  private async revisions(): Promise<number[]> {
    const records = `/api/v1/namespaces/${this.namespace}/secrets?labelSelector=owner%3Dhelm`;
    const { items } = await this.plane.client.get(records);
    return items.map(({ metadata }: KubernetesObject) => Number(metadata.labels.version));
  }
}
