import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { gunzipSync } from 'zlib';
import { App, Chart, Cron } from 'cdk8s';
import { Commands, Engine, HOST } from './engines';
import { Bucket, BucketCredentials, WhenEmpty } from '../../../../src';
import { freePort } from '../../../harness/process/ports';
import type { RunningProcess } from '../../../harness/process/processes';
import type { Run } from '../../../harness/process/run';
import { waitFor } from '../../../harness/process/wait';
import { ADMIN_PASSWORD, execute } from '../local-server';
import { succeeded } from '../postgres';

export const PATIENCE = 180;
const MOUNTS = /\/(scripts|databases|notes)\//g;

/** A server that runs as a plain process on loopback, and can be stopped or left without free connections. */
export class BackedUpServer {
  public static async start(run: Run, engine: Engine): Promise<BackedUpServer> {
    const folder = mkdtempSync(run.folder.file('server-'));
    const commands = engine.prepare(folder, await freePort());
    if (commands.initialize) succeeded(await execute(commands.initialize, commands.variables));
    const server = new BackedUpServer(run, engine, commands);
    await server.start();
    await server.ask(engine.storeMarker);
    return server;
  }

  private process?: RunningProcess;
  private readonly sessions: RunningProcess[] = [];
  private started = 0;

  private constructor(
    private readonly run: Run,
    public readonly engine: Engine,
    private readonly commands: Commands,
  ) {}

  public async start(): Promise<void> {
    if (this.process) return;
    this.process = this.launch(this.commands.server, {});
    await waitFor('the server', PATIENCE, async () => (await this.ask(this.engine.echo)).endsWith('4711'), 500);
  }

  public async stop(): Promise<void> {
    await this.process?.stop();
    this.process = undefined;
  }

  public async ask(lines: string): Promise<string> {
    const { client, variables } = this.commands;
    return succeeded(await execute(client, { ...variables, ...this.login }, `${lines}\n`));
  }

  /** Opens sessions of the administrator until the server refuses one. */
  public async useAllConnections(): Promise<void> {
    for (;;) {
      const session = this.launch(this.commands.client, this.login);
      session.write(`${this.engine.echo}\n`);
      const isRefused = () => session.hasEnded || /max number of clients/.test(session.log);
      await waitFor('an answer', PATIENCE, () => isRefused() || /^4711$/m.test(session.log));
      if (isRefused()) return session.stop();
      this.sessions.push(session);
    }
  }

  public async closeSessions(count = this.sessions.length): Promise<void> {
    await Promise.all(this.sessions.splice(0, count).map((session) => session.stop()));
  }

  /** @param password what the administrator's Secret contains */
  public newPod(password = ADMIN_PASSWORD): LocalPod {
    return new LocalPod(mkdtempSync(this.run.folder.file('pod-')), this, password);
  }

  public launch([program, ...args]: readonly string[], variables: Record<string, string>): RunningProcess {
    const options = { env: { ...variables, ...this.commands.variables }, dialogue: true, graceSeconds: PATIENCE };
    return this.run.processes.start(`${this.engine.title}-${this.started++}`, program, args, options);
  }

  private get login(): Record<string, string> {
    return { [this.commands.passwordVariable]: ADMIN_PASSWORD };
  }
}

/** Runs the rendered containers of the server's CronJobs. Local folders stand in for their mounts. */
export class LocalPod {
  private readonly containers: any[];

  public constructor(
    private readonly folder: string,
    private readonly server: BackedUpServer,
    private readonly password: string,
  ) {
    const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
    const bucket = Bucket.s3({ name: 'unused', region: 'none', credentials: BucketCredentials.fromSecretName('s3') });
    const schedules = { schedule: Cron.daily(), verify: Cron.weekly() };
    server.engine.declare(chart, { ...schedules, bucket, whenEmpty: WhenEmpty.restoreNewest() });
    const objects = chart.toJson();
    const pods = objects.filter(({ kind }) => kind === 'CronJob').map(({ spec }) => spec.jobTemplate.spec.template);
    this.containers = pods.flatMap(({ spec }) => [...(spec.initContainers ?? []), ...spec.containers]);
    for (const mount of ['scripts', 'databases', 'notes']) {
      mkdirSync(join(folder, mount));
      const files = objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === `db-${mount}`);
      for (const [name, text] of Object.entries<string>(files?.data ?? {})) {
        writeFileSync(join(folder, mount, name), this.moved(text), { mode: 0o755 });
      }
    }
  }

  /** The content of the backup that the container `dump` has written. */
  public get backup(): string {
    const bytes = readFileSync(this.backupFile);
    return (bytes[0] === 0x1f ? gunzipSync(bytes) : bytes).toString('latin1');
  }

  public has(container: string): boolean {
    return this.containers.some(({ name }) => name === container);
  }

  public start(container: string): RunningProcess {
    const { command, args = [], env } = this.containers.find(({ name }) => name === container);
    const values = env.map(({ name, value, valueFrom }: any) => [name, value ?? this.secret(valueFrom.secretKeyRef)]);
    const words = [...command, ...args].map((word) => this.moved(word).replace(/^db-read\..*/, HOST));
    const variables = { ...Object.fromEntries(values), PRIMARY_HOST: HOST, BACKUP_FILE: this.backupFile };
    return this.server.launch(words, variables);
  }

  private get backupFile(): string {
    return join(this.folder, 'backup');
  }

  private secret(reference?: { name: string }): string {
    return reference?.name === 'admin' ? this.password : 'another value';
  }

  private moved(text: string): string {
    return text.replace(MOUNTS, `${this.folder}/$1/`);
  }
}
