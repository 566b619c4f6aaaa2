import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, StatefulWorkload } from 'cdk8s-stateful';

const TLS = '/etc/tls';
const SOCKET = '/run/redis/redis.sock';

/** A Redis master, pod 0, and its replicas, with a password, TLS, metrics, and a way to restore a backup. */
export class RedisSecureChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'redis', ...props });
    const workload = this.workload = new StatefulWorkload(this, 'redis', { replicas: 3, untracked: true, members: Members.primary(), runAs: 999 });
    const password = kplus.EnvValue.fromSecretValue({ secret: kplus.Secret.fromSecretName(this, 'Password', 'redis-password'), key: 'password' });
    const tls = kplus.Volume.fromSecret(this, 'TlsFiles', kplus.Secret.fromSecretName(this, 'Tls', 'redis-tls'), { name: 'tls' });
    // The probe and the exporter use a socket, so they need no certificate.
    const socket = { path: '/run/redis', volume: kplus.Volume.fromEmptyDir(this, 'Socket', 'socket') };

    // Redis overwrites dump.rdb when it stops, so a backup is put in its place at the next start.
    // The password goes into a file: arguments can be read in the process list of the node.
    const script = `[ ! -e /data/restore.rdb ] || mv /data/restore.rdb /data/dump.rdb
printf 'requirepass "%s"\\nmasterauth "%s"\\n' "$REDISCLI_AUTH" "$REDISCLI_AUTH" > /tmp/redis.conf
[ "$POD_ORDINAL" = 0 ] || set -- "$@" --replicaof ${workload.fqdn(0)} 6379
exec redis-server /tmp/redis.conf "$@"`;
    const ready = `redis-cli -s ${SOCKET} ping | grep -q PONG && redis-cli -s ${SOCKET} info replication | grep -Eq '^(role:master|master_link_status:up)'`;
    workload.addContainer({
      name: 'redis',
      image: 'redis:8.10.2',
      command: ['sh', '-ec', script, 'redis'],
      args: [
        '--dir', '/data', '--save', '60', '1', '--replica-announce-ip', workload.self('{fqdn}'), '--unixsocket', SOCKET,
        '--port', '0', '--tls-port', '6379', '--tls-replication', 'yes', '--tls-auth-clients', 'no',
        '--tls-ca-cert-file', `${TLS}/ca.crt`, '--tls-cert-file', `${TLS}/tls.crt`, '--tls-key-file', `${TLS}/tls.key`,
      ],
      envVariables: { REDISCLI_AUTH: password },
      ports: [{ name: 'redis', number: 6379 }],
      volumeMounts: [socket, { path: TLS, volume: tls, readOnly: true }],
      readiness: kplus.Probe.fromCommand(['sh', '-c', ready], { periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(5) }),
      resources: { cpu: { request: kplus.Cpu.millis(100) }, memory: { request: Size.mebibytes(256) } },
    }).mount('/data', workload.claim('data', { storage: Size.gibibytes(5) }));
    workload.addContainer({
      name: 'metrics',
      image: 'oliver006/redis_exporter:v1.45.0',
      args: [`--redis.addr=unix://${SOCKET}`],
      envVariables: { REDIS_PASSWORD: password },
      ports: [{ name: 'metrics', number: 9121 }],
      volumeMounts: [socket],
      resources: { cpu: { request: kplus.Cpu.millis(10) }, memory: { request: Size.mebibytes(32) } },
    });
  }
}

if (require.main === module) {
  const app = new App();
  new RedisSecureChart(app, 'redis-secure');
  app.synth();
}
