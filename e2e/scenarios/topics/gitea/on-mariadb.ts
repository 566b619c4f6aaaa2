import { deepStrictEqual, match, rejects, strictEqual } from 'assert';
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { GiteaApi } from './api';
import { GITEA_IMAGE, giteaImage } from './image';
import { addGitea } from './manifests';
import { Credentials, IDatabase, MariaDb, NamedBackup, RestoreSource, WhenEmpty } from '../../../../src';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { OLD_PASSWORDS, addHandWrittenMariaDb } from '../../servers/mariadb/hand-written';
import { VERSION, mariaDbImage, oldMariaDbImage } from '../../servers/mariadb/images';
import { EXAMPLE_PROGRAMS } from '../../servers/mysql/mariadb';
import { passCronJob } from '../../support/jobs';
import { LEAP_DAY } from '../../support/leap-day';
import { otherNamespace, recreateNamespace } from '../../support/namespaces';
import { S3Server, s3Images } from '../../support/s3';
import { createSecret } from '../../support/secrets';
import { CopyFixture, transferImage } from '../copying/fixture';

const OLD_SERVER = 'old-mariadb';
const PASSWORDS = { admin: 'admin\'s "password"', gitea: 'gitea@/% #' };
const TITLES = ['written on MariaDB 10.11: ü, 🦭, \' and "', 'written on MariaDB 11.8'];
/** The names that the start script of the image reads. */
const VARIABLES = { host: 'DB_HOST', port: 'DB_PORT', database: 'DB_NAME', user: 'DB_USER', password: 'DB_PASSWD' };

export const giteaOnMariaDb: Scenario = {
  name: 'gitea-mariadb',
  description:
    'By merges alone, Gitea moves from a hand-written MariaDB 10.11 to `MariaDb` 11.8 with backups in S3, comes back by the same manifests after its namespace is deleted and after its volume is lost, and is rolled back after a table is dropped',
  system: 'Gitea',
  images: () => [giteaImage(), oldMariaDbImage(), mariaDbImage(), transferImage(), ...s3Images()],
  ownImages: new Map([[GITEA_IMAGE, "conda-forge's Gitea behind a script that writes its settings"]]),
  packages: EXAMPLE_PROGRAMS,
  // The hand-written objects do not meet the Pod Security level restricted.
  privileged: true,
  slow: true,
  run: async (context) => {
    const app = new GiteaApp(context, await S3Server.start(await otherNamespace(context, 's3')));
    await app.createSecrets();
    await app.startOnOldServer();
    await app.moveToNewServer();
    await app.backUpAndTryRestore();
    await app.loseNamespace();
    await app.loseVolume();
    await app.rollBackDroppedTable();
  },
};

const password = (key: keyof typeof PASSWORDS) => Credentials.fromSecretName('passwords', { key });

function addOldApp(chart: Chart, replicas: number): void {
  addHandWrittenMariaDb(chart, OLD_SERVER, 'gitea');
  const { env } = addGitea(chart, replicas).containers[0];
  const plain = { DB_HOST: OLD_SERVER, DB_PORT: '3306', DB_NAME: 'gitea', DB_USER: 'gitea' };
  for (const [name, value] of Object.entries(plain)) env.addVariable(name, kplus.EnvValue.fromValue(value));
  const secret = kplus.Secret.fromSecretName(chart, 'password', OLD_PASSWORDS);
  env.addVariable('DB_PASSWD', kplus.EnvValue.fromSecretValue({ secret, key: 'app' }));
}

class GiteaApp {
  private readonly api: GiteaApi;
  private fixture: CopyFixture;

  public constructor(
    private readonly context: Context,
    private readonly s3: S3Server,
  ) {
    this.api = new GiteaApi(context);
    this.fixture = new CopyFixture(context);
  }

  public async createSecrets(): Promise<void> {
    await createSecret(this.context, 'passwords', PASSWORDS);
    await createSecret(this.context, OLD_PASSWORDS, { root: 'old-root', app: 'old-app' });
    await this.s3.giveKeys(this.context);
  }

  public async startOnOldServer(): Promise<void> {
    await this.fixture.merge('a hand-written MariaDB', (chart) => addOldApp(chart, 0));
    await this.fixture.whenReady(OLD_SERVER);
    await this.fixture.merge('start Gitea', (chart) => addOldApp(chart, 1));
    await this.whenGiteaRuns();
    await this.api.createAccountAndRepository();
    this.context.runs('gitea', await this.api.version());
    await this.api.addIssue(TITLES[0]);
  }

  public async moveToNewServer(): Promise<void> {
    const credentials = Credentials.fromSecretName(OLD_PASSWORDS, { key: 'root' });
    const restoreFrom = RestoreSource.fromServer({ host: OLD_SERVER, credentials });
    await this.fixture.merge('stop Gitea and copy its database', (chart) => {
      addOldApp(chart, 0);
      this.addServer(chart, { restoreFrom });
    });
    await this.fixture.whenReady('db');
    match(await this.fixture.log(await this.fixture.restorePod(), 'copy'), /^Copied databases: gitea\.$/m);
    await this.mergeConnectedApp('connect Gitea to the new server');
    await this.whenGiteaRuns();
    await this.api.addIssue(TITLES[1]);
    await this.expectData();
    const version = await this.sql('SELECT @@version');
    match(version, /^11\.8\./);
    this.context.runs('mariadb', version.split('-')[0]);
  }

  public async backUpAndTryRestore(): Promise<void> {
    await passCronJob(this.context, 'db-backup');
    match(await passCronJob(this.context, 'db-verify'), /^Tables in the database gitea: \d{3}$/m);
  }

  public async loseNamespace(): Promise<void> {
    await recreateNamespace(this.context);
    await this.createSecrets();
    this.fixture = new CopyFixture(this.context);
    await this.mergeConnectedApp('the same manifests in a new namespace');
    await this.fixture.whenReady('db');
    await this.whenGiteaRuns();
    await this.expectData();
  }

  public async loseVolume(): Promise<void> {
    await this.fixture.loseDisks('db-0');
    await this.fixture.whenReady('db');
    match(await this.fixture.log('db-0', 'mariadb'), /^Restored db-/m);
    await this.context.eventually('the data', () => this.expectData());
  }

  public async rollBackDroppedTable(): Promise<void> {
    const file = (await this.s3.files(`${this.context.namespace}/db`)).filter((name) => name.endsWith('.gz')).pop()!;
    await this.sql('DROP TABLE gitea.issue');
    await rejects(this.api.issues());
    await this.mergeConnectedApp('roll back', { file });
    await this.fixture.whenReady('db');
    await this.context.eventually('the data', () => this.expectData());
  }

  private addServer(chart: Chart, stage: { restoreFrom?: RestoreSource; rollBackTo?: NamedBackup }): IDatabase {
    const { restoreFrom, rollBackTo } = stage;
    const whenEmpty = WhenEmpty.restoreNewest();
    const db = new MariaDb(chart, 'db', {
      version: VERSION,
      storage: Size.gibibytes(1),
      credentials: password('admin'),
      backup: { schedule: LEAP_DAY, verify: LEAP_DAY, bucket: this.s3.bucket(), whenEmpty, rollBackTo },
      restoreFrom,
    });
    return db.addDatabase('gitea', { credentials: password('gitea') });
  }

  private mergeConnectedApp(what: string, rollBackTo?: NamedBackup): Promise<void> {
    return this.fixture.merge(what, (chart) =>
      this.addServer(chart, { rollBackTo }).connect(addGitea(chart, 1), { variables: VARIABLES }),
    );
  }

  private async expectData(): Promise<void> {
    deepStrictEqual(await this.api.issues(), [`#1 ${TITLES[0]}`, `#2 ${TITLES[1]}`]);
    const rights = await this.sql(
      "SELECT privilege_type FROM information_schema.user_privileges WHERE grantee LIKE '%gitea%'",
    );
    strictEqual(rights, 'USAGE');
  }

  private sql(statement: string): Promise<string> {
    return this.fixture.shell('db-0', 'mariadb --user=root -BN', [], statement);
  }

  private async whenGiteaRuns(): Promise<void> {
    await this.fixture.until('Gitea to be rolled out', async () => {
      const { metadata, status } = await this.fixture.get('apps/v1/deployments/gitea');
      const counts = [status.replicas, status.updatedReplicas, status.readyReplicas];
      return status.observedGeneration === metadata.generation && counts.every((count) => count === 1);
    });
  }
}
