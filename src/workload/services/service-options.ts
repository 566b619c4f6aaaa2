import * as kplus from 'cdk8s-plus-28';
import { ServiceMesh } from './service-mesh';

/** An IP family of a Service: IPv4 or IPv6. */
export enum IpFamily {
  /** IPv4 addresses. */
  IPV4 = 'IPv4',
  /** IPv6 addresses. */
  IPV6 = 'IPv6',
}

/** Whether a Service uses one IP family or both. */
export enum IpFamilyPolicy {
  /** One IP family. */
  SINGLE_STACK = 'SingleStack',
  /** Both IP families if the cluster supports them, otherwise one. */
  PREFER_DUAL_STACK = 'PreferDualStack',
  /** Both IP families. If the cluster has only one, the API server rejects the Service. */
  REQUIRE_DUAL_STACK = 'RequireDualStack',
}

/** Which nodes accept traffic from outside the cluster for the pods. */
export enum ExternalTrafficPolicy {
  /** Every node. The pods see the address of the node instead of the client. */
  CLUSTER = 'Cluster',
  /** Only nodes that run one of the pods. The pods see the address of the client. */
  LOCAL = 'Local',
}

/** A port of a Service (`spec.ports`). */
export interface ServicePortOptions {
  /** The port number that the Service exposes, from 1 to 65535. */
  readonly port: number;

  /**
   * Name of the port. It is required if the Service has more than one port.
   *
   * @default - none
   */
  readonly name?: string;

  /**
   * The port number on the pods, from 1 to 65535.
   *
   * @default - the same as `port`
   */
  readonly targetPort?: number;

  /**
   * Name of a container port, as an alternative to `targetPort`.
   *
   * @default - the port is addressed by its number
   */
  readonly targetPortName?: string;

  /**
   * Transport protocol.
   *
   * @default Protocol.TCP
   */
  readonly protocol?: kplus.Protocol;

  /**
   * Application protocol, for example `http`.
   *
   * @default - none
   */
  readonly appProtocol?: string;

  /**
   * The port on each node, for Services of type NodePort and LoadBalancer.
   *
   * It must be in the cluster's node port range, which is usually 30000 to 32767.
   *
   * @default - the cluster chooses one
   */
  readonly nodePort?: number;
}

/**
 * Options for a Service whose labels, selector or ports differ from those of its StatefulSet.
 *
 * This is common when you adopt an existing StatefulSet.
 */
export interface CustomServiceOptions {
  /**
   * Labels of the Service, in addition to the labels that all objects of the workload share.
   *
   * @default - none
   */
  readonly labels?: { [key: string]: string };

  /**
   * Labels of the pods behind the Service (`spec.selector`). They replace the selector of the StatefulSet. To narrow the
   * selector of a client Service, use `podLabels`.
   *
   * @default - the selector of the StatefulSet
   */
  readonly selector?: { [key: string]: string };

  /**
   * An explicit list of all ports of the Service.
   *
   * The containers do not have to declare these ports. Cannot be combined with `ports` or `appProtocols`.
   *
   * @default - the ports of the containers
   */
  readonly servicePorts?: ServicePortOptions[];
}

/** Options for the headless Service, which gives each pod its DNS name. */
export interface HeadlessServiceOptions extends CustomServiceOptions {
  /**
   * Name of the Service (`spec.serviceName` of the StatefulSet).
   *
   * It is part of every pod's DNS name, and you cannot change it after it is applied.
   *
   * @default - the name of the StatefulSet
   */
  readonly name?: string;

  /**
   * Whether the workload creates the Service.
   *
   * Set it to false if the Service is declared elsewhere, for example by another StatefulSet that shares it. In that
   * case, `name` is the only other option that you can set.
   *
   * @default true
   */
  readonly create?: boolean;

  /**
   * Whether DNS also contains pods that are not ready.
   *
   * @default - true with `bootstrapTogether` or `Members.primary()`, otherwise false
   */
  readonly publishNotReadyAddresses?: boolean;

  /**
   * Application protocol of each port (`appProtocol`), by port name, for example `{ client: 'http' }`.
   *
   * @default - none
   */
  readonly appProtocols?: { [portName: string]: string };

  /**
   * IP families of the Service, in order of preference (`ipFamilies`).
   *
   * @default - as configured in the cluster
   */
  readonly ipFamilies?: IpFamily[];

  /**
   * Whether the Service uses one IP family or both (`ipFamilyPolicy`).
   *
   * @default - as configured in the cluster
   */
  readonly ipFamilyPolicy?: IpFamilyPolicy;

  /**
   * Annotations of the Service.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };
}

/** Options for the Services that `StatefulWorkload.addPeerServices` creates, one for each pod. */
export interface PeerServicesOptions {
  /**
   * Application protocol of each port (`appProtocol`), by port name, for example `{ peer: 'tcp' }`.
   *
   * @default - none
   */
  readonly appProtocols?: { [portName: string]: string };

  /**
   * IP families of the Services, in order of preference (`ipFamilies`). Each pod needs an address of each family.
   *
   * @default - as configured in the cluster
   */
  readonly ipFamilies?: IpFamily[];

  /**
   * Whether the Service uses one IP family or both (`ipFamilyPolicy`).
   *
   * @default - as configured in the cluster
   */
  readonly ipFamilyPolicy?: IpFamilyPolicy;

  /**
   * Annotations of each Service, for example to exclude them from a service mesh or from monitoring.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };
}

/** An address outside the cluster for each pod. */
export interface ExternalAddressOptions {
  /**
   * The DNS name of each pod, as a template with the placeholders of `peers()`, for example
   * `kafka-{ordinal}.example.com`.
   *
   * The name is set in the ExternalDNS annotation on each Service. If you do not use ExternalDNS, create the DNS
   * records yourself.
   */
  readonly host: string;

  /**
   * Uses node ports instead of load balancers: each pod's node port is this number plus its ordinal.
   *
   * The host names must then resolve to nodes, and can be the same for all pods. The ports must be in the cluster's
   * node port range, which is usually 30000 to 32767.
   *
   * @default - a load balancer for each pod, with the same port number as the container
   */
  readonly nodePortBase?: number;

  /**
   * Address ranges from which the load balancers accept clients (`loadBalancerSourceRanges`), for example `203.0.113.0/24`.
   *
   * @default - none. Load balancers then need an annotation that makes them internal
   */
  readonly sourceRanges?: string[];

  /**
   * Class of the load balancers (`loadBalancerClass`).
   *
   * @default - as configured in the cluster
   */
  readonly loadBalancerClass?: string;

  /**
   * Which nodes accept traffic from outside the cluster (`externalTrafficPolicy`).
   *
   * @default - `Cluster`, the default of Kubernetes
   */
  readonly externalTrafficPolicy?: ExternalTrafficPolicy;

  /**
   * Annotations of each Service, for example settings for the load balancer of your cloud. Placeholders such as `{ordinal}` in the values are filled in.
   *
   * @default - only the ExternalDNS annotation
   */
  readonly annotations?: { [key: string]: string };
}

/** Options for the Services that `StatefulWorkload.addExternalServices` creates, one for each pod. */
export interface ExternalServicesOptions extends ExternalAddressOptions {
  /** Name of the container port to expose. */
  readonly port: string;
}

/** Options for a Service for clients, which has one address for all ready pods. */
export interface ClientServiceOptions extends CustomServiceOptions {
  /**
   * Name of the Service.
   *
   * @default - `<statefulset>-client`
   */
  readonly name?: string;

  /**
   * Type of the Service: `ClusterIP`, `LoadBalancer` or `NodePort`. `ExternalName` is rejected, because it has no pods.
   *
   * @default ServiceType.CLUSTER_IP
   */
  readonly type?: kplus.ServiceType;

  /**
   * Names of the container ports that clients may use.
   *
   * @default - every port of every container
   */
  readonly ports?: string[];

  /**
   * Send traffic only to the pod with this ordinal, for example 0 for the primary.
   *
   * @default - all ready pods
   */
  readonly ordinal?: number;

  /**
   * Send traffic only to the pods of this workload that also have these labels, for example `{ 'vault-active': 'true' }`
   * for a leader that labels its own pod.
   *
   * These labels narrow the selector, whereas `selector` replaces it.
   *
   * @default - all ready pods
   */
  readonly podLabels?: { [key: string]: string };

  /**
   * Whether requests of a client always go to the same pod (`sessionAffinity: ClientIP`).
   *
   * @default false
   */
  readonly sticky?: boolean;

  /**
   * Whether DNS returns the addresses of the pods instead of one address for all (`clusterIP: None`).
   *
   * @default false
   */
  readonly headless?: boolean;

  /**
   * Whether pods that are not ready get traffic too.
   *
   * @default false
   */
  readonly publishNotReadyAddresses?: boolean;

  /**
   * Address ranges from which a load balancer accepts clients (`loadBalancerSourceRanges`), for example `203.0.113.0/24`.
   *
   * A public website has `0.0.0.0/0`, and also `::/0` if it uses IPv6.
   *
   * @default - none. A load balancer then needs an annotation that makes it internal
   */
  readonly sourceRanges?: string[];

  /**
   * Class of the load balancer (`loadBalancerClass`), for the type LoadBalancer.
   *
   * @default - as configured in the cluster
   */
  readonly loadBalancerClass?: string;

  /**
   * Which nodes accept traffic from outside the cluster (`externalTrafficPolicy`), for the types LoadBalancer and NodePort.
   *
   * @default - `Cluster`, the default of Kubernetes
   */
  readonly externalTrafficPolicy?: ExternalTrafficPolicy;

  /**
   * IP families of the Service, in order of preference (`ipFamilies`).
   *
   * @default - as configured in the cluster
   */
  readonly ipFamilies?: IpFamily[];

  /**
   * Whether the Service uses one IP family or both (`ipFamilyPolicy`).
   *
   * @default - as configured in the cluster
   */
  readonly ipFamilyPolicy?: IpFamilyPolicy;

  /**
   * Application protocol of each port (`appProtocol`), by port name.
   *
   * @default - none
   */
  readonly appProtocols?: { [portName: string]: string };

  /**
   * Annotations of the Service, for example settings for the load balancer of your cloud.
   *
   * @default - none
   */
  readonly annotations?: { [key: string]: string };
}

/** Options of `StatefulWorkload.exposeViaService`. */
export interface ExposeViaServiceOptions extends kplus.DeploymentExposeViaServiceOptions {
  /**
   * Address ranges from which a load balancer accepts clients (`loadBalancerSourceRanges`), for example `203.0.113.0/24`.
   *
   * A public website has `0.0.0.0/0`, and also `::/0` if it uses IPv6.
   *
   * @default - none. A load balancer then needs an annotation that makes it internal
   */
  readonly sourceRanges?: string[];
}

/** Options of `StatefulWorkload.exposeViaIngress`. */
export interface ExposeViaIngressOptions extends kplus.ExposeDeploymentViaIngressOptions {
  /**
   * Address ranges from which a load balancer accepts clients (`loadBalancerSourceRanges`), for example `203.0.113.0/24`.
   *
   * A public website has `0.0.0.0/0`, and also `::/0` if it uses IPv6.
   *
   * @default - none. A load balancer then needs an annotation that makes it internal
   */
  readonly sourceRanges?: string[];
}

/** Clients that may use the same ports. */
export interface ClientGroup {
  /** Pods, namespaces or address ranges. */
  readonly clients: kplus.INetworkPolicyPeer[];

  /** Names of the container ports that these clients may use. With an empty list, they may use none. */
  readonly ports: string[];
}

/**
 * Options for a NetworkPolicy that allows only the members and your clients to connect to the pods.
 *
 * The policy selects members by label. It also works with peer Services, because kube-proxy translates the Service
 * address to the pod address before the policy applies. The NetworkPolicy tests of Kubernetes rely on the same
 * behavior.
 *
 * @see kubernetes v1.28.15 test/e2e/network/netpol/probe.go L136 (addrTo: ServiceIP)
 */
export interface PeerNetworkPolicyOptions {
  /**
   * Name of the NetworkPolicy.
   *
   * @default - the name of the StatefulSet
   */
  readonly name?: string;

  /**
   * Pods, namespaces or address ranges that may connect to the pods, in addition to the members themselves.
   *
   * @default - none
   */
  readonly clients?: kplus.INetworkPolicyPeer[];

  /**
   * Names of the container ports that the clients may use. With an empty list, they may use none.
   *
   * @default - every port of every container, except those that a server class uses only among its members
   */
  readonly clientPorts?: string[];

  /**
   * Further clients, each group with its own ports. `clientPorts` does not apply to them.
   *
   * @default - none
   */
  readonly clientGroups?: ClientGroup[];

  /**
   * Whether to block outgoing connections as well, except to the members, to DNS and to `upstreams`. The Jobs of
   * `addJob()` get the same limits.
   *
   * @default false
   */
  readonly restrictEgress?: boolean;

  /**
   * The destinations that the members can connect to, in addition to each other and DNS. Applies only with
   * `restrictEgress`.
   *
   * @default - none
   */
  readonly upstreams?: kplus.INetworkPolicyPeer[];

  /**
   * The service mesh that the pods are in. The policy then also allows the connections that the mesh needs.
   *
   * A policy of the mesh must then restrict the ports, because a client can reach all of them through the port of the
   * mesh.
   *
   * @default - none, and the mesh's connections from clients are blocked
   */
  readonly mesh?: ServiceMesh;
}
