/** One of the apps that `init` can create. */
export interface Template {
  /** The name that users pass to `init`. For a server class, it is also the id of the software and the name of the StatefulSet. */
  readonly id: string;
  readonly title: string;
  /** A one-line description of the example. */
  readonly about: string;
  /** The example's names, volumes and start order, as `IdentitySnapshot.complete()` prints them. */
  readonly identities: string;
}

/** The data from which `init` generates the example for one server class. */
export interface TemplateServer extends Template {
  /** The name of the exported server class, such as `Postgres`. */
  readonly className: string;
  /** The official image without its tag. */
  readonly repository: string;
  readonly version: string;
  /** Number of members; absent if it is the default of the class. */
  readonly replicas?: number;
  /** Whether the example declares a database and a user for the application. */
  readonly hasDatabase?: boolean;
  /** Whether only a NetworkPolicy keeps other pods out, because the server has no password, or they could get around it. */
  readonly needsPolicy?: boolean;
  /** The size of each pod's volume; undefined if the server stores no data. */
  readonly gibibytes?: number;
  /** Whether the server needs a Secret with its password in order to start. */
  readonly needsPassword: boolean;
}

export function isServer(template: Template): template is TemplateServer {
  return 'className' in template;
}
