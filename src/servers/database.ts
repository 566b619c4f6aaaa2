import { Cron } from 'cdk8s';
import { HelperPodOptions } from './backup';
import { Credentials } from './credentials';
import { IStatefulServer } from './stateful-server';

/** Options of `addDatabase()`. */
export interface AddDatabaseOptions {
  /** The password of the user. Keep it apart from the administrator's, since clients get it. */
  readonly credentials: Credentials;

  /**
   * Name of the user who owns the database: lower-case letters, digits and underscores, with no digit first.
   *
   * @default - the name of the database
   */
  readonly user?: string;
}

/** Options of `Postgres.addDatabase()`. */
export interface PostgresDatabaseOptions extends AddDatabaseOptions {
  /**
   * Extensions that the administrator creates in the database, such as `pg_trgm`. The image of the server must contain them.
   *
   * @default - none
   */
  readonly extensions?: string[];
}

/** Options of `IDatabase.addReadOnlyUser()`. */
export interface ReadOnlyUserOptions {
  /** The password of the user. */
  readonly credentials: Credentials;
}

/** One user of one database. `connect()` gives clients this user. */
export interface IDatabaseUser extends IStatefulServer {
  /** Name of the database. */
  readonly databaseName: string;

  /** Name of the user. */
  readonly userName: string;
}

/** A database of `addDatabase()`, with the user who owns it. */
export interface IDatabase extends IDatabaseUser {
  /**
   * Adds a user who can read all tables of this database, including those that its owner creates later, and cannot change them.
   *
   * @param name name of the user: lower-case letters, digits and underscores, with no digit first
   * @param options the password
   */
  addReadOnlyUser(name: string, options: ReadOnlyUserOptions): IDatabaseUser;
}

/** Options of the Job and the CronJob that `addDatabase()` adds. */
export interface DatabaseJobOptions extends HelperPodOptions {
  /**
   * When the CronJob creates what is missing and sets the passwords that have changed in their Secrets.
   *
   * @default - every five minutes
   */
  readonly schedule?: Cron;
}
