import { match, strictEqual } from 'assert';
import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { NAME, POSTGRES } from './subjects';
import { Credentials, Postgres, WhenEmpty } from '../../../../src';
import { goBinary } from '../../../harness/build/go-binary';
import { KUBE_ROUTER } from '../../../harness/build/programs';
import { ENFORCER_PACKAGES } from '../../../servers/network-policies/enforcer';
import { Context } from '../../runner/context';
import { Scenario } from '../../runner/scenario';
import { enforcePolicies } from '../../support/enforced-policies';
import { passCronJob } from '../../support/jobs';
import { LEAP_DAY } from '../../support/leap-day';
import { otherNamespace } from '../../support/namespaces';
import { S3Server, s3Images } from '../../support/s3';
import { createSecret } from '../../support/secrets';
import { ClientFixture, client } from '../clients/fixture';

const psql = (statement: string) => `psql -XAtqw -c "${statement}"`;

function declare(chart: Chart, s3: S3Server, bucketAddress: string): Postgres {
  const credentials = Credentials.fromSecretName('password');
  const server = POSTGRES.declare(chart, {
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials,
    backup: { schedule: LEAP_DAY, verify: LEAP_DAY, bucket: s3.bucket(), whenEmpty: WhenEmpty.restoreNewest() },
  }) as Postgres;
  const [crm, stranger] = ['crm', 'stranger'].map((name) => client(chart, name, server.workload.containers[0].image));
  server.addDatabase('crm', { credentials }).connect(crm);
  server.restrictNetwork({ bucket: [kplus.NetworkPolicyIpBlock.ipv4(chart, 'bucket', `${bucketAddress}/32`)] });

  const { ALLOW, DENY } = kplus.NetworkPolicyTrafficDefault;
  new kplus.NetworkPolicy(chart, 'default-deny', { ingress: { default: DENY }, egress: { default: DENY } });
  for (const selector of [crm, stranger]) {
    new kplus.NetworkPolicy(selector, 'egress', { selector, egress: { default: ALLOW } });
  }
  return server;
}

async function run(context: Context): Promise<void> {
  const store = await otherNamespace(context, 's3');
  const s3 = await S3Server.start(store);
  const podIP = await context.forManifests(
    '198.18.0.1',
    async () => (await store.client.get(store.path('pods/s3-0'))).status.podIP,
  );
  await s3.giveKeys(context);
  await createSecret(context, 'password', { password: 'secret' });

  const enforcer = await enforcePolicies(context);

  context.step('starting the server and adding a database');
  const fixture = new ClientFixture(context);
  await fixture.apply((chart) => declare(chart, s3, podIP));
  await fixture.whenJobComplete();
  await fixture.whenPrints('crm', psql('SELECT current_database()'), 'crm');
  strictEqual(await fixture.inClient('crm', psql('CREATE TABLE leads AS SELECT 7 AS n')), '');

  context.step('connecting as a stranger');
  const member = (await context.client.get(context.path(`pods/${NAME}-0`))).status.podIP;
  const ping = `pg_isready -U crm -h ${member} -t 30`;
  match(await fixture.inClient('crm', ping), /accepting connections/);
  match(await fixture.inClient('stranger', ping), /no response/);

  match(await passCronJob(context, `${NAME}-backup`), /^Uploaded /m);
  match(await passCronJob(context, `${NAME}-verify`), /^Tables in the database crm: 1$/m);

  context.step('losing the volume, and reading the restored row');
  await fixture.kubectl('delete', 'pvc', `data-${NAME}-0`, '--wait=false');
  await fixture.kubectl('delete', 'pod', `${NAME}-0`);
  await fixture.whenPrints('crm', psql('SELECT n FROM leads'), '7');
  match(await fixture.kubectl('logs', `${NAME}-0`), /Restored orders-/);
  enforcer.check();
}

export const defaultDeny: Scenario = {
  name: 'default-deny',
  description:
    'while kube-router enforces a default-deny policy, `restrictNetwork()` allows an added database, a backup, a trial restore and the recovery of a lost volume, and a stranger cannot connect',
  system: `Backups of ${POSTGRES.title}`,
  slow: true,
  ours: true,
  images: () => [...POSTGRES.images(), ...s3Images()],
  packages: new Map([...(POSTGRES.packages ?? []), ...ENFORCER_PACKAGES]),
  prepare: () => goBinary(KUBE_ROUTER),
  run,
};
