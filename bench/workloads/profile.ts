import { Chart, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';

/** The number of different profiles. Workloads take them in turn, and each also has its own name and images. */
export const PROFILES = 30;
const METRICS_PORT = 9187;

/** The choices in which the StatefulSets of an app differ. */
export interface Profile {
  readonly replicas: number;
  readonly port: number;
  readonly gibibytes: number;
  readonly variables: number;
  readonly hasMetrics: boolean;
}

export function profileOf(index: number): Profile {
  const number = index % PROFILES;
  return {
    replicas: [2, 3, 5][number % 3],
    port: 5000 + number,
    gibibytes: 10 + number,
    variables: number % 5,
    hasMetrics: number % 2 === 0,
  };
}

export function portsOf({ port, hasMetrics }: Profile): kplus.ContainerPort[] {
  const metrics = hasMetrics ? [{ name: 'metrics', number: METRICS_PORT }] : [];
  return [{ name: 'db', number: port }, ...metrics];
}

export function serverContainer(name: string, profile: Profile): kplus.ContainerProps {
  const variables = Array.from({ length: profile.variables }, (_, i) => [
    `OPTION_${i}`,
    kplus.EnvValue.fromValue(`value-${i}`),
  ]);
  return {
    name: 'db',
    image: `registry.example/${name}:1.2.3`,
    ports: portsOf(profile),
    envVariables: Object.fromEntries(variables),
    readiness: kplus.Probe.fromTcpSocket({ port: profile.port }),
    liveness: profile.hasMetrics ? kplus.Probe.fromHttpGet('/healthz', { port: METRICS_PORT }) : undefined,
    resources: {
      cpu: { request: kplus.Cpu.millis(500), limit: kplus.Cpu.units(1) },
      memory: { request: Size.gibibytes(1), limit: Size.gibibytes(1) },
    },
  };
}

/** Adds the Deployment that uses the StatefulSet of this name. */
export function addApplication(chart: Chart, name: string, { port }: Profile): void {
  const labels = { 'app.kubernetes.io/name': `app-of-${name}` };
  const deployment = new kplus.Deployment(chart, `app-of-${name}`, {
    metadata: { name: `app-of-${name}` },
    podMetadata: { labels },
    select: false,
    containers: [
      {
        image: `registry.example/app-of-${name}:2.0.0`,
        portNumber: 8080,
        envVariables: { DATABASE_ADDRESS: kplus.EnvValue.fromValue(`${name}-client:${port}`) },
      },
    ],
  });
  deployment.select(kplus.LabelSelector.of({ labels }));
  // The default label contains a hash of the construct's path, which the raw variant could not reproduce.
  deployment.podMetadata.addLabel(kplus.Pod.ADDRESS_LABEL, name);
}
