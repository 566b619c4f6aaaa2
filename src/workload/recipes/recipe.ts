import type { Size } from 'cdk8s';
import type * as kplus from 'cdk8s-plus-28';
import type { Construct } from 'constructs';
import type { PeersOptions } from '../peers';
import type { StatefulIdentity } from '../stateful-identity';
import type { ByOrdinalOptions, StatefulWorkloadProps } from '../stateful-workload-props';

/** What a StatefulWorkload tells of its names. */
export interface NamedSet extends Construct {
  readonly identity: StatefulIdentity;
  peers(template: string, options?: PeersOptions): string;
  self(template: string): string;
  selfShell(template: string): string;
  fqdn(ordinal: number): string;
  byOrdinal(options: ByOrdinalOptions): string[];
}

/** What a server wants with the password of a Secret. */
export interface Password {
  /** The variable that holds it. */
  readonly variable: string;
  /** What the server is told besides. */
  readonly args?: readonly string[];
  /** Variables one of which must be there, where the server does not start without a password. */
  readonly oneOf?: readonly string[];
}

/**
 * What `software` renders for one server. Frozen with the release that brings it: a changed byte restarts every database that was
 * declared by this name. What is known of the server, and may be corrected, stands in src/software.
 */
export interface Recipe {
  /** What the set is where its author says nothing. */
  readonly set: Pick<
    StatefulWorkloadProps,
    'acknowledge' | 'members' | 'podManagementPolicy' | 'runAs' | 'terminationGracePeriod' | 'untracked'
  >;
  /** Where the claim `data` is mounted, and how large it is; absent where the server keeps nothing. */
  readonly data?: { readonly directory: string; readonly storage: Size };
  readonly password?: Password;
  /**
   * The container, made when the names of the set are known. It is the same for every number of replicas above that of the first start,
   * unless the server needs it otherwise: a set that grows must not restart.
   */
  readonly container: (set: NamedSet) => kplus.ContainerProps;
}
