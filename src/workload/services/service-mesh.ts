/**
 * A service mesh that sends the traffic between pods to a port of its own.
 *
 * A NetworkPolicy cannot see which port of the containers such a connection is for. Every client that may use one port
 * can therefore use all of them, until a policy of the mesh restricts the ports.
 */
export enum ServiceMesh {
  /** Linkerd, with its default ports and its control plane in the namespace `linkerd`. */
  LINKERD = 'linkerd',

  /** Istio in ambient mode, with its default addresses for the probes of the kubelet. */
  ISTIO_AMBIENT = 'istio-ambient',
}
