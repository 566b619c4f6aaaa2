import { ok } from 'assert';
import { chmodSync, copyFileSync, mkdirSync, readFileSync } from 'fs';
import { dirname, join } from 'path';
import { App, Chart, Cron, Size } from 'cdk8s';
import { Container, Major, Variables } from './container';
import { Postgres, PostgresProps, RestoreSource, SourceServerOptions } from '../../../src';
import { commandOf, configMapData, containersIn } from '../../harness/pod/rendered';
import { Outcome, succeeded } from '../../harness/process/execute';
import { freePort } from '../../harness/process/ports';
import type { RunningProcess } from '../../harness/process/processes';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { MAJOR_VERSIONS } from '../../scenarios/servers/postgres/images';
import { secret } from '../databases/local-server';

const PSQL = ['psql', '-XAtqw', '-v', 'ON_ERROR_STOP=1'];
/** Where a container writes a dump or a backup. */
const DUMP = '/var/lib/postgresql/dump';
/** Every user has this password, and every Secret holds it. */
export const PASSWORD = 'secret';
export const LOGIN = secret('password');
/** These options keep a database's own settings and event triggers from affecting the queries that inspect it. */
const UNAFFECTED = '-c default_transaction_read_only=off -c statement_timeout=0 -c session_replication_role=replica';

/** What a test needs to start its servers, which are stopped at the end of the run. */
export interface Fixture {
  readonly run: Run;
  readonly oldMajor: Major;
  readonly newMajor: Major;
}

export abstract class Server {
  protected process!: RunningProcess;

  protected constructor(
    public readonly container: Container,
    public readonly port: number,
    private readonly superuser: string,
  ) {}

  /** All that the server has logged, in all its starts. */
  public get log(): string {
    return this.process.log;
  }

  /** Runs SQL as a superuser. */
  public async sql(database: string, statements: string): Promise<string> {
    const variables = { PGUSER: this.superuser, PGDATABASE: database, PGOPTIONS: UNAFFECTED, PGCLIENTENCODING: 'UTF8' };
    return succeeded(await this.container.exec(PSQL, variables, statements));
  }

  /** Runs SQL as a client does: over the network, and with a password. */
  public as(user: string, database: string, statements: string): Promise<Outcome> {
    return this.container.exec(PSQL, this.login(user, database), statements);
  }

  /** A client that stays connected, and does nothing. */
  public connectIdle(user: string, database: string): RunningProcess {
    return this.container.start([...PSQL, '-c', 'SELECT pg_sleep(600)'], this.login(user, database), `idle-${user}`);
  }

  public async stop(): Promise<void> {
    this.process.signal('SIGINT');
    await this.process.ended;
    // Kill the remaining processes, as happens when a container's first process exits. They would otherwise keep the
    // lock on the volume.
    this.kill();
  }

  public kill(): void {
    this.process.signal('SIGKILL');
  }

  protected async until(what: string, command: readonly string[], variables: Variables = {}): Promise<void> {
    const succeeds = async () => {
      this.process.check();
      return (await this.container.exec(command, variables)).ok;
    };
    await waitFor(what, 600, succeeds, 1000);
  }

  private login(user: string, database: string): Variables {
    return { PGHOST: '127.0.0.1', PGUSER: user, PGPASSWORD: PASSWORD, PGDATABASE: database, PGCLIENTENCODING: 'UTF8' };
  }
}

/** An existing server that was set up without this library. */
export class OldServer extends Server {
  /** @param superuser the first one, as `POSTGRES_USER` of the official image names it */
  public static async start({ run, oldMajor }: Fixture, superuser: string, statements: string): Promise<OldServer> {
    const port = await freePort();
    const server = new OldServer(new Container(run, `old-${port}`, oldMajor, port), port, superuser);
    const script = `initdb --username=${superuser} --pwfile=<(echo ${PASSWORD}) --auth-local=trust --auth-host=scram-sha-256 --no-sync "$PGDATA/old"
      exec postgres -D "$PGDATA/old" --listen_addresses=127.0.0.1 --unix_socket_directories="$PGHOST" --fsync=off --autovacuum=off`;
    server.process = server.container.start(['bash', '-ec', script]);
    await server.until('the old server', ['pg_isready']);
    await server.sql('template1', statements);
    return server;
  }

  /** @returns the file on this machine with what the command has printed */
  public async dump(command: string): Promise<string> {
    succeeded(await this.container.exec(['bash', '-ec', `${command} > ${DUMP}`]));
    return this.container.file(DUMP);
  }
}

/** The props and method calls with which a user declares the server. */
export interface Program extends Partial<PostgresProps> {
  /** Its calls of `addDatabase()`. */
  readonly add?: (db: Postgres) => unknown;
}

/**
 * A single-member server as the construct class declares it. Its rendered containers run with their own scripts,
 * arguments and variables.
 */
export class NewServer extends Server {
  /** Declares the server, but does not start it. */
  public static async declare({ run, newMajor }: Fixture, program: Program): Promise<NewServer> {
    const port = await freePort();
    const server = new NewServer(new Container(run, `new-${port}`, newMajor, port), port, 'postgres');
    server.version = `${MAJOR_VERSIONS[newMajor]}-trixie`;
    server.apply(program);
    return server;
  }

  /** @param dump a file on this machine, which the server loads */
  public static async start(fixture: Fixture, program: Program, dump?: string): Promise<NewServer> {
    const server = await NewServer.declare(fixture, program);
    if (dump) server.receive(dump);
    await server.start();
    return server;
  }

  /** What the last backup has logged. */
  public backupLog = '';
  private version!: string;
  private objects: any[] = [];

  public apply({ add, ...props }: Program): void {
    const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
    const backup = { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) };
    const usual = { version: this.version, replicas: 1, storage: Size.gibibytes(1) };
    const db = new Postgres(chart, 'db', { ...usual, ...LOGIN, backup, ...props });
    add?.(db);
    this.objects = chart.toJson();
    for (const mount of ['scripts', 'databases']) {
      for (const [name, text] of Object.entries(this.configMap(mount))) {
        this.container.write(`/${mount}/${name}`, text.replaceAll('listen_addresses=*', 'listen_addresses=127.0.0.1'));
      }
    }
  }

  /** The data of the ConfigMap `db-<suffix>`. */
  public configMap(suffix: string): Variables {
    return configMapData(this.objects, suffix);
  }

  /** Starts the server without waiting for it. */
  public launch(): { process: RunningProcess; variables: Variables } {
    const { command, variables } = this.rendered('/scripts/start.sh');
    this.process = this.container.start(command, variables);
    return { process: this.process, variables };
  }

  public async start(): Promise<void> {
    const { variables } = this.launch();
    await this.until('the new server', ['/scripts/ready.sh'], variables);
  }

  public async restart(program: Program = {}): Promise<void> {
    await this.stop();
    this.apply(program);
    await this.start();
  }

  public async whenLogged(text: string): Promise<void> {
    await waitFor(`the log to say "${text}"`, 60, () => this.log.includes(text), 200);
  }

  /** Runs a command of source.sh, as copy.sh does. */
  public async askSource(...args: string[]): Promise<string> {
    const { variables } = this.rendered('/scripts/copy.sh');
    return succeeded(await this.container.exec(['/scripts/source.sh', ...args], variables));
  }

  /** Dumps the server of `restoreFrom` to where the next start loads it. */
  public async copy(): Promise<void> {
    await this.askSource('dump', this.dumpPlace());
  }

  /** @returns the log of the Job of `addDatabase()` */
  public async runJob(): Promise<string> {
    const { command, variables } = this.rendered('/databases/databases.sh');
    return succeeded(await this.container.exec(command, variables));
  }

  /** @returns the file on this machine */
  public async backUp(): Promise<string> {
    const { command, variables } = this.rendered('/scripts/backup.sh');
    this.backupLog = succeeded(await this.container.exec(command, { ...variables, BACKUP_FILE: DUMP }));
    return this.container.file(DUMP);
  }

  /** Runs the container of a trial restore in place of the server, and returns its log. */
  public async tryRestore(backup: string): Promise<string> {
    this.receive(backup);
    mkdirSync(this.container.file('/notes'));
    this.container.write('/notes/name', 'the backup');
    const { command, variables } = this.rendered('/scripts/verify.sh');
    this.process = this.container.start(command, variables);
    await this.process.ended;
    this.kill();
    return this.log;
  }

  /** Loads a backup beside the data of a stopped server and swaps the folders, as roll-back.sh does. Returns the log of the load. */
  public async rollBack(backup: string): Promise<string> {
    this.receive(backup);
    this.container.write('/scripts/load.sh', readFileSync(join(__dirname, '../../../assets/postgres/load.sh'), 'utf8'));
    const steps = `mkdir "$LOAD_INTO"; mv ${this.dumpPlace()} "$LOAD_INTO/backup"
      /scripts/load.sh --hba_file=/var/run/postgresql/pg_hba.conf
      mv "$PGDATA" "$PGDATA.before"; mv "$LOAD_INTO/data" "$PGDATA"`;
    const variables = { ...this.rendered('/scripts/start.sh').variables, LOAD_INTO: `${dirname(this.data)}/rollback` };
    return succeeded(await this.container.exec(['bash', '-ec', steps], variables));
  }

  /** The data folder in the container. */
  public get data(): string {
    return this.rendered('/scripts/start.sh').variables.PGDATA;
  }

  /** The container whose command begins with these words. */
  public rendered(...words: string[]): { command: string[]; variables: Variables } {
    const container = containersIn(this.objects).find(({ command }) => words.every((word, i) => command?.[i] === word));
    ok(container, `no container runs ${words.join(' ')}`);
    const values = container.env!.map(({ name, value }) => [name, value ?? PASSWORD]);
    const variables = { ...Object.fromEntries(values), POD_NAME: 'db-0', POD_ORDINAL: '0', PRIMARY_HOST: '127.0.0.1' };
    return { command: commandOf(container), variables };
  }

  /** Puts a file of this machine where the next start loads it. */
  public receive(dump: string): void {
    const file = this.container.file(this.dumpPlace());
    copyFileSync(dump, file);
    chmodSync(file, 0o644);
  }

  private dumpPlace(): string {
    return `${dirname(this.data)}/restore.sql.gz`;
  }
}

export function fromServer({ port }: Server, options: Partial<SourceServerOptions> = {}): RestoreSource {
  return RestoreSource.fromServer({ host: '127.0.0.1', port, ...LOGIN, ...options });
}
