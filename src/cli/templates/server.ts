/** A server that `init` knows, as its example needs it. */
export interface TemplateServer {
  /** The id of its software, and the name of the set in the example. */
  readonly id: string;
  readonly title: string;
  /** What it is, in one line. */
  readonly about: string;
  /** Its class, as the package exports it. */
  readonly className: string;
  readonly version: string;
  /** Number of members; absent if it is the default of the class. */
  readonly replicas?: number;
  /** Whether it has a database and a user for the application. */
  readonly hasDatabase?: boolean;
  /** Size of each member's volume; absent if it keeps nothing. */
  readonly gibibytes?: number;
  /** Whether it starts with a Secret alone, which the author names. */
  readonly needsPassword: boolean;
  /** Names and orders of the example, as `IdentitySnapshot` writes them. */
  readonly identities: string;
  /** The specs of its claim templates, as JSON. */
  readonly claims: string;
}
