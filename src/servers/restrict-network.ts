import * as kplus from 'cdk8s-plus-28';
import { ServiceMesh } from '../workload/services/service-mesh';

/**
 * The addresses that the NetworkPolicies of `StatefulServer.restrictNetwork` cannot derive from the server's props.
 *
 * A NetworkPolicy cannot contain host names, so each option lists pods, namespaces or address ranges.
 */
export interface RestrictNetworkOptions {
  /**
   * The addresses of the object store, for `backup.bucket` and `RestoreSource.fromBucket()`.
   *
   * With a cloud identity, also list the service that issues its credentials.
   *
   * @default - none; required if the server uses a bucket
   */
  readonly bucket?: kplus.INetworkPolicyPeer[];

  /**
   * The TCP ports of the addresses in `bucket`. For an object store in the cluster, these are the ports of its pods.
   *
   * @default - the port of the bucket's `endpoint`, or 443 if it has no endpoint
   */
  readonly bucketPorts?: number[];

  /**
   * The addresses that the pod of `restoreFrom` connects to: the server of `fromServer()`, or whatever the container of
   * `fromContainer()` reads from.
   *
   * @default - none; required for these two sources
   */
  readonly restoreSource?: kplus.INetworkPolicyPeer[];

  /**
   * The TCP ports of the addresses in `restoreSource`. For a source behind a Service, these are the ports of its pods,
   * which the Service calls `targetPort`.
   *
   * @default - the port that `fromServer()` connects to, or every port for `fromContainer()`
   */
  readonly restoreSourcePorts?: number[];

  /**
   * The addresses that the container of `backup.upload` connects to, on any port.
   *
   * @default - none; required if `backup.upload` is set
   */
  readonly upload?: kplus.INetworkPolicyPeer[];

  /**
   * Further clients, besides those that you pass to `connect()`. They may use every port, except those that the members
   * use only among themselves.
   *
   * @default - none
   */
  readonly clients?: kplus.INetworkPolicyPeer[];

  /**
   * Further destinations that the members connect to, on any port, such as the servers of foreign tables.
   *
   * @default - none
   */
  readonly upstreams?: kplus.INetworkPolicyPeer[];

  /**
   * The service mesh that the pods are in. The policies then also allow the connections that the mesh needs.
   *
   * A policy of the mesh must then restrict the ports, because a client can reach all of them through the port of the
   * mesh.
   *
   * @default - none, and the mesh's connections from clients are blocked
   */
  readonly mesh?: ServiceMesh;
}
