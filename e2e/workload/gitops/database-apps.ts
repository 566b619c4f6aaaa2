// The database and the cache of one application, with the options that render Jobs, CronJobs and Deployments of their own.
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { HealthyApp } from './healthy-app';
import {
  Bucket,
  BucketCredentials,
  Credentials,
  Metrics,
  MySql,
  Postgres,
  Redis,
  RestoreSource,
  WhenEmpty,
} from '../../../src';
import { LEAP_DAY } from '../../scenarios/support/leap-day';

const BUCKET = Bucket.s3({
  name: 'backups',
  credentials: BucketCredentials.fromSecretName('s3-keys'),
  endpoint: 'https://s3.${DOMAIN}',
});
const COMMON = {
  credentials: Credentials.fromSecretName('password'),
  metrics: Metrics.podMonitor({ alerts: true }),
};
const ONE_MEMBER = {
  ...COMMON,
  replicas: 1,
  storage: Size.gibibytes(20),
  backup: { schedule: LEAP_DAY, keep: 14, bucket: BUCKET, verify: LEAP_DAY, whenEmpty: WhenEmpty.restoreNewest() },
};
const FROM_SERVER = RestoreSource.fromServer({ host: 'old.${DOMAIN}', credentials: Credentials.fromSecretName('old') });
const SHOP = { credentials: Credentials.fromSecretName('shop') };

function client(chart: Chart): kplus.Deployment {
  const containers = [{ image: 'example.com/shop:${TAG}' }];
  return new kplus.Deployment(chart, 'shop', { metadata: { name: 'shop' }, replicas: 1, containers });
}

function app(name: string, subject: string, declare: HealthyApp['declare']): HealthyApp {
  return { name: `app-one-${name}`, subject, what: 'installed', uses: ['TAG', 'DOMAIN'], declare };
}

export const DATABASE_APPS: readonly HealthyApp[] = [
  app('postgres', 'one `Postgres` from a server, with a bucket, an added database and a cache', (chart) => {
    const shop = client(chart);
    const db = new Postgres(chart, 'db', { ...ONE_MEMBER, version: '17.10', restoreFrom: FROM_SERVER });
    db.addDatabase('shop', { ...SHOP, extensions: ['pg_trgm'] }).connect(shop, { url: 'DATABASE_URL' });
    const cache = Redis.cache(chart, 'cache', { ...COMMON, version: '8.8.0', memory: Size.mebibytes(256) });
    cache.connect(shop, { url: 'REDIS_URL' });
  }),
  app('mysql', 'one `MySql` from a bucket, with an added database', (chart) => {
    const restoreFrom = RestoreSource.fromBucket(BUCKET);
    const db = new MySql(chart, 'db', { ...ONE_MEMBER, version: '8.4.10', restoreFrom });
    db.addDatabase('shop', SHOP).connect(client(chart), { url: 'DATABASE_URL' });
  }),
  app('redis', 'one `Redis` from a server, with backups in a bucket and on a PVC', (chart) => {
    const backup = { ...ONE_MEMBER.backup, storage: Size.gibibytes(50), scratchStorage: Size.gibibytes(50) };
    const db = new Redis(chart, 'db', { ...ONE_MEMBER, version: '8.8.0', restoreFrom: FROM_SERVER, backup });
    db.connect(client(chart), { url: 'REDIS_URL' });
  }),
];
