import { Duration } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';

/** Options of a server's metrics. */
export interface MetricsOptions {
  /**
   * Image of the exporter, for servers that need one.
   *
   * @default - the one on the page of the server, from its `registry`
   */
  readonly image?: string;

  /**
   * Requests and limits of the exporter, for servers that need one.
   *
   * @default - small requests, no limits
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * Who may read the metrics if the server has a network policy, for example the namespace of Prometheus:
   * `kplus.Namespaces.select(this, 'monitoring', { names: ['monitoring'] })`. Each is an `INetworkPolicyPeer` of any line of cdk8s-plus.
   *
   * @default - only the `clients` of the policy; the synth warns if it has none for this port
   */
  readonly scrapers?: any[];
}

/** Options of `Metrics.podMonitor`. */
export interface PodMonitorOptions extends MetricsOptions {
  /**
   * Labels by which your Prometheus selects the PodMonitor and the PrometheusRule, for example `{ release: 'prometheus' }`.
   *
   * @default - only the labels of the server
   */
  readonly labels?: { [key: string]: string };

  /**
   * Time between two scrapes.
   *
   * @default - as configured in Prometheus
   */
  readonly interval?: Duration;

  /**
   * Whether to add a `PrometheusRule` with these alerts: a backup or trial restore has failed or is overdue, a volume is nearly full, a member is
   * missing, a replica lags. Prometheus must also scrape kube-state-metrics and the kubelets. See docs/guides/alerts.md.
   *
   * @default false
   */
  readonly alerts?: boolean;
}

/** Prometheus metrics of each member, at the container port `metrics`, without password or TLS. */
export class Metrics {
  /**
   * Serves metrics, and adds a `PodMonitor` for the Prometheus Operator.
   *
   * @param options labels, interval and exporter
   */
  public static podMonitor(options: PodMonitorOptions = {}): Metrics {
    return new Metrics('podMonitor', options);
  }

  /**
   * Serves metrics, and gives the pods the annotations `prometheus.io/scrape` and `prometheus.io/port`.
   *
   * @param options the exporter
   */
  public static annotations(options: MetricsOptions = {}): Metrics {
    return new Metrics('annotations', options);
  }

  private constructor(
    /** @internal */
    public readonly _discovery: 'podMonitor' | 'annotations',
    /** @internal */
    public readonly _options: PodMonitorOptions,
  ) {}
}
