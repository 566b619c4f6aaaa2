import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';

const SERVER = 'server.{ordinal+1}={fqdn}:2888:3888;2181';

/** The output of this recipe must never change, because that would restart running pods. See recipe.ts. */
export const zookeeper: Recipe = {
  set: { untracked: true, members: Members.quorum({ bootstrapTogether: true }), runAs: 1000 },
  data: { directory: '/data', storage: Size.gibibytes(10) },
  container: (set) => ({
    name: 'zookeeper',
    image: 'zookeeper:3.9.5',
    // A member that is added later is not in the initial list, so it appends itself. It copies the data, but cannot
    // vote yet.
    command: [
      '/bin/sh',
      '-c',
      [
        `ZOO_MY_ID=${set.selfShell('{ordinal+1}')}`,
        'case " $ZOO_SERVERS" in',
        '*" server.$ZOO_MY_ID="*) ;;',
        `*) ZOO_SERVERS="$ZOO_SERVERS ${set.selfShell(SERVER)}" ;;`,
        'esac',
        'export ZOO_MY_ID ZOO_SERVERS',
        'exec /docker-entrypoint.sh zkServer.sh start-foreground "$@"',
      ].join('\n'),
      'zookeeper',
    ],
    envVariables: {
      ZOO_SERVERS: kplus.EnvValue.fromValue(set.peers(SERVER, { separator: ' ' })),
      // Allows a single member to grow into an ensemble.
      ZOO_STANDALONE_ENABLED: kplus.EnvValue.fromValue('false'),
      // The transaction log must be on the PVC like the snapshots, or the latest changes are lost.
      ZOO_DATA_LOG_DIR: kplus.EnvValue.fromValue('/data/log'),
      // Listen on all addresses, because the pod's own name may not be in DNS yet.
      ZOO_CFG_EXTRA: kplus.EnvValue.fromValue('quorumListenOnAllIPs=true'),
      // The interval is in hours. By default, the image never removes old snapshots.
      ZOO_AUTOPURGE_PURGEINTERVAL: kplus.EnvValue.fromValue('24'),
    },
    ports: [
      { name: 'client', number: 2181 },
      { name: 'server', number: 2888 },
      { name: 'election', number: 3888 },
    ],
    // Without a quorum, ZooKeeper still answers `srvr`, but prints no `Mode:` line.
    readiness: kplus.Probe.fromCommand(['/bin/sh', '-c', "echo srvr | nc -w 2 127.0.0.1 2181 | grep -q '^Mode: '"], {
      periodSeconds: Duration.seconds(5),
      timeoutSeconds: Duration.seconds(3),
    }),
    // ZooKeeper's heap is 1000 MB.
    resources: { cpu: { request: kplus.Cpu.millis(200) }, memory: { request: Size.mebibytes(1280) } },
  }),
};
