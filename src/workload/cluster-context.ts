/**
 * Context keys that describe your cluster for a whole app or chart.
 *
 * Set them on the app before you add charts. Props of a workload take precedence.
 *
 * @example
 *
 * const app = new App();
 * app.node.setContext(ClusterContext.KUBERNETES_VERSION, '1.33');
 * app.node.setContext(ClusterContext.CLUSTER_DOMAIN, 'k8s.example.org');
 */
export class ClusterContext {
  /**
   * Kubernetes version of the cluster, for example `1.28` or `1.33.2`.
   *
   * The rules were tested with the API servers of Kubernetes 1.28 to 1.38. For older and newer versions, they assume
   * the behavior of the nearest tested version.
   */
  public static readonly KUBERNETES_VERSION = 'cdk8s-stateful/kubernetesVersion';

  /** DNS domain of the cluster (`--cluster-domain` of the kubelet), for example `cluster.local`. */
  public static readonly CLUSTER_DOMAIN = 'cdk8s-stateful/clusterDomain';

  /**
   * Distribution of the cluster: `openshift`, which assigns users and groups to pods, or `kubernetes` for any other.
   *
   * It changes only the findings of a synth, and never a pod.
   */
  public static readonly PLATFORM = 'cdk8s-stateful/platform';

  /**
   * A name of your choice for the cluster of a chart, if one app renders charts for several clusters.
   *
   * Charts with different cluster names are never checked against each other. Set it on each chart before you add
   * anything to the chart.
   */
  public static readonly CLUSTER = 'cdk8s-stateful/cluster';

  /**
   * Facts about your own images, with which a synth applies the rules about users and storage to them.
   *
   * The value maps each repository or `repository:tag` to its `ImageFacts`, like the section `images` of the settings
   * file. The entries of a chart are added to those of the app. The facts give at most warnings, and never change a pod.
   */
  public static readonly IMAGES = 'cdk8s-stateful/images';

  private constructor() {}
}
