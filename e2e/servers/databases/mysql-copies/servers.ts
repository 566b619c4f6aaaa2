import { writeFileSync } from 'fs';
import { userInfo } from 'os';
import { join } from 'path';
import { Size } from 'cdk8s';
import type { Build, Flavor, SqlClass } from './flavor';
import { SqlServerProps } from '../../../../src';
import { LocalPod } from '../../../harness/pod/local-pod';
import { Variables, render } from '../../../harness/pod/rendered';
import { Outcome, execute, succeeded } from '../../../harness/process/execute';
import { freePort } from '../../../harness/process/ports';
import type { RunningProcess } from '../../../harness/process/processes';
import type { Run } from '../../../harness/process/run';
import { waitFor } from '../../../harness/process/wait';
import { ADMIN_PASSWORD, secret } from '../local-server';

export const HOST = '127.0.0.1';
const START_SECONDS = 600;
/** A member is the primary if its name is the first label of the primary's address. */
const POD_NAME = HOST.split('.')[0];

/** Every Secret is named after its user, and the source has the same passwords unless a case says otherwise. */
export function passwordOf(user: string): string {
  return user === 'root' || user === 'admin' ? ADMIN_PASSWORD : `password of ${user.toLowerCase()}`;
}

let serverCount = 0;

/** A server that runs as a plain process on loopback. */
export abstract class PlainServer<B extends Build = Build> {
  public readonly folder: string;
  protected readonly pod: LocalPod;
  private process?: RunningProcess;

  public constructor(
    protected readonly run: Run,
    public readonly build: B,
    public readonly port: number,
  ) {
    this.pod = new LocalPod(run, `server-${serverCount++}`, {
      programs: build.install(),
      variables: { PRIMARY_HOST: HOST, POD_NAME },
      passwordOf,
    });
    this.folder = this.pod.file('');
    const socket = join(this.folder, 'var/run/mysqld/mysqld.sock');
    const shared = [`user=${userInfo().username}`, `bind-address=${HOST}`, 'innodb-flush-log-at-trx-commit=0'];
    const lines = ['[client]', `socket=${socket}`, '[mysqld]', `socket=${socket}`, `port=${port}`];
    writeFileSync(join(this.folder, 'my.cnf'), [...lines, ...shared, ...build.settings, ''].join('\n'));
    Object.assign(this.pod.variables, {
      MYSQL_HOME: this.folder,
      MYSQL_TCP_PORT: `${port}`,
      TMPDIR: this.pod.file('tmp'),
    });
  }

  public get log(): string {
    return this.process!.log;
  }

  public as(user: string, statements: string, password = passwordOf(user)): Promise<Outcome> {
    return execute([...this.client(user), '--comments'], { ...this.pod.variables, MYSQL_PWD: password }, statements);
  }

  public async asRoot(statements: string): Promise<string> {
    return succeeded(await this.as('root', statements));
  }

  /** Runs the statements as root, and goes on after errors. Returns all that the client has printed. */
  public async tryEach(statements: string): Promise<string> {
    const variables = { ...this.pod.variables, MYSQL_PWD: ADMIN_PASSWORD };
    return (await execute([...this.client('root'), '--force'], variables, statements)).output;
  }

  /** Keeps a session of this user open until the returned process is stopped. */
  public async connect(user: string, ...options: string[]): Promise<RunningProcess> {
    const [program, ...args] = this.client(user);
    const env = { ...this.pod.variables, MYSQL_PWD: passwordOf(user) };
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

  protected async untilStarted(server: RunningProcess): Promise<void> {
    this.process = server;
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
    succeeded(await server.pod.exec([...build.initialize, data]));
    const command = [build.programs.server, data, '--skip-name-resolve', '--skip-log-bin', `--init-file=${accounts}`];
    await server.untilStarted(server.pod.spawn('old', [...command, ...options]));
    return server;
  }

  /** Dumps the server with the usual command-line tool, as a user would. */
  public async dump(file: string, options: readonly string[]): Promise<void> {
    const command = [this.build.programs.dump, `--host=${HOST}`, '--user=root', `--result-file=${file}`, ...options];
    succeeded(await execute(command, { ...this.pod.variables, MYSQL_PWD: ADMIN_PASSWORD }));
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

  /** The file that the server loads at its first start. */
  public get restoreFile(): string {
    return join(this.folder, 'var/lib/mysql/restore.sql');
  }

  public declare({ props, calls }: Declaration): this {
    const always = { replicas: 1, storage: Size.gibibytes(1), ...secret('admin') };
    const objects = render((chart) => {
      const db = this.build.declare(chart, { ...always, ...props });
      calls?.(db);
    });
    this.pod.apply(objects).write('scripts/members', `${POD_NAME}\n`);
    return this;
  }

  public start(): Promise<void> {
    return this.untilStarted(this.pod.startContainer(this.pod.containerOf('start.sh')));
  }

  /** Runs the container that has this script as its command. */
  public async runContainer(script: string, variables?: Variables): Promise<string> {
    return succeeded(await this.pod.runContainer(script, variables));
  }

  /** Runs a script in the server's container, as `kubectl exec` does. */
  public async exec(script: string, args: readonly string[], input = '', variables?: Variables): Promise<string> {
    return succeeded(await this.pod.exec([`/scripts/${script}`, ...args], { variables }, input));
  }

  /** Runs the container of a trial restore on `restoreFile`, and returns its log. */
  public async tryRestore(): Promise<string> {
    this.pod.write('notes/name', 'the backup');
    const trial = this.pod.startContainer(this.pod.containerOf('verify.sh'), { BACKUP_FILE: this.restoreFile });
    await trial.ended;
    return trial.log;
  }

  /** Runs a command of source.sh, as the container that copies does. */
  public async askSource(...args: string[]): Promise<string> {
    const container = this.pod.containerOf('copy.sh');
    return succeeded(await this.pod.exec(['/scripts/source.sh', ...args], { container }));
  }
}
