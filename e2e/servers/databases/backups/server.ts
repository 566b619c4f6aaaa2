import { mkdtempSync, readFileSync } from 'fs';
import { gunzipSync } from 'zlib';
import { Cron } from 'cdk8s';
import { Commands, Engine, HOST } from './engines';
import { Bucket, BucketCredentials, WhenEmpty } from '../../../../src';
import { LocalPod } from '../../../harness/pod/local-pod';
import { RenderedContainer, commandOf, containersIn, render } from '../../../harness/pod/rendered';
import { execute, succeeded } from '../../../harness/process/execute';
import { freePort } from '../../../harness/process/ports';
import type { RunningProcess } from '../../../harness/process/processes';
import type { Run } from '../../../harness/process/run';
import { waitFor } from '../../../harness/process/wait';
import { ADMIN_PASSWORD } from '../local-server';

export const PATIENCE = 180;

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
  public newPod(password = ADMIN_PASSWORD): BackupPod {
    const bucket = Bucket.s3({ name: 'unused', region: 'none', credentials: BucketCredentials.fromSecretName('s3') });
    const backup = { schedule: Cron.daily(), verify: Cron.weekly(), bucket, whenEmpty: WhenEmpty.restoreNewest() };
    const pod = new BackupPod(this.run, `pod-${this.started++}`, {
      variables: { ...this.commands.variables, PRIMARY_HOST: HOST },
      passwordOf: (secret) => (secret === 'admin' ? password : 'another value'),
    });
    return pod.apply(render((chart) => this.engine.declare(chart, backup)));
  }

  private launch([program, ...args]: readonly string[], variables: Record<string, string>): RunningProcess {
    const options = { env: { ...variables, ...this.commands.variables }, dialogue: true, graceSeconds: PATIENCE };
    return this.run.processes.start(`${this.engine.title}-${this.started++}`, program, args, options);
  }

  private get login(): Record<string, string> {
    return { [this.commands.passwordVariable]: ADMIN_PASSWORD };
  }
}

/** Runs the containers of the server's CronJobs. */
class BackupPod extends LocalPod {
  /** The content of the backup that the container `dump` has written. */
  public get backup(): string {
    const bytes = readFileSync(this.file('backup/dump'));
    return (bytes[0] === 0x1f ? gunzipSync(bytes) : bytes).toString('latin1');
  }

  public has(container: string): boolean {
    return this.containers.some(({ name }) => name === container);
  }

  public start(name: string): RunningProcess {
    const container = this.containers.find((each) => each.name === name)!;
    const command = commandOf(container).map((word) => word.replace(/^db-read\..*/, HOST));
    return this.spawn(name, command, { container, variables: { BACKUP_FILE: this.file('backup/dump') } });
  }

  private get containers(): RenderedContainer[] {
    return containersIn(this.objects.filter(({ kind }) => kind === 'CronJob'));
  }
}
