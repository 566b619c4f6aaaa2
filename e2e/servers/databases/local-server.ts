import { mkdirSync } from 'fs';
import { Chart, Size } from 'cdk8s';
import { Credentials, SqlServerProps } from '../../../src';
import { LocalPod } from '../../harness/pod/local-pod';
import { Variables, render } from '../../harness/pod/rendered';
import { Outcome } from '../../harness/process/execute';
import type { Run } from '../../harness/process/run';

/** The password in each Secret, by the name of the Secret. */
export type Secrets = Readonly<Record<string, string>>;

export const ADMIN_PASSWORD = 'admin\'s "own" \\ $HOME';
export const secret = (name: string) => ({ credentials: Credentials.fromSecretName(name) });

/** A server that runs as a plain process on loopback, and the rendered Job of `addDatabase()` against it. */
export abstract class LocalServer<T> {
  protected readonly folder: string;
  private jobs = 0;

  /** @param variables the environment that locates the client programs and points them to this server */
  protected constructor(
    protected readonly run: Run,
    private readonly name: string,
    protected readonly variables: Variables,
  ) {
    this.folder = run.folder.file(name);
    mkdirSync(this.folder);
  }

  /** Runs the container of the Job that `add` causes the class to render. */
  public runJob(add: (server: T) => unknown, secrets: Secrets): Promise<Outcome> {
    const props = { storage: Size.gibibytes(1), ...secret('admin') };
    const objects = render((chart) => add(this.declare(chart, props)));
    const passwords: Secrets = { admin: ADMIN_PASSWORD, ...secrets };
    const pod = new LocalPod(this.run, `${this.name}-job-${this.jobs++}`, {
      variables: { ...this.variables, PRIMARY_HOST: '127.0.0.1' },
      passwordOf: (name) => passwords[name],
    });
    return pod.apply(objects).runContainer('databases.sh');
  }

  protected abstract declare(chart: Chart, props: Omit<SqlServerProps, 'version'>): T;
}
