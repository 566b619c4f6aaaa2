import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { StatefulWorkload, UnhealthyPodEviction } from 'cdk8s-stateful';

const IMAGE = 'redis:8.10.2';

// Replicas copy whatever the master has. So an empty master starts only when its replicas say that they are empty too.
// With the append-only log, Redis ignores a snapshot from the time without it, so that snapshot becomes the first log.
const WAIT_FOR_DATA = `has_data() { [ -e /data/appendonlydir ] || [ -e /data/appendonly.aof ]; }
is_empty() { info=$(timeout 5 redis-cli -h "$1" info) && echo "$info" | grep -q ^loading:0 && ! echo "$info" | grep -q '^db[0-9]'; }
if ! has_data && [ -e /data/dump.rdb ]; then cp /data/dump.rdb /data/copy.rdb && mv /data/copy.rdb /data/appendonly.aof || exit; fi
[ "$POD_ORDINAL" = 0 ] || exit 0
trap 'exit 1' TERM
for replica; do
  until has_data || is_empty "$replica"; do
    echo "This disk is empty, but $replica has keys or does not answer. Waiting for a copy of the data."
    sleep 3
  done
done`;

/** A Redis master, pod 0, with replicas that find it by its name. */
export class RedisReplicationChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'default', ...props });
    const workload = (this.workload = new StatefulWorkload(this, 'test-redis-pod', {
      replicas: 3,
      // An empty master asks its replicas before it starts, so they must run without it.
      podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
      // A name that is asked for before it exists is cached as missing; the replicas ask while the master still loads.
      headlessService: { name: 'test-redis-service', publishNotReadyAddresses: true },
      // While the master is away every replica is unready, and holds what the master may have lost.
      unhealthyPodEviction: UnhealthyPodEviction.IF_HEALTHY_BUDGET,
      runAs: 999,
    }));

    const secret = kplus.Secret.fromSecretName(this, 'Password', 'redis-password');
    const envVariables = { REDISCLI_AUTH: kplus.EnvValue.fromSecretValue({ secret, key: 'password' }) };
    const data = workload.claim('data', { storage: Size.gibibytes(5) });
    const guard = workload.addInitContainer({
      name: 'wait-for-data',
      image: IMAGE,
      command: ['sh', '-c', WAIT_FOR_DATA, 'wait-for-data'],
      // Only the first two replicas are asked, so that adding more restarts no pod.
      args: workload.identity.pods.slice(1, 3).map(({ fqdn }) => fqdn),
      envVariables,
      resources: { memory: { request: Size.mebibytes(32) } },
    });
    guard.mount('/data', data);

    const probe = { periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(3) };
    const shell = (command: string) => kplus.Probe.fromCommand(['/bin/sh', '-c', command], probe);
    const redis = workload.addContainer({
      name: 'redis',
      image: IMAGE,
      command: workload.byOrdinal({
        first: ['redis-server'],
        others: ['redis-server', '--replicaof', workload.fqdn(0), '6379'],
      }),
      args: [
        '--dir',
        '/data',
        '--appendonly',
        'yes',
        // With the append-only log, each restart needs a full copy, which by default begins after five seconds.
        '--repl-diskless-sync-delay',
        '0',
        // The address is another one after each restart, the name never is.
        '--replica-announce-ip',
        workload.self('{fqdn}'),
        '--requirepass',
        '$(REDISCLI_AUTH)',
        '--masterauth',
        '$(REDISCLI_AUTH)',
      ],
      envVariables,
      ports: [{ name: 'redis', number: 6379 }],
      // A server that loads its data or has lost its master is alive.
      liveness: shell("redis-cli ping | grep -Eq 'PONG|LOADING|MASTERDOWN'"),
      // A replica answers pings without its data: ready is the one that has a link to the master.
      readiness: shell(
        "redis-cli ping | grep -q PONG && redis-cli info replication | grep -Eq '^(role:master|master_link_status:up)'",
      ),
      resources: { cpu: { request: kplus.Cpu.millis(100) }, memory: { request: Size.mebibytes(256) } },
    });
    redis.mount('/data', data);

    workload.addClientService({ name: 'test-redis-master', ordinal: 0 });
    workload.addClientService({ name: 'test-redis-read' });
  }
}

if (require.main === module) {
  const app = new App();
  new RedisReplicationChart(app, 'redis-replication');
  app.synth();
}
