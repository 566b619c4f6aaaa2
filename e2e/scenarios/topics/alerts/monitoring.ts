// kube-state-metrics and Prometheus as plain processes in the cluster's network. The Prometheus Operator does not run,
// so this file turns the PrometheusRules into a rule file, and the PodMonitors into targets.
import { once } from 'events';
import { writeFileSync } from 'fs';
import { createServer } from 'http';
import { AddressInfo } from 'net';
import { GoProgram, goBinary } from '../../../harness/build/go-binary';
import { PROMETHEUS } from '../../../harness/build/programs';
import { KubernetesObject } from '../../../harness/control-plane/resource-paths';
import { freePort } from '../../../harness/process/ports';
import { RunningProcess } from '../../../harness/process/processes';
import { Run } from '../../../harness/process/run';
import { Context } from '../../runner/context';
import { ourCluster } from '../../runner/our-cluster';

export const KUBE_STATE_METRICS: GoProgram = {
  module: 'e2e/harness/go/kube-state-metrics',
  package: 'k8s.io/kube-state-metrics/v2',
  name: 'kube-state-metrics',
  optimized: false,
};

const INTERVAL = '5s';
const START_SECONDS = 120;

type Labels = Readonly<Record<string, string>>;

export class Monitoring {
  /** The names of the PodMonitors that Prometheus does not select for now. */
  public readonly ignoredMonitors = new Set<string>();
  private readonly run = new Run();
  private readonly programs: RunningProcess[] = [];
  private address = '';

  public constructor(
    private readonly context: Context,
    private readonly podMonitors: readonly KubernetesObject[],
  ) {
    context.atEnd(() => this.run.stop());
  }

  /** @param groups the rule groups of the PrometheusRules */
  public async start(groups: readonly object[]): Promise<void> {
    const { context, run } = this;
    const [rules, configuration] = [run.folder.file('rules.json'), run.folder.file('prometheus.json')];
    const jobs = [
      { job_name: 'state', honor_labels: true, static_configs: [{ targets: [await this.startStateMetrics()] }] },
      { job_name: 'pods', http_sd_configs: [{ url: await this.serveTargets(), refresh_interval: INTERVAL }] },
    ];
    const global = { scrape_interval: INTERVAL, evaluation_interval: INTERVAL };
    writeFileSync(rules, JSON.stringify({ groups }));
    writeFileSync(configuration, JSON.stringify({ global, rule_files: [rules], scrape_configs: jobs }));
    this.address = `127.0.0.1:${await freePort()}`;
    this.startProgram('prometheus', PROMETHEUS, [
      `--config.file=${configuration}`,
      `--storage.tsdb.path=${run.folder.file('samples')}`,
      `--web.listen-address=${this.address}`,
    ]);
    const isScraped = async () => (await this.query('up{job="state"} == 1')).length > 0;
    await context.started('kube-state-metrics to be scraped', START_SECONDS, isScraped);
    context.runs('prometheus', (await this.get('status/buildinfo')).version);
  }

  /** The labels of each series in the result. */
  public async query(expression: string): Promise<Labels[]> {
    const { result } = await this.get(`query?query=${encodeURIComponent(expression)}`);
    return result.map(({ metric }: { metric: Labels }) => metric);
  }

  /** The rules that Prometheus could not evaluate, with their errors. Such a rule is as silent as a healthy server. */
  public async brokenRules(): Promise<string[]> {
    const groups: { rules: Labels[] }[] = (await this.get('rules')).groups;
    const broken = groups.flatMap(({ rules }) => rules).filter(({ health }) => health !== 'ok');
    return broken.map(({ name, lastError }) => `${name}: ${lastError}`);
  }

  private async get(path: string): Promise<any> {
    for (const program of this.programs) program.check();
    const response = await fetch(`http://${this.address}/api/v1/${path}`);
    const text = await response.text();
    if (!response.ok) throw new Error(`Prometheus has answered ${path} with ${text}`);
    return JSON.parse(text).data;
  }

  private startProgram(name: string, program: GoProgram, args: readonly string[]): void {
    this.programs.push(this.run.processes.start(name, goBinary(program), args));
  }

  /** @returns the address of the metrics */
  private async startStateMetrics(): Promise<string> {
    const port = await freePort();
    this.startProgram('kube-state-metrics', KUBE_STATE_METRICS, [
      `--kubeconfig=${ourCluster()!.kubeconfig}`,
      `--namespaces=${this.context.namespace}`,
      '--resources=cronjobs,jobs,pods,statefulsets',
      '--host=127.0.0.1',
      `--port=${port}`,
      '--telemetry-host=127.0.0.1',
      `--telemetry-port=${await freePort()}`,
    ]);
    return `127.0.0.1:${port}`;
  }

  /** Our build of Prometheus has no Kubernetes discovery, so it gets the pods from the URL that this returns. */
  private async serveTargets(): Promise<string> {
    const server = createServer((_, response) => {
      const selected = this.podMonitors.filter(({ metadata }) => !this.ignoredMonitors.has(metadata.name));
      Promise.all(selected.map((monitor) => this.targetsOf(monitor))).then(
        (targets) => response.setHeader('Content-Type', 'application/json').end(JSON.stringify(targets.flat())),
        (error) => response.writeHead(500).end(error.message),
      );
    });
    this.context.atEnd(async () => server.close().closeAllConnections());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  private async targetsOf({ spec: { selector, podMetricsEndpoints } }: KubernetesObject): Promise<object[]> {
    const { client, namespace } = this.context;
    const labels = Object.entries(selector.matchLabels).map(([name, value]) => `${name}=${value}`);
    const path = `${this.context.path('pods')}?labelSelector=${encodeURIComponent(labels.join())}`;
    const pods: KubernetesObject[] = (await client.get(path)).items;
    return pods
      .filter(({ status }) => status.podIP)
      .map(({ metadata, spec, status }) => {
        const ports: Labels[] = spec.containers.flatMap((container: { ports?: Labels[] }) => container.ports ?? []);
        const scraped = ports.filter(({ name }) => name === podMetricsEndpoints[0].port);
        return {
          targets: scraped.map(({ containerPort }) => `${status.podIP}:${containerPort}`),
          labels: { namespace, pod: metadata.name },
        };
      });
  }
}
