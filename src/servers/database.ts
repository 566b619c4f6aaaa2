import { Cron } from 'cdk8s';
import { HelperPodOptions } from './backup';
import { Credentials } from './credentials';
import { IStatefulServer } from './stateful-server';

/** Options for `addDatabase()`. */
export interface AddDatabaseOptions {
  /** The user's password. Use a different password from the administrator's, because clients receive this one. */
  readonly credentials: Credentials;

  /**
   * Name of the user who owns the database.
   *
   * It can contain lowercase letters, digits and underscores, and must not start with a digit.
   *
   * @default - the name of the database
   */
  readonly user?: string;
}

/** Options for `Postgres.addDatabase()`. */
export interface PostgresDatabaseOptions extends AddDatabaseOptions {
  /**
   * Extensions that the administrator creates in the database, such as `pg_trgm`. The image of the server must contain them.
   *
   * @default - none
   */
  readonly extensions?: string[];
}

/** Options for `IDatabase.addReadOnlyUser()`. */
export interface ReadOnlyUserOptions {
  /** The password of the user. */
  readonly credentials: Credentials;
}

/** A user of a database. `connect()` configures clients to log in as this user. */
export interface IDatabaseUser extends IStatefulServer {
  /** Name of the database. */
  readonly databaseName: string;

  /** Name of the user. */
  readonly userName: string;
}

/** A database that was added with `addDatabase()`, and the user who owns it. */
export interface IDatabase extends IDatabaseUser {
  /**
   * Adds a user who can read, but not change, all tables in this database.
   *
   * This includes tables that the owner creates later.
   *
   * @param name name of the user: lowercase letters, digits and underscores, not starting with a digit
   * @param options the password
   */
  addReadOnlyUser(name: string, options: ReadOnlyUserOptions): IDatabaseUser;
}

/** Options for the Job and the CronJob that `addDatabase()` adds. */
export interface DatabaseJobOptions extends HelperPodOptions {
  /**
   * The schedule of the CronJob that creates missing databases and users, and applies changed passwords from their
   * Secrets.
   *
   * @default - every five minutes
   */
  readonly schedule?: Cron;
}
