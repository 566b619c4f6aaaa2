/** The data from which `init` generates the example for one server. */
export interface TemplateServer {
  /** The id of the software, which is also the name of the example's StatefulSet. */
  readonly id: string;
  readonly title: string;
  /** A one-line description of the example. */
  readonly about: string;
  /** The name of the exported server class, such as `Postgres`. */
  readonly className: string;
  /** The official image without its tag. */
  readonly repository: string;
  readonly version: string;
  /** Number of members; absent if it is the default of the class. */
  readonly replicas?: number;
  /** Whether the example declares a database and a user for the application. */
  readonly hasDatabase?: boolean;
  /** The size of each pod's volume; undefined if the server stores no data. */
  readonly gibibytes?: number;
  /** Whether the server needs a Secret with its password in order to start. */
  readonly needsPassword: boolean;
  /** The example's names, volumes and start order, as `IdentitySnapshot.complete()` prints them. */
  readonly identities: string;
}
