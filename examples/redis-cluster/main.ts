import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, StatefulWorkload } from 'cdk8s-stateful';

export const STORAGE = Size.gibibytes(5);

/** A Redis Cluster of three masters with a replica each, which finds together again when all addresses change. */
export function addRedisCluster(chart: Chart, replicas: number, storageClassName?: string): StatefulWorkload {
  const workload = new StatefulWorkload(chart, 'redis-app', {
    replicas,
    headlessService: { name: 'redis-service' },
    // A master acknowledges a write before its replica has it.
    members: Members.sharded({ copies: 1, bootstrapTogether: true, bootstrapSize: 6 }),
    runAs: 999,
  });

  // An empty member at the address of a lost master would erase its replica. So a member gives no copy, and is not ready, until it has slots or a master.
  const hasRole = "redis-cli cluster nodes | grep -Eq 'myself,slave|myself.* connected [0-9]'";
  // SYNC stays forbidden: a replica falls back to it when PSYNC is refused, and then looks connected but never gets a write.
  // Members remember each other by address, and CLUSTER MEET takes no name. So while any member is out of reach,
  // the loop looks up the names again. `--cluster create` refuses members that are in a cluster: it never makes a second one.
  // A replica that hears of its master's new address from a third member keeps dialing the old one (seen with 7.0.15), until it is told again.
  // The password is written as \x41\x42, so it can hold any character. The entry point of the image loads the modules of Redis 8.
  const script = `[ -n "$REDISCLI_AUTH" ] || { echo 'The password is empty.'; exit 1; }
while sleep 5; do
  [ -n "$copies" ] || { ${hasRole} && copies=$(redis-cli acl setuser default +psync | grep -x OK); }
  if redis-cli cluster info | grep -qw cluster_known_nodes:1; then
    [ "$POD_ORDINAL" != 0 ] || redis-cli --cluster create ${workload.peers('{fqdn}:6379', { separator: ' ' })} --cluster-replicas 1 --cluster-yes
  elif redis-cli cluster nodes | grep -Eq ',(fail|noaddr)'; then
    getent hosts ${workload.peers('{fqdn}', { separator: ' ' })} |
      while read -r address _; do redis-cli cluster meet "$address" 6379 > /dev/null; done
  fi
  master=$(redis-cli info replication | sed -n 's/^master_host://p' | tr -d '\\r')
  if [ -n "$master" ] && ! redis-cli cluster nodes | grep -qF " $master:"; then
    redis-cli cluster replicate "$(redis-cli cluster nodes | grep myself | cut -d' ' -f4)"
  fi
done &
password=$(printf %s "$REDISCLI_AUTH" | od -An -v -tx1 | tr -d '\\n' | sed 's/ /\\\\x/g')
printf 'user default on ">%s" ~* &* +@all -psync -sync\\nmasterauth "%s"\\n' "$password" "$password" > /tmp/redis.conf
exec docker-entrypoint.sh redis-server /tmp/redis.conf "$@"`;
  const inSync = "redis-cli info replication | grep -Eq '^(role:master|master_link_status:up)'";
  const ready = `${hasRole} && redis-cli cluster info | grep -q cluster_state:ok && ${inSync}`;
  const secret = kplus.Secret.fromSecretName(chart, 'Password', 'redis-password');
  workload
    .addContainer({
      name: 'redis',
      image: 'redis:8.10.2',
      command: ['sh', '-c', script, 'redis'],
      args: [
        // nodes.conf, which holds the id of the member, is in this directory too.
        '--dir',
        '/data',
        '--appendonly',
        'yes',
        '--cluster-enabled',
        'yes',
        '--cluster-node-timeout',
        '5000',
        // Clients are redirected to names.
        '--cluster-announce-hostname',
        workload.self('{fqdn}'),
        '--cluster-preferred-endpoint-type',
        'hostname',
        // Otherwise a member goes on reporting the address of its previous pod as its own.
        '--cluster-announce-ip',
        '$(POD_IP)',
      ],
      envVariables: {
        POD_IP: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_IP),
        REDISCLI_AUTH: kplus.EnvValue.fromSecretValue({ secret, key: 'password' }),
      },
      ports: [
        { name: 'redis', number: 6379 },
        { name: 'bus', number: 16379 },
      ],
      readiness: kplus.Probe.fromCommand(['sh', '-c', ready], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(5),
      }),
      resources: { cpu: { request: kplus.Cpu.millis(100) }, memory: { request: Size.mebibytes(256) } },
    })
    .mount('/data', workload.claim('data', { storage: STORAGE, storageClassName }));
  workload.addClientService({ ports: ['redis'] });
  // The bus asks for no password.
  workload.addNetworkPolicy({ clients: [kplus.Pods.all(chart, 'Clients')], clientPorts: ['redis'] });
  return workload;
}

export class RedisClusterChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'redis-cluster', ...props });
    this.workload = addRedisCluster(this, 6);
  }
}

if (require.main === module) {
  const app = new App();
  new RedisClusterChart(app, 'redis-cluster');
  app.synth();
}
