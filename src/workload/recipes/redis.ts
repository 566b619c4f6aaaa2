import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';

const PROBE = { periodSeconds: Duration.seconds(5), timeoutSeconds: Duration.seconds(3) };

/** Frozen: see recipe.ts. */
export const redis: Recipe = {
  set: { untracked: true, members: Members.primary(), runAs: 999 },
  data: { directory: '/data', storage: Size.gibibytes(5) },
  // redis-cli reads the variable.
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
      // A snapshot on SIGTERM: a replica that was restarted goes on with what is missing, not with a full copy.
      '--save',
      '60',
      '1',
      // The address is another one after each restart, the name never is.
      '--replica-announce-ip',
      set.self('{fqdn}'),
      // Without a password, protected mode refuses the replicas too: they connect from other pods.
      '--protected-mode',
      'no',
    ],
    ports: [{ name: 'redis', number: 6379 }],
    // A server that loads its snapshot or has lost its master is alive.
    liveness: kplus.Probe.fromCommand(['/bin/sh', '-c', "redis-cli ping | grep -Eq 'PONG|LOADING|MASTERDOWN'"], PROBE),
    // A replica answers pings without its data: ready is the one that has a link to the master.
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
