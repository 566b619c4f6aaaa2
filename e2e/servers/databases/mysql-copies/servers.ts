import { mkdirSync, writeFileSync } from 'fs';
import { userInfo } from 'os';
import { join } from 'path';
import { App, Chart, Size } from 'cdk8s';
import type { Build, Flavor, SqlClass } from './flavor';
import { Corrections, SqlServerProps } from '../../../../src';
import { freePort } from '../../../harness/process/ports';
import type { RunningProcess } from '../../../harness/process/processes';
import type { Run } from '../../../harness/process/run';
import { waitFor } from '../../../harness/process/wait';
import { ADMIN_PASSWORD, Outcome, execute, secret } from '../local-server';
import { succeeded } from '../postgres';

export const HOST = '127.0.0.1';
const START_SECONDS = 600;

/** The folders of a pod that the scripts and the arguments name. */
const POD_FOLDERS = /\/(scripts|databases|notes|tmp|var\/lib\/mysql|var\/run\/mysqld|usr\/share\/zoneinfo)(?![\w.-])/g;

/** Every Secret is named after its user, and the source has the same passwords unless a case says otherwise. */
export function passwordOf(user: string): string {
  return user === 'root' || user === 'admin' ? ADMIN_PASSWORD : `password of ${user.toLowerCase()}`;
}

let serverCount = 0;

/** A server that runs as a plain process on loopback. */
export abstract class PlainServer<B extends Build = Build> {
  public readonly folder: string;
  protected readonly variables: Record<string, string>;
  private readonly name = `server-${serverCount++}`;
  private process?: RunningProcess;

  public constructor(
    protected readonly run: Run,
    public readonly build: B,
    public readonly port: number,
  ) {
    this.folder = run.folder.file(this.name);
    for (const folder of ['var/lib/mysql', 'var/run/mysqld', 'notes', 'tmp']) {
      mkdirSync(join(this.folder, folder), { recursive: true });
    }
    const socket = join(this.folder, 'var/run/mysqld/mysqld.sock');
    const shared = [`user=${userInfo().username}`, `bind-address=${HOST}`, 'innodb-flush-log-at-trx-commit=0'];
    const lines = ['[client]', `socket=${socket}`, '[mysqld]', `socket=${socket}`, `port=${port}`];
    writeFileSync(join(this.folder, 'my.cnf'), [...lines, ...shared, ...build.settings, ''].join('\n'));
    const PATH = `${build.install()}:${process.env.PATH}`;
    this.variables = { PATH, MYSQL_HOME: this.folder, MYSQL_TCP_PORT: `${port}`, TMPDIR: join(this.folder, 'tmp') };
  }

  public get log(): string {
    return this.process!.log;
  }

  public as(user: string, statements: string, password = passwordOf(user)): Promise<Outcome> {
    return execute([...this.client(user), '--comments'], { ...this.variables, MYSQL_PWD: password }, statements);
  }

  public async asRoot(statements: string): Promise<string> {
    return succeeded(await this.as('root', statements));
  }

  /** Runs the statements as root, and goes on after errors. Returns all that the client has printed. */
  public async tryEach(statements: string): Promise<string> {
    const variables = { ...this.variables, MYSQL_PWD: ADMIN_PASSWORD };
    return (await execute([...this.client('root'), '--force'], variables, statements)).output;
  }

  /** Keeps a session of this user open until the returned process is stopped. */
  public async connect(user: string, ...options: string[]): Promise<RunningProcess> {
    const [program, ...args] = this.client(user);
    const env = { ...this.variables, MYSQL_PWD: passwordOf(user) };
    const client = this.run.processes.start(`client-${user}`, program, [...args, ...options], { env, dialogue: true });
    await waitFor(`a session of ${user}`, 60, async () => (await this.sessionsOf(user)) === 1);
    return client;
  }

  public async sessionsOf(user: string): Promise<number> {
    return Number(await this.asRoot(`SELECT COUNT(*) FROM information_schema.processlist WHERE user = '${user}'`));
  }

  public async stop(): Promise<void> {
    await this.process?.stop();
  }

  protected async launch([program, ...args]: readonly string[], env: Record<string, string>): Promise<void> {
    const server = (this.process = this.run.processes.start(this.name, program, args, { env, graceSeconds: 0 }));
    const answers = () => {
      server.check();
      return this.asRoot('SELECT 1');
    };
    await waitFor(`${this.build.title} to start`, START_SECONDS, answers, 1000);
  }

  private client(user: string): string[] {
    return [this.build.programs.client, '-N', '--default-character-set=utf8mb4', `--host=${HOST}`, `--user=${user}`];
  }
}

/** A server that somebody has set up by hand. */
export class OldServer extends PlainServer {
  public static async start(run: Run, build: Build, options: readonly string[] = []): Promise<OldServer> {
    const server = new OldServer(run, build, await freePort());
    const data = `--datadir=${server.folder}/var/lib/mysql/data`;
    const accounts = join(server.folder, 'accounts.sql');
    const root = `CREATE USER root IDENTIFIED BY ${JSON.stringify(ADMIN_PASSWORD)}`;
    writeFileSync(accounts, `${root};\nGRANT ALL ON *.* TO root WITH GRANT OPTION;\n`);
    succeeded(await execute([...build.initialize, data], server.variables));
    const command = [build.programs.server, data, '--skip-name-resolve', '--skip-log-bin', `--init-file=${accounts}`];
    await server.launch([...command, ...options], server.variables);
    return server;
  }

  /** Dumps the server with the usual command-line tool, as a user would. */
  public async dump(file: string, options: readonly string[]): Promise<void> {
    const command = [this.build.programs.dump, `--host=${HOST}`, '--user=root', `--result-file=${file}`, ...options];
    succeeded(await execute(command, { ...this.variables, MYSQL_PWD: ADMIN_PASSWORD }));
  }
}

/** The props of a server, and the methods that are called on it. */
export interface Declaration {
  readonly props: Partial<SqlServerProps>;
  readonly calls?: (db: SqlClass) => unknown;
}

/**
 * A single-member server as the construct class declares it. It runs the rendered containers, with local folders for
 * their mounts.
 */
export class NewServer extends PlainServer<Flavor> {
  public static async create(run: Run, flavor: Flavor): Promise<NewServer> {
    return new NewServer(run, flavor, await freePort());
  }

  private containers: any[] = [];

  /** The file that the server loads at its first start. */
  public get restoreFile(): string {
    return join(this.folder, 'var/lib/mysql/restore.sql');
  }

  public declare({ props, calls }: Declaration): this {
    const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
    const always = { corrections: Corrections.V2, replicas: 1, storage: Size.gibibytes(1), ...secret('admin') };
    const db = this.build.declare(chart, { ...always, ...props });
    calls?.(db);
    const objects = chart.toJson();
    this.containers = objects.flatMap(containersOf);
    for (const mount of ['scripts', 'databases']) {
      const files = objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === `db-${mount}`);
      mkdirSync(join(this.folder, mount), { recursive: true });
      for (const [name, text] of Object.entries<string>(files?.data ?? {})) {
        writeFileSync(join(this.folder, mount, name), this.moved(text), { mode: 0o755 });
      }
    }
    writeFileSync(join(this.folder, 'scripts/members'), `${this.podVariables.POD_NAME}\n`);
    // Loading the time zones would take longer than everything else.
    mkdirSync(join(this.folder, 'usr/share/zoneinfo'), { recursive: true });
    return this;
  }

  public start(): Promise<void> {
    const { command, args, env } = this.containerOf('start.sh');
    return this.launch(
      [...command, ...args].map((word) => this.moved(word)),
      this.environment(env),
    );
  }

  /** Runs the container that has this script as its command. */
  public async runContainer(script: string, variables: Record<string, string> = {}): Promise<string> {
    const { command, args = [], env } = this.containerOf(script);
    return succeeded(await execute([this.moved(command[0]), ...args], { ...this.environment(env), ...variables }));
  }

  /** Runs a script in the server's container, as `kubectl exec` does. */
  public async exec(
    script: string,
    args: readonly string[],
    input = '',
    variables: Record<string, string> = {},
  ): Promise<string> {
    const environment = { ...this.environment(this.containerOf('start.sh').env), ...variables };
    return succeeded(await execute([this.moved(`/scripts/${script}`), ...args], environment, input));
  }

  /** Runs the container of a trial restore on `restoreFile`, and returns its log. */
  public async tryRestore(): Promise<string> {
    const { command, args, env } = this.containerOf('verify.sh');
    writeFileSync(join(this.folder, 'notes/name'), 'the backup');
    const [program, ...words] = [...command, ...args].map((word) => this.moved(word));
    const variables = { ...this.environment(env), BACKUP_FILE: this.restoreFile };
    const trial = this.run.processes.start(`trial-${this.port}`, program, words, { env: variables, graceSeconds: 0 });
    await trial.ended;
    // In a pod, the server would be killed when the container ends.
    trial.signal('SIGKILL');
    return trial.log;
  }

  /** Runs a command of source.sh, as the container that copies does. */
  public async askSource(...args: string[]): Promise<string> {
    const { env } = this.containerOf('copy.sh');
    return succeeded(await execute([this.moved('/scripts/source.sh'), ...args], this.environment(env)));
  }

  /** A member is the primary if its name is the first label of the primary's address. */
  private get podVariables(): Record<string, string> {
    return { PRIMARY_HOST: HOST, POD_NAME: HOST.split('.')[0] };
  }

  private containerOf(script: string): any {
    const container = this.containers.find(({ command }) => command?.[0].endsWith(`/${script}`));
    if (!container) throw new Error(`no container runs ${script}`);
    return container;
  }

  private environment(env: any[] = []): Record<string, string> {
    const values = env
      .filter(({ valueFrom }) => !valueFrom?.fieldRef)
      .map(({ name, value, valueFrom }) => [name, value ?? passwordOf(valueFrom.secretKeyRef.name)]);
    return { ...Object.fromEntries(values), ...this.variables, ...this.podVariables };
  }

  private moved(text: string): string {
    return text.replace(POD_FOLDERS, `${this.folder}/$1`);
  }
}

function containersOf({ spec }: any): any[] {
  const pod = (spec?.jobTemplate?.spec ?? spec)?.template?.spec;
  return [...(pod?.initContainers ?? []), ...(pod?.containers ?? [])];
}
