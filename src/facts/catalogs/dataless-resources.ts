// Custom resources that only configure traffic, certificates, monitoring or scaling. No volume is deleted with them.

/** Each pattern matches `Kind.group`. */
const WITHOUT_DATA: readonly RegExp[] = [
  /\.(gateway\.networking\.k8s\.io|traefik\.io|traefik\.containo\.us|route\.openshift\.io|projectcontour\.io)$/,
  /\.((networking|security|telemetry)\.istio\.io|gateway\.envoyproxy\.io|configuration\.konghq\.com|metallb\.io)$/,
  /^Cilium(Clusterwide)?NetworkPolicy\.cilium\.io$/,
  /^(Certificate|(Cluster)?Issuer)\.(cert-manager\.io|certmanager\.k8s\.io)$/,
  /^((Service|Pod)Monitor|PrometheusRule|Probe|ScrapeConfig|AlertmanagerConfig)\.monitoring\.coreos\.com$/,
  /^VM(\w+Scrape|Rule|Probe)\.operator\.victoriametrics\.com$/,
  /^VerticalPodAutoscaler\.autoscaling\.k8s\.io$/,
  /\.(image|notification)\.toolkit\.fluxcd\.io$/,
];

export function isKnownToHaveNoData(group: string, kind: string): boolean {
  return WITHOUT_DATA.some((pattern) => pattern.test(`${kind}.${group}`));
}
