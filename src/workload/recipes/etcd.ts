import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';
import { PeerSelection } from '../peers';

const DATA = '/var/lib/etcd';
const METRICS = { port: 2381, periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(3) };

/** The output of this recipe must never change, because that would restart running pods. See recipe.ts. */
export const etcd: Recipe = {
  set: { untracked: true, members: Members.quorum({ bootstrapTogether: true }), runAs: 1000 },
  data: { directory: DATA, storage: Size.gibibytes(10) },
  container: (set) => {
    const { identity } = set;
    // A joining member needs a list of all current members, including itself. A member with data ignores the
    // --initial-* flags.
    const grown = identity.ordinals.length > identity.bootstrapOrdinals.length;
    return {
      name: 'etcd',
      image: 'gcr.io/etcd-development/etcd:v3.6.16',
      // The image has no shell: the kubelet fills in $(POD_NAME).
      command: ['/usr/local/bin/etcd'],
      args: [
        `--name=${set.self('{name}')}`,
        // A subdirectory, because the root of the volume may contain lost+found.
        `--data-dir=${DATA}/data`,
        '--listen-peer-urls=http://0.0.0.0:2380',
        '--listen-client-urls=http://0.0.0.0:2379',
        '--listen-metrics-urls=http://0.0.0.0:2381',
        `--initial-advertise-peer-urls=${set.self('http://{fqdn}:2380')}`,
        `--advertise-client-urls=${set.self('http://{fqdn}:2379')}`,
        `--initial-cluster=${set.peers('{name}=http://{fqdn}:2380', grown ? { members: PeerSelection.all() } : {})}`,
        `--initial-cluster-state=${grown ? 'existing' : 'new'}`,
        `--initial-cluster-token=${identity.namespace}/${identity.setName}`,
        '--strict-reconfig-check=true',
      ],
      ports: [
        { name: 'client', number: 2379 },
        { name: 'peer', number: 2380 },
        { name: 'metrics', number: 2381 },
      ],
      // Readiness needs a quorum but liveness does not, so no member is restarted because the others are down.
      startup: kplus.Probe.fromHttpGet('/livez', { ...METRICS, failureThreshold: 60 }),
      liveness: kplus.Probe.fromHttpGet('/livez', { ...METRICS, failureThreshold: 6 }),
      readiness: kplus.Probe.fromHttpGet('/readyz', { ...METRICS, failureThreshold: 3 }),
      resources: { cpu: { request: kplus.Cpu.millis(200) }, memory: { request: Size.mebibytes(512) } },
    };
  },
};
