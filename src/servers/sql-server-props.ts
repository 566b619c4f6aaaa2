import { BackupProps } from './backup';
import { Credentials } from './credentials';
import { DatabaseJobOptions, PostgresOwnerOptions } from './database';
import { DataServerProps, ServerServiceProps } from './server-props';

/** A database for an application, and a user who has full access to that database only. */
export interface DatabaseOptions extends PostgresOwnerOptions {
  /**
   * Name of the database. It can contain letters, digits, underscores and dashes, and must not start with a digit or a dash.
   */
  readonly name: string;

  /**
   * Name of the user. The same rules apply as for the name of the database.
   *
   * @default - the name of the database
   */
  readonly user?: string;

  /** The user's password. Use a different password from the administrator's, because clients receive this one. */
  readonly credentials: Credentials;
}

/** Properties that Postgres, MySQL and MariaDB share. */
export interface SqlServerProps extends DataServerProps, BackupProps, ServerServiceProps {
  /**
   * A database and a user for your application.
   *
   * `connect()` configures clients to log in as this user. Adding this property to a running server restarts its pods.
   * To avoid the restart, use `addDatabase()`.
   *
   * @default - none: `connect()` configures clients to log in as the administrator
   */
  readonly database?: DatabaseOptions;

  /**
   * Schedule, resources and annotations of the pods that create the databases and users of `addDatabase()`.
   *
   * @default - every five minutes, with small requests
   */
  readonly databaseJobs?: DatabaseJobOptions;

  /**
   * The contents of `.sql` and `.sh` files by file name, for example `{ '01-schema.sql': 'CREATE TABLE …' }`.
   *
   * The scripts run in the order of their names when the primary starts for the first time. They do not run after a
   * restore. If a script fails, initialization starts over at the next start. The scripts appear in the manifest, so do
   * not put secrets in them.
   *
   * @default - none
   */
  readonly initScripts?: { [fileName: string]: string };
}
