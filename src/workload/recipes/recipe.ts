import type { Size } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';
import type { Construct } from 'constructs';
import type { PeersOptions } from '../peers';
import type { StatefulIdentity } from '../stateful-identity';
import type { ByOrdinalOptions, StatefulWorkloadProps } from '../stateful-workload-props';

/** The part of `StatefulWorkload` from which a recipe gets pod names and peer lists. */
export interface NamedSet extends Construct {
  readonly identity: StatefulIdentity;
  peers(template: string, options?: PeersOptions): string;
  self(template: string): string;
  selfShell(template: string): string;
  fqdn(ordinal: number): string;
  byOrdinal(options: ByOrdinalOptions): string[];
}

/** Describes how a server receives the password from `passwordSecret`. */
export interface Password {
  /** The environment variable that holds the password. */
  readonly variable: string;
  /** Extra arguments for the server if it has a password. */
  readonly args?: readonly string[];
  /** The server starts only if one of these environment variables is set. */
  readonly oneOf?: readonly string[];
}

/**
 * The workload that the `software` prop renders for one server. A released recipe must never change, because that would
 * restart every database that uses it. Facts about a server that may be corrected belong in src/facts.
 */
export interface Recipe {
  /** Defaults for the props of the workload. */
  readonly set: Pick<
    StatefulWorkloadProps,
    'acknowledge' | 'members' | 'podManagementPolicy' | 'runAs' | 'terminationGracePeriod' | 'untracked'
  >;
  /** The mount path and size of the PVC `data`. Absent if the server stores nothing. */
  readonly data?: { readonly directory: string; readonly storage: Size };
  readonly password?: Password;
  /**
   * Builds the container. Unless the server requires it, the result must not change when replicas are added, so that
   * scaling up restarts no pod.
   */
  readonly container: (set: NamedSet) => kplus.ContainerProps;
}
