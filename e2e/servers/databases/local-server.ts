import { execFile } from 'child_process';
import { mkdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { App, Chart, Size } from 'cdk8s';
import { Corrections, Credentials, SqlServerProps } from '../../../src';
import type { Run } from '../../harness/process/run';

/** What a program has printed, on both streams. */
export interface Outcome {
  readonly ok: boolean;
  readonly output: string;
}

/** The password in each Secret, by the name of the Secret. */
export type Secrets = Readonly<Record<string, string>>;

export const ADMIN_PASSWORD = 'admin\'s "own" \\ $HOME';
export const secret = (name: string) => ({ credentials: Credentials.fromSecretName(name) });

export function execute(command: readonly string[], env: NodeJS.ProcessEnv, input = ''): Promise<Outcome> {
  return new Promise((resolve) => {
    const options = { env, timeout: 300_000, maxBuffer: 256 * 1024 * 1024 };
    const child = execFile(command[0], command.slice(1), options, (error, stdout, stderr) =>
      resolve({ ok: !error, output: `${stdout}${stderr}`.trim() }),
    );
    child.stdin!.on('error', () => undefined).end(input);
  });
}

/** A server that runs as a plain process on loopback, and the rendered Job of `addDatabase()` against it. */
export abstract class LocalServer<T> {
  protected readonly folder: string;
  private jobs = 0;

  /** @param variables the environment that locates the client programs and points them to this server */
  protected constructor(
    protected readonly run: Run,
    name: string,
    protected readonly variables: NodeJS.ProcessEnv,
  ) {
    this.folder = run.folder.file(name);
    mkdirSync(this.folder);
  }

  /** Runs the container of the Job that `add` causes the class to render. Local folders stand in for its mounts. */
  public runJob(add: (server: T) => unknown, secrets: Secrets): Promise<Outcome> {
    const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
    add(this.declare(chart, { corrections: Corrections.V1, storage: Size.gibibytes(1), ...secret('admin') }));
    const objects = chart.toJson();
    const [{ command, args, env }] = objects.find(({ kind }) => kind === 'Job').spec.template.spec.containers;
    const root = join(this.folder, `job-${this.jobs++}`);
    for (const mount of ['scripts', 'databases']) {
      const { data } = objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === `db-${mount}`);
      mkdirSync(join(root, mount), { recursive: true });
      for (const [name, text] of Object.entries<string>(data)) {
        const moved = text.replace(/\/(scripts|databases)\//g, `${root}/$1/`);
        writeFileSync(join(root, mount, name), moved, { mode: 0o755 });
      }
    }
    const passwords: Secrets = { admin: ADMIN_PASSWORD, ...secrets };
    const values = env.map(({ name, value, valueFrom }: any) => [
      name,
      value ?? passwords[valueFrom.secretKeyRef?.name],
    ]);
    const variables = { ...Object.fromEntries(values), ...this.variables, PRIMARY_HOST: '127.0.0.1' };
    return execute([root + command[0], ...args], variables);
  }

  protected abstract declare(chart: Chart, props: Omit<SqlServerProps, 'version'>): T;
}
