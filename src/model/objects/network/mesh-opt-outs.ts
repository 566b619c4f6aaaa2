/**
 * The labels and annotations of a pod that keep Istio, Kuma, Linkerd and Consul from injecting their proxies.
 * A proxy can keep running after the container of a Job has ended, and then the Job never completes.
 */
export const NO_MESH_PROXY = {
  labels: { 'sidecar.istio.io/inject': 'false', 'kuma.io/sidecar-injection': 'disabled' },
  annotations: { 'linkerd.io/inject': 'disabled', 'consul.hashicorp.com/connect-inject': 'false' },
};
