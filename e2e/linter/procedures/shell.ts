import { execFile } from 'child_process';
import { mkdirSync, writeFileSync } from 'fs';
import { dirname } from 'path';
import { kubernetesBinary } from '../../harness/build/kubernetes-binary';
import { ADMIN, kubeconfig } from '../../harness/control-plane/access';
import { ControlPlane } from '../../harness/control-plane/control-plane';

/** The timeout in milliseconds. It is long because a command may wait for pods. */
const LIMIT = 180_000;

/** A shell like that of a user who pastes commands. Its kubectl can reach only the test control plane. */
export class Shell {
  private readonly env: NodeJS.ProcessEnv;
  private functions = '';

  /** @param folder the working directory */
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
   * Runs a command line, and returns its exit code and output.
   *
   * @throws if the command times out or cannot be started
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
