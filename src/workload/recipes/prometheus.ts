import { Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import type { Recipe } from './recipe';
import { Members } from '../members';

const probe = (path: string, failureThreshold: number, periodSeconds: Duration) =>
  kplus.Probe.fromHttpGet(path, { port: 9090, failureThreshold, periodSeconds, timeoutSeconds: Duration.seconds(3) });

/** The output of this recipe must never change, because that would restart running pods. See recipe.ts. */
export const prometheus: Recipe = {
  set: {
    untracked: true,
    members: Members.independent(),
    podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
    runAs: 65534,
    terminationGracePeriod: Duration.minutes(10),
  },
  data: { directory: '/prometheus', storage: Size.gibibytes(20) },
  container: () => ({
    name: 'prometheus',
    image: 'quay.io/prometheus/prometheus:v3.13.2',
    args: ['--config.file=/etc/prometheus/prometheus.yml', '--storage.tsdb.path=/prometheus'],
    ports: [{ name: 'web', number: 9090 }],
    // Allow 15 minutes, because Prometheus replays its write-ahead log before it becomes ready.
    startup: probe('/-/ready', 60, Duration.seconds(15)),
    readiness: probe('/-/ready', 3, Duration.seconds(5)),
    liveness: probe('/-/healthy', 6, Duration.seconds(5)),
    resources: { cpu: { request: kplus.Cpu.millis(200) }, memory: { request: Size.gibibytes(2) } },
  }),
};
