import { administratorCheck } from './private/clients/client-warnings';
import { type ServerLogin, caMountOf, loginFacts } from './private/clients/login-facts';
import { IStatefulServer } from './stateful-server';

/**
 * What a client needs to connect to a server, as plain values.
 *
 * Use it where you cannot call `connect()`, for example in the values of a Helm chart. If the server has a
 * NetworkPolicy, list such a client in its `clients`.
 */
export class ConnectionDetails {
  /**
   * Returns the values that `connect()` would give a client.
   *
   * @param server a server of this library, or the result of `addDatabase()` or `addReadOnlyUser()`
   */
  public static of(server: IStatefulServer): ConnectionDetails {
    const login = (server as { _login?: ServerLogin } | undefined)?._login;
    if (login === undefined) {
      throw new Error(
        'ConnectionDetails.of() needs a server of cdk8s-stateful, or the result of addDatabase() or addReadOnlyUser(); for another server, use its endpoint',
      );
    }
    login.set.workload._internals.checkAtSynth(administratorCheck(login, 'ConnectionDetails.of()'));
    return new ConnectionDetails(login);
  }

  /** Host name of `endpoint`. */
  public readonly host: string;

  /** Port of `endpoint`. */
  public readonly port: number;

  /** Name of the database, if the server has databases and the user has one. */
  public readonly database?: string;

  /** Name of the user, if clients log in with one. */
  public readonly user?: string;

  /** Name of the Secret that contains the password. Undefined with `Credentials.none()`. */
  public readonly passwordSecretName?: string;

  /** Key of the password in that Secret. Undefined with `Credentials.none()`. */
  public readonly passwordSecretKey?: string;

  /** Connection URL without the password, for SQL servers and for Redis without Sentinel. */
  public readonly url?: string;

  /** JDBC URL without the user and the password, for SQL servers. */
  public readonly jdbcUrl?: string;

  /** With `tls`, the name of the Secret that contains `ca.crt`. Mount only that key, because the Secret also has the server's private key. */
  public readonly caSecretName?: string;

  /** With `tls`, the path at which `url` and `jdbcUrl` expect `ca.crt`. */
  public readonly caFile?: string;

  private constructor(login: ServerLogin) {
    const ca = caMountOf(login.set);
    const facts = loginFacts(login, { ca });
    const secret = facts.password?.valueFrom?.secretKeyRef;
    this.host = facts.host;
    this.port = login.access.endpoint.port;
    this.database = facts.database;
    this.user = facts.user;
    this.passwordSecretName = secret?.name;
    this.passwordSecretKey = secret?.key;
    this.url = login.access.url?.({ caFile: facts.caFile });
    this.jdbcUrl = facts.jdbcUrl;
    this.caSecretName = ca?.secret.name;
    this.caFile = facts.caFile;
  }
}
