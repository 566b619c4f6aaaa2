import { strictEqual } from 'assert';
import { SMALL_SERVER, CopyFixture, credentials, transferImage } from './fixture';
import { AS_APPLICATION, OLD_VERSION, READ_SHOP, SHOP, psql, startOldPostgres } from './old-postgres';
import { Postgres, RestoreSource } from '../../../../src';
import { Scenario } from '../../runner/scenario';
import { MAJOR_VERSIONS, POSTGRES_PACKAGES, serverImage } from '../../servers/postgres/images';

const VERSION = MAJOR_VERSIONS[17];
/** Postgres checks a constraint again when it loads the row, and by then the function refuses it. */
const ROW_THAT_CANNOT_BE_LOADED = [
  "CREATE FUNCTION is_allowed() RETURNS boolean LANGUAGE sql AS 'SELECT true'",
  'CREATE TABLE checked (n int CONSTRAINT allowed CHECK (public.is_allowed()))',
  'INSERT INTO checked VALUES (1)',
  "CREATE OR REPLACE FUNCTION is_allowed() RETURNS boolean LANGUAGE sql AS 'SELECT false'",
];

export const copyAfterFailure: Scenario = {
  name: 'copy-after-failure',
  description: 'Postgres copies its source again after a load has failed, so correcting the source is enough',
  system: 'Postgres',
  images: () => [serverImage(OLD_VERSION), serverImage(VERSION), transferImage()],
  packages: POSTGRES_PACKAGES,
  slow: true,
  run: async (context) => {
    const fixture = await CopyFixture.open(context);
    await startOldPostgres(fixture);
    await psql(fixture, 'old-0', ROW_THAT_CANNOT_BE_LOADED);
    const props = {
      ...SMALL_SERVER,
      version: VERSION,
      database: { name: 'shop', user: 'app', credentials },
      restoreFrom: RestoreSource.fromServer({ host: 'old', user: 'app', credentials }),
    };
    await fixture.merge('the new server', (chart) => new Postgres(chart, 'db', props));
    await fixture.until('the load to fail', async () => {
      const { status } = await fixture.get('pods/db-0');
      const [{ lastState, restartCount }] = status.containerStatuses;
      // The kubelet can lose a container's last state, but not its restart count.
      return lastState.terminated !== undefined || restartCount > 0;
    });
    const { uid } = (await fixture.get('pods/db-0')).metadata;

    await psql(fixture, 'old-0', ['ALTER TABLE checked DROP CONSTRAINT allowed', 'INSERT INTO checked VALUES (2)']);
    await fixture.whenReady('db');
    strictEqual(await psql(fixture, 'db-0', [READ_SHOP, 'SELECT sum(n) FROM checked'], AS_APPLICATION), `${SHOP}\n3`);
    strictEqual((await fixture.get('pods/db-0')).metadata.uid, uid, 'the pod was replaced');
  },
};
