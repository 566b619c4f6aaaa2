import { Duration } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { copyInput } from '../io/copy-input';

/** Options for the metrics of a server. */
export interface MetricsOptions {
  /**
   * Image of the exporter, for servers that need one.
   *
   * @default - the image listed on the server's page in docs/software, pulled from the server's `registry`
   */
  readonly image?: string;

  /**
   * Requests and limits of the exporter, for servers that need one.
   *
   * @default - small requests, no limits
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * The pods or namespaces that can scrape the metrics if the server has a NetworkPolicy.
   *
   * For example, to allow the namespace of Prometheus, use `kplus.Namespaces.select(this, 'monitoring', { names:
   * ['monitoring'] })`. Each entry is an `INetworkPolicyPeer` from any version of cdk8s-plus.
   *
   * @default - only the `clients` of the NetworkPolicy; the synth warns if none of them can reach the metrics port
   */
  readonly scrapers?: any[];
}

/** Options for `Metrics.podMonitor`. */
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
   * Whether to add a `PrometheusRule` with alerts for the server.
   *
   * The alerts fire when the server cannot accept writes, a member is missing or runs out of memory, a backup or trial
   * restore fails or is overdue, the Jobs of added databases are overdue, a volume is nearly full, a replica lags, or
   * Redis is close to `maxmemory`. Prometheus must also scrape kube-state-metrics and the kubelets. See
   * docs/guides/alerts.md.
   *
   * @default false
   */
  readonly alerts?: boolean;
}

/** Exposes Prometheus metrics for each member on the container port `metrics`, without authentication or TLS. */
export class Metrics {
  /**
   * Serves metrics, and adds a `PodMonitor` for the Prometheus Operator.
   *
   * @param options labels, interval and exporter
   */
  public static podMonitor(options: PodMonitorOptions = {}): Metrics {
    return new Metrics('podMonitor', copyInput(options));
  }

  /**
   * Serves metrics, and adds the annotations `prometheus.io/scrape` and `prometheus.io/port` to the pods.
   *
   * @param options the exporter
   */
  public static annotations(options: MetricsOptions = {}): Metrics {
    return new Metrics('annotations', copyInput(options));
  }

  private constructor(
    /** @internal */
    public readonly _discovery: 'podMonitor' | 'annotations',
    /** @internal */
    public readonly _options: PodMonitorOptions,
  ) {}
}
