import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';

const PROBE = { periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(3) };

/** The output of this recipe must never change, because that would restart running pods. See recipe.ts. */
export const redis: Recipe = {
  set: { untracked: true, members: Members.primary(), runAs: 999 },
  data: { directory: '/data', storage: Size.gibibytes(5) },
  // redis-cli reads REDISCLI_AUTH, so the probes can log in too.
  password: {
    variable: 'REDISCLI_AUTH',
    args: ['--requirepass', '$(REDISCLI_AUTH)', '--masterauth', '$(REDISCLI_AUTH)'],
  },
  container: (set) => ({
    name: 'redis',
    image: 'redis:8.10.2',
    command: set.byOrdinal({
      first: ['redis-server'],
      others: ['redis-server', '--replicaof', set.fqdn(set.identity.ordinals[0] ?? 0), '6379'],
    }),
    args: [
      '--dir',
      '/data',
      // With --save, Redis writes a snapshot on SIGTERM, so a restarted replica needs only a partial resync.
      '--save',
      '60',
      '1',
      // Announce the DNS name, because the pod's IP address changes with each restart.
      '--replica-announce-ip',
      set.self('{fqdn}'),
      // Without a password, protected mode refuses the replicas too: they connect from other pods.
      '--protected-mode',
      'no',
    ],
    ports: [{ name: 'redis', number: 6379 }],
    // The liveness probe also passes while the server loads its snapshot or cannot reach its master.
    liveness: kplus.Probe.fromCommand(['/bin/sh', '-c', "redis-cli ping | grep -Eq 'PONG|LOADING|MASTERDOWN'"], PROBE),
    // A replica answers pings before it has its data, so readiness also requires a link to the master.
    readiness: kplus.Probe.fromCommand(
      [
        '/bin/sh',
        '-c',
        "redis-cli ping | grep -q PONG && redis-cli info replication | grep -Eq '^(role:master|master_link_status:up)'",
      ],
      PROBE,
    ),
    resources: { cpu: { request: kplus.Cpu.millis(100) }, memory: { request: Size.mebibytes(256) } },
  }),
};
