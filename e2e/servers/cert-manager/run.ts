// Validates objects against the CRDs of cert-manager and the Prometheus Operator on a real API server. It covers the
// Certificate from `addCertificate()` in docs/guides/tls.md, and the Certificate, PodMonitor and PrometheusRule of a
// server class. Neither controller runs. It also runs the guide's OpenSSL commands.
import '../../harness/build/own-sources';
import { deepStrictEqual, ok, rejects } from 'assert';
import { readFileSync } from 'fs';
import { join, resolve } from 'path';
import { compileFunction } from 'vm';
import { App, Chart, Cron, Duration, Size } from 'cdk8s';
import { transformSync } from 'esbuild';
import { parse, parseAllDocuments } from 'yaml';
import { Credentials, Metrics, Redis, StatefulWorkload, Tls } from '../../../src';
import { goSources } from '../../harness/build/go-binary';
import { ControlPlane } from '../../harness/control-plane/control-plane';
import { KubernetesObject } from '../../harness/control-plane/resource-paths';
import { shared, slowTest } from '../../harness/slow-test';
import { Shell } from '../../linter/procedures/shell';
import { pageBlock } from '../../scenarios/servers/faults/page-commands';
import { define, namespace } from '../../workload/gitops/set-up';

function definition(module: string, path: string, file: string): KubernetesObject {
  return parse(readFileSync(join(goSources({ module }, path), file), 'utf8'));
}

function objectOf(chart: Chart, kind: string) {
  const objects = parseAllDocuments(App.of(chart).synthYaml()).map((document) => document.toJS());
  return objects.find((object) => object.kind === kind);
}

function addCertificateOfGuide(workload: StatefulWorkload): void {
  const [, source] = /^```ts\n([\s\S]*?)^```$/m.exec(
    readFileSync(resolve(__dirname, '../../../docs/guides/tls.md'), 'utf8'),
  )!;
  const { code } = transformSync(source, { loader: 'ts', format: 'cjs' });
  compileFunction(`${code}\naddCertificate(workload, 'my-ca');`, ['require', 'module', 'workload'])(
    require,
    {},
    workload,
  );
}

async function validateGuide(plane: ControlPlane): Promise<void> {
  const chart = new Chart(new App(), 'chart', { namespace: 'guide' });
  const workload = new StatefulWorkload(chart, 'db', { replicas: 3, runAs: 1000 });
  const server = workload.addContainer({ image: 'example.com/db:1.0', ports: [{ name: 'db', number: 7000 }] });
  workload.claim('data', { storage: Size.gibibytes(1) }).mount(server, '/data');
  addCertificateOfGuide(workload);
  const certificate = objectOf(chart, 'Certificate');
  const create = (changes: object) =>
    plane.client.create({ ...certificate, spec: { ...certificate.spec, ...changes } }, { strict: true, dryRun: true });
  await plane.apply([namespace(chart.namespace!)]);

  const { metadata, spec } = await create({});
  deepStrictEqual([metadata.namespace, spec.secretName], ['guide', 'db-tls']);
  for (const { fqdn } of workload.identity.pods) ok(spec.dnsNames.includes(fqdn), `the certificate lacks ${fqdn}`);
  // Invalid objects must be rejected, which proves that the API server enforces the schema.
  await rejects(create({ usages: ['serverAuth'] }), /Unsupported value: "serverAuth"/);
  await rejects(create({ dnsName: 'a' }), /unknown field "spec.dnsName"/);
}

/** All classes get these objects from the same code. */
async function validateClass(plane: ControlPlane, tls: Tls, metrics: Metrics): Promise<void> {
  const chart = new Chart(new App(), 'chart', { namespace: 'prod' });
  new Redis(chart, 'redis', {
    version: '8.8.0',
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('redis'),
    sentinel: {},
    backup: { schedule: Cron.daily(), verify: Cron.weekly(), storage: Size.gibibytes(5) },
    tls,
    metrics,
  });
  await plane.apply([namespace('prod')]);
  for (const object of ['Certificate', 'PodMonitor', 'PrometheusRule'].map((kind) => objectOf(chart, kind))) {
    const create = (changes: object) =>
      plane.client.create({ ...object, spec: { ...object.spec, ...changes } }, { strict: true, dryRun: true });
    await create({});
    await rejects(create({ mistake: true }), /unknown field "spec.mistake"/);
  }
}

async function defineResources(plane: ControlPlane): Promise<void> {
  const certificates = definition(
    'e2e/harness/go/cert-manager',
    'github.com/cert-manager/cert-manager',
    'deploy/crds/cert-manager.io_certificates.yaml',
  );
  const ofPrometheus = ['podmonitors', 'prometheusrules'].map((plural) =>
    definition(
      'e2e/harness/go/prometheus-config-reloader',
      'github.com/prometheus-operator/prometheus-operator',
      `example/prometheus-operator-crd/monitoring.coreos.com_${plural}.yaml`,
    ),
  );
  await define(plane, 'cert-manager.io/v1', [certificates]);
  await define(plane, 'monitoring.coreos.com/v1', ofPrometheus);
}

// This is a separate step, so that the control plane is stopped even if its resources cannot be defined.
const emptyPlane = shared(
  () => ControlPlane.start({ version: '1.34' }),
  (plane) => plane.stop(),
);
const controlPlane = shared(async () => {
  const plane = await emptyPlane();
  await defineResources(plane);
  return plane;
});

slowTest('the Certificate of the guide is valid', async () => validateGuide(await controlPlane()));

slowTest('the Certificate, the PodMonitor and the PrometheusRule of a class are valid without options', async () => {
  await validateClass(await controlPlane(), Tls.fromIssuer('ca'), Metrics.podMonitor({ alerts: true }));
});

slowTest('the Certificate, the PodMonitor and the PrometheusRule of a class are valid with all options', async () => {
  await validateClass(
    await controlPlane(),
    Tls.fromIssuer('ca', {
      kind: 'Issuer',
      group: 'example.com',
      dnsNames: ['redis.example.com'],
      duration: Duration.days(30),
    }),
    Metrics.podMonitor({ labels: { release: 'main' }, interval: Duration.minutes(1), alerts: true }),
  );
});

slowTest(
  "the guide's OpenSSL commands make a certificate that passes a strict check, as in Python 3.13",
  async (run) => {
    const plane = await controlPlane();
    await plane.apply([namespace('mysql')]);
    const shell = new Shell(plane, run.folder.file('certificates'));
    await shell.succeed(`set -e; NAMES=DNS:mysql,DNS:mysql.mysql\n${pageBlock('../guides/tls.md', 'own-certificate')}`);
    for (const purpose of ['sslserver', 'sslclient']) {
      await shell.succeed(
        `openssl verify -x509_strict -purpose ${purpose} -verify_hostname mysql.mysql -CAfile ca.crt tls.crt`,
      );
    }
  },
);
