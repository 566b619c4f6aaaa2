import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { adopted, objectsIn } from './adopted';
import { RELEASE } from './release';
import { condaPackages } from '../../harness/build/conda-packages';
import { helmBinary } from '../../harness/build/renderers';
import type { ControlPlane } from '../../harness/control-plane/control-plane';
import type { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { Shell } from '../../linter/procedures/shell';

/** Helm 3 applies client-side, and Helm 4 server-side. */
export const HELM_VERSIONS = [3, 4] as const;
export type HelmVersion = (typeof HELM_VERSIONS)[number];

export function helmOf(version: HelmVersion): string {
  return version === 3 ? helmBinary() : join(condaPackages('kubernetes-helm=4.2.0'), 'bin', 'helm');
}

/** The shell blocks of the guide, in their order. */
const GUIDE_STEPS = ['save', 'leave', 'endOwnership', 'goBack'] as const;

/** A release of the real Helm, which deletes its PVCs on a scale-down, and the guide's commands for it. */
export class HelmRelease {
  private readonly shell: Shell;

  public constructor(
    private readonly plane: ControlPlane,
    private readonly namespace: string,
    private readonly version: HelmVersion,
  ) {
    this.shell = new Shell(plane, plane.folder.file(`helm-${namespace}`));
  }

  public async install(): Promise<void> {
    const retention = 'persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }';
    this.write('chart/Chart.yaml', 'apiVersion: v2\nname: db\nversion: 1.0.0\n');
    this.write('chart/templates/all.yaml', this.placed(RELEASE).replace('replicas: 3', `$&\n  ${retention}`));
    await this.run('helm install db ./chart -n prod --create-namespace');
  }

  /** Adopts the running objects, and writes the manifests of the program to `dist`. */
  public async adopt(): Promise<KubernetesObject[]> {
    await this.follow('save');
    const { manifests } = adopted(objectsIn(readFileSync(join(this.shell.folder, 'running.yaml'), 'utf8')));
    this.synth(manifests);
    return [...manifests];
  }

  public synth(items: readonly object[]): void {
    this.write('dist/app.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  }

  public follow(step: (typeof GUIDE_STEPS)[number]): Promise<void> {
    const [, section] = readFileSync('docs/guides/adopting.md', 'utf8').split('\n## Adopt a Helm release\n');
    const blocks = [...section.matchAll(/^ *```sh\n([^]*?)^ *```$/gm)];
    return this.run(blocks[GUIDE_STEPS.indexOf(step)][1]);
  }

  public run(commands: string): Promise<void> {
    return this.shell.succeed(
      `set -eo pipefail; PATH="${dirname(helmOf(this.version))}:$PATH"\n${this.placed(commands)}`,
    );
  }

  public async storedSpec(): Promise<any> {
    return (await this.plane.client.get(`/apis/apps/v1/namespaces/${this.namespace}/statefulsets/db`)).spec;
  }

  private placed(text: string): string {
    return text.replaceAll('prod', this.namespace);
  }

  private write(name: string, text: string): void {
    const file = join(this.shell.folder, name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}

/** A copy of the manifests in which the spec of the StatefulSet is edited. */
export function edited(manifests: readonly KubernetesObject[], edit: (spec: any) => void): KubernetesObject[] {
  const copy = structuredClone([...manifests]);
  edit(copy.find(({ kind }) => kind === 'StatefulSet')!.spec);
  return copy;
}

export function removeRetention(spec: any): void {
  delete spec.persistentVolumeClaimRetentionPolicy;
}
