import { deepStrictEqual, match, strictEqual } from 'assert';
import * as cdk8s from 'cdk8s';
import { Context } from '../runner/context';
import { CopyFixture } from './copying/fixture';
import { POSTGRES_VERSION, SHOP, declareApp, prepareApp, serverImages } from './guide-app';
import * as library from '../../../src';
import { type Edit, SNIPPETS, allOf } from '../../../test/docs/managed-app';
import { busybox } from '../../harness/images/library';
import { defaultStorageClass } from '../runner/foreign';
import { Scenario } from '../runner/scenario';
import { POSTGRES_PACKAGES } from '../servers/postgres/images';
import { passCronJob } from '../support/jobs';

const CLASSES = '/apis/storage.k8s.io/v1/storageclasses';
const IS_DEFAULT = 'storageclass.kubernetes.io/is-default-class';
/** The scheduler may not notice the class that a waiting PVC gets, and tries its pod again only after five minutes. */
const SCHEDULER_RETRY = 420;
const { backupScratch, defaultClass, requests, selectors } = SNIPPETS;

export const managedApp: Scenario = {
  name: 'managed-app',
  description:
    'Without a default StorageClass, the app of the guide waits until it gets the class of the guide to managed clusters, and then makes and tests a backup; a copy with `restoreScratch` needs no default class, and its PVC is deleted afterwards',
  system: 'Postgres',
  images: () => [...serverImages(), { ...busybox(), name: SHOP, entrypoint: ['sleep', '3600'], user: '1000' }],
  packages: POSTGRES_PACKAGES,
  // The application has the defaults of cdk8s-plus, which the level `restricted` refuses.
  privileged: true,
  alone: 'cluster',
  ours: true,
  slow: true,
  run: async (context) => {
    const s3 = await prepareApp(context);
    const provisioner = await removeDefaultClass(context);
    const fixture = new CopyFixture(context);
    const withProvisioner: Edit = (program) => program.replace('ebs.csi.eks.amazonaws.com', provisioner);
    const declare = (chart: cdk8s.Chart, edit: Edit) => declareApp(chart, s3, allOf(edit, withProvisioner));
    const sql = (pod: string, text: string) => fixture.shell(pod, 'psql -XAt -d app -c "$1"', [text]);

    const withoutClass = allOf(selectors, requests, backupScratch);
    await fixture.merge('the app without a class', (chart) => declare(chart, withoutClass));
    await fixture.until('postgres-0 to find no volume', async () => {
      const { conditions = [] } = (await fixture.get('pods/postgres-0')).status;
      return conditions.some(({ message = '' }) => message.includes('unbound immediate PersistentVolumeClaims'));
    });
    const { uid } = (await fixture.get('pods/postgres-0')).metadata;

    context.atEnd(() => context.client.delete(`${CLASSES}/gp3`));
    const withClass = allOf(withoutClass, defaultClass);
    await fixture.merge('the default class', (chart) => declare(chart, withClass));
    await context.until(
      'a node for postgres-0',
      SCHEDULER_RETRY,
      async () => (await fixture.get('pods/postgres-0')).spec.nodeName,
      1000,
    );
    await Promise.all([fixture.whenReady('postgres'), fixture.whenReady('cache')]);
    strictEqual((await fixture.get('pods/postgres-0')).metadata.uid, uid);
    strictEqual((await fixture.get('persistentvolumeclaims/data-postgres-0')).spec.storageClassName, 'gp3');
    await fixture.until('the application to run', async () =>
      (await fixture.get('apps/v1/deployments')).items.every(({ status }: any) => status.readyReplicas > 0),
    );
    await sql('postgres-0', "CREATE TABLE notes AS SELECT 'kept' AS text");
    match(await passCronJob(context, 'postgres-backup'), /^Uploaded /m);
    await passCronJob(context, 'postgres-verify');

    const other = new CopyFixture(context);
    await markAsDefault(context, 'gp3', false);
    await other.merge('a copy with a scratch PVC', (chart) => declareCopy(chart, true));
    await other.whenReady('copy');
    strictEqual(await sql('copy-0', 'SELECT text FROM notes'), 'kept');
    const scratch = `${await other.restorePod()}-backup`;
    const { spec, status } = await other.get(`persistentvolumeclaims/${scratch}`);
    deepStrictEqual([spec.storageClassName, status.phase], ['gp3', 'Bound']);

    await other.merge('the copy without its source', (chart) => declareCopy(chart, false));
    await other.until('the scratch PVC to be deleted', async () =>
      (await other.get('persistentvolumeclaims')).items.every(({ metadata }: any) => metadata.name !== scratch),
    );
    await other.whenReady('copy');
    strictEqual(await sql('copy-0', 'SELECT text FROM notes'), 'kept');
    context.runs('postgres', await sql('copy-0', 'SHOW server_version'));
  },
};

function markAsDefault({ client }: Context, name: string, isDefault: boolean): Promise<unknown> {
  return client.patch(`${CLASSES}/${name}`, { metadata: { annotations: { [IS_DEFAULT]: `${isDefault}` } } });
}

/** Leaves the cluster without a default StorageClass until the scenario ends, and returns the provisioner of that class. */
async function removeDefaultClass(context: Context): Promise<string> {
  const name = defaultStorageClass((await context.client.get(CLASSES)).items)!;
  context.atEnd(() => markAsDefault(context, name, true));
  await markAsDefault(context, name, false);
  return (await context.client.get(`${CLASSES}/${name}`)).provisioner;
}

function declareCopy(chart: cdk8s.Chart, copies: boolean): void {
  const credentials = library.Credentials.fromSecretName('postgres-password');
  const volume = { storage: cdk8s.Size.gibibytes(1), storageClassName: 'gp3' };
  new library.Postgres(chart, 'copy', {
    version: POSTGRES_VERSION,
    replicas: 1,
    credentials,
    ...volume,
    ...(copies && {
      restoreFrom: library.RestoreSource.fromServer({ host: 'postgres-primary', credentials }),
      restoreScratch: volume,
    }),
  });
}
