import { Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { rendered, variablesOf } from './support';
import { Credentials, ManifestChecker, MySql, Postgres, PostgresProps, RestoreSource, Tls } from '../../src';
import { sampledTest } from '../sample';

const secret = (name: string) => ({ credentials: Credentials.fromSecretName(name) });
const BASE = { storage: Size.gibibytes(5), ...secret('admin') };

function postgres(add: (db: Postgres, chart: Chart) => unknown, props: Partial<PostgresProps> = {}, name = 'db') {
  return rendered((chart) => add(new Postgres(chart, name, { version: '17.10', ...BASE, ...props }), chart));
}

const addShop = (db: Postgres) => db.addDatabase('shop', secret('shop'));
const containerOf = (job: any) => job.spec.template.spec.containers[0];

test('the Job of addDatabase() gets each grant as an argument, and each password in one variable', () => {
  const { object } = postgres((db) => {
    db.addDatabase('shop', { ...secret('shop'), extensions: ['citext', 'uuid-ossp'] }).addReadOnlyUser(
      'bi',
      secret('bi'),
    );
    db.addDatabase('crm', { ...secret('sales'), user: 'sales' }).addReadOnlyUser('bi', secret('bi'));
  });
  const container = containerOf(object('Job'));
  expect(container.args).toEqual([
    'owner shop shop citext uuid-ossp',
    'reader shop bi',
    'owner crm sales',
    'reader crm bi',
  ]);
  expect(variablesOf(container)).toEqual({
    PRIMARY_HOST: 'db-primary.prod.svc.cluster.local',
    POSTGRES_PASSWORD: 'admin/password',
    PASSWORD_OF_shop: 'shop/password',
    PASSWORD_OF_bi: 'bi/password',
    PASSWORD_OF_sales: 'sales/password',
  });
  expect(container.env.filter(({ name }: any) => name === 'PASSWORD_OF_bi')).toHaveLength(1);
  expect(object('CronJob').spec.jobTemplate.spec).toEqual(object('Job').spec);
});

test('addDatabase() adds a ConfigMap, a CronJob and a Job, and changes no existing object of the server', () => {
  const props = {
    tls: Tls.fromSecretName('tls'),
    backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(1) },
  };
  const before = postgres(() => undefined, props).objects;
  const after = postgres(addShop, props).objects;
  expect(after.slice(0, before.length)).toEqual(before);
  expect(after.slice(before.length).map(({ kind, metadata }) => `${kind} ${metadata.name}`)).toEqual([
    'ConfigMap db-databases',
    'CronJob db-databases',
    expect.stringMatching(/^Job db-databases-[0-9a-f]{5}$/),
  ]);
  expect(new ManifestChecker().checkObjects(after).filter(({ kind }) => kind.endsWith('Job'))).toEqual([]);
});

test('the Job of addDatabase() gets a new name only when its pod template changes', () => {
  const nameOf = (...args: Parameters<typeof postgres>) => postgres(...args).object('Job').metadata.name;
  const usual = nameOf(addShop);
  expect(nameOf(addShop, { replicas: 5, databaseJobs: { schedule: Cron.hourly() } })).toBe(usual);
  expect(nameOf(addShop, { version: '17.11' })).not.toBe(usual);
  expect(nameOf((db) => addShop(db).addReadOnlyUser('bi', secret('bi')))).not.toBe(usual);
});

test('the Job of addDatabase() retries forever, and each run of its CronJob replaces a run that is stuck', () => {
  const { object } = postgres(addShop);
  expect(object('Job').spec).toEqual({ backoffLimit: 2147483647, template: expect.anything() });
  expect(object('CronJob').spec).toMatchObject({
    concurrencyPolicy: 'Replace',
    schedule: expect.stringMatching(/^[0-4]-59\/5 \* \* \* \*$/),
  });
});

test('the databaseJobs prop sets the schedule of the CronJob and the metadata of its pods', () => {
  const databaseJobs = { schedule: Cron.hourly(), podMetadata: { annotations: { mesh: 'native' } } };
  const { object } = postgres(addShop, { databaseJobs });
  expect(object('CronJob').spec.schedule).toBe('0 * * * *');
  expect(object('Job').spec.template.metadata.annotations).toEqual({ mesh: 'native' });
});

test('the databaseJobs prop sets the time zone of the CronJob', () => {
  const { object } = postgres(addShop, { databaseJobs: { timeZone: 'Etc/UTC' } });
  expect(object('CronJob').spec.timeZone).toBe('Etc/UTC');
});

test('the NetworkPolicy of the server allows the Job of addDatabase() to connect', () => {
  const { object } = postgres((db) => [db.workload.addNetworkPolicy(), addShop(db)]);
  expect(object('NetworkPolicy').spec.ingress.at(-1)).toMatchObject({
    from: [{ podSelector: { matchLabels: object('Job').spec.template.metadata.labels } }],
    ports: [{ port: 5432 }],
  });
});

test('connect() on an added database or read-only user gives the client the login of that user', () => {
  const { object } = postgres((db, chart) => {
    const client = new kplus.Deployment(chart, 'app', { containers: [{ image: 'app:1' }] });
    const shop = addShop(db);
    shop.connect(client);
    shop.addReadOnlyUser('bi', secret('bi')).connect(client, { prefix: 'BI_', url: 'BI_URL' });
  });
  expect(variablesOf(containerOf(object('Deployment')))).toMatchObject({
    PGDATABASE: 'shop',
    PGUSER: 'shop',
    PGPASSWORD: 'shop/password',
    BI_PASSWORD: 'bi/password',
    BI_URL: 'postgresql://bi:$(BI_PASSWORD)@db-primary:5432/shop?sslmode=disable',
  });
});

test('addDatabase() accepts the database that the database prop already declares', () => {
  const { object } = postgres(addShop, { database: { name: 'shop', ...secret('shop') } });
  expect(containerOf(object('Job')).args).toEqual(['owner shop shop']);
});

test('a user in several addDatabase() calls keeps the rights of the first call, such as createDb, in every grant that the Job applies', () => {
  const { object } = postgres((db) => {
    const options = { createDb: true, memberOf: ['writers', 'pg_monitor'], locale: 'C', extensions: ['citext'] };
    db.addDatabase('temporal', { ...secret('a'), ...options });
    db.addDatabase('visibility', { ...secret('a'), user: 'temporal', takeOwnership: true });
    db.addDatabase('immich', { ...secret('b'), superuser: true }).addReadOnlyUser('temporal', secret('a'));
  });
  expect(containerOf(object('Job')).args).toEqual([
    'owner temporal temporal citext createdb=true role=pg_monitor role=writers locale=C',
    'owner visibility temporal createdb=true role=pg_monitor role=writers handover=true',
    'owner immich immich superuser=true',
    'reader immich temporal createdb=true role=pg_monitor role=writers',
  ]);
});

test('the options of the database prop are passed to the server and to the Job of addDatabase()', () => {
  const { object } = postgres(addShop, {
    database: { name: 'shop', superuser: true, locale: 'de-DE', ...secret('shop') },
  });
  expect(variablesOf(containerOf(object('StatefulSet'))).APP_OPTIONS).toBe('superuser=true locale=de-DE');
  expect(containerOf(object('Job')).args).toEqual(['owner shop shop superuser=true']);
});

test('database options that are set to false or to an empty list change no manifest', () => {
  const database = { name: 'shop', ...secret('shop') };
  const off = { superuser: false, createDb: false, memberOf: [], takeOwnership: false };
  expect(postgres(addShop, { database: { ...database, ...off } }).objects).toEqual(
    postgres(addShop, { database }).objects,
  );
});

test('database and user names can have dashes and capitals, and the password variable still has a valid shell name', () => {
  const { object } = postgres((db) => db.addDatabase('My-Shop', { ...secret('shop'), user: 'Shop-App' }));
  expect(containerOf(object('Job')).args).toEqual(['owner My-Shop Shop-App']);
  expect(variablesOf(containerOf(object('Job'))).PASSWORD_OF_Shop_DASH_App).toBe('shop/password');
});

test('MySQL refuses Postgres-only options, both in the database prop and in addDatabase()', () => {
  const database = { name: 'shop', locale: 'C', ...secret('shop') };
  const synth = () =>
    rendered((chart) =>
      new MySql(chart, 'db', { version: '8.4.10', ...BASE, database }).addDatabase('crm', {
        ...secret('crm'),
        superuser: true,
      } as any),
    );
  expect(synth).toThrow(/only Postgres has the option locale[^]*only Postgres has the option superuser/);
});

test('addDatabase() on MySQL creates a Job with the MySQL scripts, and refuses extensions', () => {
  const mySql = (options: object) =>
    rendered((chart) =>
      new MySql(chart, 'db', { version: '8.4.10', ...BASE }).addDatabase('shop', { ...secret('shop'), ...options }),
    );
  const { object } = mySql({});
  expect(Object.keys(object('ConfigMap', 'db-databases').data)).toEqual(['databases.sh', 'grants.sh']);
  expect(variablesOf(containerOf(object('Job')))).toEqual({
    PRIMARY_HOST: 'db-primary.prod.svc.cluster.local',
    MYSQL_PWD: 'admin/password',
    PASSWORD_OF_shop: 'shop/password',
  });
  expect(() => mySql({ extensions: ['citext'] })).toThrow('only Postgres has extensions');
});

sampledTest.each<[string, (db: Postgres) => unknown, Partial<PostgresProps>?, string?]>([
  ['"Shop; DROP" is not a name', (db) => db.addDatabase('Shop; DROP', secret('a'))],
  ['"-shop" is not a name', (db) => db.addDatabase('-shop', secret('a'))],
  ['the name Postgres is reserved', (db) => db.addDatabase('Postgres', secret('a'))],
  ['the name a_DASH_b is reserved', (db) => db.addDatabase('a_DASH_b', secret('a'))],
  ['is not the name of a locale', (db) => db.addDatabase('shop', { ...secret('a'), locale: "C' OWNER x" })],
  ['expected a boolean, got "false"', (db) => db.addDatabase('shop', { ...secret('a'), superuser: 'false' as any })],
  ['memberOf: expected a list', (db) => db.addDatabase('shop', { ...secret('a'), memberOf: 7 as any })],
  [
    '"a superuser=true" is not a role name',
    addShop,
    { database: { name: 'app', memberOf: ['a superuser=true'], ...secret('a') } },
  ],
  ['write superuser: true instead', (db) => db.addDatabase('shop', { ...secret('a'), memberOf: ['postgres'] })],
  ['refuses to make shop a member of shop', (db) => db.addDatabase('shop', { ...secret('a'), memberOf: ['shop'] })],
  [
    'an earlier call declares the user shop with other rights',
    (db) => [addShop(db), db.addDatabase('b', { ...secret('shop'), user: 'shop', createDb: true })],
  ],
  [
    'the database prop declares the user shop with other rights',
    (db) => db.addDatabase('shop', { ...secret('shop'), superuser: false }),
    { database: { name: 'shop', superuser: true, ...secret('shop') } },
  ],
  [
    'the database prop creates shop first',
    (db) => db.addDatabase('shop', { ...secret('shop'), locale: 'C' }),
    { database: { name: 'shop', ...secret('shop') } },
  ],
  [
    'app is declared as a superuser, so it cannot be read-only',
    (db) => addShop(db).addReadOnlyUser('app', secret('a')),
    { database: { name: 'app', superuser: true, ...secret('a') } },
  ],
  ['the name template1 is reserved', (db) => db.addDatabase('template1', secret('a'))],
  ['the name postgres is reserved', (db) => db.addDatabase('shop', { ...secret('a'), user: 'postgres' })],
  ['the name replication is reserved', (db) => addShop(db).addReadOnlyUser('replication', secret('a'))],
  ['this user could not log in', (db) => db.addDatabase('shop', undefined as any)],
  ['this password protects nothing', addShop, { credentials: Credentials.none('a test') }],
  ['the database shop is added twice', (db) => [addShop(db), addShop(db)]],
  ['shop is already a user of the database shop', (db) => addShop(db).addReadOnlyUser('shop', secret('shop'))],
  [
    'of the Secret shop, and a user can have only one',
    (db) => [addShop(db), db.addDatabase('b', { ...secret('b'), user: 'shop' })],
  ],
  ['of the Secret old, and a user can have only one', addShop, { database: { name: 'shop', ...secret('old') } }],
  ['makes app the owner of shop', addShop, { database: { name: 'shop', user: 'app', ...secret('a') } }],
  ['"a b" is not a valid extension name', (db) => db.addDatabase('shop', { ...secret('a'), extensions: ['a b'] })],
  ['databaseJobs.schedule', addShop, { databaseJobs: { schedule: Cron.schedule({ minute: '61' }) } }],
  ['databaseJobs.timeZone', addShop, { databaseJobs: { timeZone: 'Berlin' } }],
  ['give the server a shorter name', addShop, {}, 'a'.repeat(43)],
])('an invalid database or user fails the synth with a message that contains: %s', (message, ...args) => {
  expect(() => postgres(...args)).toThrow(message);
});

test('with restoreFrom, the error for an invalid database name warns that renaming the database would leave it empty', () => {
  const restoreFrom = RestoreSource.fromServer({ host: 'old', ...secret('old') });
  expect(() => postgres((db) => db.addDatabase('my.app', secret('shop')), { restoreFrom })).toThrow(
    'if the old database has this name, a different name gives an empty database, so migrate the data with a dump',
  );
});
