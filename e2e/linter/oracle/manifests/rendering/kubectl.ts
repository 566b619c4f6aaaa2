import { execFile } from 'child_process';
import { writeFileSync } from 'fs';
import { kubernetesBinary } from '../../../../harness/build/kubernetes-binary';
import { KubernetesVersion } from '../../../../harness/build/programs';
import { ADMIN, kubeconfig } from '../../../../harness/control-plane/access';
import { ControlPlane } from '../../../../harness/control-plane/control-plane';

/** How a call of kubectl ended. */
export interface Ended {
  readonly code: number;
  readonly output: string;
}

/** The real kubectl of a Kubernetes version, connected to a control plane of the same version. */
export class Kubectl {
  private readonly config: string;
  private readonly binary: string;
  private files = 0;

  public constructor(
    private readonly plane: ControlPlane,
    version: KubernetesVersion,
  ) {
    this.binary = kubernetesBinary('kubectl', version);
    this.config = plane.folder.file('kubectl.kubeconfig');
    writeFileSync(this.config, kubeconfig(plane.accessOf(ADMIN)), { mode: 0o600 });
  }

  /** A file with these objects. */
  public file(objects: readonly object[]): string {
    const file = this.plane.folder.file(`manifests-${this.files++}.json`);
    writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }));
    return file;
  }

  /**
   * Writes each object to its own file, because kubectl validates the fields of a List itself instead of leaving that
   * to the API server.
   */
  public each(objects: readonly object[]): string[] {
    return objects.map((object) => {
      const file = this.plane.folder.file(`manifests-${this.files++}.json`);
      writeFileSync(file, JSON.stringify(object));
      return file;
    });
  }

  public run(...args: readonly string[]): Promise<Ended> {
    const env = { ...process.env, KUBECONFIG: this.config, KUBECACHEDIR: this.plane.folder.file('kubectl-cache') };
    return new Promise((resolve, reject) => {
      execFile(this.binary, args, { env, maxBuffer: 1 << 26, timeout: 120_000 }, (error, stdout, stderr) => {
        // There is no exit code if kubectl could not be started or timed out.
        if (error && typeof error.code !== 'number') reject(new Error(`kubectl ${args.join(' ')}: ${error.message}`));
        else resolve({ code: Number(error?.code ?? 0), output: `${stdout}${stderr}`.trim() });
      });
    });
  }
}
