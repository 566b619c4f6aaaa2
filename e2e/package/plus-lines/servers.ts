// Passes objects of cdk8s-plus to the server classes wherever they take one. run.ts replaces the cdk8s-plus version in
// the import.
import { App, Chart, Cron, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Bucket, BucketCredentials, Credentials, IStatefulServer, Metrics, Postgres, Redis, Tls } from 'cdk8s-stateful';

const app = new App();
const chart = new Chart(app, 'shop', { namespace: 'prod' });
const secret = (name: string) => kplus.Secret.fromSecretName(chart, `secret-${name}`, name);
const credentials = Credentials.fromSecret(new kplus.Secret(chart, 'password', { metadata: { name: 'password' } }));
const resources = { cpu: { request: kplus.Cpu.millis(200) }, memory: { request: Size.gibibytes(1) } };

const db = new Postgres(chart, 'db', {
  version: '17.10',
  replicas: 1,
  storage: Size.gibibytes(20),
  credentials,
  resources,
  tls: Tls.fromSecret(secret('certificate')),
  metrics: Metrics.podMonitor({
    resources,
    scrapers: [kplus.Namespaces.select(chart, 'monitoring', { names: ['monitoring'] })],
  }),
  backup: {
    schedule: Cron.daily(),
    verify: Cron.weekly(),
    bucket: Bucket.s3({ name: 'backups', credentials: BucketCredentials.fromSecretName('keys') }),
    serviceAccount: kplus.ServiceAccount.fromServiceAccountName(chart, 'account', 'backups'),
    resources,
  },
  databaseJobs: { resources },
});
db.workload.addNetworkPolicy();
db.container.env.addVariable('TZ', kplus.EnvValue.fromValue('UTC'));

const web = new kplus.Deployment(chart, 'web', {
  initContainers: [{ name: 'migrate', image: 'example.com/shop:1.0' }],
});
const container = web.addContainer({
  image: 'example.com/shop:1.0',
  envVariables: { OWN: kplus.EnvValue.fromValue('$(PGHOST) $(REDIS_URL)/1') },
});
const shop = db.addDatabase('shop', { credentials: Credentials.fromSecret(secret('shop')) });
shop.connect(web, { url: 'DATABASE_URL' });

const cache: IStatefulServer = Redis.cache(chart, 'cache', {
  version: '8.8.0',
  memory: Size.mebibytes(256),
  credentials,
});
cache.connect(web, { url: 'REDIS_URL', containers: [container] });

const nightly = new kplus.CronJob(chart, 'nightly', {
  schedule: Cron.daily(),
  containers: [{ image: 'example.com/shop:1.0' }],
});
shop.connect(nightly, { caSecret: secret('ca') });

app.synth();
