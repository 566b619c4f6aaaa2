import { deepStrictEqual, match, notStrictEqual, strictEqual } from 'assert';
import { X509Certificate } from 'crypto';
import { readFileSync } from 'fs';
import { join, resolve } from 'path';
import { connect } from 'tls';
import { Duration, Size } from 'cdk8s';
import { parse, parseAllDocuments } from 'yaml';
import { ClientFixture, client, secret } from './fixture';
import { Postgres, Tls } from '../../../../src';
import { goBinary, goSources } from '../../../harness/build/go-binary';
import { CERT_MANAGER } from '../../../harness/build/programs';
import { Run } from '../../../harness/process/run';
import { namespace } from '../../../workload/gitops/set-up';
import { Context } from '../../runner/context';
import { ourCluster } from '../../runner/our-cluster';
import { Scenario } from '../../runner/scenario';
import { POSTGRES_PACKAGES, serverImage } from '../../servers/postgres/images';
import { createSecret, secretValue } from '../../support/secrets';

const VERSION = '17.10';
const IMAGE = `postgres:${VERSION}`;
const RESOURCES = ['certificates', 'certificaterequests', 'issuers', 'clusterissuers'];
const GUIDE = resolve(__dirname, '../../../../docs/guides/tls.md');

/** The variables of `connect()` make psql verify the certificate and its name. */
const psql = (statement: string): string => `psql -XAtqw -c "${statement}"`;

async function installCertManager(context: Context): Promise<void> {
  const sources = goSources(CERT_MANAGER, 'github.com/cert-manager/cert-manager');
  const definitions = RESOURCES.map((plural) =>
    parse(readFileSync(join(sources, `deploy/crds/cert-manager.io_${plural}.yaml`), 'utf8')),
  );
  const names = definitions.map(({ metadata }) => `crd/${metadata.name}`);
  await context.client.apply([namespace('cert-manager'), ...definitions]);
  context.atEnd(() => context.kubectl.run(['delete', 'namespace/cert-manager', ...names], 120));
  await context.eventually('the CRDs', () => context.kubectl.run(['wait', '--for=condition=Established', ...names]));

  const run = new Run();
  context.atEnd(() => run.stop());
  run.processes.start('cert-manager', goBinary(CERT_MANAGER), [ourCluster()!.kubeconfig]);
  context.runs('cert-manager', sources.split('@v').pop()!);
}

/** Asks for a new certificate as `cmctl renew` does, and waits until it is issued. */
async function renew(context: Context, inNamespace: string, name: string): Promise<void> {
  context.step(`renewing the certificate ${name}`);
  const path = `/apis/cert-manager.io/v1/namespaces/${inNamespace}/certificates/${name}`;
  const { revision, conditions } = (await context.client.get(path)).status;
  const issuing = { type: 'Issuing', status: 'True', reason: 'ManuallyTriggered' };
  await context.client.patch(`${path}/status`, { status: { conditions: [...conditions, issuing] } });
  await context.until(`a new ${name}`, 120, async () => (await context.client.get(path)).status.revision > revision);
}

/** The serial number of the certificate that the server presents, which must be valid under this CA. */
async function servedSerial(context: Context, ca: string): Promise<string> {
  const { podIP: host } = (await context.client.get(context.path('pods/db-0'))).status;
  return new Promise((succeed, fail) => {
    const socket = connect({ host, port: 5432, servername: 'db-primary', ca, ALPNProtocols: ['postgresql'] }, () => {
      succeed(socket.getPeerX509Certificate()!.serialNumber);
      socket.end();
    }).once('error', fail);
  });
}

async function daysOfCertificate(context: Context): Promise<number> {
  const { validFrom, validTo } = new X509Certificate(await secretValue(context, 'db-tls', 'tls.crt'));
  return (Date.parse(validTo) - Date.parse(validFrom)) / Duration.days(1).toMilliseconds();
}

/** Writes over new connections until the server and the client have the Secret's files. Returns the outputs of psql. */
async function writeUntilRenewed(context: Context, fixture: ClientFixture): Promise<string[]> {
  const ca = await secretValue(context, 'db-tls', 'ca.crt');
  const { serialNumber } = new X509Certificate(await secretValue(context, 'db-tls', 'tls.crt'));
  const outputs: string[] = [];
  await fixture.until('the pods to use the renewed Secret', async () => {
    outputs.push(await fixture.inClient('shop', psql('INSERT INTO orders DEFAULT VALUES')));
    const isOnClient = (await fixture.inClient('shop', 'cat "$PGSSLROOTCERT"')) === ca.trim();
    const isOnServer = (await servedSerial(context, ca)) === serialNumber;
    return isOnClient && isOnServer;
  });
  return outputs;
}

async function followGuide(context: Context): Promise<void> {
  await context.onHost(() => installCertManager(context));
  const [, yaml] = /^```yaml\n([^]*?)^```$/m.exec(readFileSync(GUIDE, 'utf8'))!;
  await context.client.apply(parseAllDocuments(yaml).map((document) => document.toJS()));
  await createSecret(context, 'db-password', { password: 'password' });
  const rendered = context.synth((chart) => {
    const tls = Tls.fromIssuer('internal-ca');
    const props = { version: VERSION, replicas: 1, storage: Size.gibibytes(1), tls };
    new Postgres(chart, 'db', { ...props, ...secret('db') }).connect(client(chart, 'shop', IMAGE));
  });
  await context.apply(rendered);

  const fixture = new ClientFixture(context);
  await fixture.whenPrints('shop', psql('CREATE TABLE orders (); SELECT 1'), '1');
  // The final dot leads to the same Service, but the certificate lacks this spelling.
  const wrongName = `db-primary.${context.namespace}.svc.cluster.local.`;
  const underWrongName = await fixture.inClient('shop', `PGHOST=${wrongName} ${psql('SELECT 1')}`);
  match(underWrongName, /does not match host name/);
  strictEqual(await context.onHost(() => daysOfCertificate(context)), 90);
  const [member, firstCa] = [await fixture.member(), await secretValue(context, 'db-tls', 'ca.crt')];

  await renew(context, context.namespace, 'db');
  const outputs = await context.onHost(() => writeUntilRenewed(context, fixture));
  await renew(context, 'cert-manager', 'internal-ca');
  outputs.push(...(await context.onHost(() => writeUntilRenewed(context, fixture))));
  // This old copy is what locks clients out if the CA is short-lived.
  strictEqual(await secretValue(context, 'db-tls', 'ca.crt'), firstCa);
  await renew(context, context.namespace, 'db');
  notStrictEqual(await secretValue(context, 'db-tls', 'ca.crt'), firstCa);
  outputs.push(...(await context.onHost(() => writeUntilRenewed(context, fixture))));

  deepStrictEqual(
    outputs.filter((output) => output !== ''),
    [],
  );
  strictEqual(await fixture.inClient('shop', psql('SELECT count(*) FROM orders')), `${outputs.length}`);
  deepStrictEqual(await fixture.member(), member);
}

export const certManager: Scenario = {
  name: 'tls-cert-manager',
  description:
    "cert-manager issues a certificate from the CA of the TLS guide, and a client that verifies it keeps writing while the server's certificate and the CA are renewed",
  system: 'Postgres',
  images: () => [serverImage(VERSION)],
  packages: POSTGRES_PACKAGES,
  prepare: () => void goBinary(CERT_MANAGER),
  slow: true,
  ours: true,
  run: followGuide,
};
