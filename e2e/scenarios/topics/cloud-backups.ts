// The app of the guide with the buckets of the guide to managed clusters. The emulators take a key in place of the identity.
import { deepStrictEqual, match, strictEqual } from 'assert';
import { CopyFixture } from './copying/fixture';
import { POSTGRES_VERSION, SHOP, createPasswords, declareApp, serverImages } from './guide-app';
import { type Edit, SNIPPETS, allOf, inBackup, inChartEnd } from '../../../test/docs/managed-app';
import { busybox } from '../../harness/images/library';
import type { Context } from '../runner/context';
import type { Scenario } from '../runner/scenario';
import { POSTGRES_PACKAGES } from '../servers/postgres/images';
import { AZURITE, Emulator, type EmulatorKind, FAKE_GCS } from '../support/cloud-emulators';
import { backUpToBucket, passCronJob } from '../support/jobs';
import { otherNamespace } from '../support/namespaces';

export const azureBackups = scenario('azure-backups', AZURITE, SNIPPETS.azureBucket);
export const googleBackups = scenario('google-backups', FAKE_GCS, SNIPPETS.googleBucket);

function scenario(name: string, kind: EmulatorKind, withBucket: Edit): Scenario {
  return {
    name,
    description: `The app of the guide backs up to ${kind.title} and tests the backup; after a lost disk it waits while its key is wrong, and then comes back with its rows; a rollback and \`fromBucket()\` load the backups that they should`,
    system: 'Backups of Postgres',
    images: () => [
      ...serverImages(),
      kind.image(),
      { ...busybox(), name: SHOP, entrypoint: ['sleep', '3600'], user: '1000' },
    ],
    packages: POSTGRES_PACKAGES,
    // The application has the defaults of cdk8s-plus, which the level `restricted` refuses.
    privileged: true,
    slow: true,
    run: async (context) =>
      run(context, await Emulator.start(await otherNamespace(context, 'store'), kind), withBucket),
  };
}

async function run(context: Context, store: Emulator, withBucket: Edit): Promise<void> {
  const app = new CopyFixture(context);
  const merge = (what: string, ...edits: Edit[]) =>
    app.merge(what, (chart) => declareApp(chart, store, allOf(withBucket, ...edits)));
  const sql = (text: string, pod = 'postgres-0') => app.shell(pod, 'psql -XAt -d app -c "$1"', [text]);
  const rows = (pod?: string) => sql("SELECT string_agg(text, ' ' ORDER BY text) FROM notes", pod);
  const backUp = () => backUpToBucket(context, 'postgres-backup');

  await store.giveKeys(context);
  await createPasswords(context);
  await merge('the app');
  await app.whenReady('postgres');
  match(await app.log('postgres-0', 'postgres'), /there is no backup in \S+ The server starts empty/);
  await sql("CREATE TABLE notes AS SELECT 'first' AS text");
  const first = await backUp();
  await sql("INSERT INTO notes VALUES ('second')");
  const second = await backUp();
  await passCronJob(context, 'postgres-verify');
  deepStrictEqual(await store.files(`production/${context.namespace}/postgres`), [first, second, `${second}.verified`]);

  await store.giveKeys(context, false);
  await app.loseDisks('postgres-0');
  await app.whenWaiting('postgres-0', 'postgres', store.kind.wrongKeyError);
  await store.giveKeys(context);
  await app.whenReady('postgres');
  strictEqual(await rows(), 'first second');

  const secondServer = inChartEnd(`new Postgres(this, 'copy', {
    version: '${POSTGRES_VERSION}',
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('postgres-password'),
    restoreFrom: RestoreSource.fromBucket(bucket, { server: 'postgres', file: '${second}' }),
  });`);
  await merge('a rollback, and a second server', inBackup(`rollBackTo: { file: '${first}' },`), secondServer);
  await Promise.all([app.whenReady('postgres'), app.whenReady('copy')]);
  deepStrictEqual([await rows(), await rows('copy-0')], ['first', 'first second']);
  context.runs('postgres', await sql('SHOW server_version'));
}
