// SeaweedFS as a user declares it: masters that form a quorum, and volume servers that hold shards.
import { Chart, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Members, PeerSelection, Spread, StatefulWorkload } from '../../../../src';

export const SEAWEEDFS = 'chrislusf/seaweedfs:4.18';

const RESOURCES = { cpu: { request: kplus.Cpu.millis(50) }, memory: { request: Size.mebibytes(64) } };
const COMMON = { runAs: 1000, terminationGracePeriod: Duration.seconds(15) };
const STORAGE = { storage: Size.gibibytes(1) };

const portsFrom = (http: number) => [
  { name: 'http', number: http },
  { name: 'grpc', number: http + 10000 },
];
const probe = (path: string, port: number) =>
  kplus.Probe.fromHttpGet(path, { port, periodSeconds: Duration.seconds(2), timeoutSeconds: Duration.seconds(5) });

export interface MasterOptions {
  /** The masters that each of them gets as its peers. */
  readonly listed?: PeerSelection;
  /** Whether a master is ready only while it knows a leader. Otherwise it is ready when it listens. */
  readonly waitsForLeader?: boolean;
}

export function addMasters(
  chart: Chart,
  replicas: number,
  { listed, waitsForLeader }: MasterOptions = {},
): StatefulWorkload {
  const members = Members.quorum({ bootstrapTogether: true, bootstrapSize: Math.min(replicas, 3) });
  const masters = new StatefulWorkload(chart, 'master', { ...COMMON, replicas, members });
  const container = masters.addContainer({
    image: SEAWEEDFS,
    command: ['weed', 'master'],
    args: [
      '-mdir=/data',
      '-ip.bind=0.0.0.0',
      `-ip=${masters.self('{fqdn}')}`,
      `-peers=${masters.peers('{fqdn}:9333', { members: listed })}`,
      // One more copy on another server of the same rack.
      '-defaultReplication=001',
      '-volumeSizeLimitMB=64',
    ],
    ports: portsFrom(9333),
    readiness: waitsForLeader
      ? probe('/cluster/healthz', 9333)
      : kplus.Probe.fromTcpSocket({ port: 9333, periodSeconds: Duration.seconds(2) }),
    resources: RESOURCES,
  });
  masters.claim('data', STORAGE).mount(container, '/data');
  return masters;
}

export function addVolumeServers(chart: Chart, replicas: number, masters: StatefulWorkload): StatefulWorkload {
  const members = Members.sharded({ copies: 2 });
  const servers = new StatefulWorkload(chart, 'volume', { ...COMMON, replicas, members, spread: Spread.soft() });
  const container = servers.addContainer({
    image: SEAWEEDFS,
    command: ['weed', 'volume'],
    args: [
      '-dir=/data',
      '-max=20',
      '-minFreeSpace=10MiB',
      '-preStopSeconds=1',
      '-ip.bind=0.0.0.0',
      `-ip=${servers.self('{fqdn}')}`,
      `-master=${masters.peers('{fqdn}:9333')}`,
    ],
    ports: portsFrom(8080),
    readiness: probe('/healthz', 8080),
    resources: RESOURCES,
  });
  servers.claim('data', STORAGE).mount(container, '/data');
  return servers;
}
