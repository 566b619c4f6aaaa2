import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { Endpoint } from './endpoint';
import { connectClient } from './private/connect';
import type { ServerSet } from './private/server-set';
import { ConnectOptions } from './server-props';
import { StatefulWorkload } from '../stateful-workload';

// The client of connect() has the type `any`. The classes of two lines of cdk8s-plus have no common type, and a union with a structural one
// would break programs that implement IStatefulServer and pass the client on. connectClient() checks it instead.

/** What clients need of a server. Implement it for one that runs elsewhere, and their code stays the same. */
export interface IStatefulServer {
  /** Where clients connect to write. */
  readonly endpoint: Endpoint;

  /** Where clients connect that only read. */
  readonly readEndpoint: Endpoint;

  /**
   * Gives a client what it needs to connect.
   *
   * @param client a Deployment, Job or other workload of any line of cdk8s-plus
   * @param options names of the variables, and who gets them
   */
  connect(client: any, options?: ConnectOptions): void;
}

/** What the server classes of this library have in common. For a server of your own, use `StatefulWorkload`. */
export abstract class StatefulServer extends Construct implements IStatefulServer {
  /** @internal */
  protected abstract readonly _set: ServerSet;

  /** The StatefulSet and what belongs to it. Use it to add a network policy, a sidecar or a patch. */
  public get workload(): StatefulWorkload {
    return this._set.workload;
  }

  /** The container of the server, for further variables and mounts. */
  public get container(): kplus.Container {
    return this.workload.containers[0];
  }

  /** Where clients connect to write. */
  public get endpoint(): Endpoint {
    return this._set.access.endpoint;
  }

  /** Where clients connect that only read: any ready member. A replica can lag behind. */
  public get readEndpoint(): Endpoint {
    return this._set.access.readEndpoint ?? this.endpoint;
  }

  /** The address of each member, by ascending ordinal. */
  public get memberEndpoints(): Endpoint[] {
    return this.workload.identity.pods.map((pod) => new Endpoint(pod.fqdn, this.readEndpoint.port));
  }

  /** Returns the DNS names that a certificate for this server needs. */
  public tlsNames(): string[] {
    return this._set.tlsNames();
  }

  /**
   * Gives a client the address and the password as environment variables, and the CA as a file. The page of the server lists the variables.
   *
   * If the server has a network policy (`workload.addNetworkPolicy()`, before or after this call), the client is admitted. No policy is created.
   *
   * @param client a Deployment, Job or other workload of any line of cdk8s-plus, with its containers
   * @param options names of the variables, and who gets them
   */
  public connect(client: any, options: ConnectOptions = {}): void {
    connectClient(this._set, this._set.access, client, options);
  }
}
