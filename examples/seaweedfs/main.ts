// SeaweedFS, as a complete example of a server whose pods hold shards. It needs Kubernetes 1.35, and nodes in three zones.
import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { addClaimDeletion, addDrain } from './shrink';
import { Members, PeerSelection, Spread, StatefulWorkload, WhenUnsatisfiable } from 'cdk8s-stateful';

const IMAGE = 'chrislusf/seaweedfs:4.18';

const COMMON = {
  kubernetesVersion: '1.35',
  runAs: 1000,
  // Each zone gets its share of the pods, and a pod waits rather than break that: docs/guides/volumes.md#keep-copies-apart
  spread: Spread.of(
    { topologyKey: Spread.ZONE, whenUnsatisfiable: WhenUnsatisfiable.DO_NOT_SCHEDULE },
    { topologyKey: Spread.HOSTNAME },
  ),
};
const OFTEN = { periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(5) };

/** The README says in which merges to set these. */
export interface SeaweedFsChartProps extends ChartProps {
  /** The number of volume servers. The default is 3. */
  readonly replicas?: number;
  /** Moves all data to this many volume servers, so that a later merge can lower `replicas`. */
  readonly drainTo?: number;
  /** The number of volume servers before a scale-down. Deletes the PVCs of the removed ones. */
  readonly formerReplicas?: number;
}

/** Three masters that know where each item is, and volume servers that keep two copies of it in different zones. */
export class SeaweedFsChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: SeaweedFsChartProps = {}) {
    const { replicas = 3, drainTo = replicas, formerReplicas = replicas, ...chartProps } = props;
    super(scope, id, { namespace: 'seaweedfs', ...chartProps });
    const masters = addMasters(this);
    const servers = (this.workload = addVolumeServers(this, replicas, masters));

    // Clients ask this Service where to write or read, and then connect to a pod: docs/guides/clients-and-configuration.md
    masters.addClientService({ ports: ['http'] });
    // SeaweedFS asks for no password here, so only labelled pods may connect, and not to the gRPC ports.
    const clients = [kplus.Pods.select(this, 'Clients', { labels: { 'seaweedfs-client': 'true' } })];
    const jobs = kplus.Pods.select(this, 'Jobs', { labels: { 'cdk8s-stateful.dev/job-of': servers.name } });
    const allPorts = ['http', 'grpc'];
    masters.addNetworkPolicy({
      clients,
      clientPorts: ['http'],
      clientGroups: [{ clients: [servers, jobs], ports: allPorts }],
    });
    servers.addNetworkPolicy({
      clients,
      clientPorts: ['http'],
      clientGroups: [{ clients: [masters], ports: allPorts }],
    });

    // The first and the third merge of a scale-down: docs/guides/scaling.md#remove-pods-that-hold-shards
    addDrain(servers, masters, drainTo);
    addClaimDeletion(servers, formerReplicas);
  }
}

function addMasters(chart: Chart): StatefulWorkload {
  // They need a majority, and must find each other first: docs/guides/identities.md#members-that-need-a-quorum
  const members = Members.quorum({ bootstrapTogether: true });
  const masters = new StatefulWorkload(chart, 'master', { ...COMMON, replicas: 3, members });
  const container = masters.addContainer({
    image: IMAGE,
    command: ['weed', 'master'],
    args: [
      '-mdir=/data',
      '-ip.bind=0.0.0.0',
      `-ip=${masters.self('{fqdn}')}`,
      // This list is the membership: docs/guides/scaling.md#keep-the-peer-list-of-the-first-start
      `-peers=${masters.peers('{fqdn}:9333', { members: PeerSelection.all() })}`,
      // One more copy in another rack, which is a zone here.
      '-defaultReplication=010',
      '-volumeSizeLimitMB=1024',
    ],
    ports: [
      { name: 'http', number: 9333 },
      { name: 'grpc', number: 19333 },
    ],
    readiness: kplus.Probe.fromTcpSocket({ port: 9333, ...OFTEN }),
    resources: { cpu: { request: kplus.Cpu.millis(100) }, memory: { request: Size.mebibytes(256) } },
  });
  masters.claim('data', { storage: Size.gibibytes(1) }).mount(container, '/data');
  return masters;
}

function addVolumeServers(chart: Chart, replicas: number, masters: StatefulWorkload): StatefulWorkload {
  const servers = new StatefulWorkload(chart, 'volume', {
    ...COMMON,
    replicas,
    // SeaweedFS acknowledges a write only when both copies exist: docs/guides/scaling.md#count-the-copies
    members: Members.sharded({ copies: 2 }),
    // The masters hand out the name of a server as soon as it has registered, which is before its pod is ready.
    headlessService: { publishNotReadyAddresses: true },
  });
  const container = servers.addContainer({
    image: IMAGE,
    command: ['weed', 'volume'],
    args: [
      '-dir=/data',
      '-max=100',
      '-minFreeSpace=1GiB',
      '-ip.bind=0.0.0.0',
      `-ip=${servers.self('{fqdn}')}`,
      '-rack=$(POD_ZONE)',
      `-master=${masters.peers('{fqdn}:9333')}`,
    ],
    envVariables: { POD_ZONE: kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_LABEL, { key: Spread.ZONE }) },
    // The server stores its maintenance mode in its working directory.
    workingDir: '/data',
    ports: [
      { name: 'http', number: 8080 },
      { name: 'grpc', number: 18080 },
    ],
    // It may take ten minutes to load its indexes. Only readiness depends on the masters, so their outage restarts nothing.
    startup: kplus.Probe.fromTcpSocket({ port: 8080, ...OFTEN, failureThreshold: 120 }),
    liveness: kplus.Probe.fromTcpSocket({ port: 8080, ...OFTEN, failureThreshold: 12 }),
    readiness: kplus.Probe.fromHttpGet('/healthz', { port: 8080, ...OFTEN }),
    resources: { cpu: { request: kplus.Cpu.millis(250) }, memory: { request: Size.mebibytes(512) } },
  });
  // This mount keeps the server from starting without a zone: docs/guides/volumes.md#tell-a-server-its-zone
  container.mount('/run/zone', kplus.Volume.fromEmptyDir(chart, 'Zone', 'zone'), { subPathExpr: '$(POD_ZONE)' });
  servers.claim('data', { storage: Size.gibibytes(110) }).mount(container, '/data');
  return servers;
}

if (require.main === module) {
  const app = new App();
  new SeaweedFsChart(app, 'seaweedfs');
  app.synth();
}
