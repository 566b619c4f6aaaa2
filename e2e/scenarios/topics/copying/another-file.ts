import { strictEqual } from 'assert';
import { SMALL_SERVER, CopyFixture, transferImage } from './fixture';
import { psql } from './old-postgres';
import { Postgres, RestoreSource } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { MAJOR_VERSIONS, POSTGRES_PACKAGES, serverImage } from '../../servers/postgres/images';

const VERSION = MAJOR_VERSIONS[18];

function fileWith(sql: string): RestoreSource {
  const command = ['sh', '-c', 'echo "$0" > "$BACKUP_FILE"', sql];
  return RestoreSource.fromContainer({ image: transferImage().name, command });
}

export const restoreAnotherFile: Scenario = {
  name: 'restore-another-file',
  description:
    'after a file of `restoreFrom` has not loaded, Postgres with three members loads another one once its first pod is deleted, although that pod may get the old template',
  system: 'Postgres',
  images: () => [serverImage(VERSION), transferImage()],
  packages: POSTGRES_PACKAGES,
  slow: true,
  run: async (context) => {
    const fixture = await CopyFixture.open(context);
    const merge = (what: string, sql: string) => {
      const props = { ...SMALL_SERVER, replicas: 3, version: VERSION, restoreFrom: fileWith(sql) };
      return fixture.merge(what, (chart) => new Postgres(chart, 'db', props));
    };
    await merge('a file that does not load', 'SELECT * FROM missing;');
    await fixture.until('the load to fail', async () => {
      const { status } = await fixture.get('pods/db-0');
      return status.containerStatuses[0].restartCount > 0;
    });

    await merge('another file', 'CREATE TABLE orders AS SELECT 42 AS id;');
    await context.kubectl.run(['rollout', 'status', 'deployment/db-restore', `--namespace=${context.namespace}`], 300);
    await fixture.deletePod('db-0');
    const { updateRevision } = (await fixture.get('apps/v1/statefulsets/db')).status;
    const { labels } = (await fixture.until('a new first pod', () => fixture.get('pods/db-0'))).metadata;
    context.step(`db-0 has the ${labels['controller-revision-hash'] === updateRevision ? 'new' : 'old'} template`);
    await fixture.whenReady('db');
    for (const pod of ['db-0', 'db-1', 'db-2']) strictEqual(await psql(fixture, pod, 'SELECT id FROM orders'), '42');
  },
};
