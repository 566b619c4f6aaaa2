import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, Spread, StatefulWorkload } from 'cdk8s-stateful';

/** Three GlusterFS servers that know each other by name, and one volume with a copy on each. */
export class GlusterFsChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'glusterfs', ...props });
    const workload = (this.workload = new StatefulWorkload(this, 'gluster', {
      replicas: 3,
      members: Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }),
      spread: Spread.perHost(),
      runAs: 0,
    }));

    // Pod 0 creates the pool and the volume. A `volume create` that fails leaves its mark on the bricks,
    // and only `force` lets the next one use them.
    const script = `if [ "$POD_ORDINAL" = 0 ]; then
  until gluster volume info gv0 | grep -Eq 'Status: (Started|Stopped)'; do
    sleep 5
    for peer in ${workload.peers('{fqdn}', { separator: ' ' })}; do gluster peer probe "$peer"; done
    [ "$(gluster peer status | grep -c 'Peer in Cluster (Connected)')" -ge 2 ] || continue
    gluster --mode=script volume create gv0 replica 3 ${workload.peers('{fqdn}:/bricks/gv0', { separator: ' ' })} force
    gluster volume info gv0 | grep -q 'Status: Created' && gluster volume start gv0
  done &
fi
exec glusterd --no-daemon --log-file=/dev/stdout`;
    const gluster = workload.addContainer({
      name: 'gluster',
      // Your own: see the README.
      image: 'example.com/glusterfs:10.3',
      command: ['sh', '-c', script],
      // A brick keeps its records in trusted.* attributes, which need SYS_ADMIN. To add a copy, glusterd also
      // mounts the volume, and only a privileged container has /dev/fuse.
      securityContext: { privileged: true, allowPrivilegeEscalation: true },
      ports: [{ name: 'glusterd', number: 24007 }],
      // A server starts its brick when it has reached another server.
      readiness: kplus.Probe.fromCommand(['pidof', 'glusterfsd'], {
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(5),
      }),
      resources: { cpu: { request: kplus.Cpu.millis(200) }, memory: { request: Size.mebibytes(512) } },
    });
    // The id of the server and its list of peers: without them it comes back as a stranger.
    gluster.mount('/var/lib/glusterd', workload.claim('state', { storage: Size.gibibytes(1) }));
    gluster.mount('/bricks', workload.claim('bricks', { storage: Size.gibibytes(50) }));

    // GlusterFS asks for no password. Its bricks choose their ports when they start, so clients may use any port.
    workload.addNetworkPolicy();
    workload.connections.allowFrom(kplus.Pods.select(this, 'Clients', { labels: { 'gluster-client': 'true' } }), {
      ports: [kplus.NetworkPolicyPort.tcpRange(1, 65535)],
      isolation: kplus.PodConnectionsIsolation.POD,
    });
  }
}

if (require.main === module) {
  const app = new App();
  new GlusterFsChart(app, 'glusterfs');
  app.synth();
}
