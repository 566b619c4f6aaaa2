import { App, Chart, ChartProps, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Members, Spread, StatefulWorkload } from 'cdk8s-stateful';

const { CHOWN, DAC_OVERRIDE, FOWNER, FSETID, MKNOD, NET_BIND_SERVICE, SETGID, SETUID, SYS_ADMIN } = kplus.Capability;

/** Three GlusterFS servers that know each other by name, and one volume with a copy on each. */
export class GlusterFsChart extends Chart {
  public readonly workload: StatefulWorkload;

  public constructor(scope: Construct, id: string, props: ChartProps = {}) {
    super(scope, id, { namespace: 'glusterfs', ...props });
    const workload = this.workload = new StatefulWorkload(this, 'gluster', {
      replicas: 3,
      untracked: true,
      members: Members.quorum({ bootstrapTogether: true, bootstrapSize: 3 }),
      spread: Spread.perHost(),
      runAs: 0,
    });

    // Pod 0 creates the pool and the volume. Each step can be repeated, and fails while another server is missing.
    const script = `if [ "$POD_ORDINAL" = 0 ]; then
  until gluster volume info gv0 | grep -Eq 'Status: (Started|Stopped)'; do
    sleep 5
    for peer in ${workload.peers('{fqdn}', { separator: ' ' })}; do gluster peer probe "$peer"; done
    gluster --mode=script volume create gv0 replica 3 ${workload.peers('{fqdn}:/bricks/gv0', { separator: ' ' })}
    gluster volume info gv0 | grep -q 'Status: Created' && gluster volume start gv0
  done &
fi
exec glusterd --no-daemon --log-file=/dev/stdout`;
    const gluster = workload.addContainer({
      name: 'gluster',
      // Your own: see the README.
      image: 'example.com/glusterfs:10.3',
      command: ['sh', '-c', script],
      // A brick keeps files of any owner, and its own records in trusted.* attributes, which need SYS_ADMIN.
      securityContext: {
        allowPrivilegeEscalation: true,
        capabilities: { drop: [kplus.Capability.ALL], add: [CHOWN, DAC_OVERRIDE, FOWNER, FSETID, MKNOD, NET_BIND_SERVICE, SETGID, SETUID, SYS_ADMIN] },
      },
      ports: [{ name: 'glusterd', number: 24007 }],
      // A server starts its brick when it has reached another server.
      readiness: kplus.Probe.fromCommand(['pidof', 'glusterfsd'], { periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(5) }),
      resources: { cpu: { request: kplus.Cpu.millis(200) }, memory: { request: Size.mebibytes(512) } },
    });
    // The id of the server and its list of peers: without them it comes back as a stranger.
    gluster.mount('/var/lib/glusterd', workload.claim('state', { storage: Size.gibibytes(1) }));
    gluster.mount('/bricks', workload.claim('bricks', { storage: Size.gibibytes(50) }));
  }
}

if (require.main === module) {
  const app = new App();
  new GlusterFsChart(app, 'glusterfs');
  app.synth();
}
