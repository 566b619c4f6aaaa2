import { App, Chart, ChartProps, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, Spread, StatefulWorkload } from 'cdk8s-stateful';

const CAPACITY_IN_BYTES = 100e9;
const COPIES = 3;

const SETTINGS = `metadata_dir = "/var/lib/garage/meta"
data_dir = "/var/lib/garage/data"
metadata_auto_snapshot_interval = "6h"
replication_factor = ${COPIES}
rpc_bind_addr = "0.0.0.0:3901"
rpc_public_addr = "{peerFqdn}:3901"

[s3_api]
s3_region = "garage"
api_bind_addr = "0.0.0.0:3900"

[admin]
api_bind_addr = "0.0.0.0:3903"
`;

// Connects the nodes that are its arguments, and creates the first layout unless one of them already has a layout.
const SET_UP = String.raw`api() { url=http://$1:3903/v2/$2; shift 2; timeout 30 wget -qO- --header "Authorization: Bearer $TOKEN" "$@" "$url"; }
for host; do
  id=$(api "$host" 'GetNodeInfo?node=self' | grep -m 1 -oE '[0-9a-f]{64}')
  api "$1" ConnectClusterNodes --post-data "[\"$id@$host:3901\"]" | grep '"success": true'
  roles="$roles$comma{\"id\": \"$id\", \"zone\": \"$host\", \"capacity\": $CAPACITY, \"tags\": []}" comma=,
  layout=$(api "$host" GetClusterLayout)
  echo "$layout" | grep -q '"version": 0,' || has_layout=yes
done
[ -z "$has_layout" ] || exit 0
api "$1" UpdateClusterLayout --post-data "{\"roles\": [$roles]}"
api "$1" ApplyClusterLayout --post-data '{"version": 1}'`;

/** Three Garage nodes that offer the S3 API, and each keep a copy of every object. */
export class GarageChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'garage', ...props });
    const workload = (this.workload = new StatefulWorkload(this, 'garage', {
      replicas: 3,
      runAs: 1000,
      // Garage acknowledges a write when two of its three copies exist.
      members: Members.quorum({ bootstrapTogether: true, copies: 2 }),
      spread: Spread.perHost(),
    }));
    // Garage remembers the IP addresses of its peers, so each node announces a Service, whose address never changes.
    workload.addPeerServices();
    workload.addPodFile('/etc/garage.toml', SETTINGS);

    const secret = kplus.Secret.fromSecretName(this, 'Secret', 'garage');
    const adminToken = kplus.EnvValue.fromSecretValue({ secret, key: 'admin-token' });
    const server = workload.addContainer({
      name: 'garage',
      image: 'dxflrs/garage:v2.2.0',
      command: ['/garage', 'server'],
      envVariables: {
        GARAGE_RPC_SECRET: kplus.EnvValue.fromSecretValue({ secret, key: 'rpc-secret' }),
        GARAGE_ADMIN_TOKEN: adminToken,
      },
      ports: [
        { name: 's3', number: 3900 },
        { name: 'rpc', number: 3901 },
        { name: 'admin', number: 3903 },
      ],
      readiness: kplus.Probe.fromHttpGet('/health', { port: 3903 }),
      resources: { cpu: { request: kplus.Cpu.millis(250) }, memory: { request: Size.gibibytes(1) } },
    });
    workload.claim('meta', { storage: Size.gibibytes(5) }).mount(server, '/var/lib/garage/meta');
    workload.claim('data', { storage: Size.gibibytes(100) }).mount(server, '/var/lib/garage/data');

    // The image of Garage has no shell, so the Job calls the admin API from another image.
    workload.addJob('layout', {
      image: 'busybox:1.37.0-musl',
      command: ['sh', '-ec', SET_UP, 'layout'],
      args: workload.identity.pods.map(({ ordinal }) => workload.peerFqdn(ordinal)),
      envVariables: { TOKEN: adminToken, CAPACITY: kplus.EnvValue.fromValue(`${CAPACITY_IN_BYTES}`) },
    });

    workload.addClientService({ name: 'garage-s3', ports: ['s3'] });
    workload.addNetworkPolicy({ clients: [kplus.Pods.all(this, 'Clients')], clientPorts: ['s3'] });
  }
}

if (require.main === module) {
  const app = new App();
  new GarageChart(app, 'garage');
  app.synth();
}
