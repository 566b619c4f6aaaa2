import { execFile } from 'child_process';
import { mkdirSync, writeFileSync } from 'fs';
import { dirname } from 'path';
import { kubernetesBinary } from '../build/kubernetes-binary';
import { ADMIN, kubeconfig } from '../control-plane/access';
import { ControlPlane } from '../control-plane/control-plane';

/** Milliseconds: a check may wait for pods. */
const LIMIT = 180_000;

/** The terminal of somebody who copies commands: kubectl is there, and knows the control plane and no other. */
export class Shell {
  private readonly env: NodeJS.ProcessEnv;
  private functions = '';

  /** @param folder name of the folder that it is in */
  public constructor(
    plane: ControlPlane,
    public readonly folder: string,
  ) {
    mkdirSync(folder, { recursive: true });
    const config = `${folder}/kubeconfig`;
    writeFileSync(config, kubeconfig(plane.accessOf(ADMIN)), { mode: 0o600 });
    this.env = {
      ...process.env,
      PATH: `${dirname(kubernetesBinary('kubectl', plane.version))}:${process.env.PATH}`,
      KUBECONFIG: config,
      KUBECACHEDIR: plane.folder.file('kubectl-cache'),
      HOME: folder,
    };
  }

  /** Defines a shell function for all later lines. */
  public define(name: string, body: string): void {
    this.functions += `${name}() { ${body}; }\n`;
  }

  /** @throws if the line fails */
  public async succeed(line: string): Promise<void> {
    const { code, stderr } = await this.run(line);
    if (code !== 0) throw new Error(`${line}\nends with ${code}: ${stderr}`);
  }

  /**
   * What a line prints.
   *
   * @throws with what it says where it ends in time with nothing but errors
   */
  public run(line: string): Promise<{ readonly code: number; readonly stdout: string; readonly stderr: string }> {
    return new Promise((resolve, reject) => {
      execFile(
        'bash',
        ['-c', this.functions + line],
        { cwd: this.folder, env: this.env, timeout: LIMIT, maxBuffer: 1 << 24 },
        (error, stdout, stderr) => {
          if (error && typeof error.code !== 'number') {
            reject(new Error(`${line}\nhas not ended: ${error.message}\n${stdout}${stderr}`));
          } else {
            resolve({ code: Number(error?.code ?? 0), stdout: stdout.trim(), stderr: stderr.trim() });
          }
        },
      );
    });
  }
}
