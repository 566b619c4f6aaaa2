import { execFileSync } from 'child_process';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Size } from 'cdk8s';
import { Credentials, Postgres } from '../../../src';
import { condaPackages } from '../../harness/build/conda-packages';
import { LocalPod } from '../../harness/pod/local-pod';
import { newDisk } from '../../harness/pod/new-disk';
import { render } from '../../harness/pod/rendered';
import type { RunningProcess } from '../../harness/process/processes';
import type { Run } from '../../harness/process/run';
import { waitFor } from '../../harness/process/wait';
import { NOT_ROOT, linkFirstPlace } from '../../linter/settings/postgres';

/** The volume of a single Postgres member, and the programs that work on it as plain processes. They listen only at sockets. */
export class Member {
  /** The folder that stands in for the root of the container. */
  public readonly root: string;
  public readonly data: string;
  private readonly variables: Record<string, string>;
  private server?: RunningProcess;

  public constructor(
    private readonly run: Run,
    private readonly name: string,
    version: string,
  ) {
    const installed = condaPackages(`postgresql=${version}`);
    linkFirstPlace(installed);
    const pod = new LocalPod(run, name, { programs: join(installed, 'bin') }).apply(objectsOf(version));
    this.root = pod.file('');
    this.data = join(this.root, 'volume', 'pgdata');
    newDisk(join(this.root, 'volume'));
    mkdirSync(join(this.root, 'var/run/postgresql/private'), { recursive: true });
    this.variables = {
      ...pod.variables,
      LC_ALL: 'C',
      PG_MAJOR: version.split('.')[0],
      PGDATA: this.data,
      PGHOST: pod.file('var/run/postgresql'),
      PGUSER: 'postgres',
      POD_NAME: 'db-0',
      FIRST_POD: 'db-0',
    };
    writeFileSync(join(this.root, 'pg_hba.conf'), 'local all all trust\nlocal replication all trust\n');
  }

  /** Runs a command line of bash to its end, and returns what it has printed on both streams. */
  public shell(commandLine: string, input = ''): string {
    const command = [...NOT_ROOT, 'bash', '--norc', '-euo', 'pipefail', '-c', `exec 2>&1; ${commandLine}`];
    try {
      return execFileSync('env', command, { env: this.variables, cwd: this.root, input, encoding: 'utf8' }).trim();
    } catch (error) {
      throw new Error(`${commandLine} has failed:\n${(error as { stdout: string }).stdout}`);
    }
  }

  public sql(statements: string, database = 'postgres'): string {
    return this.shell(`psql -XAtq -v ON_ERROR_STOP=1 -d ${database}`, statements);
  }

  /** Puts a dump where the init container leaves it. */
  public receive(dump: string): void {
    symlinkSync(dump, join(this.root, 'volume', 'restore.sql.gz'));
  }

  /**
   * Runs the shipped `fill.sh`.
   *
   * @param wrapper a program that runs it
   * @returns its log
   */
  public fill(settings = '', wrapper = ''): string {
    return this.shell(`${wrapper} scripts/fill.sh --hba_file="$PWD/pg_hba.conf" ${settings}`);
  }

  public async start(...settings: string[]): Promise<void> {
    const access = [
      `--hba_file=${this.root}/pg_hba.conf`,
      '--listen_addresses=',
      `--unix_socket_directories=${this.variables.PGHOST}`,
    ];
    const command = [...NOT_ROOT, 'postgres', ...access, ...settings];
    this.server = this.run.processes.start(this.name, 'env', command, { env: this.variables });
    await waitFor('Postgres to start', 120, () => this.sql('SELECT 1'), 100);
  }

  public async stop(): Promise<void> {
    this.shell('pg_ctl stop --mode=fast --timeout=600');
    await this.server!.ended;
  }

  public remove(): void {
    rmSync(this.root, { recursive: true });
  }
}

function objectsOf(version: string): any[] {
  const credentials = Credentials.none('only sockets');
  const props = { version, storage: Size.gibibytes(1), credentials };
  return render((chart) => new Postgres(chart, 'db', props));
}
