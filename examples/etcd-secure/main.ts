import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, Spread, StatefulWorkload } from 'cdk8s-stateful';

const [DATA, TLS] = ['/var/lib/etcd', '/etc/tls'];

/** Three etcd members that require certificates from each other and from clients, with metrics and a way to restore a backup. */
export class EtcdSecureChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'etcd', ...props });
    const workload = this.workload = new StatefulWorkload(this, 'etcd', {
      replicas: 3,
      untracked: true,
      members: Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }),
      spread: Spread.perHost(),
      runAs: 1000,
    });
    const data = workload.claim('data', { storage: Size.gibibytes(10) });
    const tls = kplus.Volume.fromSecret(this, 'TlsFiles', kplus.Secret.fromSecretName(this, 'Tls', 'etcd-tls'), { name: 'tls' });
    const secret = kplus.Secret.fromSecretName(this, 'Password', 'etcd-password');

    const probe = { port: 2381, periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(3) };
    workload.addContainer({
      name: 'etcd',
      image: 'gcr.io/etcd-development/etcd:v3.6.16',
      command: ['/usr/local/bin/etcd'],
      args: [
        `--name=${workload.self('{name}')}`,
        `--data-dir=${DATA}/data`,
        '--listen-peer-urls=https://0.0.0.0:2380',
        '--listen-client-urls=https://0.0.0.0:2379',
        // Metrics and probes only: the kubelet has no client certificate.
        '--listen-metrics-urls=http://0.0.0.0:2381',
        `--initial-advertise-peer-urls=${workload.self('https://{fqdn}:2380')}`,
        `--advertise-client-urls=${workload.self('https://{fqdn}:2379')}`,
        `--initial-cluster=${workload.peers('{name}=https://{fqdn}:2380')}`,
        ...['--', '--peer-'].flatMap((side) => [
          `${side}client-cert-auth`, `${side}trusted-ca-file=${TLS}/ca.crt`, `${side}cert-file=${TLS}/tls.crt`, `${side}key-file=${TLS}/tls.key`,
        ]),
      ],
      // For `kubectl exec … etcdctl`.
      envVariables: {
        ETCDCTL_ENDPOINTS: kplus.EnvValue.fromValue(workload.self('https://{fqdn}:2379')),
        ETCDCTL_CACERT: kplus.EnvValue.fromValue(`${TLS}/ca.crt`),
        ETCDCTL_CERT: kplus.EnvValue.fromValue(`${TLS}/tls.crt`),
        ETCDCTL_KEY: kplus.EnvValue.fromValue(`${TLS}/tls.key`),
        ETCDCTL_USER: kplus.EnvValue.fromValue('root'),
        ETCDCTL_PASSWORD: kplus.EnvValue.fromSecretValue({ secret, key: 'password' }),
      },
      ports: [{ name: 'client', number: 2379 }, { name: 'peer', number: 2380 }, { name: 'metrics', number: 2381 }],
      volumeMounts: [{ path: TLS, volume: tls, readOnly: true }],
      startup: kplus.Probe.fromHttpGet('/livez', { ...probe, failureThreshold: 60 }),
      liveness: kplus.Probe.fromHttpGet('/livez', { ...probe, failureThreshold: 6 }),
      readiness: kplus.Probe.fromHttpGet('/readyz', probe),
      resources: { cpu: { request: kplus.Cpu.millis(200) }, memory: { request: Size.mebibytes(512) } },
    }).mount(DATA, data);

    // The image of etcd has no shell and no tar. One helper lets `kubectl cp` reach the volume; the other switches to restored data.
    const helper = { image: 'busybox:1.35.0', resources: { cpu: { request: kplus.Cpu.millis(1) }, memory: { request: Size.mebibytes(8) } } };
    workload.addContainer({ ...helper, name: 'files', command: ['sh', '-c', 'trap exit TERM; sleep inf & wait'] }).mount(DATA, data);
    workload.addInitContainer({
      ...helper,
      name: 'restore',
      command: ['sh', '-ec', `cd ${DATA}
[ -d restored ] || exit 0
if [ -d data ]; then rm -rf previous; mv data previous; fi
mv restored data`],
    }).mount(DATA, data);
  }
}

if (require.main === module) {
  const app = new App();
  new EtcdSecureChart(app, 'etcd-secure');
  app.synth();
}
