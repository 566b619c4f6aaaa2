import { Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Credentials } from './credentials';
import { Metrics } from './metrics';
import { Tls } from './tls';
import { Corrections } from '../corrections';
import { Disruption } from '../disruption';
import { StatefulWorkloadProps } from '../stateful-workload-props';

/** Settings that every server has. */
export interface StatefulServerProps {
  /**
   * Version of the server, as in the tag of its image. The page of the server lists the versions that it can run.
   * The digest of the image may follow, as Renovate writes it: `17.10@sha256:…`.
   */
  readonly version: string;

  /**
   * The set of corrections that the pods get. Write the newest one for anything new. Adding or raising it later restarts the pods once.
   *
   * @default - none: the pods stay as earlier releases rendered them, and a warning names the faults that they keep
   */
  readonly corrections?: Corrections;

  /**
   * Number of members. A single one is unavailable while its pod is replaced, for example when its node is drained.
   *
   * @default - 3, and 1 for a Redis cache
   */
  readonly replicas?: number;

  /**
   * Requests and limits of the server's container. Each resource that you name replaces the default for it.
   *
   * @default - the requests on the page of the server, no limits
   */
  readonly resources?: kplus.ContainerResources;

  /**
   * Settings of the server itself, by the names in its manual. They win over the defaults of the class; those that would break it are refused.
   * A change restarts the pods. They are written into the manifest, so put no secret here.
   *
   * @default - none
   */
  readonly settings?: { [name: string]: string };

  /**
   * A mirror from which all default images are pulled, for example `registry.example.com/mirror`. It replaces their registry:
   * `redis` becomes `registry.example.com/mirror/library/redis`, and `quay.io/prometheus/prometheus` becomes
   * `registry.example.com/mirror/prometheus/prometheus`. If the mirror serves only Docker Hub, name the images of quay.io and gcr.io in `image`
   * and in the `image` of `Metrics`.
   *
   * @default - the registries in which the images are published
   */
  readonly registry?: string;

  /**
   * Another image of the server, built on the default one. Without a tag or digest, it gets the tag of `version`.
   *
   * @default - the official image
   */
  readonly image?: string;

  /**
   * Leave user, group and `fsGroup` to the platform, as OpenShift demands. Elsewhere the pods do not start with it.
   *
   * @default false - the user that the image is made for
   */
  readonly arbitraryUser?: boolean;

  /**
   * How many members may be missing at the same time while nodes are drained.
   *
   * @default - Disruption.oneAtATime(), which lets a drain stop a single member
   */
  readonly disruption?: Disruption;

  /**
   * Further settings of the `StatefulWorkload`, such as `metadata`, `nodeSelector`, `spread` and `deletionProtection`.
   *
   * @default - as the server needs them
   */
  readonly workload?: StatefulWorkloadProps;
}

/** Settings of a server with a volume for each member. */
export interface StorageProps {
  /** Size of each member's volume. It cannot be changed later: for larger volumes, add `growTo`. */
  readonly storage: Size;

  /**
   * A larger size for the volumes of an existing server. Each member's PVC is rendered with this size, and no pod restarts. The StorageClass
   * must allow volume expansion. Range: from `storage` on. You can raise it again, but never lower it.
   *
   * Read docs/guides/growing-a-volume.md first if you use `kubectl apply --prune`, Flux's `force`, or Argo CD's `Replace` or `Force`: these can
   * delete a PVC that is in the manifests.
   *
   * @default - the volumes have the size `storage`, and their PVCs are not in the manifests
   */
  readonly growTo?: Size;

  /**
   * Name of the StorageClass of the volumes.
   *
   * @default - the default class of the cluster
   */
  readonly storageClassName?: string;
}

/** Settings that Redis, Postgres, MySQL, etcd, Kafka and ZooKeeper share. */
export interface DataServerProps extends StatefulServerProps, StorageProps {
  /** The password of the administrator, or `Credentials.none()`. */
  readonly credentials: Credentials;

  /**
   * Encrypts the connections of clients and between the members. Choose it before the first start.
   *
   * @default - no encryption
   */
  readonly tls?: Tls;

  /**
   * Serves metrics for Prometheus.
   *
   * @default - none
   */
  readonly metrics?: Metrics;
}

/** Options of `StatefulServer.connect`. */
export interface ConnectOptions {
  /**
   * What the names of the variables begin with, for example `CACHE_` for `CACHE_HOST`.
   *
   * @default - see the page of the server
   */
  readonly prefix?: string;

  /**
   * Name of a further variable that gets the URL of the server, for example `DATABASE_URL`. For Postgres, MySQL, and Redis without Sentinel.
   *
   * Kubernetes puts the password into the URL as it is, so it may have only letters, digits and `-._~=!*'()`. An init container stops the pod
   * if it has other characters. For such a password, pass `encodedPassword`.
   *
   * @default - no URL
   */
  readonly url?: string;

  /**
   * A percent-encoded copy of the password, which `url` then contains. With it, any password works. The init container checks that the two agree.
   *
   * @default - the URL contains the password itself
   */
  readonly encodedPassword?: Credentials;

  /**
   * The containers that get the variables. They can be of any line of cdk8s-plus.
   *
   * @default - all containers and init containers that the client has at the time of the call
   */
  readonly containers?: any[];

  /**
   * A copy of the password, for a client in another namespace: a pod can only read Secrets of its own.
   *
   * @default - the Secret of the server
   */
  readonly credentials?: Credentials;

  /**
   * A Secret with a copy of `ca.crt`, for a client in another namespace.
   *
   * @default - the Secret of the server, of which the client gets only that key
   */
  readonly caSecret?: kplus.ISecret;
}
