import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';

const DATA = '/data';

/** The output of this recipe must never change, because that would restart running pods. See recipe.ts. */
export const nats: Recipe = {
  set: {
    untracked: true,
    members: Members.quorum({ bootstrapTogether: true }),
    runAs: 1000,
    terminationGracePeriod: Duration.minutes(1),
  },
  data: { directory: DATA, storage: Size.gibibytes(10) },
  container: (set) => {
    const several = set.identity.bootstrapOrdinals.length > 1;
    return {
      name: 'nats',
      image: 'nats:2.14.5',
      // The image has no shell: the kubelet fills in $(POD_NAME).
      args: [
        `--name=${set.self('{name}')}`,
        '--jetstream',
        `--store_dir=${DATA}`,
        // In cluster mode, a single member would wait forever for its peers.
        ...(several
          ? [
              `--cluster_name=${set.identity.setName}`,
              '--cluster=nats://0.0.0.0:6222',
              `--routes=${set.peers('nats://{fqdn}:6222')}`,
            ]
          : []),
        '--http_port=8222',
      ],
      ports: [
        { name: 'nats', number: 4222 },
        { name: 'cluster', number: 6222 },
        { name: 'monitor', number: 8222 },
      ],
      // This probe shows only that the server runs: NATS 2.14 answers without checking the cluster or any stream.
      readiness: kplus.Probe.fromHttpGet('/healthz?js-server-only=true', {
        port: 8222,
        periodSeconds: Duration.seconds(5),
        timeoutSeconds: Duration.seconds(3),
      }),
      resources: { cpu: { request: kplus.Cpu.millis(200) }, memory: { request: Size.mebibytes(512) } },
    };
  },
};
