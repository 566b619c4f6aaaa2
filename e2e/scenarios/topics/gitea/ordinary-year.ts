import { deepStrictEqual, doesNotMatch, match, ok, strictEqual } from 'assert';
import { Chart, Size } from 'cdk8s';
import { GiteaApi } from './api';
import { GITEA_IMAGE, giteaImage } from './image';
import { addGitea } from './manifests';
import { Credentials, NamedBackup, Postgres, WhenEmpty } from '../../../../src';
import { isReady } from '../../../harness/control-plane/pod-status';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { MAJOR_VERSIONS, POSTGRES_PACKAGES, serverImage } from '../../servers/postgres/images';
import { logOf, passCronJob, runCronJob } from '../../support/jobs';
import { LEAP_DAY } from '../../support/leap-day';
import { Merges } from '../../support/merges';
import { otherNamespace } from '../../support/namespaces';
import { cordon, drain, uncordon } from '../../support/nodes';
import { whenRolledOut } from '../../support/rollout';
import { S3Server, s3Images } from '../../support/s3';
import { changeSecret, createSecret } from '../../support/secrets';

/** Seconds for a step that starts several pods, on a busy machine. */
const PATIENCE = 300;
const EARLIER_PATCH = '17.9';
const MAX_CONNECTIONS = 15;
/** Three attempts that fail at once, with the pauses of the Job between them, take less time than this. */
const OUTAGE_SECONDS = 70;
/** The readiness probe runs five times in this time, and three failures would make the pod unready. */
const EXHAUSTED_SECONDS = 25;
/** While this file exists in the server's container, the sessions that the test has opened there stay open. */
const HOLD = '/var/run/postgresql/hold';
const KEEP_OPEN = `--command='\\! while [ -e ${HOLD} ]; do sleep 1; done'`;

export const giteaOrdinaryYear: Scenario = {
  name: 'gitea-ordinary-year',
  description:
    'By merges alone, Gitea on a single Postgres gets through a rotated Secret, a drain during the backup, exhausted connections and a patch update, and is then rolled back to its last backup',
  system: 'Gitea',
  images: () => [giteaImage(), serverImage(EARLIER_PATCH), serverImage(MAJOR_VERSIONS[17]), ...s3Images()],
  ownImages: new Map([[GITEA_IMAGE, "conda-forge's Gitea behind a script that writes its settings"]]),
  packages: POSTGRES_PACKAGES,
  // Gitea's Deployment does not meet the Pod Security level restricted.
  privileged: true,
  disturbs: true,
  slow: true,
  run: async (context) => {
    const ofStore = await otherNamespace(context, 's3');
    const year = new Year(context, await S3Server.start(ofStore));
    await year.start((await context.client.get(ofStore.path('pods/s3-0'))).spec.nodeName);
    await year.noticeChangedSecret();
    await year.rotateToSecondSecret();
    await year.drainDuringBackup();
    await year.exhaustConnections();
    await year.updatePatchVersion();
    await year.restoreLastBackup();
  },
};

/** What the merges change. */
interface Declared {
  readonly version: string;
  readonly secret: string;
  readonly passwordVersion?: string;
  readonly rollBackTo?: NamedBackup;
}

const passwords = (suffix: string) => ({ admin: `a'"${suffix}`, gitea: `g@/%${suffix}`, reports: `r${suffix}` });

class Year {
  private readonly api: GiteaApi;
  private readonly merges: Merges;
  private readonly issues: string[] = [];
  private declared: Declared = { version: EARLIER_PATCH, secret: 'passwords' };

  public constructor(
    private readonly context: Context,
    private readonly s3: S3Server,
  ) {
    this.api = new GiteaApi(context);
    this.merges = new Merges(context);
  }

  /** @param storeNode the server is kept away from this node, so that its drain does not also stop the bucket */
  public async start(storeNode: string): Promise<void> {
    await createSecret(this.context, 'passwords', passwords('1'));
    await this.s3.giveKeys(this.context);
    await cordon(this.context, storeNode);
    await this.merge('Gitea and its server', {});
    await uncordon(this.context, storeNode);
    await this.api.createAccountAndRepository();
    this.context.runs('gitea', await this.api.version());
    await this.writeAndRead('before the first backup');
    await passCronJob(this.context, 'db-backup');
  }

  public async noticeChangedSecret(): Promise<void> {
    const { context } = this;
    await changeSecret(context, 'passwords', passwords('2'));
    const backup = await runCronJob(context, 'db-backup');
    strictEqual(backup.failedStep, 'origin');
    match(backup.log, /the Secret has changed since the server started/);
    doesNotMatch(backup.log, /Waiting/);
    const job = await this.startJob('db-databases', 'refused');
    await this.whenJobLogs(job, 'databases', /the Secret has changed since the server started/);
    await context.client.delete(context.path(`batch/v1/jobs/${job}`), { propagationPolicy: 'Background' });

    const trial = await runCronJob(context, 'db-verify', withEveryBackupOverdue);
    strictEqual(trial.failedStep, 'record');
    match(trial.log, /has passed the trial restore\.\nThe Job fails nevertheless\. The newest backup, \S+ is overdue/);
    ok((await this.files()).some((name) => name.endsWith('.verified')));

    await this.merge('restart the server and Gitea', { passwordVersion: '2' });
    await this.writeAndRead('after the Secret has changed');
  }

  public async rotateToSecondSecret(): Promise<void> {
    const { context } = this;
    await createSecret(context, 'passwords-3', passwords('3'));
    await this.merge('use the second Secret', { secret: 'passwords-3' });
    await context.client.delete(context.path('secrets/passwords'));
    await this.writeAndRead('after the rotation');
    const login = [`PGPASSWORD=${passwords('3').reports}`, 'PGHOST=db-primary', 'PGUSER=reports', 'PGDATABASE=reports'];
    const logIn = () => context.exec('db-0', ['env', ...login, 'psql', '-Xw', '--command=SELECT 1']);
    await context.eventually('the new password of the added database', logIn);
  }

  /** The volume is local to the node, so the server is down until the node is uncordoned. */
  public async drainDuringBackup(): Promise<void> {
    const { context } = this;
    const node = (await this.get('pods/db-0')).spec.nodeName;
    await context.exec('db-0', ['touch', HOLD]);
    // The lock keeps the dump running until the drain ends it.
    void this.inServer(`psql -X --dbname=gitea --command=BEGIN --command='LOCK TABLE issue' ${KEEP_OPEN}`);
    const job = await this.startJob('db-backup', 'drained');
    const blocked =
      "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'pg_dump' AND wait_event_type = 'Lock'";
    await this.until('the dump to run', async () => (await this.sql(blocked)) === '1');
    await drain(context, node);
    await Promise.all([this.whenJobLogs(job, 'origin', /^Waiting up to 10 minutes/), context.pause(OUTAGE_SECONDS)]);
    await uncordon(context, node);
    await this.whenJobSucceeds(job);
    await whenRolledOut(context, PATIENCE);
    await this.writeAndRead('after the drain');
  }

  public async exhaustConnections(): Promise<void> {
    const { context } = this;
    await context.exec('db-0', ['touch', HOLD]);
    const session = `while [ -e ${HOLD} ]; do psql -X ${KEEP_OPEN} 2> /dev/null || sleep 1; done`;
    const sessions = this.inServer(`for _ in $(seq ${MAX_CONNECTIONS}); do ${session} & done; wait`);
    const isRefused = (error: Error) => /too many clients/.test(error.message);
    await this.until('all connections to be in use', () => this.sql('SELECT 1').then(() => false, isRefused));
    const job = await this.startJob('db-backup', 'exhausted');
    await this.whenJobLogs(job, 'origin', /^Waiting up to 10 minutes .* too many clients/);
    for (let second = 0; second < EXHAUSTED_SECONDS; second++) {
      ok(isReady(await this.get('pods/db-0')), 'the server is not ready while its connections are exhausted');
      await context.pause(1);
    }
    await context.exec('db-0', ['rm', HOLD]);
    await sessions;
    await this.whenJobSucceeds(job);
    await this.writeAndRead('after the connections were exhausted');
  }

  public async updatePatchVersion(): Promise<void> {
    match(await this.sql('SHOW server_version'), /^17\.9\b/);
    await this.merge('a patch update', { version: MAJOR_VERSIONS[17] });
    match(await this.sql('SHOW server_version'), /^17\.[1-9]\d\b/);
    await this.writeAndRead('after the update');
  }

  public async restoreLastBackup(): Promise<void> {
    await passCronJob(this.context, 'db-backup');
    await passCronJob(this.context, 'db-verify');
    const backups = (await this.files()).filter((name) => name.endsWith('.gz'));
    strictEqual(backups.length, 4);
    await this.api.addIssue('not in any backup');
    await this.merge('restore the last backup', { rollBackTo: { file: backups[3] } });
    await this.context.eventually('the data', async () => deepStrictEqual(await this.api.issues(), this.issues));
  }

  private async merge(what: string, changes: Partial<Declared>): Promise<void> {
    this.declared = { ...this.declared, ...changes };
    await this.merges.merge(what, (chart) => this.declare(chart));
    await whenRolledOut(this.context, PATIENCE);
  }

  private declare(chart: Chart): void {
    const { version, secret, passwordVersion, rollBackTo } = this.declared;
    const password = (key: string) => Credentials.fromSecretName(secret, { key });
    const bucket = this.s3.bucket();
    const db = new Postgres(chart, 'db', {
      version,
      replicas: 1,
      storage: Size.gibibytes(1),
      credentials: password('admin'),
      database: { name: 'gitea', credentials: password('gitea') },
      databaseJobs: { schedule: LEAP_DAY },
      settings: { max_connections: `${MAX_CONNECTIONS}` },
      backup: { schedule: LEAP_DAY, verify: LEAP_DAY, bucket, whenEmpty: WhenEmpty.restoreNewest(), rollBackTo },
    });
    db.addDatabase('reports', { credentials: password('reports') });
    const gitea = addGitea(chart, 1);
    db.connect(gitea);
    if (passwordVersion === undefined) return;
    for (const workload of [db.workload, gitea]) {
      workload.podMetadata.addAnnotation('example.com/password-version', passwordVersion);
    }
  }

  private async writeAndRead(title: string): Promise<void> {
    await this.context.eventually('Gitea to answer', () => this.api.issues());
    await this.api.addIssue(title);
    this.issues.push(`#${this.issues.length + 1} ${title}`);
    deepStrictEqual(await this.api.issues(), this.issues);
  }

  /** Creates a Job as the schedule of the CronJob would, with its retries. */
  private async startJob(cronJob: string, suffix: string): Promise<string> {
    const { kubectl, namespace } = this.context;
    const name = `${cronJob}-${suffix}`;
    await kubectl.run(['create', 'job', name, `--namespace=${namespace}`, `--from=cronjob/${cronJob}`]);
    return name;
  }

  private async whenJobLogs(job: string, container: string, line: RegExp): Promise<void> {
    await this.until(`${job} to log ${line}`, async () => {
      const { items } = await this.get(`pods?labelSelector=job-name%3D${job}`);
      const logs = items.map(({ metadata }: any) => logOf(this.context, metadata.name, container));
      return (await Promise.all<string>(logs)).some((log) => line.test(log));
    });
  }

  private async whenJobSucceeds(job: string): Promise<void> {
    await this.until(`${job} to succeed`, async () => (await this.get(`batch/v1/jobs/${job}`)).status.succeeded === 1);
  }

  /** Runs a shell command in the server's container. It may be ended by a restart of the pod. */
  private inServer(line: string): Promise<unknown> {
    return this.context.exec('db-0', ['bash', '-c', line], PATIENCE).catch(() => undefined);
  }

  private async sql(command: string): Promise<string> {
    return (await this.context.exec('db-0', ['psql', '-XAt', `--command=${command}`])).trim();
  }

  private files(): Promise<string[]> {
    return this.s3.files(`${this.context.namespace}/db`);
  }

  private get(resource: string): Promise<any> {
    return this.context.client.get(this.context.path(resource));
  }

  private until(what: string, probe: () => Promise<boolean>): Promise<unknown> {
    this.context.step(`waiting for ${what}`);
    return this.context.until(what, PATIENCE, probe, 1000);
  }
}

/** Stands in for the days that pass after the backups have stopped. */
function withEveryBackupOverdue(pod: any): object {
  pod.initContainers[0].env.find(({ name }: any) => name === 'OVERDUE_AFTER_MINUTES').value = '0';
  return pod;
}
