import { deepStrictEqual, match, rejects, strictEqual } from 'assert';
import { Chart, Cron, Size } from 'cdk8s';
import { GiteaApi } from './api';
import { GITEA_IMAGE, giteaImage } from './image';
import { OLD_PASSWORD_SECRET, OLD_SERVER, OLD_VERSION, addGitea, addOldServer, connectToOldServer } from './manifests';
import {
  Bucket,
  NamedBackup,
  Credentials,
  Postgres,
  PostgresProps,
  Redis,
  RestoreSource,
  WhenEmpty,
} from '../../../../src';
import { isReady } from '../../../harness/control-plane/pod-status';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { MAJOR_VERSIONS, POSTGRES_PACKAGES, serverImage as postgresImage } from '../../servers/postgres/images';
import { VERSIONS, serverImage as redisImage } from '../../servers/redis/images';
import { logOf } from '../../support/jobs';
import { LEAP_DAY } from '../../support/leap-day';
import { Merges } from '../../support/merges';
import { otherNamespace, recreateNamespace } from '../../support/namespaces';
import { S3Server, s3Images } from '../../support/s3';
import { createSecret } from '../../support/secrets';

/** Seconds for a step that starts several pods, on a busy machine. */
const PATIENCE = 420;
const PASSWORDS = {
  admin: 'admin\'s "password"',
  gitea: 'gitea@/% #',
  reports: 'reports-password',
  cache: 'cache@/% #',
  cacheEncoded: 'cache%40%2F%25%20%23',
};
const TITLES = ['written on Postgres 15: ü, \' and "', 'written on Postgres 17'];

export const giteaLifeCycle: Scenario = {
  name: 'gitea-life-cycle',
  description:
    'By merges alone, Gitea moves from a hand-written Postgres 15 to `Postgres` 17 and a Redis cache, gets a second database and backups in S3, comes back by the same manifests after its namespace is deleted and after its volume is lost, and is rolled back after a table is dropped',
  system: 'Gitea',
  images: () => [
    giteaImage(),
    postgresImage(OLD_VERSION),
    postgresImage(MAJOR_VERSIONS[17]),
    redisImage('redis'),
    ...s3Images(),
  ],
  ownImages: new Map([[GITEA_IMAGE, "conda-forge's Gitea behind a script that writes its settings"]]),
  packages: POSTGRES_PACKAGES,
  // The hand-written objects do not meet the Pod Security level restricted.
  privileged: true,
  slow: true,
  run: async (context) => {
    const s3 = await S3Server.start(await otherNamespace(context, 's3'));
    const app = new GiteaApp(context, s3);
    await app.createSecrets();
    await app.startOnOldServer();
    await app.moveToNewServers();
    await app.addDatabaseAndBackups();
    await app.passTrialRestore();
    await recreateNamespace(context);
    await app.createSecrets();
    await app.comeBackFromBucket();
    await app.loseVolume();
    await app.rollBackDroppedTable();
  },
};

/** What differs between the versions of the app that have the new servers. */
interface Stage extends Pick<PostgresProps, 'restoreFrom' | 'backup'> {
  readonly hasReports?: boolean;
}

const password = (key: keyof typeof PASSWORDS) => Credentials.fromSecretName('passwords', { key });

function addServers(chart: Chart, { hasReports, ...stage }: Stage) {
  const db = new Postgres(chart, 'db', {
    version: MAJOR_VERSIONS[17],
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: password('admin'),
    ...stage,
  });
  const database = db.addDatabase('gitea', { credentials: password('gitea') });
  if (hasReports) db.addDatabase('reports', { credentials: password('reports') });
  const cache = Redis.cache(chart, 'cache', {
    version: VERSIONS.redis,
    memory: Size.mebibytes(256),
    credentials: password('cache'),
  });
  return { database, cache };
}

function addConnectedApp(chart: Chart, stage: Stage): void {
  const { database, cache } = addServers(chart, stage);
  const gitea = addGitea(chart, 1);
  database.connect(gitea);
  cache.connect(gitea, { url: 'REDIS_URL', encodedPassword: password('cacheEncoded') });
}

class GiteaApp {
  private readonly api: GiteaApi;
  private readonly bucket: Bucket;
  private merges: Merges;

  public constructor(
    private readonly context: Context,
    private readonly s3: S3Server,
  ) {
    this.api = new GiteaApi(context);
    this.bucket = s3.bucket();
    this.merges = new Merges(context);
  }

  /** Creates the Secrets. In a real cluster, an operator such as External Secrets would write them. */
  public async createSecrets(): Promise<void> {
    await createSecret(this.context, 'passwords', PASSWORDS);
    await createSecret(this.context, OLD_PASSWORD_SECRET, { password: 'old-password' });
    await this.s3.giveKeys(this.context);
  }

  public async startOnOldServer(): Promise<void> {
    await this.merges.merge('a hand-written Postgres', addOldServer);
    await this.whenReady(`${OLD_SERVER}-0`);
    await this.merges.merge('Gitea', (chart) => {
      addOldServer(chart);
      connectToOldServer(addGitea(chart, 1));
    });
    await this.whenGiteaRuns();
    await this.api.createAccountAndRepository();
    this.context.runs('gitea', await this.api.version());
    await this.api.addIssue(TITLES[0]);
  }

  public async moveToNewServers(): Promise<void> {
    const credentials = Credentials.fromSecretName(OLD_PASSWORD_SECRET);
    const restoreFrom = RestoreSource.fromServer({ host: OLD_SERVER, user: 'gitea', credentials });
    await this.merges.merge('stop Gitea and copy its database', (chart) => {
      addOldServer(chart);
      connectToOldServer(addGitea(chart, 0));
      addServers(chart, { restoreFrom, backup: this.backup(LEAP_DAY, LEAP_DAY) });
    });
    await this.whenReady('db-0');
    await this.merges.merge('connect Gitea to the new servers', (chart) =>
      addConnectedApp(chart, { backup: this.backup(LEAP_DAY, LEAP_DAY) }),
    );
    await this.whenGiteaRuns();
    await this.api.addIssue(TITLES[1]);
    await this.expectData();
    match(await this.sql('SHOW server_version'), /^17\./);
  }

  public async addDatabaseAndBackups(): Promise<void> {
    const before = await this.whenReady('db-0');
    await this.mergeWithBackups('add a second database', LEAP_DAY, LEAP_DAY);
    await this.context.eventually('the second database', () => this.asReports('CREATE TABLE totals AS SELECT 42 AS n'));
    await this.mergeWithBackups('back up to S3', Cron.everyMinute(), LEAP_DAY);
    await this.whenScheduledJobSucceeds('db-backup');
    const after = await this.whenReady('db-0');
    deepStrictEqual(after, before, 'the server has restarted');
  }

  public async passTrialRestore(): Promise<void> {
    await this.mergeWithBackups('try a restore', LEAP_DAY, Cron.everyMinute());
    await this.whenScheduledJobSucceeds('db-verify');
    await this.mergeWithBackups('the manifests that stay', LEAP_DAY, LEAP_DAY);
  }

  public async comeBackFromBucket(): Promise<void> {
    this.merges = new Merges(this.context);
    await this.mergeWithBackups('the same manifests in a new namespace', LEAP_DAY, LEAP_DAY);
    await this.whenGiteaRuns();
    await this.expectData();
    strictEqual(await this.asReports('SELECT n FROM totals'), '42');
  }

  public async loseVolume(): Promise<void> {
    const { client } = this.context;
    await this.whileReplaced(async () => {
      await client.delete(this.context.path('persistentvolumeclaims/data-db-0'));
      await client.delete(this.context.path('pods/db-0'));
    });
    match(await logOf(this.context, 'db-0', 'postgres'), /^Restored db-/m);
    await this.context.eventually('the data', () => this.expectData());
  }

  public async rollBackDroppedTable(): Promise<void> {
    const file = (await this.s3.files(`${this.context.namespace}/db`)).filter((name) => name.endsWith('.gz')).pop()!;
    await this.context.exec('db-0', ['psql', '-X', '--dbname=gitea', '--command=DROP TABLE issue']);
    await rejects(this.api.issues());
    await this.whileReplaced(() => this.mergeWithBackups('roll back', LEAP_DAY, LEAP_DAY, { file }));
    await this.context.eventually('the data', () => this.expectData());
  }

  private async whileReplaced(action: () => Promise<void>): Promise<void> {
    const { uid } = await this.whenReady('db-0');
    await action();
    await this.until('db-0 to be replaced', async () => (await this.get('pods/db-0')).metadata.uid !== uid);
    await this.whenReady('db-0');
  }

  private backup(schedule: Cron, verify: Cron, rollBackTo?: NamedBackup): Stage['backup'] {
    return { schedule, verify, bucket: this.bucket, whenEmpty: WhenEmpty.restoreNewest(), rollBackTo };
  }

  private async mergeWithBackups(what: string, schedule: Cron, verify: Cron, rollBackTo?: NamedBackup): Promise<void> {
    const backup = this.backup(schedule, verify, rollBackTo);
    await this.merges.merge(what, (chart) => addConnectedApp(chart, { hasReports: true, backup }));
  }

  private async expectData(): Promise<void> {
    deepStrictEqual(await this.api.issues(), [`#1 ${TITLES[0]}`, `#2 ${TITLES[1]}`]);
    deepStrictEqual(await this.api.health(), { 'cache:ping': 'pass', 'database:ping': 'pass' });
    strictEqual(await this.sql("SELECT rolsuper FROM pg_roles WHERE rolname = 'gitea'"), 'f');
    await this.api.lookUpAvatar('abc');
    strictEqual(await this.context.exec('cache-0', ['redis-cli', 'exists', 'Avatar:abc']), '1\n');
  }

  private async sql(command: string): Promise<string> {
    return (await this.context.exec('db-0', ['psql', '-XAt', `--command=${command}`])).trim();
  }

  private async asReports(command: string): Promise<string> {
    const login = [`PGPASSWORD=${PASSWORDS.reports}`, 'PGHOST=db-primary', 'PGUSER=reports', 'PGDATABASE=reports'];
    return (await this.context.exec('db-0', ['env', ...login, 'psql', '-XAtw', `--command=${command}`])).trim();
  }

  private whenReady(pod: string): Promise<{ uid: string; restarts: number }> {
    return this.until(`${pod} to be ready`, async () => {
      const object = await this.get(`pods/${pod}`);
      const isRunning = isReady(object) && !object.metadata.deletionTimestamp;
      return isRunning && { uid: object.metadata.uid, restarts: object.status.containerStatuses[0].restartCount };
    });
  }

  private async whenGiteaRuns(): Promise<void> {
    await this.until('Gitea and its servers to be rolled out', async () => {
      const sets = (await this.get('apps/v1/statefulsets')).items;
      return [...sets, await this.get('apps/v1/deployments/gitea')].every(isRolledOut);
    });
  }

  private async whenScheduledJobSucceeds(cronJob: string): Promise<void> {
    await this.until(
      `a Job of ${cronJob} to succeed`,
      async () => (await this.get(`batch/v1/cronjobs/${cronJob}`)).status.lastSuccessfulTime,
    );
  }

  private get(resource: string): Promise<any> {
    return this.context.client.get(this.context.path(resource));
  }

  private until<T>(what: string, probe: () => Promise<T | false | undefined>): Promise<T> {
    this.context.step(`waiting for ${what}`);
    return this.context.until(what, PATIENCE, probe, 1000);
  }
}

function isRolledOut({ metadata, status }: any): boolean {
  const counts = [status.replicas, status.updatedReplicas, status.readyReplicas];
  return status.observedGeneration === metadata.generation && counts.every((count) => count === 1);
}
