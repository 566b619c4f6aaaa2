import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';

/** The output of this recipe must never change, because that would restart running pods. See recipe.ts. */
export const memcached: Recipe = {
  set: {
    untracked: true,
    members: Members.independent(),
    podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
    runAs: 11211,
    acknowledge: { 'stateful-without-storage': 'clients choose a member by its name, and none keeps anything' },
  },
  container: () => ({
    name: 'memcached',
    image: 'memcached:1.6.45',
    ports: [{ name: 'memcached', number: 11211 }],
    readiness: kplus.Probe.fromTcpSocket({
      port: 11211,
      periodSeconds: Duration.seconds(5),
      timeoutSeconds: Duration.seconds(3),
    }),
    // Memcached's default cache size is 64 MB.
    resources: { cpu: { request: kplus.Cpu.millis(100) }, memory: { request: Size.mebibytes(128) } },
  }),
};
